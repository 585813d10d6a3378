//! View data for hosts that fail, are drained or are retired.

use std::time::Duration;

use headroom::Summary;
use headroom::advice::moves::MoveMethod;
use headroom::assess::checks::words::memory_rounded_up;
use headroom::base::Status;
use headroom::base::words::{counted, list, vms};
use headroom::cluster::{Cluster, VmIndex};
use headroom::format::export::what_if_script;
use headroom::model::{CheckKind, Priority};
use headroom::report::FailureModel;
use headroom::report::migration::rounded_time;
use headroom::report::utilization::Utilization;
use headroom::settings::Effort;
use headroom::units::excerpt;
use headroom::what_if::{Obstacle, WhatIf};
use serde::{Deserialize, Serialize};

use super::locations::VmLocation;
use super::parts::{
    Headline, Instruction, assumed_placement_note, memory_chart, move_instructions, requirements,
    timed_moves,
};
use crate::report::change::ChangeLine;
use crate::report::load::{Arrival, LoadChart};

/// The maximum number of names in a sentence.
const MAX_NAMES: usize = 3;

/// How hosts leave the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DepartureKind {
    Fail,
    Drain,
    Retire,
}

/// The result and the required steps when hosts leave the cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Departure {
    pub event: DepartureKind,
    pub headline: Headline,
    /// Warnings to show before the first step.
    pub cautions: Vec<String>,
    pub steps: Vec<Instruction>,
    /// The script of the steps, if it would run any command.
    pub script: Option<String>,
    /// The VMs that a failure affects.
    pub locations: Vec<VmLocation>,
    /// Whether the plan specifies the host of every VM.
    pub is_placement_known: bool,
    /// The memory after the steps, if every VM then runs.
    pub chart: Option<LoadChart>,
    /// The status of the cluster after the steps and during a reboot, as `(title, summary)` pairs.
    pub risks: Vec<(String, Summary)>,
    /// The running VMs of low priority, with their memory and host.
    pub low_priority: Vec<ChangeLine>,
}

impl Departure {
    /// Describes a what-if in which the hosts with these labels leave.
    pub fn new(
        result: &WhatIf,
        event: DepartureKind,
        hosts: &[String],
        locations: Vec<VmLocation>,
        effort: Effort,
    ) -> Departure {
        let hosts = name_list(hosts);
        let moved = result.steps.iter().flat_map(|steps| {
            let units = steps
                .moves
                .steps
                .iter()
                .map(|step| steps.answers.cluster.unit(step.unit));
            units.flat_map(|unit| unit.vms.iter().copied())
        });
        let reboot_warnings = result
            .reboot_obstacle
            .iter()
            .map(|check| format!("Do not reboot or power off {hosts}. {}", check.finding));
        Departure {
            event,
            headline: match event {
                DepartureKind::Fail => recovery_headline(result, &locations),
                DepartureKind::Drain => evacuation_headline(result, &format!("drain {hosts}")),
                DepartureKind::Retire => evacuation_headline(result, &format!("retire {hosts}")),
            },
            cautions: assumed_placement_note(result)
                .into_iter()
                .chain(reboot_warnings)
                .collect(),
            steps: build_steps(result),
            script: what_if_script(result).filter(|_| leading_move_count(result) > 0),
            locations,
            is_placement_known: result.is_placement_known(),
            chart: result
                .is_possible()
                .then(|| memory_chart(&result.after, moved, Arrival::Moved)),
            risks: risks(result, event, &hosts, effort),
            low_priority: low_priority_vms(result, event),
        }
    }

    /// The answer and the steps as plain text.
    pub fn ticket_text(&self) -> String {
        let Headline {
            lead, rest, reason, ..
        } = &self.headline;
        let mut lines = vec![format!("{lead} {rest}"), reason.clone()];
        lines.extend(self.cautions.iter().cloned());
        lines.extend(
            (1..)
                .zip(&self.steps)
                .map(|(number, step)| format!("{number}. {}. {}", step.title, step.note)),
        );
        lines.extend(
            self.risks.iter().map(|(title, summary)| {
                format!("{title}: {}. {}", summary.label, summary.headline)
            }),
        );
        lines.join("\n") + "\n"
    }
}

