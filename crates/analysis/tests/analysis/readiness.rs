//! The readiness checks in their passed (`Met`), failed (`Missing`) and unanswered (`NotTold`)
//! states.
//!
//! `docs/reference/readiness.md` lists the checks by code.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::readiness::{State, readiness};
use headroom_document::{document, link};
use headroom_migration::Outcome;
use headroom_model::model::{
    Plan, PlatformId, QuorumRule, Service, SharedDisk, StorageKind, Takeover, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, Memory};
use headroom_output::export::markdown;
use headroom_text::report::summary::sections;

use test_support::simple::{assessment, simple_plan};

mod described;
mod every_check;
mod examples;
mod host_limit;
mod links;
mod ports;

/// The state of check `code`, or `None` if it does not apply to the plan.
fn state(plan: &Plan, code: &str) -> Option<State> {
    let findings = readiness(plan, &assessment(plan));
    let finding = findings.into_iter().find(|finding| finding.check.code == code);
    finding.map(|finding| finding.state)
}

/// Asserts the state of check `code` after applying `change` to a copy of the plan.
#[track_caller]
fn assert_state(code: &str, plan: &Plan, change: impl Fn(&mut Plan), expected: Option<State>) {
    let mut plan = plan.clone();
    change(&mut plan);
    assert_eq!(state(&plan, code), expected, "{code}");
}

/// Three hosts of 64 GiB with a VM of 8 GiB each.
///
/// `simple_plan` takes the GiB of each host, and (GiB, host index) for each VM. It sets the host
/// reserve to zero, which fails N5.
fn three_hosts() -> Plan {
    let mut plan = simple_plan(&[64, 64, 64], &[(8, 0), (8, 1), (8, 2)]);
    for host in &mut plan.hosts {
        host.processor = Some("Intel Ice Lake".to_owned());
    }
    plan
}

#[test]
fn evaluates_hardware_and_host_checks() {
    let plan = three_hosts();
    // H4: every VM fits into one NUMA node.
    assert_state("H4", &plan, |_| {}, Some(State::Met));
    assert_state(
        "H4",
        &plan,
        |plan| {
            // Two sockets give NUMA nodes of 6 GiB, too small for an 8 GiB VM.
            plan.hosts[0].memory = Memory::from_gib(12);
            plan.costs.processors = Some(2);
        },
        Some(State::Missing),
    );
    // N1: the number of hosts is supported.
    assert_state("N1", &plan, |_| {}, Some(State::Met));
    assert_state("N1", &plan, |plan| plan.hosts.truncate(1), Some(State::Missing));
    // N2: the cluster survives its target number of failures.
    assert_state("N2", &plan, |_| {}, Some(State::Met));
    assert_state("N2", &plan, |plan| plan.policy.tolerate = Some(3), Some(State::Missing));
    // N3: an even number of votes has a witness.
    assert_state("N3", &plan, |_| {}, Some(State::Met));
    let two_hosts = |plan: &mut Plan| {
        plan.hosts.truncate(2);
        plan.vms.truncate(2);
    };
    assert_state("N3", &plan, two_hosts, Some(State::NotTold));
    let with_witness = |witness, place: Option<WitnessPlace>| {
        move |plan: &mut Plan| {
            two_hosts(plan);
            plan.policy.witness = Some(witness);
            plan.policy.witness_place.clone_from(&place);
        }
    };
    assert_state("N3", &plan, with_witness(Witness::None, None), Some(State::Missing));
    // A file share of unspecified location might be served by a VM in the same cluster.
    let share = Witness::FileShare;
    assert_state("N3", &plan, with_witness(share, None), Some(State::NotTold));
    let external_witness = with_witness(share, Some(WitnessPlace::Elsewhere));
    assert_state("N3", &plan, external_witness, Some(State::Met));
    assert_state("N3", &plan, |plan| plan.platform = PlatformId::Vsphere8, None);
    // N8: quorum does not depend on a single disk.
    assert_state("N8", &plan, |_| {}, Some(State::NotTold));
    assert_state(
        "N8",
        &plan,
        |plan| plan.policy.quorum = Some(QuorumRule::Dynamic),
        Some(State::Met),
    );
    assert_state(
        "N8",
        &plan,
        |plan| plan.policy.quorum = Some(QuorumRule::DiskOnly),
        Some(State::Missing),
    );
    // N4: every VM can be live-migrated.
    assert_state("N4", &plan, |_| {}, Some(State::Met));
    assert_state("N4", &plan, |plan| plan.vms[0].host_bound = true, Some(State::Missing));
    assert_state("N4", &plan, |plan| plan.platform = PlatformId::HyperV2008, Some(State::Missing));
    // Live migration depends on CPU compatibility, which is unknown if a CPU model is unspecified.
    assert_state("N4", &plan, |plan| plan.hosts[1].processor = None, Some(State::NotTold));
    // N5: hosts reserve memory for the hypervisor.
    assert_state("N5", &plan, |_| {}, Some(State::Missing));
    assert_state(
        "N5",
        &plan,
        |plan| plan.hosts.iter_mut().for_each(|host| host.reserve = Some(Memory::from_gib(8))),
        Some(State::Met),
    );
    let no_default_reserve = |plan: &mut Plan| {
        plan.platform = PlatformId::Vsphere8;
        plan.hosts.iter_mut().for_each(|host| host.reserve = None);
    };
    assert_state("N5", &plan, no_default_reserve, Some(State::NotTold));
    let outcomes = assessment(&plan).assessment.migration;
    assert!(outcomes.iter().all(|times| matches!(times.live, Some(Outcome::Converged(_)))));
}

