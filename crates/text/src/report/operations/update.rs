//! Describes host drains and the rolling update of all hosts in a maintenance window.
//!
//! The update proceeds in *waves*, which are sets of hosts that are in maintenance together. Each
//! host is drained, patched, and then *refilled* with its VMs. A *lane* is the timeline of one
//! host.
//!
//! A lane's `start`, `empty` (drained), `patched` and `refilled` are times since the update began.
//! A step with `back` returns a VM to its host. `at_once` is the number of concurrent migrations
//! per host, and `hosts_at_once` the maximum size of a wave.

use std::collections::BTreeSet;

use headroom_analysis::analysis::{Analysis, Maintenance};
use headroom_assess::migration::schedule::time_ranges::{self, ScheduleRanges};
use headroom_assess::migration::schedule::{
    Lane, RollingUpdate, Schedule, ServiceOutage, ShutdownReason, StuckDrain, Wave, WaveObstacle,
    explain,
};
use headroom_assess::migration::schedule::{MoveKind, QuickReason};
use headroom_model::base::sorting::{inserted, set_of};
use headroom_model::base::words::{are, counted, list, vms};
use headroom_model::model::Plan;
use headroom_model::settings::processors::{
    CpuCompatibility, compatibility_mode, cpu_compatibility, first_vendor_mismatch, processors,
};
use headroom_model::settings::ranges::{Range, UncertainInput};
use headroom_model::units::{Memory, count, duration, excerpt};
use headroom_solver::cluster::{Cluster, VmIndex};

use super::super::blocks::{Block, Cell, Details, Row, Table, TextSection};
use super::super::migration::impact::GPU_DOWNTIME_LABEL;
use super::super::migration::{effects, time_cell, with_range};
use super::super::reason::refutation_reason;
use super::drains::{drain_table, longest_downtime_table, slowest_host};
use super::safety::{safety_summary, shortfall, wave_concern};
use super::steps::{MAX_DRAWN_MOVES, clock, is_shutdown, method_label, span};
use super::tolerance::{WaveTolerance, wave_tolerances};
use super::{derivation, drain_chart, ranges, window};
use crate::chart::Drawing;
use crate::chart::bars::{Bars, Span};
use crate::chart::drawing::{self, Tone};
use crate::report::advice::method_note;
use crate::report::migration::answer::slowest_move;
use crate::report::words::{unit_name, vm_name};

/// Maximum number of moves that are listed. The exported report has all of them.
const MAX_LISTED_MOVES: usize = 300;

/// The column headers of [`rows`].
pub const COLUMNS: [&str; 9] =
    ["Wave", "VM", "From", "To", "How", "Starts", "Ends", "Downtime", "Sent"];

/// Describes the drain of each host and the schedule that patches all hosts.
/// `None` if the plan has errors.
pub fn describe_maintenance_window(analysis: &Analysis) -> Option<TextSection> {
    let text = rolling_update(analysis)?;
    let sentences =
        text.window.into_iter().chain([text.duration]).chain(text.findings).chain(text.options);
    Some(TextSection {
        headline: sentences.collect::<Vec<_>>().join(" "),
        blocks: [Block::Picture(text.timeline)].into_iter().chain(text.details).collect(),
    })
}

/// The parts of [`describe_maintenance_window`].
pub struct RollingUpdateText {
    /// Whether the update fits the plan's window, if there is one.
    pub window: Option<String>,
    /// How long the update takes.
    pub duration: String,
    /// The interruptions that the update causes, and the failures that are tolerated during it.
    pub findings: Vec<String>,
    /// Ways to shorten the update, or to make it fit the window.
    pub options: Vec<String>,
    /// The chart of all hosts.
    pub timeline: Drawing,
    /// Tables and notes.
    pub details: Vec<Block>,
}

