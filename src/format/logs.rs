//! Reads completed live migrations from the logs of each platform.
//!
//! | platform | what is read |
//! |---|---|
//! | Proxmox VE | the log of a migration task |
//! | libvirt | `virsh domjobinfo VM --completed` |
//! | Hyper-V | the start (event 20413) and the end (20415 or 20417) of each migration: `Get-WinEvent` as CSV, or as a list |
//! | ESXi | each `SrcVMotionResult` in `hostd.log` |
//! | OpenStack | lines of `nova-compute` |
//! | vCenter | begin and end of each migration: events, or the list of tasks, as text or CSV |
//!
//! A text may contain several logs. Unrelated lines are skipped, and so are migrations that failed,
//! were canceled or have not ended.
//!
//! Proxmox VE and OpenStack log VM ids. If the text also contains the output of `qm list` or
//! `openstack server list`, the ids are replaced with names.
//!
//! Parsing has three stages. The first reads the lines. Proxmox VE, libvirt and OpenStack lines
//! fill in one migration at a time, while Hyper-V and vCenter events are only collected. The second
//! pairs those events, and the third replaces ids, so a VM table may appear anywhere in the text.
//! Dates are ignored, and durations between lines come from the time of day.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::time::Duration;

use headroom_migration::calibration::LoggedMigration;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::units::{Memory, parse_memory, read_decimal, seconds};

