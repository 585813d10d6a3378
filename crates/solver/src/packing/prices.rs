//! Infeasibility certificates that a person can check, built from dual values (points per VM).
//!
//! Each VM gets points, and each host class gets an upper bound on the points that fit on one host.
//! If the VMs have more points than all hosts' bounds together, no packing exists. The bounds
//! follow from the rows below. In each row, the weights of one host's VMs sum to at most a bound,
//! and a VM's points are at most the sum of its weights times the rows' multipliers.
//!
//! | row | weight of a VM of size s on a host with free capacity C | bound |
//! |---|---|---|
//! | capacity | s | C |
//! | count, q | q·s if (q+1)·s is a multiple of C, else C·⌊(q+1)·s / C⌋ | q·C |
//! | exclusion | 1 for a member of the group | 1 |
//!
//! The count rows are the dual feasible functions of Fekete and Schepers. For example, q = 1 means
//! that at most one VM is larger than half a host.
//!
//! Finally, the points of VMs and hosts are divided by a common divisor and rounded down. The
//! points on a host are an integer, so the proof remains valid as long as the VMs still have more.
//! The largest such divisor gives the smallest numbers, which are the easiest to check.
//!
//! Invariant: a proof is verified in integers. Multipliers may come from floating point, but
//! rounding them can only weaken a proof, never make it wrong.

use serde::{Deserialize, Serialize};

use crate::cluster::{Claim, Dimension, FreeCapacity, HostIndex, KindIndex, Size};
use crate::packing::{Batch, Need, nonempty};

/// A proof that no packing exists, because the units have more points than fit on the hosts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceProof {
    /// The points of each kind.
    pub kinds: Vec<PricedKind>,
    /// The bound on the points per host of each class.
    pub classes: Vec<PricedClass>,
    /// The total points of all units.
    pub needed: i128,
    /// The sum of the bounds of all hosts.
    pub possible: i128,
    /// The divisor that converts the sums of weights × multipliers to points.
    pub unit: i128,
}

impl PriceProof {
    /// Removes `removed` units of `kind` from the proof. It stays valid as long as `needed` exceeds
    /// `possible`.
    pub(crate) fn with_fewer(mut self, kind: KindIndex, removed: u32) -> PriceProof {
        if let Some(priced) = self.kinds.iter_mut().find(|priced| priced.kind == kind) {
            let removed = removed.min(priced.count);
            priced.count -= removed;
            self.needed -= i128::from(removed) * priced.points;
        }
        self
    }
}

/// The points of a kind.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedKind {
    /// The kind of the units.
    pub kind: KindIndex,
    /// How many units there are of the kind.
    pub count: u32,
    /// Points of each unit.
    pub points: i128,
}

/// The bound on the points that fit on one host of a class.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedClass {
    /// The hosts, which have equal free capacity and accept the same kinds.
    pub hosts: Vec<HostIndex>,
    /// The free capacity of each host.
    pub room: Size,
    /// The maximum points on each host.
    pub most: i128,
    /// The justification of that maximum.
    pub ground: BoundReason,
}

/// The justification of the bound on a host's points.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum BoundReason {
    /// The bound is the sum of these rows, each times its multiplier.
    Rows(Vec<(Row, i128)>),
    /// The bound comes from a knapsack search over the possible contents of the host.
    Search,
}

/// An inequality that the units on any single host satisfy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Row {
    /// The demand in this dimension is at most the free capacity.
    Room(Dimension),
    /// The dual feasible function with parameter q in this dimension. See the module documentation.
    Count(Dimension, i64),
    /// At most one member of this anti-affinity group is on the host.
    Exclusion(u32),
}

impl Row {
    /// The weight of a claim in this row, on a host with this free capacity.
    pub(crate) fn weight(self, claim: &Claim, capacity: &Size) -> i128 {
        match self {
            Row::Room(dimension) => i128::from(claim.demand[dimension]),
            Row::Count(dimension, q) => {
                let (size, capacity) =
                    (i128::from(claim.demand[dimension]), i128::from(capacity[dimension]));
                let scaled = i128::from(q + 1) * size;
                if capacity > 0 && scaled % capacity == 0 {
                    i128::from(q) * size
                } else {
                    capacity * (scaled / capacity.max(1))
                }
            }
            Row::Exclusion(group) => i128::from(claim.exclusions.contains(&group)),
        }
    }

