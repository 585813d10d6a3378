//! Recommended actions: small worked cases and property tests.
//!
//! Plans are built from host sizes in GiB and VMs given as (GiB, host index). In the results, `now`
//! evaluates the unchanged plan and `then` the plan after an action.

use headroom_analysis::advice::fixes::{Action, Deficiency, Fix, RecommendedActions};
use headroom_analysis::advice::hosts::purchases;
use headroom_model::model::{
    FailureUnit, HostGroup, HostState, Plan, PlatformId, Protection, Service, StorageKind,
    Takeover, VmGroup, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use proptest::prelude::*;
use test_support::advice::next_actions;

use crate::advice::{EFFORT, property_case_count};
use test_support::advice::fixes_of;
use test_support::extreme_plans::extreme_plans;
use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::sites::{in_site, sites};
use test_support::strategies::{clusters, config_with_cases};
use test_support::wording;

/// Returns the recommended actions, after asserting how many failures the unchanged plan tolerates.
#[track_caller]
fn recommend(plan: &Plan, expected_tolerated: u32) -> RecommendedActions {
    let fixes = next_actions(plan, Effort::THOROUGH).unwrap();
    assert_eq!(fixes.now.assessment.capacity_only().tolerated(), Some(expected_tolerated));
    fixes
}

/// The codes of the failed readiness checks, such as N3 (quorum) or S1 (anti-affinity). See
/// `docs/reference/readiness.md`.
fn failed_checks(deficiencies: &[Deficiency]) -> Vec<&str> {
    let codes = deficiencies.iter().filter_map(|deficiency| match deficiency {
        Deficiency::Danger { code, .. } => Some(*code),
        _ => None,
    });
    codes.collect()
}

/// The number of failures that the plan tolerates once `action` is applied.
fn tolerated_after(action: &Action) -> Option<u32> {
    action.then.assessment.capacity_only().tolerated()
}

#[test]
fn witness_ranks_before_a_third_host() {
    // Each host has capacity for both VMs, but one of two votes is not a majority.
    let mut plan = simple_plan(&[16; 2], &[(4, 0), (4, 1)]);
    plan.policy.witness = Some(Witness::None);
    let fixes = recommend(&plan, 0);
    assert_eq!(failed_checks(&fixes.now.lacks), ["N3"]);
    let [add_witness, add_host] = fixes.actions.as_slice() else {
        panic!("{:?}", fixes.actions.len());
    };
    let [Fix::Witness { kind, .. }] = &fixes_of(add_witness)[..] else {
        panic!("{:?}", fixes_of(add_witness));
    };
    assert_eq!(*kind, Witness::Disk);
    assert_eq!(add_witness.then.plan.policy.witness, Some(Witness::Disk));
    // A third host also provides a third vote.
    assert!(matches!(fixes_of(add_host).as_slice(), [Fix::Buy(_)]));
    assert_eq!(add_host.then.plan.host_count(), 3);
    for action in [add_witness, add_host] {
        assert_eq!(tolerated_after(action), Some(1));
        assert!(action.then.is_settled());
    }
}

#[test]
fn moves_come_before_a_purchase() {
    // The 12 GiB VM does not fit on a 16 GiB host that uses 6 GiB. One move empties a host for it.
    let plan = simple_plan(&[16; 3], &[(12, 0), (6, 1), (6, 2)]);
    let fixes = recommend(&plan, 0);
    let action = &fixes.actions[0];
    let [Fix::Move(relocation)] = &fixes_of(action)[..] else {
        panic!("{:?}", fixes_of(action));
    };
    assert_eq!(relocation.moves.as_ref().unwrap().steps.len(), 1);
    assert_eq!(tolerated_after(action), Some(1));
    let hosts: Vec<_> = action.then.plan.vms.iter().map(|vm| &vm.current_hosts).collect();
    assert_eq!(hosts[0], &["h0"]);
    assert_eq!(hosts[1], hosts[2], "{hosts:?}");
    // More memory and another host are the alternatives.
    assert_eq!(fixes.actions.len(), 3);
}

#[test]
fn purchase_action_matches_purchase_advice() {
    // The VMs need 40 GiB and any failure leaves 32 GiB, so moves cannot help.
    let mut plan = simple_plan(&[16; 3], &[(8, 0), (8, 0), (8, 1), (8, 1), (8, 2)]);
    let fixes = recommend(&plan, 0);
    let action = &fixes.actions[1];
    let [Fix::Buy(bought)] = &fixes_of(action)[..] else {
        panic!("{:?}", fixes_of(action));
    };
    let purchase_advice = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert_eq!((bought[0].count, tolerated_after(action)), (1, Some(1)));
    assert_eq!(purchase_advice.advised().unwrap().1.number, 1);
    // Four hosts keep quorum without a witness, so the fix does not include one.
    plan.policy.witness = Some(Witness::None);
    let purchase = &recommend(&plan, 0).actions[1];
    assert!(matches!(fixes_of(purchase)[..], [Fix::Buy(_)]));
    assert_eq!(failed_checks(&purchase.then.lacks), ["N3"]);
}

/// If h0 fails, each of its 14 GiB VMs needs a 16 GiB host. One is bought. The other, h2, uses 4
/// GiB, which fit on the large hosts.
#[test]
fn hosts_are_of_the_most_common_model_and_need_no_moves() {
    let vms = [(14, 0), (14, 0), (14, 1), (14, 1), (2, 2), (2, 2)];
    let fixes = recommend(&simple_plan(&[32, 32, 16], &vms), 0);
    let action = &fixes.actions[1];
    let [Fix::Buy(bought)] = &fixes_of(action)[..] else {
        panic!("{:?}", fixes_of(action));
    };
    assert_eq!(bought[0].like.memory, Memory::from_gib(32));
    assert!(action.then.is_settled() && tolerated_after(action) == Some(1));
}

#[test]
fn move_fixes_anti_affinity_violation() {
    for hosts in [2, 3] {
        let mut plan = simple_plan(&[16; 3][..hosts], &[(4, 0), (4, 0)]);
        for vm in &mut plan.vms {
            vm.anti_affinity = Some("controllers".to_owned());
        }
        let fixes = recommend(&plan, 1);
        assert_eq!(failed_checks(&fixes.now.lacks), ["S1"]);
        let action = &fixes.actions[0];
        assert!(matches!(fixes_of(action).as_slice(), [Fix::Move(_)]));
        assert_ne!(action.then.plan.vms[0].current_hosts, action.then.plan.vms[1].current_hosts);
        assert!(action.then.is_settled() && tolerated_after(action) == Some(1));
    }
}

#[test]
fn moves_separate_guest_cluster_nodes() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 0), (8, 0)]);
    let names = plan.vms.iter().map(|vm| vm.name.clone());
    plan.services.push(Service {
        name: "Finance".to_owned(),
        vms: names.collect(),
        takeover: Some(Takeover::GuestCluster),
        needed: Some(2),
        ..Service::default()
    });
    let fixes = recommend(&plan, 1);
    assert_eq!(failed_checks(&fixes.now.lacks), ["S1"]);
    let action = &fixes.actions[0];
    let [Fix::Move(relocation)] = &fixes_of(action)[..] else {
        panic!("{:?}", fixes_of(action));
    };
    // The service tolerates one failed node, so each node needs its own host.
    let moves = relocation.moves.as_ref().unwrap();
    assert_eq!((moves.steps.len(), moves.stuck.len()), (2, 0));
    assert!(action.then.is_settled() && tolerated_after(action) == Some(1));
}

