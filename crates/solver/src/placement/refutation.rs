//! Finds a failure of k hosts that no placement survives.
//!
//! After a set F fails, all restartable VMs run on the other hosts, along with the VMs bound to
//! those hosts. If they do not fit, no placement survives F, whether the failures are simultaneous
//! or sequential, and whether or not survivors move. It is unknown which VMs were on F, so each
//! counts with its smallest demand, because an unaffected VM needs no more than before. Only the
//! most damaging sets are examined: the largest hosts or fault domains in each dimension, overall
//! and among the hosts to which some VMs are restricted, and the few hosts that can run a VM at
//! all.

use serde::{Deserialize, Serialize};

use crate::base::Interner;
use crate::base::sorting::{sort_by, sort_by_key};
use crate::cluster::{Cluster, Dimension, FailureUnit, HostIndex, HostSet, Rooms};
use crate::packing::bounds::{Reason, refute};
use crate::packing::mix::{Mixed, mix};
use crate::packing::patterns::Limits;
use crate::packing::portfolio::Portfolio;
use crate::packing::prices::prove_by_divisor;
use crate::packing::relaxation::{Relaxed, STRENGTHS, Strength, relax};
use crate::packing::{Batch, Need};

/// A loss that no placement survives.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refutation {
    /// The hosts that fail; empty: there is not even room without a failure.
    pub failed: Vec<HostIndex>,
    /// Why the rest has no room.
    pub reason: Reason,
}

impl Refutation {
    /// The demand of the units that does not fit.
    pub fn need(&self) -> Need {
        match self.failed.as_slice() {
            [] => Need::Running,
            _ => Need::Least,
        }
    }

    /// Whether the VMs do not fit even without a failure. After an exhaustive search, each
    /// placement has a different fatal failure, so none is named either.
    pub fn is_without_failure(&self) -> bool {
        self.failed.is_empty() && !matches!(self.reason, Reason::NoPlacement { .. })
    }
}

/// Looks for a loss of `failures` hosts that no placement of these lots survives.
pub fn refute_all_placements(
    cluster: &Cluster,
    lots: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    refute_by_sums(cluster, lots, failures).or_else(|| refute_by_prices(cluster, lots, failures))
}

/// Refutes all placements with linear relaxations, the weakest first.
pub(super) fn refute_by_prices(
    cluster: &Cluster,
    lots: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let all = Rooms::empty(cluster, cluster.exclusion_is_hard);
    let losses = Losses::of(&all, lots, failures);
    STRENGTHS
        .into_iter()
        .find_map(|strength| losses.first(|rooms, lots| prices(rooms, lots, Need::Least, strength)))
        .or_else(|| {
            // What does not restart needs room only while nothing fails.
            let all_restart = lots.iter().all(|lot| {
                let kind = cluster.kind(lot.kind);
                lot.count == 0 || kind.running.demand == kind.least.demand
            });
            if all_restart && !losses.candidates.is_empty() {
                return None;
            }
            let reason = STRENGTHS
                .into_iter()
                .find_map(|strength| prices(&all, lots, Need::Running, strength))?;
            Some(Refutation {
                failed: Vec::new(),
                reason,
            })
        })
}

/// Refutes all placements with counts and sums alone: fast, and weaker.
pub(super) fn refute_by_sums(
    cluster: &Cluster,
    lots: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let all = Rooms::empty(cluster, cluster.exclusion_is_hard);
    Losses::of(&all, lots, failures).refute_by_sums(lots)
}

/// Refutes all placements by the capacity that no combination of VM sizes can use.
pub(super) fn refute_by_divisor(
    cluster: &Cluster,
    lots: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let all = Rooms::empty(cluster, cluster.exclusion_is_hard);
    Losses::of(&all, lots, failures).first(|rooms, lots| {
        let proof = prove_by_divisor(rooms, lots, Need::Least)?;
        Some(Reason::Prices(Box::new(proof)))
    })
}

/// The smallest number of failures, from this one on, that certainly no placement survives, as far as
/// sums and points refute it.
pub fn first_refuted(cluster: &Cluster, lots: &[Batch], from: u32) -> Option<(u32, Refutation)> {
    let most = cluster.failure_units.len() as u32;
    // Sums come first: they leave few numbers for points, which take longer.
    let by_sums = smallest(from, most, |failures| {
        refute_by_sums(cluster, lots, failures)
    })?;
    let below = by_sums.0.checked_sub(1).filter(|below| *below >= from);
    let by_points = |failures| refute_all_placements(cluster, lots, failures);
    let closer = below.and_then(|below| smallest(from, below, by_points));
    Some(closer.unwrap_or(by_sums))
}