    /// The maximum total weight on a host with this free capacity.
    pub(crate) fn bound(self, capacity: &Size) -> i128 {
        match self {
            Row::Room(dimension) => i128::from(capacity[dimension].max(0)),
            Row::Count(dimension, q) => i128::from(q) * i128::from(capacity[dimension].max(0)),
            Row::Exclusion(_) => 1,
        }
    }
}

/// Hosts that have equal free capacity and accept the same batches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HostClass {
    pub(crate) hosts: Vec<HostIndex>,
    /// The free capacity of each host.
    pub(crate) capacity: Size,
    /// For each batch, whether capacity and rules allow one of its units on these hosts.
    pub(crate) accepts: Vec<bool>,
}

/// Groups the open hosts into classes.
pub(crate) fn host_classes(free: &FreeCapacity, batches: &[Batch], need: Need) -> Vec<HostClass> {
    let cluster = free.cluster();
    let mut classes: Vec<HostClass> = Vec::new();
    for host in free.open_hosts() {
        let capacity = *free.on_host(host);
        let accepts: Vec<bool> = batches
            .iter()
            .map(|batch| free.accepts(need.claim(cluster.kind(batch.kind)), host))
            .collect();
        let existing =
            classes.iter_mut().find(|class| class.capacity == capacity && class.accepts == accepts);
        match existing {
            Some(class) => class.hosts.push(host),
            None => classes.push(HostClass { hosts: vec![host], capacity, accepts }),
        }
    }
    classes
}

/// Builds a proof from the row multipliers of each class. Returns `None` if they prove nothing or a
/// sum overflows.
pub(crate) fn prove(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    classes: &[HostClass],
    multipliers: &[Vec<(Row, i128)>],
) -> Option<PriceProof> {
    let cluster = free.cluster();
    // The points of a unit are its smallest value on any class that accepts it.
    let mut points: Vec<i128> = Vec::new();
    for (index, batch) in batches.iter().enumerate() {
        let claim = need.claim(cluster.kind(batch.kind));
        let value_on_class = |(class, rows): (&HostClass, &Vec<(Row, i128)>)| -> Option<i128> {
            rows.iter().try_fold(0i128, |sum, (row, factor)| {
                sum.checked_add(factor.checked_mul(row.weight(claim, &class.capacity))?)
            })
        };
        let class_rows = classes.iter().zip(multipliers);
        let values = class_rows.filter(|(class, _)| class.accepts[index]).map(value_on_class);
        points.push(values.collect::<Option<Vec<i128>>>()?.into_iter().min()?);
    }
    let mut max_points: Vec<i128> = Vec::new();
    for (class, rows) in classes.iter().zip(multipliers) {
        let bound = rows.iter().try_fold(0i128, |sum, (row, factor)| {
            sum.checked_add(factor.checked_mul(row.bound(&class.capacity))?)
        });
        max_points.push(bound?);
    }
    let reasons = multipliers
        .iter()
        .map(|rows| BoundReason::Rows(rows.iter().copied().filter(|row| row.1 > 0).collect()))
        .collect();
    build_proof(batches, classes, &points, &max_points, reasons)
}

/// The proof by a common divisor of all sizes in one dimension, if there is one. For example, VMs of whole GiB cannot
/// use the last 400 MiB of a host.
pub(crate) fn prove_by_divisor(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
) -> Option<PriceProof> {
    let cluster = free.cluster();
    let batches = nonempty(batches);
    cluster.dimensions.iter().find_map(|dimension| {
        let row = Row::Room(*dimension);
        let size =
            |batch: &Batch| i128::from(need.claim(cluster.kind(batch.kind)).demand[*dimension]);
        let sizes: Vec<i128> = batches.iter().map(size).collect();
        let divisor = sizes.iter().copied().fold(0, gcd);
        if divisor <= 1 {
            return None;
        }
        let needed = batches
            .iter()
            .zip(&sizes)
            .map(|(batch, size)| i128::from(batch.count) * (size / divisor));
        let possible = free.open_hosts().map(|host| row.bound(free.on_host(host)) / divisor);
        if needed.sum::<i128>() <= possible.sum() {
            return None;
        }
        let classes = host_classes(free, &batches, need);
        let max_points: Vec<i128> =
            classes.iter().map(|class| row.bound(&class.capacity)).collect();
        let reasons = vec![BoundReason::Rows(vec![(row, 1)]); classes.len()];
        build_scaled_proof(divisor, &batches, &classes, &sizes, &max_points, reasons)
    })
}

