//! Edge cases of the readiness checks: inter-site links, replicas, GPUs, CPUs, offline hosts and
//! manual answers.
//!
//! `docs/reference/readiness.md` lists the checks by code.
//!
//! A check is passed (`Met`), failed (`Missing`) or unanswered (`NotTold`). Its state is `None` if
//! it does not apply. `simple_plan` takes the GiB of each host, and (GiB, host index) for each VM.
//! `wording::snapshot!` starts the snapshot that covers the texts passed to `wording::check`.

use std::time::Duration;

use headroom_analysis::readiness::{State, readiness, unknown_codes};
use headroom_model::base::problem::Place;
use headroom_model::model::{
    FailureUnit, HostState, Plan, PlatformId, Priority, QuorumRule, Service, StorageKind, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, ByteRate, Memory};
use headroom_text::report::blocks::Block;
use test_support::advice::advice;

use super::{assert_state, state, three_hosts};
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// A 20 ms round trip is too slow for a mirror (L6). At 2 ms the check is unanswered, because the
/// plan specifies no mirror. Replicating 9 GB per hour (L4) needs 20 Mbit/s.
#[test]
fn checks_site_link_latency_and_bandwidth() {
    let mut plan = simple_plan(&[64, 64], &[(8, 0), (8, 1)]);
    plan.hosts[0].site = Some("north".to_owned());
    plan.hosts[1].site = Some("south".to_owned());
    let with_round_trip = |milliseconds| {
        move |plan: &mut Plan| {
            plan.network.site_round_trip = Some(Duration::from_millis(milliseconds))
        }
    };
    assert_state("L6", &plan, with_round_trip(20), Some(State::Missing));
    assert_state("L6", &plan, with_round_trip(2), Some(State::NotTold));
    plan.services.push(Service {
        vms: vec!["v0".to_owned()],
        replica_seconds: Some(300),
        changed_gigabytes: Some(9),
        ..Service::default()
    });
    let with_bandwidth = |megabits| {
        move |plan: &mut Plan| plan.network.site_speed = Some(BitRate::from_megabits(megabits))
    };
    assert_state("L4", &plan, |_| {}, Some(State::NotTold));
    assert_state("L4", &plan, with_bandwidth(19), Some(State::Missing));
    assert_state("L4", &plan, with_bandwidth(20), Some(State::Met));
}

#[test]
fn reports_unknown_check_codes() {
    let mut plan = three_hosts();
    plan.readiness.met = vec!["H1".to_owned(), "H99".to_owned()];
    plan.readiness.accepted = vec!["P12: in spring".to_owned()];
    assert_eq!(unknown_codes(&plan), ["H99", "P12"]);
}

/// 9 GB per hour overload a 19 Mbit/s link, even if another service would leave the check
/// unanswered.
#[test]
fn a_service_without_a_replica_hides_no_overload() {
    let mut plan = three_hosts();
    plan.network.site_speed = Some(BitRate::from_megabits(19));
    for (name, replica_seconds) in [("Mail", None), ("Shop", Some(300))] {
        plan.services.push(Service {
            name: name.to_owned(),
            vms: vec!["v0".to_owned()],
            replica_seconds,
            changed_gigabytes: Some(9),
            ..Service::default()
        });
    }
    assert_state("L4", &plan, |_| {}, Some(State::Missing));
    let faster = |plan: &mut Plan| plan.network.site_speed = Some(BitRate::from_megabits(20));
    assert_state("L4", &plan, faster, Some(State::NotTold));
    // A stateless service needs no replica.
    plan.services[0].keeps_data = Some(false);
    assert_state("L4", &plan, faster, Some(State::Met));
}

