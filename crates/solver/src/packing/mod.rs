//! Vector bin packing: shared types and greedy heuristics (first-, best- and worst-fit decreasing,
//! and dot product).
//!
//! The items are *units* (VMs that must be placed together). Interchangeable units form a *kind*,
//! and a [`Batch`] is a number of units of one kind. No heuristic dominates, so callers try
//! several. The scores are from Panigrahy et al. 2011, "Heuristics for Vector Bin Packing".
//!
//! In all heuristics:
//! 1. Units are taken in a fixed order, largest first, and never moved again.
//! 2. Ties go to the host that comes first in the plan.
//!
//! Invariant: a packing satisfies capacities and rules. Unplaced units do not prove infeasibility.

mod assign;
mod bin_centric;
pub(crate) mod bisection;
pub mod bounds;
pub mod budget;
mod by_score;
mod dive;
pub mod exact;
mod fillings;
pub mod fitting;
pub mod knapsack;
pub(crate) mod pattern_packing;
pub mod patterns;
pub mod portfolio;
pub mod prices;
mod ranks;
pub(crate) mod relaxation;
mod round_robin;
pub mod simplex;
pub(crate) mod split;

pub use assign::assign;
pub use assign::{assign_units, queues_by_kind, take_units};
pub use ranks::Ranks;
pub(crate) use round_robin::fit_round_robin;
pub(crate) use split::pack_by_relaxation;

use std::cmp::Ordering;

use crate::cluster::{Claim, Cluster, Dimension, FreeCapacity, HostIndex, Kind, KindIndex, Size};

/// A number of units of one kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Batch {
    /// The kind of the units.
    pub kind: KindIndex,
    /// The number of units.
    pub count: u32,
}

/// The batches that have at least one unit.
pub(crate) fn nonempty(batches: &[Batch]) -> Vec<Batch> {
    batches.iter().copied().filter(|batch| batch.count > 0).collect()
}

/// A batch placed on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Assignment {
    /// The kind of the units.
    pub kind: KindIndex,
    /// The host that takes the units.
    pub host: HostIndex,
    /// The number of units.
    pub count: u32,
}

/// Selects which claim of a [`Kind`] is packed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Need {
    /// The running demand of the whole unit.
    Running,
    /// The restart demand of the VMs that restart after a failure.
    Restart,
    /// The minimum demand after a failure. It proves infeasibility without knowing which units were
    /// on the failed hosts.
    Least,
    /// The maximum of running and restart demand, which the spare-host theorem requires.
    Most,
}

impl Need {
    /// The selected claim of `kind`.
    pub fn claim(self, kind: &Kind) -> &Claim {
        match self {
            Need::Running => &kind.running,
            Need::Restart => &kind.restart,
            Need::Least => &kind.least,
            Need::Most => &kind.most,
        }
    }
}

/// The size measure by which units are sorted, largest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    /// Memory.
    Memory,
    /// The largest share of any dimension, weighted by how scarce the dimension is.
    WeightedLargest,
    /// The sum of the shares, weighted by how scarce each dimension is.
    WeightedSum,
    /// Like `WeightedLargest`, but members of anti-affinity groups do not come first. If groups are
    /// small relative to the cluster, the largest units are harder to place.
    Largest,
}

/// The rule that chooses among the hosts that can take a unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fit {
    /// The host with the least free capacity.
    Best,
    /// The first host in the plan.
    First,
    /// The host with the largest free share in its scarcest dimension, after adding the unit.
    Worst,
    /// Like `Worst`, but measured before adding the unit. It gives nearly the same result much
    /// faster.
    Emptiest,
    /// The host whose free capacity has the largest weighted dot product with the demand.
    DotProduct,
}

/// The inputs of scores: the scarcity of each dimension, and the size of the hosts.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Weights {
    /// For each dimension, total demand / total capacity / largest host capacity.
    scarcity: [f64; Dimension::COUNT],
    /// For each dimension, 1 / largest host capacity, or 0 if the dimension is not limited.
    scale: [f64; Dimension::COUNT],
    /// The first `dimension_count` entries are the indices of the limited dimensions.
    dimensions: [u8; Dimension::COUNT],
    dimension_count: u8,
}

impl Weights {
    /// Calculates the weights from all hosts and units of a cluster.
    pub fn new(cluster: &Cluster) -> Weights {
        let mut weights = Weights {
            scarcity: [0.0; Dimension::COUNT],
            scale: [0.0; Dimension::COUNT],
            dimensions: [0; Dimension::COUNT],
            dimension_count: 0,
        };
        let mut demands = [0.0; Dimension::COUNT];
        for batch in into_batches(cluster.units.iter().map(|unit| unit.kind).collect()) {
            for (sum, demand) in demands.iter_mut().zip(cluster.kind(batch.kind).running.demand.0) {
                *sum += demand as f64 * f64::from(batch.count);
            }
        }
        for dimension in &cluster.dimensions {
            let d = *dimension as usize;
            let capacities = || cluster.hosts.iter().map(|host| host.capacity.0[d]);
            let total: f64 = capacities().map(|c| c as f64).sum();
            let largest = capacities().max().unwrap_or(0);
            if largest > 0 {
                weights.scale[d] = 1.0 / largest as f64;
                weights.scarcity[d] = demands[d] / total / largest as f64;
                weights.dimensions[usize::from(weights.dimension_count)] = d as u8;
                weights.dimension_count += 1;
            }
        }
        weights
    }

