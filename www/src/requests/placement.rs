//! Worker requests for the Placement section.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::placement::PlacementReport;
use headroom_analysis::analysis::PlacementGoal;

/// Compares the current placement with one proposed by this method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparePlacements(pub PlacementGoal);

impl WorkerRequest for ComparePlacements {
    type Response = Option<PlacementReport>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        PlacementReport::new(cache.analysis(), self.0)
    }
}
