//! Vector bin packing: shared types and greedy heuristics.
//!
//! A heuristic can prove feasibility only. Its packing satisfies capacities and rules, but unplaced
//! units prove nothing. No heuristic dominates, so callers try several. The scores are from
//! Panigrahy et al. 2011, "Heuristics for Vector Bin Packing".
//!
//! In all heuristics:
//! 1. Units are taken in a fixed order, largest first, and never moved again.
//! 2. Ties go to the host that comes first in the plan.

mod assign;
mod bin_centric;
pub mod bounds;
#[doc(hidden)]
pub mod budget;
mod by_score;
mod dive;
pub mod exact;
mod fillings;
pub mod fitting;
pub(crate) mod halves;
mod in_turn;
mod knapsack;
pub(crate) mod mix;
pub(crate) mod patterns;
pub mod portfolio;
pub mod prices;
mod ranks;
pub(crate) mod relaxation;
mod simplex;
pub(crate) mod split;

pub use assign::assign;
#[doc(hidden)]
pub use assign::{assign_units, by_kind, take};
pub(crate) use in_turn::fit_in_turn;
pub use ranks::Ranks;
pub(crate) use split::pack_divided;

use std::cmp::Ordering;

use crate::cluster::{Claim, Cluster, Dimension, HostIndex, Kind, KindIndex, Rooms, Size};

/// A number of equal units: a kind, and how many.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Batch {
    /// Which kind.
    pub kind: KindIndex,
    /// How many units.
    pub count: u32,
}

/// A number of equal units on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Assignment {
    /// Which kind.
    pub kind: KindIndex,
    /// The host that takes the units.
    pub host: HostIndex,
    /// How many units.
    pub count: u32,
}

/// Selects which demand of a unit counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Need {
    /// All of it: the unit is placed.
    Running,
    /// The part that restarts after a failure.
    Restart,
    /// The part that restarts, as much as it claims after a failure at least: what refutes
    /// without knowing which units were lost.
    Least,
    /// What is enough to run and to restart all at once: what the spare-host theorem needs.
    Most,
}

impl Need {
    /// The claim that counts.
    pub fn of(self, kind: &Kind) -> &Claim {
        match self {
            Need::Running => &kind.running,
            Need::Restart => &kind.restart,
            Need::Least => &kind.least,
            Need::Most => &kind.most,
        }
    }
}

/// In which order units are taken: by this measure of their size, descending.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    /// Memory.
    Memory,
    /// The largest share of any dimension, weighted by how scarce the dimension is.
    WeightedLargest,
    /// The sum of the shares, weighted by how scarce each dimension is.
    WeightedSum,
    /// As the largest share, but members of anti-affinity groups do not come first: where groups are small beside
    /// the cluster, room for the largest units is scarcer than hosts for them.
    Largest,
}

/// The rule that chooses among the hosts that can take a unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fit {
    /// The one with the least room left.
    Best,
    /// The first in the plan.
    First,
    /// The one with the most room left in its scarcest dimension.
    Worst,
    /// The one with the most room left before the unit is there: nearly the same, found much faster.
    Emptiest,
    /// The one whose room has the shape of the unit.
    DotProduct,
}

/// The inputs of scores: the scarcity of each dimension, and the size of the hosts.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Weights {
    /// Scarcity over largest capacity, a dimension.
    scarce: [f64; Dimension::COUNT],
    /// One over largest capacity, a dimension; 0 where nothing is limited.
    scale: [f64; Dimension::COUNT],
    /// The dimensions that are limited anywhere come first.
    order: [u8; Dimension::COUNT],
    limited: u8,
}

impl Weights {
    /// Of a cluster, all its units counted.
    pub fn of(cluster: &Cluster) -> Weights {
        let mut weights = Weights {
            scarce: [0.0; Dimension::COUNT],
            scale: [0.0; Dimension::COUNT],
            order: [0; Dimension::COUNT],
            limited: 0,
        };
        let mut demands = [0.0; Dimension::COUNT];
        for batch in into_lots(cluster.units.iter().map(|unit| unit.kind).collect()) {
            for (sum, demand) in demands
                .iter_mut()
                .zip(cluster.kind(batch.kind).running.demand.0)
            {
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
                weights.scarce[d] = demands[d] / total / largest as f64;
                weights.order[usize::from(weights.limited)] = d as u8;
                weights.limited += 1;
            }
        }
        weights
    }

