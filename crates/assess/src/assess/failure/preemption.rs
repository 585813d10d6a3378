//! Predicts which running VMs a Windows cluster stops to start VMs of a higher priority.
//!
//! Preemption is on by default (`MinimumPreemptorPriority` of `Get-Cluster`), whatever the plan
//! accepts. Microsoft does not document the choice among equal priorities, so the largest VMs are assumed.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Priority;
use headroom_solver::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, UnitIndex};

use super::Failures;

/// The restarts after a failure for which running VMs are stopped.
#[derive(Default)]
pub(in crate::assess) struct Preemption {
    /// The units that start only because others stop.
    pub(in crate::assess) started: Vec<UnitIndex>,
    /// The units of surviving hosts that stop.
    pub(in crate::assess) stopped: Vec<UnitIndex>,
    /// The new host of each unit of the failed hosts, if it gets one.
    pub(super) restarts: Vec<(UnitIndex, Option<HostIndex>)>,
}

fn priority(cluster: &Cluster, unit: UnitIndex) -> Priority {
    cluster.unit(unit).vms.iter().map(|vm| cluster.vms[*vm].priority).min().unwrap_or_default()
}

fn memory(cluster: &Cluster, unit: UnitIndex) -> i64 {
    cluster.kind_of(unit).running.demand[Dimension::Memory]
}

impl Failures<'_> {
    /// The preemption after a failure that lacks capacity. `None` if no VM is stopped.
    pub(in crate::assess) fn preemption(&self, failed: &[HostIndex]) -> Option<Preemption> {
        let cluster = self.cluster();
        if !self.assessment.simulator.preempts_by_itself() || cluster.sheds() || failed.is_empty() {
            return None;
        }
        let mut free =
            FreeCapacity::empty(cluster, cluster.exclusion_is_hard).after_failure_of(failed);
        let (mut running, mut waiting) = (vec![Vec::new(); cluster.hosts.len()], Vec::new());
        for unit in cluster.unit_indices() {
            let (kind, host) = (cluster.kind_of(unit), self.placement.host_of(unit)?);
            if !failed.contains(&host) {
                free.put(&kind.running, host, 1);
                running[host].push(unit);
            } else if kind.restarts {
                waiting.push(unit);
            }
        }
        sort_by_key(&mut waiting, |unit| (priority(cluster, *unit), -memory(cluster, *unit)));
        let mut result = Preemption::default();
        for unit in waiting {
            let claim = &cluster.kind_of(unit).restart;
            let choices = free
                .open_hosts()
                .filter_map(|host| Some((host, units_to_stop(&free, unit, host, &running[host])?)));
            let choice = choices.min_by_key(|(host, stopped)| {
                (stopped.len(), -free.on_host(*host)[Dimension::Memory])
            });
            result.restarts.push((unit, choice.as_ref().map(|(host, _)| *host)));
            let Some((host, stopped)) = choice else { continue };
            for other in &stopped {
                free.take_back(&cluster.kind_of(*other).running, host, 1);
            }
            free.put(claim, host, 1);
            running[host].retain(|other| !stopped.contains(other));
            result.started.extend((!stopped.is_empty()).then_some(unit));
            result.stopped.extend(stopped);
        }
        (!result.stopped.is_empty()).then_some(result)
    }
}

/// The units of a lower priority that must stop before a host accepts `unit`. `None` if that is not enough.
fn units_to_stop(
    free: &FreeCapacity,
    unit: UnitIndex,
    host: HostIndex,
    running: &[UnitIndex],
) -> Option<Vec<UnitIndex>> {
    let cluster = free.cluster();
    let claim = &cluster.kind_of(unit).restart;
    free.is_legal(claim, host).then_some(())?;
    let (mut available, mut stopped) = (*free.on_host(host), Vec::new());
    if claim.demand.fits(&available) {
        return Some(stopped);
    }
    let mut candidates = running.to_vec();
    candidates.retain(|other| priority(cluster, *other) > priority(cluster, unit));
    sort_by_key(&mut candidates, |other| (priority(cluster, *other), memory(cluster, *other)));
    while !claim.demand.fits(&available) {
        let other = candidates.pop()?;
        available += cluster.kind_of(other).running.demand;
        stopped.push(other);
    }
    Some(stopped)
}
