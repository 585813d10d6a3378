//! Takes the steps and the time of a drain from the maintenance schedule.

use std::collections::BTreeSet;
use std::time::Duration;

use super::proposal::Proposal;
use crate::advice::drains;
use crate::advice::moves::{Move, MoveMethod, MoveTime, Moves, Proof};
use crate::advice::recommendation::edit::{Departure, EditedPlan};
use crate::advice::recommendation::{answers_or_error, assess_current};
use crate::advice::relocation::existing_part;
use crate::assess::Answers;
use crate::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};
use crate::edit::names::split_member;
use crate::migration::schedule::{HostSchedule, MoveKind, Schedule, ShutdownReason, Step};
use crate::model::{Plan, Power};
use crate::settings::Effort;

/// The drain of one host, as the maintenance window schedules it.
pub(super) struct ScheduledDrain {
    /// The assessment before the drain.
    answers: Answers,
    host: HostIndex,
    drain: HostSchedule,
}

impl ScheduledDrain {
    /// Returns `None` if other VMs need a host too. Every move is then a single move.
    pub(super) fn new(edited: &EditedPlan, effort: Effort) -> Option<ScheduledDrain> {
        let [name] = edited.departing_hosts(Departure::Drain)[..] else {
            return None;
        };
        if edited.departures.len() > 1 || !edited.targets.is_empty() || !edited.new_vms.is_empty() {
            return None;
        }

        let answers = answers_or_error(assess_current(&edited.plan, effort)).ok()?;
        let host = HostIndex(edited.plan.host_index(name)?);
        if !answers.cluster.host(host).in_service
            || answers.placement != Placement::given(&answers.cluster)
        {
            return None;
        }

        let drain = drains::drain(&edited.plan, &answers, host, None, effort);
        Some(ScheduledDrain { answers, host, drain })
    }

    /// The VMs that the cluster manager reboots.
    pub(super) fn rebooted(&self) -> Vec<VmIndex> {
        self.drain.wave.drain.rebooted.clone()
    }

    /// Stops the VMs that could run on another host but cannot migrate there, and returns their names.
    pub(super) fn stop_immovable_vms(&self, plan: &mut Plan) -> Vec<String> {
        let cluster = &self.answers.cluster;
        let mut vms = BTreeSet::<VmIndex>::new();
        for step in &self.drain.schedule.steps {
            if matches!(
                step.way,
                MoveKind::ShutDown(ShutdownReason::Unlike | ShutdownReason::CannotMove)
            ) {
                vms.extend(&cluster.unit(step.unit).vms);
            }
        }
        vms.retain(|vm| !cluster.vms[*vm].is_stopped);

        // Go in descending order, because splitting a group shifts the indices after it.
        for vm in vms.iter().rev().map(|vm| &cluster.vms[*vm]) {
            let position = split_member(plan, vm.group, vm.member);
            plan.vms[position].power = Power::Stopped;
        }
        vms.into_iter().map(|vm| cluster.vm_name(vm)).collect()
    }

    /// The moves in `cluster`, which has the host in maintenance. `None` if some VM has no target.
    pub(super) fn proposal(&self, cluster: &Cluster) -> Option<Proposal> {
        let (answers, host, drain) = (&self.answers, self.host, &self.drain);
        let is_moved = |unit: &UnitIndex| {
            answers.cluster.unit(*unit).vms.iter().all(|vm| cluster.vms[*vm].unit.is_some())
        };
        let placement = existing_part(cluster, &answers.cluster, &drain.wave.placement);
        let mut hosts = answers.placement.clone();
        let mut steps = Vec::new();
        let mut single_moves = drain.wave.drain.single_moves.clone();
        single_moves.retain(|(unit, _)| is_moved(unit));
        let targets = answers
            .cluster
            .unit_indices()
            .filter(is_moved)
            .filter_map(|unit| Some((unit, drain.wave.placement.host_of(unit)?)));
        for (unit, to) in single_moves.iter().copied().chain(targets) {
            if let Some(from) = hosts.0[unit].replace(to).filter(|from| *from != to) {
                let time = move_time(&drain.schedule, unit, to);
                steps.push(Move {
                    unit: cluster.vms[*answers.cluster.unit(unit).vms.first()?].unit?,
                    from,
                    to,
                    time,
                });
            }
        }
        let is_complete =
            placement.0.iter().all(|target| target.is_some_and(|target| target != host));
        is_complete.then(|| Proposal {
            placement,
            is_by_platform: drain.wave.drain.is_by_platform,
            automatic_count: Some(if drain.wave.drain.is_by_platform {
                steps.len().saturating_sub(single_moves.len())
            } else {
                0
            }),
            moves: Moves {
                longest_downtime: steps
                    .iter()
                    .filter_map(|step| step.time.downtime)
                    .max()
                    .unwrap_or_default(),
                steps,
                stuck: Vec::new(),
                at_least: 0,
                proof: Proof::Nothing,
                total: drain.schedule.total,
                refuted: None,
            },
        })
    }
}

/// The method and the time of a unit's move in a schedule. They are unknown if it cannot migrate.
fn move_time(schedule: &Schedule, unit: UnitIndex, to: HostIndex) -> MoveTime {
    let steps: Vec<&Step> =
        schedule.steps.iter().filter(|step| step.unit == unit && step.to == to).collect();
    let way = match steps.iter().any(|step| matches!(step.way, MoveKind::Quick(_))) {
        _ if steps.is_empty() => MoveMethod::Unknown,
        true => MoveMethod::Quick,
        false => MoveMethod::Live,
    };
    MoveTime {
        way,
        total: steps
            .iter()
            .map(|step| step.end.saturating_sub(step.start))
            .reduce(Duration::saturating_add),
        downtime: steps.iter().map(|step| step.downtime).max(),
    }
}

/// The VMs that Pacemaker reboots when these hosts are emptied by single moves.
pub(super) fn reboots(plan: &Plan, hosts: &[String], effort: Effort) -> Option<Vec<VmIndex>> {
    plan.pacemaker_configuration()?;
    let answers = answers_or_error(assess_current(plan, effort)).ok()?;
    let (scheduler, mut vms) = (answers.simulator.for_drains()?, BTreeSet::new());
    for host in hosts {
        vms.extend(
            scheduler
                .predict(
                    &answers.cluster,
                    &answers.placement,
                    &[HostIndex(plan.host_index(host)?)],
                )?
                .rebooted,
        );
    }
    Some(vms.into_iter().collect())
}
