//! Determines whether each VM restarts when its host fails.
//!
//! Each host failure is simulated, as for all other restart results. A VM that stays down gets no
//! restart time.

use std::cell::LazyCell;

use super::Answers;
use crate::cluster::{Cluster, HostIndex, VmIndex};
use crate::migration::{StaysDown, VmTimes, migration_times};
use crate::model::Plan;
use crate::scheduler::RestartState;
use crate::settings::Effort;
use crate::survival::{
    ClusterHealth, FailureOutcome, Health, Level, QuorumAndStorage, Verdict, VmOutcome,
};

/// The downtime of the VMs of each group. It is unbounded after a host failure that may stop the
/// cluster. Capacity on the other hosts is not checked.
#[doc(hidden)]
pub fn times_away(plan: &Plan, cluster: &Cluster) -> Vec<VmTimes> {
    let mut all = migration_times(plan);
    if let Some(why) = stops_with_a_host(cluster, &QuorumAndStorage::of(cluster)) {
        for times in all.iter_mut().filter(|times| times.unplanned.is_ok()) {
            times.unplanned = Err(why);
        }
    }
    all
}

/// What the death of a single host does to the whole cluster, if it may stop that: it depends on the
/// host where a witness or a storage runs on one.
fn stops_with_a_host(cluster: &Cluster, ground: &QuorumAndStorage) -> Option<StaysDown> {
    let stops = |host: HostIndex| ground.may_die(host).footing() == Health::Lost;
    match (
        cluster.hosts_in_service().any(stops),
        cluster.hosts_in_service().all(stops),
    ) {
        (false, _) => None,
        (true, false) => Some(StaysDown::ClusterMayStop),
        (true, true) => Some(StaysDown::ClusterStops),
    }
}

/// Whether it is known already that every VM restarts, whichever host dies: then none has to be played.
fn are_proved(cluster: &Cluster, levels: &[Level]) -> bool {
    let fail_alone = cluster.failure_units.iter().all(|unit| unit.name.is_none());
    // What survives more failures survives one.
    let is_survived = |level: &Level| level.failures > 0 && level.verdict == Verdict::Survives;
    fail_alone && !cluster.sheds() && levels.iter().any(is_survived)
}

/// The downtime of the VMs of each group, without a restart time for those that stay down or have no host.
pub(super) fn downtimes(plan: &Plan, answers: &Answers) -> Vec<VmTimes> {
    let (cluster, placement, failures) = (
        &answers.cluster,
        &answers.placement,
        answers.tested_failures(),
    );
    let mut times = times_away(plan, cluster);
    if failures.ha_blocker().is_some() {
        for times in times.iter_mut().filter(|times| times.unplanned.is_ok()) {
            times.unplanned = Err(StaysDown::NotRestarted);
        }
        return times;
    }
    // Of each group: all VMs, and those of them that stay down.
    let mut groups = vec![(0_u32, 0_u32); times.len()];
    let mut count = |vm: VmIndex, number: u32, stuck: u32| {
        if let Some(group) = groups.get_mut(cluster.vms[vm].group) {
            *group = (group.0 + number, group.1 + stuck);
        }
    };
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        let host = vm.unit.and_then(|unit| placement.host_of(unit));
        count(index, 1, u32::from(host.is_none()));
    }
    let is_open =
        !are_proved(cluster, &answers.levels) || answers.restart.state == RestartState::Fail;
    let (state, predict) = (LazyCell::new(|| answers.situation()), failures.predictor());
    for host in cluster.hosts_in_service().filter(|_| is_open) {
        let mut outcome = FailureOutcome::in_state(
            &state,
            placement,
            &[host],
            ClusterHealth::FIRM,
            Effort::QUICK,
        );
        if failures.scheduler_matters() {
            let result = failures.evaluate_with(outcome, &predict);
            outcome = if result.verdict == Verdict::Fails {
                result.expected
            } else {
                result.best_case
            };
        }
        for fate in [VmOutcome::FindsNoRoom, VmOutcome::StaysDown] {
            outcome.vms(fate).for_each(|vm| count(vm, 0, 1));
        }
    }
    for (times, (all, stuck)) in times.iter_mut().zip(groups) {
        if stuck > 0 && times.unplanned.is_ok() {
            times.unplanned = Err(if stuck == all {
                StaysDown::NoRoom
            } else {
                StaysDown::SomeNoRoom
            });
        }
    }
    times
}
