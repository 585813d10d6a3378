//! Chooses the method of each move in a script, and refuses moves that are predicted to fail.

use std::time::Duration;

use super::commands::{Method, Mode, Motion, VmMove};
use crate::advice::moves::{MoveMethod, MoveTime};
use crate::assess::Answers;
use crate::cluster::{HostIndex, VmIndex};
use crate::migration::band::Bands;
use crate::migration::precopy::{Migration, outcome};
use crate::migration::{Environment, VmInputs};
use crate::model::platform::MoveTool;
use crate::model::{MigrationMethod, Plan, Power, StorageKind, VmGroup};
use crate::units::duration;
use headroom_assess::migration::timeout::{self, Overrun};

/// Builds the moves of one plan's scripts.
pub(super) struct Motions<'a> {
    plan: &'a Plan,
    answers: &'a Answers,
    environment: Environment,
    bands: Bands<'a>,
    overruns: Vec<Overrun>,
}

impl<'a> Motions<'a> {
    pub(super) fn new(plan: &'a Plan, answers: &'a Answers) -> Motions<'a> {
        Motions {
            plan,
            answers,
            environment: Environment::of(plan),
            bands: Bands::of(plan),
            overruns: timeout::overruns(plan, &answers.migration),
        }
    }

    /// The move of one VM, given the time of the unit that it moves with.
    pub(super) fn motion(
        &mut self,
        vm: VmIndex,
        [from, to]: [HostIndex; 2],
        unit: MoveTime,
    ) -> Motion {
        let cluster = &self.answers.cluster;
        let member = &cluster.vms[vm];
        let group = &self.plan.vms[member.group];
        let (way, time) = self.mode(member.group, unit);
        let method = self.method(member.group, way);
        let time = match method {
            Method::Paused => self.paused_time(group),
            _ => time,
        };
        let is_timed = way == Mode::Live && timeout::restarts_vm(self.plan);
        let together = member.unit.map_or(1, |unit| cluster.unit(unit).vms.len());
        Motion {
            step: VmMove {
                vm: cluster.vm_name(vm),
                from: cluster.host_name(from),
                to: cluster.host_name(to),
                way,
                time: time.map_or_else(String::new, duration),
            },
            id: group.id(member.member).map(str::to_owned),
            longest: is_timed.then(|| self.longest(group, together as u32)),
            method,
        }
    }

    /// How the migration model moves a VM of the group at this position, and the likely time.
    fn mode(&self, position: usize, unit: MoveTime) -> (Mode, Option<Duration>) {
        let (group, times) = (&self.plan.vms[position], &self.answers.migration[position]);
        let quick = times.quick.ok().map(|quick| quick.downtime());
        match times.live.and_then(|live| live.times()) {
            _ if group.power == Power::Stopped => (Mode::Stopped, None),
            _ if group.restarts_to_move => (Mode::Restarted, quick),
            _ if unit.way == MoveMethod::Restart => (Mode::StartedAnew, unit.total),
            Some(live) => (Mode::Live, Some(live.total)),
            None => (Mode::Quick, quick),
        }
    }

    fn method(&self, position: usize, mode: Mode) -> Method {
        let (plan, group) = (self.plan, &self.plan.vms[position]);
        let tool = self.environment.platform.move_tool;
        let is_list = plan.foreign_manager().is_some();
        if group.has_only_local_disks() && tool != MoveTool::Proxmox && !is_list {
            return Method::without_disks();
        }
        // A cluster manager on libvirt migrates only live.
        let is_managed =
            is_list || (tool == MoveTool::Libvirt && group.migration_timeout_seconds.is_some());
        let overrun = self.overruns.iter().find(|one| one.group == position);
        match (Method::new(mode, tool), overrun) {
            (Method::Paused, _) if is_managed || self.paused_time(group).is_none() => {
                Method::not_converging()
            }
            (Method::Saved, _) if self.answers.migration[position].quick.is_err() => {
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
        let (network, tool) = (
            &self.environment.network,
            self.environment.platform.move_tool,
        );
        let has_local_disks = group.local_disks
            || !group.copies_on.is_empty()
            || self.plan.storage.kind == Some(StorageKind::Replicated);
        match (tool, network.method.value) {
            (_, MigrationMethod::StopAndCopy) => match Method::new(Mode::Quick, tool) {
                Method::Paused => Method::Paused,
                _ => Method::Refused(
                    "The plan specifies stop-and-copy, for which this platform has no command. Clear \
                     the migration method, then export the script again."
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

    fn paused_time(&self, group: &VmGroup) -> Option<Duration> {
        let paused = Migration {
            method: MigrationMethod::StopAndCopy,
            ..self
                .environment
                .live(&VmInputs::of(group, self.plan.platform))?
        };
        Some(outcome(&paused).times()?.total)
    }

    /// The upper end of the range of a live migration. It is unbounded if the VM does not converge
    /// while `together` VMs migrate, as the members of a colocation do.
    fn longest(&mut self, group: &VmGroup, together: u32) -> Duration {
        let inputs = VmInputs::of(group, self.plan.platform);
        let shared = self.environment.live_among(&inputs, together);
        let converges = shared.is_some_and(|shared| outcome(&shared).times().is_some());
        let band = self.bands.away(group).live.filter(|_| converges);
        band.and_then(|band| band.total.high)
            .unwrap_or(Duration::MAX)
    }
}