#[test]
fn evaluates_network_and_anti_affinity_checks() {
    let plan = three_hosts();
    let with_links = |gigabits| {
        move |plan: &mut Plan| {
            plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
            plan.network.links = Some(2);
            plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
        }
    };
    // P4: the migration network has at least 1 Gbit/s.
    assert_state("P4", &plan, |_| {}, Some(State::NotTold));
    assert_state("P4", &plan, with_links(1), Some(State::Met));
    assert_state(
        "P4",
        &plan,
        |plan| plan.network.link_speed = Some(BitRate::from_megabits(100)),
        Some(State::Missing),
    );
    // P5: the hyperconverged storage network is fast and redundant.
    assert_state("P5", &plan, |_| {}, None);
    assert_state(
        "P5",
        &plan,
        |plan| plan.storage.kind = Some(StorageKind::Ceph),
        Some(State::NotTold),
    );
    assert_state("P5", &plan, with_links(1), Some(State::Missing));
    assert_state("P5", &plan, with_links(10), Some(State::Met));
    // P6: VM ports have enough bandwidth.
    assert_state("P6", &plan, |_| {}, Some(State::NotTold));
    assert_state("P6", &plan, |plan| plan.network.vm_ports = Some(1), Some(State::Met));
    assert_state("P6", &plan, |plan| plan.network.vm_ports = Some(0), Some(State::Missing));
    // S1: redundant VMs have an anti-affinity rule.
    assert_state("S1", &plan, |_| {}, Some(State::NotTold));
    let with_anti_affinity = |members: usize| {
        move |plan: &mut Plan| {
            for vm in &mut plan.vms[..members] {
                vm.anti_affinity = Some("sql".to_owned());
            }
        }
    };
    // An anti-affinity group with a single member has no effect.
    assert_state("S1", &plan, with_anti_affinity(1), Some(State::NotTold));
    assert_state("S1", &plan, with_anti_affinity(2), Some(State::Met));
}