#[test]
fn recommends_quorum_device_for_four_votes() {
    let mut plan = Plan::empty("four", PlatformId::Proxmox);
    plan.hosts = vec![HostGroup { count: 4, ..HostGroup::new("node", Memory::from_gib(64), 16) }];
    plan.vms = vec![VmGroup { count: 8, ..VmGroup::new("vm", Memory::from_gib(8), 2) }];
    // Quorum is three of four votes without the device, and three of five with it.
    let fixes = recommend(&plan, 1);
    assert_eq!(failed_checks(&fixes.now.lacks), ["N3"]);
    let action = &fixes.actions[0];
    assert_eq!(action.then.plan.policy.witness, Some(Witness::QuorumDevice));
    assert!(action.then.is_settled());
    assert_eq!(tolerated_after(action), Some(2));
}

/// Three copies tolerate one failure. Two failures require four copies and five Ceph monitors.
#[test]
fn more_data_copies_can_require_more_hosts() {
    let mut plan = simple_plan(&[64; 3], &[(4, 0), (4, 1)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.tolerate = Some(2);
    plan.storage.kind = Some(StorageKind::Ceph);
    plan.storage.protection = Some(Protection::ThreeCopies);
    let fixes = recommend(&plan, 1);
    let action = &fixes.actions[0];
    let [Fix::Buy(_), Fix::Protect(Protection::FourCopies), Fix::AddMonitors(_)] =
        &fixes_of(action)[..]
    else {
        panic!("{:?}", fixes_of(action));
    };
    assert_eq!((action.then.plan.host_count(), tolerated_after(action)), (5, Some(2)));
}

/// The witness is in the first of two sites with two hosts each, so a failure of that site leaves 2
/// of 5 votes. With the witness in a third site, either failure leaves 3 votes.
#[test]
fn recommends_moving_witness_to_a_third_site() {
    let mut plan = sites(PlatformId::HyperV2022, &[2, 2]);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = in_site(0);
    let fixes = recommend(&plan, 0);
    let action = &fixes.actions[0];
    assert!(matches!(fixes_of(action).as_slice(), [Fix::ThirdPlace]), "{:?}", fixes_of(action));
    assert_eq!(action.then.plan.policy.witness_place, Some(WitnessPlace::Elsewhere));
    assert_eq!(tolerated_after(action), Some(1));
}

/// Any of three two-host sites can fail, with or without a witness. However, a 3:3 network split
/// stops both halves, although no set of whole sites has three votes.
#[test]
fn a_witness_that_only_breaks_a_tie_is_an_open_issue_and_no_action() {
    let mut plan = Plan::empty("six", PlatformId::Proxmox);
    plan.hosts = ["A", "B", "C"]
        .map(|site| HostGroup {
            count: 2,
            site: Some(site.to_owned()),
            ..HostGroup::new(site, Memory::from_gib(64), 16)
        })
        .to_vec();
    plan.vms = vec![VmGroup { count: 6, ..VmGroup::new("vm", Memory::from_gib(8), 2) }];
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    let fixes = recommend(&plan, 1);
    assert_eq!(failed_checks(&fixes.now.lacks), ["N3"]);
    assert!(fixes.actions.iter().all(|action| action.then.plan.policy.witness.is_none()));
}

#[test]
fn combines_dependent_steps_into_one_action() {
    // Two failures lose quorum. In addition, the 14 GiB VM does not fit on a 16 GiB host that uses
    // 6 GiB.
    let mut plan = simple_plan(&[16, 16, 16, 16], &[(14, 0), (6, 1), (6, 2)]);
    plan.policy.witness = Some(Witness::None);
    plan.policy.tolerate = Some(2);
    plan.hosts[3].state = HostState::Maintenance;
    let fixes = next_actions(&plan, Effort::THOROUGH).unwrap();
    let sufficient_action = fixes.actions.iter().find(|action| tolerated_after(action) >= Some(2));
    let steps = fixes_of(sufficient_action.expect("an action"));
    assert!(steps.len() > 1, "{steps:?}");
}

#[test]
fn drops_a_rule_only_as_a_last_resort() {
    // The VM is pinned to h0, so it stays down if h0 fails.
    let mut plan = simple_plan(&[16; 3], &[(8, 0)]);
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    let fixes = recommend(&plan, 0);
    let [action] = fixes.actions.as_slice() else {
        panic!("{:?}", fixes.actions.len());
    };
    assert!(matches!(fixes_of(action).as_slice(), [Fix::Lift(_)]));
    assert!(action.then.plan.vms[0].possible_owners.is_empty());
    assert_eq!(tolerated_after(action), Some(1));
}

#[test]
fn returning_hosts_to_service_includes_required_moves() {
    // The two VMs of an affinity group are on different hosts, both in maintenance.
    let mut plan = simple_plan(&[10; 4], &[(2, 2), (2, 3), (2, 0)]);
    for index in [2, 3] {
        plan.hosts[index].state = HostState::Maintenance;
        plan.vms[index - 2].affinity = Some("pair".to_owned());
    }
    let fixes = recommend(&plan, 1);
    let action = &fixes.actions[0];
    assert!(
        matches!(fixes_of(action).as_slice(), [Fix::Return(_), Fix::Move(_)]),
        "{:?}",
        fixes_of(action)
    );
    assert!(action.then.is_settled() && tolerated_after(action) >= Some(2));
}

#[test]
fn recommends_fixing_checks_marked_as_failed() {
    let mut plan = simple_plan(&[16; 3], &[(4, 0)]);
    plan.readiness.missing = vec!["H2".to_owned(), "H1".to_owned(), "N6".to_owned()];
    let fixes = recommend(&plan, 1);
    // N6 is omitted because its severity is only a warning.
    assert_eq!(failed_checks(&fixes.now.lacks), ["H1", "H2"]);
    let action = &fixes.actions[0];
    assert!(matches!(fixes_of(action).as_slice(), [Fix::Settle { code: "H1", .. }]));
    assert_eq!(failed_checks(&action.then.lacks), ["H2"]);
    assert_eq!(action.then.plan.readiness.met, ["H1"]);
}

#[test]
fn actions_for_a_safe_plan_target_one_more_failure() {
    let fixes = recommend(&simple_plan(&[16; 3], &[(4, 0)]), 1);
    assert!(fixes.now.is_settled());
    for action in &fixes.actions {
        assert_eq!(tolerated_after(action), Some(2));
    }
}

/// Stretched vSAN mirrors all data in both sites, and needs a witness to decide which site
/// continues.
#[test]
fn stretched_storage_needs_its_own_witness() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    plan.policy.witness = Some(Witness::None);
    let fixes = recommend(&plan, 0);
    let action = &fixes.actions[0];
    assert!(matches!(fixes_of(action).as_slice(), [Fix::DataWitnessElsewhere]));
    assert!(action.then.survives(1));
}

/// If h0 fails, v0 can restart only on its replica host h1, where v1 leaves too little memory.
/// Moving v1 to its own replica host h2 fixes that, and its disks on h1 become the replica.
#[test]
fn moving_to_a_replica_host_reverses_replication() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16; 3], &[(10, 0), (10, 1)]);
    for (vm, replica_host) in plan.vms.iter_mut().zip(["h1", "h2"]) {
        vm.copies_on = vec![replica_host.to_owned()];
    }
    let fixes = recommend(&plan, 0);
    let action = &fixes.actions[0];
    assert!(matches!(fixes_of(action).as_slice(), [Fix::Move(_)]));
    let moved_vm = &action.then.plan.vms[1];
    assert_eq!(
        (&moved_vm.current_hosts[0], &moved_vm.copies_on[0]),
        (&"h2".to_owned(), &"h1".to_owned())
    );
    assert_eq!(tolerated_after(action), Some(1));
    let text = headroom_text::report::advice::recommendations(&fixes);
    wording::check(&text.headline, &["v1", "h1", "h2"]);
}