/// Writing 100 MB/s needs 800 Mbit/s. Storage Spaces Direct allows a 1 ms round trip, and vSAN
/// requires 10 Gbit/s.
#[test]
fn mirror_needs_low_latency_and_enough_bandwidth() {
    let state_of = |kind, milliseconds, megabits, mirror_across| {
        let mut plan = simple_plan(&[64, 64], &[(8, 0), (8, 1)]);
        plan.hosts[0].site = Some("north".to_owned());
        plan.hosts[1].site = Some("south".to_owned());
        plan.storage.kind = Some(kind);
        // `apart` is the failure unit across which the copies are spread.
        plan.storage.apart = mirror_across;
        plan.storage.written = Some(ByteRate::from_megabytes(100));
        plan.network.site_round_trip = Some(Duration::from_millis(milliseconds));
        plan.network.site_speed = Some(BitRate::from_megabits(megabits));
        state(&plan, "L6").unwrap()
    };
    let (s2d, vsan, ceph) =
        (StorageKind::StorageSpacesDirect, StorageKind::VsanOriginal, StorageKind::Ceph);
    let by_site = Some(FailureUnit::Site);
    for (kind, milliseconds, megabits, mirror_across, expected) in [
        (ceph, 5, 800, by_site, State::Met),
        (ceph, 5, 799, by_site, State::Missing),
        (ceph, 6, 800, by_site, State::Missing),
        (ceph, 5, 800, None, State::NotTold),
        (s2d, 1, 800, by_site, State::Met),
        (s2d, 2, 800, by_site, State::Missing),
        (vsan, 5, 9_000, by_site, State::Missing),
        (vsan, 5, 10_000, by_site, State::Met),
    ] {
        let actual = state_of(kind, milliseconds, megabits, mirror_across);
        assert_eq!(actual, expected, "{kind:?}, {milliseconds} ms, {megabits} Mbit/s");
    }
}

/// Enough GPU partitions are free, but their number differs between hosts.
#[test]
fn reports_hosts_with_unequal_gpu_partitions() {
    let _snapshot_guard = wording::snapshot!();
    let mut plan = three_hosts();
    plan.vms[0].gpu_parts = 1;
    // The state and text of H6, which requires equal numbers of GPU partitions.
    let gpu_finding = |plan: &Plan| {
        let findings = readiness(plan, &assessment(plan)).into_iter();
        let mut matching = findings.filter(|finding| finding.check.code == "H6");
        matching.next().map(|finding| (finding.state, finding.found)).unwrap()
    };
    for host in &mut plan.hosts {
        host.gpu_parts = Some(4);
    }
    assert_eq!(gpu_finding(&plan).0, State::Met);
    plan.hosts[1].gpu_parts = Some(8);
    plan.hosts[2].gpu_parts = None;
    let (state, text) = gpu_finding(&plan);
    assert_eq!(state, State::Missing);
    wording::check(&text, &["h0", "4", "h1", "8", "h2"]);
    // Hosts that are out of service are ignored.
    plan.hosts[2].state = HostState::Maintenance;
    plan.hosts[1].gpu_parts = Some(4);
    assert_eq!(gpu_finding(&plan).0, State::Met);
}

/// A Windows drain saves the state of low-priority VMs, although they could be live-migrated.
#[test]
fn reports_why_vms_are_not_live_migrated() {
    let _snapshot_guard = wording::snapshot!();
    let mut plan = three_hosts();
    plan.vms[1].priority = Priority::Low;
    plan.vms[2].host_bound = true;
    let findings = readiness(&plan, &assessment(&plan));
    // N4: every VM can be live migrated.
    let finding = findings.iter().find(|finding| finding.check.code == "N4").unwrap();
    wording::check(&finding.found, &["v2", "v1"]);
}

/// Compatibility mode works between CPU generations but not between vendors, regardless of free
/// capacity.
#[test]
fn cpu_mismatch_points_to_the_responsible_field() {
    let _snapshot_guard = wording::snapshot!();
    let mut plan = simple_plan(&[64, 64], &[(8, 0)]);
    let mut check = |second_cpu: &str, compatibility_mode, place: Place| {
        plan.hosts[0].processor = Some("Intel Ice Lake".to_owned());
        plan.hosts[1].processor = Some(second_cpu.to_owned());
        plan.policy.processor_compatibility = Some(compatibility_mode);
        let findings = readiness(&plan, &assessment(&plan));
        // H3: the CPUs are compatible. N4: every VM can be live migrated.
        for code in ["H3", "N4"] {
            let finding = findings.iter().find(|finding| finding.check.code == code).unwrap();
            assert_eq!(finding.place.as_ref(), Some(&place), "{code}: {second_cpu}");
            assert_eq!(finding.state, State::Missing, "{code}: {second_cpu}");
        }
        let migration_finding = findings.iter().find(|finding| finding.check.code == "N4");
        wording::check(&migration_finding.unwrap().found, &["v0"]);
    };
    check("AMD Milan", true, Place::Host(1, "hosts[].processor"));
    let mode_field = Place::Field("policy.processorCompatibility");
    check("Intel Cascade Lake", false, mode_field);
}

