//! The linear relaxation of packing, in which VMs can be split among hosts.
//!
//! It detects capacity that is stranded because a host exhausts another dimension first. With count
//! rows, it also detects large VMs that cannot share a host. [`crate::packing::prices`] defines the
//! rows and the host classes.
//!
//! With x_tj units of kind t on class j, the simplex method minimizes the unplaced units Σ u:
//!
//! - For each kind t with m_t units, Σ_j x_tj + u_t ≥ m_t.
//! - For each class j with n_j hosts and each row r with weights w and bound b, Σ_t w_rt x_tj ≤ n_j
//!   b_r.
//!
//! If VMs remain unplaced, the dual values prove infeasibility. Otherwise x divides the kinds among
//! the host classes.
//!
//! A *unit* is one VM, or several that must share a host. A *batch* is a number of identical units
//! (one *kind*), and `need` selects their *claim* (demand and constraints). A *row* is a linear
//! constraint that every host of a class must satisfy, such as its capacity (`Row::Room`).
//!
//! Invariant: infeasibility is verified in integers. A fractional solution does not prove that a
//! packing exists.

use headroom_model::base::sorting::sort_by;

use crate::cluster::{Claim, Cluster, Dimension, FreeCapacity, KindIndex, Size};
use crate::packing::prices::{HostClass, PriceProof, Row, host_classes, prove};
use crate::packing::simplex::Simplex;
use crate::packing::{Batch, Need, nonempty};

/// The result of [`relax`].
#[derive(Debug, Clone)]
pub(crate) enum RelaxationResult {
    /// Not even a fractional packing exists.
    Refuted(Box<PriceProof>),
    /// A fractional packing, as the number of units of each nonempty batch on each host class.
    Feasible(Vec<(HostClass, Vec<f64>)>),
    /// The program is too large, or the result is numerically inconclusive.
    Undecided,
}

/// Selects the rows of the relaxation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Strength {
    /// Capacity and anti-affinity rows only.
    Capacity,
    /// Count rows as well.
    Counts,
}

/// All strengths, from the cheapest to the strongest.
pub(crate) const STRENGTHS: [Strength; 2] = [Strength::Capacity, Strength::Counts];

/// With more batches than this, similar ones share a bucket.
const MAX_BUCKETS: usize = 100;
/// Programs with more rows are too slow to solve.
const MAX_ROWS: usize = 220;
/// A safety limit, sufficient for every observed program of that size.
const MAX_PIVOTS: u32 = 4_000;
/// The largest parameter q of [`Row::Count`]. Each q from 1 adds a row per class and dimension.
const MAX_Q: i64 = 12;
/// Multipliers are rounded to integers after scaling by this.
const MULTIPLIER_SCALE: f64 = (1u64 << 60) as f64;

/// Solves the linear relaxation of packing `batches` into `free`.
pub(crate) fn relax(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    strength: Strength,
) -> RelaxationResult {
    let batches = nonempty(batches);
    let Some(program) = RelaxedProgram::solve(free, &batches, need, strength, &|_| 1.0) else {
        return RelaxationResult::Undecided;
    };
    let multipliers = program.multipliers();
    // The proof uses the original batches, so merging them into buckets cannot invalidate it.
    if let Some(proof) = prove(free, &batches, need, &program.classes, &multipliers) {
        return RelaxationResult::Refuted(Box::new(proof));
    }
    // More than a rounding error remains unplaced, but the integer proof failed.
    if program.simplex.objective() > 1e-6 {
        return RelaxationResult::Undecided;
    }
    RelaxationResult::Feasible(program.shares(&batches))
}

/// Divides the batches among the host classes when not all of them fit, leaving units of `kind`
/// unplaced before any others.
///
/// Returns the fractional number of units of each nonempty batch on each class, or `None` if the
/// program is too large.
pub(crate) fn shares_maximizing(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    kind: KindIndex,
) -> Option<Vec<(HostClass, Vec<f64>)>> {
    let batches = nonempty(batches);
    let cluster = free.cluster();
    let cost = |bucket: &Bucket| match bucket.batches.as_slice() {
        [index] => unplaced_cost(cluster, need, kind, batches[*index].kind),
        _ => displacement_cost(&need.claim(cluster.kind(kind)).demand, &bucket.claim),
    };
    let program = RelaxedProgram::solve(free, &batches, need, Strength::Capacity, &cost)?;
    Some(program.shares(&batches))
}

