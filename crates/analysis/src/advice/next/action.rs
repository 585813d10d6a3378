//! An action: all changes that belong together, and the assessment of the changed plan.

use std::mem::discriminant;

use super::super::change::is_new;
use super::super::judge::worsened;
use super::fix::Fix;
use super::outlook::Outlook;
use super::step::{Bought, Cost, Step};
use crate::assess::checks::SummaryStatus;
use crate::model::Plan;
use crate::settings::Effort;
use crate::survival::Verdict;

/// Something that can be done, and its result.
#[derive(Debug, Clone)]
pub struct Action {
    /// The changes to hosts, VMs, quorum and storage, in this order.
    pub steps: Vec<Step>,
    /// The further changes that single checks need. See [`Fix::comes_last`] for their order.
    pub fixes: Vec<Fix>,
    /// The plan with all these changes.
    pub plan: Plan,
    /// The assessment of that plan.
    pub then: Outlook,
}

impl Action {
    pub(super) fn new(steps: Vec<Step>, plan: Plan, then: Outlook) -> Action {
        Action {
            steps,
            fixes: Vec::new(),
            plan,
            then,
        }
    }

    /// Assesses a plan that these fixes lead to; `None` if there are none, or if the plan has errors.
    pub(super) fn from_fixes(fixes: Vec<Fix>, plan: Plan, effort: Effort) -> Option<Action> {
        if fixes.is_empty() {
            return None;
        }
        let then = Outlook::of(&plan, effort)?;
        Some(Action {
            steps: Vec::new(),
            fixes,
            plan,
            then,
        })
    }

    /// This action, followed by one that starts from its plan.
    pub(super) fn followed_by(&self, next: Action) -> Action {
        Action {
            steps: [self.steps.clone(), next.steps].concat(),
            fixes: [self.fixes.clone(), next.fixes].concat(),
            ..next
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.fixes.is_empty()
    }

    /// Whether the action may be listed: no check fails afterwards, none gets worse, and it does no harm.
    pub(super) fn is_fix_for(&self, now: &Outlook) -> bool {
        let is_undecided =
            |one: &Outlook| one.answers.capacity_in(&one.answers.levels).0 == Verdict::Undecided;
        self.then.summary.status != SummaryStatus::NotSafe
            && worsened(&now.summary, &self.then.summary).is_none()
            && (is_undecided(now) || !is_undecided(&self.then))
            && !self.is_harmful()
    }

    /// The cost of its most expensive part.
    pub fn cost(&self) -> Option<Cost> {
        let fixes = self.fixes.iter().map(Fix::cost);
        self.steps.iter().map(Step::cost).chain(fixes).max()
    }

    /// Whether it has all parts of another action and some more, with no better result.
    pub(super) fn adds_nothing_to(&self, other: &Action) -> bool {
        let has_step = |step: &Step| {
            self.steps
                .iter()
                .any(|own| discriminant(own) == discriminant(step))
        };
        let has_fix = |fix: &Fix| {
            self.fixes
                .iter()
                .any(|own| discriminant(own) == discriminant(fix))
        };
        let parts = |action: &Action| action.steps.len() + action.fixes.len();
        let result = |action: &Action| {
            let then = &action.then;
            (then.answers.tolerated(), then.lacks.len(), then.concerns())
        };
        parts(self) > parts(other)
            && other.steps.iter().all(has_step)
            && other.fixes.iter().all(has_fix)
            && result(self) == result(other)
            && self.purchase() >= other.purchase()
    }

    /// For how many new sites or fault domains hosts are bought, and how many hosts.
    pub(super) fn purchase(&self) -> (usize, u64) {
        let bought = self.steps.iter().flat_map(|step| match step {
            Step::Buy(bought) => bought.as_slice(),
            _ => &[],
        });
        let is_there = |name: &String| {
            let mut hosts = self.plan.hosts.iter().filter(|host| !is_new(host));
            hosts.any(|host| [&host.site, &host.fault_domain].contains(&&Some(name.clone())))
        };
        let new = |bought: &Bought| {
            let domains = bought.domains.iter();
            domains
                .filter(|(name, hosts)| *hosts > 0 && !is_there(name))
                .count()
        };
        let each = bought.map(|bought| (new(bought), bought.hosts()));
        each.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
    }
}
