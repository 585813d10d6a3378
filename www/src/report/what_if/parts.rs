//! The headline, the numbered steps and the memory chart of a what-if.

use headroom::advice::moves::{Move, MoveMethod, move_times};
use headroom::assess::Answers;
use headroom::base::Status;
use headroom::base::words::list;
use headroom::cluster::{Cluster, VmIndex};
use headroom::migration::migration_times;
use headroom::report::migration::rounded_time;
use headroom::report::words::unit_name;
use headroom::what_if::{Steps, WhatIf};
use headroom_text::report::what_if::conditions;
use serde::{Deserialize, Serialize};

use crate::report::change::ChangeLine;
use crate::report::load::{Arrival, LoadChart, Loads, PlacementChanges};

/// The maximum number of hosts in the chart.
const MAX_BARS: usize = 12;

/// The answer in one line, and its reason.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Headline {
    pub tone: Status,
    /// The first words, which have the color of the tone.
    pub lead: String,
    /// The remainder of the line after `lead`.
    pub rest: String,
    pub reason: String,
}

impl Headline {
    pub(super) fn new(tone: Status, lead: &str, rest: &str, reason: &str) -> Headline {
        Headline {
            tone,
            lead: lead.to_owned(),
            rest: rest.to_owned(),
            reason: reason.to_owned(),
        }
    }
}

/// A step for the administrator to perform.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Instruction {
    pub title: String,
    /// A precaution or consequence to read first.
    pub note: String,
    /// The hosts or VMs that it concerns.
    pub lines: Vec<ChangeLine>,
    /// The estimated duration.
    pub time: Option<String>,
}

impl Instruction {
    pub(super) fn new(title: String, note: &str) -> Instruction {
        Instruction {
            title,
            note: note.to_owned(),
            ..Instruction::default()
        }
    }

    pub(super) fn from_move(cluster: &Cluster, step: &Move) -> Instruction {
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
            MoveMethod::Live => (
                format!("Live migrate the VM “{vm}” from {from} to {to}"),
                downtime,
            ),
            MoveMethod::Quick => (
                format!("Suspend {vm} on {from} and resume on {to}"),
                downtime,
            ),
            MoveMethod::Restart | MoveMethod::Unknown => (
                format!("Shut down {vm} on {from} and start on {to}"),
                downtime,
            ),
        };
        Instruction {
            time: step.time.total.map(rounded_time),
            ..Instruction::new(title, &note)
        }
    }
}

/// Returns the moves, with a time filled in for starting each VM that HA would leave down.
pub(super) fn timed_moves(steps: &Steps) -> Vec<Move> {
    let times = move_times(&steps.answers.cluster, &migration_times(&steps.plan));
    let mut moves = steps.moves.steps.clone();
    for step in &mut moves {
        if [step.time.way, times[step.unit].way] == [MoveMethod::Start; 2] {
            step.time = times[step.unit];
        }
    }
    moves
}

/// The moves and starts of a what-if, in their order.
pub(super) fn move_instructions(result: &WhatIf) -> Vec<Instruction> {
    let Some(steps) = &result.steps else {
        return Vec::new();
    };
    timed_moves(steps)
        .iter()
        .map(|step| Instruction::from_move(&steps.answers.cluster, step))
        .collect()
}

/// The conditions of the change, as a clause that follows "if you". `None` if there are none.
pub(super) fn requirements(result: &WhatIf) -> Option<String> {
    Some(list(conditions(result), usize::MAX)).filter(|clause| !clause.is_empty())
}

/// The note for a result that does not start from the real placement.
pub(super) fn assumed_placement_note(result: &WhatIf) -> Option<String> {
    let text = "This assumes that VMs are spread evenly. Enter or import the host of each VM to get steps for your cluster.";
    (!result.is_placement_known()).then(|| text.to_owned())
}

/// The memory of each host, with some VMs highlighted.
pub(super) fn memory_chart(
    answers: &Answers,
    highlighted: impl Iterator<Item = VmIndex>,
    arrival: Arrival,
) -> LoadChart {
    let (cluster, placement) = (&answers.cluster, answers.assumed_placement());
    let moves = highlighted
        .filter_map(|vm| Some((vm, placement.host_of(cluster.vms.get(vm.position())?.unit?))));
    let changes = PlacementChanges {
        moves: moves.collect(),
        arrival,
        ..PlacementChanges::default()
    };
    let loads = Loads::with_changes(cluster, placement, changes);
    let mut chart = loads.chart(loads.scale());
    chart.keep_most_relevant(MAX_BARS);
    chart
}