    /// Reduces a size to the scalar by which `order` sorts.
    fn measure(&self, size: &Size, order: Order) -> f64 {
        let shares = |factors: &[f64; Dimension::COUNT]| -> [f64; Dimension::COUNT] {
            std::array::from_fn(|d| size.0[d] as f64 * factors[d])
        };
        match order {
            Order::Memory => size[Dimension::Memory] as f64,
            Order::WeightedLargest | Order::Largest => {
                shares(&self.scarcity).into_iter().fold(0.0, f64::max)
            }
            Order::WeightedSum => shares(&self.scarcity).into_iter().sum(),
        }
    }

    /// Whether the score for [`Fit::Worst`] may be above `bound`. The test needs no division.
    #[inline(always)]
    fn may_exceed(&self, bound: f64, demand: &Size, free: &Size, capacity: &Size) -> bool {
        // The margin covers rounding.
        let bound = bound * (1.0 - 1e-12);
        let mut dimensions =
            self.dimensions[..usize::from(self.dimension_count)].iter().map(|d| usize::from(*d));
        !dimensions.any(|d| ((free.0[d] - demand.0[d]) as f64) < bound * capacity.0[d] as f64)
    }

    /// Scores a host for a unit with this demand. Higher is better.
    #[inline(always)]
    fn score(&self, rule: Fit, demand: &Size, free: &Size, capacity: &Size) -> f64 {
        let slack = |d: usize| (free.0[d] - demand.0[d]) as f64;
        let limited = &self.dimensions[..usize::from(self.dimension_count)];
        let dimensions = limited.iter().map(|d| usize::from(*d));
        match rule {
            Fit::First => 0.0,
            Fit::Best => {
                let all_dimensions = 0..Dimension::COUNT;
                all_dimensions.fold(0.0, |score, d| score - slack(d) * self.scarcity[d])
            }
            Fit::DotProduct => dimensions.fold(0.0, |score, d| {
                let (needed, available) = (demand.0[d] as f64, free.0[d] as f64);
                score + needed * self.scarcity[d] * available * self.scale[d]
            }),
            Fit::Worst | Fit::Emptiest => dimensions
                .filter(|d| capacity.0[*d] > 0)
                .map(|d| slack(d) / capacity.0[d] as f64)
                .fold(f64::INFINITY, f64::min),
        }
    }
}

/// The result of a heuristic.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Packing {
    /// The assignments of the placed units.
    pub puts: Vec<Assignment>,
    /// The units that could not be placed.
    pub left_over: Vec<Batch>,
}

impl Packing {
    /// Whether every unit was placed.
    pub fn is_complete(&self) -> bool {
        self.left_over.is_empty()
    }

    /// Appends an assignment, merging it into the previous one if kind and host are the same.
    pub(crate) fn record(&mut self, kind: KindIndex, host: HostIndex, count: u32) {
        match self.puts.last_mut() {
            Some(last) if last.kind == kind && last.host == host => last.count += count,
            _ => self.puts.push(Assignment { kind, host, count }),
        }
    }
}

/// Packs sorted batches greedily by `rule`, and deducts the placed units from `free`.
///
/// ```
/// use headroom_solver::cluster::FreeCapacity;
/// use headroom_solver::packing::{Fit, Batch, Need, Weights, pack};
/// # use headroom_solver::validate::check;
/// // Two hosts of 64 GiB, each large enough for two VMs of 30 GiB.
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 5, ..VmGroup::new("vm", Memory::from_gib(30), 2) });
/// let cluster = check(&plan).cluster.ok_or("the plan has errors")?;
/// let kind = cluster.units[0].kind;
/// let mut free = FreeCapacity::empty(&cluster, true);
/// let batches = [Batch { kind, count: 5 }];
/// let packing = pack(&mut free, &Weights::new(&cluster), &batches, Need::Running, Fit::First);
/// assert_eq!(packing.left_over, [Batch { kind, count: 1 }]);
/// # Ok::<(), &str>(())
/// ```
pub fn pack(
    free: &mut FreeCapacity,
    weights: &Weights,
    batches: &[Batch],
    need: Need,
    rule: Fit,
) -> Packing {
    pack_until(free, weights, batches, need, rule, |_| false)
}

/// Like [`pack`], but returns `None` as soon as a batch does not fit.
pub(crate) fn pack_all(
    free: &mut FreeCapacity,
    weights: &Weights,
    batches: &[Batch],
    need: Need,
    rule: Fit,
) -> Option<Packing> {
    let should_stop = |packing: &Packing| !packing.is_complete();
    Some(pack_until(free, weights, batches, need, rule, should_stop)).filter(Packing::is_complete)
}