/// The smallest number that is refuted, found by bisection: more failures are never easier to survive.
fn smallest(
    mut low: u32,
    mut high: u32,
    refute: impl Fn(u32) -> Option<Refutation>,
) -> Option<(u32, Refutation)> {
    let mut known = (high, refute(high)?);
    while low < high {
        let middle = low + (high - low) / 2;
        match refute(middle) {
            Some(refutation) => {
                known = (middle, refutation);
                high = middle;
            }
            None => low = middle + 1,
        }
    }
    Some(known)
}

fn prices(rooms: &Rooms, lots: &[Batch], need: Need, strength: Strength) -> Option<Reason> {
    match relax(rooms, lots, need, strength) {
        Relaxed::Refuted(proof) => Some(Reason::Prices(proof)),
        Relaxed::Divided(_) | Relaxed::Unclear => None,
    }
}

/// Refutes all placements with patterns: slower, and stronger where hosts hold few VMs.
pub(super) fn refute_by_patterns(
    cluster: &Cluster,
    lots: &[Batch],
    failures: u32,
    limits: Limits,
) -> Option<Refutation> {
    let all = Rooms::empty(cluster, cluster.exclusion_is_hard);
    let refuted = |rooms: &Rooms, lots: &[Batch], need: Need| {
        // A packing shows much sooner than the program that no proof exists.
        if lots.len() <= limits.kinds && Portfolio::of(cluster, need).pack(rooms, lots).is_some() {
            return None;
        }
        match mix(rooms, lots, need, limits, None) {
            Mixed::Refuted(proof) => Some(Reason::Prices(proof)),
            Mixed::Packed(_) | Mixed::Unclear => None,
        }
    };
    let losses = Losses::of(&all, lots, failures);
    if losses.candidates.is_empty() {
        return Some(Refutation {
            failed: Vec::new(),
            reason: refuted(&all, lots, Need::Running)?,
        });
    }
    losses.first(|rooms, lots| refuted(rooms, lots, Need::Least))
}

/// The losses that hurt most, and what must restart after them.
pub(super) struct Losses<'a> {
    rooms: &'a Rooms<'a>,
    pub(super) restarting: Vec<Batch>,
    bound: Vec<(HostIndex, Batch)>,
    pub(super) candidates: Vec<Vec<HostIndex>>,
}

impl<'a> Losses<'a> {
    pub(super) fn of(rooms: &'a Rooms<'a>, lots: &[Batch], failures: u32) -> Losses<'a> {
        let cluster = rooms.cluster();
        let restarting: Vec<Batch> = lots
            .iter()
            .copied()
            .filter(|lot| lot.count > 0 && cluster.kind(lot.kind).restarts)
            .collect();
        let bound: Vec<(HostIndex, Batch)> = lots
            .iter()
            .filter_map(|lot| Some((cluster.bound_to(lot.kind)?, *lot)))
            .collect();
        let candidates = if failures == 0 || restarting.is_empty() {
            Vec::new()
        } else {
            candidates(
                &beside(rooms, &bound),
                bound.is_empty(),
                &restarting,
                failures as usize,
            )
        };
        Losses {
            rooms,
            restarting,
            bound,
            candidates,
        }
    }

    /// Without a failure or after a loss: counts and sums.
    fn refute_by_sums(&self, all: &[Batch]) -> Option<Refutation> {
        match refute(self.rooms, all, Need::Running) {
            Some(reason) => Some(Refutation {
                failed: Vec::new(),
                reason,
            }),
            None => self.first(|rooms, lots| refute(rooms, lots, Need::Least)),
        }
    }

    /// The first loss that is refuted.
    fn first(&self, refute: impl Fn(&Rooms, &[Batch]) -> Option<Reason>) -> Option<Refutation> {
        self.candidates.iter().find_map(|failed| {
            Some(Refutation {
                reason: refute(&self.rooms_after(failed), &self.restarting)?,
                failed: failed.clone(),
            })
        })
    }

    /// What is left for everything that restarts.
    pub(super) fn rooms_after(&self, failed: &[HostIndex]) -> Rooms<'a> {
        beside(&self.rooms.after_loss_of(failed), &self.bound)
    }
}

/// The rooms that are left beside bound units once something has failed.
fn beside<'a>(rooms: &Rooms<'a>, bound: &[(HostIndex, Batch)]) -> Rooms<'a> {
    let mut left = rooms.clone();
    for (host, lot) in bound.iter().filter(|(host, _)| rooms.is_open(*host)) {
        let claim = &rooms.cluster().kind(lot.kind).kept;
        left.put(claim, *host, lot.count);
    }
    left
}

/// Most sets of hosts that VMs are confined to in which losses are looked for.
const MAX_SETS: usize = 16;
/// Most losses that are looked at.
const MAX_LOSSES: usize = 40;

