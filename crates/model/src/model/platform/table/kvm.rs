//! Platforms based on KVM: Proxmox VE, Pacemaker and other managers, Nutanix AHV and Ganeti.

use std::time::Duration;

use super::super::ASSUMED_OTHER_PODS;
use super::super::curve::Curve;
use super::super::{
    Fact, HostReserve, LimitSteps, LiveOverhead, MigrationLoop, MoveTool, OverheadFormula,
    Platform, RaiseCondition, RisingLimit, SavedState, StopRule, Streams, Tunnel, details,
    failover, sizes,
};
use super::common::{QUICK_MIGRATION_OVERHEAD, UNKNOWN, limit, per_core_licensing, up_to_link};
use crate::model::{QuorumRule, StorageKind, Witness};
use crate::units::{BitRate, ByteRate, Memory};

const COROSYNC: Fact<QuorumRule> = Fact::verified(
    QuorumRule::Majority,
    "Corosync, votequorum(5): more than half of the expected votes, or one with two_node",
);

const QEMU_STOP: Fact<StopRule> = Fact::verified(
    StopRule {
        remaining_fits: Some(Duration::from_millis(300)),
        remaining_pages: None,
        rounds: None,
        sent_times_memory: None,
        slows_guest: false,
    },
    "QEMU 10.2.2, migration/options.c: downtime limit 300 ms",
);

const PROXMOX_STOP: Fact<StopRule> = Fact::verified(
    StopRule {
        remaining_fits: Some(Duration::from_millis(100)),
        remaining_pages: None,
        rounds: None,
        sent_times_memory: None,
        slows_guest: true,
    },
    "Proxmox migration task logs: downtime limit 100 ms; qemu-server, QemuMigrate/Helpers.pm: auto-converge is on",
);

const QEMU_LIVE_OVERHEAD: Fact<LiveOverhead> = Fact::verified(
    LiveOverhead { setup: Duration::from_millis(1), resume: Duration::from_millis(3) },
    "measured, QEMU 7.2: setup 1 ms, 1.5 to 3.2 ms from the last byte to resume",
);

/// Tasks take longer than their copy: 18 s for a 9 s copy, 40 s for 34 s, and 7 s for 1 s. One lab (2026) saw 10 to
/// 14 s for a copy of under 1 s.
const PROXMOX_LIVE_OVERHEAD: Fact<LiveOverhead> = Fact::verified(
    LiveOverhead { setup: Duration::from_secs(7), ..QEMU_LIVE_OVERHEAD.value },
    "Proxmox migration task logs: a task takes 4 to 13 s longer than its copy",
);

const PROXMOX_RISING_LIMIT: Fact<Option<RisingLimit>> = Fact::verified(
    Some(RisingLimit { steps: LimitSteps::Doubled, each: RaiseCondition::Passes(6) }),
    "Proxmox qemu-server, PVE/QemuMigrate.pm: the limit doubles after the remaining memory has grown six times",
);

const QEMU_LOOP: Fact<MigrationLoop> = Fact::verified(
    MigrationLoop::Windows,
    "QEMU 10.2.2, migration/migration.c: pending memory is checked after each time slice",
);

const ONE_STREAM: Fact<Streams> = Fact::verified(
    Streams::Fixed(1),
    "QEMU 10.2.2, migration/options.c: several channels (multifd) are off by default",
);

const QEMU_SAVED_STATE: Fact<SavedState> = Fact::verified(
    SavedState::InUse,
    "measured, QEMU 7.2: the state file contains only touched memory",
);

const QEMU_QUICK_OVERHEAD: Fact<Duration> = Fact::verified(
    QUICK_MIGRATION_OVERHEAD,
    "measured, QEMU 7.2: 31 to 61 ms in addition to writing and reading",
);

/// The values that the KVM platforms share.
const KVM: Platform = Platform {
    family: "KVM",
    anti_affinity_is_hard: Fact::unverified(true, "a colocation constraint of score -INFINITY"),
    quorum: COROSYNC,
    witnesses: &[Witness::QuorumDevice],
    storages: &[StorageKind::Ceph],
    live_migration: Fact::verified(true, "QEMU"),
    stop_rule: QEMU_STOP,
    migration_loop: QEMU_LOOP,
    streams: ONE_STREAM,
    stream_ends: up_to_link(
        1_500,
        "QEMU on 10 GbE: 190 to 425 MB/s per connection in OpenStack, and up to link speed with multifd",
    ),
    concurrent_migrations: Fact::verified(
        2,
        "oVirt engine.log: 2 incoming and 2 outgoing per host",
    ),
    live_fixed: QEMU_LIVE_OVERHEAD,
    longest_fixed: Fact::unverified(
        LiveOverhead { resume: Duration::from_millis(400), ..UNKNOWN.longest_fixed.value },
        "assumption: OpenStack has 7 to 8 s of overhead per VM, and benchmarks exceeded QEMU's downtime limit by up to 400 ms",
    ),
    downtime_per_tib: Fact::verified(
        UNKNOWN.downtime_per_tib.value,
        "60 ms per TiB, from Juan Quintela's migrations of 1 and 4 TB (qemu-devel, August 2022)",
    ),
    saved_state: QEMU_SAVED_STATE,
    quick_fixed: QEMU_QUICK_OVERHEAD,
    failover: &failover::PACEMAKER,
    details: &details::PACEMAKER,
    ..UNKNOWN
};

