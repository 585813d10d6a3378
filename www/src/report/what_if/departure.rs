//! View data for hosts that fail, are drained or are retired.

use std::time::Duration;

use headroom::Summary;
use headroom::advice::moves::MoveMethod;
use headroom::assess::checks::words::memory_up;
use headroom::base::Status;
use headroom::base::words::{counted, list, vms};
use headroom::cluster::{Cluster, VmIndex};
use headroom::format::export::what_if_script;
use headroom::model::{CheckKind, Priority};
use headroom::report::Loss;
use headroom::report::migration::rounded_time;
use headroom::report::utilization::Utilization;
use headroom::settings::Effort;
use headroom::units::shown;
use headroom::what_if::{Obstacle, WhatIf};
use serde::{Deserialize, Serialize};

use super::locations::Location;
use super::parts::{Headline, Instruction, assumption, chart, moves, requirements, timed_moves};
use crate::report::change::Line;
use crate::report::load::{Arrival, LoadChart};

/// The most names in a sentence.
const MAX_NAMES: usize = 3;

/// How hosts leave the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    Fail,
    Drain,
    Retire,
}

/// What to do when hosts leave the cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Departure {
    pub event: Event,
    pub headline: Headline,
    /// What to know before the first step.
    pub cautions: Vec<String>,
    pub steps: Vec<Instruction>,
    /// The script of the steps, if it would run any command.
    pub script: Option<String>,
    /// The VMs that a failure affects.
    pub locations: Vec<Location>,
    /// Whether the plan specifies the host of every VM.
    pub is_placement_known: bool,
    /// The memory after the steps, if every VM then runs.
    pub chart: Option<LoadChart>,
    /// What the cluster tolerates afterward, each with a title.
    pub risks: Vec<(String, Summary)>,
    /// The running VMs of low priority, with their memory and host.
    pub low_priority: Vec<Line>,
}

impl Departure {
    /// Describes a what-if in which the hosts with these labels leave.
    pub fn new(
        result: &WhatIf,
        event: Event,
        hosts: &[String],
        locations: Vec<Location>,
        effort: Effort,
    ) -> Departure {
        let hosts = names(hosts);
        let moved = result.steps.iter().flat_map(|steps| {
            let units = steps
                .moves
                .steps
                .iter()
                .map(|step| steps.answers.cluster.unit(step.unit));
            units.flat_map(|unit| unit.vms.iter().copied())
        });
        let reboot = result
            .reboot_obstacle
            .iter()
            .map(|check| format!("Do not reboot or power off {hosts}. {}", check.finding));
        Departure {
            event,
            headline: match event {
                Event::Fail => recovery(result, &locations),
                Event::Drain => evacuation(result, &format!("drain {hosts}")),
                Event::Retire => evacuation(result, &format!("retire {hosts}")),
            },
            cautions: assumption(result).into_iter().chain(reboot).collect(),
            steps: steps(result),
            script: what_if_script(result).filter(|_| leading_moves(result) > 0),
            locations,
            is_placement_known: result.is_placement_known(),
            chart: result
                .is_possible()
                .then(|| chart(&result.after, moved, Arrival::Moved)),
            risks: risks(result, event, &hosts, effort),
            low_priority: low_priority(result, event),
        }
    }

