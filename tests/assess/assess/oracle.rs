//! Compares verdicts on small clusters with an exhaustive oracle.
//!
//! The oracle reads the plan itself, not the validated cluster. It tries every arrangement and
//! shares no code with the engine. `HEADROOM_ORACLE_CASES` sets the number of clusters, and
//! `HEADROOM_ORACLE_FIRST` the first seed.
//!
//! A *level* is the result for one number of failures, which is `k` in messages. `ground` and
//! `standing` describe quorum (`votes`) and storage (`data`). An undecided verdict is never wrong,
//! so the tests limit its share to 1% of levels and 10% of planned placements.

use headroom_assess::assess::Basis;
use headroom_model::base::problem::Code;
use headroom_model::model::{AfterFailure, FailureOrder, Plan};
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{Health, Level, Verdict};
use test_support::full::{FullAssessment, Outcome, assess_fully};
use test_support::replay;

use test_support::oracle::{Case, Oracle, Random, failure_combinations, sample};
use test_support::{quorum_oracle, storage_oracle};

#[test]
fn current_placements_agree_with_the_oracle() {
    let mut undecided = 0u64;
    let mut tested = 0u64;
    let mut completed = 0u64;
    let seeds = sample(12_000);
    let total = seeds.len() as u64;
    for seed in seeds {
        let mut random = Random::new(seed);
        let generated = match seed % 4 {
            0 => Case::random(&mut random, true),
            _ => Case::with_all_fields(&mut random, true),
        };
        let plan = generated.plan();
        let outcome = assess_fully(&plan, Effort::THOROUGH);
        assert!(!is_withheld(&outcome), "seed {seed}: {outcome:?}");
        let assessment = outcome.assessment.unwrap();
        // `generated` is the raw input, and `current` adds its derived fields. `case` also has the
        // hosts that the engine chose for VMs without one.
        let current = generated.effective().with_current_affinity();
        let case = current.with_placement(&assessment.cluster, &assessment.placement);
        if assessment.basis != Basis::Given {
            completed += 1;
            check_completed(seed, &current, &case, &assessment);
        }
        if case.vms.iter().any(|vm| vm.is_active && vm.current_host.is_none()) {
            continue;
        }
        let oracle = Oracle::new(&case);
        for level in &assessment.levels {
            tested += 1;
            undecided += u64::from(level.verdict == Verdict::Undecided);
            compare_level(seed, &plan, level, &oracle);
            if rearranges_between_failures(&case)
                && is_cheap_to_enumerate(&case, level.failures)
                && !case.some_need_more_to_restart()
                && audit::placement(&assessment.cluster, &assessment.placement).is_empty()
            {
                // The order of failures makes no difference where survivors may be moved.
                let sequential = oracle.first_failures_survived(level.failures);
                let simultaneous = oracle.survived(level.failures);
                let all_survived = |results: &[bool]| results.iter().all(|survived| *survived);
                assert!(
                    level.failures == 0 || all_survived(&sequential) == all_survived(&simultaneous),
                    "seed {seed}"
                );
            }
        }
        check_quorum_and_storage(seed, &generated, &assessment, &oracle);
        check_blocking_rules(seed, &case, &assessment);
        check_soft_rules(seed, &generated, &case, &assessment);
        check_outcomes(seed, &case, &assessment);
    }
    assert!(undecided * 100 <= tested, "{undecided} of {tested} levels are undecided");
    // At least 5% of the cases must make the engine place VMs.
    assert!(completed * 20 >= total, "{completed}");
    println!("{total} clusters, {completed} completed, {tested} levels, {undecided} undecided");
}

