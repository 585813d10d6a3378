//! The worker request for what lies beyond the headroom.

use headroom_text::report::blocks::Block;
use headroom_text::report::{
    HeadroomText, headroom, probe, refutation_proof, ways_to_raise_headroom,
};
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Requests the ways to raise the headroom, and the best case by capacity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindMoreHeadroom;

/// The response to [`FindMoreHeadroom`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct MoreHeadroom {
    /// Chosen hosts and a free change, each with its steps.
    pub ways: Vec<Block>,
    pub best_case: HeadroomText,
    /// The proof that no more VMs fit. Empty unless it can be checked by hand.
    pub proof: Vec<Block>,
}

impl WorkerRequest for FindMoreHeadroom {
    /// `None` if the plan has errors.
    type Response = Option<MoreHeadroom>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.analysis();
        let overview = analysis.overview()?;
        let (assessment, best_case) = (overview.assessment(), overview.best_case());
        let limit = best_case.headroom.limit.as_ref();
        Some(MoreHeadroom {
            ways: ways_to_raise_headroom(analysis),
            best_case: headroom(assessment, best_case, probe(analysis.plan(), analysis.policy())),
            proof: limit.map_or_else(Vec::new, |limit| {
                refutation_proof(&assessment.cluster, limit, usize::MAX)
            }),
        })
    }
}
