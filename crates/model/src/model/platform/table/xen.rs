//! XenServer and XCP-ng, which share the toolstack xapi.

use super::super::{
    Fact, HostReserve, MigrationLoop, MoveTool, OverheadFormula, Platform, StopRule, Streams,
    details, failover, sizes,
};
use super::common::{UNKNOWN, limit};
use crate::model::QuorumRule;
use crate::units::Memory;

const XEN_STOP: Fact<StopRule> = Fact::read(
    StopRule {
        remaining_fits: None,
        remaining_pages: Some(50),
        rounds: Some(5),
        sent_times_memory: None,
        slows_guest: false,
    },
    "Xen tools/libs/saverestore/save.c: fewer than 50 pages dirty, or 5 iterations",
);

const XEN_LOOP: Fact<MigrationLoop> = Fact::read(
    MigrationLoop::Rounds,
    "Xen tools/libs/saverestore/save.c: iterative pre-copy",
);

const CITRIX_LIMITS: &str = "Citrix XenServer configuration limits: 1,000 running VMs";

const ONE_STREAM: Fact<Streams> = Fact::unverified(Streams::Fixed(1), "one connection is assumed");

pub(super) const XEN: Platform = Platform {
    family: "Xen",
    move_tool: MoveTool::Xe,
    host_reserve: Fact::read(
        HostReserve::BasePlusEachGib {
            base: Memory::from_gib(1),
            each_gib: Memory::from_mib(51),
        },
        "XenServer, memory usage: the control domain gets 1 GiB plus 5% of host memory, up to 8 GiB",
    ),
    max_host_reserve: Some(Memory::from_gib(8)),
    vm_overhead: Fact::read(
        OverheadFormula::XapiHvm,
        "xen-api, ocaml/xapi-idl/memory/memory.ml (HVM guest)",
    ),
    vcpus_need_processors: Fact::read(
        true,
        "xen-api, ocaml/xapi/xapi_vm_helpers.ml: HOST_NOT_ENOUGH_PCPUS",
    ),
    anti_affinity_is_hard: Fact::read(
        false,
        "xen-api: anti-affinity groups are spread if possible",
    ),
    quorum: Fact::unverified(
        QuorumRule::NotNeeded,
        "xhad uses heartbeats and a state file; only GFS2 needs a Corosync majority",
    ),
    only_hosts_in_service_vote: Fact::read(
        true,
        "xen-api, ocaml/xapi/xapi_ha_vm_failover.ml: (n − disabled − 1) / 2 hosts may fail",
    ),
    hosts_per_cluster: Fact::unverified(Some(64), "XenServer configuration limits"),
    vms_per_host: limit(1000, CITRIX_LIMITS),
    live_migration: Fact::read(true, "XenMotion"),
    stop_rule: XEN_STOP,
    migration_loop: XEN_LOOP,
    streams: ONE_STREAM,
    concurrent_migrations: Fact::read(
        10,
        "XenServer 8, migrate VMs; xen-api, scripts/xapi.conf: evacuation-batch-size 10",
    ),
    failover: &failover::XEN,
    sizes: &sizes::XENSERVER_8,
    details: &details::XEN,
    ..UNKNOWN
};

pub(super) const XCP_NG: Platform = Platform {
    hosts_per_cluster: limit(
        64,
        "XCP-ng documentation, pool requirements: at most 64 hosts",
    ),
    vms_per_host: Fact::unverified(Some(1000), "assumption: same as XenServer"),
    sizes: &sizes::XCP_NG,
    ..XEN
};
