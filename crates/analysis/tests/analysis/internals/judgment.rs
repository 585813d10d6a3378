//! Tests of `rules::judgment`.

use headroom_analysis::rules::judgment::{Agreement, Proof, judge};
use headroom_analysis::rules::{RuleAnswer, RuleVerdict};

/// Judges a rule that accepts up to `yes_up_to` failures. `proof` is `(survived, refuted)`.
fn judge_counting_rule(
    yes_up_to: Option<u32>,
    proof: (Option<u32>, Option<u32>),
    target: u32,
) -> Agreement {
    let yes = yes_up_to >= Some(target);
    let answer = RuleAnswer {
        largest: yes_up_to,
        ..RuleAnswer::new(if yes { RuleVerdict::Yes } else { RuleVerdict::No })
    };
    let (survived, refuted) = proof;
    judge(&answer, Proof { survived, refuted }, target)
}

/// Asserts the judgment for a target of one failure.
#[track_caller]
fn check(yes_up_to: Option<u32>, proof: (Option<u32>, Option<u32>), expect: Agreement) {
    assert_eq!(judge_counting_rule(yes_up_to, proof, 1), expect, "{yes_up_to:?} {proof:?}");
}

#[test]
fn judges_the_reported_failure_count() {
    let survives_one = (Some(1), Some(2));
    check(Some(1), survives_one, Agreement::Right);
    check(Some(11), survives_one, Agreement::YesThoughNo);
    check(Some(2), survives_one, Agreement::YesThoughNo);
    check(Some(0), survives_one, Agreement::NoThoughYes);
    check(None, survives_one, Agreement::NoThoughYes);
    check(Some(0), (Some(0), Some(1)), Agreement::Right);
    check(None, (None, Some(0)), Agreement::Right);
    check(Some(0), (None, Some(0)), Agreement::YesThoughNo);
}

#[test]
fn unproved_claims_are_undecided() {
    check(Some(1), (Some(0), None), Agreement::Undecided);
    check(Some(0), (Some(0), None), Agreement::Undecided);
    check(Some(3), (Some(1), None), Agreement::Undecided);
    check(Some(3), (Some(1), Some(4)), Agreement::Undecided);
    check(Some(4), (Some(1), Some(4)), Agreement::YesThoughNo);
    // Its number is proved, and the next one is undecided.
    check(Some(1), (Some(1), None), Agreement::Right);
}

/// A “yes” without a number claims only the target.
#[test]
fn rule_without_a_count_is_judged_at_the_target() {
    let yes = RuleAnswer::new(RuleVerdict::Yes);
    let proof = Proof { survived: Some(2), refuted: Some(3) };
    assert_eq!(judge(&yes, proof, 2), Agreement::Right);
    assert_eq!(judge(&yes, proof, 3), Agreement::YesThoughNo);
    let silent = RuleAnswer::new(RuleVerdict::Nothing(""));
    assert_eq!(judge(&silent, proof, 3), Agreement::Silent);
}

/// With a target of three, a “no” for two is not judged, but a wrong “yes” for two is.
#[test]
fn wrong_yes_below_the_target_is_reported() {
    let proof = (Some(1), Some(2));
    assert_eq!(judge_counting_rule(Some(0), proof, 3), Agreement::Right);
    assert_eq!(judge_counting_rule(Some(2), proof, 3), Agreement::YesThoughNo);
}
