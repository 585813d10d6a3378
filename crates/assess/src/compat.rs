//! Deprecated method names of earlier releases. Each forwards to its replacement.

#![allow(clippy::disallowed_methods, reason = "these are the released names")]

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{FailureUnit, Placement};
use headroom_solver::survival::{FailureOutcome, Level, PlacementState, Verdict};

use crate::assess::blocking_rules::VmRule;
use crate::assess::{Answers, Refined};
use crate::migration::schedule::{Limits, Schedule};

#[doc(hidden)]
impl Answers {
    #[deprecated = "use `with_site_failures`"]
    pub fn where_sites_fail(&self, plan: &Plan, effort: Effort) -> Option<Answers> {
        self.with_site_failures(plan, effort)
    }

    #[deprecated = "use `evaluate_checks`"]
    pub fn settle_checks(&mut self, plan: &Plan, effort: Effort) {
        self.evaluate_checks(plan, effort)
    }

    #[deprecated = "use `can_refine`"]
    pub fn is_open(&self) -> bool {
        self.can_refine()
    }

    #[deprecated = "use `apply_refinement`"]
    pub fn take_over(&mut self, plan: &Plan, refined: Refined) -> bool {
        self.apply_refinement(plan, refined)
    }

    #[deprecated = "use `refine_until_decided`"]
    pub fn settle(&mut self, plan: &Plan, effort: Effort, include_headroom: bool) -> bool {
        self.refine_until_decided(plan, effort, include_headroom)
    }

    #[deprecated = "use `refine_levels`"]
    pub fn look_further(&mut self, effort: Effort) {
        self.refine_levels(effort)
    }

    #[deprecated = "use `placement_state`"]
    pub fn situation(&self) -> PlacementState<'_> {
        self.placement_state()
    }

    #[deprecated = "use `capacity_verdict`"]
    pub fn verdict_on_room(&self, level: &Level) -> Verdict {
        self.capacity_verdict(level)
    }

    #[deprecated = "use `fail_unit_in`"]
    pub fn lose_in(
        &self,
        placement: &Placement,
        failure_unit: &FailureUnit,
        effort: Effort,
    ) -> FailureOutcome {
        self.fail_unit_in(placement, failure_unit, effort)
    }
}

#[doc(hidden)]
impl Limits {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &Plan) -> Limits {
        Self::from_plan(plan)
    }
}

#[doc(hidden)]
impl Schedule {
    #[deprecated = "use `quick_fallbacks`"]
    pub fn saved(&self) -> u32 {
        self.quick_fallbacks()
    }
}

#[doc(hidden)]
impl VmRule {
    #[deprecated = "use `remove_from`"]
    pub fn lift(&self, plan: &mut Plan) {
        self.remove_from(plan)
    }
}
