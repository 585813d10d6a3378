//! Counting and sum bounds that prove a packing infeasible, in integers.
//!
//! To *refute* a packing problem is to prove that it has no solution. Each [`Reason`] is a
//! certificate with the numbers that a person, or independent code, needs to check it.
//!
//! A *unit* is one VM, or several that must share a host. A *batch* is a number of identical units
//! (one *kind*). `need` selects their *claim*, which is a demand with its allowed hosts and
//! anti-affinity groups (`exclusions`). A host is *open* if it is available for packing, *legal*
//! for a claim if the rules allow it there, and *accepts* the claim if it also has the capacity.
//!
//! Invariant: a returned reason is a proof. The absence of one does not imply that the units fit.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::FailureUnit;
use serde::{Deserialize, Serialize};

use crate::cluster::{Claim, Dimension, FreeCapacity, HostIndex, HostSet, KindIndex, Size};
use crate::packing::prices::PriceProof;
use crate::packing::{Batch, Need};

/// A certificate that the units do not fit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// A unit of this kind exceeds the free capacity of every host that may run it.
    FitsNowhere {
        /// The kind of the unit.
        kind: KindIndex,
        /// The shortfall on the closest fit, or `None` if no host may run the unit.
        shortage: Option<Shortage>,
    },
    /// The total demand exceeds the total free capacity.
    Sum {
        /// The dimension that is short: memory, vCPUs, …
        dimension: Dimension,
        /// The total demand of the units that are restricted to `hosts`.
        needed: i64,
        /// The total free capacity of those hosts.
        room: i64,
        /// The hosts, as an index into [`crate::cluster::Cluster::allowed_sets`]. `None` means all hosts.
        hosts: Option<usize>,
    },
    /// An anti-affinity group has more members than there are hosts, fault domains or sites that
    /// can accept one.
    Exclusion {
        /// Position in [`crate::cluster::Cluster::exclusion_groups`].
        group: u32,
        /// Members to be placed.
        members: u32,
        /// Hosts, fault domains or sites that can take one.
        hosts: u32,
    },
    /// A weighting of the VMs in points, under which they exceed the capacity of all hosts.
    Prices(Box<PriceProof>),
    /// Exhaustive search found that every placement has a failure that it does not survive.
    NoPlacement {
        /// The number of partial placements visited.
        steps: u64,
    },
    /// With sequential failures, every restart plan for the first failure leaves VMs down after
    /// some later failure.
    NoRestart {
        /// The number of partial restart plans visited.
        steps: u64,
    },
    /// Exhaustive search found no packing.
    Exhausted {
        /// The number of partial packings visited.
        steps: u64,
    },
}

/// A shortfall of one resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shortage {
    /// The dimension that is short: memory, vCPUs, …
    pub dimension: Dimension,
    /// The missing amount, in the dimension's unit.
    pub missing: i64,
    /// The host that is the closest fit.
    pub host: HostIndex,
}

impl Shortage {
    /// Whether two shortages have the same dimension and amount, regardless of the host.
    pub fn agree(a: Option<Shortage>, b: Option<Shortage>) -> bool {
        let missing = |shortage: Option<Shortage>| {
            shortage.map(|shortage| (shortage.dimension, shortage.missing))
        };
        missing(a) == missing(b)
    }
}

/// The strongest violated bound. Bounds that ignore rules come first: a unit that is too large for
/// every host, or a sum over all hosts, whichever has the larger relative shortfall. Bounds that
/// depend on a rule follow, so a rule is never blamed for a shortfall that exists without it.
pub fn refute(free: &FreeCapacity, batches: &[Batch], need: Need) -> Option<Reason> {
    let summary = DemandSummary::new(free, batches, need);
    refute_by_size(&summary)
        .or_else(|| summary.forbidden.map(|kind| summary.fits_nowhere(kind)))
        .or_else(|| refute_by_anti_affinity(free, batches, need))
        .or_else(|| refute_by_allowed_sets(free, batches, need))
}

/// The total demand of the batches, and the kinds that no host accepts.
struct DemandSummary<'a, 'b> {
    free: &'b FreeCapacity<'a>,
    need: Need,
    needed: Size,
    /// Whether any host is open.
    has_hosts: bool,
    /// The first kind that exceeds the free capacity of every host.
    oversized: Option<KindIndex>,
    /// The first kind that fits only on hosts where it may not run.
    forbidden: Option<KindIndex>,
}

