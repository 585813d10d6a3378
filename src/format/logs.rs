//! Reads completed live migrations from the logs of each platform.
//!
//! | platform | what is read |
//! |---|---|
//! | Proxmox VE | the log of a migration task |
//! | libvirt | `virsh domjobinfo VM --completed` |
//! | Hyper-V | the start (event 20413) and the end (20415 or 20417) of each migration: `Get-WinEvent` as CSV, or as a list |
//! | OpenStack | lines of `nova-compute` |
//! | vCenter | begin and end of each migration: events, or the list of tasks, as text or CSV |
//!
//! Logs of several migrations may follow each other. Other lines are skipped, and so are migrations that
//! failed, were canceled or have not ended.
//! Proxmox VE and OpenStack log numbers of VMs: with `qm list` or `openstack server list` in the same text
//! these become names.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::time::Duration;

use crate::base::sorting::sort_by_key;
use crate::migration::learned::Logged;
use crate::units::{Memory, parse_memory, read_decimal, seconds};

/// The completed migrations in a text: those of logs in their order, then those of events.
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
pub fn migrations(text: &str) -> Vec<Logged> {
    let mut reader = Reader::default();
    for line in &unwrapped(text) {
        reader.proxmox(line);
        reader.libvirt(line);
        reader.nova(line);
        reader.event(line);
        reader.names.extend(name(line));
    }
    reader.finish();
    reader.pair_events();
    let Reader {
        mut done, names, ..
    } = reader;
    for one in &mut done {
        if let Some((_, name)) = names.iter().find(|(number, _)| *number == one.vm) {
            one.vm.clone_from(name);
        }
    }
    done
}