/// Checks that no action reduces fault tolerance, that a thorough assessment confirms each
/// prediction, and that the most effective actions come first.
fn check_actions(plan: &Plan) -> Result<(), TestCaseError> {
    let fixes = next_actions(plan, EFFORT).unwrap();
    let target = fixes.now.assessment.cluster.failures;
    let tolerated_failures = |plan: &Plan| {
        let assessment = assess_fully(plan, Effort::THOROUGH.to_decide(plan)).assessment;
        assessment.map(|assessment| assessment.tolerated().map(|tolerated| tolerated.min(target)))
    };
    let before = tolerated_failures(plan);
    for action in &fixes.actions {
        let after = tolerated_failures(&action.then.plan);
        prop_assert!(after >= before, "{:?}: {after:?} after {before:?}", fixes_of(action));
        let promised = tolerated_after(action).map(|tolerated| tolerated.min(target));
        prop_assert!(
            after >= Some(promised),
            "{:?}: {after:?}, not {promised:?}",
            fixes_of(action)
        );
        let effort = EFFORT.to_decide(&action.then.plan);
        let reassessed = assess_fully(&action.then.plan, effort).assessment.unwrap().assessment;
        prop_assert_eq!(&reassessed.with_next_level(effort), &action.then.assessment);
    }
    // A cluster without running VMs meets any target if it survives the failure of all its hosts.
    let reachable = fixes.now.assessment.target();
    let tolerated =
        |action: &Action| tolerated_after(action).map(|tolerated| tolerated.min(reachable));
    let open_checks = |action: &Action| {
        let concerns = || action.then.summary.concerns();
        (
            concerns()
                .filter(|check| check.state == headroom_assess::assess::checks::CheckState::Fail)
                .count(),
            concerns().count(),
        )
    };
    // Only a fix that leaves fewer checks open may precede one that tolerates more.
    for pair in fixes.actions.windows(2) {
        let is_ordered = tolerated(&pair[0]) >= tolerated(&pair[1])
            || open_checks(&pair[0]) < open_checks(&pair[1]);
        prop_assert!(is_ordered, "{:?} before {:?}", fixes_of(&pair[0]), fixes_of(&pair[1]));
    }
    Ok(())
}

