//! Counting and sum bounds that prove a packing infeasible, in integers.
//!
//! Each [`Reason`] is a certificate with the numbers that a person needs to check it.
//! [`crate::audit`] verifies them with separate code.

use serde::{Deserialize, Serialize};

use crate::base::sorting::sort_by_key;
use crate::cluster::{Claim, Dimension, HostIndex, HostSet, KindIndex, Rooms, Size};
use crate::model::FailureUnit;
use crate::packing::prices::PriceProof;
use crate::packing::{Batch, Need};

/// A certificate that the units do not fit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// A unit of this kind is larger than the room on every host that may run it.
    FitsNowhere {
        /// Which kind.
        kind: KindIndex,
        /// What it lacks on the host that comes nearest; `None`: no host may run it at all.
        shortage: Option<Shortage>,
    },
    /// All units together need more than there is.
    Sum {
        /// The dimension that is short: memory, vCPUs, …
        dimension: Dimension,
        /// Needed by the units that are confined to the hosts below.
        needed: i64,
        /// Room on those hosts.
        room: i64,
        /// Position in [`Cluster::allowed_sets`] of the hosts; `None`: every host.
        hosts: Option<usize>,
    },
    /// More members of an anti-affinity group than hosts that can run one, or than sites or fault
    /// domains where they must not share these.
    Exclusion {
        /// Position in [`Cluster::exclusion_groups`].
        group: u32,
        /// Members to be placed.
        members: u32,
        /// Hosts, fault domains or sites that can take one.
        hosts: u32,
    },
    /// Points for every VM, more than all hosts together can hold.
    Prices(Box<PriceProof>),
    /// Every placement was tried: each fails after some loss.
    NoPlacement {
        /// Partial placements that were looked at.
        steps: u64,
    },
    /// Hosts fail one after another: every restart after the first failure was tried, and
    /// each leaves VMs down after some further failure.
    NoRestart {
        /// Partial restarts that were looked at.
        steps: u64,
    },
    /// Every arrangement was tried.
    Exhausted {
        /// Partial arrangements that were looked at.
        steps: u64,
    },
}

/// A shortfall of one resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shortage {
    /// The dimension that is short: memory, vCPUs, …
    pub dimension: Dimension,
    /// How much.
    pub missing: i64,
    /// On which host, the one that comes nearest.
    pub host: HostIndex,
}

impl Shortage {
    /// Whether as much of the same is missing, on whichever host.
    pub fn agree(one: Option<Shortage>, other: Option<Shortage>) -> bool {
        let missing = |of: Option<Shortage>| of.map(|of| (of.dimension, of.missing));
        missing(one) == missing(other)
    }
}

/// The strongest violated bound. Bounds that ignore rules come first: a unit that is too large for
/// every host, or a sum over all hosts, whichever has the larger relative shortfall. Bounds that
/// depend on a rule follow, so a rule is never blamed for a shortfall that exists without it.
pub fn refute(rooms: &Rooms, lots: &[Batch], need: Need) -> Option<Reason> {
    let tight = Tight::of(rooms, lots, need);
    by_size(&tight)
        .or_else(|| tight.forbidden.map(|kind| tight.fits_nowhere(kind)))
        .or_else(|| exclusion(rooms, lots, need))
        .or_else(|| confined(rooms, lots, need))
}

/// What fits nowhere, and all that is needed.
struct Tight<'a, 'b> {
    rooms: &'b Rooms<'a>,
    need: Need,
    needed: Size,
    /// Whether any host is left.
    has_hosts: bool,
    /// The first kind that is larger than the room on every host.
    large: Option<KindIndex>,
    /// The first kind that has room, but only where it may not run.
    forbidden: Option<KindIndex>,
}

