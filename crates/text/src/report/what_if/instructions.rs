//! Describes the steps of a what-if as instructions for an administrator.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::advice::moves::{Move, MoveMethod};
use crate::assess::Answers;
use crate::base::words::vms;
use crate::cluster::{Cluster, HostIndex, VmIndex};
use crate::report::change::ChangeLine;
use crate::report::migration::rounded_time;
use crate::report::words::unit_name;
use crate::what_if::WhatIf;
use crate::what_if::step_times::timed_moves;

/// A step for the administrator to perform.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Instruction {
    /// The action, as an imperative sentence without a period.
    pub title: String,
    /// A precaution or consequence to read first.
    pub note: String,
    /// The hosts or VMs that it concerns.
    pub lines: Vec<ChangeLine>,
    /// The estimated duration.
    pub time: Option<String>,
}

impl Instruction {
    /// A step without lines or a duration.
    pub fn new(title: String, note: &str) -> Instruction {
        Instruction { title, note: note.to_owned(), ..Instruction::default() }
    }

    /// The step that moves or starts a VM.
    pub fn from_move(cluster: &Cluster, step: &Move) -> Instruction {
        let vm = unit_name(cluster, step.unit);
        let [from, to] = [step.from, step.to].map(|host| cluster.host_label(host));
        let downtime = step.time.downtime.map_or_else(
            || "The downtime is unknown.".to_owned(),
            |time| format!("The downtime is about {}.", rounded_time(time)),
        );
        let (title, note) = match step.time.way {
            MoveMethod::Start => (
                format!("Start {vm} on {to}"),
                format!(
                    "First make sure that {from} is powered off or fenced, and that HA has not started the VM."
                ),
            ),
            MoveMethod::Live => {
                (format!("Live migrate the VM “{vm}” from {from} to {to}"), downtime)
            }
            MoveMethod::Quick => (format!("Suspend {vm} on {from} and resume on {to}"), downtime),
            MoveMethod::Restart | MoveMethod::Unknown => {
                (format!("Shut down {vm} on {from} and start on {to}"), downtime)
            }
        };
        Instruction { time: step.time.total.map(rounded_time), ..Instruction::new(title, &note) }
    }
}

/// The moves and starts of a what-if, in their order.
pub fn move_instructions(result: &WhatIf) -> Vec<Instruction> {
    let Some(steps) = &result.steps else {
        return Vec::new();
    };
    timed_moves(steps)
        .iter()
        .take(steps.single_and_automatic().0.len())
        .map(|step| Instruction::from_move(&steps.answers.cluster, step))
        .collect()
}

/// The note for a result that does not start from the real placement.
pub fn assumed_placement_note(result: &WhatIf) -> Option<String> {
    let assumption = if result.added.is_empty() {
        "This assumes that VMs are spread evenly."
    } else {
        "This assumes an even spread that includes the new VMs, so others may have to move."
    };
    (!result.is_placement_known()).then(|| {
        format!("{assumption} Enter or import the host of each VM to get steps for your cluster.")
    })
}

/// The steps to take when hosts leave the cluster.
pub fn departure_instructions(result: &WhatIf) -> Vec<Instruction> {
    let mut instructions = move_instructions(result);
    if result.is_possible() {
        let shutdowns = result.shut_down.iter();
        instructions.extend(shutdowns.map(|vm| {
            Instruction::new(format!("Shut down {vm}"), "It cannot migrate to another host.")
        }));
        let stopped = result.left_behind.iter();
        instructions.extend(stopped.map(|vm| {
            Instruction::new(format!("Move {vm} to another host"), "It is powered off.")
        }));
    }

    instructions
}

/// The step that creates the new VMs, with a line for each of their hosts.
pub fn create_vms_instruction(
    answers: &Answers,
    new_vms: impl Iterator<Item = VmIndex>,
) -> Instruction {
    let (cluster, placement) = (&answers.cluster, answers.assumed_placement());
    let mut by_host: BTreeMap<HostIndex, Vec<String>> = BTreeMap::new();
    for vm in new_vms {
        if let Some(host) = cluster.vms[vm].unit.and_then(|unit| placement.host_of(unit)) {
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
