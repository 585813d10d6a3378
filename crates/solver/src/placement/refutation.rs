//! Finds a failure of k hosts that no placement survives.
//!
//! After a set F fails, all restartable VMs run on the other hosts, along with the VMs bound to
//! those hosts. If they do not fit, no placement survives F, whether the failures are simultaneous
//! or sequential, and whether or not survivors move. It is unknown which VMs were on F, so each
//! counts with its smallest demand, because an unaffected VM needs no more than before. Only the
//! most damaging sets are examined: the largest hosts or fault domains in each dimension, overall
//! and among the hosts to which some VMs are restricted, and the few hosts that can run a VM at
//! all. Each set is checked with sum bounds, the linear relaxation or the pattern program.
//!
//! A *batch* is a number of identical VMs, or of identical sets of VMs that share a host.
//! `Need::Running` selects their demand before a failure, and `Need::Least` the smallest demand
//! after one. A *failure unit* is a set of hosts that fail together, and `failures` counts these.
//! *Prices* are weights under which the VMs exceed the capacity. The *pattern program* is a linear
//! program over the ways to fill one host.
//!
//! Invariant: a *refutation* proves that no placement survives. Finding none proves nothing.

use headroom_model::base::Interner;
use headroom_model::base::sorting::{sort_by, sort_by_key};
use serde::{Deserialize, Serialize};

use crate::bisect::bisect;
use crate::cluster::{Cluster, Dimension, FailureUnit, FreeCapacity, HostIndex, HostSet};
use crate::packing::bounds::{Reason, refute};
use crate::packing::pattern_packing::{PatternResult, solve_by_patterns};
use crate::packing::patterns::PatternLimits;
use crate::packing::portfolio::Portfolio;
use crate::packing::prices::prove_by_divisor;
use crate::packing::relaxation::{RelaxationResult, STRENGTHS, Strength, relax};
use crate::packing::{Batch, Need};

/// A failure that no placement survives, with the proof.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refutation {
    /// The hosts that fail. Empty if the proof involves no particular failure (see
    /// [`Refutation::is_without_failure`]).
    pub failed: Vec<HostIndex>,
    /// The proof that the VMs do not fit on the remaining hosts.
    pub reason: Reason,
}

impl Refutation {
    /// Selects the claim of the units to which the proof refers.
    pub fn need(&self) -> Need {
        match self.failed.as_slice() {
            [] => Need::Running,
            _ => Need::Least,
        }
    }

    /// Whether the VMs do not fit even without a failure. An exhaustive search also leaves `failed`
    /// empty, but only because each placement has a different fatal failure.
    pub fn is_without_failure(&self) -> bool {
        self.failed.is_empty() && !matches!(self.reason, Reason::NoPlacement { .. })
    }
}

/// Searches for a failure of `failures` hosts that no placement of the batches survives.
pub fn refute_all_placements(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    refute_by_sums(cluster, batches, failures)
        .or_else(|| refute_by_prices(cluster, batches, failures))
}

/// Refutes all placements with linear relaxations, the weakest first.
pub(super) fn refute_by_prices(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let empty_hosts = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    let critical = CriticalFailures::new(&empty_hosts, batches, failures);
    STRENGTHS
        .into_iter()
        .find_map(|strength| {
            critical.find_refutation(|free, batches| {
                refute_relaxed(free, batches, Need::Least, strength)
            })
        })
        .or_else(|| {
            // VMs that do not restart need capacity only before a failure, so check that state too.
            let is_demand_unchanged = batches.iter().all(|batch| {
                let kind = cluster.kind(batch.kind);
                batch.count == 0 || kind.running.demand == kind.least.demand
            });
            if is_demand_unchanged && !critical.candidates.is_empty() {
                return None;
            }
            let reason = STRENGTHS.into_iter().find_map(|strength| {
                refute_relaxed(&empty_hosts, batches, Need::Running, strength)
            })?;
            Some(Refutation { failed: Vec::new(), reason })
        })
}