impl<'a, 'b> Tight<'a, 'b> {
    fn of(rooms: &'b Rooms<'a>, lots: &[Batch], need: Need) -> Tight<'a, 'b> {
        let cluster = rooms.cluster();
        let mut tight = Tight {
            rooms,
            need,
            needed: Size::ZERO,
            has_hosts: rooms.open_hosts().next().is_some(),
            large: None,
            forbidden: None,
        };
        for lot in lots.iter().filter(|lot| lot.count > 0) {
            let claim = need.of(cluster.kind(lot.kind));
            tight.needed += claim.demand.times(lot.count);
            if rooms.has_host_for(claim) {
                continue;
            }
            let has_room = |host: HostIndex| claim.demand.times_in(rooms.free(host), 1) > 0;
            // Where no host is left, no room is compared.
            let is_forbidden = !tight.has_hosts || rooms.open_hosts().any(has_room);
            if is_forbidden {
                tight.forbidden = tight.forbidden.or(Some(lot.kind))
            } else {
                tight.large = tight.large.or(Some(lot.kind))
            }
        }
        tight
    }

    fn fits_nowhere(&self, kind: KindIndex) -> Reason {
        let claim = self.need.of(self.rooms.cluster().kind(kind));
        let shortage = nearest_shortage(self.rooms, claim);
        Reason::FitsNowhere {
            kind,
            // Where no host may run it at all, and none would have room either, room is the reason.
            shortage: match self.large {
                Some(large) if large == kind => shortage.or_else(|| {
                    let anywhere = Claim {
                        demand: claim.demand,
                        ..Claim::default()
                    };
                    nearest_shortage(self.rooms, &anywhere)
                }),
                _ => shortage,
            },
        }
    }

    /// The share of all that is needed of a dimension.
    fn share(&self, dimension: Dimension, missing: i64) -> f64 {
        missing as f64 / self.needed[dimension].max(1) as f64
    }
}

/// What refutes whatever the rules are: a unit that is too large, or the sum of all.
fn by_size(tight: &Tight) -> Option<Reason> {
    let large = tight.large.map(|kind| tight.fits_nowhere(kind));
    let sum = if tight.has_hosts {
        exceeds(tight.rooms, &tight.needed, None)
    } else {
        None
    };
    let missing_to_one = match &large {
        Some(Reason::FitsNowhere {
            shortage: Some(shortage),
            ..
        }) => tight.share(shortage.dimension, shortage.missing),
        _ => 0.0,
    };
    match &sum {
        Some(Reason::Sum {
            dimension,
            needed,
            room,
            ..
        }) if tight.share(*dimension, needed - room) > missing_to_one => sum,
        _ => large.or(sum),
    }
}

/// The shortfall of a unit on the allowed host where it is smallest relative to the demand.
pub fn nearest_shortage(rooms: &Rooms, claim: &Claim) -> Option<Shortage> {
    let demand = &claim.demand;
    let mut nearest = None;
    let mut least = f64::INFINITY;
    'hosts: for host in rooms.open_hosts() {
        if !rooms.is_legal(claim, host) {
            continue;
        }
        let (mut worst, mut most) = (None, f64::NEG_INFINITY);
        for dimension in Dimension::ALL {
            let missing = demand[dimension] - rooms.free(host)[dimension];
            let lack = missing as f64 / demand[dimension].max(1) as f64;
            // Asked of each loss that a search for moves tries: most hosts are out at once.
            if lack >= least {
                continue 'hosts;
            }
            if lack > most {
                most = lack;
                worst = Some(Shortage {
                    dimension,
                    missing,
                    host,
                });
            }
        }
        (nearest, least) = (worst, most);
    }
    nearest
}

