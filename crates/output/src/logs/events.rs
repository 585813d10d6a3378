//! Pairs the events with which Hyper-V and vCenter report the start and the end of a migration.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use headroom_model::base::sorting::sort_by;

use super::record::{Outcome, Record};
use super::time::{Calendar, Time};
use super::words::{parse_duration, text_after};

/// No migration is assumed to take this long, so two events that far apart do not belong together.
const MAX_DURATION: Duration = Duration::from_secs(12 * 3_600);
/// A list prints the time of an event at most this many lines before its message.
const MAX_LINES_BEFORE: usize = 16;
const QUOTES: [char; 6] = ['\'', '"', '‘', '’', '“', '”'];

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Kind {
    #[default]
    Start,
    /// The source's own report of a start, which vCenter has usually reported before.
    Departure,
    /// A move of disks, alone or as a part of a migration.
    Storage,
    End,
    Failure,
}

#[derive(Clone, Default)]
pub(super) struct Event<'a> {
    vm: &'a str,
    kind: Kind,
    time: Option<Time>,
    /// The downtime, which Hyper-V reports at the end.
    downtime: Option<Duration>,
    /// The source and the target, which vCenter reports.
    hosts: Option<[&'a str; 2]>,
    changes_datastore: bool,
}

/// Reads the events that `parse` recognizes.
pub(super) fn read(
    lines: &[&str],
    calendar: Calendar,
    parse: fn(&str) -> Option<Event<'_>>,
) -> Vec<Record> {
    let (mut by_vm, mut after_last) = (BTreeMap::<&str, Vec<Event<'_>>>::new(), 0);
    for (index, line) in lines.iter().enumerate() {
        if let Some(event) = parse(line) {
            let mut own_lines = lines[after_last..=index].iter().rev().take(MAX_LINES_BEFORE);
            let time = own_lines.find_map(|line| calendar.time(line));
            by_vm.entry(event.vm).or_default().push(Event { time, ..event });
            after_last = index + 1;
        }
    }
    by_vm.into_values().flat_map(pair_in_best_order).collect()
}

/// Events may be listed in either direction. Chooses the one with more pairs, or else with shorter ones.
fn pair_in_best_order(events: Vec<Event<'_>>) -> Vec<Record> {
    let is_dated = events.iter().all(|event| event.time.is_some_and(|time| time.has_date));
    let reversed = Vec::from_iter(events.iter().rev().cloned());
    let [forward, backward] = [events, reversed].map(|mut events| {
        if is_dated {
            // The direction still orders the events of one second.
            let seconds = |event: &Event<'_>| event.time.map_or(0.0, |time| time.seconds);
            sort_by(&mut events, |a, b| seconds(a).total_cmp(&seconds(b)));
        }
        pair(&events)
    });
    let rank = |records: &[Record]| {
        let periods = records.iter().filter_map(|record| record.period);
        (
            Reverse(periods.clone().count()),
            periods.map(|(_, time)| time).sum::<Duration>(),
            records.len(),
        )
    };
    if rank(&backward) < rank(&forward) { backward } else { forward }
}

/// The migrations in the events of one VM, oldest first. An end without a start has only its downtime.
fn pair(events: &[Event<'_>]) -> Vec<Record> {
    let (mut records, mut open) = (Vec::new(), None::<Event<'_>>);
    let is_too_late = |start: &Event<'_>, event: &Event<'_>| {
        let times = start.time.zip(event.time);
        times.is_some_and(|(start, end)| start.until(end).is_none_or(|time| time >= MAX_DURATION))
    };
    for event in events {
        if open.take_if(|start| event.kind == Kind::Start || is_too_late(start, event)).is_some() {
            records.push(Record::new(event.vm));
        }
        match (event.kind, &mut open) {
            (Kind::Start | Kind::Departure, None) => open = Some(event.clone()),
            (Kind::Start | Kind::Departure, Some(_)) => {}
            (Kind::Storage, Some(start)) => start.changes_datastore = true,
            (Kind::Storage, None) => {
                records.push(Record { outcome: Outcome::Storage, ..Record::new(event.vm) })
            }
            // One failure has several events.
            (Kind::Failure, None) => {}
            (Kind::End | Kind::Failure, _) => records.push(migration(open.take(), event)),
        }
    }
    records.extend(open.map(|start| Record::new(start.vm)));
    records
}

fn migration(start: Option<Event<'_>>, end: &Event<'_>) -> Record {
    let (start, mut record) = (start.unwrap_or_default(), Record::new(end.vm));
    let hosts = start.hosts.or(end.hosts);
    let stays_on_host = hosts.is_some_and(|[source, target]| source == target);
    record.outcome = match end.kind {
        Kind::Failure => Outcome::Incomplete,
        _ if stays_on_host || start.changes_datastore || end.changes_datastore => Outcome::Storage,
        _ => Outcome::Completed,
    };
    record.hosts = hosts.map(|hosts| hosts.map(str::to_owned));
    record.period =
        start.time.zip(end.time).and_then(|(start, end)| Some((start, start.until(end)?)));
    record.migration.total = record.period.map(|(_, time)| time);
    record.migration.downtime = end.downtime;
    record
}

/// Parses an event of the source host. The target host also logs the end, but without the downtime,
/// so that event is ignored.
pub(super) fn hyper_v_event(line: &str) -> Option<Event<'_>> {
    let downtime = text_after(line, "blackout time of ").and_then(parse_duration);
    let (rest, kind) =
        if let Some((before, rest)) = line.split_once(" the live migration of virtual machine ") {
            match downtime {
                _ if before.ends_with("initiated") => (rest, Kind::Start),
                Some(_) => (rest, Kind::End),
                None => return None,
            }
        } else if let Some(rest) = text_after(line, "migration operation for ") {
            (rest.contains(" failed").then_some(rest)?, Kind::Failure)
        } else {
            let markers =
                ["torage migration for virtual machine ", "torage migration of virtual machine "];
            (markers.iter().find_map(|marker| text_after(line, marker))?, Kind::Storage)
        };
    let vm = rest.trim_start().trim_start_matches(QUOTES).split(QUOTES).next()?;
    Some(Event { vm, kind, downtime, ..Event::default() })
}

/// Parses a vCenter event by the text before and after the VM's name.
pub(super) fn vcenter_event(line: &str) -> Option<Event<'_>> {
    const PATTERNS: [(&str, &str, Kind); 8] = [
        ("Migrating ", " off host ", Kind::Departure),
        ("Migrating ", " from ", Kind::Start),
        ("Hot migrating ", " from ", Kind::Start),
        ("Relocating ", " from ", Kind::Storage),
        ("Cannot migrate ", " from ", Kind::Failure),
        ("Virtual machine ", " migrated from ", Kind::End),
        ("Migration of virtual machine ", " from ", Kind::End),
        ("DRS migrated ", " from ", Kind::End),
    ];
    let (vm, route, kind) = PATTERNS.iter().find_map(|(prefix, suffix, kind)| {
        let (vm, route) = text_after(line, prefix)?.split_once(suffix)?;
        Some((vm, route.split('"').next()?, *kind))
    })?;
    // A relocation has the datacenter after the name.
    let vm = if kind == Kind::Storage { vm.split(" in ").next()? } else { vm };
    let places = route.split_once(" to ").map(|(source, target)| [source, target].map(place));
    Some(Event {
        vm,
        kind,
        hosts: places.map(|places| places.map(|(host, _)| host)),
        changes_datastore: places
            .is_some_and(|[(_, old), (_, new)]| old.zip(new).is_some_and(|(old, new)| old != new)),
        ..Event::default()
    })
}

/// The host and the datastore in “esx1, san1 in Main” or “esx2 completed”.
fn place(text: &str) -> (&str, Option<&str>) {
    let endings = [" in ", " completed", " with encryption", "\t", ";"];
    let text = endings.iter().fold(text, |text, ending| text.split(ending).next().unwrap_or(text));
    let mut parts = text.split(',').map(|part| part.trim().trim_end_matches('.'));
    (parts.next().unwrap_or_default(), parts.next())
}
