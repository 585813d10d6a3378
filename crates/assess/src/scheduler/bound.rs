//! Sufficient conditions that prove, without a simulation, that the scheduler recovers from a
//! failure.
//!
//! Each condition is a linear inequality over the failed hosts, so its worst case is the sum of the
//! largest costs.
//!
//! Invariant: a bound can prove recovery, but never that a VM stays down.

use crate::cluster::HostIndex;

/// A condition on a failure: the costs of its hosts add up to less than the margin.
pub(super) struct Condition {
    /// The cost of each host, by index.
    pub(super) costs: Vec<i64>,
    pub(super) margin: i64,
}

/// Conditions that together prove the recovery from a failure of up to `max_failed` hosts.
pub struct Bound {
    pub(super) max_failed: usize,
    pub(super) conditions: Vec<Condition>,
}

impl Bound {
    /// Whether the recovery from this failure is proved.
    pub fn clears(&self, failed: &[HostIndex]) -> bool {
        let is_met = |condition: &Condition| {
            failed.iter().map(|host| condition.costs[*host]).sum::<i64>() < condition.margin
        };
        failed.len() <= self.max_failed && self.conditions.iter().all(is_met)
    }

    /// Whether the recovery from every failure of up to `max_failed` hosts is proved.
    pub fn clears_all(&self) -> bool {
        let is_met = |condition: &Condition| {
            sum_of_largest(condition.costs.clone(), self.max_failed) < condition.margin
        };
        self.conditions.iter().all(is_met)
    }
}

/// The largest sum of up to `count` of these values.
pub(super) fn sum_of_largest(mut values: Vec<i64>, count: usize) -> i64 {
    values.retain(|value| *value > 0);
    values.sort_unstable();
    values.iter().rev().take(count).sum()
}