fn gcd(a: i128, b: i128) -> i128 {
    match b {
        0 => a,
        _ => gcd(b, a % b),
    }
}

/// Builds a proof from points and the per-class `bounds` of a knapsack search, or returns `None` if
/// they prove nothing.
pub(crate) fn prove_by_search(
    batches: &[Batch],
    classes: &[HostClass],
    points: &[i64],
    bounds: &[i64],
) -> Option<PriceProof> {
    let points: Vec<i128> = points.iter().map(|points| i128::from(*points)).collect();
    let bound: Vec<i128> = bounds.iter().map(|bound| i128::from(*bound)).collect();
    let reasons = classes.iter().map(|_| BoundReason::Search).collect();
    build_proof(batches, classes, &points, &bound, reasons)
}

/// Builds the proof with the smallest numbers. `points` has one entry per batch, and `max_points`
/// and `reasons` have one per class.
fn build_proof(
    batches: &[Batch],
    classes: &[HostClass],
    points: &[i128],
    max_points: &[i128],
    reasons: Vec<BoundReason>,
) -> Option<PriceProof> {
    let divisor = largest_divisor(batches, classes, points, max_points)?;
    build_scaled_proof(divisor, batches, classes, points, max_points, reasons)
}

fn build_scaled_proof(
    divisor: i128,
    batches: &[Batch],
    classes: &[HostClass],
    points: &[i128],
    max_points: &[i128],
    reasons: Vec<BoundReason>,
) -> Option<PriceProof> {
    let (needed, possible) = totals(batches, classes, points, max_points, divisor)?;
    Some(PriceProof {
        kinds: batches
            .iter()
            .zip(points)
            .map(|(batch, points)| PricedKind {
                kind: batch.kind,
                count: batch.count,
                points: points / divisor,
            })
            .collect(),
        classes: classes
            .iter()
            .zip(reasons)
            .zip(max_points)
            .map(|((class, reason), bound)| PricedClass {
                hosts: class.hosts.clone(),
                room: class.capacity,
                most: bound / divisor,
                ground: reason,
            })
            .collect(),
        needed,
        possible,
        unit: divisor,
    })
}

/// Finds the largest divisor that keeps the proof valid, or `None` if there is no proof. The
/// candidates scale the largest bound to 1 through 100 points, and then to powers of ten.
fn largest_divisor(
    batches: &[Batch],
    classes: &[HostClass],
    points: &[i128],
    max_points: &[i128],
) -> Option<i128> {
    let proves = |divisor: &i128| {
        totals(batches, classes, points, max_points, *divisor)
            .is_some_and(|(needed, possible)| needed > possible)
    };
    let largest = max_points.iter().copied().max().unwrap_or(0).max(1);
    let coarse = (1..=100).map(|points_per_host| largest / points_per_host);
    let fine = (3..=9).map(|digits| largest / 10i128.pow(digits));
    coarse.chain(fine).chain([1]).filter(|divisor| *divisor > 0).find(proves)
}

/// Returns the `(needed, possible)` totals after dividing each value by `divisor` and rounding
/// down, or `None` on overflow.
fn totals(
    batches: &[Batch],
    classes: &[HostClass],
    points: &[i128],
    max_points: &[i128],
    divisor: i128,
) -> Option<(i128, i128)> {
    let needed = batches.iter().zip(points).try_fold(0i128, |sum, (batch, points)| {
        sum.checked_add((points / divisor).checked_mul(i128::from(batch.count))?)
    })?;
    let possible = classes.iter().zip(max_points).try_fold(0i128, |sum, (class, bound)| {
        sum.checked_add((bound / divisor).checked_mul(class.hosts.len() as i128)?)
    })?;
    Some((needed, possible))
}
