//! Applies changes to a plan, and runs all checks on the result.

use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::{
    Assessment, assess, assess_checks, assess_checks_knowing, assess_knowing,
};
use headroom_assess::scheduler::CheckedPlacement;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;

use super::change::Change;
use super::edit::EditedPlan;

/// A changed plan with its assessment, which is the result of any advice. No script is built from it.
#[derive(Debug, Clone, PartialEq)]
pub struct Assessed {
    /// The plan after the changes.
    pub plan: Plan,
    /// Its assessment.
    pub assessment: Assessment,
    /// Its verdict.
    pub summary: Summary,
}

impl Assessed {
    /// Applies exactly these changes, and assesses the result as one trial of a search. Fails if a
    /// change is invalid, or if the changed plan has errors.
    pub(crate) fn new(
        plan: &Plan,
        changes: &[Change],
        effort: Effort,
    ) -> Result<Assessed, Problem> {
        Assessed::with(&|plan| assess(plan, effort), plan, changes)
    }

    /// A faster variant, which runs only the checks. Its Safe may really be Tight.
    pub(crate) fn quick(
        plan: &Plan,
        changes: &[Change],
        effort: Effort,
    ) -> Result<Assessed, Problem> {
        Assessed::with(&|plan| assess_checks(plan, effort), plan, changes)
    }

    /// Like [`Assessed::quick`], without repeating the restart check of this placement.
    pub(crate) fn quick_knowing(
        plan: &Plan,
        effort: Effort,
        checked: Option<&CheckedPlacement>,
    ) -> Result<Assessed, Problem> {
        let checked = checked.map(std::slice::from_ref).unwrap_or_default();
        Assessed::with(&|plan| assess_checks_knowing(plan, effort, checked), plan, &[])
    }

    /// The full verdict for a plan that specifies the placement and the scheduler of this result.
    pub(crate) fn completed(&self, plan: &Plan, effort: Effort) -> Result<Assessed, Problem> {
        Assessed::with(
            &|plan| assess_knowing(plan, effort, &[self.assessment.checked_placement()]),
            plan,
            &[],
        )
    }

    pub(super) fn with(
        assess: &dyn Fn(&Plan) -> Result<Assessment, Vec<Problem>>,
        plan: &Plan,
        changes: &[Change],
    ) -> Result<Assessed, Problem> {
        let plan = EditedPlan::new(plan.clone(), changes)?.finish();
        let assessment = budget::trial(|| assess(&plan)).map_err(first_error)?;
        Ok(Assessed { summary: assessment.summary(), plan, assessment })
    }

    pub(crate) fn plan(&self) -> &Plan {
        &self.plan
    }

    pub(crate) fn assessment(&self) -> &Assessment {
        &self.assessment
    }

    pub(crate) fn summary(&self) -> &Summary {
        &self.summary
    }
}

/// Assesses the user's own plan with the verdict's budget, so that advice and verdict agree on its status.
pub(crate) fn assess_current(plan: &Plan, effort: Effort) -> Result<Assessment, Vec<Problem>> {
    budget::separate(budget::verdict_limit(effort), || assess(plan, effort)).0
}

/// The first of the problems that prevent an assessment.
pub(crate) fn first_error(problems: Vec<Problem>) -> Problem {
    problems.into_iter().next().unwrap_or_else(|| {
        let cause = "The plan cannot be assessed.".to_owned();
        Problem::error(code::INVALID_CHANGE, Place::Text, cause, "Check the changes.")
    })
}
