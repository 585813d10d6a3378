//! View data for adding VMs: the answer, the host of each VM, and what else must change.

use std::collections::BTreeMap;

use headroom::advice::RecommendedActions;
use headroom::advice::fixes::{Action, Fix, Step};
use headroom::assess::Answers;
use headroom::base::Status;
use headroom::base::words::{capitalized, counted, list, vms};
use headroom::cluster::{HostIndex, VmIndex};
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::utilization::Utilization;
use headroom::what_if::{Obstacle, WhatIf};
use headroom::{Summary, SummaryStatus};
use headroom_text::report::advice::{action_remarks, fix_sentence};
use headroom_text::report::what_if::conditions;
use serde::{Deserialize, Serialize};

use super::parts::{
    Headline, Instruction, assumed_placement_note, memory_chart, move_instructions,
};
use crate::kit::Shared;
use crate::report::change::{ChangeLine, ChangeSummary, restart_hosts_table};
use crate::report::fixes::FixOption;
use crate::report::load::{Arrival, LoadChart};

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
        let mut fixes: Vec<&Action> = advice
            .iter()
            .flat_map(|advice| {
                advice
                    .actions
                    .iter()
                    .filter(|action| !action.is_optional(&advice.now))
            })
            .map(|action| &**action)
            .collect();
        let can_include_fix = result.is_possible() && result.is_placement_known();
        let first_new_vm = result.before.cluster.vms.len() as u32;
        let candidates = (0..fixes.len())
            .filter(|position| can_include_fix && only_places_vms(fixes[*position]));
        // Include the fix that leaves the fewest concerns. Break ties by the fewest moves of
        // existing VMs.
        let included_position = candidates.min_by_key(|position| {
            let fix = fixes[*position];
            (
                fix.then.summary.concerns().count(),
                moves_of_existing_vms(fix, first_new_vm).len(),
            )
        });
        let fix = included_position.map(|position| fixes.remove(position));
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

/// Whether a fix only decides where VMs run and restart, so that it can be a part of adding them.
fn only_places_vms(action: &Action) -> bool {
    let is_ordered_move = |step: &Step| matches!(step, Step::Move(moved) if moved.moves.as_ref().is_some_and(|moves| moves.stuck.is_empty()));
    let is_about_restarts =
        |fix: &Fix| matches!(fix, Fix::InstallPreferences(_) | Fix::RaisePriority(_));
    action.steps.iter().all(is_ordered_move) && action.fixes.iter().all(is_about_restarts)
}

/// Explains why the VMs should not be added without a fix. Returns `None` if they can be added.
fn rejection_headline(result: &WhatIf) -> Option<Headline> {
    let (before, after) = (result.before.summary(), result.after.summary());
    let reject = |rest: &str, reason: &str| Headline::new(Status::Broken, "No,", rest, reason);
    Some(match &result.obstacle {
        Some(Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            "The search found no host for some VMs",
            "A longer search budget may decide it.",
        ),
        Some(Obstacle::NoMoves) => reject(
            "they do not fit",
            "No order of moves was found that frees the capacity.",
        ),
        Some(Obstacle::Check(check)) => reject(
            "they do not fit",
            &after.check(check.kind).unwrap_or(check).reason(),
        ),
        Some(_) => reject("another VM would stop", &after.headline),
        None if after.status != SummaryStatus::NotSafe => return None,
        None if before.status == SummaryStatus::NotSafe => reject(
            "the cluster is not safe even without them",
            &before.headline,
        ),
        None => reject(
            "not without another change",
            &format!(
                "They would run, but the cluster would not be safe. {}",
                after.headline
            ),
        ),
    })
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
    steps.extend(extra_moves);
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
            .chain(fix.into_iter().flat_map(action_remarks))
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

fn approval_headline(status: SummaryStatus, requirements: Vec<String>, reason: &str) -> Headline {
    let condition = match list(requirements, usize::MAX).as_str() {
        "" => "on these hosts".to_owned(),
        clauses => format!("if you {clauses}"),
    };
    if status == SummaryStatus::Unconfirmed {
        Headline::new(
            Status::Unknown,
            "Unconfirmed,",
            &format!("but they fit {condition}"),
            reason,
        )
    } else {
        Headline::new(Status::Ok, "Yes,", &condition, reason)
    }
}

/// Lists the hosts that run VMs before the change and none afterward, if any.
fn emptied_hosts(before: &Answers, after: &Answers) -> Option<String> {
    let is_used = |answers: &Answers, host| answers.assumed_placement().0.contains(&Some(host));
    let emptied = after
        .cluster
        .hosts_in_service()
        .filter(|host| is_used(before, *host) && !is_used(after, *host));
    Some(list(
        emptied.map(|host| after.cluster.host_label(host)),
        usize::MAX,
    ))
    .filter(|names| !names.is_empty())
}

fn memory_use_sentence(before: &Answers, after: &Answers) -> Option<String> {
    let [from, to] = [before, after].map(|answers| Utilization::new(&answers.cluster).percent());
    let (from, to, target) = (from?, to?, after.cluster.failures);
    (to > from).then(|| format!("N+{target} memory use rises from {from}% to {to}%."))
}

/// The moves of a fix, without those of new VMs, which are created directly on their final hosts.
/// New VMs have indices from `first_new_vm` up.
fn moves_of_existing_vms(fix: &Action, first_new_vm: u32) -> Vec<Instruction> {
    let mut instructions = Vec::new();
    for step in &fix.steps {
        let Step::Move(moved) = step else { continue };
        let steps = moved.moves.iter().flat_map(|moves| &moves.steps);
        let existing = steps.filter(|step| {
            moved
                .cluster
                .unit(step.unit)
                .vms
                .iter()
                .any(|vm| vm.0 < first_new_vm)
        });
        instructions.extend(existing.map(|step| Instruction::from_move(&moved.cluster, step)));
    }
    instructions
}

fn create_vms_instruction(
    answers: &Answers,
    new_vms: impl Iterator<Item = VmIndex>,
) -> Instruction {
    let (cluster, placement) = (&answers.cluster, answers.assumed_placement());
    let mut by_host: BTreeMap<HostIndex, Vec<String>> = BTreeMap::new();
    for vm in new_vms {
        if let Some(host) = cluster.vms[vm]
            .unit
            .and_then(|unit| placement.host_of(unit))
        {
            by_host.entry(host).or_default().push(cluster.vm_name(vm));
        }
    }
    let number = by_host.values().map(Vec::len).sum::<usize>() as u64;
    let line = |(host, names): (HostIndex, Vec<String>)| ChangeLine {
        subject: cluster.host_label(host),
        detail: names.join(", "),
    };
    Instruction {
        lines: by_host.into_iter().map(line).collect(),
        ..Instruction::new(format!("Create {} with HA enabled", vms(number)), "")
    }
}
