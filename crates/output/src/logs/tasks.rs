//! Reads vCenter's list of tasks.

use super::record::{Outcome, Record};
use super::time::Calendar;
use super::words::text_after;

/// vCenter uses this task to change a VM's host, its datastore or both.
const RELOCATE: &str = "Relocate virtual machine";

pub(super) fn read(lines: &[&str], calendar: Calendar) -> Vec<Record> {
    lines.iter().filter_map(|line| task(line, calendar)).collect()
}

fn task(line: &str, calendar: Calendar) -> Option<Record> {
    let rest =
        ["Migrate virtual machine", RELOCATE].iter().find_map(|task| text_after(line, task))?;
    let mut cells =
        rest.split(['"', ',', ';', '\t']).map(str::trim).filter(|cell| !cell.is_empty());
    let mut record = Record::new(cells.next()?);
    // The last two times in the row are the start and the completion.
    let mut times = Vec::from_iter(calendar.times(line));
    let (end, start) = (times.pop()?, times.pop()?);
    let total = start.until(end)?;
    (record.period, record.migration.total) = (Some((start, total)), Some(total));
    record.migration.may_include_disks = line.contains(RELOCATE);
    // The status of a failed task is its error message.
    if cells.any(|cell| ["Completed", "Success"].contains(&cell.trim_end_matches('.'))) {
        record.outcome = Outcome::Completed;
    }
    Some(record)
}
