//! Reads the logs of Proxmox VE's migration tasks.
//!
//! A task times its disk copies, so its memory copy still counts.

use super::progress::Progress;
use std::time::Duration;

use headroom_model::settings::transport::TransportOption;

use super::record::{Outcome, Record};
use super::time::{Calendar, Time};
use super::words::{bytes_after, first_word, has_any, parse_duration, parse_size, text_after};

/// Lines with which a task reports a failed migration.
const FAILURES: [&str; 4] = [
    "migration finished with problems",
    "migration aborted",
    "online migrate failure",
    "migration status error",
];

/// Lines that Proxmox VE logs just before it copies memory. The last one marks the start of the
/// copy.
const COPY_START_MARKERS: [&str; 2] =
    ["starting online/live migration", "start migrate command to"];

/// Lines with which Proxmox VE starts to copy disks.
const DISK_START_MARKERS: [&str; 4] = [
    "starting storage migration",
    "start replication job",
    "copying local disk images",
    "copying disk images",
];

pub(super) fn read(lines: &[&str], calendar: Calendar) -> Vec<Record> {
    let (mut records, mut task) = (Vec::new(), Task::default());
    for line in lines {
        if let Some(rest) = text_after(line, "starting migration of ") {
            records.extend(std::mem::take(&mut task).finish());
            task.record =
                Record::new(first_word(rest.trim_start_matches("VM ").trim_start_matches("CT ")));
        } else if task.read(line, calendar) {
            records.extend(std::mem::take(&mut task).finish());
        }
    }
    records.extend(task.finish());
    records
}

/// The task whose log is being read.
#[derive(Default)]
struct Task {
    record: Record,
    /// Whether it has begun to copy memory, which the task of a stopped VM or a container never does.
    is_live: bool,
    copy_start: Option<Time>,
    /// The time of the latest line about the memory copy.
    copy_end: Option<Time>,
    progress: Progress,
    /// The start of a disk copy that is under way.
    disk_start: Option<Time>,
    /// The duration of its disk copies, which its total excludes.
    disk_time: Duration,
    has_untimed_disks: bool,
}

impl Task {
    /// Reads a line, and returns whether it ends the task.
    fn read(&mut self, line: &str, calendar: Calendar) -> bool {
        self.read_disk_copy(line, calendar);
        let Record { migration, outcome, .. } = &mut self.record;
        if has_any(line, &FAILURES) {
            *outcome = Outcome::Incomplete;
            return true;
        } else if let Some(address) =
            COPY_START_MARKERS.iter().find_map(|marker| text_after(line, marker))
        {
            (self.is_live, self.copy_start) = (true, calendar.time(line));
            // The SSH tunnel ends in a socket, or in a local port.
            let is_direct =
                address.contains("tcp:") && !has_any(address, &["localhost", "127.0.0.1"]);
            migration.transport =
                Some(if is_direct { TransportOption::Insecure } else { TransportOption::Tcp });
        } else if line.contains("migration status: active (") {
            // Up to version 6: “(transferred 238587094, remaining 4045824000), total 4312604672)”.
            migration.sent = bytes_after(line, "transferred ");
            migration.memory = bytes_after(line, "total ");
            self.note_progress(calendar.time(line));
        } else if let Some(rest) =
            text_after(line, "transferred ").filter(|_| line.contains("VM-state"))
        {
            // Progress lines have “4.4 GiB of 8.0 GiB VM-state”. The final line has only the amount
            // sent.
            let sizes = rest.split(" VM-state").next().unwrap_or_default();
            let mut sizes = sizes.split(" of ").map(parse_size);
            migration.sent = sizes.next().flatten().or(migration.sent);
            migration.memory = sizes.next().flatten().or(migration.memory);
            self.note_progress(calendar.time(line));
        } else if let Some(rest) = text_after(line, "- downtime ") {
            // Proxmox VE logs the downtime only after the switch to the target.
            migration.downtime = parse_duration(rest);
            (self.is_live, *outcome) = (true, Outcome::Completed);
        } else if let Some(rest) = text_after(line, "migration finished successfully (duration ") {
            // `rest` has hours, minutes and seconds, as in “00:00:18)”.
            let parts = rest.split([':', ')']).map_while(|part| part.parse::<u64>().ok());
            let total = parts.fold(0u64, |sum, part| sum.saturating_mul(60).saturating_add(part));
            migration.total = Some(Duration::from_secs(total).saturating_sub(self.disk_time));
            *outcome = if self.is_live { Outcome::Completed } else { Outcome::Storage };
            return true;
        }
        false
    }

    /// Follows a line with the amount sent.
    fn note_progress(&mut self, time: Option<Time>) {
        (self.is_live, self.copy_end) = (true, time);
        if let Some((time, sent)) = time.zip(self.record.migration.sent) {
            self.progress.add(time, sent);
        }
    }

    fn read_disk_copy(&mut self, line: &str, calendar: Calendar) {
        if has_any(line, &DISK_START_MARKERS) {
            self.disk_start = self.disk_start.or(calendar.time(line));
            self.has_untimed_disks |= self.disk_start.is_none();
        } else if (has_any(line, &COPY_START_MARKERS) || line.contains(" on remote node"))
            && let Some((start, end)) = self.disk_start.take().zip(calendar.time(line))
        {
            self.disk_time += start.until(end).unwrap_or_default();
        }
    }

    /// Its record, unless no line has belonged to it.
    fn finish(self) -> Option<Record> {
        let mut record = self.record;
        let until_end = |start: Option<Time>| start.zip(start?.until(self.copy_end?));
        record.migration.copying =
            until_end(self.copy_start).map(|(_, time)| time).filter(|time| !time.is_zero());
        record.migration.sending_rate = self.progress.rate();
        record.period = until_end(self.copy_start);
        if self.has_untimed_disks && record.outcome == Outcome::Completed {
            record.outcome = Outcome::Storage;
        }
        (self.is_live || !record.migration.vm.is_empty()).then_some(record)
    }
}