/// The penalty for an unplaced unit of `kind`, where a unit of the `maximized` kind costs 1.
fn unplaced_cost(cluster: &Cluster, need: Need, maximized: KindIndex, kind: KindIndex) -> f64 {
    if maximized == kind {
        1.0
    } else {
        displacement_cost(
            &need.claim(cluster.kind(maximized)).demand,
            need.claim(cluster.kind(kind)),
        )
    }
}

/// A penalty above the number of maximized units that could replace a unit with this claim, so that
/// displacing it does not pay off.
fn displacement_cost(maximized_size: &Size, claim: &Claim) -> f64 {
    let pairs = maximized_size.0.iter().zip(&claim.demand.0);
    let ratios =
        pairs.filter(|(base, _)| **base > 0).map(|(base, size)| *size as f64 / *base as f64);
    // The largest ratio estimates that number, and the factor of 10 is a margin above it.
    (1.0 + 10.0 * ratios.fold(0.0, f64::max)).min(1e6)
}

/// Similar batches that share one row of the program.
struct Bucket {
    /// The indices of the batches.
    batches: Vec<usize>,
    /// Their total number of units.
    count: u32,
    /// The claim of one unit, with the mean demand of the batches.
    claim: Claim,
}

/// Gives each batch its own bucket. If there are too many, it merges batches with the same
/// anti-affinity groups, the same accepting classes and similar sizes.
fn build_buckets(
    cluster: &Cluster,
    batches: &[Batch],
    need: Need,
    classes: &[HostClass],
) -> Vec<Bucket> {
    let claim_of = |index: usize| need.claim(cluster.kind(batches[index].kind));
    let mut order: Vec<usize> = (0..batches.len()).collect();
    let batches_per_bucket = batches.len().div_ceil(MAX_BUCKETS);
    if batches_per_bucket > 1 {
        let sort_key = |index: usize| {
            let accepted_by: Vec<bool> = classes.iter().map(|class| class.accepts[index]).collect();
            let size = &claim_of(index).demand;
            (
                &claim_of(index).exclusions,
                accepted_by,
                size[Dimension::Vcpus],
                size[Dimension::Memory],
            )
        };
        let keys: Vec<_> = (0..batches.len()).map(sort_key).collect();
        sort_by(&mut order, |a, b| keys[*a].cmp(&keys[*b]));
    }
    let mut buckets: Vec<Bucket> = Vec::new();
    for index in order {
        let claim = claim_of(index);
        let fits_bucket = |bucket: &&mut Bucket| {
            let accepts_equally =
                |class: &HostClass| class.accepts[index] == class.accepts[bucket.batches[0]];
            bucket.batches.len() < batches_per_bucket
                && bucket.claim.exclusions == claim.exclusions
                && classes.iter().all(accepts_equally)
        };
        match buckets.last_mut().filter(fits_bucket) {
            Some(bucket) => {
                bucket.batches.push(index);
                let (old_count, added_count) =
                    (i128::from(bucket.count), i128::from(batches[index].count));
                for (mean, size) in bucket.claim.demand.0.iter_mut().zip(claim.demand.0) {
                    let sum = i128::from(*mean) * old_count + i128::from(size) * added_count;
                    *mean = (sum / (old_count + added_count)) as i64;
                }
                bucket.count = bucket.count.saturating_add(batches[index].count);
            }
            None => buckets.push(Bucket {
                batches: vec![index],
                count: batches[index].count,
                claim: claim.clone(),
            }),
        }
    }
    buckets
}

/// The rows that constrain each host class.
fn class_rows(free: &FreeCapacity, batches: &[Batch], need: Need, strength: Strength) -> Vec<Row> {
    let cluster = free.cluster();
    let mut rows: Vec<Row> = cluster.dimensions.iter().map(|d| Row::Room(*d)).collect();
    if strength == Strength::Counts {
        for dimension in &cluster.dimensions {
            if *dimension != Dimension::Vms {
                rows.extend((1..=MAX_Q).map(|q| Row::Count(*dimension, q)));
            }
        }
    }
    if free.obeys_exclusions() {
        let mut groups: Vec<u32> = batches
            .iter()
            .flat_map(|batch| free.exclusions(need.claim(cluster.kind(batch.kind))).iter().copied())
            .collect();
        sort_by(&mut groups, Ord::cmp);
        groups.dedup();
        rows.extend(groups.into_iter().map(Row::Exclusion));
    }
    rows
}

