//! Evaluates a failure that the user has chosen, with an effort that suits interactive use.

use headroom_assess::assess::{FailureResult, Failures};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Verdict;

/// The effort for each failure in a table of many.
pub const TABLE_EFFORT: Effort = Effort::INTERACTIVE;

/// Evaluates the failure of `hosts`, and retries with a larger budget if the first search is
/// undecided.
pub fn evaluate_failure(failures: &Failures, hosts: &[HostIndex]) -> FailureResult {
    let result = failures.evaluate_hosts(hosts, Effort::INTERACTIVE);
    match result.best_case.verdict {
        Verdict::Undecided => failures.evaluate_hosts(hosts, Effort::QUICK),
        _ => result,
    }
}