fn name_list(names: &[String]) -> String {
    list(names.iter().map(|name| excerpt(name)), MAX_NAMES)
}

/// Counts the moves before the first VM start. The generated script stops at that start.
fn leading_move_count(result: &WhatIf) -> u64 {
    let steps = result.steps.iter().flat_map(|steps| &steps.moves.steps);
    steps
        .take_while(|step| step.time.way != MoveMethod::Start)
        .count() as u64
}

fn build_steps(result: &WhatIf) -> Vec<Instruction> {
    let mut instructions = move_instructions(result);
    if result.is_possible() {
        let shutdowns = result.shut_down.iter();
        instructions
            .extend(shutdowns.map(|vm| {
                Instruction::new(format!("Shut down {vm}"), "No other host can run it.")
            }));
        let stopped = result.left_behind.iter();
        instructions.extend(stopped.map(|vm| {
            Instruction::new(format!("Move {vm} to another host"), "It is powered off.")
        }));
    }
    instructions
}

/// How long the steps take, if all their times are known.
fn duration_sentence(result: &WhatIf) -> Option<String> {
    let times = timed_moves(result.steps.as_ref()?)
        .into_iter()
        .map(|step| step.time.total);
    let total: Duration = times.sum::<Option<_>>()?;
    Some(format!("That takes about {}.", rounded_time(total)))
}

fn required_work(result: &WhatIf) -> String {
    let required = requirements(result).map(|clauses| format!("You must {clauses}."));
    Vec::from_iter(required.into_iter().chain(duration_sentence(result))).join(" ")
}

/// Describes the combined memory shortfall of all remaining hosts, if any. The capacity check may
/// report the shortfall of only one host.
fn missing_memory(cluster: &Cluster) -> Option<String> {
    let mut without_reserve = cluster.clone();
    without_reserve.failures = 0;
    let usage = Utilization::new(&without_reserve);
    let missing = usage.needed_kib - usage.available_kib;
    (missing > 0).then(|| {
        format!(
            "The remaining hosts are {} short of memory for the protected VMs.",
            memory_rounded_up(missing)
        )
    })
}

fn obstacle_reason(result: &WhatIf, obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::Check(check) => {
            let total_shortfall = (check.kind == CheckKind::Capacity).then(|| missing_memory(&result.after.cluster));
            total_shortfall.flatten().unwrap_or_else(|| check.reason())
        }
        Obstacle::LostVms(lost) => format!("No remaining host can run {}.", name_list(lost)),
        Obstacle::NoMoves => "No order of moves was found that respects capacity and rules.".to_owned(),
        _ => "The search ended before it found a host for every VM. A longer search budget may decide it.".to_owned(),
    }
}

