//! Placements stay valid with soft rules, current violations, unavailable hosts and startup memory.

use headroom_analysis::advice::moves::{Advice, Proof, fewest_moves};
use headroom_assess::assess::Basis;
use headroom_model::base::problem::Code;
use headroom_model::model::{DynamicMemoryCount, HostState, Plan, PlatformId, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::cluster::{HostIndex, UnitIndex};
use headroom_solver::placement::Answer;
use headroom_solver::survival::Verdict;
use headroom_text::report;

use test_support::full::{FullAssessment, assess_fully};
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// A plan without a current placement, whose VMs are not highly available. Sizes are in GiB.
fn unplaced_without_ha(hosts: &[u64], vms: &[u64]) -> Plan {
    let vms: Vec<(u64, usize)> = vms.iter().map(|gib| (*gib, 0)).collect();
    let mut plan = simple_plan(hosts, &vms);
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
        vm.highly_available = false;
    }
    plan
}

fn problem_codes(plan: &Plan) -> Vec<Code> {
    let problems = assess_fully(plan, Effort::INTERACTIVE).problems;
    problems.iter().map(|problem| problem.code).collect()
}

fn planned_host(assessment: &FullAssessment, unit: u32) -> String {
    let Answer::Placed(planned) = &assessment.best_placement.planned else {
        panic!("{:?}", assessment.best_placement.planned);
    };
    let host = planned.placement.host_of(UnitIndex(unit)).unwrap();
    assessment.cluster.host_name(host)
}

/// Two of the three VMs must share a 12 GiB host, but even the smallest two need 13 GiB. Their
/// preference for h1 does not change that.
#[test]
fn preferred_owners_do_not_override_capacity() {
    let mut plan = unplaced_without_ha(&[12, 12], &[9, 7, 6]);
    for vm in &mut plan.vms[1..] {
        vm.preferred_owners = vec!["h1".to_owned()];
    }
    let planned = assessment(&plan).best_placement.planned;
    assert!(matches!(planned, Answer::Impossible(_)), "{planned:?}");
}

/// Both VMs prefer h1, but must not share a host.
#[test]
fn preferred_owners_do_not_override_hard_anti_affinity() {
    let mut plan = unplaced_without_ha(&[12, 12, 12], &[2, 2]);
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms {
        vm.preferred_owners = vec!["h1".to_owned()];
        vm.anti_affinity = Some("pair".to_owned());
    }
    let assessment = assessment(&plan);
    let hosts = [planned_host(&assessment, 0), planned_host(&assessment, 1)];
    assert!(hosts.contains(&"h1".to_owned()) && hosts[0] != hosts[1], "{hosts:?}");
}

/// Both VMs are pinned to h1 and must not share a host, so no placement exists however many hosts
/// there are.
#[test]
fn anti_affinity_applies_to_pinned_vms() {
    let mut plan = unplaced_without_ha(&[12, 12, 12], &[2, 2]);
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms {
        vm.possible_owners = vec!["h1".to_owned()];
        vm.anti_affinity = Some("pair".to_owned());
    }
    let planned = assessment(&plan).best_placement.planned;
    assert!(matches!(planned, Answer::Impossible(_)), "{planned:?}");
}

/// Three VMs prefer h0. The two that fit are placed there.
#[test]
fn preferred_owners_apply_up_to_host_capacity() {
    let mut plan = unplaced_without_ha(&[10, 10], &[6, 6, 3, 3]);
    for vm in &mut plan.vms[..3] {
        vm.preferred_owners = vec!["h0".to_owned()];
    }
    let assessment = assessment(&plan);
    let on_first_host = (0..3).filter(|unit| planned_host(&assessment, *unit) == "h0");
    assert_eq!(on_first_host.count(), 2);
}

/// Two members of an anti-affinity group currently share h0.
#[test]
fn reports_a_current_anti_affinity_violation() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[12, 12], &[(2, 0), (2, 0), (2, 1)]);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("pair".to_owned());
    }
    for is_hard in [true, false] {
        plan.policy.anti_affinity_is_hard = Some(is_hard);
        let problems = assess_fully(&plan, Effort::INTERACTIVE).problems;
        let violation = problems.iter().find(|problem| problem.code == Code(1042));
        wording::check(&violation.unwrap().cause, &["v0", "v1", "h0", "pair"]);
    }
}

