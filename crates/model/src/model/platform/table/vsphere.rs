//! VMware vSphere.

use std::time::Duration;

use super::super::curve::Curve;
use super::super::{
    Fact, HostReserve, LicensedCores, MoveTool, OverheadFormula, Platform, StopRule, Streams,
    details, failover, sizes,
};
use super::common::{UNKNOWN, limit, up_to_link};
use crate::model::{QuorumRule, StorageKind};
use crate::units::{BitRate, Memory};

const VMOTION_STOP: Fact<StopRule> = Fact::verified(
    StopRule {
        remaining_fits: Some(Duration::from_millis(500)),
        remaining_pages: None,
        rounds: None,
        sent_times_memory: None,
        slows_guest: true,
    },
    "Broadcom KB 436882: switchover goal 0.5 s; stun during page send slows the guest",
);

const VMOTION_STREAM: Fact<Option<BitRate>> = Fact::verified(
    Some(BitRate::from_gigabits(15)),
    "nielshagoort.com (2021): about 15 Gbit/s per vMotion stream",
);

/// The first point is assumed. `docs/reference/model.md` has the measurements.
pub(super) const SMALL_HOSTS: Curve = &[(0, 1_024), (32, 5_120), (128, 8_192), (192, 11_072)];

pub(super) const VSPHERE: Platform = Platform {
    family: "VMware vSphere",
    move_tool: MoveTool::PowerCli,
    host_reserve: Fact::unverified(
        HostReserve::BasePlusEachGib { base: Memory::from_gib(8), each_gib: Memory::from_mib(15) },
        "fitted to vCenter's effective memory in public RVTools exports",
    ),
    vm_overhead: Fact::verified(
        OverheadFormula::Vsphere65Table,
        "VMware vSphere 6.5 Resource Management, overhead memory on virtual machines",
    ),
    storages: &[StorageKind::VsanOriginal, StorageKind::VsanExpress, StorageKind::Nutanix],
    vcpus_need_processors: Fact::verified(
        true,
        "VMware vSphere 6.7, virtual CPU limitations: no more than the logical cores of the host",
    ),
    anti_affinity_is_hard: Fact::verified(
        true,
        "VMware vSphere Availability 8.0: a VM–VM rule that must be respected stops the failover",
    ),
    quorum: Fact::unverified(
        QuorumRule::NotNeeded,
        "vSphere HA: the remaining hosts elect a master",
    ),
    hosts_per_cluster: limit(
        96,
        "VMware, vSphere 7 Update 1 scalability: 96 hosts (7.0: 64; with vSAN still 64)",
    ),
    vms_per_host: Fact::unverified(Some(1024), "VMware configuration maximums"),
    vms_per_cluster: limit(
        10_000,
        "VMware, vSphere 7 Update 1 scalability: 10,000 VMs (7.0: 6,400)",
    ),
    licensed_cores: Fact::verified(
        LicensedCores { each_processor: 16, in_all: 72 },
        "redresscompliance.com (2026-06): at least 16 cores per CPU and, since April 2025, 72 per order; the 72 are not verified",
    ),
    live_migration: Fact::verified(true, "vMotion"),
    stop_rule: VMOTION_STOP,
    streams: Fact::verified(
        Streams::EachLink,
        "VMware, Networking Best Practices for vSphere vMotion: one adapter saturates up to 100 GbE since 7.0 Update 2",
    ),
    adds_streams: true,
    stream_limit: VMOTION_STREAM,
    stream_ends: up_to_link(
        4_200,
        "assumption: from a quarter of the typical vMotion stream speed up to link speed",
    ),
    concurrent_migrations: Fact::verified(
        8,
        "VMware vSphere 6.7, limits on simultaneous migrations: 8 at 10 GbE, 4 at 1 GbE",
    ),
    concurrent_on_slow_links: Some(4),
    failover: &failover::VSPHERE,
    sizes: &sizes::VSPHERE_7,
    details: &details::VSPHERE,
    ..UNKNOWN
};

pub(super) const VSPHERE_6: Platform = Platform {
    streams: Fact::verified(
        Streams::EachLink,
        "Broadcom KB 323379: one stream for each VMkernel adapter",
    ),
    adds_streams: false,
    storages: &[StorageKind::VsanOriginal, StorageKind::Nutanix],
    hosts_per_cluster: limit(64, "VMware Validated Design: 64 hosts per cluster"),
    vms_per_cluster: limit(8000, "VMware, vCenter Server 6.0 clusters: 64 hosts, 8,000 VMs"),
    sizes: &sizes::UNKNOWN,
    ..VSPHERE
};

pub(super) const VSPHERE_8: Platform = Platform { sizes: &sizes::VSPHERE_8, ..VSPHERE };

pub(super) const VSPHERE_9: Platform = Platform {
    since: 2,
    hosts_per_cluster: Fact::unverified(
        Some(96),
        "assumption: same as vSphere 8 (VMware Cloud Foundation 9 specifies 64 with vSAN)",
    ),
    vms_per_cluster: Fact::unverified(Some(10_000), "assumption: same as vSphere 8"),
    sizes: &sizes::VSPHERE_9,
    ..VSPHERE
};
