//! The plan file fields for storage, pools and disks.
//!
//! The doc comments are frozen, because they are the descriptions in released schemas. "Left out"
//! introduces the default of a field, and "not told" means not specified.

use serde::{Deserialize, Serialize};

use super::super::number::{Gigabytes, Megabytes, PercentNumber, Whole};
use super::{FailureUnit, Protection, StorageKind, WitnessPlace};

/// The storage that saved states are written to and read from.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Storage {
    /// What disks call this pool where there are several.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub name: Option<String>,
    /// Sequential write throughput of one host in MB/s (10^6 bytes).
    pub write_megabytes_per_second: Option<Megabytes>,
    /// Sequential read throughput of one host in MB/s (10^6 bytes).
    pub read_megabytes_per_second: Option<Megabytes>,
    /// Whether each VM has a volume with a drive letter of its own.
    pub drive_letter_per_vm: Option<bool>,
    /// What holds the disks of the VMs. Left out: not told, so nothing is answered about data.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub kind: Option<StorageKind>,
    /// How data survive the loss of drives and hosts. Left out: what is usual for the kind.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub protection: Option<Protection>,
    /// Drives for data in each host, without those of a cache.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drives_per_host: Option<Whole>,
    /// Size of one drive in GB (10^9 bytes).
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drive_gigabytes: Option<Gigabytes>,
    /// Size of the drives for data in one host, together, in GB (10^9 bytes). Left out: their number times their size.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub raw_gigabytes: Option<Gigabytes>,
    /// Size of the drives of the cache in one host, together, in GB (10^9 bytes).
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub cache_gigabytes: Option<Gigabytes>,
    /// Space for disks of VMs on storage outside the hosts, in GB (10^9 bytes).
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub usable_gigabytes: Option<Gigabytes>,
    /// Share of the space that may be used, in percent. Left out: what is usual for the kind.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub fill_percent: Option<PercentNumber>,
    /// What copies are kept apart by. Left out: hosts.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub copies_apart_by: Option<FailureUnit>,
    /// Where storage outside the hosts stands: what fails together with it. Left out: not told.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub place: Option<WitnessPlace>,
    /// What all VMs together write, in MB/s (10^6 bytes). Left out: 20.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub written_megabytes_per_second: Option<Megabytes>,
    /// The seconds between two updates of replicated disks; 0 means synchronous. The default is 900 on Proxmox VE and 0 elsewhere.
    #[cfg_attr(feature = "schema", schemars(extend("since3" = true)))]
    pub replication_seconds: Option<Whole>,
    /// The effect of deduplication and compression in all pools; 200 is 2:1. Default: 100.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub data_reduction_percent: Option<PercentNumber>,
    /// Whether disks count with their provisioned size, even if their used space is known.
    #[cfg_attr(feature = "schema", schemars(extend("since4" = true)))]
    pub count_provisioned: Option<bool>,
}

/// A pool, a volume or a datastore beside the first one.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Pool {
    /// What disks call it.
    pub name: String,
    /// What holds its disks. Left out: what holds those of the first pool.
    pub kind: Option<StorageKind>,
    /// How data survive the loss of drives and hosts. Left out: what is usual for the kind.
    pub protection: Option<Protection>,
    /// Drives for it in each host that holds it. Left out with the next two fields: it lies on the drives of the first pool, if that is of the same kind.
    pub drives_per_host: Option<Whole>,
    /// Size of one drive in GB (10^9 bytes).
    pub drive_gigabytes: Option<Gigabytes>,
    /// The hosts that hold it. Empty: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hosts: Vec<String>,
    /// Space for disks of VMs on storage outside the hosts, in GB (10^9 bytes).
    pub usable_gigabytes: Option<Gigabytes>,
    /// Share of the space that may be used, in percent. Left out: what is usual for the kind.
    pub fill_percent: Option<PercentNumber>,
    /// What copies are kept apart by. Left out: hosts.
    pub copies_apart_by: Option<FailureUnit>,
    /// Where storage outside the hosts stands: what fails together with it. Left out: not told.
    pub place: Option<WitnessPlace>,
}

/// Disks of a VM that are in one pool.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Disk {
    /// The name of the pool. Left out: the first one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub pool: String,
    /// What they may grow to, in GB (10^9 bytes).
    pub provisioned_gigabytes: Gigabytes,
    /// What they hold now, in GB (10^9 bytes). Left out: all that they may.
    pub used_gigabytes: Option<Gigabytes>,
}