/// Refutes all placements with counting and sum bounds, which are fast but weak.
pub(super) fn refute_by_sums(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let empty_hosts = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    CriticalFailures::new(&empty_hosts, batches, failures).refute_by_sums(batches)
}

/// Refutes all placements by the capacity that no combination of VM sizes can use.
pub(super) fn refute_by_divisor(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
) -> Option<Refutation> {
    let empty_hosts = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    CriticalFailures::new(&empty_hosts, batches, failures).find_refutation(|free, batches| {
        let proof = prove_by_divisor(free, batches, Need::Least)?;
        Some(Reason::Prices(Box::new(proof)))
    })
}

/// The smallest number of failures, at least `from`, that sum bounds or the linear relaxation
/// refute, with the proof.
pub fn first_refuted(cluster: &Cluster, batches: &[Batch], from: u32) -> Option<(u32, Refutation)> {
    let max_failures = cluster.failure_units.len() as u32;
    // Sum bounds narrow the range for the slower relaxation.
    let (sum_failures, sum_proof) =
        bisect_refuted(from, max_failures, |failures| refute_by_sums(cluster, batches, failures))?;
    let below = sum_failures.checked_sub(1).filter(|below| *below >= from);
    let by_relaxation = |failures| refute_all_placements(cluster, batches, failures);
    let tighter = below.and_then(|below| bisect_refuted(from, below, by_relaxation));
    Some(tighter.unwrap_or((sum_failures, sum_proof)))
}

/// Finds the smallest refuted number of failures in `low..=high`. Bisection is valid because more
/// failures are never easier to survive.
fn bisect_refuted(
    low: u32,
    high: u32,
    refute: impl Fn(u32) -> Option<Refutation>,
) -> Option<(u32, Refutation)> {
    let mut proof = refute(high)?;
    let failures = bisect(low, high, |failures| {
        let Some(refutation) = refute(failures) else {
            return false;
        };
        proof = refutation;
        true
    });
    Some((failures, proof))
}

fn refute_relaxed(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    strength: Strength,
) -> Option<Reason> {
    match relax(free, batches, need, strength) {
        RelaxationResult::Refuted(proof) => Some(Reason::Prices(proof)),
        RelaxationResult::Feasible(_) | RelaxationResult::Undecided => None,
    }
}

/// Refutes all placements with the pattern program, which is slower, but stronger if hosts run few
/// VMs.
pub(super) fn refute_by_patterns(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
    limits: PatternLimits,
) -> Option<Refutation> {
    let empty_hosts = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    let try_refute = |free: &FreeCapacity, batches: &[Batch], need: Need| {
        // A packing shows much sooner than the program that no proof exists.
        if batches.len() <= limits.kinds
            && Portfolio::new(cluster, need).pack(free, batches).is_some()
        {
            return None;
        }
        match solve_by_patterns(free, batches, need, limits, None) {
            PatternResult::Refuted(proof) => Some(Reason::Prices(proof)),
            PatternResult::Packed(_) | PatternResult::Undecided => None,
        }
    };
    let critical = CriticalFailures::new(&empty_hosts, batches, failures);
    if critical.candidates.is_empty() {
        return Some(Refutation {
            failed: Vec::new(),
            reason: try_refute(&empty_hosts, batches, Need::Running)?,
        });
    }
    critical.find_refutation(|free, batches| try_refute(free, batches, Need::Least))
}

/// The most damaging failure sets, and the units that must run after them.
pub(super) struct CriticalFailures<'a> {
    /// The capacity of the empty hosts.
    free: &'a FreeCapacity<'a>,
    /// The batches that have restartable VMs.
    pub(super) restarting: Vec<Batch>,
    /// The batches that cannot leave their host, each with that host.
    pinned: Vec<(HostIndex, Batch)>,
    /// The sets of failed hosts to examine.
    /// Empty if there are no failures or no VM restarts.
    pub(super) candidates: Vec<Vec<HostIndex>>,
}

