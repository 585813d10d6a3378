//! Replays logged migrations, and rejects the learned values that fit them worse.
//!
//! The error is the mean of |ln(predicted / logged)|. A log that has the amount sent is replayed
//! with that amount, so that an assumed workload cannot distort the values that all VMs share.

use std::collections::BTreeMap;
use std::time::Duration;

use headroom_model::model::{Plan, VmGroup, WorkloadProfile};
use headroom_model::units::{ByteRate, Percent};

use super::screening::Screened;
use super::{
    Calibration, LoggedMigration, MAX_RATIO, candidates, find_size, find_vm_group, lower_median,
    sharing, total,
};
use crate::precopy::{Times, outcome};
use crate::{Environment, VmInputs, goodput};

/// A value is rejected if it adds more than this to the error, which is about 2%.
const TOLERANCE: f64 = 0.02;

/// The error of a logged migration that is predicted not to finish.
const UNFINISHED_ERROR: f64 = 5.0;

/// A mismatch is reported only if it also exceeds this time.
const MAX_DIFFERENCE: Duration = Duration::from_secs(3);

/// The values that the logs suggest, divided by the result of the replay.
pub struct CheckedCalibration {
    /// The values to apply.
    pub accepted: Calibration,
    /// Those with which the plan would fit the logs worse.
    pub rejected: Calibration,
    /// The range of the rate, if only overlapping migrations show it.
    pub rate_range: Option<[ByteRate; 2]>,
}

/// Learns from the logs, and tests each value against the plan's own.
pub fn check(plan: &Plan, screened: &Screened) -> CheckedCalibration {
    let (logged, transport) = (&screened.usable[..], screened.transport);
    let plan = &Calibration { transport, ..Calibration::default() }.apply_to(plan).0;
    let (mut accepted, mut rejected) = (candidates(plan, logged), Calibration::default());
    let rate_range = accepted.rate.is_none().then(|| sharing::rate_range(plan, logged)).flatten();
    accepted.rate = accepted.rate.or_else(|| {
        sharing::corrected_rate(plan, logged, rate_range?, percent_of_logs(plan, logged))
    });
    let replayed: Vec<_> =
        logged.iter().filter_map(|entry| Some((entry, replayed_vm(plan, entry)?))).collect();
    let error = |calibration: &Calibration| {
        let environment = Environment::from_plan(&calibration.apply_to(plan).0);
        replayed.iter().map(|(entry, vm)| total_error(&environment, entry, vm)).sum::<f64>()
            / replayed.len().max(1) as f64
    };
    // The rate and the setup time can compensate for each other, so they are also dropped together.
    for (drops_rate, drops_setup) in [(true, false), (false, true), (true, true)] {
        let mut reduced = accepted.clone();
        let (rate, setup) =
            (reduced.rate.take_if(|_| drops_rate), reduced.setup.take_if(|_| drops_setup));
        if error(&reduced) + TOLERANCE < error(&accepted) {
            (accepted, rejected.rate, rejected.setup) =
                (reduced, rejected.rate.or(rate), rejected.setup.or(setup));
        }
    }
    reject_memory(plan, logged, &mut accepted, &mut rejected);
    CheckedCalibration { accepted: Calibration { transport, ..accepted }, rejected, rate_range }
}

/// The rate with which the model best reproduces logged durations. A fit of durations alone counts
/// the pages that are sent again as part of the first copy, and so gives too low a rate.
pub(super) fn refined_rate(
    plan: &Plan,
    logged: &[LoggedMigration],
    fitted: &Calibration,
) -> Option<ByteRate> {
    /// The fitted rate stays if the median prediction is at most this many percent too long.
    const MAX_EXCESS_PERCENT: u64 = 10;
    let percent_of_logs = |rate: u64| {
        let rate = Some(ByteRate::from_bytes_per_second(rate));
        percent_of_logs(&Calibration { rate, ..fitted.clone() }.apply_to(plan).0, logged)
    };
    let mut low = fitted.rate?.bytes_per_second();
    let mut high = low.saturating_mul(4);
    if percent_of_logs(low) <= Some(100 + MAX_EXCESS_PERCENT) || percent_of_logs(high) > Some(100) {
        return fitted.rate;
    }
    while high - low > low / 100 + 1 {
        let middle = low.midpoint(high);
        if percent_of_logs(middle) > Some(100) {
            low = middle;
        } else {
            high = middle;
        }
    }
    Some(ByteRate::from_bytes_per_second(high))
}

/// The median of the predicted times, in percent of the logged ones.
fn percent_of_logs(plan: &Plan, logged: &[LoggedMigration]) -> Option<u64> {
    let environment = Environment::from_plan(plan);
    lower_median(logged.iter().filter_map(|entry| {
        let (vm, logged) = (replayed_vm(plan, entry)?, total(entry)?);
        let time = predict(&environment, entry, &vm).map_or(Duration::MAX, |times| times.total);
        Some((100.0 * time.div_duration_f64(logged)) as u64)
    }))
}

