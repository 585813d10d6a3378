//! Judges a proposed plan by the checks of the verdict.

use super::Trial;
use super::change::tolerating;
use super::recommendation::record::moves_to;
pub use super::recommendation::worsened;
use headroom_assess::assess::Basis;
use headroom_assess::assess::checks::Summary;
use headroom_assess::scheduler::search::Search;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::placement::Answer;

use super::recommendation::{Assessed, Baseline};

/// A proposed plan and its verdict.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Outcome {
    /// The plan after the advice is followed.
    pub plan: Plan,
    /// The verdict for that plan.
    pub summary: Summary,
    /// Whether the plan also moves VMs to other hosts.
    pub moves_vms: bool,
}

impl Outcome {
    /// Assesses a plan for which `trial` found a placement. VMs move only if
    /// it improves the verdict.
    pub(super) fn new(plan: &Plan, trial: &Trial, effort: Effort) -> Option<Outcome> {
        let plan = tolerating(plan, trial.cluster.failures);
        let result = Assessed::new(&plan, Vec::new(), effort).ok()?;
        let moved = Outcome::after_moves(Baseline::new(&plan, result.answers(), effort), trial);
        Some(moved.unwrap_or_else(|| Outcome {
            summary: result.summary().clone(),
            plan,
            moves_vms: false,
        }))
    }

    fn after_moves(baseline: Baseline, trial: &Trial) -> Option<Outcome> {
        let Baseline { plan, answers, effort } = baseline;
        let Answer::Placed(planned) = &trial.answer else {
            return None;
        };
        if answers.basis == Basis::Planned || answers.placement_passes() {
            return None;
        }
        let found = Search::new(&answers.simulator, &answers.cluster, effort.to_decide(plan))
            .place(Some(&planned.placement), Some(&planned.placement));
        let placement = found.as_ref().map_or(&planned.placement, |found| &found.placement);
        let moved =
            baseline.check(moves_to(plan, &trial.cluster, placement)).ok()?.advise().ok()?;
        let (before, after) = (moved.before(), moved.after());
        let is_better =
            after.status > before.status || after.concerns().count() < before.concerns().count();
        is_better.then(|| Outcome {
            plan: moved.plan().clone(),
            summary: after.clone(),
            moves_vms: true,
        })
    }
}
