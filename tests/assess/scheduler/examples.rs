//! Small clusters whose restarts can be followed by hand.

use headroom_assess::assess::checks::{Check, CheckState};
use headroom_assess::scheduler::{Evidence, RestartState};
use headroom_model::model::{CheckKind, FailureOrder, Plan, PlatformId, Priority, Scheduler};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use test_support::full::assess_fully;
use test_support::start_order::with_ids;

use super::{Case, plan};

/// VM sizes in GiB per host. If h2 fails and its small VM restarts first, it takes the only host
/// that fits the large one.
const SMALL_FIRST: [&[u64]; 3] = [&[8], &[16, 48], &[24]];

fn restart_check(plan: &Plan) -> Check {
    let assessment = assess_fully(plan, Effort::INTERACTIVE).assessment.unwrap();
    assessment.summary().check(CheckKind::Restart).unwrap().clone()
}

#[track_caller]
fn assert_mentions(check: &Check, parts: &[&str]) {
    let reason = check.reason();
    assert!(parts.iter().all(|part| reason.contains(part)), "{reason}");
}

#[test]
fn a_stated_scheduler_fails_and_an_assumed_one_is_unconfirmed() {
    let mut plan = with_ids(plan(PlatformId::Proxmox, None, &[&[8, 24], &[48], &[]]));
    assert_eq!(Case::new(&plan).restarts(0), "vm1:h3 vm2:h2");
    let assumed = restart_check(&plan);
    assert_eq!(assumed.state, CheckState::Unconfirmed);
    assert!(!assumed.is_serious);
    assert_mentions(&assumed, &["h1", "h2", "vm2", "8 GiB"]);
    plan.policy.scheduler = Some(Scheduler::ProxmoxBasic);
    assert_eq!(restart_check(&plan).state, CheckState::Fail);
    plan.policy.scheduler = Some(Scheduler::ProxmoxStatic);
    assert_eq!(restart_check(&plan).state, CheckState::Pass);
}

#[test]
fn proxmox_sorts_ids_as_text() {
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxStatic), &SMALL_FIRST);
    assert_eq!(Case::new(&plan).restarts(1), "vm2:h1 vm3:h3");
    for earlier_id in ["vm:1000", "ct:900"] {
        plan.vms[1].ids = vec!["vm:101".to_owned()];
        plan.vms[2].ids = vec![earlier_id.to_owned()];
        assert_eq!(Case::new(&plan).restarts(1), "vm3:h1 vm2:h3");
    }
}

#[test]
fn proxmox_does_not_fall_back_from_a_preferred_node_that_a_rule_forbids() {
    let mut plan = plan(PlatformId::Proxmox, None, &[&[8], &[8], &[]]);
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.vms[0].preferred_owners = vec!["h2".to_owned()];
    assert_eq!(Case::new(&plan).restarts(0), "vm1:h2");
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("pair".to_owned());
    }
    assert_eq!(Case::new(&plan).restarts(0), "vm1:down");
}

#[test]
fn dynamic_scheduling_is_unconfirmed_if_the_load_decides() {
    let hosts: [&[u64]; 3] = [&[24], &[48], &[8]];
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxDynamic), &hosts);
    assert_eq!(Case::new(&plan).check().state, RestartState::Pass);
    plan.vms[1].memory_in_use = Some(Memory::from_gib(2));
    let check = Case::new(&plan).check();
    assert_eq!(check.state, RestartState::Unconfirmed);
    assert_eq!(check.evidence, Evidence::PossibleFailure);
}

#[test]
fn pacemaker_strands_the_large_vm_with_every_strategy_that_checks_capacity() {
    use Scheduler::{PacemakerBalanced, PacemakerMinimal, PacemakerUtilization};
    for scheduler in [PacemakerBalanced, PacemakerUtilization, PacemakerMinimal] {
        let plan = plan(PlatformId::KvmPacemaker, Some(scheduler), &SMALL_FIRST);
        assert_eq!(Case::new(&plan).restarts(1), "vm2:h1 vm3:down");
        let check = restart_check(&plan);
        assert_eq!(check.state, CheckState::Unconfirmed);
        assert_mentions(&check, &["in some start orders", "h2", "vm3", "48 GiB", "8 GiB"]);
    }
}

#[test]
fn pacemaker_stops_a_running_vm_for_a_higher_priority() {
    let hosts: [&[u64]; 3] = [&[16, 16], &[56], &[]];
    let mut plan = plan(PlatformId::KvmPacemaker, Some(Scheduler::PacemakerBalanced), &hosts);
    plan.vms[0].priority = Priority::High;
    plan.vms[1].priority = Priority::High;
    assert_eq!(Case::new(&plan).restarts(0), "vm1:h2 vm2:h3 vm3:down");
    assert_eq!(restart_check(&plan).state, CheckState::Fail);
    // The guarantee alone would pass, since it leaves running VMs alone.
    plan.policy.scheduler = Some(Scheduler::Any);
    assert_eq!(restart_check(&plan).state, CheckState::Unconfirmed);
}

