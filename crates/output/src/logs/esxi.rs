//! Reads the vMotion results in ESXi's `hostd.log`.
//!
//! Their times are in microseconds. They have no total, because vCenter's part of the task is missing.

use std::time::Duration;

use headroom_migration::calibration::LoggedMigration;
use headroom_model::units::Memory;

use super::record::{Outcome, Record};
use super::time::Calendar;
use super::words::text_after;

const RESULT: &str = "SrcVMotionResult";
/// A result has no more lines than this.
const MAX_LINES: usize = 64;

pub(super) fn read(lines: &[&str], calendar: Calendar) -> Vec<Record> {
    let results = lines.chunk_by(|_, line| !line.contains(RESULT));
    let results = results.filter(|lines| lines[0].contains(RESULT));
    results.map(|lines| result(&lines[..lines.len().min(MAX_LINES)], calendar)).collect()
}

fn result(lines: &[&str], calendar: Calendar) -> Record {
    let field = |name| lines.iter().find_map(|line| text_after(line, name)).map(number);
    let (bandwidth, copying) = (field("vmPrecopyBandwidth = "), field("memPrecopyTime = "));
    // Assumption: a Storage vMotion precopies no memory, and only a copy of disks fills a field about them.
    let mut assignments = lines.iter().filter_map(|line| line.split_once(" = "));
    let has_disks = [bandwidth, copying].contains(&Some(0))
        || assignments
            .any(|(name, value)| name.to_lowercase().contains("disk") && number(value) > 0);
    let outcome = match lines[0].contains("succeeded") {
        true if has_disks => Outcome::Storage,
        true => Outcome::Completed,
        false => Outcome::Incomplete,
    };
    let copying = copying.map(Duration::from_micros);
    let sent = bandwidth
        .zip(copying)
        .map(|(rate, time)| Memory::from_bytes_up((rate as f64 * time.as_secs_f64()) as u64));
    let downtime = field("vmDowntime = ").filter(|time| *time > 0).map(Duration::from_micros);
    // The result is logged at the end.
    let period = calendar.time(lines[0]).zip(copying).map(|(end, time)| (end.minus(time), time));
    let migration = LoggedMigration { sent, copying, downtime, ..LoggedMigration::default() };
    Record { migration, outcome, period, hosts: None }
}

/// The number before the comma. It is zero for `<unset>`.
fn number(text: &str) -> u64 {
    text.split(',').next().and_then(|number| number.trim().parse().ok()).unwrap_or(0)
}
