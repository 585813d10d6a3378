//! The worker request for the VMs that can be added with no other change.

use headroom::format::report::fleet::needs_longer_search;
use headroom_text::report::HeadroomText;
use headroom_text::report::headroom_answer;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Requests the number of VMs that can be added while every check still passes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedHeadroom;

impl WorkerRequest for CheckedHeadroom {
    /// The number and its description.
    type Response = (u32, HeadroomText);

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let full = cache.analysis();
        let quick = full.settled(false);
        let is_undecided =
            quick.headroom().is_none() && quick.answers().is_some_and(needs_longer_search);
        let analysis = if is_undecided { full } else { &quick };
        (analysis.headroom().map_or(0, |headroom| headroom.vms), headroom_answer(analysis))
    }
}
