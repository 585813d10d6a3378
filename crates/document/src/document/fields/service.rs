//! The plan file fields of a service.
//!
//! The doc comments are frozen, because they are the descriptions in released schemas. "Left out"
//! introduces the default of a field, and "not told" means not specified.

use serde::{Deserialize, Serialize};

use super::super::number::Whole;
use super::{SharedDisk, Takeover};

/// An application that people use.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Service {
    /// What people call it.
    pub name: String,
    /// The names of its VMs, or of groups of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vms: Vec<String>,
    /// How many of its nodes must run for it to answer. Left out: one of a guest cluster or behind a load balancer, else all.
    pub needed: Option<Whole>,
    /// What goes on when one of its VMs does not. Left out: the VM restarts on another host.
    pub takeover: Option<Takeover>,
    /// Nodes outside of this cluster: in another cluster, or on physical servers. Left out: 0.
    pub nodes_elsewhere: Option<Whole>,
    /// The disk that its nodes share. Left out: not told.
    pub shared_disk: Option<SharedDisk>,
    /// Whether somebody notices when the application hangs while its VM runs. Left out: not told.
    pub monitored: Option<bool>,
    /// How often changes are sent to a replica in another place, in seconds. Left out: there is none.
    pub replica_seconds: Option<Whole>,
    /// What an hour without it costs. Left out: not told.
    pub outage_hour: Option<Whole>,
    /// What changes on its disks in an hour, in GB (10^9 bytes). Left out: not told.
    pub changed_gigabytes_per_hour: Option<Whole>,
    /// Those of its nodes outside of this cluster that are physical servers. Left out: not told.
    pub physical_nodes: Option<Whole>,
    /// Whether a witness votes beside the nodes of its cluster of guests. Left out: not told.
    pub guest_witness: Option<bool>,
    /// Whether it keeps data of its own. Left out: not told.
    pub keeps_data: Option<bool>,
    /// Whether its application can run in a cluster of guests. Left out: not told.
    pub knows_clusters: Option<bool>,
}
