//! Decides whether to make the changes of a what-if.
//!
//! An obstacle takes precedence over a CPU shortage, and that over the status after the changes. A
//! [`Doubt`] qualifies or withholds a Yes, and a No stays one.

use headroom_assess::assess::checks::SummaryStatus;

use super::doubts::Doubt;
use super::{Obstacle, WhatIf, safety};
use crate::advice::fixes::Action;
use crate::capacity::cpu_shortage::CpuShortage;

/// Whether to make the changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answer {
    /// Nothing speaks against the changes.
    Yes,
    /// The changes need further work, the acceptance of a risk, or the removal of a doubt.
    YesIf,
    /// The changes are impossible or unsafe.
    No,
    /// It is unknown whether the changes are possible and safe.
    Unconfirmed,
}

impl Answer {
    /// The answer's name in JSON.
    pub fn key(self) -> &'static str {
        match self {
            Answer::Yes => "yes",
            Answer::YesIf => "yes-if",
            Answer::No => "no",
            Answer::Unconfirmed => "unconfirmed",
        }
    }
}

/// What decides the answer.
#[derive(Debug, Clone, Copy)]
pub enum Reason<'a> {
    /// The changes cannot be made, or the search found no way to make them.
    Obstacle(&'a Obstacle),
    /// The changes overload the CPUs even if no host fails.
    CpuShortage(CpuShortage),
    /// A doubt leaves the changes themselves unconfirmed.
    Doubt,
    /// The changes are safe only together with this free fix.
    Remedy(&'a Action),
    /// The status after the changes decides.
    Status,
}

/// The answer to a what-if, which every output shows.
#[derive(Debug, Clone)]
pub struct Decision<'a> {
    /// Whether to make the changes.
    pub answer: Answer,
    /// What decides that.
    pub reason: Reason<'a>,
    /// The result of [`WhatIf::doubts`].
    pub doubts: Vec<Doubt>,
}

impl WhatIf {
    /// Decides whether to make the changes.
    pub fn decision(&self) -> Decision<'_> {
        let doubts = self.doubts();
        let by_status = self.answer_by_status(&doubts);
        let is_withheld = doubts.iter().any(|doubt| doubt.is_decisive)
            && (self.remedy().is_some() || by_status != Answer::No);
        let (answer, reason) = match (&self.obstacle, self.caused_cpu_shortage(), self.remedy()) {
            (Some(obstacle @ Obstacle::OverBudget), ..) => {
                (Answer::Unconfirmed, Reason::Obstacle(obstacle))
            }
            (Some(obstacle), ..) => (Answer::No, Reason::Obstacle(obstacle)),
            (_, Some(shortage), _) => (self.refusal(), Reason::CpuShortage(shortage)),
            _ if is_withheld => (Answer::Unconfirmed, Reason::Doubt),
            (.., Some(fix)) => (Answer::YesIf, Reason::Remedy(fix)),
            _ => (by_status, Reason::Status),
        };
        Decision { answer, reason, doubts }
    }

    /// Whether VMs are added although an earlier finding leaves the cluster no headroom.
    pub fn needs_acceptance(&self) -> bool {
        self.request.new_vms > 0
            && self.request.drained.is_empty()
            && self.request.failed.is_empty()
            && self.checked.after().concerns().next().is_some()
    }

    /// The CPU shortage after the changes, before any further failure.
    pub fn cpu_shortage(&self) -> Option<CpuShortage> {
        CpuShortage::find(&self.plan, &self.after.cluster)
    }

    /// The CPU shortage, if a possible change that the administrator chooses causes it or makes it
    /// worse.
    pub fn caused_cpu_shortage(&self) -> Option<CpuShortage> {
        let after =
            self.cpu_shortage().filter(|_| self.is_possible() && self.request.failed.is_empty())?;
        let before = CpuShortage::find(&self.original, &self.before.cluster);
        before.is_none_or(|before| after.exceeds(before)).then_some(after)
    }

    /// The answer for possible changes that need no remedy.
    fn answer_by_status(&self, doubts: &[Doubt]) -> Answer {
        if !self.is_possible() || !self.is_approved() {
            self.refusal()
        } else if doubts.is_empty() && !self.needs_acceptance() && self.prerequisites().is_empty() {
            Answer::Yes
        } else {
            Answer::YesIf
        }
    }

    /// Whether the status after a possible change is no reason against it.
    fn is_approved(&self) -> bool {
        let request = &self.request;
        let is_temporary = !request.drained.is_empty() || !request.failed.is_empty();
        let [old, new] = [self.checked.before(), self.checked.after()].map(safety);
        let helps = request.only_relieves && new >= old || request.new_vms == 0 && new > old;
        is_temporary || helps || self.own_summaries()[1].concerns().next().is_none()
    }

    /// The answer for changes that are not approved.
    fn refusal(&self) -> Answer {
        match self.own_summaries()[1].status {
            SummaryStatus::Unconfirmed => Answer::Unconfirmed,
            _ => Answer::No,
        }
    }
}