fn candidates(
    rooms: &Rooms,
    are_empty: bool,
    lots: &[Batch],
    failures: usize,
) -> Vec<Vec<HostIndex>> {
    let cluster = rooms.cluster();
    let units = &cluster.failure_units;
    let mut sets: Vec<Vec<HostIndex>> = Vec::new();
    let mut add = |set: Vec<usize>| {
        if sets.len() == MAX_LOSSES {
            return;
        }
        let set = complete(set, units.len(), failures);
        let mut hosts: Vec<HostIndex> = set
            .iter()
            .flat_map(|unit| &units[*unit].hosts)
            .copied()
            .collect();
        sort_by(&mut hosts, Ord::cmp);
        if !sets.contains(&hosts) {
            sets.push(hosts);
        }
    };
    // The smallest sets first: they are the first to be short of room.
    let mut confining: Vec<&HostSet> = cluster.allowed_sets.iter().collect();
    sort_by_key(&mut confining, |set| set.len());
    confining.truncate(MAX_SETS);
    for set in std::iter::once(None).chain(confining.into_iter().map(Some)) {
        for dimension in &cluster.dimensions {
            add(largest(rooms, *dimension, set, failures));
        }
    }
    for set in alike(rooms, failures) {
        add(set);
    }
    let mut seen: Interner<_> = Interner::default();
    for lot in lots {
        let kind = cluster.kind(lot.kind);
        // On empty hosts, anti-affinity excludes nothing.
        if are_empty && !seen.insert((kind.least.demand, kind.least.allowed)) {
            continue;
        }
        let takes = |host: &HostIndex| rooms.accepts(&kind.least, *host);
        let takers = (0..units.len()).filter(|unit| units[*unit].hosts.iter().any(takes));
        let few: Vec<usize> = takers.take(failures.saturating_add(1)).collect();
        if few.len() <= failures {
            add(few);
        }
    }
    sets
}

/// The hosts of the `failures` failures that cost most of each dimension, and of as many alike of each capacity:
/// the largest may be the only ones that some VMs have room on.
pub(super) fn typical_losses(cluster: &Cluster, failures: usize) -> Vec<Vec<HostIndex>> {
    let rooms = Rooms::empty(cluster, false);
    let dimensions = cluster.dimensions.iter();
    let largest = dimensions.map(|dimension| largest(&rooms, *dimension, None, failures));
    let mut losses: Vec<Vec<HostIndex>> = Vec::new();
    let alike = alike(&rooms, failures).into_iter();
    for units in largest.chain(alike.filter(|units| units.len() <= failures)) {
        let units = units.iter().map(|unit| &cluster.failure_units[*unit]);
        let hosts: Vec<HostIndex> = units.flat_map(|unit| &unit.hosts).copied().collect();
        if !losses.contains(&hosts) {
            losses.push(hosts);
        }
    }
    losses
}

/// The failures that cost most of a dimension, among the hosts of a set: positions.
fn largest(
    rooms: &Rooms,
    dimension: Dimension,
    set: Option<&HostSet>,
    failures: usize,
) -> Vec<usize> {
    let within = |host: &&HostIndex| set.is_none_or(|set| set.contains(**host));
    let room = |unit: &FailureUnit| {
        let hosts = unit.hosts.iter().filter(within);
        let free = hosts.map(|host| rooms.free(*host)[dimension]);
        free.fold(0, i64::saturating_add)
    };
    let units = &rooms.cluster().failure_units;
    let mut sorted: Vec<usize> = (0..units.len())
        .filter(|unit| units[*unit].hosts.iter().any(|host| within(&host)))
        .collect();
    sort_by_key(&mut sorted, |unit| {
        (std::cmp::Reverse(room(&units[*unit])), *unit)
    });
    sorted.truncate(failures);
    sorted
}

/// Losses of what is alike, for each capacity: on unlike hosts none is worse than all others.
fn alike(rooms: &Rooms, failures: usize) -> Vec<Vec<usize>> {
    let units = &rooms.cluster().failure_units;
    let free = |unit: usize| units[unit].hosts.iter().map(|host| rooms.free(*host));
    let mut alike: Vec<Vec<usize>> = Vec::new();
    for unit in 0..units.len() {
        let known = alike.iter_mut().find(|set| free(set[0]).eq(free(unit)));
        match known {
            Some(set) if set.len() < failures => set.push(unit),
            Some(_) => {}
            None => alike.push(vec![unit]),
        }
    }
    alike
}

/// A set of exactly `size` positions that contains these, or all if there are fewer.
fn complete(mut set: Vec<usize>, units: usize, size: usize) -> Vec<usize> {
    let mut is_member = vec![false; units];
    set.iter().for_each(|unit| is_member[*unit] = true);
    let missing = size.saturating_sub(set.len());
    set.extend((0..units).filter(|unit| !is_member[*unit]).take(missing));
    set
}