/// Parses the completed migrations in a text. Those from logs come first, in order, followed by
/// those from pairs of events.
///
/// ```
/// use headroom::format::logs::migrations;
///
/// let log = "\
/// 2026-01-05 10:00:00 starting migration of VM 101 to node 'pve2' (10.0.0.2)
/// 2026-01-05 10:00:04 start migrate command to unix:/run/qemu-server/101.migrate
/// 2026-01-05 10:00:12 migration active, transferred 3.5 GiB of 4.0 GiB VM-state, 457.0 MiB/s
/// 2026-01-05 10:00:13 average migration speed: 455.0 MiB/s - downtime 73 ms
/// 2026-01-05 10:00:18 migration finished successfully (duration 00:00:18)";
/// let found = migrations(log);
/// assert_eq!((found.len(), found[0].vm.as_str()), (1, "101"));
/// assert_eq!(found[0].total.map(|time| time.as_secs()), Some(18));
/// ```
pub fn migrations(text: &str) -> Vec<LoggedMigration> {
    let mut parser = LogParser::default();
    for line in &join_wrapped_lines(text) {
        parser.read_disk_copy(line);
        parser.read_proxmox(line);
        parser.read_libvirt(line);
        parser.read_nova(line);
        parser.read_esxi(line);
        parser.read_event(line);
        parser.names.extend(parse_vm_name(line));
    }
    parser.finish_migration();
    parser.pair_events();
    let LogParser { mut completed, names, .. } = parser;
    for migration in &mut completed {
        if let Some((_, name)) = names.iter().find(|(id, _)| *id == migration.vm) {
            migration.vm.clone_from(name);
        }
    }
    completed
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

/// Lines with which Proxmox VE reports a failed migration.
const PROXMOX_FAILURES: [&str; 4] = [
    "migration finished with problems",
    "migration aborted",
    "online migrate failure",
    "migration status error",
];

/// No migration is assumed to take this long, so two events that far apart do not belong together.
const MAX_DURATION: Duration = Duration::from_secs(12 * 3_600);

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

/// An OpenStack progress line gives the amount sent only if at most this percentage remains.
const MAX_REMAINING_PERCENT: u32 = 5;

/// A line-by-line parser. The format is not known in advance, so every line is passed to each
/// `read_*` method.
#[derive(Default)]
struct LogParser {
    completed: Vec<LoggedMigration>,
    /// The migration whose log is being read.
    current: LoggedMigration,
    /// Whether the log shows that the current migration completed.
    is_complete: bool,
    /// The start of the memory copy, in seconds since midnight.
    copy_start: Option<f64>,
    /// The start of the current OpenStack task.
    task_start: Option<f64>,
    /// The start of a disk copy that is under way.
    disk_start: Option<f64>,
    /// The duration of the current migration's disk copies, which its total excludes.
    disk_time: Duration,
    /// Whether it copied disks for an unknown time.
    has_untimed_disks: bool,
    /// Whether the lines belong to a vMotion result.
    is_in_vmotion: bool,
    /// The memory that the current libvirt job sent per second of its transfer.
    bandwidth: Option<Memory>,
    /// The most recent time of day, in seconds. `Format-List` prints it on a separate line before
    /// the event's message.
    last_time: Option<f64>,
    /// The start and end events, in the order of the text.
    events: Vec<MigrationEvent>,
    /// The `(id, name)` of each listed VM.
    names: Vec<(String, String)>,
}

/// The start or end of a migration, from a Hyper-V or vCenter event.
#[derive(Debug, Clone, PartialEq)]
struct MigrationEvent {
    vm: String,
    is_end: bool,
    /// The time of day, in seconds.
    time: Option<f64>,
    /// The downtime, which Hyper-V reports in its end event.
    downtime: Option<Duration>,
}

impl LogParser {
    /// Ends the migration that is being read, and keeps it if it completed and has any values.
    fn finish_migration(&mut self) {
        let mut migration = std::mem::take(&mut self.current);
        let bandwidth = self.bandwidth.take();
        if let Some(transfer) = bandwidth.and_then(|bandwidth| transfer_time(&migration, bandwidth))
        {
            // libvirt's “Setup time” covers only QEMU's part of the time outside the transfer.
            migration.setup = migration.total.map(|total| total.saturating_sub(transfer));
            migration.copying = Some(transfer);
        }
        let disk_time = std::mem::take(&mut self.disk_time);
        migration.total = migration.total.map(|total| total.saturating_sub(disk_time));
        if std::mem::take(&mut self.has_untimed_disks) {
            (migration.total, migration.setup, migration.copying) = (None, None, None);
        }
        (self.copy_start, self.task_start, self.disk_start, self.is_in_vmotion) =
            (None, None, None, false);
        let LoggedMigration { vm, .. } = &migration;
        let empty = LoggedMigration { vm: vm.clone(), ..LoggedMigration::default() };
        if std::mem::take(&mut self.is_complete) && migration != empty {
            self.completed.push(migration);
        }
    }

    /// Times the disk copies of a Proxmox VE task.
    fn read_disk_copy(&mut self, line: &str) {
        let has_any = |markers: &[&str]| markers.iter().any(|marker| line.contains(marker));
        if has_any(&DISK_START_MARKERS) {
            self.disk_start = self.disk_start.or(times_of_day(line).next());
            self.has_untimed_disks |= self.disk_start.is_none();
        } else if (has_any(&COPY_START_MARKERS) || line.contains(" on remote node"))
            && let Some((start, end)) = self.disk_start.take().zip(times_of_day(line).next())
        {
            self.disk_time += elapsed(start, end);
        }
    }

    /// Reads a vMotion result, whose times are in microseconds. It has no total, because vCenter's part of the task is missing.
    fn read_esxi(&mut self, line: &str) {
        if line.contains("SrcVMotionResult") {
            self.finish_migration();
            (self.is_in_vmotion, self.is_complete) = (true, line.contains("succeeded"));
        }
        if !self.is_in_vmotion {
            return;
        }
        let time = |name| {
            text_after(line, name)?
                .split(',')
                .next()?
                .trim()
                .parse()
                .ok()
                .map(Duration::from_micros)
        };
        self.current.downtime = time("vmDowntime = ").or(self.current.downtime);
        self.current.copying = time("memPrecopyTime = ").or(self.current.copying);
        self.bandwidth = bytes_after(line, "vmPrecopyBandwidth = ").or(self.bandwidth);
        self.current.sent = self
            .bandwidth
            .zip(self.current.copying)
            .map(|(rate, time)| Memory::from_bytes_up((rate.bytes() * time.as_secs_f64()) as u64));
    }

    fn read_proxmox(&mut self, line: &str) {
        if let Some(rest) = text_after(line, "starting migration of VM ") {
            self.finish_migration();
            self.current.vm = first_word(rest).to_owned();
        } else if PROXMOX_FAILURES.iter().any(|marker| line.contains(marker)) {
            self.is_complete = false;
            self.finish_migration();
        } else if COPY_START_MARKERS.iter().any(|marker| line.contains(marker)) {
            self.copy_start = times_of_day(line).next();
        } else if line.contains("migration status: active (") {
            // Up to version 6: “(transferred 238587094, remaining 4045824000), total 4312604672)”.
            self.current.sent = bytes_after(line, "transferred ");
            self.current.memory = bytes_after(line, "total ");
            self.update_copy_time(times_of_day(line).next());
        } else if let Some(rest) =
            text_after(line, "transferred ").filter(|_| line.contains("VM-state"))
        {
            // Progress lines have “4.4 GiB of 8.0 GiB VM-state”. The final line has only the amount
            // sent.
            let sizes = rest.split(" VM-state").next().unwrap_or_default();
            let mut sizes = sizes.split(" of ").map(|size| parse_memory(size, Memory::ZERO).ok());
            self.current.sent = sizes.next().flatten().or(self.current.sent);
            self.current.memory = sizes.next().flatten().or(self.current.memory);
            self.update_copy_time(times_of_day(line).next());
        } else if let Some(rest) = text_after(line, "- downtime ") {
            // Proxmox VE logs the downtime only after the switch to the target.
            self.current.downtime = parse_duration(rest);
            self.is_complete = true;
        } else if let Some(rest) = text_after(line, "migration finished successfully (duration ") {
            // `rest` has hours, minutes and seconds, as in “00:00:18)”.
            let parts = rest.split([':', ')']).map_while(|part| part.parse::<u64>().ok());
            let total = parts.fold(0u64, |sum, part| sum.saturating_mul(60).saturating_add(part));
            self.current.total = Some(Duration::from_secs(total));
            self.is_complete = true;
            self.finish_migration();
        }
    }

    /// Extends the copy time to `now`, the time of day of a progress line.
    fn update_copy_time(&mut self, now: Option<f64>) {
        let copying = self.copy_start.zip(now).map(|(copy_start, now)| elapsed(copy_start, now));
        self.current.copying = copying.filter(|time| !time.is_zero()).or(self.current.copying);
    }

    fn read_libvirt(&mut self, line: &str) {
        let Some((name, value)) = line.split_once(':') else {
            return;
        };
        let memory = || parse_memory(value.trim(), Memory::ZERO).ok();
        match name.trim() {
            "Job type" => {
                self.finish_migration();
                self.is_complete = value.trim() == "Completed";
            }
            // Saving, dumping and backing up a VM are jobs too.
            "Operation" => self.is_complete &= value.contains("migration"),
            "Time elapsed" => self.current.total = parse_duration(value),
            "Memory processed" => self.current.sent = memory(),
            "File processed" => self.has_untimed_disks = memory() > Some(Memory::ZERO),
            "Memory total" => self.current.memory = memory(),
            "Memory bandwidth" => {
                let per_second = value.trim().trim_end_matches("/s");
                self.bandwidth = parse_memory(per_second, Memory::ZERO).ok();
            }
            "Total downtime" => self.current.downtime = parse_duration(value),
            "Setup time" => {
                self.current.setup = parse_duration(value);
                // `virsh` prints this line after the total and the downtime. `finish_migration`
                // replaces this estimate if the job has a plausible bandwidth.
                let [setup, downtime] =
                    [self.current.setup, self.current.downtime].map(Option::unwrap_or_default);
                let copying = self.current.total.and_then(|total| total.checked_sub(setup));
                self.current.copying = copying.and_then(|time| time.checked_sub(downtime));
            }
            _ => {}
        }
    }

    /// Continues this VM's migration, or starts a new one.
    fn switch_to_vm(&mut self, vm: &str) {
        if self.current.vm != vm {
            self.finish_migration();
            self.current.vm = vm.to_owned();
        }
    }

    fn read_nova(&mut self, line: &str) {
        let Some(instance) = text_after(line, "[instance: ").map(|rest| rest.split(']').next())
        else {
            return;
        };
        let instance = instance.unwrap_or_default();
        let setup_text =
            text_after(line, "Took ").filter(|_| line.contains("for pre_live_migration"));
        let now = times_of_day(line).next();
        let start_before = |time: Option<Duration>| Some(now? - time?.as_secs_f64());
        if let Some(rest) = setup_text {
            self.finish_migration();
            self.switch_to_vm(instance);
            self.current.setup = parse_duration(rest);
            self.task_start = start_before(self.current.setup);
        } else if let Some(rest) = text_after(line, "Migration running for ") {
            self.switch_to_vm(instance);
            let remaining = text_after(rest, "memory ")
                .and_then(|text| text.split('%').next()?.parse::<u32>().ok());
            let is_final = remaining.is_some_and(|percent| percent <= MAX_REMAINING_PERCENT);
            self.current.copying = parse_duration(rest).filter(|_| is_final);
            self.current.sent = bytes_after(line, "processed=").filter(|_| is_final);
            self.current.memory =
                bytes_after(line, "total=").filter(|memory| *memory > Memory::ZERO);
            self.has_untimed_disks |= text_after(rest, "disk ")
                .and_then(|disk| bytes_after(disk, "total="))
                > Some(Memory::ZERO);
        } else if line.contains("Migration operation has completed") && self.current.vm == instance
        {
            self.current.total = self.task_start.zip(now).map(|(start, end)| elapsed(start, end));
            self.is_complete = true;
            self.finish_migration();
        }
    }

    /// Reads a Hyper-V or vCenter event, or a vCenter task.
    fn read_event(&mut self, line: &str) {
        if let Some((vm, total)) = parse_completed_task(line) {
            self.push_completed(vm.to_owned(), Some(total), None);
            return;
        }
        self.last_time = times_of_day(line).next().or(self.last_time);
        let parsed = parse_hyper_v_event(line).or_else(|| parse_vcenter_event(line));
        let Some((vm, is_end, downtime)) = parsed else {
            return;
        };
        self.events.push(MigrationEvent {
            vm: vm.to_owned(),
            is_end,
            time: self.last_time,
            downtime,
        });
    }

    /// Pairs each end event with the adjacent start event of the same VM. The start of a failed
    /// migration has no end, and is dropped. An end without a start still contributes its downtime.
    fn pair_events(&mut self) {
        let events = std::mem::take(&mut self.events);
        let mut by_vm: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, event) in events.iter().enumerate() {
            by_vm.entry(&event.vm).or_default().push(index);
        }
        // The duration of each paired migration, by the index of its end event.
        let mut totals = BTreeMap::new();
        for indices in by_vm.values() {
            // Events may be sorted in either direction. Choose the one that yields more pairs, or
            // else the shorter total time.
            let mut orders =
                [false, true].map(|newest_first| find_pairs(&events, indices, newest_first));
            sort_by_key(&mut orders, |pairs| {
                let sum: Duration = pairs.iter().filter_map(|(_, total)| *total).sum();
                (std::cmp::Reverse(pairs.len()), sum)
            });
            let [best, _] = orders;
            totals.extend(best);
        }
        for (index, event) in events.iter().enumerate() {
            let total = totals.get(&index).copied().flatten();
            if total.is_some() || event.downtime.is_some() {
                self.push_completed(event.vm.clone(), total, event.downtime);
            }
        }
    }

    fn push_completed(&mut self, vm: String, total: Option<Duration>, downtime: Option<Duration>) {
        self.completed.push(LoggedMigration { vm, total, downtime, ..LoggedMigration::default() });
    }
}

