//! The worker request for what lies beyond the headroom.

use headroom_text::report::blocks::Block;
use headroom_text::report::ways_to_raise_headroom;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Requests the ways to raise the headroom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindMoreHeadroom;

impl WorkerRequest for FindMoreHeadroom {
    /// Chosen hosts and a free change, each with its steps.
    type Response = Vec<Block>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        ways_to_raise_headroom(cache.analysis())
    }
}
