//! The patch window: its duration, its timeline, and the core's tables as details.

use std::time::Duration;

use headroom::Analysis;
use headroom::analysis::Scope;
use headroom::base::Status;
use headroom::base::words::{counted, vms};
use headroom::chart::Drawing;
use headroom::chart::drawing::Row;
use headroom::cluster::HostIndex;
use headroom::migration::schedule::{Lane, PatchNight, Way};
use headroom::report::blocks::Block;
use headroom::report::operations::rolling_update;
use headroom_text::report::migration::{effects, rounded_time};
use serde::{Deserialize, Serialize};

use super::ResultCard;
use crate::kit::Shared;

/// The most hosts that each get a row in the timeline. Larger clusters get a row for each wave.
const MAX_HOST_ROWS: usize = 24;

/// The content of the Patch window tab.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct WindowTimes {
    /// Whether the update fits the user's window, or else how long it takes.
    pub answer: String,
    /// The tone of the answer. `None`: the plan has no window.
    pub fit: Option<Status>,
    /// The hosts per wave of a faster update, and the label of its button.
    pub parallel: Option<(String, String)>,
    /// Ways to make it shorter, or to fit the window.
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
    let analysis = analysis.scoped(Scope::Maintenance);
    let text = rolling_update(&analysis)?;
    let (cluster, night) = (&analysis.answers()?.cluster, analysis.patch_night()?);
    let maintenance = analysis.maintenance()?;
    let name = |host| cluster.host_label(host);
    let total = &maintenance.ranges.total;
    let mut cards = vec![ResultCard {
        is_highlighted: true,
        ..ResultCard::timed("Patch window", total, "in total", waves(night))
    }];
    let steps = &night.schedule.steps;
    let shuts_down = steps
        .iter()
        .any(|step| matches!(step.way, Way::ShutDown(_)));
    let saves = steps.iter().any(|step| matches!(step.way, Way::Quick(_)));
    let stops = night.waves.iter().any(|wave| wave.stops());
    let (warning, cause) = match (stops, shuts_down) {
        (true, _) => (
            Some("Cluster stops"),
            "Every VM is down while the cluster is stopped.",
        ),
        (_, true) => (
            Some("VMs shut down"),
            "A VM that cannot move is down while its host is patched.",
        ),
        _ if saves => (
            None,
            "The sum for one VM. Some VMs are saved and restored instead of migrating live.",
        ),
        _ => (None, "The sum for one VM, which moves away and back."),
    };
    cards.push(ResultCard {
        warning: warning.map(|word| (Status::Broken, word.to_owned())),
        ..ResultCard::timed(
            "VM downtime",
            &maintenance.ranges.longest(),
            "longest",
            cause,
        )
    });
    let drains = maintenance
        .drains
        .iter()
        .zip(&maintenance.drain_ranges)
        .rev();
    let slowest = drains.max_by_key(|(_, ranges)| ranges.total.likely);
    cards.extend(slowest.and_then(|(drain, ranges)| {
        let host = name(*drain.wave.hosts.first()?);
        let text = format!(
            "Draining {host} alone, with {}.",
            vms(drain.schedule.steps.len() as u64)
        );
        Some(ResultCard::timed(
            "Host drain",
            &ranges.total,
            "slowest",
            text,
        ))
    }));

    let (mut notes, mut details) = (Vec::new(), Vec::new());
    let mut timeline = rounded(text.timeline, name, &night.schedule.lanes);
    if night.schedule.lanes.len() > MAX_HOST_ROWS && night.hosts_at_once > 1 {
        let waves = by_wave(&timeline, night);
        details.push(Block::details(
            "Timeline of every host",
            vec![Block::Picture(timeline)],
        ));
        timeline = waves;
    }
    for block in text.details {
        match block {
            // Its caption repeats the drain card.
            Block::Picture(drawing) => {
                let drawing = Drawing {
                    caption: String::new(),
                    ..drawing
                };
                details.push(Block::details(
                    "Timeline of the slowest drain",
                    vec![Block::Picture(drawing)],
                ));
            }
            Block::Table(table) => details.push(Block::details(
                table.caption.clone(),
                vec![Block::Table(table)],
            )),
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
    let outage = match (stops, shuts_down) {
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
        parallel: maintenance.parallel.as_ref().map(|update| {
            let (hosts, time) = (update.hosts_at_once, rounded_time(update.schedule.total));
            (
                hosts.to_string(),
                format!("Patch {hosts} hosts per wave: {time}"),
            )
        }),
        options: text.options,
        findings: text.findings.join(" "),
        is_uneventful: !shuts_down
            && effects::of_update(&analysis).is_none()
            && maintenance.service_outages.is_empty()
            && night.waves.iter().all(|wave| wave.is_proved()),
        timeline: Shared::new(timeline),
        notes,
        details,
    })
}

