//! Reads live migrations from the logs of each platform.
//!
//! | Platform | What is read |
//! |---|---|
//! | Proxmox VE | The log of a migration task |
//! | libvirt | `virsh domjobinfo VM --completed` |
//! | Hyper-V | The start (event 20413) and the end (20415 or 20417) of each migration: `Get-WinEvent` as CSV, or as a list |
//! | ESXi | Each `SrcVMotionResult` in `hostd.log` |
//! | OpenStack | Lines of `nova-compute` |
//! | vCenter | The start and the end of each migration: events, or the list of tasks, as text or CSV |
//!
//! A text may contain several logs, so each reader gets all its lines and skips those of others.
//! Migrations that did not complete, or that copied disks for an unknown time, are only counted.
//! They still share the link with the others.
//!
//! Proxmox VE and OpenStack log VM ids. If the text also contains the output of `qm list` or
//! `openstack server list`, the ids are replaced with names.

mod esxi;
mod events;
mod libvirt;
mod nova;
mod overlap;
mod progress;
mod proxmox;
mod record;
mod tasks;
mod time;
mod words;

use std::borrow::Cow;
use std::collections::BTreeMap;

use headroom_migration::calibration::{LogOrigin, LoggedMigration, MigrationLog};
use headroom_model::base::sorting::sort_by;

use record::{Outcome, Record};
use time::Calendar;

/// Reads the migrations in a text. If they all have a date, the oldest comes first.
///
/// ```
/// let text = "\
/// 2026-01-05 10:00:00 starting migration of VM 101 to node 'pve2' (10.0.0.2)
/// 2026-01-05 10:00:04 start migrate command to unix:/run/qemu-server/101.migrate
/// 2026-01-05 10:00:12 migration active, transferred 3.5 GiB of 4.0 GiB VM-state, 457.0 MiB/s
/// 2026-01-05 10:00:13 average migration speed: 455.0 MiB/s - downtime 73 ms
/// 2026-01-05 10:00:18 migration finished successfully (duration 00:00:18)";
/// let found = headroom_output::logs::read(text).migrations;
/// assert_eq!((found.len(), found[0].vm.as_str()), (1, "101"));
/// assert_eq!(found[0].total.map(|time| time.as_secs()), Some(18));
/// ```
pub fn read(text: &str) -> MigrationLog {
    let joined = join_wrapped_lines(text);
    let lines = Vec::from_iter(joined.iter().map(|line| &**line));
    let calendar = Calendar::new(&lines);
    let mut records = Vec::new();
    for (origin, mut found) in [
        (LogOrigin::Proxmox, proxmox::read(&lines, calendar)),
        (LogOrigin::Libvirt, libvirt::read(&lines)),
        (LogOrigin::Libvirt, nova::read(&lines, calendar)),
        (LogOrigin::Vsphere, esxi::read(&lines, calendar)),
        (LogOrigin::HyperV, events::read(&lines, calendar, events::hyper_v_event)),
        (LogOrigin::Vsphere, events::read(&lines, calendar, events::vcenter_event)),
        (LogOrigin::Vsphere, tasks::read(&lines, calendar)),
    ] {
        found.iter_mut().for_each(|record| record.migration.origin = Some(origin));
        records.append(&mut found);
    }
    overlap::merge_repeats(&mut records);
    overlap::set_sharing(&mut records);
    let count = |outcome| records.iter().filter(|record| record.outcome == outcome).count();
    let (incomplete, with_storage) = (count(Outcome::Incomplete), count(Outcome::Storage));
    records.retain(|record| record.outcome == Outcome::Completed && record.has_values());
    if records.iter().all(Record::is_dated) {
        sort_by(&mut records, |a, b| a.start().total_cmp(&b.start()));
    }
    let names = BTreeMap::from_iter(lines.iter().filter_map(|line| parse_vm_name(line)));
    let migrations =
        records.into_iter().map(|Record { migration, .. }| match names.get(&migration.vm) {
            Some(name) => LoggedMigration { vm: name.clone(), ..migration },
            None => migration,
        });
    MigrationLog { migrations: migrations.collect(), incomplete, with_storage }
}

/// The lines of a text, with each `Message` that PowerShell's `Format-List` has wrapped joined into one.
fn join_wrapped_lines(text: &str) -> Vec<Cow<'_, str>> {
    let mut lines: Vec<Cow<'_, str>> = Vec::new();
    for line in text.lines() {
        match lines.last_mut() {
            // No record has such short lines. The first of a run stays, to end a wrapped message.
            Some(last) if last.len() < MIN_LINE_BYTES && line.len() < MIN_LINE_BYTES => {}
            Some(last) if last.starts_with("Message ") && line.starts_with("    ") => {
                let last = last.to_mut();
                last.truncate(last.trim_end().len());
                last.push(' ');
                last.push_str(line.trim_start());
            }
            _ => lines.push(Cow::Borrowed(line)),
        }
    }
    lines
}

const MIN_LINE_BYTES: usize = 6;

/// Parses the `(id, name)` of a VM from a line of `qm list` (“101 web01 running 8192”) or
/// `openstack server list` (“| 7c1e… | web01 | ACTIVE |”).
fn parse_vm_name(line: &str) -> Option<(String, String)> {
    let is_table = line.starts_with('|');
    let mut cells = line
        .split(|c: char| if is_table { c == '|' } else { c.is_whitespace() })
        .map(str::trim)
        .filter(|cell| !cell.is_empty());
    let (id, name, state) = (cells.next()?, cells.next()?, cells.next()?);
    // OpenStack ids are UUIDs, and Proxmox VE ids are integers.
    let is_vm = if is_table {
        id.len() == 36 && id.matches('-').count() == 4
    } else {
        id.parse::<u32>().is_ok() && ["running", "stopped"].contains(&state)
    };
    is_vm.then(|| (id.to_owned(), name.to_owned()))
}
