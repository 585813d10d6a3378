//! Tests the status and text of the verdict.

use headroom_assess::assess::checks::CheckState;
use headroom_model::base::Status;
use headroom_model::model::{
    CheckKind, FailureOrder, FailureUnit, PlatformId, Priority, ProbeVm, QuorumRule, Shed, Witness,
};
use headroom_model::units::Memory;
use headroom_output::report::FailoverCapacity;
use headroom_text::report::verdict;

use test_support::simple::{assessment, simple_plan};

/// The 11 GiB probe VM fits on no host, so the headroom is zero for any target. Three of the four
/// hosts can fail.
#[test]
fn cluster_without_headroom_is_tight_for_any_target() {
    let mut plan = simple_plan(&[10; 4], &[(1, 0)]);
    plan.platform = PlatformId::Vsphere8;
    plan.probe = Some(ProbeVm { memory: Memory::from_gib(11), vcpus: 1 });
    for target in [0, 3] {
        plan.policy.tolerate = Some(target);
        let assessment = assessment(&plan);
        assert_eq!(assessment.best_placement.bound.at_most, 0);
        assert_eq!(verdict(assessment.capacity_only()).status, Status::Tight, "{target}");
    }
}

/// The only VM is not protected by HA. No failure needs any capacity, but that does not count as
/// surviving it.
#[test]
fn cluster_without_protected_vms_is_not_safe() {
    let mut plan = simple_plan(&[10; 3], &[(2, 0)]);
    plan.vms[0].highly_available = false;
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.policy.tolerate = Some(5);
    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    assert_eq!(text.headline, "No VM is protected by HA, so none restarts after a host failure.");
    assert_eq!(text.status, Status::Broken);
    // Quorum needs two of the three votes.
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::None);
    let results = assessment(&plan);
    assert_eq!(
        results.summary().check(headroom_model::model::CheckKind::Quorum).unwrap().finding,
        "The cluster can lose quorum if 3 hosts fail."
    );
}

/// If h0 fails, its 6 GiB VM fills h1, and its low-priority 3 GiB VM stays down.
#[test]
fn names_vms_that_stay_down_by_policy() {
    let mut plan = simple_plan(&[10, 10], &[(6, 0), (3, 0), (4, 1)]);
    plan.policy.shed = Some(Shed::Low);
    plan.vms[1].priority = Priority::Low;
    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    assert_eq!(text.status, Status::Tight);
    let reason = text.summary.check(CheckKind::Capacity).unwrap().reason();
    assert!(reason.contains("The policy allows v1 to stay down"), "{reason}");
}

/// Two sites of one host each need a third vote. A cloud witness requires Windows Server 2016 or
/// later.
#[test]
fn suggests_only_supported_witness_types() {
    let suggested_fix = |platform: PlatformId| {
        let mut plan = simple_plan(&[10, 10], &[(2, 0)]);
        plan.platform = platform;
        plan.policy.witness = Some(Witness::None);
        plan.policy.failure_unit = Some(FailureUnit::Site);
        plan.hosts[0].site = Some("A".to_owned());
        plan.hosts[1].site = Some("B".to_owned());
        let results = assessment(&plan);
        verdict(results.capacity_only()).next.unwrap()
    };
    assert_eq!(
        suggested_fix(PlatformId::HyperV2012R2),
        "With a file share witness in a third location, quorum tolerates 1 failure."
    );
    assert_eq!(
        suggested_fix(PlatformId::HyperV2016),
        "With a file share or cloud witness in a third location, quorum \
         tolerates 1 failure."
    );
}

/// The second VM may run only on h0, which has too little free memory.
#[test]
fn names_the_unplaced_vm() {
    let mut plan = simple_plan(&[16, 16], &[(10, 0), (10, 1)]);
    plan.vms[1].name = "large".to_owned();
    plan.vms[1].current_hosts.clear();
    plan.vms[1].possible_owners = vec!["h0".to_owned()];
    let assessment = assessment(&plan);
    let text = verdict(assessment.capacity_only());
    assert!(text.detail.starts_with("large needs 10 GiB"), "{}", text.detail);
}

/// With two sites and no storage type specified, the storage may fail with either site.
#[test]
fn a_site_failure_without_storage_is_unconfirmed() {
    let mut plan = simple_plan(&[10, 10], &[(2, 0)]);
    plan.platform = PlatformId::Vsphere8;

    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    assert_eq!(text.summary.state(CheckKind::Storage), CheckState::Assumed);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.hosts[0].site = Some("A".to_owned());
    plan.hosts[1].site = Some("B".to_owned());
    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    assert_eq!(text.headline, text.summary.check(CheckKind::Storage).unwrap().finding);
    assert_eq!(text.summary.state(CheckKind::Storage), CheckState::Unconfirmed);
    let levels = FailoverCapacity::by_capacity(results.capacity_only()).levels;
    assert_eq!((levels[1].verdict, levels[1].data), ("survives", "not-told"));
}

#[test]
fn ha_check_names_unprotected_vms() {
    let mut plan = simple_plan(&[10, 10], &[(2, 0), (3, 1)]);
    plan.vms[1].highly_available = false;
    let results = assessment(&plan);
    let text = verdict(results.capacity_only());
    let reason = text.summary.check(CheckKind::Ha).unwrap().reason();
    assert!(reason.contains("will not restart v1"), "{reason}");
}

/// With a disk witness, three hosts tolerate two consecutive failures, but not two simultaneous
/// ones.
#[test]
fn headline_mentions_consecutive_failure_order() {
    let mut plan = simple_plan(&[10; 3], &[(2, 0)]);
    plan.policy.tolerate = Some(2);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    let results = assessment(&plan);
    assert_eq!(
        verdict(results.capacity_only()).headline,
        "Any 2 of 3 hosts can fail one after another."
    );
}
