//! Calibrates the migration model from logs of past migrations.
//!
//! rate = memory sent / copy time; setup = total − copy time − downtime
//!
//! The median of several migrations is used. The memory that a VM sent counts as its memory in use.
//! The logged pauses give the range of the pause. A short copy, or one of mostly empty memory,
//! gives only a lower bound of the rate, unless copies of different sizes agree. Each value must then pass a replay of the logs.
//!
//! Some platforms log only durations. A line is then fitted to duration over VM size: its slope is
//! the time per byte, and its intercept is the setup time. The Theil-Sen estimator is used because
//! it tolerates outliers. The fit assumes a share of memory in use, which is part of the result
//! because the rate is valid only with it. With VMs of one size, the plan's setup time is kept.
//!
//! Invariant: a rate or time that the logs do not determine stays `None`.

mod limits;
#[doc(hidden)]
pub mod replay;

use std::cmp::Reverse;
use std::time::Duration;

use headroom_model::base::sorting::sort_by;
use headroom_model::model::{Plan, VmGroup, member_name};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{ByteRate, Memory, seconds};

use crate::{VmInputs, goodput};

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

/// The minimum number of pauses that give a range.
const MIN_DOWNTIMES: usize = 3;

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
    /// The time from the migration request until the VM ran on the target.
    pub total: Option<Duration>,
    /// How long the VM was paused.
    pub downtime: Option<Duration>,
    /// The setup time before the first byte was sent.
    pub setup: Option<Duration>,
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
}

