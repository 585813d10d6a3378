//! Judges a proposed plan by the checks of the verdict.

use super::Trial;
use super::change::{placed, tolerating, with_vms};
use crate::assess::checks::{Check, CheckState, Summary, SummaryStatus};
use crate::assess::{Answers, Assessment, Basis, assess_with_restart};
use crate::cluster::probe_vm;
use crate::model::Plan;
use crate::packing::budget;
use crate::placement::{self, Answer};
use crate::scheduler::RestartCheck;
use crate::settings::{EffectivePolicy, Effort};
use crate::survival::Verdict;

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
    /// Assesses a plan for which `trial` found a placement. The VMs move to that placement only if
    /// it improves the verdict.
    pub(super) fn new(plan: &Plan, trial: &Trial, effort: Effort) -> Option<Outcome> {
        let plan = tolerating(plan, trial.cluster.failures);
        let answers = assess_proposed(&plan, effort)?;
        let unmoved = Outcome {
            summary: answers.summary(),
            plan,
            moves_vms: false,
        };
        let may_improve = answers.basis != Basis::Planned && !unmoved.summary.status.recovers();
        let (Answer::Placed(planned), true) = (&trial.answer, may_improve) else {
            return Some(unmoved);
        };
        let plan = placed(&unmoved.plan, &trial.cluster, &planned.placement);
        let moved = assess_proposed(&plan, effort).map(|answers| Outcome {
            summary: answers.summary(),
            plan,
            moves_vms: true,
        });
        let is_better = |moved: &Outcome| {
            let concerns = |outcome: &Outcome| outcome.summary.concerns().count();
            moved.summary.status > unmoved.summary.status || concerns(moved) < concerns(&unmoved)
        };
        Some(moved.filter(is_better).unwrap_or(unmoved))
    }
}

/// The first check that a change makes worse.
///
/// While a cluster is not safe, a check that is merely assumed or does not apply may become unconfirmed. It may not
/// have been evaluated before.
pub fn worsened<'a>(before: &Summary, after: &'a Summary) -> Option<&'a Check> {
    let was_evaluated = !matches!(
        before.status,
        SummaryStatus::NotSafe | SummaryStatus::NotApplicable
    );
    after
        .concerns()
        .find(|check| match before.state(check.kind) {
            CheckState::Pass => true,
            CheckState::Fail => false,
            // The restart check is not evaluated while HA is off.
            CheckState::NotApplicable
                if before.state(crate::model::CheckKind::Ha) == CheckState::Fail =>
            {
                false
            }
            CheckState::Unconfirmed => check.state == CheckState::Fail,
            CheckState::Assumed | CheckState::NotApplicable => {
                was_evaluated || check.state == CheckState::Fail
            }
        })
}

/// Whether the disks of all VMs fit, including the copies rebuilt after the failures to tolerate.
pub(super) fn has_disk_space(answers: &Answers) -> bool {
    let storage = answers.ground.data.as_ref();
    storage.is_none_or(|storage| storage.data_fits(answers.cluster.failures))
}

/// Assesses the user's own plan with the verdict's budget, so that advice and verdict agree on its status.
pub(crate) fn assess_current(plan: &Plan, effort: Effort) -> Assessment {
    budget::separate(budget::verdict_limit(effort), || {
        assess_status(plan, effort)
    })
    .0
}

/// Assesses a proposed plan as one trial of an analysis; `None` if it has errors.
pub(crate) fn assess_proposed(plan: &Plan, effort: Effort) -> Option<Answers> {
    budget::trial(|| assess_status(plan, effort)).answers
}

/// Assesses a plan to the status that `effort` would give. The full effort is spent only if a short
/// search leaves the status undecided.
pub(super) fn assess_status(plan: &Plan, effort: Effort) -> Assessment {
    assess_status_with_restart(plan, effort, None)
}

/// Like [`assess_status`], but reuses the restart check of the current placement if it has already
/// run.
pub(super) fn assess_status_with_restart(
    plan: &Plan,
    effort: Effort,
    restart: Option<&RestartCheck>,
) -> Assessment {
    let short_effort = effort.to_decide(plan);
    let mut assessment = assess_with_restart(plan, short_effort, restart);
    let Some(answers) = assessment
        .answers
        .as_mut()
        .filter(|_| short_effort != effort)
    else {
        return assessment;
    };
    let is_provisional = answers.planned == Answer::Undecided && answers.basis != Basis::Given;
    if is_provisional || answers.capacity_in(&answers.levels).0 == Verdict::Undecided {
        return assess_with_restart(plan, effort, Some(&answers.restart));
    }
    if !answers.summary().status.recovers() || is_headroom_decided(plan, answers, effort) {
        return assessment;
    }
    // Only the choice between Safe and Tight remains, so spend the full effort on the headroom.
    let headroom_effort = Effort {
        sets: short_effort.sets,
        samples: short_effort.samples,
        failures: short_effort.failures,
        ..effort
    };
    if answers.planned == Answer::Undecided {
        return assess_with_restart(plan, headroom_effort, Some(&answers.restart));
    }
    let cluster = &answers.cluster;
    answers.headroom =
        placement::headroom(cluster, cluster.failures, &answers.planned, headroom_effort);
    assessment
}

/// Whether it is known if one more VM fits, which distinguishes Safe from Tight.
fn is_headroom_decided(plan: &Plan, answers: &Answers, effort: Effort) -> bool {
    let one_more_fits = || {
        let larger = with_vms(plan, probe_vm(plan, &EffectivePolicy::from_plan(plan)), 1);
        let trial = Trial::run(
            &larger,
            answers.cluster.failures,
            effort.at_most(Effort::INTERACTIVE),
        );
        trial.is_some_and(|trial| matches!(trial.answer, Answer::Placed(_)))
    };
    answers.headroom.at_least > 0 || answers.headroom.at_most == 0 || one_more_fits()
}
