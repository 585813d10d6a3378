//! Applies changes to a plan, and runs all checks on the result.
//!
//! Searches only propose changes. Fixes, headroom, growth, power-off, patch waves and sizing get their status here,
//! so none of them can choose its own conditions.

mod change;
pub(crate) mod difference;
pub(crate) mod edit;
pub(crate) mod names;
mod setting;

pub use change::Change;
pub use setting::Assignment;

use super::judge::{assess_status, assess_status_with_restart};
use crate::assess::checks::{Summary, SummaryStatus};
use crate::assess::{Answers, Assessment, assess_checks};
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::model::Plan;
use crate::packing::budget;
use crate::scheduler::Evidence;
use crate::settings::Effort;
use crate::survival::Verdict;

/// Some changes, and the verdict for the plan that they lead to.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Recommendation {
    /// The changes, in their order.
    pub changes: Vec<Change>,
    /// The changed plan.
    pub plan: Plan,
    /// Its assessment.
    pub answers: Answers,
    /// Its verdict.
    pub summary: Summary,
    problems: Vec<Problem>,
}

impl Recommendation {
    /// Applies exactly these changes, and assesses the result. Unlike a what-if, it adds no moves.
    ///
    /// # Errors
    ///
    /// Fails if a change is invalid, or if the changed plan has errors.
    pub fn new(
        plan: &Plan,
        changes: Vec<Change>,
        effort: Effort,
    ) -> Result<Recommendation, Problem> {
        Recommendation::assessed_with(&assess_status, plan, changes, effort)
    }

    /// A faster variant for searches, which runs only the checks. Its Safe may really be Tight.
    pub(crate) fn checked(
        plan: &Plan,
        changes: Vec<Change>,
        effort: Effort,
    ) -> Result<Recommendation, Problem> {
        Recommendation::assessed_with(&assess_checks, plan, changes, effort)
    }

    /// The full verdict for a plan that specifies the placement and the scheduler of this result.
    pub(crate) fn completed(&self, plan: &Plan, effort: Effort) -> Result<Recommendation, Problem> {
        let assess = |plan: &Plan, effort| {
            assess_status_with_restart(plan, effort, Some(&self.answers.restart))
        };
        Recommendation::assessed_with(&assess, plan, Vec::new(), effort)
    }

    fn assessed_with(
        assess: &dyn Fn(&Plan, Effort) -> Assessment,
        plan: &Plan,
        changes: Vec<Change>,
        effort: Effort,
    ) -> Result<Recommendation, Problem> {
        let plan = edit::EditedPlan::new(plan.clone(), &changes)?.finish();
        let assessment = budget::trial(|| assess(&plan, effort));
        let (problems, answers) = (assessment.problems.clone(), answers_or_error(assessment)?);
        Ok(Recommendation {
            summary: answers.summary(),
            changes,
            plan,
            answers,
            problems,
        })
    }

    /// The warnings about the changed plan.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Whether no check fails, but one ran out of steps.
    pub fn is_over_budget(&self) -> bool {
        let answers = &self.answers;
        self.summary.status == SummaryStatus::Unconfirmed
            && (answers.restart.evidence == Evidence::OverBudget
                || answers.capacity_in(&answers.levels).0 == Verdict::Undecided)
    }
}

/// The answers, or the first error.
pub(crate) fn answers_or_error(assessment: Assessment) -> Result<Answers, Problem> {
    assessment.answers.ok_or_else(|| {
        assessment.problems.into_iter().next().unwrap_or_else(|| {
            let cause = "The plan cannot be assessed.".to_owned();
            Problem::error(
                code::INVALID_CHANGE,
                Place::Text,
                cause,
                "Check the changes.",
            )
        })
    })
}
