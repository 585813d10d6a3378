//! The memory that storage services use on each host of a hyperconverged cluster.

use std::collections::BTreeSet;

use crate::base::sorting::inserted;
use crate::model::platform::Fact;
use crate::model::platform::curve::{Curve, interpolate};
use crate::model::{HostGroup, Plan, PlatformId, Power, StorageKind};
use crate::units::{DiskSpace, Memory};

/// The kinds of storage that run services on the hosts.
pub const KINDS: [StorageKind; 5] = [
    StorageKind::Ceph,
    StorageKind::StorageSpacesDirect,
    StorageKind::VsanOriginal,
    StorageKind::VsanExpress,
    StorageKind::Nutanix,
];

const PER_OSD: Fact<Memory> =
    Fact::verified(Memory::from_gib(8), "Proxmox VE administration guide, Ceph: 8 GiB per OSD");

const PER_CACHE_TERABYTE: Fact<Memory> = Fact::verified(
    Memory::from_gib(4),
    "Microsoft, Storage Spaces Direct: 4 GB of memory per TB of cache",
);

/// vSAN's memory on hosts that are smaller than those of [`assumed`].
const VSAN_ON_SMALL_HOSTS: Curve = &[(0, 16 << 10), (256, 16 << 10), (768, 54 << 10)];
const MIN_VSAN_EXPRESS: Memory = Memory::from_gib(32);

/// The memory of a kind of storage on a large host whose drives the plan does not specify.
pub fn assumed(kind: StorageKind) -> Option<Fact<Memory>> {
    let (gib, source) = match kind {
        StorageKind::Ceph => {
            (32, "assumption: four Ceph OSDs of 8 GiB each, at most a quarter of the host")
        }
        StorageKind::StorageSpacesDirect => (
            4,
            "assumption: Storage Spaces Direct with 1 TB of cache, at most a quarter of the host",
        ),
        StorageKind::VsanOriginal => (
            54,
            "fitted to few clusters: vSAN takes 16 GiB on hosts up to 256 GiB and 54 from 768 GiB, at most a quarter of the host",
        ),
        StorageKind::VsanExpress => (
            54,
            "assumption: vSAN ESA takes as much as OSA, but at least 32 GiB, and at most a quarter of the host",
        ),
        StorageKind::Nutanix => (32, "assumption: a Nutanix controller VM of 32 GiB on each host"),
        StorageKind::NotTold
        | StorageKind::External
        | StorageKind::Longhorn
        | StorageKind::Replicated => return None,
    };
    Some(Fact::unverified(Memory::from_gib(gib), source))
}

/// The memory of all storage services on a host, or `None` if it runs none.
pub(super) fn storage_memory(plan: &Plan, host: &HostGroup) -> Option<Fact<Memory>> {
    let kinds = KINDS.into_iter();
    // Proxmox VE replicates only disks on ZFS.
    let has_zfs = plan.platform == PlatformId::Proxmox
        && plan.storage_kinds().any(|kind| kind == StorageKind::Replicated);
    let services = kinds.filter_map(|kind| memory_for_kind(plan, host, kind));
    services.chain(has_zfs.then(|| zfs_cache(host.memory))).reduce(sum)
}

/// The default limit of the ZFS cache on a Proxmox VE node with this much memory.
pub fn zfs_cache(installed: Memory) -> Fact<Memory> {
    Fact::verified(
        Memory::from_mib(installed.kib() / 1024 / 10).min(Memory::from_gib(16)),
        "Proxmox VE administration guide, ZFS: a cache of 10% of memory, at most 16 GiB, on nodes installed with 8.1 or later",
    )
}

/// The memory that is assumed for Ceph on this host, because the plan omits its number of OSDs.
pub fn assumed_for_ceph(plan: &Plan, host: &HostGroup) -> Option<Memory> {
    let is_omitted = drive_counts(plan, host, StorageKind::Ceph).contains(&None);
    let assumed = assumed_for_host(host, StorageKind::Ceph).filter(|_| is_omitted)?;
    Some(assumed.value)
}

/// The memory that Ceph needs on this host, or `None` if it has no OSDs.
pub fn needed_for_ceph(plan: &Plan, host: &HostGroup) -> Option<Memory> {
    memory_for_kind(plan, host, StorageKind::Ceph).map(|needed| needed.value)
}