#[test]
fn evaluates_site_checks() {
    let plan = simple_plan(&[64, 64, 64, 64], &[(8, 0), (8, 1), (8, 2), (8, 3)]);
    let in_two_sites = |plan: &mut Plan| {
        for (index, host) in plan.hosts.iter_mut().enumerate() {
            host.site = Some(["north", "south"][index % 2].to_owned());
        }
    };
    let external_witness = |plan: &mut Plan| {
        in_two_sites(plan);
        plan.storage.kind = Some(StorageKind::External);
        plan.storage.place = Some(WitnessPlace::Elsewhere);
        plan.policy.witness = Some(Witness::FileShare);
        plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    };
    // L2: the cluster survives a site failure.
    assert_state("L2", &plan, |_| {}, None);
    assert_state("L2", &plan, external_witness, Some(State::Met));
    let unspecified_storage = |plan: &mut Plan| {
        external_witness(plan);
        plan.storage.kind = None;
    };
    assert_state("L2", &plan, unspecified_storage, Some(State::NotTold));
    // 36 VMs of 8 GiB need 288 GiB, and one site has 128 GiB.
    let overloaded = |plan: &mut Plan| {
        external_witness(plan);
        plan.vms.iter_mut().for_each(|vm| vm.count = 9);
        plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
        plan.policy.tolerate = Some(0);
    };
    assert_state("L2", &plan, overloaded, Some(State::Missing));
    // L3: the witness is at a third site.
    assert_state("L3", &plan, |_| {}, None);
    assert_state("L3", &plan, in_two_sites, Some(State::NotTold));
    assert_state("L3", &plan, external_witness, Some(State::Met));
    let with_witness = |witness| {
        move |plan: &mut Plan| {
            in_two_sites(plan);
            plan.policy.witness = Some(witness);
        }
    };
    assert_state("L3", &plan, with_witness(Witness::Cloud), Some(State::Met));
    assert_state("L3", &plan, with_witness(Witness::None), Some(State::Missing));
    // A disk witness is assumed to be in one of the hosts' sites.
    assert_state("L3", &plan, with_witness(Witness::Disk), Some(State::Missing));
    let witness_in_north = |plan: &mut Plan| {
        external_witness(plan);
        plan.hosts[0].fault_domain = Some("north".to_owned());
        plan.policy.witness_place = Some(WitnessPlace::FaultDomain("north".to_owned()));
    };
    assert_state("L3", &plan, witness_in_north, Some(State::Missing));
    // Three sites have a majority without a witness, unless one has as many votes as the two others.
    // The hosts are split 2+1+1, 2+2+1 and 2+2+2.
    for (hosts, expected) in [(4, Some(State::Missing)), (5, None), (6, None)] {
        let plan = simple_plan(&vec![64; hosts], &[(8, 0)]);
        let in_three_sites = |plan: &mut Plan| {
            plan.policy.witness = Some(Witness::None);
            for (index, host) in plan.hosts.iter_mut().enumerate() {
                host.site = Some(["north", "south", "west"][index % 3].to_owned());
            }
        };
        assert_state("L3", &plan, in_three_sites, expected);
    }
}

/// `three_hosts` with a guest cluster of all three VMs, modified by `change`.
fn with_service(change: impl Fn(&mut Service)) -> Plan {
    let mut plan = three_hosts();
    let mut service = Service {
        name: "Shop".to_owned(),
        vms: plan.vms.iter().map(|vm| vm.name.clone()).collect(),
        takeover: Some(Takeover::GuestCluster),
        ..Service::default()
    };
    change(&mut service);
    plan.services.push(service);
    plan
}

