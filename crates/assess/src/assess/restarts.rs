//! Determines whether each VM restarts when its host fails.
//!
//! Each host failure is simulated, as for all other restart results. A VM that stays down gets no
//! restart time.
//!
//! Invariant: the simulation is skipped only if HA restarts nothing, or if capacity is proved for
//! every host failure and the restart check does not fail.

use std::cell::LazyCell;

use headroom_migration::{StaysDown, VmTimes, migration_times};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};
use headroom_solver::survival::{
    ClusterHealth, FailureOutcome, Health, Level, QuorumAndStorage, Verdict, VmOutcome,
};

use super::Assessment;
use crate::scheduler::RestartState;

/// The downtime of the VMs of each group. It is unbounded after a host failure that may stop the
/// cluster. Capacity on the other hosts is not checked.
pub fn downtimes_ignoring_capacity(plan: &Plan, cluster: &Cluster) -> Vec<VmTimes> {
    let mut group_times = migration_times(plan);
    if let Some(reason) = cluster_stop_risk(cluster, &QuorumAndStorage::from_cluster(cluster)) {
        for times in group_times.iter_mut().filter(|times| times.unplanned.is_ok()) {
            times.unplanned = Err(reason);
        }
    }
    group_times
}

/// Whether some or all single host failures stop the cluster, or `None` if none does. Hosts can
/// differ, because a witness or storage may run on one of them.
fn cluster_stop_risk(
    cluster: &Cluster,
    quorum_and_storage: &QuorumAndStorage,
) -> Option<StaysDown> {
    let stops =
        |host: HostIndex| quorum_and_storage.after_host_failure(host).overall() == Health::Lost;
    match (cluster.hosts_in_service().any(stops), cluster.hosts_in_service().all(stops)) {
        (false, _) => None,
        (true, false) => Some(StaysDown::ClusterMayStop),
        (true, true) => Some(StaysDown::ClusterStops),
    }
}

/// Whether `levels` already prove that every VM restarts after any single host failure, so that no
/// simulation is needed.
fn are_restarts_proved(cluster: &Cluster, levels: &[Level]) -> bool {
    let hosts_fail_individually = cluster.failure_units.iter().all(|unit| unit.name.is_none());
    // Surviving several failures implies surviving one.
    let is_survived = |level: &Level| level.failures > 0 && level.verdict == Verdict::Survives;
    hosts_fail_individually && !cluster.sheds() && levels.iter().any(is_survived)
}

/// The downtime of the VMs of each group, without a restart time for those that stay down or have no host.
pub(super) fn downtimes(
    plan: &Plan,
    assessment: &Assessment,
    tests_failures: bool,
) -> Vec<VmTimes> {
    let (cluster, placement, failures) =
        (&assessment.cluster, &assessment.placement, assessment.tested_failures());
    let mut times = downtimes_ignoring_capacity(plan, cluster);
    if failures.ha_blocker().is_some() {
        for times in times.iter_mut().filter(|times| times.unplanned.is_ok()) {
            times.unplanned = Err(StaysDown::NotRestarted);
        }
        return times;
    }
    // For each VM group, `(all VMs, VMs that stay down)`.
    let mut counts = vec![(0_u32, 0_u32); times.len()];
    let mut add_counts = |vm: VmIndex, total: u32, down: u32| {
        if let Some(group) = counts.get_mut(cluster.vms[vm].group) {
            *group = (group.0 + total, group.1 + down);
        }
    };
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        let host = vm.unit.and_then(|unit| placement.host_of(unit));
        add_counts(index, 1, u32::from(host.is_none()));
    }
    let needs_simulation = !are_restarts_proved(cluster, &assessment.levels)
        || assessment.restart.state == RestartState::Fail;
    let (state, predict) = (LazyCell::new(|| assessment.placement_state()), failures.predictor());
    for host in cluster.hosts_in_service().filter(|_| tests_failures && needs_simulation) {
        let mut outcome = FailureOutcome::simulate_in(
            &state,
            placement,
            &[host],
            ClusterHealth::HEALTHY,
            Effort::QUICK,
        );
        if failures.scheduler_matters() {
            let result = failures.evaluate_with(outcome, &predict);
            outcome =
                if result.verdict == Verdict::Fails { result.expected } else { result.best_case };
        }
        for down_outcome in [VmOutcome::FindsNoRoom, VmOutcome::StaysDown] {
            outcome.vms(down_outcome).for_each(|vm| add_counts(vm, 0, 1));
        }
    }
    for (times, (total, down)) in times.iter_mut().zip(counts) {
        if down > 0 && times.unplanned.is_ok() {
            times.unplanned =
                Err(if down == total { StaysDown::NoRoom } else { StaysDown::SomeNoRoom });
        }
    }
    times
}
