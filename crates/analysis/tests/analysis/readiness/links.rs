//! The link between sites, GPU partitions, and answers for unknown checks.

use std::time::Duration;

use headroom::base::problem::Place;
use headroom::model::{
    FailureUnit, HostState, Plan, PlatformId, Priority, QuorumRule, Service, StorageKind, Witness,
};
use headroom::readiness::{State, readiness, unknown_codes};
use headroom::report::advice::advice;
use headroom::report::blocks::Block;
use headroom::settings::Effort;
use headroom::units::{BitRate, ByteRate, Memory};

use super::{check, state, three};
use test_support::plain::{answers, plain};
use test_support::wording;

/// A mirror over 20 ms is too slow; one over 2 ms is fast enough, and nobody has said that there is one. 9 GB an hour
/// are 20 Mbit/s.
#[test]
fn the_link_between_sites_carries_what_it_must() {
    let mut plan = plain(&[64, 64], &[(8, 0), (8, 1)]);
    plan.hosts[0].site = Some("north".to_owned());
    plan.hosts[1].site = Some("south".to_owned());
    let far = |milliseconds| {
        move |plan: &mut Plan| {
            plan.network.site_round_trip = Some(Duration::from_millis(milliseconds))
        }
    };
    check("L6", &plan, far(20), Some(State::Missing));
    check("L6", &plan, far(2), Some(State::NotTold));
    plan.services.push(Service {
        vms: vec!["v0".to_owned()],
        replica_seconds: Some(300),
        changed_gigabytes: Some(9),
        ..Service::default()
    });
    let link = |megabits| {
        move |plan: &mut Plan| plan.network.site_speed = Some(BitRate::from_megabits(megabits))
    };
    check("L4", &plan, |_| {}, Some(State::NotTold));
    check("L4", &plan, link(19), Some(State::Missing));
    check("L4", &plan, link(20), Some(State::Met));
}

#[test]
fn answers_about_no_check_are_named() {
    let mut plan = three();
    plan.readiness.met = vec!["H1".to_owned(), "H99".to_owned()];
    plan.readiness.accepted = vec!["P12: in spring".to_owned()];
    assert_eq!(unknown_codes(&plan), ["H99", "P12"]);
}

/// Whatever else is open: 9 GB an hour are more than 19 Mbit/s carry.
#[test]
fn a_service_without_a_replica_hides_no_overload() {
    let mut plan = three();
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
    check("L4", &plan, |_| {}, Some(State::Missing));
    let faster = |plan: &mut Plan| plan.network.site_speed = Some(BitRate::from_megabits(20));
    check("L4", &plan, faster, Some(State::NotTold));
    // What keeps no data needs none.
    plan.services[0].keeps_data = Some(false);
    check("L4", &plan, faster, Some(State::Met));
}

/// 100 MB/s are 800 Mbit/s. Storage Spaces Direct bears 1 ms, and vSAN asks for 10 Gbit/s.
#[test]
fn a_mirror_needs_a_link_that_is_short_and_wide() {
    let state_of = |kind, milliseconds, megabits, apart| {
        let mut plan = plain(&[64, 64], &[(8, 0), (8, 1)]);
        plan.hosts[0].site = Some("north".to_owned());
        plan.hosts[1].site = Some("south".to_owned());
        plan.storage.kind = Some(kind);
        plan.storage.apart = apart;
        plan.storage.written = Some(ByteRate::from_megabytes(100));
        plan.network.site_round_trip = Some(Duration::from_millis(milliseconds));
        plan.network.site_speed = Some(BitRate::from_megabits(megabits));
        state(&plan, "L6").unwrap()
    };
    let (direct, vsan, ceph) = (
        StorageKind::StorageSpacesDirect,
        StorageKind::VsanOriginal,
        StorageKind::Ceph,
    );
    let by_site = Some(FailureUnit::Site);
    for (kind, milliseconds, megabits, apart, expected) in [
        (ceph, 5, 800, by_site, State::Met),
        (ceph, 5, 799, by_site, State::Missing),
        (ceph, 6, 800, by_site, State::Missing),
        (ceph, 5, 800, None, State::NotTold),
        (direct, 1, 800, by_site, State::Met),
        (direct, 2, 800, by_site, State::Missing),
        (vsan, 5, 9_000, by_site, State::Missing),
        (vsan, 5, 10_000, by_site, State::Met),
    ] {
        let found = state_of(kind, milliseconds, megabits, apart);
        assert_eq!(
            found, expected,
            "{kind:?}, {milliseconds} ms, {megabits} Mbit/s"
        );
    }
}

/// Enough parts are free, but not as many on each host.
#[test]
fn hosts_with_other_parts_of_gpus_are_named() {
    let _wording = wording::snapshot!();
    let mut plan = three();
    plan.vms[0].gpu_parts = 1;
    let found = |plan: &Plan| {
        let findings = readiness(plan, &answers(plan)).into_iter();
        let mut found = findings.filter(|one| one.check.code == "H6");
        found.next().map(|one| (one.state, one.found)).unwrap()
    };
    for host in &mut plan.hosts {
        host.gpu_parts = Some(4);
    }
    assert_eq!(found(&plan).0, State::Met);
    plan.hosts[1].gpu_parts = Some(8);
    plan.hosts[2].gpu_parts = None;
    let (state, text) = found(&plan);
    assert_eq!(state, State::Missing);
    wording::check(&text, &["h0", "4", "h1", "8", "h2"]);
    // What is out of service is no matter.
    plan.hosts[2].state = HostState::Maintenance;
    plan.hosts[1].gpu_parts = Some(4);
    assert_eq!(found(&plan).0, State::Met);
}

