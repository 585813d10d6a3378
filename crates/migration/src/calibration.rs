//! Calibrates the migration model from logs of past migrations.
//!
//! rate = memory sent / copy time; setup = total − copy time − downtime
//!
//! The median of several migrations is used. The memory that a VM sent counts as its memory in use.
//! The logged pauses give the range of the pause. A short copy gives only a lower bound of the rate,
//! unless copies of different sizes agree. So does one of mostly empty memory, unless its progress
//! shows how fast the used part was sent. Each value must then pass a replay of the logs.
//!
//! Some platforms log only durations. A line is then fitted to duration over VM size: its slope is
//! the time per byte, and its intercept is the setup time. The Theil-Sen estimator is used because
//! it tolerates outliers. The fit uses the plan's memory in use, which stays an assumption
//! if it is one. With VMs of one size, the plan's setup time is kept.
//!
//! `screening` first removes the entries that show no memory copy of this plan, and `sharing` treats
//! the migrations that overlapped.
//!
//! Invariant: a rate or time that the logs do not determine stays `None`.

mod drains;
mod limits;
mod origin;
pub mod replay;
pub mod screening;
mod sharing;

use headroom_model::edit::names::split_member;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use headroom_model::base::sorting::sort_by;
use headroom_model::model::{Plan, VmGroup, member_name};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{ByteRate, Memory, Percent, seconds};

use crate::{VmInputs, goodput};
pub use origin::LogOrigin;

/// The smallest transfer that yields a rate. Connection setup dominates smaller ones.
const MIN_SENT: Memory = Memory::from_mib(64);
/// The smallest difference in size for which a pair of VMs yields a slope.
const MIN_SIZE_DIFFERENCE: Memory = Memory::from_gib(1);
/// This many copies of different sizes show a rate, if they agree on it.
const MIN_AGREEING_COPIES: usize = 3;
/// The highest ratio between rates that agree, and the lowest between sizes that differ.
const MAX_RATE_RATIO: f64 = 1.25;
const MIN_SIZE_RATIO: f64 = 1.5;
/// The firmware and video memory that some platforms include in the logged size of a VM.
const MAX_DEVICE_MEMORY: Memory = Memory::from_mib(64);
/// The minimum number of VM pairs for fitting a line.
const MIN_PAIRS: usize = 3;
/// The shortest copy that shows a rate, in a log with whole seconds and in a more precise one.
const MIN_COPY_TIMES: [Duration; 2] = [Duration::from_secs(5), Duration::from_secs(1)];

/// The slowest published scan for zero pages, in bytes per second (github.com/david78k/migration).
const SLOW_SCAN_RATE: f64 = 2e9;

/// Up to this sharing, a migration counts as alone. Tasks that follow each other overlap slightly.
const MAX_SHARING_ALONE: Percent = Percent::new(110);

/// A prediction is far from a log if they differ by more than this ratio.
const MAX_RATIO: f64 = 1.3;

/// The minimum number of pauses that give a range.
const MIN_DOWNTIMES: usize = 3;

/// The migrations in some logs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MigrationLog {
    /// The completed live migrations.
    pub migrations: Vec<LoggedMigration>,
    /// How many others failed, were canceled or had not ended.
    pub incomplete: usize,
    /// How many others moved storage or a stopped VM.
    pub with_storage: usize,
}

impl MigrationLog {
    /// Gives the VM of this name its memory, unless the log has that. Returns whether the name occurs.
    pub fn set_memory(&mut self, vm: &str, memory: Memory) -> bool {
        let (vm, mut occurs) = (vm.to_lowercase(), false);
        for entry in self.migrations.iter_mut().filter(|entry| entry.vm.to_lowercase() == vm) {
            (entry.memory, occurs) = (entry.memory.or(Some(memory)), true);
        }
        occurs
    }
}