impl<'a, 'b> DemandSummary<'a, 'b> {
    fn new(free: &'b FreeCapacity<'a>, batches: &[Batch], need: Need) -> DemandSummary<'a, 'b> {
        let cluster = free.cluster();
        let mut summary = DemandSummary {
            free,
            need,
            needed: Size::ZERO,
            has_hosts: free.open_hosts().next().is_some(),
            oversized: None,
            forbidden: None,
        };
        for batch in batches.iter().filter(|batch| batch.count > 0) {
            let claim = need.claim(cluster.kind(batch.kind));
            summary.needed += claim.demand.times(batch.count);
            if free.has_host_for(claim) {
                continue;
            }
            let fits = |host: HostIndex| claim.demand.times_in(free.on_host(host), 1) > 0;
            // Without any open host, there is no capacity shortfall to report.
            let is_forbidden = !summary.has_hosts || free.open_hosts().any(fits);
            if is_forbidden {
                summary.forbidden = summary.forbidden.or(Some(batch.kind))
            } else {
                summary.oversized = summary.oversized.or(Some(batch.kind))
            }
        }
        summary
    }

    fn fits_nowhere(&self, kind: KindIndex) -> Reason {
        let claim = self.need.claim(self.free.cluster().kind(kind));
        let shortage = nearest_shortage(self.free, claim);
        Reason::FitsNowhere {
            kind,
            // If the unit is both forbidden and too large everywhere, report the capacity
            // shortfall.
            shortage: match self.oversized {
                Some(oversized) if oversized == kind => shortage.or_else(|| {
                    let unrestricted = Claim { demand: claim.demand, ..Claim::default() };
                    nearest_shortage(self.free, &unrestricted)
                }),
                _ => shortage,
            },
        }
    }

    /// `missing` as a fraction of the total demand in `dimension`.
    fn missing_share(&self, dimension: Dimension, missing: i64) -> f64 {
        missing as f64 / self.needed[dimension].max(1) as f64
    }
}

/// Applies the bounds that ignore rules, which are an oversized unit and the total demand.
fn refute_by_size(summary: &DemandSummary) -> Option<Reason> {
    let oversized = summary.oversized.map(|kind| summary.fits_nowhere(kind));
    let sum =
        if summary.has_hosts { refute_by_sum(summary.free, &summary.needed, None) } else { None };
    let oversized_share = match &oversized {
        Some(Reason::FitsNowhere { shortage: Some(shortage), .. }) => {
            summary.missing_share(shortage.dimension, shortage.missing)
        }
        _ => 0.0,
    };
    // The oversized unit wins a tie.
    match &sum {
        Some(Reason::Sum { dimension, needed, room: capacity, .. })
            if summary.missing_share(*dimension, needed - capacity) > oversized_share =>
        {
            sum
        }
        _ => oversized.or(sum),
    }
}

/// The shortfall of a unit on the allowed host where it is smallest relative to the demand.
pub fn nearest_shortage(free: &FreeCapacity, claim: &Claim) -> Option<Shortage> {
    let demand = &claim.demand;
    let mut nearest = None;
    let mut best_share = f64::INFINITY;
    'hosts: for host in free.open_hosts() {
        if !free.is_legal(claim, host) {
            continue;
        }
        // A host is rated by the dimension with its largest relative shortfall.
        let (mut worst, mut worst_share) = (None, f64::NEG_INFINITY);
        for dimension in Dimension::ALL {
            let missing = demand[dimension] - free.on_host(host)[dimension];
            let share = missing as f64 / demand[dimension].max(1) as f64;
            // This runs for every failure that a move search tries, and most hosts exit here
            // immediately.
            if share >= best_share {
                continue 'hosts;
            }
            if share > worst_share {
                worst_share = share;
                worst = Some(Shortage { dimension, missing, host });
            }
        }
        (nearest, best_share) = (worst, worst_share);
    }
    nearest
}

