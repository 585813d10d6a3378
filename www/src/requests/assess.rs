//! Worker requests for the verdict, simulated failures and the proposed placement.

use headroom::advice::change::host_names_by_group;
use headroom::assess::Failures;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::{Report, SimulatedFailure};

/// Requests the verdict and the other immediate results.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Assess;

impl WorkerRequest for Assess {
    type Response = Report;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Report)) -> Report {
        let (plan, results) = cache.results();
        Report::new(plan, results)
    }
}

/// Simulates the simultaneous failure of some hosts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Simulate {
    /// The numbers of the failed hosts, from 1.
    pub failed: Vec<u32>,
    /// Whether to use the proposed placement instead of the current one.
    pub is_planned: bool,
}

impl WorkerRequest for Simulate {
    type Response = Option<SimulatedFailure>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let proposal = cache.proposal(self.is_planned);
        let (plan, results) = cache.results();
        let answers = results.assessment.answers.as_ref()?;
        let placement = proposal.as_ref().unwrap_or(answers.assumed_placement());
        let failures = Failures::new(answers, &results.levels, placement);
        Some(SimulatedFailure::new(plan, &failures, &self.failed))
    }
}

/// Requests the host of each VM in the planned placement, as one list of host names per VM group
/// (the layout of `current_hosts`). The response is `None` if there is no planned placement.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct PlannedHosts;

impl WorkerRequest for PlannedHosts {
    type Response = Option<Vec<Vec<String>>>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (placement, analysis) = (cache.proposal(true)?, cache.analysis());
        Some(host_names_by_group(
            analysis.plan(),
            &analysis.answers()?.cluster,
            &placement,
        ))
    }
}
