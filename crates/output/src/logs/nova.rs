//! Reads the log of OpenStack's `nova-compute`, in which the lines of several migrations alternate.

use std::collections::BTreeMap;

use headroom_model::units::Memory;

use super::record::{Outcome, Record};
use super::time::{Calendar, Time};
use super::words::{bytes_after, has_any, parse_duration, text_after};

/// A progress line gives the amount sent only if at most this percentage remains.
const MAX_REMAINING_PERCENT: u32 = 5;
const FAILURES: [&str; 3] = [
    "Migration operation has aborted",
    "Migration operation was cancelled",
    "Live Migration failure",
];

/// A migration that is under way.
struct Task {
    record: Record,
    start: Option<Time>,
    copy_start: Option<Time>,
    has_disks: bool,
}

pub(super) fn read(lines: &[&str], calendar: Calendar) -> Vec<Record> {
    let (mut records, mut tasks) = (Vec::new(), BTreeMap::<&str, Task>::new());
    for line in lines {
        let Some((instance, _)) =
            text_after(line, "[instance: ").and_then(|rest| rest.split_once(']'))
        else {
            continue;
        };
        let (now, is_complete) =
            (calendar.time(line), line.contains("Migration operation has completed"));
        let new_task = || Task {
            record: Record::new(instance),
            start: None,
            copy_start: None,
            has_disks: false,
        };
        if let Some(rest) =
            text_after(line, "Took ").filter(|_| line.contains("for pre_live_migration"))
        {
            let (mut task, setup) = (new_task(), parse_duration(rest));
            task.record.migration.setup = setup;
            (task.start, task.copy_start) =
                (now.zip(setup).map(|(now, setup)| now.minus(setup)), now);
            records.extend(tasks.insert(instance, task).map(|earlier| earlier.record));
        } else if let Some(rest) = text_after(line, "Migration running for ") {
            tasks.entry(instance).or_insert_with(new_task).read_progress(rest, now);
        } else if (is_complete || has_any(line, &FAILURES))
            && let Some(mut task) = tasks.remove(instance)
        {
            task.extend_to(now);
            task.record.migration.total =
                task.start.zip(now).and_then(|(start, end)| start.until(end));
            if is_complete {
                task.record.outcome =
                    if task.has_disks { Outcome::Storage } else { Outcome::Completed };
            }
            records.push(task.record);
        }
    }
    records.extend(tasks.into_values().map(|task| task.record));
    records
}

impl Task {
    /// Reads “10 secs, memory 2% remaining (bytes processed=…, remaining=…, total=…); disk …”.
    fn read_progress(&mut self, text: &str, now: Option<Time>) {
        let remaining = text_after(text, "memory ")
            .and_then(|text| text.split('%').next()?.parse::<u32>().ok());
        let is_final = remaining.is_some_and(|percent| percent <= MAX_REMAINING_PERCENT);
        let (migration, running) = (&mut self.record.migration, parse_duration(text));
        migration.copying = running.filter(|_| is_final);
        migration.sent = bytes_after(text, "processed=").filter(|_| is_final);
        migration.memory = bytes_after(text, "total=").filter(|memory| *memory > Memory::ZERO);
        self.has_disks |= text_after(text, "disk ").and_then(|disk| bytes_after(disk, "total="))
            > Some(Memory::ZERO);
        self.copy_start = now.zip(running).map(|(now, time)| now.minus(time)).or(self.copy_start);
        self.extend_to(now);
    }

    fn extend_to(&mut self, now: Option<Time>) {
        self.record.period =
            self.copy_start.zip(now).and_then(|(start, end)| Some((start, start.until(end)?)));
    }
}
