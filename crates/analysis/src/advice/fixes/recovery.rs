//! Finds the action behind the second plan: a free fix, or else a condition with its free steps.
//!
//! The search for free actions runs on the plan as it is. If none recovers, it runs again after
//! each concession, which lets tied VMs stay down or assumes that the CPU suffices.
//!
//! Invariant: the action buys nothing, and gives up at most the restart of tied VMs. Each of
//! its steps is needed.

use std::cmp::Reverse;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::problem::Problem;
use headroom_model::model::{Plan, Scheduler};
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;

use super::super::recommendation::Baseline;
use super::super::shared::SharedSearches;
use super::action::{Action, FEW_MOVES};
use super::draft::Draft;
use super::evaluation::PlanEvaluation;
use super::fix::Fix;
use super::no_fix::UnappliedFixes;
use super::search::Goal;
use super::{direct, lasting, more_vms, needed, planner, restart, tied_vms};

/// What a cluster that is Not safe or Unconfirmed can do without a purchase.
#[derive(Default)]
pub(crate) struct Recovery {
    /// The action that reaches Safe or Tight. It may have a condition.
    pub(crate) action: Option<Action>,
    /// The fix by moves that has yielded to it.
    pub(crate) by_moves: Option<Action>,
    /// Without such an action, the free steps that repair the most checks.
    pub(crate) free_steps: Option<Action>,
    /// The warnings about fixes that could not be applied.
    pub(crate) problems: Vec<Problem>,
}

impl Recovery {
    /// Searches with a budget of its own. The result is empty for any other status.
    pub(crate) fn search(
        plan: &Plan,
        assessment: &Assessment,
        shared: &SharedSearches,
        effort: Effort,
    ) -> Recovery {
        Recovery::search_for(plan, assessment, shared, effort, true)
    }

    /// The same search, which ends with the first action that recovers, whatever its headroom.
    /// No VM may stay down because of its anti-affinity rule.
    pub(super) fn first(plan: &Plan, assessment: &Assessment, effort: Effort) -> Recovery {
        Recovery::search_for(plan, assessment, &SharedSearches::default(), effort, false)
    }

    fn search_for(
        plan: &Plan,
        assessment: &Assessment,
        shared: &SharedSearches,
        effort: Effort,
        seeks_best: bool,
    ) -> Recovery {
        if assessment.summary().status > SummaryStatus::Unconfirmed {
            return Recovery::default();
        }
        let unapplied = UnappliedFixes::default();
        let search = || {
            let current = PlanEvaluation::new(plan.clone(), assessment.clone(), effort);
            let baseline = Baseline::new(plan, &current.assessment, effort);
            let free = by_free_steps(baseline, &current, shared, &unapplied, seeks_best);
            let found =
                if free.action.is_some() || direct::may_lack_inventory(plan, &current.summary) {
                    free
                } else {
                    after_concession(baseline, &current, &unapplied, seeks_best).unwrap_or(free)
                };
            let shorten = |action| needed::only_needed(baseline, action);
            let last_pass = || Recovery {
                action: found.action.map(shorten),
                by_moves: found.by_moves.map(shorten),
                free_steps: found.free_steps.map(shorten),
                ..found
            };
            // The search may have used up its steps.
            budget::separate(budget::limit(effort), last_pass).0
        };
        let found = budget::separate(budget::limit(effort), search).0;
        Recovery { problems: unapplied.into_warnings(), ..found }
    }

    /// The action whose moves answer where the VMs should run.
    pub(crate) fn moving_action(&self) -> Option<&Action> {
        let mut actions = [&self.action, &self.by_moves, &self.free_steps].into_iter().flatten();
        actions.find(|action| action.moves_vms())
    }
}

/// Chooses among the free actions. One that leaves no capacity for another VM is the last choice.
fn by_free_steps(
    baseline: Baseline,
    current: &PlanEvaluation,
    shared: &SharedSearches,
    unapplied: &UnappliedFixes,
    seeks_best: bool,
) -> Recovery {
    let found = planner::free_actions(baseline, current, shared, unapplied, seeks_best);
    let recovering = found.fixes.iter().filter(|action| action.then.summary.status.recovers());
    let Some(best) = recovering
        .min_by_key(|action| (!action.leaves_room(), Reverse(action.then.summary.status)))
    else {
        return Recovery { free_steps: found.free_steps, ..Recovery::default() };
    };
    if !seeks_best {
        return Recovery { action: Some(Action::clone(best)), ..Recovery::default() };
    }
    let (action, by_moves) = match lasting::instead_of_moves(baseline, current, best, unapplied) {
        Some(by_setting) => {
            (with_room(baseline, &by_setting, unapplied), Some(Action::clone(best)))
        }
        None => {
            let action = with_room(baseline, best, unapplied);
            // A fix that already changes the mode has the moves for that mode.
            let mode = restart::weighing_mode(&best.then.assessment);
            let easier = mode.and_then(|mode| with_less_work(baseline, &action, mode, unapplied));
            (easier.unwrap_or(action), None)
        }
    };
    Recovery { action: Some(action), by_moves, ..Recovery::default() }
}