fn waves(night: &PatchNight) -> String {
    let hosts = counted(night.schedule.lanes.len() as u64, "host", "hosts");
    match night.hosts_at_once {
        0 | 1 => format!("Patching {hosts}, one at a time."),
        most => format!(
            "Patching {hosts} in {} of at most {most}.",
            counted(night.waves.len() as u64, "wave", "waves")
        ),
    }
}

/// The timeline with two significant digits. Its last rows are the hosts.
fn rounded(mut timeline: Drawing, name: impl Fn(HostIndex) -> String, lanes: &[Lane]) -> Drawing {
    let between = |from: Duration, to: Duration| rounded_time(to.saturating_sub(from));
    for (row, lane) in timeline.rows.iter_mut().rev().zip(lanes.iter().rev()) {
        row.figure = between(lane.start, lane.refilled);
    }
    let slowest = lanes
        .iter()
        .rev()
        .max_by_key(|lane| lane.refilled.saturating_sub(lane.start));
    timeline.caption = slowest.map_or(String::new(), |lane| {
        format!(
            "{} takes longest, with {} to drain, {} to patch and {} to refill.",
            name(lane.host),
            between(lane.start, lane.empty),
            between(lane.empty, lane.patched),
            between(lane.patched, lane.refilled)
        )
    });
    timeline
}

/// The timeline with one row for each wave, that of its slowest host. Its last rows are the hosts.
fn by_wave(timeline: &Drawing, night: &PatchNight) -> Drawing {
    let lanes = &night.schedule.lanes;
    let first_host = timeline.rows.len().saturating_sub(lanes.len());
    let (above, hosts) = timeline.rows.split_at(first_host);
    let waves = (1..).zip(&night.waves).filter_map(|(number, wave)| {
        let rows = hosts.iter().zip(lanes);
        let (slowest, _) = rows
            .filter(|(_, lane)| wave.hosts.contains(&lane.host))
            .max_by_key(|(_, lane)| lane.refilled.saturating_sub(lane.start))?;
        let size = counted(wave.hosts.len() as u64, "host", "hosts");
        Some(Row {
            name: format!("Wave {number} ({size})"),
            ..slowest.clone()
        })
    });
    Drawing {
        caption: format!("Each wave shows its slowest host. {}", timeline.caption),
        rows: above.iter().cloned().chain(waves).collect(),
        ..timeline.clone()
    }
}

#[cfg(test)]
mod tests {
    use crate::ask::{at_once, migration::PatchWindow};
    use crate::state::example;

    #[test]
    fn the_duration_is_stated_once_and_times_have_no_zero_parts() {
        let found = at_once(PatchWindow, &example::plan()).expect("a schedule");
        assert!(found.cards[0].text.starts_with("Patching 12 hosts"));
        assert!(!found.findings.is_empty() && !found.findings.contains("Patching"));
        let shown = format!("{found:?}");
        assert!(!shown.contains(" 00 s"), "{shown}");
    }

    #[test]
    fn a_large_cluster_has_a_row_for_each_wave() {
        use headroom::{HostGroup, Memory, Plan, PlatformId, VmGroup};
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.hosts.push(HostGroup {
            count: 30,
            ..HostGroup::new("host", Memory::from_gib(64), 16)
        });
        plan.vms.push(VmGroup {
            count: 30,
            ..VmGroup::new("vm", Memory::from_gib(4), 2)
        });
        plan.operations.hosts_at_once = Some(5);
        let found = at_once(PatchWindow, &plan).expect("a schedule");
        let rows = &found.timeline.rows;
        assert!(rows.len() < 30 && rows.iter().any(|row| row.name.starts_with("Wave 1 (")));
        assert!(format!("{:?}", found.details).contains("Timeline of every host"));
    }
}