impl<'a> CriticalFailures<'a> {
    pub(super) fn new(
        free: &'a FreeCapacity<'a>,
        batches: &[Batch],
        failures: u32,
    ) -> CriticalFailures<'a> {
        let cluster = free.cluster();
        let restarting: Vec<Batch> = batches
            .iter()
            .copied()
            .filter(|batch| batch.count > 0 && cluster.kind(batch.kind).restarts)
            .collect();
        let pinned: Vec<(HostIndex, Batch)> = batches
            .iter()
            .filter_map(|batch| Some((cluster.bound_to(batch.kind)?, *batch)))
            .collect();
        let candidates = if failures == 0 || restarting.is_empty() {
            Vec::new()
        } else {
            candidate_failures(
                &deduct_pinned(free, &pinned),
                pinned.is_empty(),
                &restarting,
                failures as usize,
            )
        };
        CriticalFailures { free, restarting, pinned, candidates }
    }

    /// Applies counting and sum bounds without a failure, and then after each candidate failure.
    fn refute_by_sums(&self, all_batches: &[Batch]) -> Option<Refutation> {
        match refute(self.free, all_batches, Need::Running) {
            Some(reason) => Some(Refutation { failed: Vec::new(), reason }),
            None => self.find_refutation(|free, batches| refute(free, batches, Need::Least)),
        }
    }

    /// Returns the first candidate failure for which `refute` finds a proof.
    fn find_refutation(
        &self,
        refute: impl Fn(&FreeCapacity, &[Batch]) -> Option<Reason>,
    ) -> Option<Refutation> {
        self.candidates.iter().find_map(|failed| {
            Some(Refutation {
                reason: refute(&self.free_after(failed), &self.restarting)?,
                failed: failed.clone(),
            })
        })
    }

    /// The capacity available to restartable units after the `failed` hosts have failed.
    pub(super) fn free_after(&self, failed: &[HostIndex]) -> FreeCapacity<'a> {
        deduct_pinned(&self.free.after_failure_of(failed), &self.pinned)
    }
}

/// Deducts the pinned VMs that keep running after a failure from the capacity of the open hosts.
fn deduct_pinned<'a>(free: &FreeCapacity<'a>, pinned: &[(HostIndex, Batch)]) -> FreeCapacity<'a> {
    let mut remaining = free.clone();
    for (host, batch) in pinned.iter().filter(|(host, _)| free.is_open(*host)) {
        let claim = &free.cluster().kind(batch.kind).kept;
        remaining.put(claim, *host, batch.count);
    }
    remaining
}

/// Maximum number of allowed sets from which candidate failures are drawn.
const MAX_ALLOWED_SETS: usize = 16;
/// Maximum number of failure sets to examine.
const MAX_CANDIDATES: usize = 40;

/// Chooses the sets of `failures` failure units that are most likely to be fatal, and returns the
/// hosts of each.
/// `hosts_are_empty` means that no pinned VMs were deducted from `free`. Earlier candidates take
/// precedence once there are `MAX_CANDIDATES`.
fn candidate_failures(
    free: &FreeCapacity,
    hosts_are_empty: bool,
    batches: &[Batch],
    failures: usize,
) -> Vec<Vec<HostIndex>> {
    let cluster = free.cluster();
    let units = &cluster.failure_units;
    let mut sets: Vec<Vec<HostIndex>> = Vec::new();
    let mut add = |set: Vec<usize>| {
        if sets.len() == MAX_CANDIDATES {
            return;
        }
        let set = pad_set(set, units.len(), failures);
        let mut hosts: Vec<HostIndex> =
            set.iter().flat_map(|unit| &units[*unit].hosts).copied().collect();
        sort_by(&mut hosts, Ord::cmp);
        if !sets.contains(&hosts) {
            sets.push(hosts);
        }
    };
    // The smallest allowed sets come first, because they run out of capacity first.
    let mut allowed_sets: Vec<&HostSet> = cluster.allowed_sets.iter().collect();
    sort_by_key(&mut allowed_sets, |set| set.len());
    allowed_sets.truncate(MAX_ALLOWED_SETS);
    // `None` selects all hosts.
    for set in std::iter::once(None).chain(allowed_sets.into_iter().map(Some)) {
        for dimension in &cluster.dimensions {
            add(largest_units(free, *dimension, set, failures));
        }
    }
    for set in identical_units(free, failures) {
        add(set);
    }
    // If at most `failures` failure units can run a kind, let all of them fail.
    let mut seen: Interner<_> = Interner::default();
    for batch in batches {
        let kind = cluster.kind(batch.kind);
        // On empty hosts, anti-affinity excludes nothing, so kinds with the same demand and allowed
        // hosts give the same candidate.
        if hosts_are_empty && !seen.insert((kind.least.demand, kind.least.allowed)) {
            continue;
        }
        let accepts = |host: &HostIndex| free.accepts(&kind.least, *host);
        let accepting = (0..units.len()).filter(|unit| units[*unit].hosts.iter().any(accepts));
        let accepting_units: Vec<usize> = accepting.take(failures.saturating_add(1)).collect();
        if accepting_units.len() <= failures {
            add(accepting_units);
        }
    }
    sets
}

