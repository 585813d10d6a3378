//! View data for adding VMs: the answer, the host of each VM, and what else must change.

use std::collections::BTreeMap;

use headroom::advice::Next;
use headroom::advice::next::{Action, Fix, Step};
use headroom::assess::Answers;
use headroom::base::Status;
use headroom::base::words::{capitalised, counted, list, vms};
use headroom::cluster::{HostIndex, VmIndex};
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::utilization::Utilization;
use headroom::what_if::{Obstacle, WhatIf};
use headroom::{Summary, SummaryStatus};
use headroom_text::report::advice::{action_remarks, fix_sentence};
use headroom_text::report::what_if::conditions;
use serde::{Deserialize, Serialize};

use super::parts::{Headline, Instruction, assumption, chart, moves};
use crate::kit::Shared;
use crate::report::change::{Change, Line, restart_hosts};
use crate::report::fixes::Remedy;
use crate::report::load::{Arrival, LoadChart};

/// The most alternatives that are offered.
const MAX_ALTERNATIVES: usize = 3;

/// Whether some VMs can be added.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Addition {
    pub headline: Headline,
    /// How to add them. `None`: they do not fit, or a check would fail.
    pub procedure: Option<Procedure>,
    /// Other changes with which no check fails. Their plans include the new VMs.
    pub alternatives: Vec<Remedy>,
}

/// The steps that add the VMs, and their result.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Procedure {
    /// What to know before the first step.
    pub cautions: Vec<String>,
    pub steps: Vec<Instruction>,
    /// Every VM that gets a restart preference.
    pub preferences: Option<Shared<Table>>,
    /// The plan after all steps, and how it differs from today's.
    pub plan: Shared<Plan>,
    pub change: Change,
    pub before: Summary,
    pub after: Summary,
    pub chart: LoadChart,
}