    fn measure(&self, size: &Size, order: Order) -> f64 {
        let shares = |factors: &[f64; Dimension::COUNT]| -> [f64; Dimension::COUNT] {
            std::array::from_fn(|d| size.0[d] as f64 * factors[d])
        };
        match order {
            Order::Memory => size[Dimension::Memory] as f64,
            Order::WeightedLargest | Order::Largest => {
                shares(&self.scarce).into_iter().fold(0.0, f64::max)
            }
            Order::WeightedSum => shares(&self.scarce).into_iter().sum(),
        }
    }

    /// Whether the score for [`Fit::Worst`] may be above `bound`. The test needs no division.
    #[inline(always)]
    fn may_exceed(&self, bound: f64, need: &Size, free: &Size, capacity: &Size) -> bool {
        // The margin covers rounding.
        let bound = bound * (1.0 - 1e-12);
        let mut dimensions = self.order[..usize::from(self.limited)]
            .iter()
            .map(|d| usize::from(*d));
        !dimensions.any(|d| ((free.0[d] - need.0[d]) as f64) < bound * capacity.0[d] as f64)
    }

    /// The larger, the better the host.
    #[inline(always)]
    fn score(&self, rule: Fit, need: &Size, free: &Size, capacity: &Size) -> f64 {
        let left = |d: usize| (free.0[d] - need.0[d]) as f64;
        let limited = &self.order[..usize::from(self.limited)];
        let dimensions = limited.iter().map(|d| usize::from(*d));
        match rule {
            Fit::First => 0.0,
            Fit::Best => {
                let all = 0..Dimension::COUNT;
                all.fold(0.0, |score, d| score - left(d) * self.scarce[d])
            }
            Fit::DotProduct => dimensions.fold(0.0, |score, d| {
                let (needed, room) = (need.0[d] as f64, free.0[d] as f64);
                score + needed * self.scarce[d] * room * self.scale[d]
            }),
            Fit::Worst | Fit::Emptiest => dimensions
                .filter(|d| capacity.0[*d] > 0)
                .map(|d| left(d) / capacity.0[d] as f64)
                .fold(f64::INFINITY, f64::min),
        }
    }
}

/// The result of a heuristic.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Packing {
    /// What went where.
    pub puts: Vec<Assignment>,
    /// What found no room.
    pub left_over: Vec<Batch>,
}

impl Packing {
    /// Whether every unit was placed.
    pub fn is_complete(&self) -> bool {
        self.left_over.is_empty()
    }

    /// Notes units of a kind on a host, together with those noted there just before.
    pub(crate) fn note(&mut self, kind: KindIndex, host: HostIndex, count: u32) {
        match self.puts.last_mut() {
            Some(last) if last.kind == kind && last.host == host => last.count += count,
            _ => self.puts.push(Assignment { kind, host, count }),
        }
    }
}

/// Puts sorted lots into the rooms by a rule. The rooms keep what was put.
///
/// ```
/// use headroom::cluster::Rooms;
/// use headroom::packing::{Fit, Lot, Need, Weights, pack};
/// # use headroom::validate::check;
/// // Two hosts of 64 GiB, each with room for two VMs of 30 GiB.
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 5, ..VmGroup::new("vm", Memory::from_gib(30), 2) });
/// let cluster = check(&plan).cluster.ok_or("the plan has errors")?;
/// let kind = cluster.units[0].kind;
/// let mut rooms = Rooms::empty(&cluster, true);
/// let lots = [Lot { kind, count: 5 }];
/// let packing = pack(&mut rooms, &Weights::of(&cluster), &lots, Need::Running, Fit::First);
/// assert_eq!(packing.left_over, [Lot { kind, count: 1 }]);
/// # Ok::<(), &str>(())
/// ```
pub fn pack(
    rooms: &mut Rooms,
    weights: &Weights,
    lots: &[Batch],
    need: Need,
    rule: Fit,
) -> Packing {
    pack_until(rooms, weights, lots, (need, rule), |_| false)
}

/// Puts all of the sorted lots into the rooms by a rule, or ends at the first that does not fit.
pub(crate) fn pack_all(
    rooms: &mut Rooms,
    weights: &Weights,
    lots: &[Batch],
    (need, rule): (Need, Fit),
) -> Option<Packing> {
    let is_enough = |packing: &Packing| !packing.is_complete();
    Some(pack_until(rooms, weights, lots, (need, rule), is_enough)).filter(Packing::is_complete)
}