impl LoggedMigration {
    /// The transfer rate. `None` if the log lacks the values, or if too little was sent.
    pub fn rate(&self) -> Option<ByteRate> {
        let (sent, time) = self.sent.zip(self.copying)?;
        let rate = sent.bytes() / time.as_secs_f64();
        let is_significant = sent >= MIN_SENT && !time.is_zero();
        is_significant.then(|| ByteRate::from_bytes_per_second(rate as u64))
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

/// Calibrates from logged migrations. The plan supplies VM sizes that the logs lack.
pub fn learn(plan: &Plan, logged: &[LoggedMigration]) -> Calibration {
    replay::check(plan, &with_vm_names(plan, logged)).accepted
}

/// The values that the logs suggest, before the replay.
fn candidates(plan: &Plan, logged: &[LoggedMigration]) -> Calibration {
    let mut measured = calibrate_from_measurements(logged);
    if let Some(lower_bound) = lower_median(logged.iter().filter_map(LoggedMigration::rate)) {
        let assumed = goodput::alone(&EffectiveNetwork::from_plan(plan));
        measured.rate = measured.rate.or((lower_bound > assumed).then_some(lower_bound));
        return measured;
    }
    // No entry yields a rate, so fit a line to the total times.
    let sizes = memory_in_use_by_name(plan);
    let sized_entries =
        logged.iter().filter_map(|entry| Some((entry, find_size(&sizes, &entry.vm)?)));
    let sized_entries: Vec<(&LoggedMigration, Memory)> = sized_entries.take(MAX_POINTS).collect();
    let points = sized_entries.iter().filter_map(|(entry, size)| {
        let total = entry.total?.as_secs_f64();
        Some((size.bytes(), total))
    });
    let points: Vec<(f64, f64)> = points.collect();
    let Some(line) = fit_theil_sen(&points).or_else(|| fit_without_setup(plan, &points)) else {
        return measured;
    };
    let assumed_sizes = sized_entries.iter().map(|(entry, size)| (entry.vm.clone(), *size));
    let mut fitted = Calibration {
        in_use: if measured.in_use.is_empty() {
            latest_by_name(assumed_sizes.collect())
        } else {
            measured.in_use
        },
        pauses: measured.pauses,
        ..line
    };
    fitted.rate = replay::refined_rate(plan, logged, &fitted);
    fitted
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

/// Replaces each logged id with the name that the VM has in the plan. An entry without either gets a
/// name if exactly one VM has the logged memory size.
pub fn with_vm_names(plan: &Plan, logged: &[LoggedMigration]) -> Vec<LoggedMigration> {
    let unique_name = |memory: Memory| {
        let has_matching_size = |group: &&VmGroup| {
            let assigned = group.memory.assigned();
            assigned <= memory && memory <= assigned.plus(MAX_DEVICE_MEMORY)
        };
        let mut groups = plan.vms.iter().filter(has_matching_size);
        let candidate = groups.next().filter(|group| group.count == 1)?;
        groups.next().is_none().then(|| candidate.name.clone())
    };
    let entries = logged.iter().map(|entry| {
        let inferred_name = if entry.vm.is_empty() {
            entry.memory.and_then(unique_name)
        } else {
            name_for_id(plan, &entry.vm)
        };
        LoggedMigration { vm: inferred_name.unwrap_or_else(|| entry.vm.clone()), ..entry.clone() }
    });
    entries.collect()
}

/// The name of the VM with this id. Proxmox VE logs `vm:101` as `101`.
fn name_for_id(plan: &Plan, logged: &str) -> Option<String> {
    if find_vm_group(plan, logged).is_some() {
        return None;
    }
    let is_logged = |id: &String| id.strip_prefix("vm:").unwrap_or(id).eq_ignore_ascii_case(logged);
    plan.vms.iter().find_map(|group| {
        let member = group.ids.iter().position(is_logged)?;
        Some(member_name(&group.name, group.count, member as u32))
    })
}

/// Calibrates from the amounts and times that the logs contain directly, without fitting a line.
fn calibrate_from_measurements(logged: &[LoggedMigration]) -> Calibration {
    // Dirty pages are sent again, so the amount sent is limited to the size of the VM.
    let named_entries =
        logged.iter().filter(|entry| !entry.vm.is_empty() && entry.sent > Some(Memory::ZERO));
    let in_use =
        named_entries.filter_map(|entry| Some((entry.vm.clone(), entry.sent?.min(entry.memory?))));
    Calibration {
        rate: lower_median(
            logged.iter().filter(|entry| entry.shows_rate()).filter_map(LoggedMigration::rate),
        )
        .or_else(|| common_rate(logged)),
        setup: median_time(logged.iter().filter_map(LoggedMigration::setup)),
        resume: None,
        pauses: pause_range(logged.iter().filter_map(|entry| entry.downtime).collect()),
        in_use: latest_by_name(in_use.collect()),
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

/// The memory in use of each VM of the plan, sorted by name.
fn memory_in_use_by_name(plan: &Plan) -> Vec<(String, Memory)> {
    let mut sizes: Vec<(String, Memory)> = Vec::new();
    // The duration of a VM with local disks includes their copy.
    for group in plan.vms.iter().filter(|group| !group.local_disks) {
        let in_use = VmInputs::from_group(group, plan.platform).in_use;
        sizes.extend(member_names(group).map(|name| (name, in_use)));
    }
    sort_by(&mut sizes, |a, b| a.0.cmp(&b.0));
    sizes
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

    /// Returns the plan with the calibrated values, and the number of VM groups that matched by
    /// name.
    pub fn apply_to(&self, plan: &Plan) -> (Plan, usize) {
        let mut plan = plan.clone();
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
        let mut matched_groups = 0;
        for group in &mut plan.vms {
            let in_use = member_names(group).filter_map(|name| find_size(&self.in_use, &name));
            if let Some(in_use) = lower_median(in_use) {
                group.memory_in_use = Some(in_use.min(group.memory.assigned()));
                matched_groups += 1;
            }
        }
        (plan, matched_groups)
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
/// The maximum number of migrations in a line fit, whose cost is quadratic.
const MAX_POINTS: usize = 500;

/// The total time of a logged migration, if the log determines it.
pub fn total(logged: &LoggedMigration) -> Option<Duration> {
    logged.total.or_else(|| {
        let copying = logged.copying?.as_secs_f64();
        let [downtime, setup] = [logged.downtime, logged.setup].map(Option::unwrap_or_default);
        Some(seconds(copying + downtime.as_secs_f64() + setup.as_secs_f64()))
    })
}
