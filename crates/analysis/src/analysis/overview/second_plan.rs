//! The answers after the free fix, or under a condition.

use headroom_assess::assess::Basis;
use headroom_model::base::problem::Problem;

use super::Overview;
use crate::advice::fixes::{Action, Condition, Fix};

/// The plan that reaches Safe or Tight by a free fix, or else under a condition.
#[derive(Clone, Copy)]
pub struct SecondPlan<'a> {
    overview: Overview<'a>,
    fix: &'a Action,
    condition: Option<&'a Condition>,
}

impl<'a> SecondPlan<'a> {
    /// Its answers.
    pub fn overview(self) -> Overview<'a> {
        self.overview
    }

    /// The changes that lead to it, including those that stand for its condition.
    pub fn fix(self) -> &'a Action {
        self.fix
    }

    /// What the input cannot show, or the VMs that stay down. `None` for a free fix.
    pub fn condition(self) -> Option<&'a Condition> {
        self.condition
    }

    /// Whether it gives up the restart of some VMs.
    pub fn gives_up(self) -> bool {
        self.condition.is_some_and(Condition::gives_up)
    }
}

impl<'a> Overview<'a> {
    /// The second plan of a cluster that is Not safe or Unconfirmed. It never changes the status.
    /// `None` also if hosts or VMs may be missing from the inventory.
    pub fn second_plan(self) -> Option<SecondPlan<'a>> {
        let (after, fix, condition) = match self.analysis.conditional_plan() {
            Some(plan) => (plan.analysis(), plan.action(), Some(plan.condition())),
            None => (self.analysis.second_plan()?, self.analysis.free_fix()?, None),
        };
        let overview = Overview { is_exact: self.is_exact, ..after.overview()? };
        Some(SecondPlan { overview, fix, condition })
    }

    /// The answers of the second plan if there is one, and otherwise these.
    pub fn passing(self) -> Overview<'a> {
        self.second_plan().map_or(self, SecondPlan::overview)
    }

    /// The second plan of a typed plan, if it only chooses a placement or a scheduler. The headline
    /// then describes that plan.
    pub fn leading_plan(self) -> Option<SecondPlan<'a>> {
        let second = self.second_plan()?;
        let leads = self.assessment.basis == Basis::Planned
            && second.fix.fixes().all(|fix| matches!(fix, Fix::SetScheduler(_) | Fix::Move(_)));
        leads.then_some(second)
    }

    /// The [leading plan](Self::leading_plan), if it only gives hosts to the VMs.
    pub fn placed_plan(self) -> Option<SecondPlan<'a>> {
        self.leading_plan().filter(|second| second.fix.only_moves_vms())
    }

    /// The answers that the headline describes.
    pub fn leading(self) -> Overview<'a> {
        self.leading_plan().map_or(self, SecondPlan::overview)
    }

    /// Without a second plan, the free steps that repair some checks, such as turning on HA.
    pub fn free_steps(self) -> Option<&'a Action> {
        let unconfirmed_fix = self.analysis.free_fix().filter(|_| self.second_plan().is_none());
        self.analysis.recovery().free_steps.as_ref().or(unconfirmed_fix)
    }

    /// The second plan's headroom, if only the findings about a few VMs withhold the plan's own.
    pub fn headroom_when_settled(self) -> Option<u32> {
        self.analysis.headroom_when_settled()
    }

    /// The warnings about fixes that could not be applied to the plan.
    pub fn fix_problems(self) -> &'a [Problem] {
        &self.analysis.recovery().problems
    }

    /// Whether hosts or VMs may be missing from the inventory.
    pub fn may_lack_inventory(self) -> bool {
        self.analysis.may_lack_inventory()
    }
}