/// Checks each verdict against capacity, quorum and storage together. The results for quorum and
/// storage must be exact, not merely conservative.
fn check_quorum_and_storage(
    seed: u64,
    generated: &Case,
    assessment: &FullAssessment,
    oracle: &Oracle,
) {
    let plan = generated.ungrouped().plan();
    let units = quorum_oracle::failure_units(&plan);
    for level in &assessment.levels {
        let failures = level.failures;
        // Skip the failure of all units, after which no cluster remains.
        if failures as usize >= units.len() {
            continue;
        }
        let failure_sets = failure_combinations(&units, failures);
        let reported = assessment.ground.after(failures);
        // The oracle does not model a platform's default quorum settings.
        let has_quorum = match generated.quorum_and_storage.quorum {
            Some(_) => failure_sets
                .iter()
                .all(|failed_hosts| quorum_oracle::keeps_quorum(&plan, &[], failed_hosts)),
            None => reported.votes == Health::Kept,
        };
        let expected = match plan.storage.kind {
            Some(_) => storage_oracle::survives(&plan, &[], failures),
            None => Health::Kept,
        };
        assert_eq!(
            reported.votes == Health::Kept,
            has_quorum,
            "seed {seed}, k {failures}: votes {reported:?} of {}",
            quorum_oracle::describe_config(&plan)
        );
        let has_storage = expected == Health::Kept;
        let checks_storage = assessment.ground.data.is_some();
        assert!(
            reported.data == expected || !checks_storage,
            "seed {seed}, k {failures}: data {reported:?}, not {expected:?}, of {}",
            quorum_oracle::describe_config(&plan)
        );
        let survives =
            oracle.all_survive(failures) && has_quorum && (has_storage || !checks_storage);
        let is_correct = match assessment.capacity_only().verdict(level) {
            Verdict::Survives => survives,
            Verdict::Fails => !survives,
            Verdict::Undecided => true,
        };
        assert!(is_correct, "seed {seed}, k {failures}: {level:?} of {plan:?}");
    }
    // Check the failure of each single host too, unless it is the only one.
    for host in assessment.cluster.hosts_in_service().filter(|_| units.concat().len() > 1) {
        let outcome = assessment.fail(&[host], Effort::THOROUGH);
        let has_quorum = match generated.quorum_and_storage.quorum {
            Some(_) => quorum_oracle::keeps_quorum_without_host(&plan, host.position()),
            None => outcome.standing.votes == Health::Kept,
        };
        let has_storage = plan.storage.kind.is_none()
            || storage_oracle::survives_host_failure(&plan, host.position());
        let keeps_running = has_quorum && (has_storage || assessment.ground.data.is_none());
        assert_eq!(
            outcome.standing.overall() == Health::Kept,
            keeps_running,
            "seed {seed}: {host:?} fails, {:?}, {}",
            outcome.standing,
            quorum_oracle::describe_config(&plan)
        );
        let survives = keeps_running && oracle.survives(&[host.position()]);
        let is_correct = match outcome.overall() {
            Verdict::Survives => survives,
            Verdict::Fails => !survives,
            Verdict::Undecided => true,
        };
        assert!(is_correct, "seed {seed}: {outcome:?} of {plan:?}");
    }
}

/// A soft rule is reported as broken if it is broken now, or if no restart after some failure keeps all rules.
fn check_soft_rules(seed: u64, generated: &Case, case: &Case, assessment: &FullAssessment) {
    let is_reported = assessment.breaks_soft_rule();
    if case.breaks_soft_rule() {
        assert!(is_reported, "seed {seed}: {case:?}");
        return;
    }
    let target = assessment.target();
    let survives = assessment.capacity_in(&assessment.levels).0 == Verdict::Survives;
    // A VM that stays down is in no rule for Headroom, but would anchor the oracle's affinity group.
    let all_participate = case.vms.iter().all(|vm| vm.is_active);
    let is_comparable = survives && all_participate && assessment.basis == Basis::Given;
    let Some(strict) =
        generated.with_hard_rules().filter(|_| is_comparable && !generated.rules.is_empty())
    else {
        return;
    };
    let strict = strict.effective().with_current_affinity();
    let can_be_kept = (0..=target).all(|failures| Oracle::new(&strict).all_survive(failures));
    assert!(can_be_kept || is_reported, "seed {seed}: {generated:?}");
    // With rearrangement, a search may end undecided and fall back to the hard rules.
    // A placement that violates a hard rule may keep a soft rule that contradicts it.
    let is_exact =
        case.after_failure == AfterFailure::RestartOnly && !assessment.cluster.breaks_rules();
    assert!(!(is_exact && can_be_kept && is_reported), "seed {seed}: {generated:?}");
}

