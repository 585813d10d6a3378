//! Clusters with published verdicts on whether a placement survives any k failures. A decided
//! result must be correct. Undecided results are counted, and allowed where no verdict is known.
//!
//! The cases here are small enough to decide by counting. The corpus's `placement` set has large
//! ones.

use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::placement::Answer;
use headroom_solver::survival::Verdict;
use test_support::full::assess_fully;
use test_support::published::{Case, cases, plan};
use test_support::replay;

#[test]
fn verdicts_are_never_wrong() {
    let cases = cases();
    let (mut decided, mut undecided) = (0, Vec::new());
    for (name, case) in &cases {
        let expected = expected_verdict(case);
        let plan = plan(case);
        let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
        match &assessment.best_placement.planned {
            Answer::Placed(planned) => {
                assert_ne!(expected, "infeasible", "{name}: placed, but impossible");
                assert_eq!(audit::placement(&assessment.cluster, &planned.placement), []);
                let level = &assessment.levels[case.failures as usize];
                assert_eq!(level.verdict, Verdict::Survives, "{name}");
                decided += 1;
            }
            Answer::Impossible(refutation) => {
                assert_ne!(expected, "feasible", "{name}: refuted, but possible: {refutation:?}");
                let check = replay::refutation(&assessment.cluster, 0, refutation);
                println!("{name}: {check:?}");
                assert!(!matches!(check, replay::Check::Wrong(_)), "{name}: {check:?}");
                decided += 1;
            }
            Answer::Undecided => {
                let is_known = ["feasible", "infeasible"].contains(&expected.as_str());
                assert!(!is_known, "{name}: undecided, but {expected}");
                undecided.push(name);
            }
        }
    }
    println!("{decided} of {} decided; undecided: {undecided:?}", cases.len());
    assert!(decided * 2 > cases.len(), "{decided} of {}", cases.len());
}

/// The expected verdict if VMs only restart. If the published verdict allows full rearrangement,
/// "infeasible" still applies, but "feasible" may not.
fn expected_verdict(case: &Case) -> String {
    if let Some(verdicts) = &case.verdicts {
        return verdicts["restart-only"].clone();
    }
    let verdict = case.verdict.clone().unwrap();
    match (case.mode.as_deref(), verdict.as_str()) {
        (Some("reshuffle"), "feasible") => "unknown".to_owned(),
        _ => verdict,
    }
}