impl Addition {
    /// Describes a what-if that adds VMs to `today`. `next` has the fixes of the changed plan.
    pub fn new(today: &Plan, result: &WhatIf, next: Option<&Next>) -> Addition {
        let mut fixes: Vec<&Action> = next
            .iter()
            .flat_map(|next| {
                next.actions
                    .iter()
                    .filter(|one| !one.is_optional(&next.now))
            })
            .map(|action| &**action)
            .collect();
        let can_extend = result.is_possible() && result.is_placement_known();
        let first_new = result.before.cluster.vms.len() as u32;
        let candidates =
            (0..fixes.len()).filter(|position| can_extend && only_places_vms(fixes[*position]));
        // Of the fixes with the best result, the one that disturbs the fewest running VMs.
        let included = candidates.min_by_key(|position| {
            let fix = fixes[*position];
            (
                fix.then.summary.concerns().count(),
                moves_of_existing_vms(fix, first_new).len(),
            )
        });
        let fix = included.map(|position| fixes.remove(position));
        let alternatives = fixes.into_iter().take(MAX_ALTERNATIVES);
        let alternatives =
            alternatives.filter_map(|action| Some(Remedy::new(&result.plan, &next?.now, action)));
        let (headline, procedure) = match refusal(result).filter(|_| fix.is_none()) {
            Some(headline) => (headline, None),
            None => {
                let (headline, procedure) = approval(today, result, fix);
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

/// Why the VMs should not be added without a fix.
fn refusal(result: &WhatIf) -> Option<Headline> {
    let (before, after) = (result.before.summary(), result.after.summary());
    let no = |rest: &str, reason: &str| Headline::new(Status::Broken, "No,", rest, reason);
    Some(match &result.obstacle {
        Some(Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            "The search found no host for some VMs",
            "A longer search budget may decide it.",
        ),
        Some(Obstacle::NoMoves) => no(
            "they do not fit",
            "No order of moves was found that frees the capacity.",
        ),
        Some(Obstacle::Check(check)) => no(
            "they do not fit",
            &after.check(check.kind).unwrap_or(check).reason(),
        ),
        Some(_) => no("another VM would stop", &after.headline),
        None if after.status != SummaryStatus::NotSafe => return None,
        None if before.status == SummaryStatus::NotSafe => no(
            "the cluster is not safe even without them",
            &before.headline,
        ),
        None => no(
            "not without another change",
            &format!(
                "They would run, but the cluster would not be safe. {}",
                after.headline
            ),
        ),
    })
}

fn approval(today: &Plan, result: &WhatIf, fix: Option<&Action>) -> (Headline, Procedure) {
    let (plan, answers): (&Plan, &Answers) = match fix {
        Some(fix) => (&fix.plan, &fix.then.answers),
        None => (&result.plan, &result.after),
    };
    let first_new = result.before.cluster.vms.len() as u32;
    let new_vms = (first_new..answers.cluster.vms.len() as u32).map(VmIndex);
    let (mut steps, mut required) = (moves(result), conditions(result));
    let further = fix.map_or_else(Vec::new, |fix| moves_of_existing_vms(fix, first_new));
    if !further.is_empty() {
        required.push(format!(
            "make {}",
            counted(further.len() as u64, "move", "moves")
        ));
    }
    steps.extend(further);
    let moves_nothing = steps.is_empty();
    steps.push(creation(answers, new_vms.clone()));
    let mut preferences = None;
    for one in fix.iter().flat_map(|fix| &fix.fixes) {
        let (clause, note) = match one {
            Fix::RaisePriority(names) => (
                format!("raise the restart priority of {}", vms(names.len() as u64)),
                fix_sentence(one),
            ),
            _ => {
                preferences = Some(Shared::new(restart_hosts(&result.plan, plan)));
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
        steps.push(Instruction::new(capitalised(&clause), &note));
        required.push(clause);
    }
    if let Some(hosts) = emptied_hosts(&result.before, answers).filter(|_| !moves_nothing) {
        steps.push(Instruction::new(
            format!("Keep {hosts} empty"),
            "The status counts on this free capacity.",
        ));
    }
    let procedure = Procedure {
        cautions: assumption(result)
            .into_iter()
            .chain(fix.into_iter().flat_map(action_remarks))
            .collect(),
        steps,
        preferences,
        plan: Shared::new(plan.clone()),
        change: Change::between(today, plan),
        before: result.before.summary(),
        after: answers.summary(),
        chart: chart(answers, new_vms, Arrival::Added),
    };
    let reason = [
        Some(procedure.after.headline.clone()),
        moves_nothing.then(|| "No running VM has to move.".to_owned()),
        memory_use(&result.before, answers),
    ];
    let reason = Vec::from_iter(reason.into_iter().flatten()).join(" ");
    (
        headline(procedure.after.status, required, &reason),
        procedure,
    )
}

fn headline(status: SummaryStatus, required: Vec<String>, reason: &str) -> Headline {
    let condition = match list(required, usize::MAX).as_str() {
        "" => "on these hosts".to_owned(),
        all => format!("if you {all}"),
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

/// The hosts that run VMs today and none afterward.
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

fn memory_use(before: &Answers, after: &Answers) -> Option<String> {
    let [from, to] = [before, after].map(|answers| Utilization::new(&answers.cluster).percent());
    let (from, to, target) = (from?, to?, after.cluster.failures);
    (to > from).then(|| format!("N+{target} memory use rises from {from}% to {to}%."))
}

/// New VMs are created on their final hosts after all moves, so their own moves are left out.
fn moves_of_existing_vms(fix: &Action, first_new: u32) -> Vec<Instruction> {
    let mut all = Vec::new();
    for step in &fix.steps {
        let Step::Move(moved) = step else { continue };
        let steps = moved.moves.iter().flat_map(|moves| &moves.steps);
        let existing = steps.filter(|step| {
            moved
                .cluster
                .unit(step.unit)
                .vms
                .iter()
                .any(|vm| vm.0 < first_new)
        });
        all.extend(existing.map(|step| Instruction::from_move(&moved.cluster, step)));
    }
    all
}

fn creation(answers: &Answers, new_vms: impl Iterator<Item = VmIndex>) -> Instruction {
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
    let line = |(host, names): (HostIndex, Vec<String>)| Line {
        subject: cluster.host_label(host),
        detail: names.join(", "),
    };
    Instruction {
        lines: by_host.into_iter().map(line).collect(),
        ..Instruction::new(format!("Create {} with HA enabled", vms(number)), "")
    }
}