const SSH_THROUGHPUT_SOURCE: &str = "Proxmox migration task logs on 10 GbE: 374 to 846 MB/s, mostly through SSH, which is the default";

pub(super) const PROXMOX: Platform = Platform {
    move_tool: MoveTool::Proxmox,
    host_reserve: Fact::verified(
        HostReserve::Fixed(Memory::from_gib(2)),
        "Proxmox VE, system requirements: at least 2 GB for the OS and its services, more with Ceph or ZFS",
    ),
    uses_corosync: true,
    vcpus_need_processors: Fact::unverified(
        true,
        "Proxmox VE, qm: a VM does not start with more virtual cores than the host has",
    ),
    hosts_per_cluster: Fact::verified(
        None,
        "Proxmox VE, pvecm: no explicit limit; more than 50 hosts are reported (2021)",
    ),
    stop_rule: PROXMOX_STOP,
    stream_ends: Fact::verified(
        [BitRate::from_megabits(3_000), BitRate::from_megabits(6_800)],
        SSH_THROUGHPUT_SOURCE,
    ),
    tunnel: Fact::verified(
        Tunnel {
            usual: BitRate::from_megabits(5_500),
            ends: [BitRate::from_megabits(3_000), BitRate::from_megabits(6_800)],
        },
        SSH_THROUGHPUT_SOURCE,
    ),
    live_fixed: PROXMOX_LIVE_OVERHEAD,
    longest_fixed: Fact::verified(
        LiveOverhead { setup: Duration::from_secs(13), resume: Duration::from_millis(160) },
        "Proxmox migration task logs: a task takes 4 to 13 s longer than its copy, and downtime exceeds its limit by up to 160 ms",
    ),
    limit_rises: PROXMOX_RISING_LIMIT,
    concurrent_migrations: Fact::verified(
        4,
        "Proxmox pve-ha-manager, PVE2.pm: max_workers is 4 unless set in datacenter.cfg",
    ),
    failover: &failover::PROXMOX,
    details: &details::PROXMOX,
    ..KVM
};

pub(super) const KVM_PACEMAKER: Platform = Platform {
    uses_corosync: true,
    hosts_per_cluster: limit(
        32,
        "Red Hat, support policies, cluster size (RHEL 7.7, 8.1 and later): 32 full members",
    ),
    ..KVM
};

/// KVM under a management server, such as that of oVirt, OpenStack, CloudStack or OpenNebula.
pub(super) const MANAGED: Platform = Platform {
    quorum: Fact::unverified(
        QuorumRule::NotNeeded,
        "assumption: the cluster manager needs no quorum of the hosts",
    ),
    failover: &failover::OTHER_MANAGER,
    ..KVM
};

/// OpenShift reserves 1 GiB for the first 8 GiB, and 6% of the rest up to 128 GiB.
pub(super) const SMALL_KUBEVIRT_HOSTS: Curve = &[(0, 1_024), (128, 8_704)];

/// The VMs that fit on a node whose kubelet allows this many pods.
const fn pod_limit(pods: u32, source: &'static str) -> Fact<Option<u32>> {
    Fact::unverified(Some(pods - ASSUMED_OTHER_PODS.value), source)
}

const OPENSHIFT_VMS_PER_HOST: Fact<Option<u32>> =
    pod_limit(250, "OpenShift's default of 250 pods, less 50 assumed other pods");
const HARVESTER_VMS_PER_HOST: Fact<Option<u32>> =
    pod_limit(200, "the 200 pods of Harvester's installer, less 50 assumed other pods");

/// Harvester has its own storage.
pub(super) const HARVESTER: Platform = Platform {
    vms_per_host: HARVESTER_VMS_PER_HOST,
    storages: &[StorageKind::Longhorn, StorageKind::Ceph],
    ..KUBEVIRT
};

pub(super) const OPENSHIFT: Platform =
    Platform { vms_per_host: OPENSHIFT_VMS_PER_HOST, ..KUBEVIRT };

