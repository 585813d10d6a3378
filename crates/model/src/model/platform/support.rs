//! What each platform supports with GPUs, and in two rooms.
//!
//! The verdict checks these facts. A verified limit fails a check, and an unverified fact leaves it unconfirmed.

use super::{Fact, PlatformId};
use crate::model::{StorageKind, VmGroup};

/// What a platform does with a VM that has a GPU or a GPU partition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct GpuSupport {
    /// Whether HA restarts it on another host that has a free one.
    pub restart: Fact<bool>,
    /// Whether it can migrate live. Otherwise it moves by a restart.
    pub live_migration: Fact<bool>,
}

/// Whether one cluster can span two rooms with a type of storage.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RoomSupport {
    /// Why it cannot, and what to do instead. `None` if it can.
    pub obstacle: Option<Fact<&'static str>>,
    /// The most hosts in each room, if that is less than half of the cluster's limit.
    pub hosts_per_room: Option<Fact<u32>>,
}

const NO_SOURCE: &str = "no source found";
const WINDOWS_GPUS: &str =
    "Microsoft, GPU partitioning: clustering and live migration need Windows Server 2025";
const XAPI_GPUS: &str = "xapi, agility.ml: a VM with a vGPU is not agile, so HA cannot protect it";
const VGPU_VMOTION: &str = "VMware, vMotion of vGPU virtual machines: from vSphere 6.7 Update 1";

impl PlatformId {
    /// What it does with VMs that have a GPU.
    pub fn gpu_support(self) -> GpuSupport {
        use PlatformId::*;
        let (restart, live_migration) = match self {
            HyperV2008 | HyperV2008R2 | HyperV2012 | HyperV2012R2 | HyperV2016 | HyperV2019
            | HyperV2022 => {
                (Fact::verified(false, WINDOWS_GPUS), Fact::verified(false, WINDOWS_GPUS))
            }
            HyperV2025 => (Fact::verified(true, WINDOWS_GPUS), Fact::verified(true, WINDOWS_GPUS)),
            AzureLocal => (
                Fact::verified(
                    true,
                    "Microsoft, GPU partitioning: VMs restart where GPU resources are available",
                ),
                Fact::unverified(true, "assumption: as Windows Server 2025 (not on 22H2 and 23H2)"),
            ),
            Vsphere6 => (Fact::unverified(true, NO_SOURCE), Fact::verified(true, VGPU_VMOTION)),
            Vsphere7 | Vsphere8 | Vsphere9 => (
                Fact::verified(
                    true,
                    "VMware, vSphere 7 Virtual Machine Administration: with Dynamic DirectPath I/O or a vGPU, a VM starts on any host with a free device",
                ),
                Fact::verified(true, VGPU_VMOTION),
            ),
            XenServer8 => (
                Fact::verified(false, XAPI_GPUS),
                Fact::unverified(true, "assumption: an NVIDIA vGPU"),
            ),
            XcpNg => (
                Fact::verified(false, XAPI_GPUS),
                Fact::unverified(false, "assumption: a GPU that is passed through"),
            ),
            Proxmox => (
                Fact::verified(
                    true,
                    "Proxmox VE administration guide, resource mapping: HA uses the mapped device of each node",
                ),
                Fact::verified(
                    false,
                    "Proxmox VE API, PCI mappings: live-migration-capable is experimental, and off by default",
                ),
            ),
            NutanixAhv => (
                Fact::verified(
                    true,
                    "Nutanix, GPU pass-through for guest VMs: a VM starts on any host that has its GPUs",
                ),
                Fact::unverified(true, "assumption: an NVIDIA vGPU"),
            ),
            KvmPacemaker | KubeVirt | CloudStack | OpenStack | Ovirt | KvmOther | Ganeti => (
                Fact::unverified(true, NO_SOURCE),
                Fact::unverified(false, "assumption: a GPU that is passed through"),
            ),
        };
        GpuSupport { restart, live_migration }
    }

    /// Whether a cluster with this storage can span two rooms.
    pub fn room_support(self, storage: StorageKind) -> RoomSupport {
        let limited = |hosts| RoomSupport { obstacle: None, hosts_per_room: Some(hosts) };
        let impossible = |action, source| RoomSupport {
            obstacle: Some(Fact::verified(action, source)),
            hosts_per_room: None,
        };
        match (storage, self) {
            (StorageKind::Nutanix, _) => impossible(
                "Use one cluster in each room, and pair them with Metro Availability.",
                "Nutanix, Metro Availability: it replicates between two clusters",
            ),
            (StorageKind::StorageSpacesDirect, PlatformId::AzureLocal) => limited(Fact::verified(
                4,
                "Microsoft, requirements for rack-aware clusters: four machines in each zone",
            )),
            (StorageKind::StorageSpacesDirect, PlatformId::HyperV2025) => {
                limited(Fact::unverified(5, "assumption for a campus cluster"))
            }
            (StorageKind::StorageSpacesDirect, _) => impossible(
                "Choose Windows Server 2025, Azure Local or external storage.",
                "Microsoft's announcement of campus clusters: they need Windows Server 2025",
            ),
            (StorageKind::External, PlatformId::AzureLocal) => limited(Fact::verified(
                8,
                "Microsoft's ODIN sizer: 8 + 8 machines on mirrored SANs, as a preview",
            )),
            _ => RoomSupport { obstacle: None, hosts_per_room: None },
        }
    }

    /// What HA needs to restart the VMs of a room whose management controllers are lost with it. `None` if it
    /// needs nothing, or if that is unknown.
    pub fn room_fencing(self) -> Fact<Option<&'static str>> {
        use PlatformId::*;
        let built_in = |source| Fact::verified(None, source);
        match self {
            KvmPacemaker => Fact::verified(
                Some("watchdog fencing"),
                "Pacemaker, Clusters from Scratch: a fence device must not share its node's power",
            ),
            Ovirt => Fact::verified(
                Some("a storage lease for each VM"),
                "Red Hat Virtualization, Disaster Recovery Guide: active-active clusters",
            ),
            KubeVirt | CloudStack | OpenStack | KvmOther | Ganeti => {
                Fact::unverified(None, NO_SOURCE)
            }
            Proxmox => built_in("Proxmox ha-manager: a node without quorum resets by its watchdog"),
            XenServer8 | XcpNg => {
                built_in("XenServer xhad.conf: a watchdog resets an isolated host")
            }
            Vsphere6 | Vsphere7 | Vsphere8 | Vsphere9 => {
                built_in("vSphere HA deep dive: datastore locks keep a VM from running twice")
            }
            NutanixAhv => built_in("a cluster stays in one room"),
            HyperV2008 | HyperV2008R2 | HyperV2012 | HyperV2012R2 | HyperV2016 | HyperV2019
            | HyperV2022 | HyperV2025 | AzureLocal => {
                built_in("Microsoft, cluster quorum: nodes without a majority stop their roles")
            }
        }
    }
}

impl VmGroup {
    /// Whether a move shuts it down on this platform.
    pub fn moves_by_restart(&self, platform: PlatformId) -> bool {
        self.restarts_to_move || self.gpu_parts > 0 && !platform.gpu_support().live_migration.value
    }
}
