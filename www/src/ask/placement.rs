//! Worker requests for the Placement section.

use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::report::placement::{Comparison, Method};

/// The current placement beside one proposed by this method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparePlacements(pub Method);

impl Ask for ComparePlacements {
    type Answer = Option<Comparison>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        Comparison::new(desk.analysis(), self.0)
    }
}
