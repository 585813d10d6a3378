//! Each check has one plan that fails it, one that passes it, and one that leaves it unanswered.
//!
//! These states are `Missing`, `Met` and `NotTold`, in that order.

use std::time::Duration;

use headroom_analysis::readiness::{Check, Level, State};
use headroom_model::model::{
    FailureUnit, Plan, PlatformId, QuorumRule, SharedDisk, StorageKind, Takeover, VmMemory,
    Witness, WitnessPlace,
};
use headroom_model::units::{BitRate, ByteRate, Memory};

use super::ports::with_ports;
use super::{assert_state, state, three_hosts, with_service};
use test_support::simple::simple_plan;

/// A check that is evaluated from the plan, as (code, failing plan, passing plan, plan that leaves
/// it unanswered). `docs/reference/readiness.md` lists the codes.
type CheckCase = (&'static str, fn() -> Plan, fn() -> Plan, fn() -> Plan);

const CASES: [CheckCase; 27] = [
    // All CPUs have the same vendor, and the same generation or compatibility mode.
    (
        "H3",
        || with_processors(["Intel Ice Lake", "AMD Milan"]),
        || with_processors(["Intel Ice Lake", "intel ice lake"]),
        || with_processors(["Intel Ice Lake", "Intel Cascade Lake"]),
    ),
    // Every VM fits into one NUMA node of the smallest host.
    ("H4", || with_larger_vm(Some(4)), || with_larger_vm(Some(1)), || with_larger_vm(None)),
    // All hosts have the same number of GPU partitions, with enough spare.
    ("H6", || with_gpus(1), || with_gpus(2), three_hosts),
    // The cluster has at least two hosts, and no more than the platform supports.
    (
        "N1",
        || three_hosts_with(|plan| plan.hosts.truncate(1)),
        three_hosts,
        // Proxmox documents no host limit.
        || {
            let mut plan = simple_plan(&[64; 51], &[(8, 0)]);
            plan.platform = PlatformId::Proxmox;
            plan
        },
    ),
    // The cluster survives the failures to tolerate.
    (
        "N2",
        || three_hosts_with(|plan| plan.policy.tolerate = Some(3)),
        three_hosts,
        // Some restart orders leave no host with 20 GiB.
        || simple_plan(&[48; 3], &[(20, 0), (6, 0), (6, 0), (12, 1), (12, 1), (12, 2), (12, 2)]),
    ),
    // A cluster with an even number of votes has a witness.
    (
        "N3",
        || two_hosts_with(|plan| plan.policy.witness = Some(Witness::None)),
        || two_hosts_with(|plan| plan.policy.witness = Some(Witness::Disk)),
        || two_hosts_with(|_| {}),
    ),
    // Every VM can be live migrated.
    (
        "N4",
        || three_hosts_with(|plan| plan.vms[0].host_bound = true),
        three_hosts,
        || with_processors(["Intel Ice Lake", "Intel Cascade Lake"]),
    ),
    // Hosts reserve memory for the hypervisor.
    (
        "N5",
        three_hosts,
        || {
            three_hosts_with(|plan| {
                plan.hosts.iter_mut().for_each(|host| host.reserve = Some(Memory::from_gib(8)))
            })
        },
        || {
            three_hosts_with(|plan| {
                plan.platform = PlatformId::Vsphere8;
                plan.hosts.iter_mut().for_each(|host| host.reserve = None);
            })
        },
    ),
    // Quorum does not depend on a single disk.
    (
        "N8",
        || three_hosts_with(|plan| plan.policy.quorum = Some(QuorumRule::DiskOnly)),
        || three_hosts_with(|plan| plan.policy.quorum = Some(QuorumRule::Dynamic)),
        three_hosts,
    ),
    // There are enough drive letters for all VMs.
    (
        "N9",
        || with_drive_letters(Some(true)),
        || with_drive_letters(Some(false)),
        || with_drive_letters(None),
    ),
    // Every host network has two ports on two switches.
    ("P1", || with_ports("1"), || marked_as_passed("P1"), three_hosts),
    // Management, heartbeat, migration, storage and VM traffic are separated.
    (
        "P2",
        || three_hosts_with(|plan| plan.readiness.missing.push("P2".to_owned())),
        || with_ports("management, heartbeat: 2; migration: 2; guests: 2"),
        three_hosts,
    ),
    // SR-IOV VMs team two virtual NICs on different adapters.
    ("P9", || with_ports("guests: 1 sr-iov"), || marked_as_passed("P9"), three_hosts),
    // The NIC teaming mode supports its traffic.
    (
        "P10",
        || with_ports("guests: 2 lbfo"),
        || with_ports("guests: 2 switch-embedded"),
        three_hosts,
    ),
    // The migration network has at least 1 Gbit/s.
    (
        "P4",
        || three_hosts_with(|plan| plan.network.link_speed = Some(BitRate::from_megabits(100))),
        || three_hosts_with(|plan| plan.network.link_speed = Some(BitRate::from_gigabits(1))),
        three_hosts,
    ),
    // The hyperconverged storage network is fast enough and redundant.
    (
        "P5",
        || with_hyperconverged_storage(Some(1)),
        || with_hyperconverged_storage(Some(10)),
        || with_hyperconverged_storage(None),
    ),
    // VM ports provide at least 1 Gbit/s per four VMs.
    (
        "P6",
        || three_hosts_with(|plan| plan.network.vm_ports = Some(0)),
        || three_hosts_with(|plan| plan.network.vm_ports = Some(1)),
        three_hosts,
    ),
    // Redundant VMs have an anti-affinity rule.
    (
        "S1",
        || {
            let mut plan = with_service(|_| {});
            let host = plan.vms[0].current_hosts.clone();
            plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clone_from(&host));
            plan
        },
        || {
            let mut plan = with_service(|_| {});
            for vm in &mut plan.vms {
                vm.anti_affinity = Some("guests".to_owned());
            }
            plan
        },
        three_hosts,
    ),
    // Guest clusters use a supported type of shared disk.
    (
        "S2",
        || with_service(|service| service.shared_disk = Some(SharedDisk::PassThrough)),
        || with_service(|service| service.shared_disk = Some(SharedDisk::Iscsi)),
        || with_service(|_| {}),
    ),
    // Monitoring detects hung applications.
    (
        "S3",
        || with_service(|service| service.is_monitored = Some(false)),
        || with_service(|service| service.is_monitored = Some(true)),
        || with_service(|_| {}),
    ),
    // Stateless services have several instances behind a load balancer.
    (
        "S5",
        || {
            with_service(|service| {
                service.takeover = Some(Takeover::LoadBalancer);
                service.needed = Some(3);
            })
        },
        || with_service(|service| service.takeover = Some(Takeover::LoadBalancer)),
        three_hosts,
    ),
    // No guest cluster depends on a physical server.
    (
        "S6",
        || with_physical_nodes(Some(1)),
        || with_physical_nodes(Some(0)),
        || with_physical_nodes(None),
    ),
    // A guest cluster with an even number of nodes has a witness.
    (
        "S7",
        || with_guest_witness(Some(false)),
        || with_guest_witness(Some(true)),
        || with_guest_witness(None),
    ),
    // Stretched storage is mirrored over a link with enough bandwidth and low latency.
    ("L6", || mirrored(20), || mirrored(2), || in_sites(2, |_| {})),
    // The cluster survives the failure of any one site.
    (
        "L2",
        || {
            in_sites(2, |plan| {
                // 27 VMs of 8 GiB need 216 GiB, and one site has 128 GiB.
                plan.vms.iter_mut().for_each(|vm| vm.count = 9);
                plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
            })
        },
        || in_sites(2, |_| {}),
        || in_sites(2, |plan| plan.storage = Default::default()),
    ),
    // The witness is at a third site.
    (
        "L3",
        || in_sites(2, |plan| plan.policy.witness = Some(Witness::None)),
        || in_sites(2, |_| {}),
        || in_sites(2, |plan| plan.policy.witness_place = None),
    ),
    // The recovery point objective (RPO) is defined, and replication meets it.
    (
        "L4",
        || {
            with_service(|service| {
                service.replica_seconds = Some(900);
                service.shared_disk = Some(SharedDisk::SharedVhdx);
            })
        },
        || {
            with_service(|service| {
                service.replica_seconds = Some(900);
                service.changed_gigabytes = Some(0);
            })
        },
        || with_service(|_| {}),
    ),
];

