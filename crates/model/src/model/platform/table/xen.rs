//! XenServer and XCP-ng, which share the toolstack xapi.

use std::time::Duration;

use super::super::{
    Fact, HostReserve, LiveOverhead, MigrationLoop, MoveTool, OverheadFormula, Platform, StopRule,
    Streams, details, failover, sizes,
};
use super::common::{UNKNOWN, limit};
use crate::model::QuorumRule;
use crate::units::{BitRate, Memory, Percent};

const XEN_STOP: Fact<StopRule> = Fact::verified(
    StopRule {
        remaining_fits: None,
        remaining_pages: Some(50),
        rounds: Some(5),
        sent_times_memory: None,
        slows_guest: false,
    },
    "Xen tools/libs/saverestore/save.c: fewer than 50 pages dirty, or 5 iterations",
);

const XEN_LOOP: Fact<MigrationLoop> =
    Fact::verified(MigrationLoop::Rounds, "Xen tools/libs/saverestore/save.c: iterative pre-copy");

const CITRIX_LIMITS: &str = "Citrix XenServer configuration limits: 1,000 running VMs";

const ONE_STREAM: Fact<Streams> = Fact::unverified(Streams::Fixed(1), "one connection is assumed");

const STREAM_SOURCE: &str = "Olaf Hering (xen-devel, July 2021): 1.7 to 5.1 Gbit/s for one migration, and up to 9.1 with patches";

const IDLE_MEMORY_SENT: Fact<Percent> = Fact::unverified(
    Percent::new(75),
    "fitted to xen-api, design/migration-tls.md: ten idle guests of 64 GB took 185 s on 25 GbE",
);

pub(super) const XEN: Platform = Platform {
    family: "Xen",
    move_tool: MoveTool::Xe,
    host_reserve: Fact::verified(
        HostReserve::BasePlusEachGib { base: Memory::from_gib(1), each_gib: Memory::from_mib(51) },
        "XenServer, memory usage: the control domain gets 1 GiB plus 5% of host memory, up to 8 GiB",
    ),
    max_host_reserve: Some(Memory::from_gib(8)),
    vm_overhead: Fact::verified(
        OverheadFormula::XapiHvm,
        "xen-api, ocaml/xapi-idl/memory/memory.ml (HVM guest)",
    ),
    vcpus_need_processors: Fact::verified(
        true,
        "xen-api, ocaml/xapi/xapi_vm_helpers.ml: HOST_NOT_ENOUGH_PCPUS",
    ),
    anti_affinity_is_hard: Fact::verified(
        false,
        "xen-api: anti-affinity groups are spread if possible",
    ),
    quorum: Fact::unverified(
        QuorumRule::NotNeeded,
        "xhad uses heartbeats and a state file; only GFS2 needs a Corosync majority",
    ),
    hosts_per_cluster: Fact::unverified(Some(64), "XenServer configuration limits"),
    vms_per_host: limit(1000, CITRIX_LIMITS),
    live_migration: Fact::verified(true, "XenMotion"),
    stop_rule: XEN_STOP,
    migration_loop: XEN_LOOP,
    streams: ONE_STREAM,
    stream_limit: Fact::verified(Some(BitRate::from_gigabits(3)), STREAM_SOURCE),
    stream_ends: Fact::verified(
        [BitRate::from_megabits(1_700), BitRate::from_megabits(9_100)],
        STREAM_SOURCE,
    ),
    memory_in_use: Fact::unverified(
        Percent::HUNDRED,
        "fitted to xen-api, design/migration-tls.md: ten working guests of 64 GB took 249 s on 25 GbE",
    ),
    idle_memory_sent: Some(IDLE_MEMORY_SENT),
    min_memory_sent: Some(IDLE_MEMORY_SENT),
    live_fixed: Fact::unverified(
        LiveOverhead { resume: Duration::from_secs(3), ..UNKNOWN.live_fixed.value },
        "assumption: 2 s of setup, and 3 s for the pause of a few seconds in XCP-ng's guide to VM migration",
    ),
    longest_fixed: Fact::unverified(
        LiveOverhead { resume: Duration::from_secs(10), ..UNKNOWN.longest_fixed.value },
        "assumption: up to 8 s of setup, and 10 s to resume, because that guide gives no upper limit",
    ),
    concurrent_migrations: Fact::verified(
        10,
        "XenServer 8, migrate VMs; xen-api, scripts/xapi.conf: evacuation-batch-size 10",
    ),
    failover: &failover::XEN,
    sizes: &sizes::XENSERVER_8,
    details: &details::XEN,
    ..UNKNOWN
};

pub(super) const XCP_NG: Platform = Platform {
    hosts_per_cluster: limit(64, "XCP-ng documentation, pool requirements: at most 64 hosts"),
    vms_per_host: Fact::unverified(Some(1000), "assumption: same as XenServer"),
    sizes: &sizes::XCP_NG,
    ..XEN
};