/// With one of five hosts offline, dynamic quorum has four votes, which can split evenly. Static
/// quorum still has five.
#[test]
fn offline_host_changes_the_dynamic_vote_count() {
    let with_offline_host = |hosts: usize, rule| {
        let mut plan = simple_plan(&vec![64; hosts], &[(8, 0)]);
        plan.hosts[4].state = HostState::Offline;
        plan.policy.witness = Some(Witness::None);
        plan.policy.quorum = Some(rule);
        plan
    };
    // N3: an even number of votes has a witness.
    for (hosts, rule, expected) in [
        (5, QuorumRule::Dynamic, State::Missing),
        (6, QuorumRule::Dynamic, State::Met),
        (5, QuorumRule::Majority, State::Met),
        (6, QuorumRule::Majority, State::Missing),
    ] {
        let plan = with_offline_host(hosts, rule);
        assert_eq!(state(&plan, "N3"), Some(expected), "{hosts} {rule:?}");
    }
    // N5: hosts reserve memory. The zero reserve of an offline host is ignored.
    let mut plan = with_offline_host(5, QuorumRule::Dynamic);
    plan.hosts.iter_mut().for_each(|host| host.reserve = Some(Memory::from_gib(8)));
    plan.hosts[4].reserve = Some(Memory::ZERO);
    assert_eq!(state(&plan, "N5"), Some(State::Met));
    // L3: the witness is at a third site. It applies while one site has half of the votes.
    // The three sites have two, one and one voting hosts.
    let mut plan = with_offline_host(5, QuorumRule::Dynamic);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south", "west"][index % 3].to_owned());
    }
    assert_eq!(state(&plan, "L3"), Some(State::Missing));
    plan.hosts[4].state = HostState::InService;
    assert_eq!(state(&plan, "L3"), None);
}

#[test]
fn replica_interval_must_be_supported() {
    for (platform, seconds, is_offered) in [
        (PlatformId::AzureLocal, 45, false),
        (PlatformId::AzureLocal, 30, true),
        (PlatformId::HyperV2012, 30, false),
        (PlatformId::Proxmox, 90, true),
    ] {
        let mut plan = three_hosts();
        plan.platform = platform;
        plan.services.push(Service {
            vms: vec!["v0".to_owned()],
            replica_seconds: Some(seconds),
            changed_gigabytes: Some(0),
            ..Service::default()
        });
        // L4: replication meets the recovery point objective. No data changes, so bandwidth is no
        // limit.
        let passes = state(&plan, "L4") == Some(State::Met);
        assert_eq!(passes, is_offered, "{platform:?}, {seconds} s");
    }
}

#[test]
fn accepting_a_risk_requires_a_reason() {
    for (risk, is_accepted) in [("H2: until May", true), ("H2:", false), ("H2", false)] {
        let mut plan = three_hosts();
        plan.readiness.missing.push("H2".to_owned());
        plan.readiness.accepted.push(risk.to_owned());
        let actual = state(&plan, "H2");
        assert_eq!(actual != Some(State::Missing), is_accepted, "{risk}");
        let problems = headroom_solver::validate::check(&plan).problems;
        // E1061: an accepted risk has no reason and is ignored.
        let missing_reason = problems.iter().find(|problem| problem.code.0 == 1061);
        assert_eq!(missing_reason.is_none(), is_accepted, "{risk}");
    }
}

/// Findings are sorted by severity, then by code in numeric order.
#[test]
fn most_severe_findings_come_first() {
    // A single port (fails P1) with LBFO teaming (P10) and SR-IOV (P9). The host-bound VM fails N4,
    // and the zero host reserve N5.
    let mut plan = super::ports::with_ports("1 lbfo sr-iov");
    (plan.vms[0].host_bound, plan.vms[0].highly_available) = (true, false);
    let text = advice(&plan, "readiness", Effort::INTERACTIVE).unwrap();
    let table = text.blocks.iter().find_map(|block| match block {
        Block::Table(table) if table.heads[1] == "Severity" => Some(table),
        _ => None,
    });
    let rows = &table.unwrap().rows;
    // The web app links each code to its input.
    assert_eq!(table.unwrap().heads[0], "Code");
    assert!(rows.iter().all(|row| row.input.is_some()));
    let codes: Vec<String> = rows.iter().map(|row| row.texts()[0].clone()).collect();
    // P1 and P10 are errors, N4 and N5 are warnings, and P9 is advice.
    assert_eq!(codes, ["P1", "P10", "N4", "N5", "P9"]);
}
