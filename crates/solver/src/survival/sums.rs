//! Proves from sums alone that the VMs of failed hosts do not fit.
//!
//! Demand is at least the sum of the failed hosts' restartable VMs, and supply is at most the sum
//! of the other hosts' free capacity. Both are sums over hosts, so a test takes one addition per
//! failed host.
//!
//! Invariant: the test can prove failure, but never survival.

use super::PlacementState;
use crate::cluster::{Dimension, HostIndex, Size};

/// The free capacity and the restart demand of each host.
pub(super) struct CapacitySums<'a> {
    dimensions: &'a [Dimension],
    free: Vec<Size>,
    restarting: Vec<Size>,
    total_free: Size,
}

impl<'a> CapacitySums<'a> {
    pub(super) fn new(state: &PlacementState<'a>) -> CapacitySums<'a> {
        let cluster = state.cluster;
        let capacity = &state.after.obeyed;
        let free = |host: HostIndex| {
            if capacity.is_open(host) {
                Size(capacity.on_host(host).0.map(|free| free.max(0)))
            } else {
                Size::ZERO
            }
        };
        let restarting = |host: HostIndex| {
            let batches = state.restarting[host].iter();
            sum(batches.map(|batch| cluster.kind(batch.kind).restart.demand.times(batch.count)))
        };
        let free: Vec<Size> = cluster.host_indices().map(free).collect();
        CapacitySums {
            dimensions: &cluster.dimensions,
            total_free: sum(free.iter().copied()),
            free,
            restarting: cluster.host_indices().map(restarting).collect(),
        }
    }

    /// The memory shortfall in KiB after these hosts fail, or 0 if only another resource is short.
    /// `None` if the sums show no shortfall.
    pub(super) fn memory_shortfall(&self, failed: &[HostIndex]) -> Option<i64> {
        let needed = sum(failed.iter().map(|host| self.restarting[*host]));
        let mut available = self.total_free;
        for host in failed {
            available -= self.free[*host];
        }
        let exceeds = |dimension: &Dimension| needed[*dimension] > available[*dimension];
        let shortfall = needed[Dimension::Memory].saturating_sub(available[Dimension::Memory]);
        self.dimensions.iter().any(exceeds).then_some(shortfall.max(0))
    }
}

fn sum(sizes: impl Iterator<Item = Size>) -> Size {
    sizes.fold(Size::ZERO, |mut sum, size| {
        sum += size;
        sum
    })
}
