//! Sufficient conditions that prove, without a simulation, that the scheduler recovers from a
//! failure.
//!
//! Each condition is a linear inequality over the failed hosts, so its worst case is the sum of the
//! largest costs.
//!
//! Invariant: a bound can prove recovery, but never that a VM stays down.

use headroom_solver::cluster::{FailureUnit, HostIndex};
pub(super) use headroom_solver::survival::slack::{Condition, sum_of_largest};

/// Whether the sum of these values, without the `excluded` largest, exceeds `limit`. No value may be
/// negative. In a large cluster, the first few usually decide that.
pub fn exceeds_without_largest(
    values: impl Iterator<Item = i64> + Clone,
    excluded: usize,
    limit: i64,
) -> bool {
    let (mut sum, mut largest) = (0, 0_i64);
    for value in values.clone() {
        (sum, largest) = (sum + value, largest.max(value));
        if sum - largest.saturating_mul(excluded as i64) > limit {
            return true;
        }
    }
    sum > limit && sum - sum_of_largest(values.collect(), excluded) > limit
}

/// Conditions that together prove the recovery from a failure of up to `max_failed` hosts.
pub struct Bound {
    pub(super) max_failed: usize,
    pub(super) conditions: Vec<Condition>,
}

impl Bound {
    /// Whether the recovery from this failure is proved.
    pub fn clears(&self, failed: &[HostIndex]) -> bool {
        failed.len() <= self.max_failed
            && self.conditions.iter().all(|condition| condition.is_met(failed))
    }

    /// Whether the recovery from every failure of up to `count` of these units is proved. They must
    /// have at most `max_failed` hosts.
    pub fn clears_all(&self, units: &[FailureUnit], count: usize) -> bool {
        self.conditions.iter().all(|condition| condition.is_met_by_all(units, count))
    }
}
