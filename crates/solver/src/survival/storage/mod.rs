//! Checks whether storage stays available when hosts fail, and whether it can rebuild.
//!
//! Each piece (copy or fragment) of the data is on a separate host or fault domain. A failure costs
//! one piece per location, and the protection scheme tolerates some missing pieces
//! ([`mod@scheme`]). Between sequential failures, missing pieces are rebuilt if enough locations
//! and space remain ([`mod@space`]).
//!
//! The model assumes that pieces are spread over all hosts of a pool, so for any set of hosts some
//! data has a piece on each.
//!
//! A VM needs every pool that contains one of its disks, so storage is as safe as the worst pool in
//! use ([`mod@pool`]).
//!
//! Invariant: a pool that no VM needs is left out when the health of the pools is combined.

mod absent;
mod majority;
mod order;
mod pool;
pub mod scheme;
mod space;
mod unit_kinds;

use headroom_model::units::DiskSpace;

use crate::cluster::{Cluster, HostIndex};
use crate::survival::Health;
pub use pool::Pool;
pub use scheme::Scheme;

/// The storage model of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StorageModel {
    /// The pools with a known storage type, in plan order. At least one is in use by VMs.
    pub pools: Vec<Pool>,
}

impl StorageModel {
    /// The storage of a cluster, or `None` if the plan does not specify it.
    pub fn from_cluster(cluster: &Cluster) -> Option<StorageModel> {
        let storage = cluster.storage.iter();
        let mut pools: Vec<Pool> = storage.map(|storage| Pool::new(cluster, storage)).collect();
        let sharing_drives = pools.iter().filter(|pool| pool.storage.shares_drives);
        let sharing_drives: Vec<Pool> = sharing_drives.cloned().collect();
        for pool in pools.iter_mut().filter(|pool| pool.storage.shares_drives) {
            let others =
                sharing_drives.iter().filter(|other| other.storage.name != pool.storage.name);
            pool.sibling_pools = others.cloned().collect();
        }
        for pool in &mut pools {
            pool.exceeded_capacity =
                pool.max_capacity().filter(|capacity| pool.storage.written > *capacity);
        }
        let model = StorageModel { pools };
        let is_in_use = model.pools_in_use().next().is_some();
        is_in_use.then_some(model)
    }

    /// The pools that VMs need.
    fn pools_in_use(&self) -> impl Iterator<Item = &Pool> {
        self.pools.iter().filter(|pool| pool.storage.is_needed)
    }

    fn worst_health(&self, check: impl Fn(&Pool) -> Health) -> Health {
        self.pools_in_use().map(check).max().unwrap_or(Health::Kept)
    }

    /// Whether storage stays available when these hosts fail simultaneously while others are down.
    pub fn after_failure_of(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        self.worst_health(|pool| pool.after_failure_of(down, failed))
    }

    /// Whether storage stays available when exactly one host fails.
    pub fn after_host_failure(&self, host: HostIndex) -> Health {
        self.worst_health(|pool| pool.after_host_failure(host))
    }

    /// Whether storage survives every set of `failures` failures while these hosts are down.
    pub fn survives(&self, down: &[HostIndex], failures: u32) -> Health {
        self.worst_health(|pool| pool.survives(down, failures))
    }

    /// The failures tolerated in the plan's failure order. `None` if some data is unavailable
    /// before any failure.
    pub fn tolerated_failures(&self) -> Option<u32> {
        self.pools_in_use().map(Pool::tolerated_failures).min().flatten()
    }

    /// Whether storage fails only for lack of a Ceph monitor quorum, after `failures` failures
    /// while these hosts are down.
    pub fn lacks_monitors(&self, down: &[HostIndex], failures: u32) -> bool {
        let is_lost = |pool: &&Pool| pool.survives(down, failures) != Health::Kept;
        let mut lost = self.pools_in_use().filter(is_lost).peekable();
        lost.peek().is_some() && lost.all(|pool| pool.lacks_monitors(down, failures))
    }

    /// The first pool in use whose data exceeds its maximum capacity, with that capacity.
    pub fn overfull_pool(&self) -> Option<(&Pool, DiskSpace)> {
        self.pools_in_use().find_map(|pool| Some((pool, pool.exceeded_capacity?)))
    }

    /// The first pool in use whose storage type the platform does not support.
    pub fn unsupported_pool(&self) -> Option<&Pool> {
        self.pools_in_use().find(|pool| pool.storage.is_foreign)
    }

    /// The pool that tolerates the fewest failures. The first one wins ties.
    pub fn limiting_pool(&self) -> Option<&Pool> {
        let tolerated = self.tolerated_failures();
        self.weakest(tolerated.map_or(0, |tolerated| tolerated.saturating_add(1)))
    }

    /// The pool with the worst health after `failures` failures. The first one wins ties.
    pub fn weakest(&self, failures: u32) -> Option<&Pool> {
        let worst = self.survives(&[], failures);
        self.pools_in_use().find(|pool| pool.survives(&[], failures) == worst)
    }
}