/// The transfer time of a libvirt job, or `None` if the bandwidth contradicts the job's duration.
///
/// QEMU reports the bandwidth of a completed job as the average over its transfer, including the
/// final copy (`migration_calculate_complete` in `migration/migration.c`).
fn transfer_time(job: &LoggedMigration, bandwidth: Memory) -> Option<Duration> {
    let transfer = job.sent?.bytes() / bandwidth.bytes();
    (transfer <= job.total?.as_secs_f64()).then(|| seconds(transfer))
}

/// Finds each end event that directly follows a start event in time, and returns its index with the
/// duration, if known. `indices` selects the events of one VM.
fn find_pairs(
    events: &[MigrationEvent],
    indices: &[usize],
    newest_first: bool,
) -> Vec<(usize, Option<Duration>)> {
    let pair = |window: &[usize]| {
        let (start_index, end_index) =
            (window[usize::from(newest_first)], window[usize::from(!newest_first)]);
        let (begin, end) = (&events[start_index], &events[end_index]);
        let total = begin.time.zip(end.time).map(|(begin, end)| elapsed(begin, end));
        let is_pair = !begin.is_end && end.is_end && total.is_none_or(|total| total < MAX_DURATION);
        is_pair.then_some((end_index, total))
    };
    indices.windows(2).filter_map(pair).collect()
}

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

