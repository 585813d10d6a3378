//! Evaluates the failure of each host and of each pair of hosts.

use headroom_assess::assess::{Assessment, FailureResult};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::{Cause, FailingSet, Health, PlacementState, failing_set};

use super::Analysis;
use super::chosen_failure::TABLE_EFFORT;

/// The most hosts whose pairs are evaluated, because the cost grows quadratically.
pub const MAX_HOSTS: u64 = 128;

/// The outcome of the failure of one or two hosts.
#[derive(Debug, Clone)]
pub enum PairResult {
    /// The cluster may lose quorum or storage.
    Stops(Option<Cause>),
    /// No placement was found for some VMs. The set has a reason if none exists.
    Unplaced(FailingSet),
    /// All VMs fit.
    Fits {
        /// Whether quorum and storage are proved to remain.
        is_confirmed: bool,
        /// The result with the platform's scheduler, if that was simulated.
        restarts: Option<Box<FailureResult>>,
    },
}

impl Analysis<'_> {
    /// A row for each host in service, with its failure together with each earlier host, and then
    /// alone. Each call searches again.
    pub fn failure_pairs(&self) -> Vec<Vec<PairResult>> {
        let Some(assessment) = self.assessment() else {
            return Vec::new();
        };
        let state = assessment.placement_state();
        let hosts = Vec::from_iter(assessment.cluster.hosts_in_service());
        let rows = hosts.iter().enumerate().map(|(index, host)| {
            let pairs = hosts[..index].iter().map(|other| vec![*other, *host]);
            pairs.chain([vec![*host]]).map(|failed| evaluate(assessment, &state, &failed)).collect()
        });
        rows.collect()
    }
}

/// Checks quorum and storage, then capacity, then the platform's scheduler.
fn evaluate(assessment: &Assessment, state: &PlacementState, failed: &[HostIndex]) -> PairResult {
    let health = assessment.ground.after_failure_of(&[], failed);
    if health.overall() == Health::Lost {
        return PairResult::Stops(health.cause());
    }
    if let Some(set) = failing_set(state, failed.to_vec(), TABLE_EFFORT) {
        return PairResult::Unplaced(set);
    }
    // Simulating the scheduler for every pair would take too long, so it runs only for single hosts
    // and for pairs in the restart check's finding.
    let failures = assessment.failures();
    let mut findings = failures.restart.finding.iter();
    let is_in_finding =
        findings.any(|finding| failed.iter().all(|host| finding.failed.contains(host)));
    let is_simulated = (failed.len() == 1 || is_in_finding) && !failures.is_proved_safe(failed);
    let simulate =
        || failures.evaluate(assessment.fail_in(failures.placement, failed, TABLE_EFFORT));
    PairResult::Fits {
        is_confirmed: health.overall() == Health::Kept,
        restarts: is_simulated.then(simulate).map(Box::new),
    }
}
