//! The plan file fields for storage, pools and disks.

use serde::{Deserialize, Serialize};

use super::super::number::{Gigabytes, Megabytes, PercentNumber, Whole};
use super::{FailureUnit, Protection, StorageKind, WitnessPlace};

/// The first storage pool, and the throughput for saved states.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Storage {
    /// The name by which disks refer to this pool.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub name: Option<String>,
    /// Sequential write throughput of one host in MB/s (10^6 bytes). Default: the platform's value.
    pub write_megabytes_per_second: Option<Megabytes>,
    /// Sequential read throughput of one host in MB/s (10^6 bytes). Default: the platform's value.
    pub read_megabytes_per_second: Option<Megabytes>,
    /// Whether each VM has a volume with a drive letter of its own. There are 21 letters.
    pub drive_letter_per_vm: Option<bool>,
    /// The storage type; `external` is a SAN or NAS. Default: `nutanix` on Nutanix AHV, and `storage-spaces-direct`
    /// on Azure Local unless `quorum` is `dynamic`. Elsewhere, shared storage is assumed.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub kind: Option<StorageKind>,
    /// The redundancy scheme. `four-copies` keeps two in each of two fault domains. Default: the storage type's.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub protection: Option<Protection>,
    /// The number of data drives in each host, excluding cache drives.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drives_per_host: Option<Whole>,
    /// Size of one drive in GB (10^9 bytes).
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub drive_gigabytes: Option<Gigabytes>,
    /// The total size of one host's data drives, in GB (10^9 bytes). Without a drive size, a Storage Spaces Direct
    /// reserve drive is this divided by `drivesPerHost`, or by 4. Default: their number times their size.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub raw_gigabytes: Option<Gigabytes>,
    /// The total size of one host's cache drives, in GB (10^9 bytes). Storage Spaces Direct reserves 4 GiB of memory
    /// per TB, and assumes 1 TB by default.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub cache_gigabytes: Option<Gigabytes>,
    /// The space for VM disks on external storage, in GB (10^9 bytes).
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub usable_gigabytes: Option<Gigabytes>,
    /// Share of the space that may be used, in percent. Default: the storage type's.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub fill_percent: Option<PercentNumber>,
    /// The failure unit across which copies are spread. Default: hosts.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub copies_apart_by: Option<FailureUnit>,
    /// The location of external storage, with which it fails. Default: not specified.
    #[cfg_attr(feature = "schema", schemars(extend("since2" = true)))]
    pub place: Option<WitnessPlace>,
    /// The total write rate of all VMs, in MB/s (10^6 bytes). A returning host must resynchronize these writes.
    /// Default: 20.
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
    /// The space that the disks of the VMs use, plus the free space of the shared datastores, in GB (10^9 bytes). It
    /// limits the headroom and new VMs. Default: not checked.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    pub space_gigabytes: Option<Gigabytes>,
    /// The number of hosts whose drives provide `spaceGigabytes`. The space changes in proportion to the hosts.
    /// Default: it does not depend on the hosts.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    pub space_hosts: Option<Whole>,
    /// The volumes that lack a part of their redundancy. They leave the storage check unconfirmed.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub degraded_volumes: Vec<String>,
    /// The datastores that other clusters mount too, each as `ID:GB` with the space that this cluster's VMs use there.
    /// `:some` follows if not all hosts mount it. A merge needs no new space for disks that the target reaches.
    #[cfg_attr(feature = "schema", schemars(extend("since7" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub space_by_datastore: Vec<String>,
    /// Whether a Ceph monitor runs outside the hosts, in a third location. Unless hosts specify their monitors, each
    /// site is then assumed to have two. Default: no.
    #[cfg_attr(feature = "schema", schemars(extend("since10" = true)))]
    pub tie_breaker: Option<bool>,
    /// Whether external storage without a `place` is mirrored between two sites or fault domains. Its tie-breaker is at
    /// `policy.witnessPlace`. Default: no.
    #[cfg_attr(feature = "schema", schemars(extend("since11" = true)))]
    pub mirrored: Option<bool>,
    /// Whether Storage Spaces Direct keeps the space to rebuild the failed hosts, beyond its reserve drives. Default: no.
    #[cfg_attr(feature = "schema", schemars(extend("since11" = true)))]
    pub host_rebuild_space: Option<bool>,
}

/// An additional pool, volume or datastore.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Pool {
    /// The name by which disks refer to this pool.
    pub name: String,
    /// The storage type. Default: that of the first pool.
    pub kind: Option<StorageKind>,
    /// The redundancy scheme. Default: the storage type's.
    pub protection: Option<Protection>,
    /// The number of its drives in each host. Without this, `driveGigabytes` and `hosts`, it shares the drives of a
    /// first pool of the same type.
    pub drives_per_host: Option<Whole>,
    /// Size of one drive in GB (10^9 bytes).
    pub drive_gigabytes: Option<Gigabytes>,
    /// The hosts that store its data. Empty: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hosts: Vec<String>,
    /// The space for VM disks on external storage, in GB (10^9 bytes).
    pub usable_gigabytes: Option<Gigabytes>,
    /// Share of the space that may be used, in percent. Default: the storage type's.
    pub fill_percent: Option<PercentNumber>,
    /// The failure unit across which copies are spread. Default: hosts.
    pub copies_apart_by: Option<FailureUnit>,
    /// The location of external storage, with which it fails. Default: not specified.
    pub place: Option<WitnessPlace>,
}

/// Disks of a VM that are in one pool.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Disk {
    /// The name of the pool. Default: the first one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub pool: String,
    /// The provisioned size, in GB (10^9 bytes).
    pub provisioned_gigabytes: Gigabytes,
    /// The used space, in GB (10^9 bytes). Default: the provisioned size.
    pub used_gigabytes: Option<Gigabytes>,
}

/// The objects that a VM needs and that some hosts lack.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AccessLimits {
    /// Port groups and virtual switches.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub networks: Vec<String>,
    /// The datastores of its disks.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub datastores: Vec<String>,
    /// The datastores of its attached ISO images.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub images: Vec<String>,
    /// Passthrough devices.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub devices: Vec<String>,
}
