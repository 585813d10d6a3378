//! View data for the Patch window tab, with the duration, timeline and details of a rolling update.

use std::time::Duration;

use headroom_analysis::analysis::Analysis;
use headroom_assess::migration::schedule::{Lane, MoveKind, RollingUpdate};
use headroom_model::base::Status;
use headroom_model::base::words::{counted, vms};
use headroom_solver::cluster::HostIndex;
use headroom_text::chart::Drawing;
use headroom_text::chart::drawing::Row;
use headroom_text::report::blocks::Block;
use headroom_text::report::migration::impact::GPU_DOWNTIME_SENTENCE;
use headroom_text::report::migration::{effects, rounded_time, time_cell};
use headroom_text::report::operations::{drains, rolling_update};
use serde::{Deserialize, Serialize};

use super::ResultCard;
use crate::shared::Shared;

/// The most hosts that each get a row in the timeline. Larger clusters get a row for each wave.
const MAX_HOST_ROWS: usize = 24;

const DRAIN: &str = "Host drain";

/// The content of the Patch window tab.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct WindowTimes {
    /// Whether the update fits the user's window, or else how long it takes.
    pub answer: String,
    /// The waves, and the range of the total time.
    pub scope: String,
    /// The tone of the answer, or `None` if the plan specifies no maintenance window.
    pub fit: Option<Status>,
    /// The hosts per wave of a faster update, and the label of its button.
    pub parallel: Option<(String, String)>,
    /// Ways to shorten the update or make it fit the window.
    pub options: Vec<String>,
    /// The duration, the longest downtime and the slowest drain.
    pub cards: Vec<ResultCard>,
    /// The failures that are tolerated during the update, and what it shuts down.
    pub findings: String,
    /// Whether the cluster meets its target throughout, with every VM and service running.
    pub is_uneventful: bool,
    pub timeline: Shared<Drawing>,
    pub notes: Vec<String>,
    /// Collapsed tables and derivations.
    pub details: Vec<Block>,
}

/// Describes the rolling update. `None` if the plan has errors.
pub fn describe(analysis: &Analysis) -> Option<WindowTimes> {
    let text = rolling_update(analysis)?;
    let (cluster, update) =
        (&analysis.overview()?.assessment().cluster, analysis.rolling_update()?);
    let maintenance = analysis.maintenance()?;
    let host_label = |host| cluster.host_label(host);
    let total = &maintenance.ranges.total;
    let mut cards = Vec::new();
    let steps = &update.schedule.steps;
    let shuts_down = steps.iter().any(|step| matches!(step.way, MoveKind::ShutDown(_)));
    let uses_quick_migration = steps.iter().any(|step| matches!(step.way, MoveKind::Quick(_)));
    let stops_cluster = update.waves.iter().any(|wave| wave.stops());
    let (warning, cause) = match (stops_cluster, shuts_down) {
        (true, _) => (Some("Cluster stops"), "Every VM is down while the cluster is stopped."),
        (_, true) => {
            (Some("VMs shut down"), "A VM that cannot move is down while its host is patched.")
        }
        _ if uses_quick_migration => (
            None,
            "The total for one VM. Some VMs are saved and restored instead of migrating live.",
        ),
        _ => (None, "The total for one VM, which moves twice: off its host and back."),
    };
    let downtime = if update.schedule.depends_on_gpu(cluster) {
        ResultCard::untimed("VM downtime", "Depends on the GPUs", GPU_DOWNTIME_SENTENCE)
    } else {
        ResultCard::timed("VM downtime", &maintenance.ranges.longest(), "longest", cause)
    };
    cards.push(ResultCard {
        warning: warning.map(|label| (Status::Broken, label.to_owned())),
        ..downtime
    });
    let single_drains = maintenance.drains.iter().zip(&maintenance.drain_ranges).rev();
    let slowest = single_drains.max_by_key(|(_, ranges)| ranges.total.likely);
    cards.extend(slowest.and_then(|(drain, ranges)| {
        let host = host_label(*drain.wave.hosts.first()?);
        let steps = &drain.schedule.steps;
        let moved = steps.iter().filter(|step| !matches!(step.way, MoveKind::ShutDown(_))).count();
        let text = format!("Draining {host} alone, which moves {}.", vms(moved as u64));
        Some(match moved {
            0 => ResultCard::untimed(DRAIN, "Not possible", "No VM can move to another host."),
            _ => ResultCard::timed(DRAIN, &ranges.total, "slowest", text),
        })
    }));

    let (mut notes, mut details) = (Vec::new(), Vec::new());
    let mut timeline = with_rounded_times(text.timeline, host_label, &update.schedule.lanes);
    if update.schedule.lanes.len() > MAX_HOST_ROWS && update.hosts_at_once > 1 {
        let waves = timeline_by_wave(&timeline, update);
        details.push(Block::details("Timeline of every host", vec![Block::Picture(timeline)]));
        timeline = waves;
    }
    // The schedule and the cards say the same, unless hosts share a wave or VMs are interrupted.
    let mut repeated = Vec::from_iter((update.hosts_at_once <= 1).then_some(drains::SINGLE_DRAINS));
    repeated.extend((!shuts_down && !uses_quick_migration).then_some(drains::LONGEST_DOWNTIMES));
    for block in text.details {
        match block {
            // Drop the caption, which repeats the drain card.
            Block::Picture(drawing) => {
                let drawing = Drawing { caption: String::new(), ..drawing };
                details.push(Block::details(
                    "Timeline of the slowest drain",
                    vec![Block::Picture(drawing)],
                ));
            }
            Block::Table(table) if repeated.contains(&table.caption.as_str()) => {}
            Block::Table(table) => {
                details.push(Block::details(table.caption.clone(), vec![Block::Table(table)]))
            }
            Block::Note(note) => notes.push(note),
            Block::Details(_) => details.push(block),
        }
    }
    let fit = maintenance.window.map(|window| match window {
        _ if !window.fits => Status::Broken,
        _ if !window.fits_range || warning.is_some() => Status::Tight,
        _ => Status::Ok,
    });
    let time = rounded_time(total.likely);
    let outage = match (stops_cluster, shuts_down) {
        (true, _) => " and stops the cluster",
        (_, true) => " and shuts down VMs",
        _ => "",
    };
    Some(WindowTimes {
        cards,
        fit,
        answer: match text.window {
            Some(answer) => format!("{answer} It takes about {time}{outage}."),
            None => format!("Patching takes about {time}{outage}."),
        },
        parallel: maintenance.parallel.as_ref().map(|parallel| {
            let (hosts, time) = (parallel.hosts_at_once, rounded_time(parallel.schedule.total));
            (hosts.to_string(), format!("Patch {hosts} hosts per wave: {time}"))
        }),
        options: text.options,
        scope: match time_cell(total).between.as_str() {
            "" => waves_sentence(update),
            range => format!("{} Likely {range}.", waves_sentence(update)),
        },
        findings: text.findings.join(" "),
        is_uneventful: !shuts_down
            && maintenance.cpu_overload.is_none()
            && effects::update_warning(analysis).is_none()
            && maintenance.service_outages.is_empty()
            && update.waves.iter().all(|wave| wave.is_proved()),
        timeline: Shared::new(timeline),
        notes,
        details,
    })
}