/// v0 needs half a host, and its host is out of service. The other VMs survive a failure only if v0
/// stays down.
#[test]
fn a_vm_bound_to_an_unavailable_host_stays_down() {
    for state in [HostState::Maintenance, HostState::Offline] {
        let mut plan = simple_plan(&[16, 16, 16], &[(8, 0), (9, 1), (6, 2)]);
        plan.hosts[0].state = state;
        plan.vms[0].host_bound = true;
        let assessed = assessment(&plan);
        assert_eq!(assessed.cluster.vms[0].unit, None);
        assert_eq!(assessed.basis, Basis::Given);
        assert_eq!(assessed.levels[1].verdict, Verdict::Survives);
        assert!(
            problem_codes(&plan).contains(&Code(1041))
                && !problem_codes(&plan).contains(&Code(1025))
        );
        // The result is the same if possible owners or disk replicas restrict the VM to h0.
        plan.vms[0].host_bound = false;
        let mut with_owner = plan.clone();
        with_owner.vms[0].possible_owners = vec!["h0".to_owned()];
        let mut with_replica = plan.clone();
        with_replica.vms[0].copies_on = vec!["h0".to_owned()];
        for restricted in [with_owner, with_replica] {
            let restricted_assessment = assessment(&restricted);
            assert_eq!(restricted_assessment.cluster.vms[0].unit, None);
            assert_eq!(restricted_assessment.levels[1].verdict, Verdict::Survives);
            assert!(
                problem_codes(&restricted).contains(&Code(1041))
                    && !problem_codes(&restricted).contains(&Code(1022))
            );
        }
        // An unrestricted v0 moves to another host, and the cluster no longer survives a failure.
        assert_ne!(assessment(&plan).levels[1].verdict, Verdict::Survives);
    }
}

/// Two VMs have to leave h0, and nothing else has to move.
#[test]
fn a_host_in_maintenance_is_emptied_by_moves() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16, 16, 16], &[(4, 0), (4, 0), (4, 1), (4, 2)]);
    plan.hosts[0].state = HostState::Maintenance;
    let assessed = assessment(&plan);
    assert_eq!(assessed.basis, Basis::Completed(2));
    let text = report::placement::basis(&assessed.cluster, assessed.basis);
    wording::check(&text, &["2"]);
    let times = &assessed.migration;
    let advice =
        fewest_moves(&assessed.cluster, &assessed.best_placement.planned, times, Effort::THOROUGH);
    let Advice::Moves(moves) = &advice else {
        panic!("{advice:?}");
    };
    let mut moved: Vec<u32> = moves.steps.iter().map(|step| step.unit.0).collect();
    moved.sort_unstable();
    assert_eq!(moved, [0, 1]);
    assert!(moves.steps.iter().all(|step| step.from == HostIndex(0)));
    assert!(moves.steps.iter().all(|step| step.time.total.is_some()));
    // The destinations match the assessed placement.
    let target = |unit: UnitIndex| assessed.placement.host_of(unit);
    assert!(moves.steps.iter().all(|step| Some(step.to) == target(step.unit)));
    assert!(moves.are_fewest() && moves.proof == Proof::Mending, "{moves:?}");
}

/// A plan with one VM for each host index in `homes`. Each VM runs with 1 GiB, but needs
/// `startup_gib` to start.
fn dynamic_memory_plan(hosts: &[u64], homes: &[usize], startup_gib: u64) -> Plan {
    let vms: Vec<(u64, usize)> = homes.iter().map(|host| (1, *host)).collect();
    let mut plan = simple_plan(hosts, &vms);
    for vm in &mut plan.vms {
        vm.memory = VmMemory::Dynamic {
            startup: Memory::from_gib(startup_gib),
            minimum: Memory::from_mib(512),
            maximum: Memory::from_gib(16),
            assigned: Some(Memory::from_gib(1)),
        };
    }
    plan
}

fn verdicts(plan: &Plan) -> Vec<Verdict> {
    let levels = assessment(plan).levels;
    levels.iter().map(|level| level.verdict).collect()
}

/// Each 10 GiB host runs six VMs of 1 GiB. After a failure, the survivor's 4 free GiB are enough to
/// start one VM, but not two or all six.
#[test]
fn only_restarting_vms_need_their_startup_memory() {
    let _wording = wording::snapshot!();
    let homes = [0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1];
    let plan = dynamic_memory_plan(&[10, 10], &homes, 4);
    assert_eq!(verdicts(&plan)[..2], [Verdict::Survives, Verdict::Fails]);
    let assessed = assessment(&plan);
    let text = report::verdict(assessed.capacity_only());
    let reason = text.why.unwrap();
    wording::record(&reason);
    // The only VM of h0 fits exactly into the free memory of h1.
    let plan = dynamic_memory_plan(&[10, 10], &[0, 1, 1, 1, 1, 1, 1], 4);
    assert_eq!(
        assessment(&plan).fail(&[HostIndex(0)], Effort::THOROUGH).verdict,
        Verdict::Survives
    );
    let plan = dynamic_memory_plan(&[10, 10], &[0, 1, 1, 1, 1, 1, 1, 1], 4);
    assert_eq!(assessment(&plan).fail(&[HostIndex(0)], Effort::THOROUGH).verdict, Verdict::Fails);
}

/// If a VM's assigned memory exceeds its startup memory, a restart needs the larger amount by
/// default.
#[test]
fn a_restart_needs_at_least_the_assigned_memory() {
    let mut plan = dynamic_memory_plan(&[10, 10], &[0, 0, 1, 1], 1);
    for vm in &mut plan.vms {
        if let VmMemory::Dynamic { assigned, .. } = &mut vm.memory {
            *assigned = Some(Memory::from_gib(3));
        }
    }
    assert_eq!(verdicts(&plan)[..2], [Verdict::Survives, Verdict::Fails]);
    plan.policy.dynamic_memory = Some(DynamicMemoryCount::Startup);
    assert_eq!(verdicts(&plan)[..2], [Verdict::Survives, Verdict::Survives]);
}

