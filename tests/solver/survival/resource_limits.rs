//! The effect of vCPU counts, memory reservations and VM shedding on restarts.

use headroom_model::base::problem::Code;
use headroom_model::model::{Plan, PlatformId, Priority, Shed};
use headroom_model::units::{Memory, Percent};
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::Verdict;
use headroom_solver::validate::check;
use headroom_text::report::verdict;

use test_support::simple::{assessment, simple_plan};
use test_support::wording;

fn single_failure_verdict(plan: &Plan) -> Verdict {
    let assessment = assessment(plan);
    assessment.capacity_only().verdict(&assessment.levels[1])
}

fn codes(plan: &Plan) -> Vec<Code> {
    let problems = check(plan).problems;
    problems.into_iter().map(|problem| problem.code).collect()
}

/// A 64-core host and an 8-core host, with a VM of `vcpus` vCPUs on the first.
fn large_and_small_host(platform: PlatformId, vcpus: u32) -> Plan {
    let mut plan = simple_plan(&[100, 100], &[(10, 0)]);
    plan.platform = platform;
    plan.policy.tolerate = Some(1);
    plan.hosts[0].cores = 64;
    plan.hosts[1].cores = 8;
    plan.vms[0].vcpus = vcpus;
    plan
}

/// 8 cores have 16 logical processors at most.
#[test]
fn vm_needs_a_logical_processor_per_vcpu() {
    let _wording = wording::snapshot!();
    for platform in [PlatformId::Vsphere8, PlatformId::HyperV2022] {
        assert_eq!(single_failure_verdict(&large_and_small_host(platform, 16)), Verdict::Survives);
        assert_eq!(single_failure_verdict(&large_and_small_host(platform, 17)), Verdict::Fails);
    }
    let mut plan = large_and_small_host(PlatformId::Vsphere8, 17);
    let result = assessment(&plan);
    let reason = verdict(result.capacity_only()).why.unwrap();
    wording::check(&reason, &["h0", "16", "v0", "17"]);
    // A specified thread count overrides the assumption.
    plan.hosts[1].threads = Some(17);
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
    assert!(!codes(&plan).contains(&Code(2013)));
}

/// KVM starts the VM despite the warning.
#[test]
fn warns_when_vcpus_may_exceed_logical_processors() {
    let warns =
        |platform, vcpus| codes(&large_and_small_host(platform, vcpus)).contains(&Code(2013));
    assert!(!warns(PlatformId::Vsphere8, 8));
    assert!(warns(PlatformId::Vsphere8, 9));
    assert!(!warns(PlatformId::Ganeti, 16));
    assert!(warns(PlatformId::Ganeti, 17));
    assert_eq!(
        single_failure_verdict(&large_and_small_host(PlatformId::Ganeti, 17)),
        Verdict::Survives
    );
}

/// With 200% overcommit, a 40 GiB host offers 80 GiB, which fits two 30 GiB VMs. Reserved memory
/// cannot be overcommitted.
#[test]
fn reserved_memory_is_not_overcommitted() {
    let mut plan = simple_plan(&[40, 40], &[(30, 0), (30, 1)]);
    plan.policy.memory_overcommit = Some(Percent::new(200));
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
    // Reserving 20 GiB leaves 20 GiB, which covers exactly the 40 GiB that are not reserved.
    for vm in &mut plan.vms {
        vm.memory_reservation = Memory::from_gib(10);
    }
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
    plan.vms[0].memory_reservation = Memory::from_gib(11);
    assert_eq!(single_failure_verdict(&plan), Verdict::Fails);
    plan.policy.memory_overcommit = None;
    plan.hosts[0].memory = Memory::from_gib(60);
    plan.hosts[1].memory = Memory::from_gib(60);
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
}

/// A 40 GiB host fits a second 30 GiB VM only if the first is shut down, which requires it to be
/// managed by HA.
#[test]
fn only_ha_vms_are_shed() {
    let mut plan = simple_plan(&[40, 40], &[(30, 0), (30, 1)]);
    plan.policy.shed = Some(Shed::Low);
    plan.vms[1].priority = Priority::Low;
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
    plan.vms[1].highly_available = false;
    assert_eq!(single_failure_verdict(&plan), Verdict::Fails);
    assert!(!assessment(&plan).cluster.sheds());
}

/// A huge failure target must not cause a huge amount of work.
#[test]
fn failure_target_for_vendor_rules_is_capped_by_cluster_size() {
    let mut plan = simple_plan(&[40; 3], &[(30, 0)]);
    plan.policy.tolerate = Some(u32::MAX);
    let cluster: Cluster = assessment(&plan).assessment.cluster;
    assert_eq!(headroom_analysis::rules::target_host_failures(&cluster), 4);
}
