//! Assesses a plan with new hosts by the checks of the verdict.

use headroom_assess::assess::Basis;
use headroom_assess::scheduler::search::Search;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::placement::Answer;

use super::Trial;
use super::change::tolerating;
use super::recommendation::record::moves_to;
use super::recommendation::{Assessed, Baseline};

/// Assesses a plan for which `trial` found a placement, and returns whether VMs move. They move only
/// if that improves the verdict.
pub(super) fn assess(plan: &Plan, trial: &Trial, effort: Effort) -> Option<(Assessed, bool)> {
    let unmoved = Assessed::new(&tolerating(plan, trial.cluster.failures), &[], effort).ok()?;
    let moved = after_moves(Baseline::new(&unmoved.plan, &unmoved.assessment, effort), trial);
    Some(moved.map_or((unmoved, false), |moved| (moved, true)))
}

fn after_moves(baseline: Baseline, trial: &Trial) -> Option<Assessed> {
    let Baseline { plan, assessment, effort } = baseline;
    let Answer::Placed(planned) = &trial.answer else {
        return None;
    };
    if assessment.basis == Basis::Planned || assessment.placement_passes() {
        return None;
    }
    let found = Search::new(&assessment.simulator, &assessment.cluster, effort.to_decide(plan))
        .place(Some(&planned.placement), Some(&planned.placement));
    let placement = found.as_ref().map_or(&planned.placement, |found| &found.placement);
    let moved = baseline.check(moves_to(plan, &trial.cluster, placement)).ok()?;
    let (before, after) = (moved.before(), moved.after());
    let is_better =
        after.status > before.status || after.concerns().count() < before.concerns().count();
    (is_better && moved.rejection().is_none()).then(|| moved.into_result())
}