/// The lines of a text, with each `Message` that PowerShell's `Format-List` has wrapped joined into one.
fn unwrapped(text: &str) -> Vec<Cow<'_, str>> {
    let mut lines: Vec<Cow<'_, str>> = Vec::new();
    for line in text.lines() {
        match lines.last_mut() {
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

/// Lines with which Proxmox VE reports a failed migration.
const PROXMOX_FAILURES: [&str; 4] = [
    "migration finished with problems",
    "migration aborted",
    "online migrate failure",
    "migration status error",
];

/// No migration is assumed to take this long, so two events that far apart do not belong together.
const MAX_DURATION: Duration = Duration::from_secs(12 * 3_600);

/// What Proxmox VE logs just before it copies memory: the last of these lines counts.
const COPY_BEGINS: [&str; 2] = ["starting online/live migration", "start migrate command to"];

#[derive(Default)]
struct Reader {
    done: Vec<Logged>,
    now: Logged,
    /// Whether the log shows that the current migration completed.
    is_complete: bool,
    /// When memory began to be copied, in seconds of its day.
    began: Option<f64>,
    /// The memory that the current libvirt job sent per second of its transfer.
    bandwidth: Option<Memory>,
    /// The last time of day that was read: lists have it in a line of its own, before the event.
    clock: Option<f64>,
    /// The start and end events, in the order of the text.
    halves: Vec<Half>,
    /// VMs by their number, with their name.
    names: Vec<(String, String)>,
}

/// The start or end of a migration, from a Hyper-V or vCenter event.
#[derive(Debug, Clone, PartialEq)]
struct Half {
    vm: String,
    is_end: bool,
    /// The time of day, in seconds.
    at: Option<f64>,
    /// The downtime, which Hyper-V reports in its end event.
    downtime: Option<Duration>,
}

impl Reader {
    /// Ends the migration that is being read, and keeps it if it completed and has any values.
    fn finish(&mut self) {
        let mut one = std::mem::take(&mut self.now);
        let bandwidth = self.bandwidth.take();
        if let Some(transfer) = bandwidth.and_then(|bandwidth| transfer_time(&one, bandwidth)) {
            // libvirt's “Setup time” covers only QEMU's part of the time outside the transfer.
            one.setup = one.total.map(|total| total.saturating_sub(transfer));
            one.copying = Some(transfer);
        }
        self.began = None;
        let Logged { vm, .. } = &one;
        let nothing = Logged {
            vm: vm.clone(),
            ..Logged::default()
        };
        if std::mem::take(&mut self.is_complete) && one != nothing {
            self.done.push(one);
        }
    }

    fn proxmox(&mut self, line: &str) {
        if let Some(rest) = after(line, "starting migration of VM ") {
            self.finish();
            self.now.vm = word(rest).to_owned();
        } else if PROXMOX_FAILURES.iter().any(|words| line.contains(words)) {
            self.is_complete = false;
            self.finish();
        } else if COPY_BEGINS.iter().any(|words| line.contains(words)) {
            self.began = times_of_day(line).next();
        } else if line.contains("migration status: active (") {
            // Up to version 6: “(transferred 238587094, remaining 4045824000), total 4312604672)”.
            self.now.sent = bytes(line, "transferred ");
            self.now.memory = bytes(line, "total ");
            self.copied_until(times_of_day(line).next());
        } else if let Some(rest) = after(line, "transferred ").filter(|_| line.contains("VM-state"))
        {
            // “4.4 GiB of 8.0 GiB VM-state”, and at the end only what was sent.
            let sizes = rest.split(" VM-state").next().unwrap_or_default();
            let mut sizes = sizes
                .split(" of ")
                .map(|size| parse_memory(size, Memory::ZERO).ok());
            self.now.sent = sizes.next().flatten().or(self.now.sent);
            self.now.memory = sizes.next().flatten().or(self.now.memory);
            self.copied_until(times_of_day(line).next());
        } else if let Some(rest) = after(line, "- downtime ") {
            // Proxmox VE logs the downtime only after the switch to the target.
            self.now.downtime = time(rest);
            self.is_complete = true;
        } else if let Some(rest) = after(line, "migration finished successfully (duration ") {
            let parts = rest
                .split([':', ')'])
                .map_while(|part| part.parse::<u64>().ok());
            let total = parts.fold(0u64, |sum, part| {
                sum.saturating_mul(60).saturating_add(part)
            });
            self.now.total = Some(Duration::from_secs(total));
            self.is_complete = true;
            self.finish();
        }
    }

    fn copied_until(&mut self, now: Option<f64>) {
        let copying = self.began.zip(now).map(|(began, now)| between(began, now));
        self.now.copying = copying.filter(|time| !time.is_zero()).or(self.now.copying);
    }

    fn libvirt(&mut self, line: &str) {
        let Some((name, value)) = line.split_once(':') else {
            return;
        };
        let memory = || parse_memory(value.trim(), Memory::ZERO).ok();
        match name.trim() {
            "Job type" => {
                self.finish();
                self.is_complete = value.trim() == "Completed";
            }
            // Saving, dumping and backing up a VM are jobs too.
            "Operation" => self.is_complete &= value.contains("migration"),
            "Time elapsed" => self.now.total = time(value),
            "Memory processed" => self.now.sent = memory(),
            "Memory total" => self.now.memory = memory(),
            "Memory bandwidth" => {
                let per_second = value.trim().trim_end_matches("/s");
                self.bandwidth = parse_memory(per_second, Memory::ZERO).ok();
            }
            "Total downtime" => self.now.downtime = time(value),
            "Setup time" => {
                self.now.setup = time(value);
                let beside = [self.now.setup, self.now.downtime].map(Option::unwrap_or_default);
                let copying = self
                    .now
                    .total
                    .and_then(|total| total.checked_sub(beside[0]));
                self.now.copying = copying.and_then(|time| time.checked_sub(beside[1]));
            }
            _ => {}
        }
    }

    /// Continues this VM's migration, or starts a new one.
    fn begin(&mut self, vm: &str) {
        if self.now.vm != vm {
            self.finish();
            self.now.vm = vm.to_owned();
        }
    }

    fn nova(&mut self, line: &str) {
        let Some(instance) = after(line, "[instance: ").map(|rest| rest.split(']').next()) else {
            return;
        };
        let instance = instance.unwrap_or_default();
        let prepared = after(line, "Took ").filter(|_| line.contains("for pre_live_migration"));
        if let Some(rest) = prepared {
            self.begin(instance);
            self.now.setup = time(rest);
        } else if let Some(rest) = after(line, "Migration running for ") {
            self.begin(instance);
            self.now.copying = time(rest);
            self.now.sent = bytes(line, "processed=");
            self.now.memory = bytes(line, "total=");
        } else if line.contains("Migration operation has completed") && self.now.vm == instance {
            self.is_complete = true;
            self.finish();
        }
    }

    fn event(&mut self, line: &str) {
        if let Some((vm, total)) = finished_task(line) {
            self.push(vm.to_owned(), Some(total), None);
            return;
        }
        self.clock = times_of_day(line).next().or(self.clock);
        let found = of_hyper_v(line).or_else(|| of_vcenter(line));
        let Some((vm, is_end, downtime)) = found else {
            return;
        };
        self.halves.push(Half {
            vm: vm.to_owned(),
            is_end,
            at: self.clock,
            downtime,
        });
    }

    /// Joins each end with the start next to it. The start of a failed migration has no end, and is dropped.
    /// An end without a start still has its downtime.
    fn pair_events(&mut self) {
        let halves = std::mem::take(&mut self.halves);
        let mut by_vm: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (at, half) in halves.iter().enumerate() {
            by_vm.entry(&half.vm).or_default().push(at);
        }
        let mut totals = BTreeMap::new();
        for events in by_vm.values() {
            // A list has the newest event first or last. The right order gives more pairs, or shorter ones.
            let mut orders = [false, true].map(|newest_first| pairs(&halves, events, newest_first));
            sort_by_key(&mut orders, |pairs| {
                let sum: Duration = pairs.iter().filter_map(|(_, total)| *total).sum();
                (std::cmp::Reverse(pairs.len()), sum)
            });
            let [best, _] = orders;
            totals.extend(best);
        }
        for (at, half) in halves.iter().enumerate() {
            let total = totals.get(&at).copied().flatten();
            if total.is_some() || half.downtime.is_some() {
                self.push(half.vm.clone(), total, half.downtime);
            }
        }
    }

    fn push(&mut self, vm: String, total: Option<Duration>, downtime: Option<Duration>) {
        self.done.push(Logged {
            vm,
            total,
            downtime,
            ..Logged::default()
        });
    }
}

/// The transfer time of a libvirt job, or `None` if the bandwidth contradicts the job's duration.
///
/// QEMU reports the bandwidth of a completed job as the average over its transfer, including the
/// final copy (`migration_calculate_complete` in `migration/migration.c`).
fn transfer_time(job: &Logged, bandwidth: Memory) -> Option<Duration> {
    let transfer = job.sent?.bytes() / bandwidth.bytes();
    (transfer <= job.total?.as_secs_f64()).then(|| seconds(transfer))
}

/// Each end among one VM's `events` that directly follows a start in time, with the duration if it is known.
fn pairs(halves: &[Half], events: &[usize], newest_first: bool) -> Vec<(usize, Option<Duration>)> {
    let pair = |two: &[usize]| {
        let (first, last) = (
            two[usize::from(newest_first)],
            two[usize::from(!newest_first)],
        );
        let (begin, end) = (&halves[first], &halves[last]);
        let total = begin.at.zip(end.at).map(|(begin, end)| between(begin, end));
        let is_pair = !begin.is_end && end.is_end && total.is_none_or(|total| total < MAX_DURATION);
        is_pair.then_some((last, total))
    };
    events.windows(2).filter_map(pair).collect()
}

/// The number and the name of a VM in `qm list` (“101 web01 running 8192”), or in `openstack server list`
/// (“| 7c1e… | web01 | ACTIVE |”).
fn name(line: &str) -> Option<(String, String)> {
    let is_table = line.starts_with('|');
    let mut cells = line
        .split(|part: char| {
            if is_table {
                part == '|'
            } else {
                part.is_whitespace()
            }
        })
        .map(str::trim)
        .filter(|cell| !cell.is_empty());
    let (number, name, state) = (cells.next()?, cells.next()?, cells.next()?);
    let is_vm = if is_table {
        number.len() == 36 && number.matches('-').count() == 4
    } else {
        number.parse::<u32>().is_ok() && ["running", "stopped"].contains(&state)
    };
    is_vm.then(|| (number.to_owned(), name.to_owned()))
}

/// The VM of an event, whether its migration ended, and its downtime.
type Event<'a> = (&'a str, bool, Option<Duration>);

/// The target logs the end as well, but not the downtime: only the source counts.
fn of_hyper_v(line: &str) -> Option<Event<'_>> {
    let quotes = ['\'', '"', '‘', '’', '“', '”'];
    let (before, rest) = line.split_once(" the live migration of virtual machine ")?;
    let vm = rest
        .trim_start()
        .trim_start_matches(quotes)
        .split(quotes)
        .next()?;
    let downtime = after(rest, "blackout time of ").and_then(time);
    let is_begin = before.ends_with("initiated");
    (is_begin || downtime.is_some()).then_some((vm, !is_begin, downtime))
}