/// Whether a result was withheld because it failed the internal audit, which must never happen.
fn is_withheld(outcome: &Outcome) -> bool {
    outcome.problems.iter().any(|problem| problem.code == Code(2090))
}

/// Checks that VMs without a host were given valid ones, and that a placement reported as
/// impossible to complete really is.
fn check_completed(seed: u64, current: &Case, case: &Case, assessment: &FullAssessment) {
    let arrived = |vm: &usize| {
        current.vms[*vm].current_host.is_none() && case.vms[*vm].current_host.is_some()
    };
    let arrivals: Vec<usize> = (0..case.vms.len()).filter(arrived).collect();
    assert!(
        assessment.basis == Basis::Planned || Oracle::new(case).are_validly_placed(&arrivals),
        "seed {seed}: {case:?}"
    );
    // The engine claims that the VMs without a host cannot all be placed.
    if assessment.homeless_reason.is_some() {
        assert!(!Oracle::new(current).can_be_completed(), "seed {seed}: {current:?}");
    }
}

/// Checks that the restart plan for each single host failure passes the audit.
fn check_outcomes(seed: u64, case: &Case, assessment: &FullAssessment) {
    for host in assessment.cluster.hosts_in_service() {
        let outcome = assessment.fail(&[host], Effort::THOROUGH);
        assert_eq!(outcome.withheld, None, "seed {seed}: {outcome:?} {case:?}");
        if outcome.verdict == Verdict::Survives {
            let cluster = &assessment.cluster;
            let violations = audit::outcome(cluster, &assessment.placement, outcome.claimed());
            assert!(
                violations
                    .iter()
                    .all(|violation| !caused_by_restart(violation, &outcome, assessment)),
                "seed {seed}: {violations:?}"
            );
        }
    }
}

/// Checks that the worst failure is survived once the rules reported as blocking are removed.
fn check_blocking_rules(seed: u64, case: &Case, assessment: &FullAssessment) {
    let blame = &assessment.blame_for_loss;
    let failing = assessment.levels.iter().find(|level| level.verdict == Verdict::Fails);
    let Some(worst) = failing.and_then(|level| level.worst.as_ref()) else {
        assert!(blame.rules.is_empty(), "seed {seed}: {blame:?}");
        return;
    };
    let failed: Vec<usize> = worst.hosts.iter().map(|host| host.position()).collect();
    let survives = |case: &Case| Oracle::new(case).survives(&failed);
    // Either all rules must be removed together, or any one is enough.
    let relaxed_cases: Vec<Case> = if blame.together {
        vec![blame.rules.iter().fold(case.clone(), |case, rule| case.without_rule(rule))]
    } else {
        blame.rules.iter().map(|rule| case.without_rule(rule)).collect()
    };
    assert!(relaxed_cases.iter().all(survives), "seed {seed}: {blame:?} {case:?}");
}

fn rearranges_between_failures(case: &Case) -> bool {
    case.after_failure == AfterFailure::Rearrange && case.order == FailureOrder::OneAfterAnother
}

/// Whether the oracle can enumerate all rearrangements after each of this many failures quickly.
fn is_cheap_to_enumerate(case: &Case, failures: u32) -> bool {
    failures <= 1 || case.hosts.len().pow(case.vms.len() as u32) <= 4_096
}

/// Whether the restart plan introduced a violation. The user's own placement may already have some.
fn caused_by_restart(
    violation: &audit::Violation,
    outcome: &headroom_solver::survival::FailureOutcome,
    assessment: &FullAssessment,
) -> bool {
    let initial_violations = audit::placement(&assessment.cluster, &assessment.placement);
    !initial_violations.contains(violation)
        && !matches!(violation, audit::Violation::Forbidden(unit, _)
            if outcome.restarts.iter().all(|(restarted, _)| restarted != unit))
}