/// A migration from a platform's log, with the values that the log contains.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LoggedMigration {
    /// The VM's name or number in the log. Empty if the log has neither.
    pub vm: String,
    /// Memory of the VM.
    pub memory: Option<Memory>,
    /// Memory sent.
    pub sent: Option<Memory>,
    /// The duration of the memory copy.
    pub copying: Option<Duration>,
    /// The rate while the copy sent used memory and skipped little, if the log shows its progress.
    pub sending_rate: Option<ByteRate>,
    /// The time from the migration request until the VM ran on the target.
    pub total: Option<Duration>,
    /// How long the VM was paused.
    pub downtime: Option<Duration>,
    /// The setup time before the first byte was sent.
    pub setup: Option<Duration>,
    /// The mean number of migrations on its link, including itself. It is 100% if it ran alone, and
    /// `None` if the log has no times of day.
    pub sharing: Option<Percent>,
    /// The transport, if the log shows it.
    pub transport: Option<TransportOption>,
    /// Whether the platform logs a move of disks in the same way.
    pub may_include_disks: bool,
    /// The platforms that write such a log.
    pub origin: Option<LogOrigin>,
}

/// The calibrated values. A value is `None` if the logs do not determine it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Calibration {
    /// The transfer rate of one migration.
    pub rate: Option<ByteRate>,
    /// The setup time, which the platform needs in addition to the copy.
    pub setup: Option<Duration>,
    /// The time to resume a paused VM on the target. Logs do not determine it.
    pub resume: Option<Duration>,
    /// Memory in use of VMs, sorted by name.
    pub in_use: Vec<(String, Memory)>,
    /// The shortest, median and longest pause.
    pub pauses: Option<[Duration; 3]>,
    /// The logged transport, if the plan assumes another.
    pub transport: Option<TransportOption>,
}

impl LoggedMigration {
    /// The transfer rate. `None` if the log lacks the values, or if too little was sent.
    pub fn rate(&self) -> Option<ByteRate> {
        let (sent, time) = self.sent.zip(self.copying)?;
        let rate = sent.bytes() / time.as_secs_f64();
        let is_significant = sent >= MIN_SENT && !time.is_zero();
        is_significant.then(|| ByteRate::from_bytes_per_second(rate as u64))
    }

    /// Whether other migrations took a notable part of its link.
    pub fn is_shared(&self) -> bool {
        self.sharing > Some(MAX_SHARING_ALONE)
    }

    /// Whether the network limited the copy, and the log can resolve its duration.
    fn shows_rate(&self) -> bool {
        let Some((sent, time)) = self.sent.zip(self.copying) else {
            return false;
        };
        let empty = self.memory.unwrap_or(sent).minus(sent);
        let is_scan_minor =
            empty <= sent || empty.bytes() / SLOW_SCAN_RATE <= time.as_secs_f64() / 5.0;
        let is_precise =
            [Some(time), self.total].into_iter().flatten().any(|time| time.subsec_nanos() > 0);
        is_scan_minor && time >= MIN_COPY_TIMES[usize::from(is_precise)]
    }

    /// The time spent outside the copy.
    pub fn setup(&self) -> Option<Duration> {
        let subtract_copy = |total: Duration| {
            let copying = self.copying?.saturating_add(self.downtime.unwrap_or_default());
            total.checked_sub(copying)
        };
        self.setup.or_else(|| self.total.and_then(subtract_copy))
    }
}

/// The values that the logs suggest, before the replay. The rate comes only from migrations that ran alone.
fn candidates(plan: &Plan, logged: &[LoggedMigration]) -> Calibration {
    let alone = Vec::from_iter(logged.iter().filter(|entry| !entry.is_shared()).cloned());
    let (measured, speed) = (calibrate_from_measurements(logged), find_speed(plan, &alone));
    Calibration { rate: speed.rate, setup: speed.setup.or(measured.setup), ..measured }
}

