//! Measures placements and lower bounds on the benchmark classes of the packing literature.
//!
//! Each instance is a cluster of identical hosts, with bins as hosts, items as VMs, and one extra
//! host to fail. Hosts are added until a placement is found. The lower bound is one more than the
//! largest host count proved infeasible.

mod classes;
mod instance;
mod search;
mod vpsolver;

use std::time::{Duration, Instant};

use headroom_model::settings::Effort;

use crate::measure::milliseconds;
use crate::random::Random;
use crate::table::Table;
use classes::Class;
use search::{BinBounds, pack};

/// The instances to generate.
struct Selection {
    dimensions: &'static [usize],
    /// The item counts for all classes except triplets.
    sizes: &'static [usize],
    /// The item counts for the triplet classes.
    triplets: &'static [usize],
    /// The number of instances per class, item count and dimension count.
    seeds: u64,
}

/// A selection that takes a few minutes.
const QUICK: Selection =
    Selection { dimensions: &[2, 3], sizes: &[20, 40, 60, 120], triplets: &[60, 120], seeds: 5 };
/// The published instance sizes, also in two dimensions.
const FULL: Selection = Selection {
    dimensions: &[2, 3],
    sizes: &[20, 40, 60, 120, 250, 500],
    triplets: &[60, 120, 249, 501],
    seeds: 10,
};

/// Prints a row for each class, dimension count and item count, followed by the comparison with
/// VPSolver.
pub fn run(full: bool) {
    let selection = if full { FULL } else { QUICK };
    let table = Table::new(
        "Vector packing: hosts used and proved necessary, with thorough effort (means of a class)",
        &[
            ("class", 24),
            ("d", 4),
            ("n", 5),
            ("instances", 11),
            ("bins", 9),
            ("bound", 9),
            ("closed", 8),
            ("optimum", 9),
            ("ms", 10),
        ],
    );
    let mut total = Total::default();
    for class in Class::all() {
        let sizes = match class {
            Class::Triplets(_) => selection.triplets,
            _ => selection.sizes,
        };
        for dimensions in selection.dimensions {
            for items in sizes {
                let row = Total::measure(class, *dimensions, *items, selection.seeds);
                table.row(&row.cells(class, *dimensions, *items));
                total.add(&row);
            }
        }
    }
    println!("{}", total.summary());
    vpsolver::run();
}

/// The results of several instances, summed.
#[derive(Default)]
struct Total {
    instances: u64,
    bins: usize,
    bound: usize,
    /// The number of instances solved to proven optimality.
    closed: u64,
    time: Duration,
}

impl Total {
    /// Generates and packs `count` instances of a class.
    fn measure(class: Class, dimensions: usize, items: usize, count: u64) -> Total {
        let mut total = Total::default();
        for seed in 0..count {
            let instance = class.generate(dimensions, items, &mut Random::new(seed));
            let start = Instant::now();
            let Some(bounds) = pack(&instance, Effort::THOROUGH) else {
                continue;
            };
            total.record(bounds, start.elapsed());
        }
        total
    }

    fn record(&mut self, bounds: BinBounds, time: Duration) {
        self.instances += 1;
        self.bins += bounds.bins;
        self.bound += bounds.bound;
        self.closed += u64::from(bounds.bins == bounds.bound);
        self.time += time;
    }

    fn add(&mut self, other: &Total) {
        self.instances += other.instances;
        self.bins += other.bins;
        self.bound += other.bound;
        self.closed += other.closed;
        self.time += other.time;
    }

    fn cells(&self, class: Class, dimensions: usize, items: usize) -> [String; 9] {
        let mean = |sum: usize| format!("{:.2}", sum as f64 / self.instances.max(1) as f64);
        [
            class.name(),
            dimensions.to_string(),
            items.to_string(),
            self.instances.to_string(),
            mean(self.bins),
            mean(self.bound),
            self.closed.to_string(),
            class.optimum(items).map_or(String::new(), |bins| bins.to_string()),
            milliseconds(self.time / self.instances.max(1) as u32),
        ]
    }

    fn summary(&self) -> String {
        format!(
            "\nOf {} instances {} are closed; {} bins are used where {} are proved necessary ({:.2} % more). {:.0} s.",
            self.instances,
            self.closed,
            self.bins,
            self.bound,
            (self.bins as f64 / self.bound.max(1) as f64 - 1.0) * 100.0,
            self.time.as_secs_f64()
        )
    }
}
