//! Evaluates failures one by one: each single failure, or one that the user has chosen.

use std::cmp::Reverse;

use headroom_assess::assess::{Assessment, FailureResult, Failures};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{FailureUnit, HostIndex, Placement};
use headroom_solver::survival::Verdict;

use super::overview::Overview;
use crate::advice::recommendation::Checked;

/// The effort for each failure in a table of many.
pub(super) const TABLE_EFFORT: Effort = Effort::INTERACTIVE;

impl<'a> Overview<'a> {
    /// The failure of each host in service, and of each fault domain if those fail. It starts from
    /// the current placement, as far as that is known. Each call searches again.
    pub fn single_failures(self) -> impl Iterator<Item = (FailureUnit, FailureResult)> + 'a {
        let assessment = self.assessment();
        let evaluate =
            assessment.failures_of(assessment.assumed_placement()).evaluator(TABLE_EFFORT);
        assessment.cluster.single_failures().map(move |failed| {
            let result = evaluate(&failed);
            (failed, result)
        })
    }

    /// The result of one host's failure, as in [`Overview::single_failures`].
    pub fn host_failure(self, host: HostIndex) -> FailureResult {
        self.assessment().failures().evaluator(TABLE_EFFORT)(&FailureUnit::host(host))
    }

    /// The result of one failure in the tested placement, with the effort of the analysis.
    pub fn tested_failure(self, failed: &FailureUnit) -> FailureResult {
        self.assessment().tested_failures().evaluate_unit(failed, self.analysis().effort())
    }

    /// The [`restart_hosts`] of the tested placement.
    pub fn restart_hosts(self) -> Vec<Option<HostIndex>> {
        restart_hosts(self.assessment(), &self.assessment().placement)
    }

    /// The results of the single failures with the effort of the analysis, the worst first. Each
    /// call searches again.
    pub fn ranked_failures(self) -> Vec<FailureResult> {
        let assessment = self.assessment();
        let evaluate = assessment.failures().evaluator(self.analysis().effort());
        let failures = assessment.cluster.single_failures();
        let mut results = Vec::from_iter(failures.map(|failed| evaluate(&failed)).enumerate());
        sort_by_key(&mut results, |(position, result)| (Reverse(result.rank), *position));
        results.into_iter().map(|(_, result)| result).collect()
    }
}

/// For each VM, the host on which it restarts if only its own host fails.
pub fn restart_hosts(assessment: &Assessment, placement: &Placement) -> Vec<Option<HostIndex>> {
    let mut restarts = vec![None; assessment.cluster.vms.len()];
    let evaluate = assessment.failures_of(placement).evaluator(TABLE_EFFORT);
    for host in assessment.cluster.hosts_in_service() {
        for (vm, target) in evaluate(&FailureUnit::host(host)).expected.restarted() {
            restarts[vm] = Some(target);
        }
    }
    restarts
}

impl Checked {
    /// The [`restart_hosts`] after the change.
    pub fn restart_hosts(&self) -> Vec<Option<HostIndex>> {
        restart_hosts(self.assessment(), &self.assessment().placement)
    }
}

/// Evaluates the failure of `hosts`, and retries with a larger budget if the first search is
/// undecided.
pub fn evaluate_failure(failures: &Failures, hosts: &[HostIndex]) -> FailureResult {
    let result = failures.evaluate_hosts(hosts, Effort::INTERACTIVE);
    match result.best_case.verdict {
        Verdict::Undecided => failures.evaluate_hosts(hosts, Effort::QUICK),
        _ => result,
    }
}
