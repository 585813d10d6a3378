//! View data for adding VMs: the answer, the host of each VM, and what else must change.

use headroom::Summary;
use headroom::advice::RecommendedActions;
use headroom::advice::fixes::{Action, Fix};
use headroom::assess::Answers;
use headroom::assess::checks::SummaryStatus;
use headroom::base::words::{counted, vms};
use headroom::cluster::VmIndex;
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::what_if::WhatIf;
use headroom_text::report::advice::{action_notes, fix_sentence};
use headroom_text::report::change::{ChangeSummary, restart_hosts_table};
use headroom_text::report::proposal::empty_hosts_note;
use headroom_text::report::what_if::headlines::{Headline, answer};
use headroom_text::report::what_if::instructions::{
    Instruction, assumed_placement_note, create_vms_instruction, move_instructions,
};
use serde::{Deserialize, Serialize};

use super::chart::memory_chart;
use crate::report::fixes::FixOption;
use crate::report::load::{Arrival, LoadChart};
use crate::shared::Shared;

/// The maximum number of alternatives to offer.
const MAX_ALTERNATIVES: usize = 3;

/// Whether some VMs can be added.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Addition {
    pub headline: Headline,
    /// The steps to add the VMs. `None` if they do not fit, or if a check would fail.
    pub procedure: Option<Procedure>,
    /// Other changes with which no check fails. Their plans include the new VMs.
    pub alternatives: Vec<FixOption>,
}

/// The steps that add the VMs, and their result.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Procedure {
    /// Warnings to show before the first step.
    pub cautions: Vec<String>,
    pub steps: Vec<Instruction>,
    /// Every VM that gets a restart preference.
    pub preferences: Option<Shared<Table>>,
    /// The plan after all steps.
    pub plan: Shared<Plan>,
    /// How `plan` differs from the current plan.
    pub change: ChangeSummary,
    pub before: Summary,
    pub after: Summary,
    pub chart: LoadChart,
}

impl Addition {
    /// Describes a what-if that adds VMs to `current`. `advice` contains the fixes for the changed
    /// plan.
    pub fn new(current: &Plan, result: &WhatIf, advice: Option<&RecommendedActions>) -> Addition {
        let fix = result.remedy();
        let mut alternatives = Vec::new();
        if let Some(advice) = advice {
            let required = advice.actions.iter().filter(|action| {
                !action.is_optional(&advice.now) && fix.is_none_or(|fix| fix.plan != action.plan)
            });
            alternatives.extend(
                required
                    .take(MAX_ALTERNATIVES)
                    .map(|action| FixOption::new(&result.plan, &advice.now, action)),
            );
        }
        let is_advisable = result.is_possible()
            && (fix.is_some() || result.checked().after().status != SummaryStatus::NotSafe);
        Addition {
            headline: answer(result),
            procedure: is_advisable.then(|| build_procedure(current, result, fix)),
            alternatives,
        }
    }
}

/// Builds the steps for adding the VMs, including the steps of `fix`.
fn build_procedure(current: &Plan, result: &WhatIf, fix: Option<&Action>) -> Procedure {
    let (plan, answers): (&Plan, &Answers) = match fix {
        Some(fix) => (&fix.plan, &fix.then.answers),
        None => (&result.plan, &result.after),
    };
    let first_new_vm = result.before.cluster.vms.len() as u32;
    let new_vms = (first_new_vm..answers.cluster.vms.len() as u32).map(VmIndex);
    let mut steps = move_instructions(result);
    steps.push(create_vms_instruction(answers, new_vms.clone()));
    let mut preferences = None;
    for restart_fix in fix.iter().flat_map(|fix| &fix.fixes) {
        steps.push(match restart_fix {
            Fix::InstallPreferences(count) => {
                preferences = Some(Shared::new(restart_hosts_table(&result.plan, plan)));
                Instruction::new(
                    format!(
                        "Set {}",
                        counted(*count as u64, "restart preference", "restart preferences")
                    ),
                    "Without this step, the scheduler may choose the wrong hosts after a failure.",
                )
            }
            Fix::RaisePriority(names) => Instruction::new(
                format!("Raise the restart priority of {}", vms(names.len() as u64)),
                &fix_sentence(restart_fix),
            ),
            _ => Instruction::new("Change the HA settings".to_owned(), &fix_sentence(restart_fix)),
        });
    }
    Procedure {
        cautions: assumed_placement_note(result)
            .into_iter()
            .chain(fix.into_iter().flat_map(action_notes))
            .chain(empty_hosts_note(&result.before, answers))
            .collect(),
        steps,
        preferences,
        plan: Shared::new(plan.clone()),
        change: ChangeSummary::between(current, plan),
        before: result.before.uncounted_summary(),
        after: answers.uncounted_summary(),
        chart: memory_chart(answers, new_vms, Arrival::Added),
    }
}