pub(super) const KUBEVIRT: Platform = Platform {
    storages: &[StorageKind::Ceph, StorageKind::Longhorn],
    host_reserve: Fact::unverified(
        HostReserve::BasePlusEachGib { base: Memory::from_gib(6), each_gib: Memory::from_mib(20) },
        "OpenShift's automatic system reserve (kubelet-auto-sizing.yaml) and 360 MiB for KubeVirt, rounded; other pods are not included",
    ),
    vm_overhead: Fact::verified(
        OverheadFormula::KubeVirt,
        "KubeVirt's GetMemoryOverhead, and 35 MB for the console log (serialconsolelog.go)",
    ),
    vms_per_host: pod_limit(
        110,
        "110 pods in Kubernetes, 200 on Harvester and 250 on OpenShift, each less 50 assumed other pods",
    ),
    live_fixed: Fact::unverified(
        LiveOverhead { setup: Duration::from_secs(9), ..QEMU_LIVE_OVERHEAD.value },
        "one public log of KubeVirt, in which the target pod took 9 s from Scheduled to Running",
    ),
    longest_fixed: Fact::unverified(
        LiveOverhead { setup: Duration::from_secs(18), ..KVM.longest_fixed.value },
        "assumption: twice the setup time of that log, and benchmarks exceeded QEMU's downtime limit by up to 400 ms",
    ),
    anti_affinity_is_hard: Fact::unverified(true, "assumption: required pod anti-affinity"),
    quorum: Fact::unverified(
        QuorumRule::Majority,
        "assumption: etcd runs on some of these hosts, and needs a majority of them",
    ),
    witnesses: &[],
    saved_state: Fact::unverified(
        SavedState::InUse,
        "assumption: a VM that cannot migrate live restarts",
    ),
    failover: &failover::OTHER_MANAGER,
    ..KVM
};

pub(super) const NUTANIX_AHV: Platform = Platform {
    family: "Others",
    move_tool: MoveTool::Nutanix,
    anti_affinity_is_hard: Fact::verified(
        false,
        "Nutanix Bible, AHV architecture: VM-VM anti-affinity is a soft rule",
    ),
    stop_rule: Fact::verified(
        StopRule { slows_guest: true, ..QEMU_STOP.value },
        "Nutanix Bible, AHV architecture: AHV slows the VM so that up to 50 rounds converge; the 300 ms and the steps are QEMU's",
    ),
    hosts_per_cluster: limit(32, "Nutanix Bible, AHV architecture (AOS 6.8): 32 nodes"),
    quorum: Fact::unverified(
        QuorumRule::NotNeeded,
        "the storage redundancy factor limits the tolerated failures instead",
    ),
    witnesses: &[],
    licensed_cores: per_core_licensing("Nutanix Cloud Infrastructure: by core and term"),
    storages: &[StorageKind::Nutanix],
    implied_storage: Some(Fact::verified(
        StorageKind::Nutanix,
        "Nutanix AHV stores VM disks on the drives of its nodes",
    )),
    vcpus_need_processors: Fact::verified(
        true,
        "Nutanix, AHV Best Practices: a VM has at most as many vCPUs as its host has threads",
    ),
    concurrent_migrations: Fact::verified(
        2,
        "Nutanix, AHV Best Practices: a host takes part in two live migrations at a time",
    ),
    failover: &failover::NUTANIX,
    sizes: &sizes::NUTANIX,
    details: &details::UNKNOWN,
    ..KVM
};

pub(super) const GANETI: Platform = Platform {
    family: "Others",
    move_tool: MoveTool::Ganeti,
    least_free: Fact::verified(
        Memory::from_mib(1),
        "Ganeti, src/Ganeti/HTools/Node.hs: a node must not end with exactly 0 MiB free",
    ),
    vcpus_per_core: Fact::verified(
        None,
        "Ganeti instance policy: the vCPU ratio (4.0) is a soft limit that failovers ignore",
    ),
    anti_affinity_is_hard: Fact::verified(
        false,
        "Ganeti: exclusion tags are soft errors during an evacuation",
    ),
    quorum: Fact::unverified(QuorumRule::NotNeeded, "Ganeti votes only to elect a new master"),
    witnesses: &[],
    stop_rule: Fact::verified(
        StopRule { remaining_fits: Some(Duration::from_millis(30)), ..QEMU_STOP.value },
        "Ganeti, src/Ganeti/Constants.hs: migration_downtime is 30 ms for KVM",
    ),
    bandwidth_cap: Some(Fact::verified(
        ByteRate::from_bytes_per_second(32 << 20),
        "Ganeti, src/Ganeti/Constants.hs: migration_bandwidth is 32 MiB/s for KVM",
    )),
    concurrent_migrations: Fact::unverified(1, "one at a time is assumed"),
    failover: &failover::GANETI,
    details: &details::GANETI,
    ..KVM
};
