//! Evaluates `--require` and `--strict`.

use headroom::assess::Answers;
use headroom::model::Plan;
use headroom::{Check, Summary};

use crate::answer::Message;

/// The checks of a cluster for the number of failures that `--require` names.
#[derive(Clone)]
pub struct Requirement {
    failures: u32,
    /// The number of failures that the status is for.
    target: u32,
    is_strict: bool,
    /// The checks for that number, which may differ from the plan's own target.
    pub summary: Summary,
}

impl Requirement {
    /// Evaluates the checks for `failures`. A plan without a current placement gets one for that target.
    pub fn new(plan: &Plan, answers: &Answers, failures: u32, is_strict: bool) -> Requirement {
        let summary = answers.summary_with_target(plan, failures);
        Requirement { failures, target: answers.cluster.failures, is_strict, summary }
    }

    /// Whether this check makes the requirement fail.
    pub fn is_failed_by(&self, check: &Check) -> bool {
        self.summary.unmet(self.is_strict).any(|unmet| unmet == check)
    }

    /// Explains why the requirement is not met, or returns `None` if it is met.
    pub fn unmet(&self) -> Option<Message> {
        let reasons = reasons(self.summary.unmet(self.is_strict))?;
        let text = format!("not met for k = {}. {reasons}", self.failures);
        Some(Message::requirement(false, text))
    }

    /// The message for a requirement that is met, although `--strict` would fail or the status is for
    /// more failures.
    pub fn caveat(&self) -> Option<Message> {
        let Requirement { failures, target, .. } = self;
        let text = match reasons(self.summary.concerns()) {
            _ if self.unmet().is_some() => return None,
            Some(reasons) => format!("met for k = {failures}, but not with --strict. {reasons}"),
            None if failures < target => {
                format!("met for k = {failures}. The status is for the target, k = {target}.")
            }
            None => return None,
        };
        Some(Message::requirement(true, text))
    }
}

/// The message for an input without VMs, which meets no requirement.
pub fn no_vms() -> Message {
    Message::requirement(false, "not met. The input has no VMs, so nothing was checked.")
}

fn reasons<'a>(checks: impl Iterator<Item = &'a Check>) -> Option<String> {
    let reason =
        |check: &Check| format!("[{}: {}] {}", check.key(), check.state.key(), check.reason());
    let reasons: Vec<String> = checks.map(reason).collect();
    (!reasons.is_empty()).then(|| reasons.join(" "))
}