fn exclusion(rooms: &Rooms, lots: &[Batch], need: Need) -> Option<Reason> {
    let cluster = rooms.cluster();
    if !rooms.obeys_exclusions() {
        return None;
    }
    let mut counts = vec![0u32; cluster.exclusion_groups.len()];
    // For each group, a lower bound on its possible hosts. It rules out most groups without the full count below.
    let mut known = vec![0u32; counts.len()];
    for lot in lots {
        for group in rooms.exclusions(need.of(cluster.kind(lot.kind))) {
            counts[*group as usize] += lot.count;
        }
    }
    for lot in lots {
        let claim = need.of(cluster.kind(lot.kind));
        for group in claim.exclusions.iter().map(|group| *group as usize) {
            if known[group] < counts[group]
                && cluster.exclusion_groups[group].by == FailureUnit::Host
            {
                let takers = rooms
                    .open_hosts()
                    .filter(|host| rooms.accepts(claim, *host));
                known[group] = known[group].max(takers.take(counts[group] as usize).count() as u32);
            }
        }
    }
    let several = (0u32..)
        .zip(counts)
        .filter(|(group, count)| *count > known[*group as usize].max(1));
    several.into_iter().find_map(|(group, count)| {
        let members: Vec<&Batch> = lots
            .iter()
            .filter(|lot| need.of(cluster.kind(lot.kind)).exclusions.contains(&group))
            .collect();
        let takes_any = |host: &HostIndex| {
            members
                .iter()
                .any(|lot| rooms.accepts(need.of(cluster.kind(lot.kind)), *host))
        };
        let takers = rooms.open_hosts().filter(takes_any);
        let places = takers.map(|host| cluster.place_of(group, host));
        let hosts = HostSet::of(cluster.hosts.len(), places).len() as u32;
        (count > hosts).then_some(Reason::Exclusion {
            group,
            members: count,
            hosts,
        })
    })
}

/// Sums over more sets of hosts than this are left out: the smallest sets tell most.
const MAX_SETS: usize = 64;

/// What is needed by the units that are confined to the hosts of an allowed set.
fn confined(rooms: &Rooms, lots: &[Batch], need: Need) -> Option<Reason> {
    let cluster = rooms.cluster();
    let mut by_set = vec![Size::ZERO; cluster.allowed_sets.len()];
    for lot in lots.iter().filter(|lot| lot.count > 0) {
        let claim = need.of(cluster.kind(lot.kind));
        if let Some(set) = rooms.allowed(claim) {
            by_set[set] += claim.demand.times(lot.count);
        }
    }
    let mut sets: Vec<usize> = (0..by_set.len())
        .filter(|set| by_set[*set] != Size::ZERO)
        .collect();
    let sizes: Vec<usize> = cluster.allowed_sets.iter().map(HostSet::len).collect();
    sort_by_key(&mut sets, |set| sizes[*set]);
    sets.iter().take(MAX_SETS).find_map(|set| {
        let hosts = &cluster.allowed_sets[*set];
        let mut confined = Size::ZERO;
        // A set that is within this one is no larger.
        let smaller = |own: &&usize| sizes[**own] <= sizes[*set];
        for own in sets.iter().take_while(smaller) {
            if cluster.allowed_sets[*own].is_within(hosts) {
                confined += by_set[*own];
            }
        }
        exceeds(rooms, &confined, Some(*set))
    })
}

/// Whether more is needed than the open hosts, or those of a set, have room for: of what the
/// largest share is missing.
fn exceeds(rooms: &Rooms, needed: &Size, hosts: Option<usize>) -> Option<Reason> {
    let cluster = rooms.cluster();
    let set: Option<&HostSet> = hosts.map(|index| &cluster.allowed_sets[index]);
    let mut room = Size::ZERO;
    let add = |host: HostIndex| room += Size(rooms.free(host).0.map(|free| free.max(0)));
    match set {
        Some(set) => set.iter().filter(|host| rooms.is_open(*host)).for_each(add),
        None => rooms.open_hosts().for_each(add),
    }
    let share = |dimension: Dimension| {
        (needed[dimension] - room[dimension]) as f64 / needed[dimension].max(1) as f64
    };
    let mut most: Option<Dimension> = None;
    for dimension in &cluster.dimensions {
        let exceeded = needed[*dimension] > room[*dimension];
        if exceeded && most.is_none_or(|most| share(*dimension) > share(most)) {
            most = Some(*dimension);
        }
    }
    most.map(|dimension| Reason::Sum {
        dimension,
        needed: needed[dimension],
        room: room[dimension],
        hosts,
    })
}