/// The hosts of the `failures` largest failure units in each dimension, and of as many identical
/// units of each size. The latter are useful as spares, because some VMs may fit only on the
/// largest hosts.
pub(super) fn typical_failures(cluster: &Cluster, failures: usize) -> Vec<Vec<HostIndex>> {
    let free = FreeCapacity::empty(cluster, false);
    let dimensions = cluster.dimensions.iter();
    let largest = dimensions.map(|dimension| largest_units(&free, *dimension, None, failures));
    let mut sets: Vec<Vec<HostIndex>> = Vec::new();
    let identical = identical_units(&free, failures).into_iter();
    for units in largest.chain(identical.filter(|units| units.len() <= failures)) {
        let units = units.iter().map(|unit| &cluster.failure_units[*unit]);
        let hosts: Vec<HostIndex> = units.flat_map(|unit| &unit.hosts).copied().collect();
        if !sets.contains(&hosts) {
            sets.push(hosts);
        }
    }
    sets
}

/// The indices of the `failures` failure units with the most free capacity in `dimension`, counting
/// only hosts in `set` if given.
fn largest_units(
    free: &FreeCapacity,
    dimension: Dimension,
    set: Option<&HostSet>,
    failures: usize,
) -> Vec<usize> {
    let is_in_set = |host: &&HostIndex| set.is_none_or(|set| set.contains(**host));
    let unit_capacity = |unit: &FailureUnit| {
        let hosts = unit.hosts.iter().filter(is_in_set);
        let amounts = hosts.map(|host| free.on_host(*host)[dimension]);
        amounts.fold(0, i64::saturating_add)
    };
    let units = &free.cluster().failure_units;
    let mut sorted: Vec<usize> = (0..units.len())
        .filter(|unit| units[*unit].hosts.iter().any(|host| is_in_set(&host)))
        .collect();
    sort_by_key(&mut sorted, |unit| (std::cmp::Reverse(unit_capacity(&units[*unit])), *unit));
    sorted.truncate(failures);
    sorted
}

/// For each distinct capacity, the indices of up to `failures` failure units that have it. With
/// heterogeneous hosts, no single failure is the worst in every respect.
fn identical_units(free: &FreeCapacity, failures: usize) -> Vec<Vec<usize>> {
    let units = &free.cluster().failure_units;
    let capacities = |unit: usize| units[unit].hosts.iter().map(|host| free.on_host(*host));
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for unit in 0..units.len() {
        let existing = groups.iter_mut().find(|set| capacities(set[0]).eq(capacities(unit)));
        match existing {
            Some(set) if set.len() < failures => set.push(unit),
            Some(_) => {}
            None => groups.push(vec![unit]),
        }
    }
    groups
}

/// Pads `set` with other indices below `unit_count`, until it has `size` entries or contains them
/// all.
fn pad_set(mut set: Vec<usize>, unit_count: usize, size: usize) -> Vec<usize> {
    let mut is_member = vec![false; unit_count];
    set.iter().for_each(|unit| is_member[*unit] = true);
    let missing = size.saturating_sub(set.len());
    set.extend((0..unit_count).filter(|unit| !is_member[*unit]).take(missing));
    set
}