/// Storage migrations are ignored.
fn of_vcenter(line: &str) -> Option<Event<'_>> {
    let begins = [("Migrating ", " from "), ("Migrating ", " off host")];
    let ends = [
        ("Virtual machine ", " migrated from "),
        ("Migration of virtual machine ", " from "),
        ("DRS migrated ", " from "),
    ];
    let named = |(before, behind): &(&str, &str)| Some(after(line, before)?.split_once(behind)?.0);
    let begin = begins.iter().find_map(named).map(|vm| (vm, false, None));
    begin.or_else(|| ends.iter().find_map(named).map(|vm| (vm, true, None)))
}

/// The VM and the duration of a completed migration in vCenter's list of tasks.
fn finished_task(line: &str) -> Option<(&str, Duration)> {
    let task = ["Migrate virtual machine", "Relocate virtual machine"];
    let rest = task.iter().find_map(|task| after(line, task))?;
    let vm = rest
        .trim_start_matches(['"', ',', ';', '\t', ' '])
        .split(['"', ',', ';', '\t'])
        .next()
        .filter(|vm| !vm.is_empty())?;
    // The status of a failed task is its error message.
    let mut cells = rest.split(['"', ',', ';', '\t']).map(str::trim);
    cells.find(|cell| ["Completed", "Success"].contains(&cell.trim_end_matches('.')))?;
    let mut times: Vec<f64> = times_of_day(line).collect();
    let (end, begin) = (times.pop()?, times.pop()?);
    Some((vm, between(begin, end)))
}

