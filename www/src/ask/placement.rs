//! Worker requests for the Placement section.
//!
//! They use the same settled analysis as the exports, so that a script contains the moves that are shown.

use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::report::placement::{Comparison, Method, MoveList};

/// The current placement beside one proposed by this method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparePlacements(pub Method);

impl Ask for ComparePlacements {
    type Answer = Option<Comparison>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        Comparison::new(&desk.analysis().settled(false), self.0)
    }
}

/// The fewest moves, in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListMoves;

impl Ask for ListMoves {
    type Answer = Option<MoveList>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        MoveList::new(&desk.analysis().settled(false))
    }
}
