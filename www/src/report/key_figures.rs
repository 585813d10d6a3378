//! The values on the overview's cards for failover capacity, migration downtime and placement.

use std::time::Duration;

use headroom::Memory;
use headroom::assess::{Answers, Basis};
use headroom::base::words::{counted, vms};
use headroom::migration::VmTimes;
use headroom::model::Plan;
use headroom::placement::Answer;
use headroom::report::FailureModel;
use headroom::report::migration::rounded_time;
use headroom::report::utilization::Utilization;
use headroom::units::count;
use headroom_analysis::analysis::{Analysis, PlacementGoal, Unchanged};
use headroom_text::report::proposal::ProposalText;
use serde::{Deserialize, Serialize};

/// The text of one card: a prominent value, the words that follow it, and a caption.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyFigure {
    pub value: String,
    pub unit: String,
    pub caption: String,
}

impl KeyFigure {
    fn new(value: impl Into<String>, unit: &str, caption: impl Into<String>) -> KeyFigure {
        KeyFigure {
            value: value.into(),
            unit: unit.to_owned(),
            caption: caption.into(),
        }
    }
}

/// The key figures that are calculated with the verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyFigures {
    pub capacity: KeyFigure,
    pub downtime: KeyFigure,
    /// The percentage of memory in use after the target failures, if a host remains.
    pub utilization: Option<u64>,
    /// The longest downtime of a VM that restarts.
    pub longest_outage: Option<String>,
    /// The duration of the slowest live migration.
    pub longest_migration: Option<String>,
    /// `None` if the card depends on the search for the fewest moves. See [`moves_card`].
    pub placement: Option<KeyFigure>,
}

impl KeyFigures {
    pub(super) fn new(plan: &Plan, answers: &Answers) -> KeyFigures {
        KeyFigures {
            capacity: capacity_card(answers),
            downtime: downtime_card(plan, &answers.migration),
            utilization: Utilization::new(&answers.cluster).percent(),
            longest_outage: longest_time(plan, &answers.migration, outage_time),
            longest_migration: longest_time(plan, &answers.migration, |vm| {
                Some(vm.live?.times()?.total)
            }),
            placement: match (&answers.planned, answers.basis) {
                (Answer::Impossible(_), _) => Some(no_placement_card()),
                (Answer::Placed(_), Basis::Planned | Basis::Completed(_)) => {
                    Some(assumed_placement_card(answers))
                }
                _ => None,
            },
        }
    }
}

fn capacity_card(answers: &Answers) -> KeyFigure {
    let cluster = &answers.cluster;
    let usage = Utilization::new(cluster);
    let Some(percent) = usage.percent() else {
        return KeyFigure::new("No host", "would remain", "The target includes every host.");
    };
    let gib = Memory::from_gib(1).kib();
    let needed = count(usage.needed_kib.unsigned_abs().div_ceil(gib));
    let available = count(usage.available_kib.unsigned_abs() / gib);
    let reserve = FailureModel::from_cluster(cluster).counted(u64::from(cluster.failures));
    let caption = format!("{needed} of {available} GiB, with {reserve} in reserve.");
    let unit = format!("of N+{} memory is in use", cluster.failures);
    KeyFigure::new(format!("{percent}%"), &unit, caption)
}

fn outage_time(vm: &VmTimes) -> Option<Duration> {
    Some(vm.unplanned.as_ref().ok()?.total())
}

/// The formatted maximum of `time` over all nonempty VM groups.
fn longest_time(
    plan: &Plan,
    times: &[VmTimes],
    time: fn(&VmTimes) -> Option<Duration>,
) -> Option<String> {
    let groups = plan
        .vms
        .iter()
        .zip(times)
        .filter(|(group, _)| group.count > 0);
    groups
        .filter_map(|(_, vm)| time(vm))
        .max()
        .map(rounded_time)
}

/// The longest downtimes of any VM.
fn downtime_card(plan: &Plan, times: &[VmTimes]) -> KeyFigure {
    let live = longest_time(plan, times, |vm| Some(vm.live?.times()?.downtime));
    let quick = longest_time(plan, times, |vm| Some(vm.quick.as_ref().ok()?.downtime()));
    let mut caption = longest_time(plan, times, outage_time).map_or_else(String::new, |time| {
        format!("About {time} after a host failure. ")
    });
    let mut groups = plan.vms.iter().zip(times);
    let has_nonconverging = groups
        .any(|(group, vm)| group.count > 0 && vm.live.is_some_and(|live| live.times().is_none()));
    caption += if has_nonconverging {
        "Some live migrations do not finish."
    } else {
        "Estimates for the slowest VM."
    };
    match (live, quick) {
        (Some(time), _) => KeyFigure::new(time, "in a live migration", caption),
        (None, Some(time)) => KeyFigure::new(time, "in a quick migration", caption),
        (None, None) => KeyFigure::new("No VM", "can migrate", caption),
    }
}

fn no_placement_card() -> KeyFigure {
    KeyFigure::new("No safe placement", "", "Moving VMs is not enough.")
}

fn assumed_placement_card(answers: &Answers) -> KeyFigure {
    let placed = match answers.basis {
        Basis::Completed(number) => u64::from(number),
        _ => answers.cluster.vms.len() as u64,
    };
    let caption = "The status assumes an even spread. Enter the current hosts to check yours.";
    KeyFigure::new(vms(placed), "placed by Headroom", caption)
}

/// Builds the placement card from the search for the fewest moves.
pub fn moves_card(analysis: &Analysis) -> Option<KeyFigure> {
    let caption = ProposalText::new(analysis, PlacementGoal::Fewest)?.explanation;
    Some(match analysis.placement_change(PlacementGoal::Fewest)? {
        Ok(change) => {
            let moves = change.route().map_or(0, |route| route.moves.steps.len());
            let unit = if change.answers().placement_passes() {
                "until all VMs can fail over"
            } else {
                "and another fix"
            };
            KeyFigure::new(counted(moves as u64, "move", "moves"), unit, caption)
        }
        Err(Unchanged::NotNeeded) => {
            KeyFigure::new("0 moves", "needed", "The VMs can stay where they run now.")
        }
        Err(Unchanged::Impossible) => no_placement_card(),
        Err(_) => KeyFigure::new(
            "Not found",
            "",
            "The search found no moves that meet the target.",
        ),
    })
}
