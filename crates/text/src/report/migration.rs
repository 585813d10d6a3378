//! Summarizes migration times and formats their ranges.
//!
//! [`times`] has the table for each VM, and [`downtime_chart`] plots the same values.
//!
//! A slice of `VmTimes` has one entry for each group of `plan.vms`, in the same order. A *quick*
//! migration saves and restores the VM, and a *bound* VM cannot leave its host. Each `*_note` is
//! empty or starts with a space, so that it can be appended.

pub mod answer;
mod cautions;
mod chart;
pub mod effects;
pub mod estimate;
pub mod evidence;
pub mod impact;
pub mod learned;
pub mod limit;
pub mod link_speeds;
pub mod measure;
pub mod memory_share;
mod pause;
pub(super) mod rounded;
pub mod times;

use headroom_analysis::analysis::migration_answer::MigrationAnswer;
use headroom_analysis::analysis::{Analysis, FullestDrain};
use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule;
use headroom_migration::ranges::Range;
use headroom_migration::{Environment, Outcome, VmInputs, VmTimes};
use headroom_model::base::words::vms;
use headroom_model::model::{Plan, Workload, WorkloadProfile};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::local_disks::disk_data;
use headroom_model::units::{BitRate, count, duration};

use crate::chart::Drawing;
use crate::chart::curves::Curves;
use crate::chart::drawing::{Tone, legend};
use crate::report::blocks::Cell;

pub use chart::downtime_chart;
pub use headroom_analysis::analysis::migration_answer::slowest;
pub use rounded::{range_ends, time as rounded_time};

/// Summarizes the migration times of all VMs, with their ranges.
pub fn takeaway(plan: &Plan, times: &[VmTimes]) -> String {
    let mut lines = answer::lines_with_ranges(plan, &MigrationAnswer::new(plan, times));
    // Most inventories omit the link speed, and the user was never prompted for it.
    if let Some(link) = answer::assumed_link(plan).filter(|_| plan.is_imported()) {
        lines.push(format!("This assumes {link}."));
    }
    lines.join(" ") + &disk_copy_note(plan, &Environment::from_plan(plan))
}

/// States for how many VMs the times include a disk copy, and for how many its size is assumed.
fn disk_copy_note(plan: &Plan, environment: &Environment) -> String {
    let (mut copied, mut assumed) = (0, 0);
    for group in plan.vms.iter().filter(|group| !group.is_bound()) {
        let vm = VmInputs::from_group(group, plan.platform);
        if environment.disk_copy(&vm, 1).is_some() {
            copied += u64::from(group.count);
        }
        if vm.disks.are_local && disk_data(group).is_default() {
            assumed += u64::from(group.count);
        }
    }
    let mut text = String::new();
    if copied > 0 {
        text += &format!(" The times include a disk copy for {}.", vms(copied));
    }
    if assumed > 0 {
        text += &format!(" The disk size is assumed for {}.", vms(assumed));
    }
    text
}

/// A time with its range, such as `14 s (range 9–25 s)`.
pub fn with_range(range: &Range) -> String {
    rounded::with_range(range)
}

/// A table cell with the likely time and its range.
pub fn time_cell(range: &Range) -> Cell {
    rounded::cell(range)
}

/// The ends of a range, such as `9 s–25 s`.
pub fn between(range: &Range) -> String {
    let high = range.high.map_or("never ends".to_owned(), duration);
    format!("{}–{high}", duration(range.low))
}

/// A short table label for the outcome of a live migration.
pub fn outcome(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Converged(_) => "converges",
        Outcome::Slowed { .. } => "guest throttled",
        Outcome::Forced { .. } => "forced stop",
        Outcome::PostCopy { .. } => "post-copy",
        Outcome::DoesNotConverge(_) => "does not converge",
    }
}

