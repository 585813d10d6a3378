//! The plan file fields of a service.

use serde::{Deserialize, Serialize};

use super::super::number::Whole;
use super::{SharedDisk, Takeover};

/// An application that runs on one or more VMs.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Service {
    /// The name of the service.
    pub name: String,
    /// The names of its VMs, or of groups of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vms: Vec<String>,
    /// The number of nodes that must run. Default: one for a guest cluster or a load balancer, otherwise all.
    pub needed: Option<Whole>,
    /// How the service recovers when one of its VMs fails. Default: the VM restarts on another host.
    pub takeover: Option<Takeover>,
    /// Nodes outside of this cluster: in another cluster, or on physical servers. Default: 0.
    pub nodes_elsewhere: Option<Whole>,
    /// The disk that its nodes share. Default: not specified.
    pub shared_disk: Option<SharedDisk>,
    /// Whether monitoring detects that the application hangs while its VM runs. Default: not specified.
    pub monitored: Option<bool>,
    /// The replication interval to another site, in seconds. Up to two intervals may be lost. Default: no replica.
    pub replica_seconds: Option<Whole>,
    /// The cost of one hour of downtime. Default: not specified.
    pub outage_hour: Option<Whole>,
    /// The data that changes on its disks per hour, in GB (10^9 bytes). Default: not specified.
    pub changed_gigabytes_per_hour: Option<Whole>,
    /// The number of its external nodes that are physical servers. Default: not specified.
    pub physical_nodes: Option<Whole>,
    /// Whether its guest cluster has a quorum witness. Default: not specified.
    pub guest_witness: Option<bool>,
    /// Whether it is stateful. Default: not specified.
    pub keeps_data: Option<bool>,
    /// Whether its application is cluster-aware. Default: not specified.
    pub knows_clusters: Option<bool>,
}