/// The rate of some migrations, and the setup time if it comes from the same line.
fn find_speed(plan: &Plan, logged: &[LoggedMigration]) -> Calibration {
    if let Some(lower_bound) = lower_median(logged.iter().filter_map(LoggedMigration::rate)) {
        let assumed = goodput::alone(&EffectiveNetwork::from_plan(plan));
        let clear = logged.iter().filter(|entry| entry.shows_rate());
        let rate = lower_median(clear.filter_map(LoggedMigration::rate))
            .or_else(|| lower_median(logged.iter().filter_map(|entry| entry.sending_rate)))
            .or_else(|| common_rate(logged));
        let rate = rate.or((lower_bound > assumed).then_some(lower_bound));
        return Calibration { rate, ..Calibration::default() };
    }
    // No entry yields a rate, so fit a line to the total times.
    let timed = logged.iter().filter_map(|entry| Some((entry, entry.total?)));
    let points = timed.filter_map(|(entry, total)| {
        Some((memory_to_send(plan, entry)?.bytes(), total.as_secs_f64()))
    });
    let points = Vec::from_iter(points);
    let line =
        fit_theil_sen(&points).or_else(|| fit_without_setup(plan, &points)).unwrap_or_default();
    Calibration { rate: replay::refined_rate(plan, logged, &line), ..line }
}

/// The memory in use of a logged VM, as the plan specifies or assumes it.
fn memory_to_send(plan: &Plan, entry: &LoggedMigration) -> Option<Memory> {
    // The duration of a VM with local disks includes their copy.
    let vm = replay::replayed_vm(plan, entry).filter(|vm| !vm.local_disks)?;
    Some(VmInputs::from_group(&vm, plan.platform).in_use)
}

/// The median rate of `(bytes, seconds)` points after the plan's setup time. `None` if that time is
/// most of every migration.
fn fit_without_setup(plan: &Plan, points: &[(f64, f64)]) -> Option<Calibration> {
    let network = EffectiveNetwork::from_plan(plan);
    let fixed = (network.setup.value + network.resume.value).as_secs_f64();
    let min_copy = fixed.max(MIN_COPY_TIMES[0].as_secs_f64());
    let long = points.iter().filter(|(_, time)| time - fixed >= min_copy);
    let rate = lower_median(long.map(|(bytes, time)| (bytes / (time - fixed)) as u64))?;
    Some(Calibration {
        rate: Some(ByteRate::from_bytes_per_second(rate)),
        ..Calibration::default()
    })
}

/// The rate on which several copies of different sizes agree. Neither rounding nor the scan for zero
/// pages has then distorted it.
fn common_rate(logged: &[LoggedMigration]) -> Option<ByteRate> {
    let median = lower_median(logged.iter().filter_map(LoggedMigration::rate))?;
    let agrees = |entry: &&LoggedMigration| {
        let rate = entry.rate().unwrap_or_default().bytes_per_second() as f64;
        let ratio = rate / median.bytes_per_second() as f64;
        ratio.max(1.0 / ratio) <= MAX_RATE_RATIO
    };
    let sizes: Vec<Memory> = logged.iter().filter(agrees).filter_map(|entry| entry.sent).collect();
    let (smallest, largest) = (sizes.iter().min()?, sizes.iter().max()?);
    (sizes.len() >= MIN_AGREEING_COPIES && largest.bytes() >= MIN_SIZE_RATIO * smallest.bytes())
        .then_some(median)
}