/// The profile of most VMs, with its typical values.
pub fn typical_workload(plan: &Plan) -> Workload {
    let mut vms_by_profile: Vec<(WorkloadProfile, u64)> = Vec::new();
    for group in &plan.vms {
        let profile = group.workload.profile;
        match vms_by_profile.iter_mut().find(|(other, _)| *other == profile) {
            Some((_, number)) => *number += u64::from(group.count),
            None => vms_by_profile.push((profile, group.count.into())),
        }
    }
    let most_common = vms_by_profile.into_iter().max_by_key(|(_, number)| *number);
    Workload {
        profile: most_common.map_or_else(WorkloadProfile::default, |(profile, _)| profile),
        ..Workload::default()
    }
}

/// Describes the drain of the host with the most VM memory.
pub(crate) fn describe_fullest_drain(analysis: &Analysis) -> String {
    let (Some(Assessment { cluster, .. }), Some(FullestDrain { host, drain, ranges, .. })) =
        (analysis.overview().map(|overview| overview.assessment()), analysis.fullest_drain())
    else {
        return "No host runs a VM.".to_owned();
    };
    let steps = &drain.schedule.steps;
    let immovable =
        steps.iter().filter(|step| matches!(step.way, schedule::MoveKind::ShutDown(_))).count()
            as u64;
    let moved = steps.len() as u64 - immovable;
    let name = cluster.host_label(*host);
    match (moved, ranges) {
        (0, _) | (_, None) => format!("None of the VMs on {name}, the fullest host, can move."),
        (_, Some(ranges)) => {
            let concurrency = match drain.schedule.at_once {
                1 => "one at a time".to_owned(),
                number => format!("{} at a time", count(number.into())),
            };
            let ending = match immovable {
                0 => ".".to_owned(),
                immovable => format!(". {} cannot move.", vms(immovable)),
            };
            format!(
                "Draining {name}, the fullest host, takes {} for {}, {concurrency}{ending}",
                with_range(&ranges.total),
                vms(moved),
            )
        }
    }
}

/// The chart of live migrations of a workload.
pub fn drawing(curves: &Curves, workload: Workload) -> Drawing {
    Drawing {
        title: "Live migration".to_owned(),
        caption: curves_takeaway(curves, workload),
        rows: curves.rows.clone(),
        legend: legend([
            (Tone::Own, "the plan's link speed"),
            (Tone::Line, "other link speeds"),
            (Tone::Point, "the plan's VMs"),
        ]),
    }
}

/// Summarizes the curves.
pub(crate) fn curves_takeaway(curves: &Curves, workload: Workload) -> String {
    let workload = workload.profile.word().phrase;
    // The fastest link on which some VM does not converge, with the smallest such VM.
    let fastest_diverging = curves
        .points
        .iter()
        .filter(|point| !point.live.is_some_and(|live| live.converges()))
        .min_by_key(|point| (std::cmp::Reverse(point.link_speed), point.memory));
    let takeaway = match fastest_diverging {
        None => format!(
            "With the “{workload}” workload, VMs of every size converge on links of 1 Gbit/s or faster."
        ),
        Some(point) => format!(
            "With the “{workload}” workload, VMs of {} or more do not converge unaided on {} links.",
            point.memory, point.link_speed
        ),
    };
    match saturation_speed(curves) {
        Some(speed) => format!(
            "{takeaway} Links faster than {speed} do not help, because the connections of a migration \
             limit its throughput."
        ),
        None => takeaway,
    }
}

/// The lowest link speed that is as fast as the highest for every migration. `None` if there is no
/// such lower speed.
fn saturation_speed(curves: &Curves) -> Option<BitRate> {
    let outcomes_at = |speed: &BitRate| {
        let points = curves.points.iter();
        let at_speed = points.filter(|point| point.link_speed == *speed);
        at_speed.map(|point| point.live).collect::<Vec<_>>()
    };
    let (fastest, slower) = curves.speeds.split_last()?;
    let fastest_outcomes = outcomes_at(fastest);
    slower.iter().copied().find(|speed| outcomes_at(speed) == fastest_outcomes)
}
