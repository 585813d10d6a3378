//! VMs that cannot restart get no restart time.

use headroom_migration::StaysDown;
use headroom_model::model::{AfterFailure, HostState, Plan};

use test_support::simple::{assessment, simple_plan};

/// Asserts why each VM group stays down after its host fails. `None` means that it restarts.
#[track_caller]
fn assert_stays_down(plan: &Plan, expected: &[Option<StaysDown>]) {
    let times = assessment(plan).assessment.migration;
    let actual: Vec<_> = times.iter().map(|vm_times| vm_times.unplanned.err()).collect();
    assert_eq!(actual, expected);
}

#[test]
fn vm_restarts_only_if_another_host_has_capacity() {
    let no_capacity = Some(StaysDown::NoRoom);
    // Either VM of h0 fits on h1, but not both, so the second stays down.
    let competing = simple_plan(&[64, 44], &[(30, 0), (30, 0), (4, 1)]);
    assert_stays_down(&competing, &[None, no_capacity, None]);
    assert_stays_down(&simple_plan(&[64; 2], &[(40, 0), (40, 1)]), &[no_capacity; 2]);
    assert_stays_down(&simple_plan(&[64], &[(8, 0)]), &[no_capacity]);
    let mut bound = simple_plan(&[64; 2], &[(8, 0), (8, 1)]);
    bound.vms[0].host_bound = true;
    assert_stays_down(&bound, &[Some(StaysDown::NotRestarted), None]);
}

#[test]
fn reports_group_that_restarts_only_partly() {
    let mut plan = simple_plan(&[64, 64], &[(30, 0), (20, 0)]);
    plan.vms[0].count = 2;
    plan.vms[0].current_hosts = vec!["h0".to_owned(), "h1".to_owned()];
    // If h0 fails, the 34 GiB free on h1 take only the larger of its two VMs. If h1 fails, h0 has
    // only 14 GiB free.
    assert_stays_down(&plan, &[Some(StaysDown::SomeNoRoom), Some(StaysDown::NoRoom)]);
}

#[test]
fn rearranging_running_vms_frees_capacity_for_restart() {
    let mut plan = simple_plan(&[64; 3], &[(40, 0), (30, 1), (30, 2)]);
    assert_stays_down(&plan, &[Some(StaysDown::NoRoom), None, None]);
    plan.policy.after_failure = Some(AfterFailure::Rearrange);
    assert_stays_down(&plan, &[None; 3]);
}

/// The large VM must leave its host in maintenance, but fits on no other.
#[test]
fn unplaced_vm_has_no_restart_time() {
    let mut plan = simple_plan(&[64; 3], &[(10, 0), (10, 1), (60, 2)]);
    plan.hosts[2].state = HostState::Maintenance;
    assert_stays_down(&plan, &[None, None, Some(StaysDown::NoRoom)]);
}
