//! The worker request for the VMs that can be added with no other change.

use headroom::format::report::fleet::needs_longer_search;
use headroom_text::report::{HeadroomText, verified_headroom};
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};

/// How many VMs can be added while every check still passes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedHeadroom;

impl Ask for CheckedHeadroom {
    /// The number and its description.
    type Answer = (u32, HeadroomText);

    fn answer(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let full = cache.analysis();
        let quick = full.settled(false);
        let found = match quick.headroom() {
            None if quick.answers().is_some_and(needs_longer_search) => full.headroom(),
            found => found,
        };
        (found.map_or(0, |found| found.vms), verified_headroom(found))
    }
}