/// Describes the rolling update in named parts.
pub fn rolling_update(analysis: &Analysis) -> Option<RollingUpdateText> {
    let (plan, cluster) = (analysis.plan(), &analysis.overview()?.assessment().cluster);
    let update = analysis.rolling_update()?;
    let maintenance @ Maintenance {
        ranges: update_ranges,
        main_uncertainty,
        drains,
        drain_ranges,
        other_failure,
        service_outages,
        ..
    } = analysis.maintenance()?;
    let (tolerances, tolerance_note) = wave_tolerances(cluster, update, other_failure.as_ref());
    let mut blocks = Vec::new();
    let drain_times = time_ranges::drain_times(update, update_ranges, (drains, drain_ranges));
    blocks.push(Block::Table(schedule_table(cluster, update, &drain_times, &tolerances)));

    blocks.push(Block::Table(drain_table(cluster, drains, drain_ranges)));
    blocks.extend(
        drain_chart::slowest_drain_chart(cluster, drains, drain_ranges).map(Block::Picture),
    );
    let downtime_table = longest_downtime_table(cluster, update, update_ranges);
    if !downtime_table.rows.is_empty() {
        blocks.push(Block::Table(downtime_table));
    }
    blocks.push(Block::details(
        "Effect of concurrent migrations",
        vec![Block::Table(concurrency_table(update))],
    ));
    blocks.push(Block::Details(derivation(
        "Calculation of the maintenance window",
        &explain(plan, update),
    )));
    blocks.push(ranges::update_inputs(plan));
    blocks.extend(method_change_notes(cluster, update_ranges).map(Block::Note));
    if update
        .schedule
        .steps
        .iter()
        .any(|step| step.way == MoveKind::Quick(QuickReason::LowPriority))
    {
        let note = "The drain saves VMs of low priority. To keep them running, migrate them live \
                    first, as a what-if for the drain does.";
        blocks.push(Block::Note(note.to_owned()));
    }
    blocks.extend(mixed_cpu_note(plan).map(Block::Note));
    let live = update.schedule.steps.iter().filter(|step| step.way == MoveKind::Live);
    if let Some(text) = slowest_move(plan, live.map(|step| cluster.vms[step.vm].group).collect()) {
        let summary = "Slowest migration".to_owned();
        blocks.push(Block::Details(Details { summary, blocks: vec![Block::Note(text)] }));
    }
    let outages = service_outages.iter();
    blocks.extend(outages.map(|outage| Block::Note(service_outage_note(plan, cluster, outage))));
    blocks.extend(notes(cluster, update).into_iter().map(Block::Note));
    let stuck = analysis.stuck_without_return();
    blocks.extend(stuck.map(|stuck| Block::Note(deferred_return_warning(cluster, stuck))));
    blocks.extend(tolerance_note.map(Block::Note));
    if !update.schedule.steps.is_empty() {
        blocks.push(Block::details("All moves", move_blocks(cluster, &update.schedule)));
    }
    blocks.push(method_note(assumptions(update, *main_uncertainty)));
    let findings = [
        window::slow_wave(cluster, maintenance),
        window::assumed_placement(analysis),
        shutdown_sentence(&update.schedule),
        window::preparations(cluster, update),
        window::single_moves(cluster, update),
        window::reboots(cluster, update),
        maintenance.preparation.as_ref().map(|moves| window::preparation(cluster, moves)),
        (!update.waves.is_empty()).then(|| safety_summary(cluster, update)),
        window::required_destinations(update),
        update.waves.iter().find_map(|wave| wave_concern(cluster, wave)),
        effects::update_warning(analysis),
        stopped_services(plan, service_outages),
    ];
    Some(RollingUpdateText {
        window: maintenance.window.map(window::fit_sentence),
        duration: total_time(update, update_ranges),
        findings: findings.into_iter().flatten().collect(),
        options: window::options(maintenance),
        timeline: timeline_chart(cluster, update, &tolerances),
        details: blocks,
    })
}

fn total_time(update: &RollingUpdate, ranges: &ScheduleRanges) -> String {
    let host_count = update.schedule.lanes.len() as u64;
    let waves = match (update.waves.len(), update.hosts_at_once) {
        (_, 1) => "one at a time".to_owned(),
        (waves, wave_size) => format!(
            "in {} of at most {}",
            counted(waves as u64, "wave", "waves"),
            counted(wave_size.into(), "host", "hosts")
        ),
    };
    format!(
        "Patching {} {waves} takes {}.",
        counted(host_count, "host", "hosts"),
        with_range(&ranges.total),
    )
}

