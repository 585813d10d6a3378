//! The worst failure of a plan.

use headroom_assess::assess::FailureResult;
use headroom_model::settings::Effort;
use headroom_solver::survival::FailureOutcome;

use super::Analysis;

impl Analysis<'_> {
    /// The result of the worst failure within the plan's target. See [`headroom_assess::assess::Failures::worst`].
    pub fn worst_failure_result(&self) -> Option<&FailureResult> {
        let failures = self.target_answers()?.failures();
        let compute =
            || failures.evaluate_hosts(&failures.worst(), self.effort.at_most(Effort::QUICK));
        Some(self.cached("worst_failure", &self.results.worst_failure, compute))
    }

    /// The best restart plan for the worst failure.
    pub fn worst_failure(&self) -> Option<&FailureOutcome> {
        Some(&self.worst_failure_result()?.best_case)
    }
}
