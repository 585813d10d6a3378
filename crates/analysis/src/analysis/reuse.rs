//! Carries results over to a plan that differs only in what they do not depend on.
//!
//! Invariant: only the restart check, the count of failures and the headroom are carried over. Moves
//! and fixes depend on migration times, and are always calculated again.

use headroom_assess::assess::failure_count::FailureCount;
use headroom_assess::scheduler::CheckedPlacement;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::BitRate;

use super::Analysis;
use crate::advice::headroom::{ChosenHosts, VerifiedHeadroom};

/// The results of one plan that hold at any link speed.
#[derive(Clone)]
pub struct Reusable {
    /// The result of [`comparable`].
    plan: Plan,
    effort: Effort,
    checked: CheckedPlacement,
    failure_count: Option<FailureCount>,
    headroom: Option<Option<VerifiedHeadroom>>,
    chosen_hosts: Option<Option<ChosenHosts>>,
}

/// The plan without its link speed, its sizing options and its decisions.
fn comparable(plan: &Plan) -> Plan {
    let mut plan = plan.clone();
    plan.set_link_speed(Some(BitRate::from_gigabits(1)));
    plan.sizing_options.clear();
    plan.clear_decisions();
    plan
}

impl Analysis<'_> {
    /// The results so far of this plan and its second plan. Without any, those that it was given.
    pub fn reusable(&self) -> Vec<Reusable> {
        let second = self.results.second_plan.get().and_then(Option::as_ref);
        let conditional = self.results.conditional_plan.get().and_then(Option::as_ref);
        let later = second.or(conditional.map(|conditional| conditional.analysis()));
        match self.own_results() {
            Some(own) => [own].into_iter().chain(later.and_then(Analysis::own_results)).collect(),
            None => self.results.earlier.clone(),
        }
    }

    fn own_results(&self) -> Option<Reusable> {
        Some(Reusable {
            checked: self.results.assessed.get()?.as_ref().ok()?.checked_placement(),
            plan: comparable(self.plan()),
            effort: self.effort,
            failure_count: self.results.failure_count.get().cloned(),
            headroom: self.results.headroom.get().cloned(),
            chosen_hosts: self.results.chosen_hosts.get().cloned(),
        })
    }

    /// Starts with those of the earlier results that hold for this plan, or for its second plan.
    #[must_use]
    pub fn reusing(mut self, earlier: Vec<Reusable>) -> Self {
        let plan = (!earlier.is_empty()).then(|| comparable(self.plan()));
        let is_equal =
            |known: &&Reusable| known.effort == self.effort && Some(&known.plan) == plan.as_ref();
        if let Some(known) = earlier.iter().find(is_equal).cloned() {
            let results = &mut self.results;
            results.checked.push(known.checked);
            results.failure_count = known.failure_count.map(Into::into).unwrap_or_default();
            results.headroom = known.headroom.map(Into::into).unwrap_or_default();
            results.chosen_hosts = known.chosen_hosts.map(Into::into).unwrap_or_default();
        }
        self.results.earlier = earlier;
        self
    }
}
