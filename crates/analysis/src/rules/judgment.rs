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

/// The largest number of failed hosts that a rule accepts. A rule that gives no number accepts only the target.
pub(super) fn max_accepted_failures(answer: &RuleAnswer, target: u32) -> Option<u32> {
    match answer.says {
        RuleVerdict::Yes => answer.largest.max(Some(target)),
        RuleVerdict::No => answer.largest,
        RuleVerdict::NotApplicable(_) | RuleVerdict::Nothing(_) => None,
    }
}

/// Judges an answer as a whole: its verdict on `target` failed hosts, and the largest number of
/// failures that it accepts.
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
