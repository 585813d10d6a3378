//! A candidate result of a what-if, before it is checked.

use headroom_assess::migration::schedule::Step;
use headroom_solver::cluster::Placement;

use crate::advice::moves::Moves;

/// A placement that includes the new VMs, and the moves of the existing ones.
pub(super) struct Proposal {
    pub(super) placement: Placement,
    pub(super) moves: Moves,
    /// See `Steps::single_and_automatic`.
    pub(super) automatic_count: Option<usize>,
    /// See `Steps::is_by_platform`.
    pub(super) is_by_platform: bool,
    /// See `Steps::concurrency`.
    pub(super) concurrency: u32,
    /// The steps of the schedule from which the moves come, if there is one.
    pub(super) scheduled: Vec<Step>,
}

impl Proposal {
    /// A proposal whose moves the administrator makes one at a time.
    pub(super) fn of_single_moves(placement: Placement, moves: Moves) -> Proposal {
        Proposal {
            placement,
            moves,
            automatic_count: None,
            is_by_platform: false,
            concurrency: 1,
            scheduled: Vec::new(),
        }
    }
}