/// A drain of Windows saves VMs of low priority, though they could move while they run.
#[test]
fn what_does_not_move_is_named_with_the_reason() {
    let _wording = wording::snapshot!();
    let mut plan = three();
    plan.vms[1].priority = Priority::Low;
    plan.vms[2].host_bound = true;
    let findings = readiness(&plan, &answers(&plan));
    let found = findings.iter().find(|one| one.check.code == "N4").unwrap();
    wording::check(&found.found, &["v2", "v1"]);
}

/// Compatibility mode helps between generations, not between vendors, however much room there is.
#[test]
fn unlike_processors_lead_to_the_field_that_says_so() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64, 64], &[(8, 0)]);
    let mut check = |other: &str, mode, place: Place| {
        plan.hosts[0].processor = Some("Intel Ice Lake".to_owned());
        plan.hosts[1].processor = Some(other.to_owned());
        plan.policy.processor_compatibility = Some(mode);
        let findings = readiness(&plan, &answers(&plan));
        for code in ["H3", "N4"] {
            let found = findings.iter().find(|one| one.check.code == code).unwrap();
            assert_eq!(found.place.as_ref(), Some(&place), "{code}: {other}");
            assert_eq!(found.state, State::Missing, "{code}: {other}");
        }
        let moves = findings.iter().find(|one| one.check.code == "N4");
        wording::check(&moves.unwrap().found, &["v0"]);
    };
    check("AMD Milan", true, Place::Host(1, "hosts[].processor"));
    let mode = Place::Field("policy.processorCompatibility");
    check("Intel Cascade Lake", false, mode);
}

/// Of five hosts four vote while one is off, and may part into halves; where votes stay what they are there are five.
#[test]
fn a_host_that_is_off_makes_votes_even_or_odd() {
    let with_one_off = |hosts: usize, rule| {
        let mut plan = plain(&vec![64; hosts], &[(8, 0)]);
        plan.hosts[4].state = HostState::Offline;
        plan.policy.witness = Some(Witness::None);
        plan.policy.quorum = Some(rule);
        plan
    };
    for (hosts, rule, expected) in [
        (5, QuorumRule::Dynamic, State::Missing),
        (6, QuorumRule::Dynamic, State::Met),
        (5, QuorumRule::Majority, State::Met),
        (6, QuorumRule::Majority, State::Missing),
    ] {
        let plan = with_one_off(hosts, rule);
        assert_eq!(state(&plan, "N3"), Some(expected), "{hosts} {rule:?}");
    }
    // Nobody has to say what a host keeps for itself that is off.
    let mut plan = with_one_off(5, QuorumRule::Dynamic);
    plan.hosts.iter_mut().for_each(|host| host.reserve = None);
    plan.hosts[4].reserve = Some(Memory::ZERO);
    assert_eq!(state(&plan, "N5"), Some(State::Met));
    // Two, one and one in three sites.
    let mut plan = with_one_off(5, QuorumRule::Dynamic);
    for (at, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south", "west"][at % 3].to_owned());
    }
    assert_eq!(state(&plan, "L3"), Some(State::Missing));
    plan.hosts[4].state = HostState::InService;
    assert_eq!(state(&plan, "L3"), None);
}

#[test]
fn a_replica_has_an_interval_that_the_platform_offers() {
    for (platform, seconds, is_offered) in [
        (PlatformId::AzureLocal, 45, false),
        (PlatformId::AzureLocal, 30, true),
        (PlatformId::HyperV2012, 30, false),
        (PlatformId::Proxmox, 90, true),
    ] {
        let mut plan = three();
        plan.platform = platform;
        plan.services.push(Service {
            vms: vec!["v0".to_owned()],
            replica_seconds: Some(seconds),
            changed_gigabytes: Some(0),
            ..Service::default()
        });
        let found = state(&plan, "L4") == Some(State::Met);
        assert_eq!(found, is_offered, "{platform:?}, {seconds} s");
    }
}

/// A risk without a reason is none that anybody has accepted.
#[test]
fn a_risk_is_accepted_for_a_reason() {
    for (risk, is_accepted) in [("H2: until May", true), ("H2:", false), ("H2", false)] {
        let mut plan = three();
        plan.readiness.missing.push("H2".to_owned());
        plan.readiness.accepted.push(risk.to_owned());
        let found = state(&plan, "H2");
        assert_eq!(found != Some(State::Missing), is_accepted, "{risk}");
        let problems = headroom::validate::check(&plan).problems;
        let told = problems.iter().find(|problem| problem.code.0 == 1061);
        assert_eq!(told.is_none(), is_accepted, "{risk}");
    }
}

/// By severity, then by code; P10 comes after P9.
#[test]
fn the_gravest_come_first() {
    let mut plan = super::ports::with("1 lbfo sr-iov");
    (plan.vms[0].host_bound, plan.vms[0].highly_available) = (true, false);
    let text = advice(&plan, "readiness", Effort::INTERACTIVE).unwrap();
    let table = text.blocks.iter().find_map(|block| match block {
        Block::Table(table) if table.heads[1] == "Severity" => Some(table),
        _ => None,
    });
    let rows = &table.unwrap().rows;
    // The page draws a link beside each code.
    assert_eq!(table.unwrap().heads[0], "Code");
    assert!(rows.iter().all(|row| row.input.is_some()));
    let codes: Vec<String> = rows.iter().map(|row| row.texts()[0].clone()).collect();
    assert_eq!(codes, ["P1", "P10", "N4", "N5", "P9"]);
}
