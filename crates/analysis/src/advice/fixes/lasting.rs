//! Replaces a fix by moves with a setting or priority that leaves much more headroom.
//!
//! The fewest moves pass only narrowly, so the next new VM often undoes them. A typed cluster has
//! no placement to start from, so any setting that passes comes first.

use headroom_assess::assess::Basis;

use super::super::recommendation::Baseline;
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::fix::Fix;
use super::no_fix::UnappliedFixes;
use super::restart::{self, Method};

/// The smallest gain in VMs that counts as much larger.
const MIN_GAIN: u32 = 3;

/// Whether `larger` is at least twice the headroom, and three more.
pub fn is_much_larger(larger: u32, headroom: u32) -> bool {
    larger >= much_larger(headroom)
}

pub(super) fn much_larger(headroom: u32) -> u32 {
    headroom.saturating_add(headroom.max(MIN_GAIN))
}

/// The fix with a setting or priority instead of its moves, if that takes precedence.
pub(super) fn instead_of_moves(
    baseline: Baseline,
    current: &PlanEvaluation,
    by_moves: &Action,
    unapplied: &UnappliedFixes,
) -> Option<Action> {
    let is_typed = baseline.assessment.basis == Basis::Planned;
    // Restart preferences work only in the placement that they were made for.
    let is_preference = |fix: &Fix| matches!(fix, Fix::InstallPreferences(_));
    if !by_moves.moves_vms() || !is_typed && by_moves.fixes().any(is_preference) {
        return None;
    }
    // With current hosts, the search tries modes and priorities before any move.
    let methods: &[Method] =
        if baseline.assessment.is_placement_known() { &[] } else { &Method::SETTINGS };
    if methods.is_empty() && (by_moves.has_few_moves() || !restart::can_automate_drs(baseline)) {
        return None;
    }
    let needed = if is_typed { 0 } else { much_larger(by_moves.headroom()?) };
    if by_moves.then.assessment.max_additions(&by_moves.then.plan) < needed {
        return None;
    }

    let is_replaced =
        |fix: &Fix| matches!(fix, Fix::Move(_)) || is_typed && is_restart_setting(fix);
    let rest = unapplied.check(by_moves.without(baseline, is_replaced));
    let rest = rest.unwrap_or_else(|| Action::unchanged(current));
    let start = rest.baseline(baseline.effort);
    let others = methods.iter().map(|method| method.fix(start, None));
    for setting in [restart::automate_drs(start)].into_iter().chain(others) {
        if let Some(action) = unapplied.check(setting).map(|setting| rest.followed_by(setting))
            && action.then.summary.status.recovers()
            && action.is_fix_for(baseline)
            && (is_typed
                || action.then.assessment.additions_up_to(&action.then.plan, needed) == needed)
        {
            return Some(action);
        }
    }
    None
}

fn is_restart_setting(fix: &Fix) -> bool {
    matches!(
        fix,
        Fix::SetScheduler(_)
            | Fix::ConfirmVersion(_)
            | Fix::RaisePriority(_)
            | Fix::InstallPreferences(_)
    )
}
