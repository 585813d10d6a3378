//! Compares verdicts on small clusters with an exhaustive oracle.
//!
//! The oracle reads the plan itself, not the checked cluster, tries every arrangement and
//! shares no code with the engine. `HEADROOM_ORACLE_CASES` sets how many clusters are tried, and
//! `HEADROOM_ORACLE_FIRST` with which the run begins.

use headroom::assess::{Answers, Assessment, Basis, assess};
use headroom::audit;
use headroom::base::problem::Code;
use headroom::model::{AfterFailure, FailureOrder, Plan};
use headroom::packing::bounds::Reason;
use headroom::placement::Answer;
use headroom::settings::Effort;
use headroom::survival::{Health, Level, Verdict};
use test_support::replay;

use test_support::oracle::{Case, Oracle, Random, sample, sets_of};
use test_support::{data, votes};

#[test]
fn placements_of_today_agree_with_the_oracle() {
    let mut undecided = 0u64;
    let mut tested = 0u64;
    let mut completed = 0u64;
    let seeds = sample(12_000);
    let total = seeds.len() as u64;
    for seed in seeds {
        let mut random = Random::new(seed);
        let written = match seed % 4 {
            0 => Case::random(&mut random, true),
            _ => Case::with_all_fields(&mut random, true),
        };
        let plan = written.plan();
        let assessment = assess(&plan, Effort::THOROUGH);
        assert!(!is_withheld(&assessment), "seed {seed}: {assessment:?}");
        let answers = assessment.answers.unwrap();
        let today = written.in_force().as_it_runs();
        let case = today.with_homes(&answers.cluster, &answers.placement);
        if answers.basis != Basis::Given {
            completed += 1;
            check_completed(seed, &today, &case, &answers);
        }
        if case.vms.iter().any(|vm| vm.plays && vm.home.is_none()) {
            continue;
        }
        let oracle = Oracle::of(&case);
        for level in &answers.levels {
            tested += 1;
            undecided += u64::from(level.verdict == Verdict::Undecided);
            compare_level(seed, &plan, level, &oracle);
            if moves_one_after_another(&case)
                && is_played_soon(&case, level.failures)
                && !case.some_need_more_to_restart()
                && audit::placement(&answers.cluster, &answers.placement).is_empty()
            {
                // The order of failures makes no difference where survivors may be moved.
                let played = oracle.first_failures_survived(level.failures);
                let at_once = oracle.survived(level.failures);
                let all = |each: &[bool]| each.iter().all(|survived| *survived);
                assert!(
                    level.failures == 0 || all(&played) == all(&at_once),
                    "seed {seed}"
                );
            }
        }
        check_ground(seed, &written, &answers, &oracle);
        check_blame(seed, &case, &answers);
        check_soft_rules(seed, &written, &case, &answers);
        check_outcomes(seed, &case, &answers);
    }
    assert!(
        undecided * 100 <= tested,
        "{undecided} of {tested} levels are undecided"
    );
    assert!(completed * 20 >= total, "{completed}");
    println!("{total} clusters, {completed} completed, {tested} levels, {undecided} undecided");
}

/// What is told about a number of failures is true of room, votes and data together, and no more
/// cautious about the latter two than it has to be.
fn check_ground(seed: u64, written: &Case, answers: &Answers, oracle: &Oracle) {
    let plan = written.one_by_one().plan();
    let units = votes::units(&plan);
    for level in &answers.levels {
        let failures = level.failures;
        // With the last of them nothing is left that could go on.
        if failures as usize >= units.len() {
            continue;
        }
        let losses = sets_of(&units, failures);
        let told = answers.ground.after(failures);
        // What a platform does by itself is no matter of the oracle.
        let votes = match written.ground.votes {
            Some(_) => losses.iter().all(|loss| votes::go_on(&plan, &[], loss)),
            None => told.votes == Health::Kept,
        };
        let (data, data_elsewhere) = match plan.storage.kind {
            Some(_) => data::survive(&plan, &[], failures),
            None => (true, true),
        };
        assert_eq!(
            told.votes == Health::Kept,
            votes,
            "seed {seed}, k {failures}: votes {told:?} of {}",
            votes::brief(&plan)
        );
        let expected = match (data, data_elsewhere) {
            (true, _) => Health::Kept,
            (false, true) => Health::IfElsewhere,
            (false, false) => Health::Lost,
        };
        let is_asked = answers.ground.data.is_some();
        assert!(
            told.data == expected || !is_asked,
            "seed {seed}, k {failures}: data {told:?}, not {expected:?}, of {}",
            votes::brief(&plan)
        );
        let all = oracle.all_survive(failures) && votes && (data || !is_asked);
        let is_true = match answers.verdict(level) {
            Verdict::Survives => all,
            Verdict::Fails => !all,
            Verdict::Undecided => true,
        };
        assert!(is_true, "seed {seed}, k {failures}: {level:?} of {plan:?}");
    }
    for host in answers
        .cluster
        .hosts_in_service()
        .filter(|_| units.concat().len() > 1)
    {
        let outcome = answers.fail(&[host], Effort::THOROUGH);
        let votes = match written.ground.votes {
            Some(_) => votes::go_on_without(&plan, host.position()),
            None => outcome.standing.votes == Health::Kept,
        };
        let data = plan.storage.kind.is_none() || data::survive_without(&plan, host.position());
        let stands = votes && (data || answers.ground.data.is_none());
        assert_eq!(
            outcome.standing.footing() == Health::Kept,
            stands,
            "seed {seed}: {host:?} dies, {:?}, {}",
            outcome.standing,
            votes::brief(&plan)
        );
        let all = stands && oracle.survives(&[host.position()]);
        let is_true = match outcome.overall() {
            Verdict::Survives => all,
            Verdict::Fails => !all,
            Verdict::Undecided => true,
        };
        assert!(is_true, "seed {seed}: {outcome:?} of {plan:?}");
    }
}