/// Packs the batches in order. `should_stop` is called after each batch that does not fit
/// completely.
fn pack_until(
    free: &mut FreeCapacity,
    weights: &Weights,
    batches: &[Batch],
    need: Need,
    rule: Fit,
    should_stop: impl Fn(&Packing) -> bool,
) -> Packing {
    let mut packing = Packing::default();
    let mut scores = by_score::Scores::new(weights, rule);
    let mut queue = match rule {
        Fit::Best | Fit::First | Fit::Emptiest => Some(HostQueue::new(free, weights, rule)),
        Fit::Worst | Fit::DotProduct => None,
    };
    for batch in batches {
        let unplaced = match &mut queue {
            Some(queue) => queue.fill(free, *batch, need, &mut packing),
            None => scores.place(free, *batch, need, &mut packing),
        };
        if unplaced > 0 {
            packing.left_over.push(Batch { kind: batch.kind, count: unplaced });
            if should_stop(&packing) {
                break;
            }
        }
    }
    packing
}

/// The open hosts in order of preference, for rules whose order does not depend on the unit.
///
/// A unit has the same demand on every host. For best fit, the host with the least free capacity
/// therefore comes first for every unit, and stays first until it is full.
struct HostQueue<'a> {
    weights: &'a Weights,
    rule: Fit,
    /// `(negated score, host)` entries, ascending.
    hosts: Vec<(f64, HostIndex)>,
}

impl HostQueue<'_> {
    fn new<'a>(free: &FreeCapacity, weights: &'a Weights, rule: Fit) -> HostQueue<'a> {
        let mut queue = HostQueue { weights, rule, hosts: Vec::new() };
        let hosts = free.open_hosts();
        queue.hosts = hosts.map(|host| queue.entry(free, host)).collect();
        // This runs for every failure set, so it uses the faster sort of the standard library.
        queue.hosts.sort_by(compare_entries);
        queue
    }

    /// The queue entry of a host, given its current free capacity.
    fn entry(&self, free: &FreeCapacity, host: HostIndex) -> (f64, HostIndex) {
        let capacity = &free.cluster().host(host).capacity;
        let host_free = free.on_host(host);
        let score = self.weights.score(self.rule, &Size::ZERO, host_free, capacity);
        (-score, host)
    }

    /// Places as many units of a batch as fit, and returns the number left unplaced.
    fn fill(
        &mut self,
        free: &mut FreeCapacity,
        batch: Batch,
        need: Need,
        packing: &mut Packing,
    ) -> u32 {
        let claim = need.claim(free.cluster().kind(batch.kind));
        let mut remaining = batch.count;
        let mut index = 0;
        while remaining > 0 && index < self.hosts.len() {
            let host = self.hosts[index].1;
            if !claim.demand.fits(free.on_host(host)) {
                index += 1;
                continue;
            }
            let max_count = if self.rule == Fit::Emptiest { 1 } else { remaining };
            let count = free.fit_count(claim, host, max_count);
            if count == 0 {
                index += 1;
                continue;
            }
            free.put(claim, host, count);
            packing.record(batch.kind, host, count);
            remaining -= count;
            self.reposition(free, index);
        }
        remaining
    }

    /// Restores the order after the host at `index` received units. Hosts that were skipped still
    /// reject the unit, so the caller can continue at `index`.
    fn reposition(&mut self, free: &FreeCapacity, index: usize) {
        let entry = self.entry(free, self.hosts[index].1);
        let is_before = |other: &_| compare_entries(other, &entry).is_lt();
        if self.rule == Fit::Emptiest {
            let new_index = index + self.hosts[index + 1..].partition_point(is_before);
            self.hosts[index..=new_index].rotate_left(1);
            self.hosts[new_index] = entry;
        } else {
            let new_index = self.hosts[..index].partition_point(is_before);
            self.hosts[new_index..=index].rotate_right(1);
            self.hosts[new_index] = entry;
        }
    }
}

fn compare_entries(a: &(f64, HostIndex), b: &(f64, HostIndex)) -> Ordering {
    a.0.total_cmp(&b.0).then(a.1.cmp(&b.1))
}

/// Counts the occurrences of each kind, and returns one batch per kind in ascending order.
pub fn into_batches(mut kinds: Vec<KindIndex>) -> Vec<Batch> {
    let kind_count = kinds.iter().max().map_or(0, |kind| kind.position() + 1);
    // Sorting is cheaper than a counting array if the kinds are sparse.
    if kinds.len() * 4 < kind_count {
        kinds.sort_unstable();
        let runs = kinds.chunk_by(PartialEq::eq);
        return runs.map(|run| Batch { kind: run[0], count: run.len() as u32 }).collect();
    }
    let mut counts = vec![0_u32; kind_count];
    for kind in kinds {
        counts[kind] += 1;
    }
    let nonzero = counts.into_iter().zip(0..).filter(|(count, _)| *count > 0);
    nonzero.map(|(count, kind)| Batch { kind: KindIndex(kind), count }).collect()
}