/// The assumptions of the schedule, and its largest uncertainty.
fn assumptions(update: &RollingUpdate, uncertainty: Option<UncertainInput>) -> String {
    let concurrent = counted(update.schedule.at_once.into(), "migration", "migrations");
    let uncertainty = uncertainty.map_or(String::new(), |input| {
        format!(" The largest uncertainty is the {}.", input.phrase())
    });
    format!(
        "Each host runs {concurrent} at a time. Concurrent migrations share the links of both hosts, \
         and each is assumed to get its smallest share. A host is patched as soon as it is drained. \
         The next wave starts when all VMs have returned. The failure tolerance of a wave also \
         applies while its hosts are drained and refilled.{uncertainty}"
    )
}

/// States how many VMs are shut down while their host is patched. `None` if there are none.
pub(in crate::report) fn shutdown_sentence(schedule: &Schedule) -> Option<String> {
    let steps = schedule.steps.iter().filter(|step| is_shutdown(step));
    let down: BTreeSet<VmIndex> = inserted(steps.map(|step| step.vm));
    match down.len() as u64 {
        0 => None,
        vm_count => Some(format!("{} {} shut down.", vms(vm_count), are(vm_count))),
    }
}

/// The finding that names the services that the schedule interrupts, if any.
fn stopped_services(plan: &Plan, outages: &[ServiceOutage]) -> Option<String> {
    let names = outages.iter().map(|outage| service_name(plan, outage));
    match outages.len() {
        0 => None,
        1 => Some(format!("The update interrupts service {}.", list(names, 4))),
        _ => Some(format!("The update interrupts services {}.", list(names, 4))),
    }
}

fn service_outage_note(plan: &Plan, cluster: &Cluster, outage: &ServiceOutage) -> String {
    let hosts = outage.hosts.iter().map(|host| cluster.host_label(*host));
    let nodes = outage.vms.iter().map(|vm| vm_name(cluster, *vm));
    format!(
        "Service {} is interrupted when {} {} patched, because {} cannot migrate live. A different order of hosts \
         does not avoid this.",
        service_name(plan, outage),
        list(hosts, 4),
        are(outage.hosts.len() as u64),
        list(nodes, 4)
    )
}

fn service_name(plan: &Plan, outage: &ServiceOutage) -> String {
    format!("“{}”", excerpt(&plan.services[outage.service].name))
}

/// The condition for live migration between different CPUs, which the schedule assumes. `None` if
/// the CPUs are compatible.
fn mixed_cpu_note(plan: &Plan) -> Option<String> {
    let mode = compatibility_mode(plan.platform);
    let condition = match cpu_compatibility(plan) {
        CpuCompatibility::Yes => return None,
        CpuCompatibility::IfCompatible => format!(
            "A VM goes to another generation only if no equal CPU can take it. It then needs {mode}, \
             which the plan does not specify"
        ),
        CpuCompatibility::No if first_vendor_mismatch(plan).is_some() => {
            "Running VMs cannot migrate between vendors. A VM that fits on no compatible host is shut down \
             while its host is patched"
                .to_owned()
        }
        CpuCompatibility::No => {
            format!("A VM without {mode} goes to another generation only if no equal CPU can take it")
        }
    };
    let processors = list(processors(plan), 3);
    Some(format!("The hosts have different CPUs ({processors}). {condition}."))
}

/// Names the VMs whose migration method differs at either end of the range.
fn method_change_notes(cluster: &Cluster, ranges: &ScheduleRanges) -> impl Iterator<Item = String> {
    let names = |vms: &[VmIndex]| {
        let names = vms.iter().map(|vm| vm_name(cluster, *vm));
        list(names, 4)
    };
    let (worst_case, best_case) = (&ranges.fall_back, &ranges.live_at_best);
    let worst_case = (!worst_case.is_empty()).then(|| {
        format!(
            "In the worst case, live migration does not converge for {} ({}). The upper end of \
             each range includes the platform's fallback, which is to save and restore the VM or \
             to shut it down.",
            vms(worst_case.len() as u64),
            names(worst_case)
        )
    });
    let best_case = (!best_case.is_empty()).then(|| {
        format!(
            "Live migration can also work for {} ({}) under favorable conditions. The lower end \
             of each range assumes that it does.",
            vms(best_case.len() as u64),
            names(best_case)
        )
    });
    worst_case.into_iter().chain(best_case)
}

