//! Compares solved instances and run times with VPSolver.

use std::process::Command;
use std::time::{Duration, Instant};

use headroom_model::model::{Plan, PlatformId, SearchBudget};
use headroom_model::settings::Effort;

use super::classes::Class;
use super::instance::Instance;
use super::search::pack;
use crate::measure::milliseconds;
use crate::random::Random;
use crate::table::Table;

const SCRIPT: &str = include_str!("../../compare/vpsolver.py");

/// The classes with few items per bin, for which the total size is a weak lower bound.
const CLASSES: [&str; 3] = ["2", "3", "6"];

/// Prints a row for each of 36 instances, if VPSolver is installed.
pub fn run() {
    let one_item = Instance { capacity: 1, sizes: vec![[1, 0, 0]] };
    if run_vpsolver(&one_item, 1).is_none() {
        println!("\nVPSolver is not installed: see benches/compare/vpsolver.py.");
        return;
    }
    let table = Table::new(
        "Comparison with VPSolver and HiGHS: proved minimum number of bins, with a long search",
        &[
            ("instance", 30),
            ("VPSolver", 10),
            ("bins", 6),
            ("bound", 7),
            ("VPSolver ms", 13),
            ("Headroom ms", 13),
            ("ratio", 7),
        ],
    );
    for class in Class::all().filter(|class| CLASSES.contains(&class.name().as_str())) {
        for (dimensions, items) in [(2, 40), (2, 60), (3, 40), (3, 60)] {
            for seed in 0..3 {
                let instance = class.generate(dimensions, items, &mut Random::new(seed));
                let class = class.name();
                let name = format!("class {class}, d {dimensions}, n {items}, seed {seed}");
                compare(&table, name, &instance, dimensions);
            }
        }
    }
}

fn compare(table: &Table, name: String, instance: &Instance, dimensions: usize) {
    let Some((optimum, their_time)) = run_vpsolver(instance, dimensions) else {
        println!("{name}: VPSolver gave no answer.");
        return;
    };
    let start = Instant::now();
    let Some(bounds) = pack(instance, long_search()) else {
        println!("{name}: Headroom cannot assess this plan.");
        return;
    };
    let our_time = start.elapsed();
    table.row(&[
        name,
        optimum.to_string(),
        bounds.bins.to_string(),
        bounds.bound.to_string(),
        milliseconds(their_time),
        milliseconds(our_time),
        format!("{:.2}", our_time.as_secs_f64() / their_time.as_secs_f64()),
    ]);
    if !(bounds.bound..=bounds.bins).contains(&optimum) {
        println!("One of the two is wrong.");
    }
}

fn long_search() -> Effort {
    let mut plan = Plan::empty("", PlatformId::KvmPacemaker);
    plan.policy.search_budget = Some(SearchBudget::Long);
    Effort::thorough(&plan)
}

/// Runs VPSolver, and returns the optimal bin count and its CPU time. Returns `None` if it is not
/// installed or times out.
fn run_vpsolver(instance: &Instance, dimensions: usize) -> Option<(usize, Duration)> {
    let row = |sizes: &[i64]| -> String { sizes.iter().map(|size| format!("{size} ")).collect() };
    let capacity = row(&vec![instance.capacity; dimensions]);
    let mut text = format!("{dimensions}\n{capacity}\n{}\n", instance.sizes.len());
    for sizes in &instance.sizes {
        text += &format!("{}1\n", row(&sizes[..dimensions]));
    }
    text += "BINARY{0};\nVTYPE{I};\n";
    let mut python = Command::new("python3");
    let output = python.args(["-c", SCRIPT, &text]).output().ok()?;
    let output = String::from_utf8(output.stdout).ok()?;
    let (bins, seconds) = output.trim().split_once(' ')?;
    let time = Duration::try_from_secs_f64(seconds.parse().ok()?).ok()?;
    Some((bins.parse().ok()?, time))
}
