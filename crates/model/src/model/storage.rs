//! The storage for VM disks and saved states.
//!
//! [`SharedStorage`] is the first pool, and in most clusters the only one. Each additional one is a [`Pool`].

use serde::{Deserialize, Serialize};

use super::{FailureUnit, HostGroup, WitnessPlace};
use crate::units::{ByteRate, DiskSpace, Percent};

/// The cluster-wide storage settings and the first pool. A field that is `None` takes its default.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct SharedStorage {
    /// The name of the first pool.
    pub name: Option<String>,
    /// Sequential write throughput of one host.
    pub write: Option<ByteRate>,
    /// Sequential read throughput of one host.
    pub read: Option<ByteRate>,
    /// Whether each VM has a dedicated volume with a drive letter, instead of shared volumes or
    /// mount points.
    pub drive_letter_per_vm: Option<bool>,
    /// The storage type.
    pub kind: Option<StorageKind>,
    /// The data protection scheme.
    pub protection: Option<Protection>,
    /// The number of data drives per host, excluding cache drives.
    pub drives: Option<u32>,
    /// The size of one drive.
    pub drive_size: Option<DiskSpace>,
    /// The total capacity of a host's data drives, if their number and size are unspecified.
    pub raw: Option<DiskSpace>,
    /// The total capacity of a host's cache drives.
    pub cache: Option<DiskSpace>,
    /// The usable capacity of external storage.
    pub usable: Option<DiskSpace>,
    /// Share of the space that may be used.
    pub fill: Option<Percent>,
    /// The failure unit that separates copies.
    pub apart: Option<FailureUnit>,
    /// The location of external storage; `None`: not specified.
    pub place: Option<WitnessPlace>,
    /// The total write rate of all VMs.
    pub written: Option<ByteRate>,
    /// The seconds between two updates of replicated disks. Zero means synchronous replication.
    pub replication_seconds: Option<u32>,
    /// The size of the data relative to its size after deduplication and compression. 200% is 2:1.
    pub data_reduction: Option<Percent>,
    /// Whether disks count with their provisioned size, even if their used space is known.
    pub count_provisioned: Option<bool>,
    /// The space that the disks of the VMs use, plus the free space of the shared datastores.
    pub space: Option<DiskSpace>,
    /// The number of hosts whose drives provide `space`; `None`: it does not depend on the hosts.
    pub space_hosts: Option<u32>,
    /// The space used on datastores that other clusters mount. `Plan::shared_datastores` reads it.
    pub space_by_datastore: Vec<String>,
    /// The names of the volumes that lack a part of their redundancy.
    pub degraded_volumes: Vec<String>,
    /// Whether a Ceph monitor runs outside the hosts, in a location that does not fail with them.
    pub tie_breaker: Option<bool>,
    /// Whether external storage without a location is mirrored between two sites or fault domains. Its
    /// tie-breaker is where the witness is.
    pub mirrored: Option<bool>,
    /// Whether Storage Spaces Direct keeps the space to rebuild failed hosts, beyond its reserve drives.
    pub host_rebuild_space: Option<bool>,
}

/// A pool, volume or datastore other than the first. A field that is `None` takes its default.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Pool {
    /// The name by which disks and reports refer to the pool.
    pub name: String,
    /// The storage type. `None` selects that of the first pool.
    pub kind: Option<StorageKind>,
    /// The data protection scheme.
    pub protection: Option<Protection>,
    /// The number of data drives per member host.
    pub drives: Option<u32>,
    /// The size of one drive.
    pub drive_size: Option<DiskSpace>,
    /// The member hosts. Empty means all hosts.
    pub hosts: Vec<String>,
    /// The usable capacity of external storage.
    pub usable: Option<DiskSpace>,
    /// Share of the space that may be used.
    pub fill: Option<Percent>,
    /// The failure unit that separates copies.
    pub apart: Option<FailureUnit>,
    /// The location of external storage; `None`: not specified.
    pub place: Option<WitnessPlace>,
}

/// Disks of a VM that are in one pool.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Disk {
    /// The name of the pool. Empty means the first pool.
    pub pool: String,
    /// The provisioned size.
    pub size: DiskSpace,
    /// The used space. `None` counts as the provisioned size.
    pub used: Option<DiskSpace>,
}

impl SharedStorage {
    /// Returns the settings of the first pool as a [`Pool`].
    pub fn first_pool(&self) -> Pool {
        Pool {
            name: self.name.clone().unwrap_or_default(),
            kind: self.kind,
            protection: self.protection,
            drives: self.drives,
            drive_size: self.drive_size,
            hosts: Vec::new(),
            usable: self.usable,
            fill: self.fill,
            apart: self.apart,
            place: self.place.clone(),
        }
    }
}

impl Pool {
    /// Whether the pool specifies its own drives. If not, it shares those of a first pool of the same type.
    pub fn has_drives(&self) -> bool {
        self.drives.is_some() || self.drive_size.is_some() || !self.hosts.is_empty()
    }

    /// Whether a member of a host group, counted from 0, belongs to the pool. With `None`, whether any member does.
    pub fn is_on(&self, group: &HostGroup, member: Option<u32>) -> bool {
        let mut members = self.hosts.iter().filter_map(|name| group.member(name));
        self.hosts.is_empty()
            || members.any(|pool_member| member.is_none_or(|member| member == pool_member))
    }
}

/// The storage type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum StorageKind {
    /// Not specified.
    #[default]
    NotTold,
    /// A SAN or a NAS outside the hosts.
    External,
    /// Storage Spaces Direct, on the drives of the hosts.
    StorageSpacesDirect,
    /// vSAN Original Storage Architecture (OSA).
    VsanOriginal,
    /// vSAN Express Storage Architecture (ESA).
    VsanExpress,
    /// Ceph on the hosts of the cluster.
    Ceph,
    /// The distributed storage of Nutanix.
    Nutanix,
    /// Longhorn, which Harvester includes.
    Longhorn,
    /// Local disks that are replicated to other hosts.
    Replicated,
}

/// The data protection scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Protection {
    /// Two copies.
    TwoCopies,
    /// Three copies.
    ThreeCopies,
    /// Four copies, two in each of two fault domains.
    FourCopies,
    /// Erasure coding that tolerates one missing fragment.
    SingleParity,
    /// Erasure coding that tolerates two missing fragments.
    DualParity,
    /// A mirror across two servers, with another mirror inside each.
    NestedMirror,
    /// A mirror across two servers, with mirror-accelerated parity inside each.
    NestedParity,
}

impl StorageKind {
    /// Whether the data is stored on the hosts' drives.
    pub fn is_on_hosts(self) -> bool {
        !matches!(self, StorageKind::NotTold | StorageKind::External)
    }

    /// Whether the storage has its own witness between two data locations.
    pub fn has_witness(self) -> bool {
        matches!(self, StorageKind::VsanOriginal | StorageKind::VsanExpress | StorageKind::Nutanix)
    }
}