/// Gives each entry the name that its VM has in the plan, by its id or its name in any case. An entry
/// without either gets a name if exactly one VM has the logged memory size.
pub(crate) fn with_vm_names(plan: &Plan, logged: &[LoggedMigration]) -> Vec<LoggedMigration> {
    let unique_name = |memory: Memory| {
        let has_matching_size = |group: &&VmGroup| {
            let assigned = group.memory.assigned();
            assigned <= memory && memory <= assigned.plus(MAX_DEVICE_MEMORY)
        };
        let mut groups = plan.vms.iter().filter(has_matching_size);
        let candidate = groups.next().filter(|group| group.count == 1)?;
        groups.next().is_none().then(|| candidate.name.clone())
    };
    // `None`: several VMs have this name or id.
    let mut names: BTreeMap<String, Option<String>> = BTreeMap::new();
    let mut add = |key: &str, name: &String| {
        let known = names.entry(key.to_lowercase()).or_insert_with(|| Some(name.clone()));
        known.take_if(|known| known != name);
    };
    for group in &plan.vms {
        for (member, name) in member_names(group).enumerate() {
            add(&name, &name);
            // Proxmox VE logs `vm:101` as `101`.
            if let Some(id) = group.ids.get(member) {
                add(id.strip_prefix("vm:").unwrap_or(id), &name);
            }
        }
    }
    let entries = logged.iter().map(|entry| {
        let name = if entry.vm.is_empty() {
            entry.memory.and_then(unique_name)
        } else {
            names.get(&entry.vm.to_lowercase()).cloned().flatten()
        };
        LoggedMigration { vm: name.unwrap_or_else(|| entry.vm.clone()), ..entry.clone() }
    });
    entries.collect()
}

/// The setup time, the pauses and the memory in use that the logs contain directly.
fn calibrate_from_measurements(logged: &[LoggedMigration]) -> Calibration {
    // Dirty pages are sent again, so the amount sent is limited to the size of the VM.
    let named_entries =
        logged.iter().filter(|entry| !entry.vm.is_empty() && entry.sent > Some(Memory::ZERO));
    let in_use =
        named_entries.filter_map(|entry| Some((entry.vm.clone(), entry.sent?.min(entry.memory?))));
    Calibration {
        setup: median_time(logged.iter().filter_map(LoggedMigration::setup)),
        pauses: pause_range(logged.iter().filter_map(|entry| entry.downtime).collect()),
        in_use: latest_by_name(in_use.collect()),
        ..Calibration::default()
    }
}

/// Sorts by VM name, and keeps only the last entry of each VM, which is the most current.
fn latest_by_name(mut in_use: Vec<(String, Memory)>) -> Vec<(String, Memory)> {
    // The sort is stable and `dedup_by` keeps the first entry, so put the latest first.
    in_use.reverse();
    sort_by(&mut in_use, |a, b| a.0.cmp(&b.0));
    in_use.dedup_by(|later, first| later.0 == first.0);
    in_use
}

/// The shortest, median and longest pause, without one in twenty at each end.
fn pause_range(mut pauses: Vec<Duration>) -> Option<[Duration; 3]> {
    sort_by(&mut pauses, Ord::cmp);
    let (count, outliers) = (pauses.len(), pauses.len() / 20);
    (count >= MIN_DOWNTIMES)
        .then(|| [outliers, count / 2, count - 1 - outliers].map(|position| pauses[position]))
}

/// Fits a line to `(bytes, seconds)` points, using the median slope of all pairs and the median
/// intercept. Returns `None` if there are too few pairs or the slope is not positive.
fn fit_theil_sen(points: &[(f64, f64)]) -> Option<Calibration> {
    let pairs = points.iter().enumerate().flat_map(|(index, a)| {
        let others = points[index + 1..].iter();
        others.map(move |b| (b.0 - a.0, b.1 - a.1))
    });
    let is_significant = |(bytes, _): &(f64, f64)| bytes.abs() >= MIN_SIZE_DIFFERENCE.bytes();
    let mut slopes: Vec<f64> =
        pairs.filter(is_significant).map(|(bytes, time)| time / bytes).collect();
    sort_by(&mut slopes, f64::total_cmp);
    let slope = *slopes.get(slopes.len() / 2)?;
    let intercepts = points.iter().map(|(bytes, time)| time - bytes * slope);
    let intercept = lower_median(intercepts.map(|intercept| seconds(intercept.max(0.0))));
    let is_valid_fit = slopes.len() >= MIN_PAIRS && slope > 0.0;
    is_valid_fit.then(|| Calibration {
        rate: Some(ByteRate::from_bytes_per_second((1.0 / slope) as u64)),
        setup: intercept,
        ..Calibration::default()
    })
}

