//! Charts the slowest drain of a host, with each VM in the lane of its destination.

use std::time::Duration;

use headroom_assess::migration::schedule::time_ranges::ScheduleRanges;
use headroom_assess::migration::schedule::{HostSchedule, Step};
use headroom_model::base::words::vms;
use headroom_model::units::duration;
use headroom_solver::cluster::{Cluster, HostIndex};

use super::super::migration::impact::GPU_DOWNTIME_SENTENCE;
use super::steps::{MAX_DRAWN_MOVES, is_shutdown, span};
use crate::chart::Drawing;
use crate::chart::bars::{Bars, Span};
use crate::chart::drawing::{self, Tone};

/// Draws a lane for each destination host, and one for the VMs that are shut down. `None` if no
/// host has VMs.
pub(super) fn slowest_drain_chart(
    cluster: &Cluster,
    drains: &[HostSchedule],
    ranges: &[ScheduleRanges],
) -> Option<Drawing> {
    let mut slowest: Option<(&HostSchedule, &ScheduleRanges)> = None;
    let candidates = drains.iter().zip(ranges);
    for drain in candidates.filter(|(drain, _)| !drain.schedule.steps.is_empty()) {
        if slowest.is_none_or(|slowest| drain.1.total.likely > slowest.1.total.likely) {
            slowest = Some(drain);
        }
    }
    let (drain, ranges) = slowest?;
    let name = cluster.host_label(*drain.wave.hosts.first()?);
    let steps = &drain.schedule.steps;
    let has_shutdowns = steps.iter().any(is_shutdown);
    let mut legend = vec![(Tone::Move, "VM migrating")];
    if has_shutdowns {
        legend.push((Tone::Bad, "VM shut down"));
    }
    let mut bars = Bars::new(drain.schedule.total);
    for host in cluster.hosts_in_service() {
        let spans = incoming_spans(cluster, steps, host);
        if !spans.is_empty() {
            let vm_count = steps.iter().filter(|step| moves_to(step, host)).count();
            bars.lane(&cluster.host_label(host), &vms(vm_count as u64), spans);
        }
    }
    if has_shutdowns {
        let shutdowns = steps.iter().filter(|step| is_shutdown(step));
        let shutdowns: Vec<Span> =
            shutdowns.map(|step| step_span(cluster, step, Tone::Bad)).collect();
        bars.lane("Shut down", &vms(shutdowns.len() as u64), shutdowns);
    }
    let longest = if steps.iter().any(|step| step.depends_on_gpu(cluster)) {
        GPU_DOWNTIME_SENTENCE.to_owned()
    } else {
        format!("The longest downtime is {}.", duration(ranges.longest().likely))
    };
    Some(Drawing {
        title: format!("Drain of {name}, by destination"),
        caption: format!(
            "{name} has the slowest drain, {} for {}. {longest}",
            duration(ranges.total.likely),
            vms(steps.len() as u64),
        ),
        rows: bars.rows,
        legend: drawing::legend(legend),
    })
}

fn moves_to(step: &Step, host: HostIndex) -> bool {
    !is_shutdown(step) && step.to == host
}

/// A bar for each move to a host, or one bar for all if there are too many.
fn incoming_spans(cluster: &Cluster, steps: &[Step], host: HostIndex) -> Vec<Span> {
    let incoming: Vec<&Step> = steps.iter().filter(|step| moves_to(step, host)).collect();
    if steps.len() <= MAX_DRAWN_MOVES {
        let moves = incoming.iter();
        return moves.map(|step| step_span(cluster, step, Tone::Move)).collect();
    }
    let start = incoming.iter().map(|step| step.start).min();
    let end = incoming.iter().map(|step| step.end).max();
    let interval = start.zip(end);
    let combined = interval.map(|(start, end): (Duration, Duration)| {
        span(start, end, Tone::Move, &vms(incoming.len() as u64))
    });
    combined.into_iter().collect()
}

fn step_span(cluster: &Cluster, step: &Step, tone: Tone) -> Span {
    span(step.start, step.end, tone, &cluster.vm_name(step.vm))
}
