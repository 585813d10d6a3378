//! Worker requests for the worst failure and the list of failures.

use headroom_analysis::advice::change::placed;
use headroom_analysis::analysis::Analysis;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::board::{Board, Layout};
use crate::report::board_view::BoardView;
use crate::report::{FailureScenarios, WorstFailure};
use crate::shared::Shared;

/// Requests the board after one failure.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DrawFailure {
    /// The numbers of the failed hosts, from 1. An empty list selects the worst failure.
    pub failed: Vec<u32>,
    /// The placement before the failure, instead of the tested one.
    pub layout: Option<Shared<Layout>>,
    /// The most hosts to draw.
    pub max_hosts: u32,
}

impl WorkerRequest for DrawFailure {
    type Response = Option<WorstFailure>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        let draw = |analysis: &Analysis| {
            let failures = analysis.overview()?.assessment().failures();
            Some(WorstFailure::new(
                analysis.plan(),
                &failures,
                &self.failed,
                self.max_hosts as usize,
            ))
        };
        let assessment = analysis.overview()?.assessment();
        match self.layout.as_ref().map(|layout| layout.placement()) {
            Some(placement) if placement != *assessment.assumed_placement() => {
                // A layout may be older than the plan.
                let is_valid = placement.0.len() == assessment.cluster.units.len()
                    && placement
                        .0
                        .iter()
                        .flatten()
                        .all(|host| host.position() < assessment.cluster.hosts.len());
                let plan =
                    is_valid.then(|| placed(analysis.plan(), &assessment.cluster, &placement))?;
                draw(&Analysis::for_plan(&plan))
            }
            _ => draw(analysis),
        }
    }
}

/// Requests the verdict's board after these hosts fail, or else after the failure that decides the status.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawVerdict(pub Option<Vec<u32>>);

impl WorkerRequest for DrawVerdict {
    type Response = Option<WorstFailure>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        Some(WorstFailure::for_verdict(cache.decided().overview()?, self.0.as_deref()))
    }
}

/// Requests the board of the tested placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawPlacement;

impl WorkerRequest for DrawPlacement {
    type Response = Option<BoardView>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        let assessment = analysis.overview()?.assessment();
        let board = Shared::new(Board {
            columns: Vec::new(),
            ..Board::new(analysis.plan(), &assessment.cluster)
        });
        Some(BoardView::from_layout(board, &Layout::new(assessment.assumed_placement()), |_| false))
    }
}

/// Requests the failure scenarios within the target, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListFailures;

impl WorkerRequest for ListFailures {
    type Response = Option<FailureScenarios>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        Some(FailureScenarios::new(&cache.decided().overview()?.assessment().failures()))
    }
}
