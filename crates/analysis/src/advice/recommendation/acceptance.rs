//! The rule for what Headroom may recommend.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::{Check, CheckState, Summary, SummaryStatus};
use headroom_assess::assess::memory_target::exceeded_target;
use headroom_assess::migration::timeout;
use headroom_model::model::Plan;
use headroom_solver::survival::Verdict;

use super::change::Change;

/// Why a change is not recommended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Rejection {
    /// This check gets worse.
    Worsens(Check),
    /// A failure that is survived now would not be.
    ToleratesLess,
    /// The disks do not fit, or new VMs exceed the plan's memory target.
    TooFull,
    /// The cluster manager may interrupt a VM, overcommit a host, or undo the change.
    DisturbsVms,
    /// No order was found in which each move fits.
    BlockedMoves,
}

/// The reason not to recommend the changes that lead from `before` to `plan`, whose assessment is `after`.
pub(super) fn rejection(
    before: &Assessment,
    changes: &[Change],
    plan: &Plan,
    after: &Assessment,
) -> Option<Rejection> {
    let adds_vms = after.cluster.vms.len() > before.cluster.vms.len();
    let is_too_full = !after.has_disk_space() && (adds_vms || before.has_disk_space())
        || adds_vms && exceeded_target(plan, &after.cluster).is_some();
    if disturbs_vms(changes, plan, after) {
        Some(Rejection::DisturbsVms)
    } else if let Some(check) = worsened(&before.summary(), &after.summary()) {
        Some(Rejection::Worsens(check.clone()))
    } else if tolerates_less(before, after, adds_vms) {
        Some(Rejection::ToleratesLess)
    } else {
        is_too_full.then_some(Rejection::TooFull)
    }
}

/// The first check that a change makes worse.
///
/// While a cluster is not safe, a check that is merely assumed or does not apply may become unconfirmed. It may not
/// have been evaluated before.
pub fn worsened<'a>(before: &Summary, after: &'a Summary) -> Option<&'a Check> {
    let was_evaluated =
        !matches!(before.status, SummaryStatus::NotSafe | SummaryStatus::NotApplicable);
    after.concerns().find(|check| match before.state(check.kind) {
        CheckState::Pass => true,
        CheckState::Fail => false,
        // The restart check is not evaluated while HA is off.
        CheckState::NotApplicable
            if before.state(headroom_model::model::CheckKind::Ha) == CheckState::Fail =>
        {
            false
        }
        CheckState::Unconfirmed => check.state == CheckState::Fail,
        CheckState::Assumed | CheckState::NotApplicable => {
            was_evaluated || check.state == CheckState::Fail
        }
    })
}

/// Whether a cluster misses its target by more. New VMs must not add a failing scenario either.
fn tolerates_less(before: &Assessment, after: &Assessment, adds_vms: bool) -> bool {
    for (old, new) in before.capacity_only().levels.iter().zip(after.capacity_only().levels) {
        if old.failures != new.failures || old.failures > before.cluster.failures {
            break;
        }
        match (before.capacity_only().verdict(old), after.capacity_only().verdict(new)) {
            (Verdict::Survives, Verdict::Survives) => {}
            (Verdict::Survives, _) => return true,
            _ => return adds_vms && new.failed > old.failed,
        }
    }
    false
}

/// Whether the cluster manager may interrupt a VM, overcommit a host, or undo a placement as soon as the changes are made.
fn disturbs_vms(changes: &[Change], plan: &Plan, after: &Assessment) -> bool {
    let has_unstable_clones = plan
        .pacemaker_configuration()
        .is_some_and(|configuration| configuration.unstable_clones().next().is_some());
    if has_unstable_clones && changes.iter().any(reassigns_resources) {
        return true;
    }
    let Some(effect) = after.simulator.immediate_effect(&after.cluster, &after.placement) else {
        return false;
    };
    let needs_placement = changes
        .iter()
        .any(|change| matches!(change, Change::MoveVm { .. } | Change::PreferHosts { .. }));
    let overruns = timeout::overruns(plan, &after.migration);
    let mut moved = effect.displaced.iter().map(|(vm, _)| after.cluster.vms[*vm].group);
    !effect.succeeds()
        || !effect.is_exact
        || !effect.rebooted.is_empty()
        || moved
            .any(|group| needs_placement || overruns.iter().any(|overrun| overrun.group == group))
}

/// Whether a change alters the nodes or scores from which Pacemaker assigns its resources.
fn reassigns_resources(change: &Change) -> bool {
    match change {
        Change::Set { key, .. } => {
            key == "policy.scheduler" || key.starts_with("vms[") || key.ends_with("].state")
        }
        _ => true,
    }
}
