//! Behavior that is specific to one platform's scheduler, or to one of its versions.

use headroom_assess::scheduler::RestartState::{Fail, Pass, Unconfirmed};
use headroom_assess::scheduler::{PreferenceGoal, RestartState, restart_preferences};
use headroom_model::model::{Plan, PlatformId, Power, Priority, Scheduler};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{HostIndex, VmIndex};

use super::{Case, plan};

fn proxmox(hosts: &[&[u64]]) -> Plan {
    plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxBasic), hosts)
}

fn names(list: &str) -> Vec<String> {
    list.split(' ').map(str::to_owned).collect()
}

fn restart_state(plan: &Plan) -> RestartState {
    Case::new(plan).check().state
}

fn with_restart_preferences(plan: &Plan) -> Plan {
    let case = Case::new(plan);
    restart_preferences(
        plan,
        &case.cluster,
        &case.placement,
        PreferenceGoal::AnyHost,
        Effort::QUICK,
    )
    .applied_to(plan, &case.cluster)
}

#[test]
fn proxmox_needs_a_rule_to_find_the_disks() {
    let [mut replicated, mut shared] = [(); 2].map(|()| proxmox(&[&[8], &[], &[]]));
    replicated.vms[0].copies_on = names("h3");
    shared.vms[0].storage_hosts = names("h1 h3");
    for plan in [replicated, shared] {
        let check = Case::new(&plan).check();
        assert_eq!(check.state, Fail);
        assert_eq!(check.finding.unwrap().misplaced, [(VmIndex(0), HostIndex(1))]);
        assert_eq!(with_restart_preferences(&plan).vms[0].possible_owners, ["h1", "h3"]);
        assert_eq!(restart_state(&with_restart_preferences(&plan)), Pass);
    }
}

#[test]
fn an_affinity_group_gets_one_rule_for_the_disks_of_all_members() {
    let mut plan = proxmox(&[&[8, 8], &[], &[], &[]]);
    for (vm, copies) in plan.vms.iter_mut().zip(["h2 h4", "h3 h4"]) {
        (vm.affinity, vm.copies_on) = (Some("app".into()), names(copies));
    }
    assert_eq!(restart_state(&plan), Fail);
    let changed = with_restart_preferences(&plan);
    assert!(changed.vms[1].possible_owners.is_empty());
    assert_eq!(Case::new(&changed).restarts(0), "vm1:h4 vm2:h4");
    plan.vms[1].preferred_owners = names("h1");
    assert_eq!(with_restart_preferences(&plan), plan, "a second node rule would disable both");
}

#[test]
fn guests_outside_ha_count_by_version() {
    let mut plan = proxmox(&[&[30], &[25, 25], &[4]]);
    plan.vms[1].highly_available = false;
    plan.vms[2].highly_available = false;
    let for_any_version = with_restart_preferences(&plan);
    for (key, expected) in [
        ("proxmox-ve", Unconfirmed),
        ("proxmox-ve-8", Fail),
        ("proxmox-ve-9.0", Fail),
        ("proxmox-ve-9.2", Pass),
    ] {
        let mut changed = for_any_version.clone();
        assert!(plan.set_platform_key(key) && changed.set_platform_key(key));
        assert_eq!((restart_state(&plan), restart_state(&changed)), (expected, Pass), "{key}");
    }
}

#[test]
fn a_stopped_guest_leads_its_affinity_group() {
    let mut plan = proxmox(&[&[1, 30], &[50], &[4]]);
    plan.vms[0].power = Power::Stopped;
    assert_eq!(Case::new(&plan).restarts(0), "vm2:h3");
    plan.vms[0].affinity = Some("app".into());
    plan.vms[1].affinity = Some("app".into());
    assert_eq!(Case::new(&plan).restarts(0), "vm2:h2");
}

#[test]
fn a_recovery_that_splits_an_affinity_group_is_not_exact() {
    let mut plan = proxmox(&[&[1, 1, 1], &[1], &[1, 1]]);
    for (vm, group) in plan.vms.iter_mut().zip(["a", "a", "b", "b"]) {
        vm.affinity = Some(group.into());
    }
    for vm in &mut plan.vms[1..3] {
        (vm.power, vm.anti_affinity) = (Power::Stopped, Some("x".into()));
    }
    let case = Case::new(&plan);
    assert!(!case.simulator.predict(&case.cluster, &case.placement, &[HostIndex(0)]).is_exact);
    assert_eq!(restart_state(&plan), Unconfirmed);
}

#[test]
fn xapi_starts_best_effort_vms_last_and_in_any_order() {
    let mut plan = plan(PlatformId::XcpNg, Some(Scheduler::Xapi), &[&[8], &[16, 48], &[24]]);
    assert_eq!(restart_state(&plan), Pass);
    plan.vms[2].priority = Priority::Low;
    assert_eq!(restart_state(&plan), Fail);
    plan.vms[1].priority = Priority::Low;
    assert_eq!(restart_state(&plan), Unconfirmed);
}

#[test]
fn hyper_v_preferences_count_only_from_the_first_owner() {
    let mut plan = plan(PlatformId::HyperV2022, None, &[&[8], &[16, 48], &[24]]);
    plan.vms[2].preferred_owners = names("h2 h1");
    for (owners, expected) in [("h2 h3 h1", Pass), ("h3 h2 h1", Unconfirmed)] {
        plan.vms[1].preferred_owners = names(owners);
        assert_eq!(restart_state(&plan), expected, "{owners}");
    }
}