proptest! {
    #![proptest_config(config_with_cases(property_case_count()))]

    #[test]
    fn actions_give_predicted_result_for_random_clusters(plan in clusters()) {
        check_actions(&plan)?;
    }

    #[test]
    fn actions_give_predicted_result_for_arbitrary_plans(plan in extreme_plans()) {
        check_actions(&plan)?;
    }
}

#[test]
fn actions_give_predicted_result_for_an_overloaded_cluster_in_maintenance() {
    let mut plan = Plan::empty("law", PlatformId::HyperV2022);
    for (index, gib) in [10, 8, 6].into_iter().enumerate() {
        let mut host = HostGroup::new(&format!("host{index}x"), Memory::from_gib(gib), 4);
        (host.reserve, host.site) = (Some(Memory::ZERO), Some(format!("site{index}")));
        host.clock = headroom_model::units::Megahertz::new(2500);
        plan.hosts.push(host);
    }
    plan.hosts[2].state = headroom_model::model::HostState::Maintenance;
    let vms: [(u64, u32, &[u8]); 5] =
        [(2, 2, &[0]), (3, 1, &[0]), (2, 1, &[0, 1, 0]), (4, 2, &[1]), (4, 2, &[0; 3])];
    for (index, (gib, vcpus, hosts)) in vms.into_iter().enumerate() {
        let mut vm = VmGroup::new(&format!("vm{index}x"), Memory::from_gib(gib), vcpus);
        (vm.count, vm.highly_available) = (hosts.len() as u32, index % 2 == 1);
        vm.current_hosts = hosts.iter().map(|host| format!("host{host}x")).collect();
        plan.vms.push(vm);
    }
    plan.policy.tolerate = Some(1);
    plan.policy.vm_overhead = Some(headroom_model::model::VmOverhead::Fixed(Memory::ZERO));
    plan.policy.anti_affinity_is_hard = Some(true);
    check_actions(&plan).unwrap();
}
