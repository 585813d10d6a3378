//! Chooses the method of each move in a script, and refuses moves that are predicted to fail.

use std::time::Duration;

use headroom_analysis::advice::moves::Move;
use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{MoveKind, QuickReason, ShutdownReason};
use headroom_assess::migration::timeout::{self, LongestTimes, Overrun};
use headroom_migration::precopy::{Migration, outcome};
use headroom_migration::{Environment, VmInputs};
use headroom_model::model::platform::MoveTool;
use headroom_model::model::{MigrationMethod, Plan, StorageKind, VmGroup};
use headroom_model::units::duration;
use headroom_solver::cluster::VmIndex;

use super::commands::{Method, Mode, ScriptedMove, VmMove};
use crate::export::vm_id::script_id;

/// Builds the moves of one plan's scripts.
pub(super) struct MoveBuilder<'a> {
    plan: &'a Plan,
    assessment: &'a Assessment,
    environment: Environment,
    /// `None` if the script need not check timeouts.
    longest_times: Option<LongestTimes<'a>>,
    /// The VM groups whose live migration may exceed its timeout.
    overruns: Vec<Overrun>,
}

impl<'a> MoveBuilder<'a> {
    pub(super) fn new(plan: &'a Plan, assessment: &'a Assessment) -> MoveBuilder<'a> {
        MoveBuilder {
            plan,
            assessment,
            environment: Environment::from_plan(plan),
            longest_times: LongestTimes::new(plan),
            overruns: timeout::overruns(plan, &assessment.migration),
        }
    }

    /// Builds the move of one VM of a step's unit.
    pub(super) fn build(&mut self, vm: VmIndex, kind: MoveKind, step: &Move) -> ScriptedMove {
        let (cluster, from, to) = (&self.assessment.cluster, step.from, step.to);
        let member = &cluster.vms[vm];
        let group = &self.plan.vms[member.group];
        let mode = mode(kind);
        let method = self.method(member.group, mode);
        let time = match method {
            Method::Paused => self.paused_time(group),
            _ if mode == Mode::StartedAnew => step.time.total,
            _ => kind
                .total_and_downtime(&self.assessment.migration[member.group])
                .map(|(total, _)| total),
        };
        let longest_times = self.longest_times.as_mut().filter(|_| mode == Mode::Live);
        let concurrent = member.unit.map_or(1, |unit| cluster.unit(unit).vms.len());
        ScriptedMove {
            step: VmMove {
                vm: cluster.vm_name(vm),
                from: cluster.host_name(from),
                to: cluster.host_name(to),
                way: mode,
                time: time.map_or_else(String::new, duration),
            },
            id: script_id(self.plan, member).map(str::to_owned),
            is_automatic: false,
            option: cluster.fails_back(vm, from, to).then_some(if group.failback.is_some() {
                "failback"
            } else {
                "failback-unknown"
            }),
            max_duration: longest_times.map(|times| times.of_vm(group, concurrent as u32)),
            method,
        }
    }

    /// Chooses the script's method for `mode`, or a refusal if the move is predicted to fail.
    fn method(&self, group_index: usize, mode: Mode) -> Method {
        let (plan, group) = (self.plan, &self.plan.vms[group_index]);
        let tool = self.environment.platform.move_tool;
        let is_managed_kvm = plan.platform.is_managed_kvm();
        if group.has_only_local_disks() && tool != MoveTool::Proxmox && !is_managed_kvm {
            return Method::without_disks();
        }
        // A cluster manager on libvirt migrates only live.
        let is_managed = is_managed_kvm
            || (tool == MoveTool::Libvirt && group.migration_timeout_seconds.is_some());
        let overrun = self.overruns.iter().find(|overrun| overrun.group == group_index);
        match (Method::new(mode, tool), overrun) {
            (Method::Paused, _) if is_managed || self.paused_time(group).is_none() => {
                Method::not_converging()
            }
            (Method::Saved, _) if self.assessment.migration[group_index].quick.is_err() => {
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
}

fn mode(kind: MoveKind) -> Mode {
    match kind {
        MoveKind::Stopped => Mode::Stopped,
        MoveKind::Live => Mode::Live,
        MoveKind::Quick(QuickReason::Restart) => Mode::Restarted,
        MoveKind::ShutDown(ShutdownReason::Unlike) => Mode::StartedAnew,
        MoveKind::Quick(_) | MoveKind::ShutDown(_) => Mode::Quick,
    }
}