/// A soft rule is reported as broken if it is broken now, or if no restart after some failure keeps all rules.
fn check_soft_rules(seed: u64, written: &Case, case: &Case, answers: &Answers) {
    let is_reported = answers.breaks_soft_rule();
    if case.breaks_soft_rule() {
        assert!(is_reported, "seed {seed}: {case:?}");
        return;
    }
    let target = answers.target();
    let survives = answers.capacity_in(&answers.levels).0 == Verdict::Survives;
    // A VM that stays down is in no rule for Headroom, but would anchor the oracle's affinity group.
    let all_play = case.vms.iter().all(|vm| vm.plays);
    let is_comparable = survives && all_play && answers.basis == Basis::Given;
    let Some(strict) = written
        .with_hard_rules()
        .filter(|_| is_comparable && !written.rules.is_empty())
    else {
        return;
    };
    let strict = strict.in_force().as_it_runs();
    let can_be_kept = (0..=target).all(|failures| Oracle::of(&strict).all_survive(failures));
    assert!(can_be_kept || is_reported, "seed {seed}: {written:?}");
    // With rearrangement, a search may end undecided and fall back to the hard rules.
    // A placement that violates a hard rule may keep a soft rule that contradicts it.
    let is_exact = case.after == AfterFailure::RestartOnly && !answers.cluster.breaks_rules();
    assert!(
        !(is_exact && can_be_kept && is_reported),
        "seed {seed}: {written:?}"
    );
}

/// Whether some answer did not pass the product's own check: none ever should.
fn is_withheld(assessment: &Assessment) -> bool {
    assessment.problems.iter().any(|one| one.code == Code(2090))
}

/// Who had no host has a good one, or there is none where that is said.
fn check_completed(seed: u64, today: &Case, case: &Case, answers: &Answers) {
    let arrived = |vm: &usize| today.vms[*vm].home.is_none() && case.vms[*vm].home.is_some();
    let arrivals: Vec<usize> = (0..case.vms.len()).filter(arrived).collect();
    assert!(
        answers.basis == Basis::Planned || Oracle::of(case).arrive_well(&arrivals),
        "seed {seed}: {case:?}"
    );
    if answers.homeless_reason.is_some() {
        assert!(
            !Oracle::of(today).can_be_completed(),
            "seed {seed}: {today:?}"
        );
    }
}

/// What is said to restart passes the checker.
fn check_outcomes(seed: u64, case: &Case, answers: &Answers) {
    for host in answers.cluster.hosts_in_service() {
        let outcome = answers.fail(&[host], Effort::THOROUGH);
        assert_eq!(outcome.withheld, None, "seed {seed}: {outcome:?} {case:?}");
        if outcome.verdict == Verdict::Survives {
            let cluster = &answers.cluster;
            let wrong = audit::outcome(cluster, &answers.placement, outcome.claimed());
            assert!(
                wrong
                    .iter()
                    .all(|violation| !caused_by_restart(violation, &outcome, answers)),
                "seed {seed}: {wrong:?}"
            );
        }
    }
}

/// Without the rules that are blamed, the loss that was blamed on them is survived.
fn check_blame(seed: u64, case: &Case, answers: &Answers) {
    let blame = &answers.blame_for_loss;
    let failing = answers
        .levels
        .iter()
        .find(|level| level.verdict == Verdict::Fails);
    let Some(worst) = failing.and_then(|level| level.worst.as_ref()) else {
        assert!(blame.rules.is_empty(), "seed {seed}: {blame:?}");
        return;
    };
    let failed: Vec<usize> = worst.hosts.iter().map(|host| host.position()).collect();
    let survives = |case: &Case| Oracle::of(case).survives(&failed);
    let lifted: Vec<Case> = if blame.together {
        vec![
            blame
                .rules
                .iter()
                .fold(case.clone(), |case, rule| case.without(rule)),
        ]
    } else {
        blame.rules.iter().map(|rule| case.without(rule)).collect()
    };
    assert!(
        lifted.iter().all(survives),
        "seed {seed}: {blame:?} {case:?}"
    );
}

