//! Tests of `rules::judgment`.

use headroom_analysis::rules::judgment::{
    Agreement, Proof, accepts_failures, judge, judge_acceptance,
};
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

#[test]
fn judges_each_failure_count_independently() {
    let proof = Proof { survived: Some(1), refuted: Some(2) };
    let accepting_up_to =
        |largest: u32| RuleAnswer { largest: Some(largest), ..RuleAnswer::new(RuleVerdict::Yes) };
    let judge_at = |answer: &RuleAnswer, hosts: u32| {
        judge_acceptance(accepts_failures(answer, 1, hosts), proof, hosts)
    };
    assert_eq!(judge_at(&accepting_up_to(1), 1), Agreement::Right);
    assert_eq!(judge_at(&accepting_up_to(1), 2), Agreement::Right);
    assert_eq!(judge_at(&accepting_up_to(3), 2), Agreement::YesThoughNo);
    let no = RuleAnswer::new(RuleVerdict::No);
    assert_eq!(judge_at(&no, 1), Agreement::NoThoughYes);
    assert_eq!(judge_at(&no, 0), Agreement::Silent);
    // The rule was evaluated for only one failure.
    assert_eq!(judge_at(&RuleAnswer::new(RuleVerdict::Yes), 2), Agreement::Silent);
}