fn pack_until(
    rooms: &mut Rooms,
    weights: &Weights,
    lots: &[Batch],
    (need, rule): (Need, Fit),
    is_enough: impl Fn(&Packing) -> bool,
) -> Packing {
    let mut packing = Packing::default();
    let mut scores = by_score::Scores::new(weights, rule);
    let mut queue = match rule {
        Fit::Best | Fit::First | Fit::Emptiest => Some(Queue::of(rooms, weights, rule)),
        Fit::Worst | Fit::DotProduct => None,
    };
    for lot in lots {
        let left = match &mut queue {
            Some(queue) => queue.fill(rooms, *lot, need, &mut packing),
            None => scores.place(rooms, *lot, need, &mut packing),
        };
        if left > 0 {
            packing.left_over.push(Batch {
                kind: lot.kind,
                count: left,
            });
            if is_enough(&packing) {
                break;
            }
        }
    }
    packing
}

/// The open hosts in the order in which a rule chooses among them, where that order is the same for each unit.
///
/// A unit takes as much room from one host as from another. So for best fit the host with least room comes
/// first, whatever the unit, and stays first until it is full.
struct Queue<'a> {
    weights: &'a Weights,
    rule: Fit,
    hosts: Vec<(f64, HostIndex)>,
}

impl Queue<'_> {
    fn of<'a>(rooms: &Rooms, weights: &'a Weights, rule: Fit) -> Queue<'a> {
        let mut queue = Queue {
            weights,
            rule,
            hosts: Vec::new(),
        };
        let hosts = rooms.open_hosts();
        queue.hosts = hosts.map(|host| queue.place(rooms, host)).collect();
        // Again and again, for each loss: so by the standard library.
        queue.hosts.sort_by(compare_places);
        queue
    }

    /// How much room a host has left, and which one it is.
    fn place(&self, rooms: &Rooms, host: HostIndex) -> (f64, HostIndex) {
        let capacity = &rooms.cluster().host(host).capacity;
        let free = rooms.free(host);
        let score = self.weights.score(self.rule, &Size::ZERO, free, capacity);
        (-score, host)
    }

    /// Puts as many units of a lot as there is room for; returns how many are left over.
    fn fill(&mut self, rooms: &mut Rooms, lot: Batch, need: Need, packing: &mut Packing) -> u32 {
        let claim = need.of(rooms.cluster().kind(lot.kind));
        let mut left = lot.count;
        let mut at = 0;
        while left > 0 && at < self.hosts.len() {
            let host = self.hosts[at].1;
            if !claim.demand.fits(rooms.free(host)) {
                at += 1;
                continue;
            }
            let most = if self.rule == Fit::Emptiest { 1 } else { left };
            let count = rooms.takes(claim, host, most);
            if count == 0 {
                at += 1;
                continue;
            }
            rooms.put(claim, host, count);
            packing.note(lot.kind, host, count);
            left -= count;
            self.put_in_place(rooms, at);
        }
        left
    }

    /// Puts a host where it belongs now that it has less room. Those that were looked at before it refuse as
    /// before, so the next to look at is the one that stands at its old position.
    fn put_in_place(&mut self, rooms: &Rooms, at: usize) {
        let place = self.place(rooms, self.hosts[at].1);
        let is_before = |other: &_| compare_places(other, &place).is_lt();
        if self.rule == Fit::Emptiest {
            let to = at + self.hosts[at + 1..].partition_point(is_before);
            self.hosts[at..=to].rotate_left(1);
            self.hosts[to] = place;
        } else {
            let to = self.hosts[..at].partition_point(is_before);
            self.hosts[to..=at].rotate_right(1);
            self.hosts[to] = place;
        }
    }
}

fn compare_places(one: &(f64, HostIndex), other: &(f64, HostIndex)) -> Ordering {
    one.0.total_cmp(&other.0).then(one.1.cmp(&other.1))
}

/// Equal kinds counted, ascending.
pub fn into_lots(mut kinds: Vec<KindIndex>) -> Vec<Batch> {
    let range = kinds.iter().max().map_or(0, |kind| kind.position() + 1);
    if kinds.len() * 4 < range {
        kinds.sort_unstable();
        let runs = kinds.chunk_by(PartialEq::eq);
        return runs
            .map(|run| Batch {
                kind: run[0],
                count: run.len() as u32,
            })
            .collect();
    }
    let mut counts = vec![0_u32; range];
    for kind in kinds {
        counts[kind] += 1;
    }
    let counted = counts.into_iter().zip(0..).filter(|(count, _)| *count > 0);
    counted
        .map(|(count, kind)| Batch {
            kind: KindIndex(kind),
            count,
        })
        .collect()
}
