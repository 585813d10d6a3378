//! Property tests of assessments.
//!
//! The clusters are small or medium, often tight, and have rules. Properties that compare two plans
//! use decided results only.

use headroom_assess::assess::Basis;
use headroom_model::model::{HostGroup, Plan, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::audit::{self, Violation};
use headroom_solver::cluster::HostIndex;
use headroom_solver::packing::budget;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{Level, Verdict};
use proptest::prelude::*;

use test_support::arbitrary;
use test_support::extreme_plans::extreme_plans;
use test_support::full::{FullAssessment, assess_fully};
use test_support::strategies::{clusters, config};

/// An effort that decides most of these clusters, and is fast enough for hundreds of them.
const EFFORT: Effort = Effort {
    sets: 200,
    samples: true,
    steps: 1_000,
    tries: 20,
    exchanges: 20_000,
    rounds: 0,
    states: 0,
    joint_steps: 200,
    failures: 2,
    counts: true,
    explains: true,
};

fn assessment(plan: &Plan) -> FullAssessment {
    let outcome = assess_fully(plan, EFFORT);
    assert!(outcome.assessment.is_some(), "{:?}", outcome.problems);
    outcome.assessment.unwrap()
}

/// Whether every failure set of a level is decided.
fn is_decided(level: &Level) -> bool {
    level.survived + level.failed == level.sets
}

/// The levels that both assessments have.
fn levels_of_both<'a>(
    first: &'a FullAssessment,
    second: &'a FullAssessment,
) -> impl Iterator<Item = (&'a Level, &'a Level)> {
    first.levels.iter().zip(&second.levels)
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn an_independent_checker_accepts_every_placement(plan in clusters()) {
        let assessment = assessment(&plan);
        if let Answer::Placed(planned) = &assessment.best_placement.planned {
            let violations = audit::placement(&assessment.cluster, &planned.placement);
            prop_assert_eq!(violations, []);
            for spare in &planned.spares {
                let is_on_spare = |home: &Option<HostIndex>| *home == Some(*spare);
                prop_assert!(!planned.placement.0.iter().any(is_on_spare), "a spare host runs a VM");
            }
        }
        let units = assessment.cluster.units.iter().zip(&assessment.placement.0);
        for (unit, home) in units {
            prop_assert!(unit.home.is_none() || unit.home == *home, "a placed VM was moved");
        }
        prop_assume!(matches!(assessment.best_placement.planned, Answer::Placed(_)));
    }

    #[test]
    fn an_independent_checker_accepts_every_restart_plan(plan in clusters()) {
        let assessment = assessment(&plan);
        let initial_violations = audit::placement(&assessment.cluster, &assessment.placement);
        let hosts: Vec<HostIndex> = assessment.cluster.hosts_in_service().collect();
        let pairs = hosts.windows(2).map(<[HostIndex]>::to_vec);
        for failed in hosts.iter().map(|host| vec![*host]).chain(pairs) {
            let outcome = assessment.fail(&failed, EFFORT);
            let violations = audit::outcome(&assessment.cluster, &assessment.placement, outcome.claimed());
            // Ignore violations that existed before the failure, and units that are reported as
            // unplaced.
            let is_new = |violation: &Violation| match violation {
                Violation::NotPlaced(unit) => !outcome.left_over.contains(unit),
                Violation::Forbidden(unit, _) => {
                    outcome.restarts.iter().any(|(restarted, _)| restarted == unit)
                }
                other => !initial_violations.contains(other),
            };
            let new_violations: Vec<&Violation> = violations.iter().filter(|violation| is_new(violation)).collect();
            prop_assert!(new_violations.is_empty(), "{:?}: {:?}", failed, new_violations);
            prop_assert_eq!(outcome.left_over.is_empty(), outcome.verdict == Verdict::Survives);
        }
    }

    #[test]
    fn level_counts_are_consistent_with_verdicts(plan in clusters()) {
        let assessment = assessment(&plan);
        for (failures, level) in assessment.levels.iter().enumerate() {
            prop_assert_eq!(level.failures as usize, failures);
            prop_assert!(level.survived + level.failed <= level.tested);
            prop_assert!(level.tested <= level.sets);
            match level.verdict {
                Verdict::Survives => prop_assert_eq!(level.survived, level.sets),
                Verdict::Fails => prop_assert!(level.failed > 0),
                Verdict::Undecided => prop_assert!(level.failed == 0),
            }
            prop_assert_eq!(level.worst.is_some(), level.survived < level.tested);
        }
    }

    #[test]
    fn surviving_more_failures_means_surviving_fewer(plan in clusters()) {
        let assessment = assessment(&plan);
        for pair in assessment.levels.windows(2) {
            if pair[1].verdict == Verdict::Survives {
                prop_assert!(pair[0].verdict != Verdict::Fails);
            }
            if pair[0].verdict == Verdict::Fails {
                prop_assert!(pair[1].verdict != Verdict::Survives);
            }
        }
    }

    #[test]
    fn capacity_bound_covers_the_headroom_and_agrees_with_the_best_placement(plan in clusters()) {
        let assessment = assessment(&plan);
        let headroom = &assessment.best_placement.bound;
        if assessment.summary().status.recovers() {
            prop_assert!(assessment.additions_up_to(&plan, u32::MAX) <= headroom.at_most);
        }
        match &assessment.best_placement.planned {
            Answer::Placed(_) => prop_assert!(headroom.base_fits),
            Answer::Impossible(_) => prop_assert!(!headroom.base_fits),
            Answer::Undecided => prop_assert!(!headroom.base_fits),
        }
    }

    #[test]
    fn solver_finds_placement_if_current_one_survives(plan in clusters()) {
        let assessment = assessment(&plan);
        let target_failures = assessment.cluster.failures as usize;
        let level = assessment.levels.get(target_failures);
        let survives = level.is_some_and(|level| level.verdict == Verdict::Survives);
        prop_assume!(survives && audit::placement(&assessment.cluster, &assessment.placement).is_empty());
        prop_assert!(matches!(assessment.best_placement.planned, Answer::Placed(_)), "{:?}", assessment.best_placement.planned);
    }

    #[test]
    fn planned_placement_survives_as_current_placement(plan in clusters()) {
        let first = assessment(&plan);
        let Answer::Placed(planned) = &first.best_placement.planned else {
            return Err(TestCaseError::reject("no placement survives"));
        };
        let mut given = plan.clone();
        for (index, vm) in given.vms.iter_mut().enumerate() {
            let group = first.cluster.vms.iter().filter(|vm| vm.group == index);
            vm.current_hosts = group
                .map(|vm| planned.placement.host_of(vm.unit.unwrap()).unwrap())
                .map(|host| first.cluster.host_name(host))
                .collect();
        }
        let reassessed = assessment(&given);
        prop_assert_eq!(&reassessed.basis, &Basis::Given);
        let target_failures = first.cluster.failures as usize;
        // There is no level for more failures than hosts.
        if let Some(level) = reassessed.levels.get(target_failures) {
            prop_assert_eq!(level.verdict, Verdict::Survives);
        }
    }

    #[test]
    fn more_memory_in_a_host_never_hurts(plan in clusters(), host_choice in any::<usize>(), extra_gib in 1u64..8) {
        let mut larger = plan.clone();
        let index = host_choice % larger.hosts.len();
        larger.hosts[index].memory = larger.hosts[index].memory.plus(Memory::from_gib(extra_gib));
        let (before, after) = (assessment(&plan), assessment(&larger));
        // Levels are comparable only for a specified placement, because a completed one may differ.
        if before.basis == Basis::Given {
            for (before, after) in levels_of_both(&before, &after) {
                prop_assert!(
                    after.failed <= before.sets - before.survived,
                    "before {:?}, after {:?}", before, after
                );
            }
        }
        check_not_worse(&before, &after)?;
    }

    #[test]
    fn one_more_host_never_hurts_the_best_placement(plan in clusters(), gib in 1u64..40) {
        let mut larger = plan.clone();
        let mut host = HostGroup::new("extra", Memory::from_gib(gib), 8);
        host.reserve = Some(Memory::ZERO);
        larger.hosts.push(host);
        check_not_worse(&assessment(&plan), &assessment(&larger))?;
    }

    #[test]
    fn one_more_vm_never_helps(plan in clusters(), gib in 1u64..8, host_choice in any::<usize>()) {
        let before = assessment(&plan);
        let mut fuller = plan.clone();
        // Pin the probe VM, so that headroom is counted in the same size.
        let probe = before.cluster.kind(before.cluster.probe).running.demand.0;
        fuller.probe = Some(headroom_model::model::ProbeVm {
            memory: Memory::from_kib(probe[0] as u64),
            vcpus: (probe[1] / 1000) as u32,
        });
        let mut vm = VmGroup::new("extra", Memory::from_gib(gib), 1);
        let hosts: Vec<String> = before
            .cluster
            .hosts_in_service()
            .map(|host| before.cluster.host_name(host))
            .collect();
        if before.basis == Basis::Given {
            vm.current_hosts = vec![hosts[host_choice % hosts.len()].clone()];
        }
        fuller.vms.push(vm);
        let after = assessment(&fuller);
        if before.basis == Basis::Given {
            for (before, after) in levels_of_both(&before, &after) {
                prop_assert!(
                    after.survived <= before.sets - before.failed,
                    "before {:?}, after {:?}", before, after
                );
            }
        }
        check_not_worse(&after, &before)?;
    }

    #[test]
    fn the_order_of_hosts_and_vms_does_not_matter(plan in clusters(), seed in any::<u64>()) {
        let shuffled = permuted(&plan, seed);
        let (first, second) = (assessment(&plan), assessment(&shuffled));
        prop_assert_eq!(first.basis, second.basis);
        if first.basis == Basis::Given {
            for (first, second) in levels_of_both(&first, &second) {
                prop_assert_eq!(first.sets, second.sets);
                if is_decided(first) && is_decided(second) {
                    prop_assert_eq!((first.survived, first.failed), (second.survived, second.failed));
                }
                prop_assert!(first.survived <= second.sets - second.failed);
                prop_assert!(second.survived <= first.sets - first.failed);
            }
        }
        check_consistent(&first, &second)?;
    }

    #[test]
    fn more_effort_never_changes_a_verdict(plan in clusters()) {
        let minimal_effort = Effort { sets: 3, samples: true, steps: 0, tries: 1, exchanges: 0, rounds: 0, states: 0, joint_steps: 0, failures: 1, counts: false, explains: false };
        let low_effort = assess_fully(&plan, minimal_effort).assessment.unwrap();
        let high_effort = assessment(&plan);
        // Without a given placement the efforts may test different ones.
        if low_effort.basis == Basis::Given {
            for (low_effort, high_effort) in levels_of_both(&low_effort, &high_effort) {
                prop_assert!(low_effort.survived <= high_effort.sets - high_effort.failed);
                prop_assert!(low_effort.failed <= high_effort.sets - high_effort.survived);
            }
        }
        check_consistent(&low_effort, &high_effort)?;
    }

    #[test]
    fn the_same_plan_gives_the_same_assessment(plan in clusters()) {
        prop_assert_eq!(assess_fully(&plan, EFFORT), assess_fully(&plan, EFFORT));
    }

    #[test]
    fn arbitrary_plan_is_assessed_or_rejected(plan in arbitrary::plans()) {
        check_assessed_or_rejected(&plan)?;
    }

    #[test]
    fn valid_plan_with_extreme_values_is_assessed(plan in extreme_plans()) {
        prop_assert!(check_assessed_or_rejected(&plan)?);
    }
}

