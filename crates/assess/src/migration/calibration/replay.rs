//! Replays logged migrations, and rejects the learned values that fit them worse.
//!
//! The error is the mean of |ln(predicted / logged)|. A log that has the amount sent is replayed
//! with that amount, so that an assumed workload cannot distort the values that all VMs share.

use std::time::Duration;

use super::{
    Calibration, LoggedMigration, MAX_POINTS, candidates, find_size, find_vm_group, total,
};
use crate::migration::precopy::{Times, outcome};
use crate::migration::{Environment, VmInputs};
use crate::model::{Plan, VmGroup, WorkloadProfile};

/// A value is rejected if it adds more than this to the error, which is about 2%.
const TOLERANCE: f64 = 0.02;

/// The error of a logged migration that is predicted not to finish.
const UNFINISHED_ERROR: f64 = 5.0;

/// The values that the logs suggest, divided by the result of the replay.
#[non_exhaustive]
pub struct CheckedCalibration {
    /// The values to apply.
    pub accepted: Calibration,
    /// Those with which the plan would fit the logs worse.
    pub rejected: Calibration,
}

/// Learns from the logs, and tests each value against the plan's own.
pub fn check(plan: &Plan, logged: &[LoggedMigration]) -> CheckedCalibration {
    let (mut accepted, mut rejected) = (candidates(plan, logged), Calibration::default());
    let replayed: Vec<_> = logged
        .iter()
        .take(MAX_POINTS)
        .filter_map(|entry| Some((entry, replayed_vm(plan, entry)?)))
        .collect();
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
    CheckedCalibration { accepted, rejected }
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

/// The predicted times, for the same phases that the entry covers.
pub fn predict(environment: &Environment, entry: &LoggedMigration, vm: &VmGroup) -> Option<Times> {
    let mut environment = *environment;
    if entry.total.or(entry.setup).is_none() && entry.copying.is_some() {
        environment.network.setup.value = Duration::ZERO;
    }
    environment.is_replicated &= entry.sent.is_none();
    outcome(&environment.live(&VmInputs::from_group(vm, environment.platform.id))?).times()
}

fn total_error(environment: &Environment, entry: &LoggedMigration, vm: &VmGroup) -> f64 {
    let Some(logged) = total(entry).filter(|time| !time.is_zero()) else {
        return 0.0;
    };
    predict(environment, entry, vm)
        .map_or(UNFINISHED_ERROR, |times| libm::log(times.total.div_duration_f64(logged)).abs())
}
