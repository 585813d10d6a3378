//! Finds the VMs that stay down after a failure, and ranks failures by severity.
//!
//! Invariant: a proved failure always outranks an undecided one. Otherwise the failure with more
//! unplaced memory is worse, and the first one wins a tie.

use headroom_model::settings::Effort;

use super::level::{FailingSet, Level};
use super::restart::{self, LeftOver, Restart, restart_memory};
use super::{PlacementState, by_priority};
use crate::cluster::{HostIndex, UnitIndex};
use crate::packing::bounds::Reason;

/// Corrects the reason of a failing set, so that anti-affinity is not blamed if the VMs provably
/// would not fit without it either.
pub(super) fn with_root_cause(
    state: &PlacementState,
    set: FailingSet,
    effort: Effort,
) -> FailingSet {
    let blames_anti_affinity = matches!(set.reason, Some(Reason::Exclusion { .. }));
    if !blames_anti_affinity || state.fixed.is_some() {
        return set;
    }
    match restart::test_without_exclusions(state, &set.hosts, effort.steps) {
        Restart::Impossible(unplaced, reason) => describe(state, set.hosts, unplaced, Some(reason)),
        Restart::Complete(_) | Restart::Undecided(_) => set,
    }
}

pub(super) fn record_if_worst(level: &mut Level, set: FailingSet) {
    if Severity::from_set(&set).is_worst_in(level) {
        level.worst = Some(set);
    }
}

/// Records a failure if it is the worst so far. Only then are its VMs identified, which is slow.
pub(super) fn record_unplaced_if_worst(
    state: &PlacementState,
    level: &mut Level,
    hosts: Vec<HostIndex>,
    unplaced: LeftOver,
    reason: Option<Reason>,
) {
    let severity = Severity {
        is_proved: reason.is_some(),
        memory: restart_memory(state.cluster, &unplaced.lots),
    };
    if severity.is_worst_in(level) {
        level.worst = Some(describe(state, hosts, unplaced, reason));
    }
}

/// The rank of a failure. Proved failures rank above undecided ones, and then more unplaced memory
/// ranks higher.
#[derive(PartialEq, PartialOrd)]
pub(super) struct Severity {
    pub(super) is_proved: bool,
    /// The unplaced memory in KiB.
    pub(super) memory: i64,
}

impl Severity {
    fn from_set(set: &FailingSet) -> Severity {
        Severity { is_proved: set.reason.is_some(), memory: set.left_over_memory }
    }

    /// Whether this outranks the level's worst failure so far.
    pub(super) fn is_worst_in(&self, level: &Level) -> bool {
        let worst = level.worst.as_ref();
        worst.is_none_or(|worst| *self > Severity::from_set(worst))
    }
}

/// Describes the failure of `hosts`, including the units that stay down. `reason` is `None` if the
/// failure is not proved.
pub(super) fn describe(
    state: &PlacementState,
    hosts: Vec<HostIndex>,
    unplaced: LeftOver,
    reason: Option<Reason>,
) -> FailingSet {
    if let Some(set) = by_priority::failing_set_by_priority(state, &hosts, reason.as_ref()) {
        return set;
    }
    FailingSet {
        left_over: unplaced_units(state, &hosts, &unplaced),
        left_over_memory: restart_memory(state.cluster, &unplaced.lots),
        hosts,
        shortage: unplaced.shortage,
        reason,
    }
}

/// Picks the units of the failed hosts that stay down. Units of a kind are interchangeable, so it
/// takes the last ones of each kind.
fn unplaced_units(
    state: &PlacementState,
    failed: &[HostIndex],
    unplaced: &LeftOver,
) -> Vec<UnitIndex> {
    let cluster = state.cluster;
    let mut units = Vec::new();
    for batch in &unplaced.lots {
        let of_kind = cluster.unit_indices().filter(|unit| {
            cluster.unit(*unit).kind == batch.kind
                && state
                    .placement
                    .and_then(|placement| placement.host_of(*unit))
                    .is_some_and(|host| failed.contains(&host))
        });
        let mut candidates: Vec<UnitIndex> = of_kind.collect();
        let restarted_count = candidates.len().saturating_sub(batch.count as usize);
        units.append(&mut candidates.split_off(restarted_count));
    }
    units
}
