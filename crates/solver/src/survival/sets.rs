//! Enumerates the sets of k failures in a fixed order.
//!
//! The sets are the k-combinations of the failure units, in lexicographic order.
//!
//! Invariant: each set appears once, and sets with a common prefix are consecutive.

use std::ops::RangeInclusive;

use crate::cluster::{Cluster, FailureUnit, HostIndex};

/// The set sizes that must be tested to prove that `failures` failures are survived.
///
/// Normally that size alone is enough, because a restart plan for a set also works for its subsets.
/// Two kinds of rule break this, and then all smaller sizes count too:
///
/// - With anti-affinity across sites or fault domains, a VM that survives the smaller set keeps
///   other VMs out of its location.
/// - VMs that must share a location may leave it only when all of its hosts have failed.
pub fn sizes(cluster: &Cluster, failures: u32) -> RangeInclusive<u32> {
    let has_domain_anti_affinity = cluster.has_hard_location_exclusion();
    let min_size = if has_domain_anti_affinity || cluster.has_fallbacks() {
        failures.min(1)
    } else {
        failures
    };
    min_size..=failures
}

/// Iterates over the k-combinations of failure units in lexicographic order, and yields the hosts
/// of each.
#[derive(Debug, Clone)]
pub struct Sets<'a> {
    units: &'a [FailureUnit],
    /// The ascending unit indices of the next set. `None` when exhausted.
    next: Option<Vec<usize>>,
    count: u64,
}

impl<'a> Sets<'a> {
    /// Enumerates the sets of `size` units.
    pub fn new(units: &'a [FailureUnit], size: usize) -> Sets<'a> {
        Sets {
            units,
            next: (size <= units.len()).then(|| (0..size).collect()),
            count: binomial(units.len() as u64, size as u64),
        }
    }

    /// The number of sets, saturating at `u64::MAX`.
    pub fn total(&self) -> u64 {
        self.count
    }
}

impl Iterator for Sets<'_> {
    type Item = Vec<HostIndex>;

    fn next(&mut self) -> Option<Vec<HostIndex>> {
        let mut positions = self.next.take()?;
        let failed = positions.iter().flat_map(|index| &self.units[*index].hosts);
        let set = failed.copied().collect();
        let size = positions.len();
        let unit_count = self.units.len();
        // Advance the rightmost index that can still grow, and reset the later ones to follow it.
        let movable = (0..size).rev().find(|index| positions[*index] < unit_count - size + index);
        if let Some(index) = movable {
            positions[index] += 1;
            for later in index + 1..size {
                positions[later] = positions[later - 1] + 1;
            }
            self.next = Some(positions);
        }
        Some(set)
    }
}

/// The binomial coefficient "`total` choose `size`", saturating at `u64::MAX`.
pub fn binomial(total: u64, size: u64) -> u64 {
    if size > total {
        return 0;
    }
    let mut count: u128 = 1;
    for step in 0..size.min(total - size) {
        // The division is exact, because the result is "`total` choose `step + 1`".
        count = count * u128::from(total - step) / u128::from(step + 1);
        if count > u128::from(u64::MAX) {
            return u64::MAX;
        }
    }
    count as u64
}