/// Checks that the plan with more free capacity has no worse result. If `tighter` has a placement,
/// `looser` must not be refuted.
fn check_not_worse(tighter: &FullAssessment, looser: &FullAssessment) -> Result<(), TestCaseError> {
    if matches!(tighter.best_placement.planned, Answer::Placed(_)) {
        prop_assert!(
            !matches!(looser.best_placement.planned, Answer::Impossible(_)),
            "{:?} became {:?}",
            tighter.best_placement.planned,
            looser.best_placement.planned
        );
    }
    Ok(())
}

fn check_consistent(first: &FullAssessment, second: &FullAssessment) -> Result<(), TestCaseError> {
    check_not_worse(first, second)?;
    check_not_worse(second, first)
}

/// Checks that a plan gets either results or an actionable error, within its step budget and
/// without a panic. Returns whether it gets results.
fn check_assessed_or_rejected(plan: &Plan) -> Result<bool, TestCaseError> {
    let (outcome, mut steps) = budget::count_steps(|| assess_fully(plan, EFFORT));
    let is_error = |problem: &headroom_model::base::problem::Problem| {
        problem.severity == headroom_model::base::problem::Severity::Error
    };
    let is_rejected = outcome.problems.iter().any(is_error);
    prop_assert_eq!(outcome.assessment.is_none(), is_rejected);
    for problem in &outcome.problems {
        prop_assert!(!problem.cause.is_empty() && !problem.action.is_empty());
    }
    if let Some(assessment) = &outcome.assessment {
        prop_assert_eq!(assessment.migration.len(), plan.vms.len());
        let all_hosts: Vec<HostIndex> = assessment.cluster.hosts_in_service().collect();
        steps += budget::count_steps(|| assessment.fail(&all_hosts, EFFORT)).1;
    }
    prop_assert!(steps <= 4 * budget::verdict_limit(EFFORT), "{steps} steps");
    Ok(!is_rejected)
}

/// The same cluster, hosts and VMs in another order.
fn permuted(plan: &Plan, seed: u64) -> Plan {
    let mut shuffled = plan.clone();
    shuffle(&mut shuffled.hosts, seed);
    shuffle(&mut shuffled.vms, seed.rotate_left(17));
    shuffled
}

/// A Fisher-Yates shuffle driven by a linear congruential generator.
fn shuffle<T>(items: &mut [T], mut seed: u64) {
    for end in (1..items.len()).rev() {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        items.swap(end, (seed >> 33) as usize % (end + 1));
    }
}
