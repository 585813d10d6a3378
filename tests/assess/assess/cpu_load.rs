//! The measured CPU load in the CPU check, the headroom, the advice and the sizing.

use headroom_analysis::sizing::{HostModel, Request, size};
use headroom_assess::assess::checks::CheckState;
use headroom_model::model::{CheckKind, HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::{Megahertz, Memory};
use test_support::simple::assessment;

/// Three hosts of 60 GHz with 30 VMs of `vcpus` each, and a total measured load of `gigahertz`.
fn plan_with_load(gigahertz: u64, vcpus: u32, is_peak: bool) -> Plan {
    let mut plan = Plan::empty("", PlatformId::HyperV2022);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("h1", Memory::from_gib(512), 24) });
    plan.vms.push(VmGroup { count: 30, ..VmGroup::new("vm1", Memory::from_gib(4), vcpus) });
    plan.set_cpu_load(Megahertz::new(gigahertz * 1000), is_peak);
    plan
}

fn cpu_check_state(plan: &Plan) -> CheckState {
    assessment(plan).summary().state(CheckKind::Cpu)
}

#[test]
fn the_load_must_fit_after_the_failure() {
    assert_eq!(cpu_check_state(&plan_with_load(120, 4, false)), CheckState::Pass);
    let summary = assessment(&plan_with_load(144, 4, false)).summary();
    let check = summary.concerns().next().unwrap();
    assert_eq!(check.state, CheckState::Unconfirmed);
    assert!(check.finding.contains("120%") && check.detail.contains("snapshot"));
}

#[test]
fn the_target_and_reserved_cores_lower_the_capacity() {
    let mut plan = plan_with_load(96, 4, false);
    plan.policy.cpu_target = Some(headroom_model::units::Percent::new(80));
    assert_eq!(cpu_check_state(&plan), CheckState::Pass);
    plan.policy.reserved_cores = Some(1);
    assert_eq!(cpu_check_state(&plan), CheckState::Unconfirmed);
    plan.policy.reserved_cores = Some(24);
    assert!(headroom::analyze(&plan).overview().is_none());
}

#[test]
fn removing_a_vm_subtracts_its_share_of_the_load() {
    let mut plan = plan_with_load(144, 4, false);
    plan.vms[0].cpu_load = Some(Megahertz::new(100));
    let mut busy = VmGroup::new("busy", Memory::from_gib(4), 4);
    busy.cpu_load = Some(Megahertz::new(1000));
    plan.vms.push(busy);
    plan.set_cpu_load(Megahertz::new(144_000), false);
    assert_eq!(cpu_check_state(&plan), CheckState::Unconfirmed);
    plan.vms.pop();
    assert_eq!(plan.running_cpu_load(), Some(Megahertz::new(108_000)));
    assert_eq!(cpu_check_state(&plan), CheckState::Pass);
}

#[test]
fn a_ratio_target_replaces_the_default_and_limits_no_host() {
    let mut plan = plan_with_load(20, 16, false);
    plan.policy.vcpu_target = Some(headroom_model::units::CpuRatio::new(10));
    assert_eq!(cpu_check_state(&plan), CheckState::Pass);
    plan.vms[0].count += 1;
    let summary = assessment(&plan).summary();
    let concerns: Vec<_> = summary.concerns().map(|check| (check.kind, check.state)).collect();
    assert_eq!(concerns, [(CheckKind::Cpu, CheckState::Unconfirmed)]);
}

#[test]
fn only_a_peak_confirms_a_high_ratio() {
    assert_eq!(cpu_check_state(&plan_with_load(20, 16, false)), CheckState::Unconfirmed);
    assert_eq!(cpu_check_state(&plan_with_load(20, 16, true)), CheckState::Pass);
}

#[test]
fn new_vms_add_the_average_load() {
    let mut plan = plan_with_load(90, 4, false);
    let assessment = assessment(&plan);
    assert_eq!(assessment.additions_up_to(&plan, u32::MAX), 10);
    plan.vms[0].count += 11;
    assert_eq!(cpu_check_state(&plan), CheckState::Unconfirmed);
}

#[test]
fn advice_and_sizing_provide_for_the_load() {
    let plan = plan_with_load(144, 4, false);
    let fixes = test_support::advice::next_actions(&plan, Effort::QUICK).unwrap();
    assert_eq!(fixes.actions[0].then.plan.host_count(), 4);
    assert_eq!(cpu_check_state(&fixes.actions[0].then.plan), CheckState::Pass);
    let mut request = Request::default();
    request.hosts.push(HostModel::new(Memory::from_gib(1024), 16));
    let sizing = size(&[plan], &request, Effort::QUICK).unwrap();
    // Hosts of 40 GHz take 32 GHz at the default target.
    let design = sizing.options[0].design.as_ref().unwrap();
    assert_eq!((design.hosts(), design.bare_minimum), (6, Some(5)));
}

#[test]
fn the_bare_minimum_leaves_new_storage_its_cores() {
    let mut request = Request::default();
    request.hosts.push(HostModel::new(Memory::from_gib(1024), 16));
    request.platforms.push(PlatformId::Proxmox);
    request.storage = Some(headroom_model::model::StorageKind::Ceph);
    let sizing = size(&[plan_with_load(144, 4, false)], &request, Effort::QUICK).unwrap();
    // Ceph takes 6 of 16 cores, so 144 GHz need six hosts of 25 GHz, and one spare.
    assert_eq!(sizing.options[0].design.as_ref().unwrap().bare_minimum, Some(7));
}