/// Charts the tolerated failures over time, and the drain, patch and refill of each host.
fn timeline_chart(
    cluster: &Cluster,
    update: &RollingUpdate,
    tolerances: &[WaveTolerance],
) -> Drawing {
    let schedule = &update.schedule;
    let mut bars = Bars::new(schedule.total);
    for tolerance in tolerances {
        bars.lane(&tolerance.name, "", tolerance.spans(schedule));
    }
    let draws_each_step = schedule.steps.len() <= MAX_DRAWN_MOVES;
    for lane in &schedule.lanes {
        let spans =
            if draws_each_step { step_spans(cluster, schedule, lane) } else { phase_spans(lane) };
        let name = cluster.host_label(lane.host);
        let total = lane.refilled.saturating_sub(lane.start);
        bars.lane(&name, &duration(total), spans);
    }
    let is_used = |(tone, _): &(Tone, &str)| {
        let mut marks = bars.rows.iter().flat_map(|row| &row.marks);
        marks.any(|mark| mark.tone == *tone)
    };
    let legend = [
        (Tone::Good, "target is met"),
        (Tone::Strict, "fewer failures tolerated"),
        (Tone::Open, "unconfirmed"),
        (Tone::Move, "VMs migrate"),
        (Tone::Work, "patching"),
        (Tone::Bad, "no failure tolerated, or VM shut down"),
    ];
    Drawing {
        title: "Maintenance timeline".to_owned(),
        caption: slowest_host(&schedule.lanes, |host| cluster.host_label(host), duration),
        legend: drawing::legend(legend.into_iter().filter(is_used)),
        rows: bars.rows,
    }
}

/// One bar for each phase of a host's maintenance.
fn phase_spans(lane: &Lane) -> Vec<Span> {
    let phases = [
        span(lane.start, lane.empty, Tone::Move, "draining"),
        span(lane.empty, lane.patched, Tone::Work, "patching"),
        span(lane.patched, lane.refilled, Tone::Move, "refilling"),
    ];
    let has_duration = |span: &Span| span.from < span.to;
    phases.into_iter().filter(has_duration).collect()
}

/// A bar for the patch of a host, and one for each VM that is shut down on it, leaves it during the
/// drain, or returns to it.
fn step_spans(cluster: &Cluster, schedule: &Schedule, lane: &Lane) -> Vec<Span> {
    let mut spans = vec![span(lane.empty, lane.patched, Tone::Work, "patching")];
    for step in schedule.steps.iter().filter(|step| step.wave == lane.wave) {
        let name = cluster.vm_name(step.vm);
        if is_shutdown(step) && step.from == lane.host {
            spans.push(span(step.start, step.end, Tone::Bad, &name));
        } else if !is_shutdown(step)
            && (step.from == lane.host) != step.back
            && (step.from == lane.host || step.to == lane.host)
        {
            // Either an outbound move from this host, or a return to it.
            spans.push(span(step.start, step.end, Tone::Move, &name));
        }
    }
    spans
}

/// A row for each host, with the times of its phases and the failures that its wave tolerates.
fn schedule_table(
    cluster: &Cluster,
    update: &RollingUpdate,
    drain_times: &[Range],
    tolerances: &[WaveTolerance],
) -> Table {
    let lanes = update.schedule.lanes.iter().zip(drain_times);
    let rows = lanes.map(|(lane, drain_time)| {
        let wave = lane.wave as usize;
        let tolerances = tolerances.iter();
        let tolerance_cells =
            tolerances.map(|tolerance| tolerance.waves.get(wave).cloned().unwrap_or_default());
        let cells = [
            Cell::from(cluster.host_label(lane.host)),
            Cell::from(count(u64::from(lane.wave) + 1)),
            Cell::from(clock(lane.start)),
            Cell::from(clock(lane.empty)),
            Cell::from(clock(lane.patched)),
            Cell::from(clock(lane.refilled)),
            if drain_time.likely.is_zero() {
                Cell::from("no moves")
            } else {
                time_cell(drain_time)
            },
        ];
        Row::from(cells.into_iter().chain(tolerance_cells).collect::<Vec<Cell>>())
    });
    // The hosts of a wave share their destinations' links, so a drain can take longer than it would
    // alone.
    let drain_header = match update.hosts_at_once {
        0 | 1 => "Drain time",
        _ => "Drain time in its wave",
    };
    let mut table = Table::new(
        "Schedule (h:mm:ss from the start)",
        ["Host", "Wave", "Start", "Drained", "Patched", "Refilled", drain_header],
        rows,
    );
    let headers = tolerances.iter().map(|tolerance| tolerance.header.clone());
    table.heads.extend(headers);
    table
}