    /// The answer and the steps as plain text.
    pub fn ticket(&self) -> String {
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

fn names(all: &[String]) -> String {
    list(all.iter().map(|name| shown(name)), MAX_NAMES)
}

/// The number of moves before the first start, at which a script stops.
fn leading_moves(result: &WhatIf) -> u64 {
    let steps = result.steps.iter().flat_map(|steps| &steps.moves.steps);
    steps
        .take_while(|step| step.time.way != MoveMethod::Start)
        .count() as u64
}

fn steps(result: &WhatIf) -> Vec<Instruction> {
    let mut all = moves(result);
    if result.is_possible() {
        let shutdowns = result.shut_down.iter();
        all.extend(
            shutdowns
                .map(|vm| Instruction::new(format!("Shut down {vm}"), "No other host can run it.")),
        );
        let stopped = result.left_behind.iter();
        all.extend(stopped.map(|vm| {
            Instruction::new(format!("Move {vm} to another host"), "It is powered off.")
        }));
    }
    all
}

/// How long the steps take, if all their times are known.
fn duration(result: &WhatIf) -> Option<String> {
    let times = timed_moves(result.steps.as_ref()?)
        .into_iter()
        .map(|step| step.time.total);
    let total: Duration = times.sum::<Option<_>>()?;
    Some(format!("That takes about {}.", rounded_time(total)))
}

fn effort_needed(result: &WhatIf) -> String {
    let required = requirements(result).map(|all| format!("You must {all}."));
    Vec::from_iter(required.into_iter().chain(duration(result))).join(" ")
}

/// The shortfall of all remaining hosts together. The capacity check may name that of only one.
fn missing_memory(cluster: &Cluster) -> Option<String> {
    let mut as_it_is = cluster.clone();
    as_it_is.failures = 0;
    let usage = Utilization::new(&as_it_is);
    let missing = usage.needed_kib - usage.available_kib;
    (missing > 0).then(|| {
        format!(
            "The remaining hosts are {} short of memory for the protected VMs.",
            memory_up(missing)
        )
    })
}

fn reason(result: &WhatIf, obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::Check(check) => {
            let total = (check.kind == CheckKind::Capacity).then(|| missing_memory(&result.after.cluster));
            total.flatten().unwrap_or_else(|| check.reason())
        }
        Obstacle::LostVms(lost) => format!("No remaining host can run {}.", names(lost)),
        Obstacle::NoMoves => "No order of moves was found that respects capacity and rules.".to_owned(),
        _ => "The search ended before it found a host for every VM. A longer search budget may decide it.".to_owned(),
    }
}

fn recovery(result: &WhatIf, locations: &[Location]) -> Headline {
    let down: Vec<&Location> = locations.iter().filter(|one| one.host.is_none()).collect();
    let (lead, them) = match down[..] {
        [] if locations.is_empty() => ("No VM ran there.".to_owned(), ""),
        [] => ("HA restarts every VM.".to_owned(), ""),
        [only] => (format!("{} is down.", shown(&only.name)), "it"),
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
        return Headline::new(Status::Broken, lead, rest, &reason(result, obstacle));
    }
    let moves = leading_moves(result);
    let make = format!("Make {}", counted(moves, "move", "moves"));
    let (tone, rest) = match (down.is_empty(), moves) {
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
            format!("{make} to meet all limits and rules."),
        ),
        (false, 0) if down.len() > 1 => (
            Status::Broken,
            "Follow these steps to start them.".to_owned(),
        ),
        (false, 0) => (Status::Broken, format!("Start {them}.")),
        (false, _) => (Status::Broken, format!("{make}, then start {them}.")),
    };
    Headline::new(tone, &lead, &rest, &effort_needed(result))
}

/// The answer to a drain or a retirement. `task` follows "you can".
fn evacuation(result: &WhatIf, task: &str) -> Headline {
    let after = result.after.summary();
    let effort = effort_needed(result);
    match &result.obstacle {
        Some(obstacle @ Obstacle::OverBudget) => Headline::new(
            Status::Unknown,
            "Unconfirmed.",
            &format!("Do not {task} yet."),
            &reason(result, obstacle),
        ),
        Some(obstacle) => Headline::new(
            Status::Broken,
            "No,",
            &format!("you cannot {task}."),
            &reason(result, obstacle),
        ),
        None if result.reboot_obstacle.is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but a reboot would stop VMs."),
            &effort,
        ),
        None if !after.status.recovers() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, but the status is then {}.", after.label),
            &effort,
        ),
        None if requirements(result).is_some() => Headline::new(
            Status::Tight,
            "Yes,",
            &format!("you can {task}, with conditions."),
            &effort,
        ),
        None => Headline::new(Status::Ok, "Yes,", &format!("you can {task}."), &effort),
    }
}

fn risks(result: &WhatIf, event: Event, hosts: &str, effort: Effort) -> Vec<(String, Summary)> {
    if !result.is_possible() {
        return Vec::new();
    }
    let after = &result.after;
    let first = match event {
        // The plan's target may be more or less than one failure.
        Event::Fail => (
            format!("If another {} fails", Loss::of(&after.cluster).noun(1)),
            after.summary_for(&result.plan, 1, effort),
        ),
        Event::Drain => (format!("With {hosts} drained"), after.summary()),
        Event::Retire => (format!("Without {hosts}"), after.summary()),
    };
    let reboot = result
        .during_reboot
        .clone()
        .map(|summary| ("During the reboot".to_owned(), summary));
    [first].into_iter().chain(reboot).collect()
}

/// What could be stopped, if capacity is short now or after another failure.
fn low_priority(result: &WhatIf, event: Event) -> Vec<Line> {
    let cluster = &result.after.cluster;
    if event != Event::Fail
        || result
            .after
            .summary()
            .state(CheckKind::Capacity)
            .is_acceptable()
    {
        return Vec::new();
    }
    let all = (0..).map(VmIndex).zip(&cluster.vms);
    let low = all.filter(|(_, vm)| vm.priority == Priority::Low && !vm.is_stopped);
    let lines = low.filter_map(|(index, vm)| {
        let memory = result.plan.vms.get(vm.group)?.memory.assigned();
        Some(Line {
            subject: cluster.vm_name(index),
            detail: format!("{memory} on {}", cluster.host_label(vm.home?)),
        })
    });
    lines.collect()
}
