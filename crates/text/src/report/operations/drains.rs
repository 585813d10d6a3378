//! Tables of the drain time of each host, and of the VMs with the longest downtime.

use std::cmp::Reverse;
use std::time::Duration;

use headroom_assess::migration::schedule::time_ranges::ScheduleRanges;
use headroom_assess::migration::schedule::{HostSchedule, Lane, MoveKind, RollingUpdate, Wave};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::list;
use headroom_model::settings::ranges::Range;
use headroom_model::units::count;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};

use super::super::blocks::{Cell, Row, Table};
use super::super::migration::impact::GPU_DOWNTIME_LABEL;
use super::super::migration::time_cell;
use super::safety::tolerance_cell;
use super::steps::{is_shutdown, method_label};

/// The caption of the table with each host's own drain.
pub const SINGLE_DRAINS: &str = "Draining a single host";

/// The caption of the table with the most affected VMs.
pub const LONGEST_DOWNTIMES: &str = "VMs with the longest downtime in the maintenance window";

/// Maximum number of VMs that are listed.
const MAX_VMS: usize = 10;

/// Names the host that takes longest, and omits a drain or refill that moves no VM.
/// `format` formats a time.
pub fn slowest_host(
    lanes: &[Lane],
    host_label: impl Fn(HostIndex) -> String,
    format: fn(Duration) -> String,
) -> String {
    let slowest = lanes.iter().rev().max_by_key(|lane| lane.refilled.saturating_sub(lane.start));
    slowest.map_or(String::new(), |lane| {
        let mut phases = Vec::new();
        for (start, end, verb) in [
            (lane.start, lane.empty, "drain"),
            (lane.empty, lane.patched, "patch"),
            (lane.patched, lane.refilled, "refill"),
        ] {
            if end > start || verb == "patch" {
                phases.push(format!("{} to {verb}", format(end.saturating_sub(start))));
            }
        }
        format!("{} takes longest, with {}.", host_label(lane.host), list(phases, usize::MAX))
    })
}

/// Tabulates the drain of each host while all others are in service. `ranges` is parallel to
/// `drains`.
pub(super) fn drain_table(
    cluster: &Cluster,
    drains: &[HostSchedule],
    ranges: &[ScheduleRanges],
) -> Table {
    let rows = drains.iter().zip(ranges).map(|(drain, ranges)| {
        let steps = &drain.schedule.steps;
        let count_steps = |predicate: fn(MoveKind) -> bool| {
            let matching = steps.iter().filter(|step| predicate(step.way));
            count(matching.count() as u64)
        };
        let host = drain.wave.hosts.first();
        let name = host.map_or(String::new(), |host: &HostIndex| cluster.host_label(*host));
        Row::from(vec![
            Cell::from(name),
            if !steps.is_empty() && steps.iter().all(is_shutdown) {
                Cell::from("no VM can move")
            } else {
                time_cell(&ranges.total)
            },
            Cell::from(count(drain.schedule.at_once.into())),
            Cell::from(count_steps(|method| method == MoveKind::Live)),
            Cell::from(count_steps(|method| matches!(method, MoveKind::Quick(_)))),
            Cell::from(count_steps(|method| matches!(method, MoveKind::ShutDown(_)))),
            // A VM that is shut down waits for its host, and the length of the maintenance is
            // unknown.
            if steps.iter().any(is_shutdown) {
                Cell::from("until the host is back")
            } else if drain.schedule.depends_on_gpu(cluster) {
                Cell::from(GPU_DOWNTIME_LABEL)
            } else {
                time_cell(&ranges.longest())
            },
            tolerance_cell(cluster, &drain.wave),
        ])
    });
    Table::new(
        SINGLE_DRAINS,
        [
            "Host",
            "Time",
            "Concurrent",
            "Live",
            "Saved",
            "Shut down",
            "Longest downtime",
            "Failures tolerated",
        ],
        rows,
    )
}

/// The VMs with the longest downtime, including those that are down only in the worst case.
pub(super) fn longest_downtime_table(
    cluster: &Cluster,
    update: &RollingUpdate,
    ranges: &ScheduleRanges,
) -> Table {
    let cluster_stops = update.waves.iter().any(Wave::stops);
    let has_downtime =
        |range: &Range| !range.likely.is_zero() || range.high.is_none_or(|high| !high.is_zero());
    let downtimes = ranges.downtime.iter().enumerate();
    let mut ranked: Vec<(usize, &Range)> =
        downtimes.filter(|(_, range)| has_downtime(range)).collect();
    sort_by_key(&mut ranked, |(_, range)| Reverse(range.likely));
    ranked.truncate(MAX_VMS);
    let rows = ranked.into_iter().map(|(vm, range)| {
        let mut steps = update.schedule.steps.iter();
        let first_step = steps.find(|step| step.vm.position() == vm);
        let method = match first_step {
            Some(step) if !cluster_stops || is_shutdown(step) => method_label(cluster, step),
            _ => "the cluster stops",
        };
        let has_gpu = first_step.is_some_and(|step| step.depends_on_gpu(cluster));
        Row::from(vec![
            Cell::from(cluster.vm_name(VmIndex(vm as u32))),
            if has_gpu { Cell::from(GPU_DOWNTIME_LABEL) } else { time_cell(range) },
            Cell::from(method),
        ])
    });
    Table::new(LONGEST_DOWNTIMES, ["VM", "Downtime", "Method"], rows)
}