/// Compares each number of concurrent migrations with the chosen one, by total time and by the
/// number of moves that must save and restore the VM.
fn concurrency_table(update: &RollingUpdate) -> Table {
    let (best_total, best_saved) = (update.schedule.total, update.schedule.quick_fallbacks());
    let rows = update.by_concurrency.iter().map(|trial| {
        let longer_by = trial.total.saturating_sub(best_total);
        let shorter_by = best_total.saturating_sub(trial.total);
        let is_best = trial.at_once == update.schedule.at_once;
        let mut comparison = match (is_best, longer_by, shorter_by) {
            (true, ..) => "best within the limit".to_owned(),
            (_, longer_by, _) if !longer_by.is_zero() => format!("{} longer", duration(longer_by)),
            (_, _, shorter_by) if !shorter_by.is_zero() => {
                format!("{} shorter", duration(shorter_by))
            }
            _ => "same".to_owned(),
        };
        if trial.saved > best_saved {
            let extra_saved = u64::from(trial.saved - best_saved);
            let moves = counted(extra_saved, "move", "moves");
            comparison += &format!(", but {moves} fewer can be live");
        }
        if trial.at_once > update.limits.at_once {
            comparison += ", but above the limit";
        }
        let concurrency = count(trial.at_once.into());
        vec![concurrency, duration(trial.total), comparison]
    });
    let source = update.limits.origin;
    Table::new(
        format!("Concurrent migrations per host (limit {}, {source})", update.limits.at_once),
        ["Concurrent", "Total time", "Comparison"],
        rows,
    )
}

/// Notes on the first wave that is not proved safe, soft rule violations, shutdowns and the amount
/// of data transferred.
fn notes(cluster: &Cluster, update: &RollingUpdate) -> Vec<String> {
    let mut notes = Vec::new();
    let names = |wave: &Wave| {
        let hosts = wave.hosts.iter().map(|host| cluster.host_label(*host));
        list(hosts, 4)
    };
    let is_or_are = |wave: &Wave| are(wave.hosts.len() as u64);
    if let Some(wave) = update.waves.iter().find(|wave| !wave.is_proved()) {
        let reason = match &wave.doubt {
            // Quorum or storage is the obstacle.
            Some(WaveObstacle::Ground(cause, severity)) => {
                shortfall(cluster, wave, *cause, *severity)
            }
            Some(WaveObstacle::Impossible(refutation)) => refutation_reason(cluster, refutation),
            Some(WaveObstacle::OthersWouldMove) => {
                "A safe placement exists, but VMs on other hosts would have to move.".to_owned()
            }
            Some(WaveObstacle::NotSoundBefore) => {
                "Even before the update, a host is over capacity, a placement rule is violated \
                 or a VM has no host."
                    .to_owned()
            }
            _ => wave
                .concern
                .as_ref()
                .map_or(
                    "The search found no safe placement, but did not rule one out.",
                    |concern| &concern.finding,
                )
                .to_owned(),
        };
        notes.push(format!(
            "While {} {} in maintenance, the cluster may miss its failure target. {reason}",
            names(wave),
            is_or_are(wave)
        ));
    }
    let violating_wave = update.waves.iter().find(|wave| wave.breaks_soft_rules);
    notes.extend(violating_wave.map(|wave| {
        format!(
            "While {} {} in maintenance, soft anti-affinity rules are violated.",
            names(wave),
            is_or_are(wave)
        )
    }));
    let lacks_capacity =
        |wave: &Wave| wave.down.iter().any(|(_, reason)| *reason == ShutdownReason::NoRoom);
    if cluster.sheds() && update.waves.iter().any(lacks_capacity) {
        notes.push(
            "Lower-priority VMs are shut down to free capacity only after a failure, never for \
             an update."
                .to_owned(),
        );
    }
    let (total_bytes, moved) = (update.schedule.bytes(), moved_vm_count(&update.schedule));
    notes.push(match moved {
        0 => "The update moves no VM.".to_owned(),
        _ => format!(
            "The update moves {} and transfers {}.",
            vms(moved),
            Memory::from_bytes_up(total_bytes)
        ),
    });

    notes
}