#[test]
fn evaluates_service_disk_monitoring_and_replica_checks() {
    let passed = Some(State::Met);
    let failed = Some(State::Missing);
    let unanswered = Some(State::NotTold);
    // S2: the shared disk type is supported.
    let with_disk = |disk| with_service(|service| service.shared_disk = disk);
    for (shared, on_2008, on_2022) in [
        (None, &unanswered, &unanswered),
        (Some(SharedDisk::Iscsi), &passed, &passed),
        (Some(SharedDisk::VhdSet), &failed, &passed),
        (Some(SharedDisk::PassThrough), &failed, &failed),
    ] {
        for (platform, expected) in
            [(PlatformId::HyperV2008, on_2008), (PlatformId::HyperV2022, on_2022)]
        {
            let set_platform = |plan: &mut Plan| plan.platform = platform;
            assert_state("S2", &with_disk(shared), set_platform, expected.clone());
        }
    }
    // S3: monitoring detects hung applications.
    for (monitored, expected) in
        [(None, &unanswered), (Some(false), &failed), (Some(true), &passed)]
    {
        let plan = with_service(|service| service.is_monitored = monitored);
        assert_state("S3", &plan, |_| {}, expected.clone());
    }
    // S5: stateless services are behind a load balancer.
    let load_balanced = |disk| {
        with_service(|service| {
            service.takeover = Some(Takeover::LoadBalancer);
            service.shared_disk = disk;
        })
    };
    assert_state("S5", &three_hosts(), |_| {}, unanswered.clone());
    assert_state("S5", &load_balanced(None), |_| {}, passed.clone());
    assert_state("S5", &load_balanced(Some(SharedDisk::Smb)), |_| {}, failed.clone());
    let with_data = |keeps_data, takeover| {
        with_service(|service| {
            service.takeover = takeover;
            service.keeps_data = Some(keeps_data);
        })
    };
    let balancer = Some(Takeover::LoadBalancer);
    assert_state("S5", &with_data(true, balancer), |_| {}, failed.clone());
    assert_state("S5", &with_data(false, None), |_| {}, failed.clone());
    assert_state("S5", &with_data(false, balancer), |_| {}, passed.clone());
    // L4: replication meets the recovery point objective.
    assert_state("L4", &three_hosts(), |_| {}, unanswered.clone());
    let replicated = with_service(|service| service.replica_seconds = Some(900));
    assert_state("L4", &replicated, |_| {}, unanswered);
    let specify_bandwidth = |plan: &mut Plan| {
        plan.services[0].changed_gigabytes = Some(9);
        plan.network.site_speed = Some(BitRate::from_gigabits(1));
    };
    assert_state("L4", &replicated, specify_bandwidth, passed);
    // S1: redundant VMs have an anti-affinity rule.
    let on_same_host = |plan: &mut Plan| {
        let host = plan.vms[0].current_hosts.clone();
        plan.vms[1].current_hosts.clone_from(&host);
        plan.vms[2].current_hosts = host;
    };
    assert_state("S1", &with_service(|_| {}), on_same_host, failed);
    // Without an anti-affinity rule, VMs on different hosts may share one after a failure.
    let clear_placement =
        |plan: &mut Plan| plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    assert_state("S1", &with_service(|_| {}), |_| {}, Some(State::NotTold));
    assert_state("S1", &with_service(|_| {}), clear_placement, Some(State::NotTold));
    let with_anti_affinity = |plan: &mut Plan| {
        clear_placement(plan);
        for vm in &mut plan.vms {
            vm.anti_affinity = Some("shop".to_owned());
        }
    };
    assert_state("S1", &with_service(|_| {}), with_anti_affinity, Some(State::Met));
    // The rule passes the check even if the service needs all its nodes and has no redundancy.
    let all_needed = with_service(|service| service.needed = Some(3));
    assert_state("S1", &all_needed, with_anti_affinity, Some(State::Met));
}

#[test]
fn accepted_risk_is_saved_printed_and_shared() {
    let mut plan = three_hosts();
    plan.readiness.missing.push("H2".to_owned());
    let reason = "one circuit until the move in May";
    plan.readiness.accepted.push(format!("H2: {reason}"));
    let accepted = Some(State::Accepted(reason.to_owned()));
    assert_eq!(link::decode(&link::encode(&plan)).as_ref(), Ok(&plan));
    let reloaded = document::decode(&document::encode(&plan)).unwrap();
    assert_eq!(state(&reloaded, "H2"), accepted);
    let effort = Effort::INTERACTIVE;
    let printed = markdown("", &sections(&Analysis::new(&reloaded, effort)));
    assert!(printed.contains(&format!("accepted: {reason}")), "{printed}");
}
