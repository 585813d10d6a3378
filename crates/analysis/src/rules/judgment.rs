//! Judges a rule's answer against the proved one.
//!
//! A rule is dangerous if it accepts any number of failures that is proved not survivable, even beyond the target,
//! because users rely on the number that it reports. It is too strict if it rejects a target that is survived.
//!
//! Invariant: a claim that is neither proved nor refuted is never judged wrong.

use crate::rules::{RuleAnswer, RuleVerdict};

/// Whether a rule and the proved answer agree.
///
/// The name of a disagreement gives the rule's answer first, and then the proved one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Agreement {
    /// The rule agrees with the proved result.
    Right,
    /// The rule is too strict. It rejects a target that is proved survivable.
    NoThoughYes,
    /// The rule is dangerous. It accepts a failure count that is proved not survivable.
    YesThoughNo,
    /// The rule's answer is neither confirmed nor refuted.
    Undecided,
    /// The rule gives no answer.
    Silent,
}

/// The proved bounds on the number of host failures that a cluster survives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Proof {
    /// The largest number of host failures proved survivable. `None` if not even zero is proved.
    pub survived: Option<u32>,
    /// The smallest number of host failures proved not survivable, if any.
    pub refuted: Option<u32>,
}

impl Proof {
    /// Whether it is proved that any failure of this number of hosts is survived.
    pub fn survives(self, hosts: u32) -> bool {
        self.survived.is_some_and(|max_survived| hosts <= max_survived)
    }

    /// Whether it is proved that some failure of this number of hosts is not survived.
    pub fn refutes(self, hosts: u32) -> bool {
        self.refuted.is_some_and(|min_refuted| hosts >= min_refuted)
    }
}

/// Whether a rule that was evaluated for `target` accepts the failure of `hosts` hosts. `None` if
/// its answer does not cover that number.
pub fn accepts_failures(answer: &RuleAnswer, target: u32, hosts: u32) -> Option<bool> {
    if max_accepted_failures(answer, target).is_some_and(|max_accepted| hosts <= max_accepted) {
        return Some(true);
    }
    let has_max_failures = answer.largest.is_some();
    let is_rejected = match answer.says {
        RuleVerdict::Yes => has_max_failures,
        // Without a number, a “no” applies to the target and to more failures.
        RuleVerdict::No => has_max_failures || hosts >= target,
        RuleVerdict::NotApplicable(_) | RuleVerdict::Nothing(_) => false,
    };
    is_rejected.then_some(false)
}

/// Judges a result of [`accepts_failures`] for exactly `hosts` failed hosts. Use it to compare one
/// failure count at a time, and [`judge`] for the answer as a whole.
pub fn judge_acceptance(accepts: Option<bool>, proof: Proof, hosts: u32) -> Agreement {
    match accepts {
        None => Agreement::Silent,
        Some(true) if proof.refutes(hosts) => Agreement::YesThoughNo,
        Some(false) if proof.survives(hosts) => Agreement::NoThoughYes,
        Some(_) if proof.survives(hosts) || proof.refutes(hosts) => Agreement::Right,
        Some(_) => Agreement::Undecided,
    }
}

/// The largest number of failed hosts that a rule accepts. A rule that gives no number accepts only the target.
pub(super) fn max_accepted_failures(answer: &RuleAnswer, target: u32) -> Option<u32> {
    match answer.says {
        RuleVerdict::Yes => answer.largest.max(Some(target)),
        RuleVerdict::No => answer.largest,
        RuleVerdict::NotApplicable(_) | RuleVerdict::Nothing(_) => None,
    }
}

/// Judges an answer as a whole: its verdict on `target` failed hosts, and the largest number of
/// failures that it accepts. Use [`judge_acceptance`] for a single failure count.
pub fn judge(answer: &RuleAnswer, proof: Proof, target: u32) -> Agreement {
    let is_survived = |hosts: u32| proof.survives(hosts);
    let is_refuted = |hosts: u32| proof.refutes(hosts);
    let claimed = max_accepted_failures(answer, target);
    if claimed.is_some_and(is_refuted) {
        return Agreement::YesThoughNo;
    }
    match answer.says {
        RuleVerdict::NotApplicable(_) | RuleVerdict::Nothing(_) => Agreement::Silent,
        RuleVerdict::Yes if claimed.is_some_and(is_survived) => Agreement::Right,
        RuleVerdict::No if is_survived(target) => Agreement::NoThoughYes,
        RuleVerdict::No if is_refuted(target) => Agreement::Right,
        RuleVerdict::Yes | RuleVerdict::No => Agreement::Undecided,
    }
}

#[cfg(test)]
mod tests {
    use super::{Agreement, Proof, accepts_failures, judge, judge_acceptance};
    use crate::rules::{RuleAnswer, RuleVerdict};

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
        let accepting_up_to = |largest: u32| RuleAnswer {
            largest: Some(largest),
            ..RuleAnswer::new(RuleVerdict::Yes)
        };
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
}
