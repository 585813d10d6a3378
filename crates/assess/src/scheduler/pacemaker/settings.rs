//! The settings of one simulation.

/// The cluster option `placement-strategy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Strategy {
    /// Ignores utilization.
    Default,
    /// Prefers the node with the most free capacity.
    Balanced,
    /// Checks capacity, and prefers the node with the fewest resources.
    Utilization,
    /// Checks capacity, and fills as few nodes as possible.
    Minimal,
}

/// The strategy, and one interpretation of the facts that the plan omits.
#[derive(Debug, Clone, Copy)]
pub struct Settings {
    /// The placement strategy.
    pub strategy: Strategy,
    /// One bit per rule. If it is clear, later VMs are dependents of earlier ones. If it is set,
    /// the direction is reversed.
    pub reversed: u64,
    /// Whether a VM's preferred hosts have different scores.
    pub ranks_preferences: bool,
}

impl Settings {
    /// Whether the rule with this number is read in reverse.
    pub(super) fn is_reversed(self, rule: usize) -> bool {
        (self.reversed >> (rule % 64)) & 1 == 1
    }
}
