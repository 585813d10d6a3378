//! Finds movable VMs whose current host violates a placement rule or is over capacity.
//!
//! Such a VM may stay where it is, because a failure elsewhere does not stop it. But rearrangement
//! never moves a VM into such a position.
//!
//! It tests each batch against the hard rules and the VMs that cannot move, and counts the members
//! of each anti-affinity group per location.
//!
//! Invariant: all movable VMs of an overloaded host or of a conflict are listed, even if moving one
//! would be enough.

use std::collections::BTreeMap;

use crate::cluster::HostIndex;
use crate::packing::{Assignment, Batch};
use crate::survival::PlacementState;
use crate::survival::placement_state::CapacityViews;

/// Movable units that violate a rule on their current, surviving host.
pub(super) struct RuleViolators {
    pub(super) assignments: Vec<Assignment>,
    /// Whether "all move" and "all stay" cover every option. This is the case for a single
    /// violator, or for two that only violate anti-affinity with each other.
    pub(super) is_all_or_nothing: bool,
}

impl RuleViolators {
    pub(super) fn find(
        state: &PlacementState,
        fixed: &CapacityViews,
        failed: &[HostIndex],
    ) -> RuleViolators {
        let cluster = state.cluster;
        let survivors = state.after.obeyed.without(failed);
        let movable = survivors.open_hosts().flat_map(|host| {
            let batches = state.restarting[host].iter();
            let movable = batches.filter(|batch| cluster.is_movable(batch.kind));
            movable.map(move |batch| Assignment { kind: batch.kind, host, count: batch.count })
        });
        let movable: Vec<Assignment> = movable.collect();
        let under_hard_rules = fixed.ignored.as_ref().unwrap_or(&fixed.obeyed);
        let free = under_hard_rules.after_failure_of(failed);
        let is_legal = |assignment: &Assignment| {
            free.is_legal(&cluster.kind(assignment.kind).running, assignment.host)
        };
        // Count the members of each hard anti-affinity group per location, which is identified by
        // its first host.
        let mut member_counts: BTreeMap<(u32, HostIndex), u32> = BTreeMap::new();
        let groups = |assignment: &Assignment| {
            let groups = cluster.hard_groups(&cluster.kind(assignment.kind).running);
            let host = assignment.host;
            groups.map(move |group| (group, cluster.group_location(group, host)))
        };
        for assignment in &movable {
            for group in groups(assignment) {
                *member_counts.entry(group).or_default() += assignment.count;
            }
        }
        let is_overfull = |host: HostIndex| {
            let free = state.after.obeyed.on_host(host);
            free.0.iter().any(|amount| *amount < 0)
        };
        let breaks_anti_affinity = |assignment: &Assignment| {
            groups(assignment).any(|group| member_counts.get(&group) > Some(&1))
        };
        let breaks_a_rule = |assignment: &Assignment| {
            !is_legal(assignment)
                || is_overfull(assignment.host)
                || breaks_anti_affinity(assignment)
        };
        let assignments: Vec<Assignment> = movable.into_iter().filter(breaks_a_rule).collect();
        let is_all_or_nothing =
            match assignments.iter().map(|assignment| assignment.count).sum::<u32>() {
                0 | 1 => true,
                2 => assignments
                    .iter()
                    .all(|assignment| is_legal(assignment) && !is_overfull(assignment.host)),
                _ => false,
            };
        RuleViolators { assignments, is_all_or_nothing }
    }
}

/// Removes the units that stay on their hosts from the batches.
pub(super) fn subtract_assignments(mut batches: Vec<Batch>, staying: &[Assignment]) -> Vec<Batch> {
    for assignment in staying {
        if let Some(batch) = batches.iter_mut().find(|batch| batch.kind == assignment.kind) {
            batch.count = batch.count.saturating_sub(assignment.count);
        }
    }
    batches.retain(|batch| batch.count > 0);
    batches
}