/// A VM whose migration a plan does not reproduce.
pub struct Mismatch {
    /// The name of the VM.
    pub vm: String,
    /// The median of its logged times.
    pub logged: Duration,
    /// The plan's time, or `None` if the migration does not finish.
    pub predicted: Option<Duration>,
}

/// The VM for which a plan is furthest from the logs, if that is far.
pub fn worst_mismatch(plan: &Plan, logged: &[LoggedMigration]) -> Option<Mismatch> {
    let environment = Environment::from_plan(plan);
    let mut by_vm: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for entry in logged {
        if let Some((time, vm)) = total(entry).zip(planned_vm(plan, entry)) {
            let predicted = predict(&environment, entry, &vm).map(|times| times.total);
            by_vm.entry(&entry.vm).or_default().push((time, predicted));
        }
    }
    let mut worst = (MAX_RATIO, None);
    for (vm, times) in by_vm {
        let (logged, predicted) = lower_median(times.into_iter())?;
        let time = predicted.unwrap_or(Duration::MAX);
        let ratio = time.max(logged).div_duration_f64(time.min(logged));
        if ratio > worst.0 && time.abs_diff(logged) > MAX_DIFFERENCE {
            worst = (ratio, Some(Mismatch { vm: vm.to_owned(), logged, predicted }));
        }
    }
    worst.1
}

/// The VM of a log entry as the plan has it, or else as [`replayed_vm`] derives it.
pub fn planned_vm(plan: &Plan, entry: &LoggedMigration) -> Option<VmGroup> {
    // The logged times do not include a copy of local disks.
    let planned = find_vm_group(plan, &entry.vm).filter(|vm| !vm.local_disks);
    planned.cloned().or_else(|| replayed_vm(plan, entry))
}

/// Keeps an entered memory in use that fits its VM's last migration better. A busy guest sends pages repeatedly.
fn reject_memory(
    plan: &Plan,
    logged: &[LoggedMigration],
    accepted: &mut Calibration,
    rejected: &mut Calibration,
) {
    let (environment, sizes) =
        (Environment::from_plan(&accepted.apply_to(plan).0), accepted.in_use.clone());
    let fits_worse = |name: &str| {
        let entry = logged.iter().rfind(|entry| entry.vm == name)?;
        let vm = find_vm_group(plan, name).filter(|vm| vm.memory_in_use.is_some())?;
        let learned = VmGroup { memory_in_use: find_size(&sizes, name), ..vm.clone() };
        Some(
            total_error(&environment, entry, vm) + TOLERANCE
                < total_error(&environment, entry, &learned),
        )
    };
    rejected.in_use =
        accepted.in_use.extract_if(.., |(name, _)| fits_worse(name) == Some(true)).collect();
}

/// The VM with which a log entry is replayed. `None` if its size is unknown.
pub fn replayed_vm(plan: &Plan, entry: &LoggedMigration) -> Option<VmGroup> {
    let Some(sent) = entry.sent else {
        return find_vm_group(plan, &entry.vm)
            .cloned()
            .or_else(|| Some(VmGroup::new(&entry.vm, entry.memory?, 1)));
    };
    let mut vm = VmGroup::new(&entry.vm, entry.memory.unwrap_or(sent).max(sent), 1);
    (vm.memory_in_use, vm.workload.profile) = (Some(sent), WorkloadProfile::Idle);
    Some(vm)
}

/// The predicted times, for the same phases that the entry covers, and with its share of the link.
pub fn predict(environment: &Environment, entry: &LoggedMigration, vm: &VmGroup) -> Option<Times> {
    let mut environment = *environment;
    if entry.total.or(entry.setup).is_none() && entry.copying.is_some() {
        environment.network.setup.value = Duration::ZERO;
    }
    environment.is_replicated &= entry.sent.is_none();
    let mut migration = environment.live(&VmInputs::from_group(vm, environment.platform.id))?;
    if let Some(sharing) = entry.sharing.filter(|_| entry.is_shared()).map(Percent::factor) {
        let together = goodput::together(&environment.network, sharing.ceil() as u64);
        let share =
            ByteRate::from_bytes_per_second((together.bytes_per_second() as f64 / sharing) as u64);
        migration = migration.with_goodput(share.min(goodput::alone(&environment.network)));
    }
    outcome(&migration).times()
}

fn total_error(environment: &Environment, entry: &LoggedMigration, vm: &VmGroup) -> f64 {
    let Some(logged) = total(entry).filter(|time| !time.is_zero()) else {
        return 0.0;
    };
    predict(environment, entry, vm)
        .map_or(UNFINISHED_ERROR, |times| libm::log(times.total.div_duration_f64(logged)).abs())
}
