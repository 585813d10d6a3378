//! Worker requests for the worst failure and the list of failures.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::{FailureScenarios, WorstFailure};

/// Requests the chart of one failure in the tested placement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawFailure {
    /// The numbers of the failed hosts, from 1. An empty list selects the worst failure.
    pub failed: Vec<u32>,
    /// Whether the request goes to a pool worker, which has no provisional analysis.
    pub is_pooled: bool,
}

impl WorkerRequest for DrawFailure {
    type Response = Option<WorstFailure>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = if self.is_pooled { cache.analysis() } else { cache.decided() };
        Some(WorstFailure::new(
            analysis.plan(),
            &analysis.overview()?.answers().failures(),
            &self.failed,
        ))
    }
}

/// Requests the failure scenarios within the target, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListFailures;

impl WorkerRequest for ListFailures {
    type Response = Option<FailureScenarios>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        Some(FailureScenarios::new(&cache.decided().overview()?.answers().failures()))
    }
}