fn waves_sentence(update: &RollingUpdate) -> String {
    let hosts = counted(update.schedule.lanes.len() as u64, "host", "hosts");
    match update.hosts_at_once {
        0 | 1 => format!("Patching {hosts}, one at a time."),
        wave_size => format!(
            "Patching {hosts} in {} of at most {wave_size}.",
            counted(update.waves.len() as u64, "wave", "waves")
        ),
    }
}

/// Rounds the timeline's times to two significant digits, and names the slowest host in its
/// caption. The last rows of the timeline correspond to `lanes`.
fn with_rounded_times(
    mut timeline: Drawing,
    host_label: impl Fn(HostIndex) -> String,
    lanes: &[Lane],
) -> Drawing {
    let elapsed = |from: Duration, to: Duration| rounded_time(to.saturating_sub(from));
    for (row, lane) in timeline.rows.iter_mut().rev().zip(lanes.iter().rev()) {
        row.figure = elapsed(lane.start, lane.refilled);
    }
    timeline.caption = drains::slowest_host(lanes, host_label, rounded_time);
    timeline
}

/// Replaces the host rows at the end of the timeline with one row per wave, which shows the wave's
/// slowest host.
fn timeline_by_wave(timeline: &Drawing, update: &RollingUpdate) -> Drawing {
    let lanes = &update.schedule.lanes;
    let first_host = timeline.rows.len().saturating_sub(lanes.len());
    let (header_rows, host_rows) = timeline.rows.split_at(first_host);
    let waves = (1..).zip(&update.waves).filter_map(|(number, wave)| {
        let rows = host_rows.iter().zip(lanes);
        let (slowest, _) = rows
            .filter(|(_, lane)| wave.hosts.contains(&lane.host))
            .max_by_key(|(_, lane)| lane.refilled.saturating_sub(lane.start))?;
        let size = counted(wave.hosts.len() as u64, "host", "hosts");
        Some(Row { name: format!("Wave {number} ({size})"), ..slowest.clone() })
    });
    Drawing {
        caption: format!("Each wave shows its slowest host. {}", timeline.caption),
        rows: header_rows.iter().cloned().chain(waves).collect(),
        ..timeline.clone()
    }
}

#[cfg(test)]
mod tests {
    use crate::example;
    use crate::requests::{migration::PatchWindow, run_sync};

    #[test]
    fn the_duration_is_stated_once_and_times_have_no_zero_parts() {
        let window = run_sync(PatchWindow, &example::plan()).expect("a schedule");
        assert!(window.scope.starts_with("Patching 12 hosts"));
        assert!(!window.findings.is_empty() && !window.findings.contains("Patching"));
        let debug_text = format!("{window:?}");
        assert!(!debug_text.contains(" 00 s"), "{debug_text}");
    }

    #[test]
    fn a_drain_that_moves_no_vm_has_no_time() {
        use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
        use headroom_model::units::Memory;
        let mut plan = Plan::empty("", PlatformId::Vsphere8);
        plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("esx", Memory::from_gib(128), 16) });
        plan.vms.push(VmGroup { count: 6, ..VmGroup::new("vm", Memory::from_gib(48), 2) });
        let window = run_sync(PatchWindow, &plan).expect("a schedule");
        assert_eq!(window.cards[1].value, "Not possible");
    }

    #[test]
    fn a_large_cluster_has_a_row_for_each_wave() {
        use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
        use headroom_model::units::Memory;
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.hosts
            .push(HostGroup { count: 30, ..HostGroup::new("host", Memory::from_gib(64), 16) });
        plan.vms.push(VmGroup { count: 30, ..VmGroup::new("vm", Memory::from_gib(4), 2) });
        plan.operations.hosts_at_once = Some(5);
        let window = run_sync(PatchWindow, &plan).expect("a schedule");
        let rows = &window.timeline.rows;
        assert!(rows.len() < 30 && rows.iter().any(|row| row.name.starts_with("Wave 1 (")));
        assert!(format!("{:?}", window.details).contains("Timeline of every host"));
    }
}
