//! View data for adding VMs: the answer, the host of each VM, and what else must change.

use headroom::Summary;
use headroom::advice::RecommendedActions;
use headroom::advice::fixes::{Action, Fix};
use headroom::assess::Answers;
use headroom::base::words::{capitalized, counted, vms};
use headroom::cluster::VmIndex;
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::what_if::WhatIf;
use headroom_analysis::analysis::addition::{choose_fix, moves_of_existing_vms};
use headroom_text::report::advice::{action_notes, fix_sentence};
use headroom_text::report::change::{ChangeSummary, restart_hosts_table};
use headroom_text::report::what_if::conditions;
use headroom_text::report::what_if::headlines::{
    Headline, approval_headline, memory_use_sentence, rejection_headline,
};
use headroom_text::report::what_if::instructions::{
    Instruction, assumed_placement_note, create_vms_instruction, emptied_hosts, move_instructions,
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
        let (fix, fixes) = choose_fix(result, advice);
        let alternatives = fixes.into_iter().take(MAX_ALTERNATIVES);
        let alternatives = alternatives
            .filter_map(|action| Some(FixOption::new(&result.plan, &advice?.now, action)));
        let (headline, procedure) = match rejection_headline(result).filter(|_| fix.is_none()) {
            Some(headline) => (headline, None),
            None => {
                let (headline, procedure) = build_procedure(current, result, fix);
                (headline, Some(procedure))
            }
        };
        Addition {
            headline,
            procedure,
            alternatives: alternatives.collect(),
        }
    }
}

/// Builds the headline and the steps for adding the VMs, including the steps of `fix`.
fn build_procedure(current: &Plan, result: &WhatIf, fix: Option<&Action>) -> (Headline, Procedure) {
    let (plan, answers): (&Plan, &Answers) = match fix {
        Some(fix) => (&fix.plan, &fix.then.answers),
        None => (&result.plan, &result.after),
    };
    let first_new_vm = result.before.cluster.vms.len() as u32;
    let new_vms = (first_new_vm..answers.cluster.vms.len() as u32).map(VmIndex);
    let (mut steps, mut requirements) = (move_instructions(result), conditions(result));
    let extra_moves = fix.map_or_else(Vec::new, |fix| moves_of_existing_vms(fix, first_new_vm));
    if !extra_moves.is_empty() {
        requirements.push(format!(
            "make {}",
            counted(extra_moves.len() as u64, "move", "moves")
        ));
    }
    steps.extend(
        extra_moves
            .into_iter()
            .map(|(cluster, step)| Instruction::from_move(cluster, step)),
    );
    let moves_nothing = steps.is_empty();
    steps.push(create_vms_instruction(answers, new_vms.clone()));
    let mut preferences = None;
    for restart_fix in fix.iter().flat_map(|fix| &fix.fixes) {
        let (clause, note) = match restart_fix {
            Fix::RaisePriority(names) => (
                format!("raise the restart priority of {}", vms(names.len() as u64)),
                fix_sentence(restart_fix),
            ),
            _ => {
                preferences = Some(Shared::new(restart_hosts_table(&result.plan, plan)));
                let number = preferences
                    .as_ref()
                    .map_or(0, |table| table.rows.len() as u64);
                (
                    format!(
                        "set {}",
                        counted(number, "restart preference", "restart preferences")
                    ),
                    "Without this step, the scheduler may choose the wrong hosts after a failure."
                        .to_owned(),
                )
            }
        };
        steps.push(Instruction::new(capitalized(&clause), &note));
        requirements.push(clause);
    }
    if let Some(hosts) = emptied_hosts(&result.before, answers).filter(|_| !moves_nothing) {
        steps.push(Instruction::new(
            format!("Keep {hosts} empty"),
            "The status counts on this free capacity.",
        ));
    }
    let procedure = Procedure {
        cautions: assumed_placement_note(result)
            .into_iter()
            .chain(fix.into_iter().flat_map(action_notes))
            .collect(),
        steps,
        preferences,
        plan: Shared::new(plan.clone()),
        change: ChangeSummary::between(current, plan),
        before: result.before.summary(),
        after: answers.summary(),
        chart: memory_chart(answers, new_vms, Arrival::Added),
    };
    let reason = [
        Some(procedure.after.headline.clone()),
        moves_nothing.then(|| "No running VM has to move.".to_owned()),
        memory_use_sentence(&result.before, answers),
    ];
    let reason = Vec::from_iter(reason.into_iter().flatten()).join(" ");
    (
        approval_headline(procedure.after.status, requirements, &reason),
        procedure,
    )
}