/// The memory of all pools of one kind on a host.
fn memory_for_kind(plan: &Plan, host: &HostGroup, kind: StorageKind) -> Option<Fact<Memory>> {
    let drives = drive_counts(plan, host, kind);
    if drives.iter().all(|drives| *drives == Some(0)) {
        return None;
    }
    match (kind, plan.storage.cache) {
        (StorageKind::Ceph, _) => {
            let osds: u64 = drives.iter().flatten().map(|osds| u64::from(*osds)).sum();
            let specified = PER_OSD.with(PER_OSD.value.times(osds));
            let omitted = assumed_for_host(host, kind).filter(|_| drives.contains(&None));
            Some(omitted.map_or(specified, |omitted| sum(specified, omitted)))
        }
        (StorageKind::StorageSpacesDirect, Some(cache)) => Some(cache_memory(cache)),
        // The reserve of Azure Local already includes Storage Spaces Direct without a cache.
        (StorageKind::StorageSpacesDirect, None)
            if plan.platform_facts().implied_storage.is_some() =>
        {
            None
        }
        (StorageKind::Nutanix, _) if has_controller_vms(plan, host) => None,
        // The controller VM does not shrink with its host.
        (StorageKind::Nutanix, _) => assumed(kind),
        _ => assumed_for_host(host, kind),
    }
}

/// Whether a name is that of a Nutanix controller VM.
pub fn is_controller(name: &str) -> bool {
    name.starts_with("NTNX-") && name.ends_with("-CVM")
}

/// Whether each host of a group has its controller among the plan's VMs, where it already counts.
pub(super) fn has_controller_vms(plan: &Plan, host: &HostGroup) -> bool {
    let running = plan.vms.iter().filter(|vm| vm.count > 0 && vm.power == Power::Running);
    let controller_hosts =
        running.filter(|vm| is_controller(&vm.name)).flat_map(|vm| &vm.current_hosts);
    let members: BTreeSet<u32> = inserted(controller_hosts.filter_map(|name| host.member(name)));
    !members.is_empty() && members.len() == host.count as usize
}

/// The assumed memory on this host. Small hosts have fewer drives, so it is at most a quarter of the host.
fn assumed_for_host(host: &HostGroup, kind: StorageKind) -> Option<Fact<Memory>> {
    let quarter = Memory::from_mib(host.memory.kib() / 1024 / 4);
    let vsan = interpolate(VSAN_ON_SMALL_HOSTS, host.memory);
    let reduced = match kind {
        StorageKind::VsanOriginal => vsan,
        StorageKind::VsanExpress => vsan.map(|vsan| vsan.max(MIN_VSAN_EXPRESS)),
        _ => None,
    };
    assumed(kind).map(|assumed| assumed.with(reduced.unwrap_or(assumed.value).min(quarter)))
}

/// The number of drives that a host has for each pool of one kind; `None`: not specified.
fn drive_counts(plan: &Plan, host: &HostGroup, kind: StorageKind) -> Vec<Option<u32>> {
    let first = (plan.storage_kind() == kind).then_some(host.drives.or(plan.storage.drives));
    // A pool without drives of its own uses those of the first pool.
    let others = plan.pools.iter().zip(plan.storage_kinds().skip(1));
    let others = others.filter(|(pool, pool_kind)| {
        *pool_kind == kind && (pool.has_drives() || first.is_none()) && pool.is_on(host, None)
    });
    let others = others.map(|(pool, _)| pool.drives);
    first.into_iter().chain(others).collect()
}

/// The host memory that Storage Spaces Direct needs for a cache of this size.
fn cache_memory(cache: DiskSpace) -> Fact<Memory> {
    let gigabytes = cache.bytes() / 1_000_000_000;
    let kib = PER_CACHE_TERABYTE.value.kib() * gigabytes / 1_000;
    PER_CACHE_TERABYTE.with(Memory::from_kib(kib))
}

/// Adds two amounts. The sum has the source of the second.
fn sum(first: Fact<Memory>, second: Fact<Memory>) -> Fact<Memory> {
    Fact {
        verified: first.verified && second.verified,
        ..second.with(second.value.plus(first.value))
    }
}
