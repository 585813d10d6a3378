//! Memory utilization of the hosts that remain after the target number of failures.
//!
//! It compares totals, without the failure units that have the most memory.
//!
//! Invariant: the result does not depend on the placement, so it never proves that the VMs fit.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Cluster, Dimension, FailureUnit};
use serde::{Deserialize, Serialize};

/// The memory that protected VMs need, and the capacity that remains after the worst target
/// failure.
///
/// These are totals. A cluster below 100% can still be unsafe, because each VM must fit on one host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Utilization {
    /// The memory of the protected VMs, including overhead.
    pub needed_kib: i64,
    /// The capacity for VMs on the remaining hosts.
    pub available_kib: i64,
}

impl Utilization {
    /// The utilization after the largest hosts, fault domains or sites have failed.
    pub fn new(cluster: &Cluster) -> Utilization {
        Utilization::after_failures(cluster, cluster.failures)
    }

    /// The same for any number of failures.
    pub fn after_failures(cluster: &Cluster, failures: u32) -> Utilization {
        let kinds = cluster.unit_indices().map(|unit| cluster.kind_of(unit));
        let protected = kinds.filter(|kind| kind.restarts);
        let capacity = |unit: &FailureUnit| -> i64 {
            let hosts = unit.hosts.iter().map(|host| cluster.host(*host));
            hosts.map(|host| host.capacity[Dimension::Memory]).sum()
        };
        let mut capacities: Vec<i64> = cluster.failure_units.iter().map(capacity).collect();
        sort_by_key(&mut capacities, |capacity| Reverse(*capacity));
        Utilization {
            needed_kib: protected.map(|kind| kind.least.demand[Dimension::Memory]).sum(),
            available_kib: capacities.iter().skip(failures as usize).sum(),
        }
    }

    /// The percentage, rounded up so that an overload never reads 100. `None` if no capacity remains.
    pub fn percent(self) -> Option<u64> {
        let needed = u128::try_from(self.needed_kib).ok()? * 100;
        let available = u128::try_from(self.available_kib).ok();
        let available = available.filter(|available| *available > 0)?;
        u64::try_from(needed.div_ceil(available)).ok()
    }
}