/// A spare must have capacity for startup memory, not only for running memory. Eleven VMs run with
/// 1 GiB and start with 2 GiB, so an empty 12 GiB host can restart only six. An even spread of up
/// to four per host also works, because 4 + 4 · 2 GiB fit.
#[test]
fn a_planned_placement_leaves_capacity_for_startup_memory() {
    let mut plan = dynamic_memory_plan(&[12, 12, 12], &[0; 11], 2);
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    let assessed = assessment(&plan);
    let Answer::Placed(planned) = &assessed.best_placement.planned else {
        panic!("{:?}", assessed.best_placement.planned);
    };
    let mut counts = [0u64; 3];
    for host in planned.placement.0.iter().flatten() {
        counts[*host] += 1;
    }
    for failed in 0..3 {
        let restart_slots: u64 =
            (0..3).filter(|host| *host != failed).map(|host| (12 - counts[host]) / 2).sum();
        assert!(counts[failed] <= restart_slots, "{counts:?}");
    }
}

/// v1 has no current host, so it counts as running with its partner v0 on h0, although the other
/// hosts are empty.
#[test]
fn a_vm_without_a_current_host_joins_its_affinity_group() {
    let mut plan = simple_plan(&[8, 8, 8], &[(4, 0), (3, 1)]);
    plan.vms[1].current_hosts.clear();
    for vm in &mut plan.vms {
        vm.affinity = Some("pair".to_owned());
    }
    let assessment = assessment(&plan);
    assert_eq!(assessment.basis, Basis::Given);
    assert_eq!(assessment.cluster.units.len(), 1);
    assert!(!problem_codes(&plan).contains(&Code(1018)));
    // The two need 7 GiB together wherever they restart.
    assert_eq!(assessment.levels[2].verdict, Verdict::Survives);
    plan.hosts[1].memory = Memory::from_gib(6);
    plan.hosts[2].memory = Memory::from_gib(6);
    let with_small_hosts = assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
    assert_eq!(with_small_hosts.levels[1].verdict, Verdict::Fails);
}

/// With no failure to tolerate, the audit requires no spares and accepts the placement.
#[test]
fn a_placement_without_a_failure_needs_no_spares() {
    let mut plan = simple_plan(&[8, 10], &[(5, 0), (4, 0), (2, 0)]);
    plan.policy.tolerate = Some(0);
    plan.vms[2].anti_affinity = Some("alone".to_owned());
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    assert!(!problem_codes(&plan).contains(&Code(2090)));
    assert!(matches!(assessment(&plan).best_placement.planned, Answer::Placed(_)));
}

/// All VMs fit, with v4 on h1 and both v1 and v3 on h0. The search must find that although best fit
/// leaves v4 unplaced and no placement survives a failure.
#[test]
fn places_all_vms_even_if_no_failure_can_be_survived() {
    let mut plan = simple_plan(&[0, 0, 0], &[(3, 2), (6, 0), (2, 0), (3, 0), (6, 0)]);
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.anti_affinity_is_hard = Some(true);
    for (host, (mib, cores)) in plan.hosts.iter_mut().zip([(9_953, 6), (9_953, 9), (9_123, 9)]) {
        (host.memory, host.cores) = (Memory::from_mib(mib), cores);
    }
    for (vm, vcpus) in plan.vms.iter_mut().zip([3, 3, 2, 2, 5]) {
        vm.vcpus = vcpus;
    }
    for index in [1, 2, 4] {
        plan.vms[index].current_hosts.clear();
    }
    plan.vms[1].anti_affinity = Some("one".to_owned());
    plan.vms[2].anti_affinity = Some("other".to_owned());
    plan.vms[2].possible_owners = ["h0", "h1", "h2"].map(str::to_owned).to_vec();
    plan.vms[4].highly_available = false;
    let assessed = assessment(&plan);
    assert!(
        matches!(assessed.best_placement.planned, Answer::Impossible(_)),
        "{:?}",
        assessed.best_placement.planned
    );
    assert_eq!(assessed.levels[0].verdict, Verdict::Survives);
    assert_eq!(assessed.levels[1].verdict, Verdict::Fails);
}

/// Ganeti starts a VM only if the host keeps a free MiB. These VMs fill their hosts completely, so
/// no new placement is feasible. The current one still survives, because none of them restarts.
#[test]
fn the_current_placement_can_survive_when_no_new_one_is_feasible() {
    let mut plan = simple_plan(&[12; 3], &[(12, 0), (12, 1), (12, 2)]);
    plan.platform = PlatformId::Ganeti;
    for vm in &mut plan.vms {
        vm.highly_available = false;
    }
    let assessed = assessment(&plan);
    assert!(matches!(assessed.best_placement.planned, Answer::Impossible(_)));
    assert_eq!(assessed.capacity_only().refuted(), None);
    assert_eq!(assessed.capacity_only().verdict_on(1), Verdict::Survives);
}