/// Whether a refutation rests on an exhaustive search. It cannot be replayed, so the oracle's
/// search verifies it.
fn is_proof_by_search(reason: &Reason) -> bool {
    matches!(reason, Reason::NoPlacement { .. } | Reason::Exhausted { .. })
}

/// Checks the counts and the capacity verdict for one number of failures against the oracle.
fn compare_level(seed: u64, plan: &Plan, level: &Level, oracle: &Oracle) {
    let survived = oracle.survived(level.failures);
    let (sets, survived_count) =
        (survived.len() as u64, survived.iter().filter(|survives| **survives).count());
    assert_eq!(level.sets, sets, "seed {seed}");
    assert!(
        level.survived <= survived_count as u64 && level.failed <= sets - survived_count as u64,
        "seed {seed}, k {}: {level:?}, oracle {survived_count} of {sets}: {plan:?}",
        level.failures,
    );
    match level.verdict {
        Verdict::Survives => assert!(oracle.all_survive(level.failures), "seed {seed}: {plan:?}"),
        Verdict::Fails => assert!(!oracle.all_survive(level.failures), "seed {seed}: {plan:?}"),
        Verdict::Undecided => {}
    }
}

#[test]
fn planned_placements_agree_with_the_oracle() {
    let mut undecided = 0u64;
    let seeds = sample(8_000);
    let total = seeds.len() as u64;
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x5eed);
        let generated = match seed % 4 {
            0 => Case::random(&mut random, false),
            _ => Case::with_all_fields(&mut random, false),
        };
        let plan = generated.plan();
        let outcome = assess_fully(&plan, Effort::THOROUGH);
        assert!(!is_withheld(&outcome), "seed {seed}: {outcome:?}");
        let assessment = outcome.assessment.unwrap();
        let case = generated.effective();
        let is_feasible = Oracle::placement_exists(&case, case.failures);
        match &assessment.best_placement.planned {
            Answer::Placed(planned) => {
                assert!(is_feasible, "seed {seed}: placed, but impossible: {plan:?}");
                let placed = case.with_placement(&assessment.cluster, &planned.placement);
                assert!(
                    Oracle::new(&placed).all_survive(case.failures),
                    "seed {seed}: the placement does not survive: {plan:?} {planned:?}"
                );
                assert_eq!(audit::placement(&assessment.cluster, &planned.placement), []);
                if assessment.placement == planned.placement {
                    check_quorum_and_storage(seed, &generated, &assessment, &Oracle::new(&placed));
                }
            }
            Answer::Impossible(refutation) => {
                let check = replay::refutation(&assessment.cluster, 0, refutation);
                assert!(
                    check == replay::Check::Holds || is_proof_by_search(&refutation.reason),
                    "seed {seed}: {check:?} {refutation:?}"
                );
                assert!(
                    !is_feasible,
                    "seed {seed}: refuted, but possible: {refutation:?} {plan:?}"
                );
            }
            Answer::Undecided => undecided += 1,
        }
        // The exhaustive oracle checks the bound on additional VMs with up to three of them.
        let headroom = &assessment.best_placement.bound;
        if let Some(limit) = &headroom.limit {
            // If the existing VMs do not fit, the limit is their refutation, without any probe VMs.
            let extra_vms = match &assessment.best_placement.planned {
                Answer::Impossible(_) => 0,
                _ => headroom.at_most + 1,
            };
            let check = replay::refutation(&assessment.cluster, extra_vms, limit);
            assert!(
                check == replay::Check::Holds || is_proof_by_search(&limit.reason),
                "seed {seed}: {check:?} {headroom:?}"
            );
        }
        // The oracle does not cover a limit that comes from disk space.
        if headroom.at_most < 3 && !headroom.is_by_disks {
            let above_upper_bound = case.with_probe_vms(headroom.at_most + 1);
            assert!(
                !Oracle::placement_exists(&above_upper_bound, case.failures),
                "seed {seed}: {headroom:?} {plan:?}"
            );
        }
    }
    println!("{total} clusters, {undecided} undecided");
    assert!(undecided * 10 <= total, "{undecided} of {total} are undecided");
}
