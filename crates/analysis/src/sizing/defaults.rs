//! The margins and vendor minimums of a sizing, with their sources.

use headroom_model::model::{Plan, PlatformId, StorageKind, VmGroup};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{CpuRatio, DiskSpace, Memory, Percent};

use super::exclude::RESOURCE_BRIDGE;
use super::rooms::has_rooms;
use crate::capacity::cores::CPU_LOAD_TARGET;

/// A default and its source.
pub(super) type Sourced<T> = (T, &'static str);

pub(super) const MEMORY_TARGET: Sourced<Percent> = (Percent::new(90), "Microsoft's ODIN sizer");
pub(super) const CPU_TARGET: Sourced<Percent> = (CPU_LOAD_TARGET, "kubev2v's migration planner");
pub(super) const VCPUS_PER_CORE: Sourced<CpuRatio> =
    (CpuRatio::new(4), "Microsoft's ODIN sizer and Azure Migrate");

/// The number of Ceph OSDs that the default host reserve assumes, too.
const ASSUMED_OSDS: u32 = 4;

/// The cores of a host that its hypervisor and storage services need.
pub(super) fn reserved_cores(plan: &Plan, cores: u32) -> Sourced<u32> {
    let tenth = cores.div_ceil(10);
    let (reserved, source) = match plan.storage_kind() {
        StorageKind::StorageSpacesDirect => {
            (tenth.max(2), "Microsoft's ODIN sizer: 10%, at least 2")
        }
        StorageKind::VsanOriginal | StorageKind::VsanExpress => {
            (tenth, "Assumption: 10% for vSAN, as in the Presizion sizer")
        }
        StorageKind::Nutanix => (4, "Nutanix Sizer wiki: the controller VM"),
        StorageKind::Ceph => (
            plan.storage.drives.unwrap_or(ASSUMED_OSDS).saturating_add(2),
            "Proxmox VE guide: 1 per Ceph OSD, monitor and manager",
        ),
        _ if plan.platform == PlatformId::AzureLocal => (tenth, "Microsoft's ODIN sizer: 10%"),
        _ => (0, "Assumption: none without storage services"),
    };
    if reserved > cores / 2 {
        return (cores / 2, "Assumption: storage services get at most half the cores");
    }
    (reserved, source)
}

/// The fewest hosts that the vendor recommends, where the checks would accept fewer.
pub(super) fn min_hosts(plan: &Plan) -> Option<Sourced<u32>> {
    let has_ha = EffectivePolicy::from_plan(plan).tolerate.value > 0;
    let source = match (plan.storage_kind(), plan.platform) {
        // Two rooms have a witness anyway.
        (StorageKind::VsanOriginal | StorageKind::VsanExpress, _) if has_rooms(plan) => {
            return None;
        }
        (StorageKind::Nutanix, _) => "Nutanix supports two hosts only on selected models",
        (StorageKind::VsanOriginal | StorageKind::VsanExpress, _) => {
            "vSAN needs a witness appliance with two hosts"
        }
        (_, PlatformId::XcpNg) if has_ha => "XCP-ng strongly recommends three hosts for HA",
        (_, PlatformId::XenServer8) if has_ha => {
            "Assumption: three hosts for HA, as XCP-ng recommends"
        }
        _ => return None,
    };
    Some((3, source))
}

/// The management VM of an Azure Local cluster, with its infrastructure volumes. It has twice its memory,
/// because an update runs two. Source: Microsoft's ODIN sizer.
pub(super) fn resource_bridge(has_disks: bool) -> VmGroup {
    VmGroup {
        disk: has_disks.then_some(DiskSpace::from_gigabytes(276)),
        ..VmGroup::new(RESOURCE_BRIDGE, Memory::from_gib(16), 4)
    }
}