/// An event as `(VM name, is end event, downtime)`.
type ParsedEvent<'a> = (&'a str, bool, Option<Duration>);

/// Parses an event of the source host. The target host also logs the end, but without the downtime,
/// so that event is ignored.
fn parse_hyper_v_event(line: &str) -> Option<ParsedEvent<'_>> {
    let quotes = ['\'', '"', '‘', '’', '“', '”'];
    let (before, rest) = line.split_once(" the live migration of virtual machine ")?;
    let vm = rest.trim_start().trim_start_matches(quotes).split(quotes).next()?;
    let downtime = text_after(rest, "blackout time of ").and_then(parse_duration);
    let is_begin = before.ends_with("initiated");
    (is_begin || downtime.is_some()).then_some((vm, !is_begin, downtime))
}

/// Parses a vCenter event by the text before and after the VM's name. Storage migrations are
/// ignored.
fn parse_vcenter_event(line: &str) -> Option<ParsedEvent<'_>> {
    let start_patterns = [("Migrating ", " from "), ("Migrating ", " off host")];
    let end_patterns = [
        ("Virtual machine ", " migrated from "),
        ("Migration of virtual machine ", " from "),
        ("DRS migrated ", " from "),
    ];
    let vm_name =
        |(prefix, suffix): &(&str, &str)| Some(text_after(line, prefix)?.split_once(suffix)?.0);
    let begin = start_patterns.iter().find_map(vm_name).map(|vm| (vm, false, None));
    begin.or_else(|| end_patterns.iter().find_map(vm_name).map(|vm| (vm, true, None)))
}

