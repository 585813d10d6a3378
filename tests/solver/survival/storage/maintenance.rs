//! The effect of a host in maintenance on each storage type.

use headroom_model::model::{FailureOrder, HostState, Plan, Protection, StorageKind, Witness};
use headroom_model::units::{DiskSpace, Percent};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::validate::check;
use headroom_text::report::verdict;

use super::{TB, first_pool, storage_plan};
use test_support::simple::assessment;

/// Hosts with 4 TB each, the last one in maintenance.
fn with_maintenance(kind: StorageKind, protection: Protection, hosts: usize) -> Plan {
    let mut plan = storage_plan(kind, protection, hosts, (4, TB));
    plan.storage.fill = Some(Percent::HUNDRED);
    plan.hosts[hosts - 1].state = HostState::Maintenance;
    plan
}

#[test]
fn maintenance_stops_the_storage_of_a_host_unless_it_runs_independently() {
    // `expected` lists the tolerated failures with three and with five hosts.
    for (kind, protection, expected) in [
        (StorageKind::VsanOriginal, Protection::TwoCopies, [0, 1]),
        (StorageKind::VsanExpress, Protection::SingleParity, [0, 1]),
        (StorageKind::Nutanix, Protection::TwoCopies, [0, 1]),
        // The copies of a paused server are not rebuilt.
        (StorageKind::StorageSpacesDirect, Protection::TwoCopies, [0, 0]),
        (StorageKind::StorageSpacesDirect, Protection::ThreeCopies, [0, 1]),
        (StorageKind::Ceph, Protection::ThreeCopies, [1, 1]),
        (StorageKind::Replicated, Protection::TwoCopies, [1, 1]),
    ] {
        let tolerated =
            |hosts| first_pool(&with_maintenance(kind, protection, hosts)).tolerated_failures();
        assert_eq!([3, 5].map(tolerated), expected.map(Some), "{kind:?} {protection:?}");
    }
}

#[test]
fn no_other_host_may_fail_or_be_patched_without_a_host_to_rebuild_on() {
    let plan = with_maintenance(StorageKind::VsanExpress, Protection::TwoCopies, 3);
    let assessment = assessment(&plan);
    assert_eq!(assessment.tolerated(), Some(0));
    assert!(!assessment.ground.is_available_without(&[HostIndex(0)]));
    assert_eq!(assessment.ground.after_host_failure(HostIndex(2)).data, Health::Kept);
    let advice = verdict(assessment.capacity_only()).next.unwrap();
    assert!(advice.contains("h2"), "{advice}");
}

#[test]
fn a_rebuild_needs_space_and_is_named_in_the_verdict() {
    let mut plan = with_maintenance(StorageKind::VsanOriginal, Protection::TwoCopies, 5);
    for state in [HostState::Offline, HostState::Maintenance] {
        plan.hosts[4].state = state;
        let assessment = assessment(&plan);
        let text = crate::survival::explanation(&verdict(assessment.capacity_only()));
        assert!(text.contains("h4"), "{text}");
    }
    // The absent host is the largest, but the next failure takes one of the others.
    plan.hosts[4].drives = Some(8);
    let terabytes = |number: u64| Some(DiskSpace::from_gigabytes(number * TB));
    let pool = first_pool(&plan);
    assert_eq!([0, 1].map(|failures| pool.usable(failures)), [8, 6].map(terabytes));
    plan.vms[0].disk = terabytes(9);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(0));
}

#[test]
fn a_paused_server_keeps_its_data_and_prevents_rebuilds() {
    let kind = StorageKind::StorageSpacesDirect;
    let mut plan = with_maintenance(kind, Protection::ThreeCopies, 7);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    let paused = first_pool(&plan);
    assert_eq!(paused.tolerated_failures(), Some(1));
    assert_eq!(paused.usable(0), Some(DiskSpace::from_gigabytes(8 * TB)));
    let mut two_hosts = with_maintenance(kind, Protection::NestedMirror, 2);
    two_hosts.policy.witness = Some(Witness::None);
    assert_eq!(first_pool(&two_hosts).tolerated_failures(), Some(0));
    assert!(check(&two_hosts).problems.iter().all(|problem| problem.code.0 != 1044));
}
