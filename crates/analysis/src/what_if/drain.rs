//! Takes the steps and the time of a drain from the maintenance schedule.

use std::collections::{BTreeMap, BTreeSet};

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{
    DrainScheduler, HostSchedule, MoveKind, Schedule, ShutdownReason, Step,
};
use headroom_model::edit::names::split_member;
use headroom_model::model::{Plan, Power};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};

use super::proposal::Proposal;
use crate::advice::drains;
use crate::advice::moves::{Move, MoveMethod, MoveTime, Moves, Proof, move_times};
use crate::advice::recommendation::edit::{Departure, EditedPlan};
use crate::advice::recommendation::{Baseline, assess_current};
use crate::advice::relocation::existing_part;

/// The drain of the hosts that leave, as the maintenance window schedules it.
pub(super) struct ScheduledDrain {
    /// The assessment before the drain.
    assessment: Assessment,
    drain: HostSchedule,
}

impl ScheduledDrain {
    /// Returns `None` if other existing VMs need a host too, or if a VM of a retired host cannot migrate. Every
    /// move is then a single move.
    pub(super) fn new(baseline: Baseline, edited: &EditedPlan) -> Option<ScheduledDrain> {
        let [drained, retired] =
            [Departure::Drain, Departure::Retire].map(|kind| edited.departing_hosts(kind));
        let names = [&drained[..], &retired].concat();
        let has_other_changes = edited.departures.len() > names.len() || !edited.targets.is_empty();
        if names.is_empty() || has_other_changes {
            return None;
        }

        let effort = baseline.effort;
        let assessment = if edited.plan == *baseline.plan {
            baseline.assessment.clone()
        } else {
            assess_current(&edited.plan, effort).ok()?
        };
        let hosts = names.iter().map(|name| edited.plan.host_index(name).map(HostIndex));
        let hosts = Vec::from_iter(hosts.collect::<Option<BTreeSet<HostIndex>>>()?);
        if hosts.iter().any(|host| !assessment.cluster.host(*host).in_service)
            || assessment.placement != Placement::given(&assessment.cluster)
        {
            return None;
        }

        let drain = drains::drain(&edited.plan, &assessment, &hosts, effort);
        let leaves_vm = drain.schedule.steps.iter().any(|step| {
            matches!(step.way, MoveKind::ShutDown(_))
                && retired.contains(&&assessment.cluster.host_name(step.from))
        });
        (!leaves_vm).then_some(ScheduledDrain { assessment, drain })
    }

    /// The VMs that the cluster manager reboots.
    pub(super) fn rebooted(&self) -> Vec<VmIndex> {
        self.drain.wave.drain.rebooted.clone()
    }

    /// Stops the VMs that could run on another host but cannot migrate there, and returns their
    /// names with the reasons.
    pub(super) fn stop_immovable_vms(&self, plan: &mut Plan) -> Vec<(String, ShutdownReason)> {
        let cluster = &self.assessment.cluster;
        let mut vms = BTreeMap::<VmIndex, ShutdownReason>::new();
        for step in &self.drain.schedule.steps {
            if let MoveKind::ShutDown(
                reason @ (ShutdownReason::Unlike | ShutdownReason::CannotMove),
            ) = step.way
            {
                vms.extend(cluster.unit(step.unit).vms.iter().map(|vm| (*vm, reason)));
            }
        }
        vms.retain(|vm, _| !cluster.vms[*vm].is_stopped);

        // Go in descending order, because splitting a group shifts the indices after it.
        for vm in vms.keys().rev().map(|vm| &cluster.vms[*vm]) {
            let position = split_member(plan, vm.group, vm.member);
            plan.vms[position].power = Power::Stopped;
        }
        vms.into_iter().map(|(vm, reason)| (cluster.vm_name(vm), reason)).collect()
    }

    /// The moves in `cluster`, which has the hosts in maintenance. `None` if some VM has no target.
    pub(super) fn proposal(&self, cluster: &Cluster) -> Option<Proposal> {
        let (assessment, drain) = (&self.assessment, &self.drain);
        let own_times = move_times(&assessment.cluster, &assessment.migration);
        let is_moved = |unit: &UnitIndex| {
            assessment.cluster.unit(*unit).vms.iter().all(|vm| cluster.vms[*vm].unit.is_some())
        };
        let placement = existing_part(cluster, &assessment.cluster, &drain.wave.placement);
        let mut hosts = assessment.placement.clone();
        let mut steps = Vec::new();
        let mut single_moves = drain.wave.drain.single_moves.clone();
        single_moves.retain(|(unit, _)| is_moved(unit));
        let targets = assessment
            .cluster
            .unit_indices()
            .filter(is_moved)
            .filter_map(|unit| Some((unit, drain.wave.placement.host_of(unit)?)));
        for (unit, to) in single_moves.iter().copied().chain(targets) {
            if let Some(from) = hosts.0[unit].replace(to).filter(|from| *from != to) {
                let mut time = move_time(&drain.schedule, unit, to);
                if [time.way, own_times[unit].way] == [MoveMethod::Live; 2] {
                    // The schedule's time includes the wait for other VMs.
                    time.total = own_times[unit].total;
                    time.downtime.take_if(|_| own_times[unit].depends_on_gpu());
                }
                steps.push(Move {
                    unit: cluster.vms[*assessment.cluster.unit(unit).vms.first()?].unit?,
                    from,
                    to,
                    time,
                });
            }
        }
        let has_left = |target: HostIndex| !drain.wave.hosts.contains(&target);
        let is_complete = placement.0.iter().all(|target| target.is_some_and(has_left));
        is_complete.then(|| Proposal {
            placement,
            scheduled: drain.schedule.steps.clone(),
            concurrency: drain.schedule.at_once,
            is_by_platform: drain.wave.drain.is_by_platform,
            automatic_count: Some(if drain.wave.drain.is_by_platform {
                steps.len().saturating_sub(single_moves.len())
            } else {
                0
            }),
            moves: Moves {
                steps,
                stuck: Vec::new(),
                at_least: 0,
                proof: Proof::Nothing,
                total: drain.schedule.total,
            },
        })
    }
}

/// The method and the time of a unit's move in a schedule. They are unknown if it cannot migrate.
fn move_time(schedule: &Schedule, unit: UnitIndex, to: HostIndex) -> MoveTime {
    let steps = schedule.steps.iter().filter(|step| step.unit == unit && step.to == to);
    let total = steps.map(step_time).reduce(MoveTime::followed_by);
    total.unwrap_or(MoveTime { way: MoveMethod::Unknown, total: None, downtime: None })
}

fn step_time(step: &Step) -> MoveTime {
    MoveTime::from_kind(step.way, Some((step.end.saturating_sub(step.start), step.downtime)))
}

/// The VMs that Pacemaker reboots when these hosts are emptied by single moves.
pub(super) fn reboots(plan: &Plan, hosts: &[String], effort: Effort) -> Option<Vec<VmIndex>> {
    plan.pacemaker_configuration()?;
    let assessment = assess_current(plan, effort).ok()?;
    let (simulator, mut vms) = (assessment.simulator.for_drains()?, BTreeSet::new());
    let scheduler = simulator.prepare(&assessment.cluster);
    for host in hosts {
        let host = HostIndex(plan.host_index(host)?);
        vms.extend(scheduler.predict(&assessment.placement, &[host])?.rebooted);
    }
    Some(vms.into_iter().collect())
}