/// A fix that starts with this scheduler mode, if that saves at least half of the moves
/// and restart preferences of `fix`, and has as good a result.
fn with_less_work(
    baseline: Baseline,
    fix: &Action,
    mode: Scheduler,
    unapplied: &UnappliedFixes,
) -> Option<Action> {
    (fix.changed_vms() > FEW_MOVES).then_some(())?;
    let start = unapplied.check(restart::set_mode(baseline, mode))?;
    let (switched, shared) = (start.baseline(baseline.effort), SharedSearches::default());
    let rest = by_free_steps(switched, &start.then, &shared, unapplied, true).action?;
    let action = start.followed_by(rest);
    // Restart preferences must be set again for each new VM, so their headroom is no advantage.
    let has_preferences = fix.fixes().any(|fix| matches!(fix, Fix::InstallPreferences(_)));
    let is_better = 2 * action.changed_vms() <= fix.changed_vms()
        && action.then.summary.status >= fix.then.summary.status
        && action.is_fix_for(baseline)
        && (action.leaves_room() || !fix.leaves_room())
        && (action.headroom() > Some(0) || fix.headroom() == Some(0) || has_preferences);
    // The placement answer offers the moves by themselves, so they must do no harm without the setting.
    let has_harmless_moves = || {
        let moves = action.without(baseline, |fix| matches!(fix, Fix::SetScheduler(_)));
        moves.is_ok_and(|moves| moves.rejection(baseline).is_none())
    };
    (is_better && (has_preferences || has_harmless_moves())).then_some(action)
}

/// Extends a fix after which no VM can be added. It adds moves only to a proposed placement.
fn with_room(baseline: Baseline, fix: &Action, unapplied: &UnappliedFixes) -> Action {
    let may_move = fix.moves_vms() && !baseline.assessment.is_placement_known();
    if fix.then.assessment.is_full()
        && let Some(next) = more_vms::make_room(fix.baseline(baseline.effort), may_move, unapplied)
        && !(fix.has_few_moves() && next.needs_license())
    {
        let extended = fix.followed_by(next);
        if extended.is_fix_for(baseline) {
            return extended;
        }
    }
    fix.clone()
}

/// Tries the concession that remains after all free repairs, and then the one without them.
fn after_concession(
    baseline: Baseline,
    current: &PlanEvaluation,
    unapplied: &UnappliedFixes,
    seeks_best: bool,
) -> Option<Recovery> {
    let mut tried = None;
    for shares_access in [true, false] {
        let mut draft = with_tied_vms_down(baseline, current, shares_access, true);
        draft.edit(|plan| direct::assume_enough_cpu(plan, &current.assessment.cluster));
        let plan = draft.plan().clone();
        let is_excluded =
            !seeks_best && draft.fixes().any(|fix| matches!(fix, Fix::LeaveDown { .. }));
        if is_excluded || !draft.fixes().any(Fix::is_condition) || tried.as_ref() == Some(&plan) {
            continue;
        }
        if let Some(start) = unapplied.check(Action::new(baseline, draft.parts))
            && let Some(recovery) = complete(baseline, start, unapplied, seeks_best)
        {
            return Some(recovery);
        }
        tried = Some(plan);
    }
    None
}

/// The plan in which tied VMs stay down, also those of a rule if `accepts_rules`. With
/// `shares_access`, the other hosts first get the disks and networks that they lack.
pub(super) fn with_tied_vms_down<'a>(
    baseline: Baseline<'a>,
    current: &PlanEvaluation,
    shares_access: bool,
    accepts_rules: bool,
) -> Draft<'a> {
    let (mut draft, cluster) = (Draft::new(baseline.plan), &current.assessment.cluster);
    if shares_access {
        direct::restore_ha(&mut draft, current);
    } else {
        direct::enable_ha(&mut draft);
    }
    // A VM that its rule keeps down anyway gains nothing from shared disks, so it keeps its own.
    let mut released = draft.clone();
    if shares_access {
        direct::remove_obstacles(&mut released, current, Goal::Free);
    }
    released.edit_vms(|plan| tied_vms::leave_bound_down(plan, cluster));
    let mut ties = Vec::new();
    if accepts_rules {
        draft.edit_vms(|plan| {
            ties = tied_vms::leave_separated_down(plan, released.plan(), cluster);
            tied_vms::settle_findings(plan, &ties);
            ties.clone()
        });
    }
    if shares_access {
        direct::remove_obstacles(&mut draft, current, Goal::Free);
    }
    draft.edit_vms(|plan| {
        let bound = tied_vms::leave_bound_down(plan, cluster);
        ties.extend_from_slice(&bound);
        tied_vms::settle_findings(plan, &ties);
        bound
    });
    draft.edit(|plan| tied_vms::protect_others(plan, &ties));
    draft
}

/// Adds the free steps that a concession needs. `None` if the cluster does not recover then.
fn complete(
    baseline: Baseline,
    start: Action,
    unapplied: &UnappliedFixes,
    seeks_best: bool,
) -> Option<Recovery> {
    if !tied_vms::are_few(baseline.plan, &start.parts) {
        return None;
    }
    let (action, by_moves) = if start.then.summary.status.recovers() {
        (start, None)
    } else {
        let shared = SharedSearches::default();
        let next = by_free_steps(
            start.baseline(baseline.effort),
            &start.then,
            &shared,
            unapplied,
            seeks_best,
        );
        (start.followed_by(next.action?), next.by_moves.map(|moves| start.followed_by(moves)))
    };
    let is_fix = action.is_fix_for(baseline);
    is_fix.then(|| Recovery { action: Some(action), by_moves, ..Recovery::default() })
}
