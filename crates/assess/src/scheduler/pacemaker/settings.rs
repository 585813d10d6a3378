//! The settings of one simulation.

/// The cluster option `placement-strategy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::scheduler) enum Strategy {
    Default,
    Balanced,
    Utilization,
    Minimal,
}

/// The strategy, and one interpretation of the facts that the plan omits.
#[derive(Debug, Clone, Copy)]
pub(in crate::scheduler) struct Settings {
    pub(in crate::scheduler) strategy: Strategy,
    /// One bit per rule. If it is clear, later VMs are dependents of earlier ones. If it is set,
    /// the direction is reversed.
    pub(in crate::scheduler) reversed: u64,
    /// Whether a VM's preferred hosts have different scores.
    pub(in crate::scheduler) ranks_preferences: bool,
}

impl Settings {
    /// Whether the rule with this number is read in reverse.
    pub(super) fn is_reversed(self, rule: usize) -> bool {
        (self.reversed >> (rule % 64)) & 1 == 1
    }
}