/// The median, which is the mean of the two middle values of an even number.
fn median_time(times: impl Iterator<Item = Duration> + Clone) -> Option<Duration> {
    let lower = lower_median(times.clone())?;
    let Reverse(upper) = lower_median(times.map(Reverse))?;
    Some(lower + upper.saturating_sub(lower) / 2)
}

/// The median. For an even number of values, it is the lower of the middle two.
fn lower_median<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<T> = values.collect();
    sort_by(&mut values, Ord::cmp);
    values.get(values.len().checked_sub(1)? / 2).copied()
}

impl Calibration {
    /// Whether the logs determine no value.
    pub fn is_empty(&self) -> bool {
        *self == Calibration::default()
    }

    /// Returns the plan with the calibrated values, and the number of VMs that matched by name.
    pub fn apply_to(&self, plan: &Plan) -> (Plan, usize) {
        let mut plan = plan.clone();
        if let Some(transport) = self.transport {
            transport.apply_to(&mut plan);
        }
        if let Some(rate) = self.rate {
            limits::adopt_rate(&mut plan, rate);
        }
        if let Some(setup) = self.setup {
            plan.network.setup = Some(truncate_to_millis(setup));
        }
        if let Some(resume) = self.resume {
            plan.network.resume = Some(truncate_to_millis(resume));
        }
        if let Some(pauses) = self.pauses {
            let network = &mut plan.network;
            [network.shortest_pause, network.typical_pause, network.longest_pause] =
                pauses.map(truncate_to_millis).map(Some);
        }
        let (mut position, mut matched_vms) = (0, 0);
        while let Some(group) = plan.vms.get(position) {
            let sizes =
                Vec::from_iter(member_names(group).map(|name| find_size(&self.in_use, &name)));
            let measured = sizes.iter().position(Option::is_some);
            if let Some(member) = measured.filter(|_| sizes.contains(&None)) {
                // The value of a row is that of all its VMs, so a measured one gets its own.
                split_member(&mut plan, position, member as u32);
                continue;
            }
            if let Some(in_use) = lower_median(sizes.iter().flatten().copied()) {
                let group = &mut plan.vms[position];
                group.memory_in_use = Some(in_use.min(group.memory.assigned()));
                matched_vms += sizes.len();
            }
            position += 1;
        }
        (plan, matched_vms)
    }
}

/// Truncates to whole milliseconds, the precision of a plan file.
fn truncate_to_millis(time: Duration) -> Duration {
    Duration::from_millis(u64::try_from(time.as_millis()).unwrap_or(u64::MAX))
}

/// Looks up the memory of a VM in `sizes`, which must be sorted by name.
fn find_size(sizes: &[(String, Memory)], vm: &str) -> Option<Memory> {
    let index = sizes.binary_search_by(|(name, _)| name.as_str().cmp(vm));
    index.ok().map(|index| sizes[index].1)
}

/// The group of the plan that has a VM of this name.
pub fn find_vm_group<'a>(plan: &'a Plan, vm: &str) -> Option<&'a VmGroup> {
    let mut groups = plan.vms.iter();
    groups.find(|group| member_names(group).any(|name| name == vm))
}

fn member_names(group: &VmGroup) -> impl Iterator<Item = String> {
    (0..group.count.min(MAX_MEMBERS)).map(|member| member_name(&group.name, group.count, member))
}

/// The maximum number of members of a group that are looked up by name.
const MAX_MEMBERS: u32 = 10_000;
/// The maximum number of migrations to learn from. The cost of a line fit is quadratic.
const MAX_POINTS: usize = 500;

/// The total time of a logged migration, if the log determines it.
pub fn total(logged: &LoggedMigration) -> Option<Duration> {
    logged.total.or_else(|| {
        let copying = logged.copying?.as_secs_f64();
        let [downtime, setup] = [logged.downtime, logged.setup].map(Option::unwrap_or_default);
        Some(seconds(copying + downtime.as_secs_f64() + setup.as_secs_f64()))
    })
}
