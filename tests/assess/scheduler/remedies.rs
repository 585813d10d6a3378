//! Restart preferences, proposed placements, and the headroom that keeps the check passing.

use headroom_assess::assess::addition::HeadroomLimit;
use headroom_assess::scheduler::{
    PreferenceGoal, Preferences, RestartState, restart_preferences, with_preferences,
};
use headroom_model::model::{CheckKind, Plan, PlatformId, ProbeVm, Scheduler};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::survival::{PlacementState, Verdict, survives};
use test_support::full::assess_fully;
use test_support::pacemaker::{Mix, random_plan};

use super::{Case, plan};

fn preferences(plan: &Plan, case: &Case) -> Preferences {
    restart_preferences(
        plan,
        &case.cluster,
        &case.placement,
        PreferenceGoal::AnyHost,
        Effort::QUICK,
    )
}

#[test]
fn preferences_make_the_check_pass_and_none_can_be_dropped() {
    let schedulers = [
        (PlatformId::KvmPacemaker, Scheduler::PacemakerDefault),
        (PlatformId::KvmPacemaker, Scheduler::PacemakerBalanced),
        (PlatformId::Proxmox, Scheduler::ProxmoxBasic),
        (PlatformId::Proxmox, Scheduler::ProxmoxStatic),
        (PlatformId::HyperV2022, Scheduler::Any),
    ];
    let mut fixed = 0;
    for (seed, (platform, scheduler)) in (0..40).zip(schedulers.into_iter().cycle()) {
        let mut plan = random_plan(seed, Mix::default());
        (plan.platform, plan.policy.scheduler) = (platform, Some(scheduler));
        let case = Case::new(&plan);
        let placement_state = PlacementState::new(&case.cluster, &case.placement);
        if !placement_state.is_legal()
            || survives(&placement_state, 1, Effort::QUICK) != Verdict::Survives
        {
            continue;
        }
        let suggested = preferences(&plan, &case);
        assert_eq!(suggested.unresolved, [], "seed {seed}");
        let restart_state =
            |list: &[_]| Case::new(&with_preferences(&plan, &case.cluster, list)).check().state;
        assert_eq!(restart_state(&suggested.list), RestartState::Pass, "seed {seed}");
        for dropped in 0..suggested.list.len() {
            let mut fewer = suggested.list.clone();
            fewer.remove(dropped);
            assert_ne!(restart_state(&fewer), RestartState::Pass, "seed {seed}");
        }
        fixed += u32::from(!suggested.list.is_empty());
    }
    assert!(fixed >= 5, "{fixed}");
}

#[test]
fn a_preference_applies_to_one_member_of_a_group() {
    let mut plan = plan(PlatformId::Proxmox, None, &[&[16], &[40], &[2]]);
    (plan.vms[0].name, plan.vms[0].count) = ("web1".to_owned(), 2);
    (plan.vms[2].name, plan.vms[2].count) = ("dns1".to_owned(), 4);
    let case = Case::new(&plan);
    let list = preferences(&plan, &case).list;
    let changed = Case::new(&with_preferences(&plan, &case.cluster, &list));
    assert_eq!(case.restarts(0), "web1:h2 web2:h2");
    assert_eq!(changed.restarts(0), "web1:h3 web2:h2");
    assert_eq!(changed.check().state, RestartState::Pass);
}

#[test]
fn a_proposed_placement_passes_the_check_more_often_than_the_solvers() {
    let (mut failing, mut passing) = (0, 0);
    for seed in 0..16 {
        let mut plan = random_plan(seed, Mix::default());
        plan.policy.scheduler = (seed % 2 == 0).then_some(Scheduler::PacemakerBalanced);
        for vm in &mut plan.vms {
            vm.current_hosts.clear();
        }
        let assessment = assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
        let cluster = &assessment.cluster;
        let passes = assessment.restart.state == RestartState::Pass;
        if let headroom_solver::placement::Answer::Placed(planned) =
            headroom_solver::placement::plan(cluster, 1, Effort::INTERACTIVE)
        {
            let passed_before = assessment.simulator.passes(cluster, &planned.placement);
            assert!(passes || !passed_before, "seed {seed}");
            assert_eq!(assessment.capacity_only().verdict_on(1), Verdict::Survives, "seed {seed}");
            failing += u32::from(!passed_before);
            passing += u32::from(passes && !passed_before);
        }
    }
    println!("{passing} of {failing} placements were replaced");
    assert!(passing > 0);
}

#[test]
fn fewer_vms_fit_with_the_check_passing() {
    let headroom = |largest: u64, gib: u64, vcpus: u32| {
        let mut plan =
            plan(PlatformId::KvmPacemaker, Some(Scheduler::Any), &[&[largest, 8, 8], &[24], &[24]]);
        let memory = Memory::from_gib(gib);
        plan.probe = Some(ProbeVm { memory, vcpus });
        let assessment = assess_fully(&plan, Effort::QUICK).assessment.unwrap();
        let vms = assessment.additions_up_to(&plan, u32::MAX);
        let limit = match assessment.limit_beyond(&plan, vms) {
            Some(HeadroomLimit::Check(check)) => Some(check.kind),
            _ => None,
        };
        (assessment.best_placement.bound.at_most, vms, limit)
    };
    // Wherever two more run, the small VMs of h1 can leave less than 32 GiB free on both other hosts.
    assert_eq!(headroom(32, 8, 1), (4, 1, Some(CheckKind::Restart)));
    // 32 cores are left, and 10 of their 256 vCPUs are taken.
    assert_eq!(headroom(16, 1, 32).1, 7);
}