/// Warns that an update that returns VMs only at the end would get stuck.
fn deferred_return_warning(cluster: &Cluster, stuck: &StuckDrain) -> String {
    let names = stuck.left.iter().map(|unit| unit_name(cluster, *unit));
    format!(
        "A rolling update that returns VMs only at the end, as Xen Orchestra's does, would get stuck at \
         {} after {}, because no other host has capacity for {}. This schedule returns VMs after each \
         wave.",
        cluster.host_label(stuck.host),
        counted(stuck.patched as u64, "host", "hosts"),
        list(names, 4)
    )
}

/// Counts the VMs that leave a host without a shutdown.
fn moved_vm_count(schedule: &Schedule) -> u64 {
    let outbound = schedule.steps.iter().filter(|step| !step.back && !is_shutdown(step));
    set_of(outbound.map(|step| step.vm)).len() as u64
}

fn move_blocks(cluster: &Cluster, schedule: &Schedule) -> Vec<Block> {
    let step_count = schedule.steps.len();
    let rows = rows(cluster, schedule).take(MAX_LISTED_MOVES);
    let rows = rows.map(|row| row.to_vec());
    let mut blocks = vec![Block::Table(Table::new("Moves, by start time", COLUMNS, rows))];
    if step_count > MAX_LISTED_MOVES {
        blocks.push(Block::Note(format!(
            "The exported report lists {} more.",
            count((step_count - MAX_LISTED_MOVES) as u64)
        )));
    }
    blocks
}

/// The waves that stop the cluster, and so every VM, as rows like those of [`rows`].
pub fn cluster_stop_rows<'a>(
    cluster: &'a Cluster,
    update: &'a RollingUpdate,
) -> impl Iterator<Item = [String; COLUMNS.len()]> + 'a {
    let waves = (0..).zip(&update.waves).filter(|(_, wave)| wave.stops());
    waves.filter_map(|(wave_index, wave)| {
        let lanes = || {
            let lanes = update.schedule.lanes.iter();
            lanes.filter(move |lane| lane.wave == wave_index)
        };
        let from = lanes().map(|lane| lane.empty).min()?;
        let to = lanes().map(|lane| lane.patched).max()?;
        let hosts = wave.hosts.iter().map(|host| cluster.host_label(*host));
        Some([
            count(u64::from(wave_index) + 1),
            "every VM".to_owned(),
            list(hosts, 4),
            String::new(),
            "the cluster stops".to_owned(),
            clock(from),
            clock(to),
            duration(to.saturating_sub(from)),
            String::new(),
        ])
    })
}

/// A row for each move, ordered by start time. Used for both tables and exports.
pub fn rows<'a>(
    cluster: &'a Cluster,
    schedule: &'a Schedule,
) -> impl Iterator<Item = [String; COLUMNS.len()]> + 'a {
    schedule.steps.iter().map(|step| {
        let to = if is_shutdown(step) { String::new() } else { cluster.host_label(step.to) };
        [
            count(u64::from(step.wave) + 1),
            cluster.vm_name(step.vm),
            cluster.host_label(step.from),
            to,
            method_label(cluster, step).to_owned(),
            clock(step.start),
            clock(step.end),
            if step.depends_on_gpu(cluster) {
                GPU_DOWNTIME_LABEL.to_owned()
            } else {
                duration(step.downtime)
            },
            Memory::from_bytes_up(step.bytes).to_string(),
        ]
    })
}