fn three_hosts_with(change: fn(&mut Plan)) -> Plan {
    let mut plan = three_hosts();
    change(&mut plan);
    plan
}

/// A plan in which the administrator has marked check `code` as passed.
fn marked_as_passed(code: &str) -> Plan {
    let mut plan = three_hosts();
    plan.readiness.met.push(code.to_owned());
    plan
}

fn with_processors(processors: [&str; 2]) -> Plan {
    let mut plan = two_hosts_with(|_| {});
    for (host, processor) in plan.hosts.iter_mut().zip(processors) {
        host.processor = Some(processor.to_owned());
    }
    plan
}

/// A 24 GiB VM on 64 GiB hosts with the given number of CPU sockets.
/// Four sockets give NUMA nodes of 16 GiB.
fn with_larger_vm(processors: Option<u32>) -> Plan {
    let mut plan = three_hosts();
    plan.vms[0].memory = VmMemory::Static(Memory::from_gib(24));
    plan.costs.processors = processors;
    plan
}

/// A guest cluster with one external node and the given number of physical nodes.
fn with_physical_nodes(nodes: Option<u32>) -> Plan {
    let mut plan = with_service(|service| service.elsewhere = Some(1));
    plan.services[0].physical = nodes;
    plan
}

/// A guest cluster with four nodes.
fn with_guest_witness(has_witness: Option<bool>) -> Plan {
    let mut plan = with_service(|service| service.elsewhere = Some(1));
    plan.services[0].has_witness = has_witness;
    plan
}