/// The interval between two times of day, which may span midnight.
fn between(begin: f64, end: f64) -> Duration {
    seconds((end - begin).rem_euclid(86_400.0))
}

/// Every “10:00:04” of a line, also “10:00:04 PM”, in seconds of the day.
fn times_of_day(line: &str) -> impl Iterator<Item = f64> {
    let mut words = line
        .split([' ', ',', '"', 'T', 'Z', '\t', ';', '\u{202f}'])
        .peekable();
    std::iter::from_fn(move || {
        loop {
            let time = words.next()?.split(':').map(str::parse::<f64>);
            let time: Option<Vec<f64>> = time.map(Result::ok).collect();
            let Some(&[hours, minutes, seconds]) = time.as_deref() else {
                continue;
            };
            let half = words.peek().map(|word| word.to_ascii_uppercase());
            let hours = match half.as_deref() {
                Some("AM") => hours % 12.0,
                Some("PM") => hours % 12.0 + 12.0,
                _ => hours,
            };
            return Some((hours * 60.0 + minutes) * 60.0 + seconds);
        }
    })
}

fn after<'a>(line: &'a str, words: &str) -> Option<&'a str> {
    line.split_once(words).map(|(_, rest)| rest)
}

/// The number of bytes that follows these words.
fn bytes(line: &str, words: &str) -> Option<Memory> {
    let value = after(line, words)?.split([',', ')']).next()?;
    Some(Memory::from_bytes_up(value.trim().parse().ok()?))
}

fn word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

/// A number and its unit: “73 ms”, “0.6 seconds”, “30 secs”.
fn time(text: &str) -> Option<Duration> {
    let text = text.trim_start();
    let end = text.find(|part: char| !part.is_ascii_digit() && !matches!(part, '.' | ','));
    let (number, unit) = text.split_at(end.unwrap_or(text.len()));
    let number = read_decimal(number.trim_end_matches(['.', ',']))?.to_f64();
    let is_milliseconds = word(unit).to_ascii_lowercase().starts_with('m');
    Some(seconds(if is_milliseconds {
        number / 1e3
    } else {
        number
    }))
}
