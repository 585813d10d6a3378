//! The plan after the free fix or under a condition, which views offer beside the current one.

use headroom_analysis::analysis::overview::{self, Overview};
use headroom_assess::assess::Basis;
use headroom_model::model::Plan;
use headroom_text::report::advice::{action_title, condition, free_steps_title};

use headroom_text::report::brief::{fix_label, second_plan_label};
use headroom_text::report::{HeadroomText, headroom_answer};
use serde::{Deserialize, Serialize};

use crate::shared::Shared;

/// What leads to a second plan. At least one part is present.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Recovery {
    /// What to call the steps.
    pub label: String,
    /// The free steps, without the last period.
    pub fix: Option<String>,
    /// A clause that starts with `if`.
    pub condition: Option<String>,
}

impl Recovery {
    pub fn new(second: overview::SecondPlan) -> Recovery {
        let fix = match second.condition() {
            Some(_) => free_steps_title(second.fix()),
            None => Some(action_title(second.fix())),
        };
        Recovery {
            label: fix_label(second.fix()).to_owned(),
            fix,
            condition: second.condition().map(condition::clause),
        }
    }

    /// The condition as a sentence.
    pub fn condition_sentence(&self) -> Option<String> {
        Some(format!("The cluster recovers {}.", self.condition.as_ref()?))
    }
}

/// A second plan with its headroom.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SecondPlan {
    /// The plan to calculate with. It assumes the good case of each unknown.
    pub plan: Shared<Plan>,
    /// The plan to preview, if there are free steps.
    pub proposal: Option<Shared<Plan>>,
    pub recovery: Recovery,
    /// The names of the current plan and of this one.
    pub labels: [String; 2],
    /// Whether the overview's headline describes this plan.
    pub leads: bool,
    /// Whether it may become the inventory, because it assumes nothing and awaits no import.
    pub can_apply: bool,
    pub more_vms: u32,
    pub headroom: HeadroomText,
}

impl SecondPlan {
    pub fn new(now: Overview) -> Option<SecondPlan> {
        let second = now.second_plan()?;
        let (after, recovery) = (second.overview(), Recovery::new(second));
        let is_spread = now.assessment().basis == Basis::Planned && second.fix().moves_vms();
        let proposal = recovery.fix.as_ref().and_then(|_| second.fix().stored_plan(now.plan()));
        Some(SecondPlan {
            proposal: proposal.map(Shared::new),
            plan: Shared::new(after.plan().clone()),
            labels: [if is_spread { "Spread evenly" } else { "Now" }, second_plan_label(now)?]
                .map(str::to_owned),
            leads: now.leading_plan().is_some(),
            can_apply: recovery.condition.is_none() && !second.fix().has_unknowns(),
            recovery,
            more_vms: after.headroom().map_or(0, |headroom| headroom.vms),
            headroom: headroom_answer(after.analysis()),
        })
    }
}
