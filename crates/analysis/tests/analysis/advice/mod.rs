//! Capacity planning advice: small worked cases and property tests.

mod actions;
mod balance;
mod budget;
mod change;
mod constrained_moves;
mod domains;
mod fixes;
mod growth;
mod headroom_steps;
mod host_mix;
mod hosts;
mod moves;
mod power_off;
mod promises;
mod properties;
mod setting_changes;
mod spare_value;
mod start;

use headroom_analysis::advice::hosts::purchases;
use headroom_analysis::advice::{Bracket, BracketEnd, Trial};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{self, Health, PlacementState, Verdict};
use test_support::advice::EFFORT;
use test_support::oracle::cases;
use test_support::replay::{self, Check};

/// The number of random clusters for property tests, which is `HEADROOM_ORACLE_CASES` or 64.
pub(crate) fn property_case_count() -> u32 {
    let cases = cases(64);
    (cases.end - cases.start) as u32
}

/// Whether a trial's placement or refutation passes an independent check, as far as one is
/// possible.
fn is_proved(trial: &Trial, failures: u32) -> bool {
    match &trial.answer {
        Answer::Placed(planned) => {
            let state = PlacementState::new(&trial.cluster, &planned.placement);
            let level = survival::level(&state, failures, Effort::THOROUGH);
            audit::placement(&trial.cluster, &planned.placement).is_empty()
                && level.verdict != Verdict::Fails
        }
        Answer::Impossible(refutation) => {
            !matches!(replay::refutation(&trial.cluster, 0, refutation), Check::Wrong(_))
        }
        Answer::Undecided => true,
    }
}

/// Checks the proofs at both ends of a bracket, and returns their numbers as `(below, above)`.
#[track_caller]
fn verified_bounds(bracket: &Bracket, failures: u32) -> (Option<u32>, Option<u32>) {
    let number = |end: &BracketEnd| {
        assert!(is_proved(&end.tried, failures), "at {}", end.number);
        // If quorum or storage is lost, capacity need not be decided.
        let is_lost = end.tried.health().overall() == Health::Lost;
        assert!(is_lost || end.tried.answer != Answer::Undecided);
        end.number
    };
    let (below, above) = (&bracket.below, &bracket.above);
    (below.as_ref().map(number), above.as_ref().map(number))
}

/// Asserts the number of hosts to buy, as `(largest insufficient, smallest sufficient)`.
#[track_caller]
fn check_hosts(plan: &Plan, failures: u32, expect: (Option<u32>, Option<u32>)) {
    let advice = purchases(plan, failures, Effort::THOROUGH).unwrap();
    assert_eq!(advice.classes.len(), 1);
    assert_eq!(verified_bounds(&advice.classes[0].hosts, failures), expect);
}