/// The VM and the duration of a completed migration in vCenter's list of tasks.
fn parse_completed_task(line: &str) -> Option<(&str, Duration)> {
    let task_names = ["Migrate virtual machine", "Relocate virtual machine"];
    let rest = task_names.iter().find_map(|task| text_after(line, task))?;
    let vm = rest
        .trim_start_matches(['"', ',', ';', '\t', ' '])
        .split(['"', ',', ';', '\t'])
        .next()
        .filter(|vm| !vm.is_empty())?;
    // The status of a failed task is its error message.
    let mut cells = rest.split(['"', ',', ';', '\t']).map(str::trim);
    cells.find(|cell| ["Completed", "Success"].contains(&cell.trim_end_matches('.')))?;
    // The last two times in the row are the start and the completion.
    let mut times: Vec<f64> = times_of_day(line).collect();
    let (end, begin) = (times.pop()?, times.pop()?);
    Some((vm, elapsed(begin, end)))
}

/// The interval between two times of day, which may span midnight.
fn elapsed(begin: f64, end: f64) -> Duration {
    seconds((end - begin).rem_euclid(86_400.0))
}

/// Every time in a line, such as “10:00:04” or “10:00:04 PM”, in seconds since midnight.
fn times_of_day(line: &str) -> impl Iterator<Item = f64> {
    // `T` and `Z` delimit an ISO 8601 time. U+202F is a narrow space that may precede AM or PM.
    let mut words = line.split([' ', ',', '"', 'T', 'Z', '\t', ';', '\u{202f}']).peekable();
    std::iter::from_fn(move || {
        loop {
            let time = words.next()?.split(':').map(str::parse::<f64>);
            let time: Option<Vec<f64>> = time.map(Result::ok).collect();
            let Some(&[hours, minutes, seconds]) = time.as_deref() else {
                continue;
            };
            let meridiem = words.peek().map(|word| word.to_ascii_uppercase());
            let hours = match meridiem.as_deref() {
                Some("AM") => hours % 12.0,
                Some("PM") => hours % 12.0 + 12.0,
                _ => hours,
            };
            return Some((hours * 60.0 + minutes) * 60.0 + seconds);
        }
    })
}

fn text_after<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    line.split_once(marker).map(|(_, rest)| rest)
}

/// Parses the byte count that follows `marker`.
fn bytes_after(line: &str, marker: &str) -> Option<Memory> {
    let value = text_after(line, marker)?.split([',', ')']).next()?;
    Some(Memory::from_bytes_up(value.trim().parse().ok()?))
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

/// Parses a leading duration such as “73 ms”, “0.6 seconds” or “30 secs”. Any unit that starts with
/// “m” means milliseconds, and any other means seconds.
fn parse_duration(text: &str) -> Option<Duration> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | ','));
    let (number, unit) = text.split_at(end.unwrap_or(text.len()));
    let number = read_decimal(number.trim_end_matches(['.', ',']))?.to_f64();
    let is_milliseconds = first_word(unit).to_ascii_lowercase().starts_with('m');
    Some(seconds(if is_milliseconds { number / 1e3 } else { number }))
}