#[test]
fn a_pacemaker_rule_without_a_score_is_never_a_pass() {
    let mut plan = plan(PlatformId::KvmPacemaker, None, &[&[2], &[2], &[]]);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("pair".to_owned());
    }
    plan.policy.anti_affinity_is_hard = Some(true);
    assert_eq!(Case::new(&plan).check().state, RestartState::Pass);
    plan.policy.anti_affinity_is_hard = Some(false);
    assert_eq!(Case::new(&plan).check().evidence, Evidence::NotModeled);
}

#[test]
fn xapi_starts_the_largest_vm_first() {
    let xapi = |hosts| Case::new(&plan(PlatformId::XcpNg, Some(Scheduler::Xapi), hosts));
    assert_eq!(xapi(&SMALL_FIRST).restarts(1), "vm3:h1 vm2:h3");
    let tight = xapi(&[&[24, 20, 20], &[24], &[28]]);
    assert_eq!(tight.restarts(0), "vm1:h2 vm2:h3 vm3:down");
    assert_eq!(tight.check().state, RestartState::Fail);
}

#[test]
fn hyper_v_2008_r2_takes_the_node_with_fewest_groups_that_fits() {
    let hosts: [&[u64]; 3] = [&[4, 24], &[48], &[2, 2, 2]];
    let case = Case::new(&plan(PlatformId::HyperV2008R2, None, &hosts));
    assert_eq!(case.restarts(0), "vm1:h2 vm2:h3");
}

#[test]
fn an_unknown_scheduler_is_unconfirmed_with_the_order_that_strands_a_vm() {
    let plan = plan(PlatformId::HyperV2022, Some(Scheduler::Any), &SMALL_FIRST);
    assert_eq!(Case::new(&plan).restarts(1), "vm2:h1 vm3:down");
    let check = restart_check(&plan);
    assert_eq!(check.state, CheckState::Unconfirmed);
    assert_mentions(&check, &["h2", "vm3", "48 GiB"]);
}

#[test]
fn vsphere_admits_by_reservation() {
    let mut plan = plan(PlatformId::Vsphere8, None, &SMALL_FIRST);
    let check = restart_check(&plan);
    assert_eq!(check.state, CheckState::Pass);
    assert_mentions(&check, &["reservation"]);
    for vm in &mut plan.vms {
        vm.memory_reservation = vm.memory.assigned();
    }
    assert_eq!(restart_check(&plan).state, CheckState::Unconfirmed);
}

#[test]
fn failures_in_sequence_start_from_the_earlier_restarts() {
    let hosts: [&[u64]; 4] = [&[40], &[30], &[], &[8]];
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxBasic), &hosts);
    plan.policy.tolerate = Some(2);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    let check = Case::new(&plan).check();
    assert_eq!(check.state, RestartState::Fail);
    assert_eq!((check.earlier.len(), check.finding.unwrap().failed.len()), (1, 2));
}

#[test]
fn a_scheduler_of_another_platform_is_an_error() {
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::Xapi), &SMALL_FIRST);
    let outcome = assess_fully(&plan, Effort::INTERACTIVE);
    assert!(outcome.assessment.is_none());
    let problem = outcome.problems[0].to_string();
    let parts = ["E1065", "xapi", "proxmox-static"];
    assert!(parts.iter().all(|part| problem.contains(part)), "{problem}");
    plan.set_platform(PlatformId::KvmPacemaker);
    assert_eq!(plan.policy.scheduler, None);
}

#[test]
fn an_unknown_scheduler_name_is_an_error() {
    let text = r#"{"format": "headroom-plan", "version": 3, "platform": "proxmox-ve",
        "policy": {"scheduler": "proxmox-statik"}}"#;
    let problem = headroom::read_plan(text.as_bytes()).unwrap_err().to_string();
    assert!(problem.contains("proxmox-statik") && problem.contains("proxmox-static"), "{problem}");
}

#[test]
fn pacemaker_also_needs_hosts_for_the_vms_of_overfull_nodes() {
    let mut sizes = [&[33, 33][..]; 9];
    sizes[5..].fill(&[]);
    let scheduler = Some(Scheduler::PacemakerBalanced);
    let check = Case::new(&plan(PlatformId::KvmPacemaker, scheduler, &sizes)).check();
    assert_eq!(check.state, RestartState::Fail);
    assert_eq!(check.finding.unwrap().stranded.len(), 2);
}
