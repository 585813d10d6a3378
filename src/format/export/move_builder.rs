//! Chooses the method of each move in a script, and refuses moves that are predicted to fail.

use std::time::Duration;

use super::commands::{Method, Mode, ScriptedMove, VmMove};
use crate::advice::moves::{MoveMethod, MoveTime};
use crate::assess::Answers;
use crate::cluster::{HostIndex, VmIndex};
use crate::migration::band::RangeSampler;
use crate::migration::precopy::{Migration, outcome};
use crate::migration::{Environment, VmInputs};
use crate::model::platform::MoveTool;
use crate::model::{MigrationMethod, Plan, Power, Priority, StorageKind, VmGroup};
use crate::units::duration;
use headroom_assess::migration::timeout::{self, Overrun};

/// Builds the moves of one plan's scripts.
pub(super) struct MoveBuilder<'a> {
    plan: &'a Plan,
    answers: &'a Answers,
    environment: Environment,
    ranges: RangeSampler<'a>,
    /// The VM groups whose live migration may exceed its timeout.
    overruns: Vec<Overrun>,
}

impl<'a> MoveBuilder<'a> {
    pub(super) fn new(plan: &'a Plan, answers: &'a Answers) -> MoveBuilder<'a> {
        MoveBuilder {
            plan,
            answers,
            environment: Environment::from_plan(plan),
            ranges: RangeSampler::from_plan(plan),
            overruns: timeout::overruns(plan, &answers.migration),
        }
    }

    /// Builds the move of one VM. `unit_time` is the estimate for its unit, the set of VMs that
    /// must move together.
    pub(super) fn build(
        &mut self,
        vm: VmIndex,
        [from, to]: [HostIndex; 2],
        unit_time: MoveTime,
    ) -> ScriptedMove {
        let cluster = &self.answers.cluster;
        let member = &cluster.vms[vm];
        let group = &self.plan.vms[member.group];
        let (mode, time) = self.mode_and_time(member.group, unit_time);
        let method = self.method(member.group, mode);
        let time = match method {
            Method::Paused => self.paused_time(group),
            _ => time,
        };
        let checks_timeout = mode == Mode::Live && timeout::restarts_vm(self.plan);
        let concurrent = member.unit.map_or(1, |unit| cluster.unit(unit).vms.len());
        ScriptedMove {
            step: VmMove {
                vm: cluster.vm_name(vm),
                from: cluster.host_name(from),
                to: cluster.host_name(to),
                way: mode,
                time: time.map_or_else(String::new, duration),
            },
            id: group.id(member.member).map(str::to_owned),
            is_automatic: false,
            failback: cluster.fails_back(vm, from, to).then_some(if group.failback.is_some() {
                "failback"
            } else {
                "failback-unknown"
            }),
            max_duration: checks_timeout.then(|| self.max_duration(group, concurrent as u32)),
            method,
        }
    }

    /// The migration mode for a VM of this group, and its likely duration if there is an estimate.
    fn mode_and_time(&self, group_index: usize, unit_time: MoveTime) -> (Mode, Option<Duration>) {
        let (group, times) = (&self.plan.vms[group_index], &self.answers.migration[group_index]);
        let quick = times.quick.ok().map(|quick| quick.downtime());
        match times.live.and_then(|live| live.times()) {
            _ if group.power == Power::Stopped => (Mode::Stopped, None),
            _ if group.restarts_to_move => (Mode::Restarted, quick),
            _ if unit_time.way == MoveMethod::Restart => (Mode::StartedAnew, unit_time.total),
            _ if unit_time.way == MoveMethod::Quick
                && group.priority == Priority::Low
                && self.plan.platform.failover().drains_low_by_quick.value =>
            {
                (Mode::Quick, quick)
            }
            Some(live) => (Mode::Live, Some(live.total)),
            None => (Mode::Quick, quick),
        }
    }

    /// Chooses the script's method for `mode`, or a refusal if the move is predicted to fail.
    fn method(&self, group_index: usize, mode: Mode) -> Method {
        let (plan, group) = (self.plan, &self.plan.vms[group_index]);
        let tool = self.environment.platform.move_tool;
        let has_foreign_manager = plan.foreign_manager().is_some();
        if group.has_only_local_disks() && tool != MoveTool::Proxmox && !has_foreign_manager {
            return Method::without_disks();
        }
        // A cluster manager on libvirt migrates only live.
        let is_managed = has_foreign_manager
            || (tool == MoveTool::Libvirt && group.migration_timeout_seconds.is_some());
        let overrun = self.overruns.iter().find(|overrun| overrun.group == group_index);
        match (Method::new(mode, tool), overrun) {
            (Method::Paused, _) if is_managed || self.paused_time(group).is_none() => {
                Method::not_converging()
            }
            (Method::Saved, _) if self.answers.migration[group_index].quick.is_err() => {
                Method::not_converging()
            }
            // The Pacemaker script reads the timeout from the cluster, where it may have been raised.
            (Method::Live, Some(overrun)) if !timeout::restarts_vm(plan) => {
                Method::timing_out(&overrun.comparison())
            }
            (Method::Live, _) => self.live_method(group),
            (method, _) => method,
        }
    }

    /// The kind of live migration that the predicted time assumes.
    fn live_method(&self, group: &VmGroup) -> Method {
        let (network, tool) = (&self.environment.network, self.environment.platform.move_tool);
        let has_local_disks = group.local_disks
            || !group.copies_on.is_empty()
            || self.plan.storage.kind == Some(StorageKind::Replicated);
        match (tool, network.method.value) {
            (_, MigrationMethod::StopAndCopy) => match Method::new(Mode::Quick, tool) {
                Method::Paused => Method::Paused,
                _ => Method::Refused(
                    "The plan specifies stop-and-copy, for which this platform has no command. \
                     Clear the migration method, then export the script again."
                        .to_owned(),
                ),
            },
            (MoveTool::Proxmox, _) if has_local_disks => Method::LiveWithDisks,
            (MoveTool::Libvirt, MigrationMethod::PostCopy | MigrationMethod::PostCopyAfterPass) => {
                Method::PostCopy
            }
            (MoveTool::Libvirt, _) if network.slows_guest.value => Method::Throttled,
            _ => Method::Live,
        }
    }

    /// The duration of a stop-and-copy migration, or `None` if it is unsupported or never finishes.
    fn paused_time(&self, group: &VmGroup) -> Option<Duration> {
        let paused = Migration {
            method: MigrationMethod::StopAndCopy,
            ..self.environment.live(&VmInputs::from_group(group, self.plan.platform))?
        };
        Some(outcome(&paused).times()?.total)
    }

    /// The upper end of the range of a live migration's duration. Returns `Duration::MAX` if it
    /// does not converge while `concurrent` VMs migrate, as the members of a colocation do.
    fn max_duration(&mut self, group: &VmGroup, concurrent: u32) -> Duration {
        let inputs = VmInputs::from_group(group, self.plan.platform);
        let shared = self.environment.live_among(&inputs, concurrent);
        let converges = shared.is_some_and(|shared| outcome(&shared).times().is_some());
        let range = self.ranges.downtime(group).live.filter(|_| converges);
        range.and_then(|range| range.total.high).unwrap_or(Duration::MAX)
    }
}