/// The headline for a host failure, which states the VMs that are down and the next action.
fn recovery_headline(result: &WhatIf, locations: &[VmLocation]) -> Headline {
    let down: Vec<&VmLocation> = locations
        .iter()
        .filter(|location| location.host.is_none())
        .collect();
    let (lead, pronoun) = match down[..] {
        [] if locations.is_empty() => ("No VM ran there.".to_owned(), ""),
        [] => ("HA restarts every VM.".to_owned(), ""),
        [vm] => (format!("{} is down.", excerpt(&vm.name)), "it"),
        _ => (format!("{} are down.", vms(down.len() as u64)), "them"),
    };
    if let Some(obstacle) = &result.obstacle {
        let (lead, rest) = match obstacle {
            Obstacle::Check(check) if check.kind == CheckKind::Quorum => {
                ("Quorum is lost.", "Bring a host back first.")
            }
            Obstacle::Check(check) if check.kind == CheckKind::Storage => {
                ("The storage check fails.", "Bring a host back first.")
            }
            Obstacle::Check(check) if check.kind == CheckKind::Capacity && down.is_empty() => {
                ("Capacity is short.", "Stop some VMs or bring a host back.")
            }
            Obstacle::Check(check)
                if check.kind == CheckKind::Capacity
                    && missing_memory(&result.after.cluster).is_some() =>
            {
                (lead.as_str(), "Stop other VMs or bring a host back.")
            }
            _ if down.is_empty() => ("The cluster may not recover.", ""),
            _ => (lead.as_str(), "No way to run every VM was found."),
        };
        return Headline::new(
            Status::Broken,
            lead,
            rest,
            &obstacle_reason(result, obstacle),
        );
    }
    let move_count = leading_move_count(result);
    let make_moves = format!("Make {}", counted(move_count, "move", "moves"));
    let (tone, rest) = match (down.is_empty(), move_count) {
        (true, 0) if result.steps.is_none() => {
            return Headline::new(
                Status::Ok,
                &lead,
                "No step is needed.",
                "The remaining hosts have capacity for all VMs.",
            );
        }
        (true, 0) => (Status::Tight, "Follow the steps below.".to_owned()),
        (true, _) => (
            Status::Tight,
            format!("{make_moves} to meet all limits and rules."),
        ),
        (false, 0) if down.len() > 1 => (
            Status::Broken,
            "Follow these steps to start them.".to_owned(),
        ),
        (false, 0) => (Status::Broken, format!("Start {pronoun}.")),
        (false, _) => (
            Status::Broken,
            format!("{make_moves}, then start {pronoun}."),
        ),
    };
    Headline::new(tone, &lead, &rest, &required_work(result))
}

/// The headline for a drain or a retirement. `task` completes "you can …".
fn evacuation_headline(result: &WhatIf, task: &str) -> Headline {
    let after = result.after.summary();
    let work = required_work(result);
    match &result.obstacle {
        Some(obstacle @ Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            &format!("Do not {task} yet."),
            &obstacle_reason(result, obstacle),
        ),
        Some(obstacle) => Headline::new(
            Status::Broken,
            "No,",
            &format!("you cannot {task}."),
            &obstacle_reason(result, obstacle),
        ),
        None if result.reboot_obstacle.is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but a reboot would stop VMs."),
            &work,
        ),
        None if !after.status.recovers() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but the status is then {}.", after.label),
            &work,
        ),
        None if requirements(result).is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, with conditions."),
            &work,
        ),
        None => Headline::new(Status::Ok, "Yes,", &format!("you can {task}."), &work),
    }
}

fn risks(
    result: &WhatIf,
    event: DepartureKind,
    hosts: &str,
    effort: Effort,
) -> Vec<(String, Summary)> {
    if !result.is_possible() {
        return Vec::new();
    }
    let after = &result.after;
    let main_risk = match event {
        // The plan's target may be more or less than one failure.
        DepartureKind::Fail => (
            format!(
                "If another {} fails",
                FailureModel::from_cluster(&after.cluster).noun(1)
            ),
            after.summary_for(&result.plan, 1, effort),
        ),
        DepartureKind::Drain => (format!("With {hosts} drained"), after.summary()),
        DepartureKind::Retire => (format!("Without {hosts}"), after.summary()),
    };
    let reboot_risk = result
        .during_reboot
        .clone()
        .map(|summary| ("During the reboot".to_owned(), summary));
    [main_risk].into_iter().chain(reboot_risk).collect()
}

/// Lists the running low-priority VMs that could be stopped after a host failure. Empty unless
/// capacity is short, now or after another failure.
fn low_priority_vms(result: &WhatIf, event: DepartureKind) -> Vec<ChangeLine> {
    let cluster = &result.after.cluster;
    if event != DepartureKind::Fail
        || result
            .after
            .summary()
            .state(CheckKind::Capacity)
            .is_acceptable()
    {
        return Vec::new();
    }
    let all_vms = (0..).map(VmIndex).zip(&cluster.vms);
    let candidates = all_vms.filter(|(_, vm)| vm.priority == Priority::Low && !vm.is_stopped);
    let lines = candidates.filter_map(|(index, vm)| {
        let memory = result.plan.vms.get(vm.group)?.memory.assigned();
        Some(ChangeLine {
            subject: cluster.vm_name(index),
            detail: format!("{memory} on {}", cluster.host_label(vm.home?)),
        })
    });
    lines.collect()
}
