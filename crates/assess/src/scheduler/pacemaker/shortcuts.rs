//! Precomputed data that lets the transitions of one configuration skip most work for unaffected
//! VMs.

use headroom_solver::cluster::{HostIndex, Size};

use super::rules::ColocationSet;

/// The shortcuts of a configuration that is derived from a plan. The default value has none.
#[derive(Clone, Default)]
pub(super) struct Shortcuts {
    /// The node of each resource.
    pub(super) homes: Vec<Option<HostIndex>>,
    /// For each resource, its node if it has no colocation and no ban.
    pub(super) unconstrained: Vec<Option<HostIndex>>,
    /// For each profile, the total demand of its resources while they run.
    pub(super) totals: Vec<Size>,
    /// For each profile, its simple set and its position in that set.
    pub(super) memberships: Vec<Option<(usize, usize)>>,
}

/// A member of a simple set, in the direction that is simulated.
#[derive(Clone, Copy)]
pub(super) struct Member<'a> {
    pub(super) set: &'a ColocationSet,
    pub(super) is_reversed: bool,
    /// The number of its primaries.
    pub(super) position: usize,
}

impl Member<'_> {
    /// The resource at a position of the same set.
    pub(super) fn partner(&self, position: usize) -> usize {
        self.set.member(position, self.is_reversed)
    }
}