/// More VMs than drive letters, on a platform without Cluster Shared Volumes.
fn with_drive_letters(letter_per_vm: Option<bool>) -> Plan {
    let mut plan = three_hosts();
    plan.platform = PlatformId::HyperV2008;
    // With the two other VMs, that makes 22.
    plan.vms[0].count = 20;
    plan.vms[0].memory = VmMemory::Static(Memory::from_gib(1));
    plan.vms[0].current_hosts.clear();
    plan.storage.drive_letter_per_vm = letter_per_vm;
    plan
}

/// Storage that is mirrored between two sites.
fn mirrored(round_trip_ms: u64) -> Plan {
    let mut plan = in_sites(2, |plan| {
        plan.storage.apart = Some(FailureUnit::Site);
        plan.storage.written = Some(ByteRate::from_megabytes(100));
        plan.network.site_speed = Some(BitRate::from_gigabits(1));
    });
    plan.network.site_round_trip = Some(Duration::from_millis(round_trip_ms));
    plan
}

/// Three hosts, each with the given number of GPU partitions and a VM that needs one.
fn with_gpus(partitions: u32) -> Plan {
    let mut plan = three_hosts();
    for host in &mut plan.hosts {
        host.gpu_parts = Some(partitions);
    }
    for vm in &mut plan.vms {
        vm.gpu_parts = 1;
    }
    plan
}

fn two_hosts_with(change: fn(&mut Plan)) -> Plan {
    let mut plan = simple_plan(&[64, 64], &[(8, 0), (8, 1)]);
    change(&mut plan);
    plan
}

fn with_hyperconverged_storage(gigabits: Option<u64>) -> Plan {
    let mut plan = three_hosts();
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.network.link_speed = gigabits.map(BitRate::from_gigabits);
    plan.network.links = Some(2);
    plan
}

/// Two hosts per site, with the witness and the storage in a separate location.
fn in_sites(sites: usize, change: fn(&mut Plan)) -> Plan {
    let mut plan = simple_plan(&vec![64; 2 * sites], &[(8, 0), (8, 1), (8, 2)]);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(format!("site {}", index % sites));
    }
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    change(&mut plan);
    plan
}

fn all_checks() -> impl Iterator<Item = &'static Check> {
    Level::ALL.into_iter().flat_map(Level::checks)
}

#[test]
fn each_check_can_fail_pass_or_be_unanswered() {
    for definition in all_checks() {
        let case = CASES.iter().find(|(code, ..)| *code == definition.code);
        match case {
            Some((code, failing, passing, unanswered)) => {
                assert_eq!(state(&failing(), code), Some(State::Missing), "{code}");
                assert_eq!(state(&passing(), code), Some(State::Met), "{code}");
                assert_eq!(state(&unanswered(), code), Some(State::NotTold), "{code}");
            }
            // The remaining checks can only be answered by the administrator.
            None => assert_manual_answers_apply(definition.code),
        }
    }
}

/// Asserts that check `code` starts unanswered, and can be marked as passed, failed or an accepted
/// risk.
fn assert_manual_answers_apply(code: &str) {
    let plan = in_sites(2, |_| {});
    let code = code.to_owned();
    assert_state(&code, &plan, |_| {}, Some(State::NotTold));
    let mark_passed = |plan: &mut Plan| plan.readiness.met.push(code.clone());
    assert_state(&code, &plan, mark_passed, Some(State::Met));
    let mark_failed = |plan: &mut Plan| plan.readiness.missing.push(code.clone());
    assert_state(&code, &plan, mark_failed, Some(State::Missing));
    let accept = |plan: &mut Plan| {
        plan.readiness.missing.push(code.clone());
        let entry = format!("{code}: until spring");
        plan.readiness.accepted.push(entry);
    };
    let accepted = Some(State::Accepted("until spring".to_owned()));
    assert_state(&code, &plan, accept, accepted);
}

#[test]
fn each_failed_check_points_to_a_plan_field() {
    for (code, failing, ..) in CASES {
        let plan = failing();
        let findings = headroom_analysis::readiness::readiness(
            &plan,
            &test_support::simple::assessment(&plan),
        );
        let finding = findings.iter().find(|finding| finding.check.code == code);
        assert!(finding.is_some_and(|finding| finding.place.is_some()), "{code}");
    }
}