/// Finds an anti-affinity group with more members than locations that can accept one (pigeonhole
/// principle).
fn refute_by_anti_affinity(free: &FreeCapacity, batches: &[Batch], need: Need) -> Option<Reason> {
    let cluster = free.cluster();
    if !free.obeys_exclusions() {
        return None;
    }
    let mut member_counts = vec![0u32; cluster.exclusion_groups.len()];
    // For each group, a lower bound on its possible hosts. It rules out most groups without the
    // full count below.
    let mut min_hosts = vec![0u32; member_counts.len()];
    for batch in batches {
        for group in free.exclusions(need.claim(cluster.kind(batch.kind))) {
            member_counts[*group as usize] += batch.count;
        }
    }
    for batch in batches {
        let claim = need.claim(cluster.kind(batch.kind));
        for group in claim.exclusions.iter().map(|group| *group as usize) {
            if min_hosts[group] < member_counts[group]
                && cluster.exclusion_groups[group].by == FailureUnit::Host
            {
                let accepting_hosts = free.open_hosts().filter(|host| free.accepts(claim, *host));
                min_hosts[group] = min_hosts[group]
                    .max(accepting_hosts.take(member_counts[group] as usize).count() as u32);
            }
        }
    }
    // A group with one member cannot conflict with itself, hence the minimum of 1.
    let suspect_groups = (0u32..)
        .zip(member_counts)
        .filter(|(group, count)| *count > min_hosts[*group as usize].max(1));
    suspect_groups.into_iter().find_map(|(group, count)| {
        let members: Vec<&Batch> = batches
            .iter()
            .filter(|batch| need.claim(cluster.kind(batch.kind)).exclusions.contains(&group))
            .collect();
        let accepts_a_member = |host: &HostIndex| {
            members.iter().any(|batch| free.accepts(need.claim(cluster.kind(batch.kind)), *host))
        };
        let accepting_hosts = free.open_hosts().filter(accepts_a_member);
        let locations = accepting_hosts.map(|host| cluster.group_location(group, host));
        let hosts = HostSet::from_hosts(cluster.hosts.len(), locations).len() as u32;
        (count > hosts).then_some(Reason::Exclusion { group, members: count, hosts })
    })
}

/// Maximum number of allowed sets to check. The smallest come first, because they are the most
/// likely to be overloaded.
const MAX_SETS: usize = 64;

/// Finds an allowed set whose free capacity is below the demand of the units restricted to it or to
/// its subsets.
fn refute_by_allowed_sets(free: &FreeCapacity, batches: &[Batch], need: Need) -> Option<Reason> {
    let cluster = free.cluster();
    let mut demand_by_set = vec![Size::ZERO; cluster.allowed_sets.len()];
    for batch in batches.iter().filter(|batch| batch.count > 0) {
        let claim = need.claim(cluster.kind(batch.kind));
        if let Some(set) = free.allowed(claim) {
            demand_by_set[set] += claim.demand.times(batch.count);
        }
    }
    let mut sets: Vec<usize> =
        (0..demand_by_set.len()).filter(|set| demand_by_set[*set] != Size::ZERO).collect();
    let sizes: Vec<usize> = cluster.allowed_sets.iter().map(HostSet::len).collect();
    sort_by_key(&mut sets, |set| sizes[*set]);
    sets.iter().take(MAX_SETS).find_map(|set| {
        let hosts = &cluster.allowed_sets[*set];
        let mut confined_demand = Size::ZERO;
        // A subset cannot be larger, and `sets` is sorted by size.
        let is_no_larger = |subset: &&usize| sizes[**subset] <= sizes[*set];
        for subset in sets.iter().take_while(is_no_larger) {
            if cluster.allowed_sets[*subset].is_within(hosts) {
                confined_demand += demand_by_set[*subset];
            }
        }
        refute_by_sum(free, &confined_demand, Some(*set))
    })
}

/// Compares `needed` with the free capacity of the open hosts in the allowed set `hosts` (`None`
/// for all). Reports the dimension with the largest relative shortfall, if any.
fn refute_by_sum(free: &FreeCapacity, needed: &Size, hosts: Option<usize>) -> Option<Reason> {
    let cluster = free.cluster();
    let set: Option<&HostSet> = hosts.map(|index| &cluster.allowed_sets[index]);
    let mut capacity = Size::ZERO;
    // An overloaded host has negative free capacity, which must not reduce that of the others.
    let add = |host: HostIndex| capacity += Size(free.on_host(host).0.map(|amount| amount.max(0)));
    match set {
        Some(set) => set.iter().filter(|host| free.is_open(*host)).for_each(add),
        None => free.open_hosts().for_each(add),
    }
    let missing_share = |dimension: Dimension| {
        (needed[dimension] - capacity[dimension]) as f64 / needed[dimension].max(1) as f64
    };
    let mut scarcest: Option<Dimension> = None;
    for dimension in &cluster.dimensions {
        let exceeded = needed[*dimension] > capacity[*dimension];
        if exceeded
            && scarcest.is_none_or(|scarcest| missing_share(*dimension) > missing_share(scarcest))
        {
            scarcest = Some(*dimension);
        }
    }
    scarcest.map(|dimension| Reason::Sum {
        dimension,
        needed: needed[dimension],
        room: capacity[dimension],
        hosts,
    })
}