fn moves_one_after_another(case: &Case) -> bool {
    case.after == AfterFailure::Rearrange && case.order == FailureOrder::OneAfterAnother
}

/// Whether there are few enough ways to move everything after each of so many failures.
fn is_played_soon(case: &Case, failures: u32) -> bool {
    failures <= 1 || case.hosts.len().pow(case.vms.len() as u32) <= 4_096
}

/// The user's own placement may break rules; a restart plan must not break any more.
fn caused_by_restart(
    violation: &audit::Violation,
    outcome: &headroom::survival::FailureOutcome,
    answers: &headroom::assess::Answers,
) -> bool {
    let before = audit::placement(&answers.cluster, &answers.placement);
    !before.contains(violation)
        && !matches!(violation, audit::Violation::Forbidden(unit, _)
            if outcome.restarts.iter().all(|(restarted, _)| restarted != unit))
}

/// Whether a proof is a search in itself: then the oracle's own search is what re-checks it.
fn is_search(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::NoPlacement { .. } | Reason::Exhausted { .. }
    )
}

fn compare_level(seed: u64, plan: &Plan, level: &Level, oracle: &Oracle) {
    let survived = oracle.survived(level.failures);
    let (sets, survivors) = (
        survived.len() as u64,
        survived.iter().filter(|s| **s).count(),
    );
    assert_eq!(level.sets, sets, "seed {seed}");
    assert!(
        level.survived <= survivors as u64 && level.failed <= sets - survivors as u64,
        "seed {seed}, k {}: {level:?}, oracle {survivors} of {sets}: {plan:?}",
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
        let written = match seed % 4 {
            0 => Case::random(&mut random, false),
            _ => Case::with_all_fields(&mut random, false),
        };
        let plan = written.plan();
        let assessment = assess(&plan, Effort::THOROUGH);
        assert!(!is_withheld(&assessment), "seed {seed}: {assessment:?}");
        let answers = assessment.answers.unwrap();
        let case = written.in_force();
        let possible = Oracle::a_placement_exists(&case, case.failures);
        match &answers.planned {
            Answer::Placed(planned) => {
                assert!(possible, "seed {seed}: placed, but impossible: {plan:?}");
                let placed = case.with_homes(&answers.cluster, &planned.placement);
                assert!(
                    Oracle::of(&placed).all_survive(case.failures),
                    "seed {seed}: the placement does not survive: {plan:?} {planned:?}"
                );
                assert_eq!(audit::placement(&answers.cluster, &planned.placement), []);
                if answers.placement == planned.placement {
                    check_ground(seed, &written, &answers, &Oracle::of(&placed));
                }
            }
            Answer::Impossible(why) => {
                let check = replay::refutation(&answers.cluster, 0, why);
                assert!(
                    check == replay::Check::Holds || is_search(&why.reason),
                    "seed {seed}: {check:?} {why:?}"
                );
                assert!(
                    !possible,
                    "seed {seed}: refuted, but possible: {why:?} {plan:?}"
                );
            }
            Answer::Undecided => undecided += 1,
        }
        let headroom = &answers.headroom;
        if let Some(limit) = &headroom.limit {
            // Where the VMs that are there do not fit, their refutation is the limit.
            let more = match &answers.planned {
                Answer::Impossible(_) => 0,
                _ => headroom.at_most + 1,
            };
            let check = replay::refutation(&answers.cluster, more, limit);
            assert!(
                check == replay::Check::Holds || is_search(&limit.reason),
                "seed {seed}: {check:?} {headroom:?}"
            );
        }
        assert!(headroom.at_least <= headroom.at_most, "seed {seed}");
        if headroom.base_fits && headroom.at_least < 4 {
            let enough = case.with_more(headroom.at_least);
            assert!(
                Oracle::a_placement_exists(&enough, case.failures),
                "seed {seed}: {headroom:?} {plan:?}"
            );
        }
        // Where disks are full, that is no matter of room.
        if headroom.at_most < 3 && !headroom.is_by_disks {
            let too_many = case.with_more(headroom.at_most + 1);
            assert!(
                !Oracle::a_placement_exists(&too_many, case.failures),
                "seed {seed}: {headroom:?} {plan:?}"
            );
        }
    }
    println!("{total} clusters, {undecided} undecided");
    assert!(
        undecided * 10 <= total,
        "{undecided} of {total} are undecided"
    );
}
