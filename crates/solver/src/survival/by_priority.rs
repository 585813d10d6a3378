//! Builds a realistic restart plan: by priority, each VM on the host with the most free memory.
//!
//! The solver returns a proof that all VMs fit, or the attempt with the least left unplaced, but
//! real clusters restart by priority. This plan is reported instead if it restarts every VM, or if
//! some VMs stay down either way.
//!
//! Invariant: this greedy worst-fit plan changes only the reported restarts, never the verdict.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by_key;

use crate::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Placement, Priority, UnitIndex};
use crate::packing::bounds::{Reason, nearest_shortage};
use crate::survival::restart::promote_first_shortage;
use crate::survival::{FailingSet, PlacementState};

/// A restart plan in priority order.
pub(super) struct PriorityRestarts<'a> {
    pub(super) restarts: Vec<(UnitIndex, HostIndex)>,
    /// The units that stay down, highest priority first.
    pub(super) left_over: Vec<UnitIndex>,
    /// The free capacity after the restarts.
    free: FreeCapacity<'a>,
    /// Whether the units to restart have more than one priority.
    pub(super) priorities_differ: bool,
}

/// Restarts the units of the `failed` hosts by priority and then by size, without moving other
/// units.
pub(super) fn restart_by_priority<'a>(
    state: &PlacementState<'a>,
    placement: &Placement,
    failed: &[HostIndex],
) -> PriorityRestarts<'a> {
    let cluster = state.cluster;
    let priority = |unit: &UnitIndex| -> Option<Priority> {
        let vms = cluster.unit(*unit).vms.iter();
        vms.map(|vm| cluster.vms[*vm].priority).min()
    };
    let must_restart = |unit: &UnitIndex| {
        let host = placement.host_of(*unit);
        host.is_some_and(|host| failed.contains(&host)) && cluster.kind_of(*unit).restarts
    };
    let mut units: Vec<UnitIndex> = cluster.unit_indices().filter(must_restart).collect();
    let memory = |unit: UnitIndex| cluster.kind_of(unit).restart.demand[Dimension::Memory];
    sort_by_key(&mut units, |unit| (priority(unit), Reverse(memory(*unit)), *unit));
    let priorities_differ = units.first().map(priority) != units.last().map(priority);
    let mut free = state.after.obeyed.after_failure_of(failed);
    // No VM is shut down for a unit that fits elsewhere.
    let mut free_without_shedding = state.before.obeyed.after_failure_of(failed);
    let (mut restarts, mut left_over) = (Vec::new(), Vec::new());
    let mut soft_affinity = SoftAffinityTracker::new(cluster, placement, failed);
    for unit in units {
        let claim = &cluster.kind_of(unit).restart;
        let host_rank = |host: &HostIndex| {
            let needs_shedding = !free_without_shedding.accepts(claim, *host);
            (
                needs_shedding,
                soft_affinity.broken_by(unit, *host),
                Reverse(free_without_shedding.on_host(*host)[Dimension::Memory]),
            )
        };
        let hosts = free.open_hosts().filter(|host| free.accepts(claim, *host));
        match hosts.min_by_key(host_rank) {
            Some(host) => {
                free.put(claim, host, 1);
                free_without_shedding.put(claim, host, 1);
                soft_affinity.add(unit, host);
                restarts.push((unit, host));
            }
            None => left_over.push(unit),
        }
    }
    sort_by_key(&mut restarts, |restart| *restart);
    PriorityRestarts { restarts, left_over, free, priorities_differ }
}

/// Tracks where the members of soft affinity rules run, so that a restart can follow them.
struct SoftAffinityTracker<'a> {
    cluster: &'a Cluster,
    /// The positions in [`Cluster::soft_affinity`] of each unit's rules.
    rules: BTreeMap<UnitIndex, Vec<usize>>,
    /// For each rule, the host of a member that runs.
    hosts: Vec<Option<HostIndex>>,
}

impl<'a> SoftAffinityTracker<'a> {
    fn new(
        cluster: &'a Cluster,
        placement: &Placement,
        failed: &[HostIndex],
    ) -> SoftAffinityTracker<'a> {
        let mut rules: BTreeMap<UnitIndex, Vec<usize>> = BTreeMap::new();
        let mut hosts = Vec::new();
        for (index, rule) in cluster.soft_affinity.iter().enumerate() {
            for unit in rule.vms.iter().filter_map(|vm| cluster.vms[*vm].unit) {
                rules.entry(unit).or_default().push(index);
            }
            hosts.push(rule.hosts(cluster, placement).find(|host| !failed.contains(host)));
        }
        SoftAffinityTracker { cluster, rules, hosts }
    }

    /// How many rules a restart of the unit on this host would break.
    fn broken_by(&self, unit: UnitIndex, host: HostIndex) -> usize {
        let is_broken = |rule: &&usize| {
            let location =
                |host| self.cluster.location_of(self.cluster.soft_affinity[**rule].by, host);
            self.hosts[**rule].is_some_and(|other| location(other) != location(host))
        };
        let rules = self.rules.get(&unit);
        rules.map_or(0, |rules| rules.iter().filter(is_broken).count())
    }

    fn add(&mut self, unit: UnitIndex, host: HostIndex) {
        for rule in self.rules.get(&unit).into_iter().flatten() {
            self.hosts[*rule].get_or_insert(host);
        }
    }
}

/// Describes the units that stay down when restarts follow priorities.
///
/// Returns `None` if priorities do not determine them. That is the case if all are equal, every
/// unit restarts, a unit fits nowhere, surviving VMs may be moved, or individual units are not
/// placed.
pub(super) fn failing_set_by_priority(
    state: &PlacementState,
    hosts: &[HostIndex],
    reason: Option<&Reason>,
) -> Option<FailingSet> {
    let placement = state.placement.filter(|_| state.fixed.is_none())?;
    if matches!(reason, Some(Reason::FitsNowhere { .. })) {
        return None;
    }
    let mut plan = restart_by_priority(state, placement, hosts);
    if !plan.priorities_differ || plan.left_over.is_empty() {
        return None;
    }
    let memory = |unit: &UnitIndex| state.cluster.kind_of(*unit).restart.demand[Dimension::Memory];
    let shortage_of = |unit: &UnitIndex| {
        let claim = &state.cluster.kind_of(*unit).restart;
        nearest_shortage(&plan.free, claim)
    };
    let shortage = promote_first_shortage(&mut plan.left_over, reason, shortage_of);
    Some(FailingSet {
        left_over_memory: plan.left_over.iter().map(memory).fold(0, i64::saturating_add),
        left_over: plan.left_over,
        hosts: hosts.to_vec(),
        shortage,
        reason: reason.cloned(),
    })
}
