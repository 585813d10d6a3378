//! Checks whether quorum and storage survive a failure.

use crate::cluster::{Cluster, HostIndex};
use crate::survival::quorum::Quorum;
use crate::survival::storage::StorageModel;
use crate::survival::{ClusterHealth, Health};

/// The quorum and storage that all VMs of a cluster depend on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuorumAndStorage {
    /// The quorum model.
    pub quorum: Quorum,
    /// The storage model. `None` if the plan specifies no storage type, in which case storage is
    /// not checked.
    pub data: Option<StorageModel>,
}

impl QuorumAndStorage {
    /// Builds both models for a cluster.
    pub fn from_cluster(cluster: &Cluster) -> QuorumAndStorage {
        QuorumAndStorage {
            quorum: Quorum::from_cluster(cluster),
            data: StorageModel::from_cluster(cluster),
        }
    }

    /// The state after any `failures` failures, in the plan's failure order.
    pub fn after(&self, failures: u32) -> ClusterHealth {
        ClusterHealth {
            votes: self.quorum.after(failures),
            data: self.storage_health(|storage| storage.survives(&[], failures)),
        }
    }

    /// The state when these hosts fail simultaneously while others are down.
    pub fn after_failure_of(&self, down: &[HostIndex], failed: &[HostIndex]) -> ClusterHealth {
        ClusterHealth {
            votes: self.quorum.after_failure_of(down, failed),
            data: self.storage_health(|storage| storage.after_failure_of(down, failed)),
        }
    }

    /// The state when exactly one host fails.
    pub fn after_host_failure(&self, host: HostIndex) -> ClusterHealth {
        ClusterHealth {
            votes: if self.quorum.survives_host_failure(host) {
                Health::Kept
            } else {
                Health::Lost
            },
            data: self.storage_health(|storage| storage.after_host_failure(host)),
        }
    }

    /// The state after `failures` failures while these hosts are down. If fewer units remain, all
    /// but the last one fail.
    pub fn survives_capped(&self, down: &[HostIndex], failures: u32) -> ClusterHealth {
        ClusterHealth {
            votes: self.quorum.survives_capped(down, failures),
            data: self.storage_health(|storage| storage.survives(down, failures)),
        }
    }

    /// Whether the cluster keeps running while these hosts are down.
    pub fn is_available_without(&self, down: &[HostIndex]) -> bool {
        self.quorum.has_majority_without(down)
            && self.storage_health(|storage| storage.survives(down, 0)) != Health::Lost
    }

    /// The failures that both quorum and storage survive. `None` if one is lost before any failure.
    pub fn tolerated_failures(&self) -> Option<u32> {
        let storage_tolerance = self.data.as_ref().map(StorageModel::tolerated_failures);
        match (self.quorum.counts_votes(), storage_tolerance) {
            (true, Some(storage_tolerance)) => {
                self.quorum.tolerated_failures().zip(storage_tolerance).map(|(a, b)| a.min(b))
            }
            (true, None) => self.quorum.tolerated_failures(),
            (false, Some(storage_tolerance)) => storage_tolerance,
            (false, None) => Some(u32::MAX),
        }
    }

    /// Applies `check` to the storage. Unspecified storage counts as available.
    fn storage_health(&self, check: impl Fn(&StorageModel) -> Health) -> Health {
        self.data.as_ref().map_or(Health::Kept, check)
    }
}