/// The solved linear program. It has one row per bucket, followed by `rows` for each class. Class
/// rows are scaled so that the bound of one host is 1.
struct RelaxedProgram {
    simplex: Simplex,
    buckets: Vec<Bucket>,
    classes: Vec<HostClass>,
    /// The rows of every class.
    rows: Vec<Row>,
    /// The simplex column for each class and bucket, or `None` if the class does not accept the
    /// bucket.
    columns: Vec<Vec<Option<usize>>>,
}

impl RelaxedProgram {
    /// Builds and solves the program. `cost` is the penalty per unplaced unit. Returns `None` if
    /// there are no batches or the program is too large.
    fn solve(
        free: &FreeCapacity,
        batches: &[Batch],
        need: Need,
        strength: Strength,
        cost: &dyn Fn(&Bucket) -> f64,
    ) -> Option<RelaxedProgram> {
        let rows = class_rows(free, batches, need, strength);
        if rows.len() > MAX_ROWS {
            return None;
        }
        let classes = host_classes(free, batches, need);
        let buckets = build_buckets(free.cluster(), batches, need, &classes);
        if buckets.len() + rows.len() * classes.len() > MAX_ROWS || batches.is_empty() {
            return None;
        }
        // Each row starts with one variable of its own. For a bucket, it is the unplaced units u,
        // at their penalty. For a class row, it is the unused capacity, at no cost.
        let mut right_sides: Vec<f64> =
            buckets.iter().map(|bucket| f64::from(bucket.count)).collect();
        let mut costs: Vec<f64> = buckets.iter().map(cost).collect();
        for class in &classes {
            right_sides.extend(rows.iter().map(|_| class.hosts.len() as f64));
            costs.extend(rows.iter().map(|_| 0.0));
        }
        let mut simplex = Simplex::new(&right_sides, &costs);
        let mut columns = Vec::new();
        for (class_index, class) in classes.iter().enumerate() {
            let first_row = buckets.len() + class_index * rows.len();
            let column = |(index, bucket): (usize, &Bucket)| -> Option<usize> {
                if !class.accepts[bucket.batches[0]] {
                    return None;
                }
                let mut entries = vec![(index, 1.0)];
                for (offset, row) in rows.iter().enumerate() {
                    let weight = row.weight(&bucket.claim, &class.capacity);
                    if weight != 0 {
                        let bound = row.bound(&class.capacity).max(1);
                        entries.push((first_row + offset, weight as f64 / bound as f64));
                    }
                }
                Some(simplex.add_column(0.0, entries))
            };
            columns.push(buckets.iter().enumerate().map(column).collect());
        }
        // Surplus columns turn the bucket rows into "at least" constraints.
        for index in 0..buckets.len() {
            simplex.add_column(0.0, vec![(index, -1.0)]);
        }
        simplex.solve(MAX_PIVOTS);
        Some(RelaxedProgram { simplex, buckets, classes, rows, columns })
    }

    /// Converts the dual values of each class to integer multipliers for the unscaled rows.
    fn multipliers(&self) -> Vec<Vec<(Row, i128)>> {
        let duals = &self.simplex.duals()[self.buckets.len()..];
        let classes = self.classes.iter().enumerate();
        classes
            .map(|(class_index, class)| {
                let factor = |(offset, row): (usize, &Row)| -> (Row, i128) {
                    // An "at most" row has a nonpositive dual value, and a proof needs nonnegative
                    // multipliers.
                    let dual = (-duals[class_index * self.rows.len() + offset]).max(0.0);
                    let bound = row.bound(&class.capacity).max(1) as f64;
                    (*row, (dual * MULTIPLIER_SCALE / bound) as i128)
                };
                self.rows.iter().enumerate().map(factor).collect()
            })
            .collect()
    }

    /// The fractional number of units of each batch on each class.
    fn shares(self, batches: &[Batch]) -> Vec<(HostClass, Vec<f64>)> {
        let solution = self.simplex.solution();
        let buckets = &self.buckets;
        let shares = self.classes.into_iter().zip(self.columns);
        let share = |columns: &[Option<usize>]| {
            let mut share = vec![0.0; batches.len()];
            for (bucket, column) in buckets.iter().zip(columns) {
                // A bucket's units are divided among its batches in proportion to their counts.
                let units = column.map_or(0.0, |column| solution[column]);
                for index in &bucket.batches {
                    share[*index] =
                        units * f64::from(batches[*index].count) / f64::from(bucket.count);
                }
            }
            share
        };
        shares.map(|(class, columns)| (class, share(&columns))).collect()
    }
}
