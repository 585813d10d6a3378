//! Finds what an administrator must do or accept so that a what-if holds.
//!
//! Invariant: the answer, its steps and its script all take their conditions from this list.

use std::collections::{BTreeMap, BTreeSet};

use headroom_assess::assess::memory_target::exceeded_target;
use headroom_assess::migration::passage::subject;
use headroom_assess::migration::schedule::{ShutdownReason, stops_controller_first};
use headroom_assess::migration::timeout;
use headroom_migration::mobility::Preparation;
use headroom_model::base::code;
use headroom_model::base::sorting::inserted;
use headroom_model::model::platform::MoveTool;
use headroom_model::model::{CheckKind, Plan, PlatformId, Witness};
use headroom_model::settings::storage_memory::is_controller;
use headroom_model::units::Percent;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::new_hosts::Need;
use super::{NewVmHosts, Steps, WhatIf};
use crate::advice::moves::{Move, MoveMethod, prepared_vms};
use crate::advice::reversal;

/// A condition of a what-if. Lists have the names of VMs, and are not empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Prerequisite {
    /// Provide what the new hosts need to replace the retired ones.
    Provide(Need),
    /// Set the quorum device up again, for an odd or an even number of hosts.
    SetUpQuorumDevice {
        /// Whether the number is odd, so that the result rests on the `lms` algorithm.
        is_odd: bool,
    },
    /// Raise the migration timeout.
    RaiseTimeout(Vec<String>),
    /// Prepare the VMs, or their devices, for their moves.
    Prepare(Preparation, Vec<String>),
    /// Lower the failures that an XCP-ng pool insists on tolerating, to this number.
    LowerPoolTarget(u32),
    /// Make these single moves, which the changes do not imply.
    Move(Vec<String>),
    /// Keep Proxmox VE from moving the VMs back.
    TurnOffFailback(Vec<String>),
    /// Keep Pacemaker from moving the VMs back.
    ChangeConstraints(Vec<String>),
    /// The same with a ban that the script adds. Each VM comes with the label of its node.
    Ban(Vec<(String, String)>),
    /// Start VMs that the platform leaves down.
    Start(Vec<String>),
    /// Accept that the VMs are saved, stopped or rebooted.
    AcceptInterruption(Vec<String>),
    /// Replace the Ceph monitors on these hosts.
    ReplaceMonitors(Vec<String>),
    /// Shut the VMs down until their hosts are back.
    ShutDown(ShutdownReason, Vec<String>),
    /// The same, because an anti-affinity rule leaves no other host.
    ShutDownForRule(Vec<String>),
    /// Shut down the Nutanix controller VM of each emptied host, after the moves.
    ShutDownController,
    /// Move these powered-off VMs off the retired hosts.
    RelocateStopped(Vec<String>),
    /// Move the templates off the retired hosts. The sentences name them, unless the plan lacks names.
    RelocateTemplates(Vec<String>),
    /// Put the new VMs where [`WhatIf::new_vm_hosts`] says.
    PlaceNewVms,
    /// Accept memory use above this target of the plan.
    AcceptMemoryUse(Percent),
    /// Do not reboot the drained hosts.
    KeepRunning,
}

impl WhatIf {
    /// What an administrator must do or accept.
    pub fn prerequisites(&self) -> Vec<Prerequisite> {
        let mut all = Vec::from_iter(self.needs.iter().cloned().map(Prerequisite::Provide));
        all.extend(self.quorum_device());
        all.extend(self.pool_target().map(Prerequisite::LowerPoolTarget));
        let mut started = self.request.left_out.clone();
        if let Some(steps) = &self.steps {
            all.extend(self.for_moves(steps));
            if !self.starts_after_moves() {
                started.extend(moved_vms(steps, |step| step.time.way == MoveMethod::Start));
            }
        }
        all.extend(unless_empty(started, Prerequisite::Start));
        all.extend(unless_empty(self.interrupted_vms(), Prerequisite::AcceptInterruption));
        let monitors = self.request.retired_monitors.clone();
        all.extend(unless_empty(monitors, Prerequisite::ReplaceMonitors));
        all.extend(self.for_remaining_vms());
        if self.new_vm_hosts != NewVmHosts::Emptiest {
            all.push(Prerequisite::PlaceNewVms);
        }
        let request = &self.request;
        if !request.only_relieves && request.failed.is_empty() && request.drained.is_empty() {
            let exceeded = exceeded_target(&self.plan, &self.after.cluster);
            all.extend(exceeded.map(Prerequisite::AcceptMemoryUse));
        }
        if self.reboot_obstacle.is_some() {
            all.push(Prerequisite::KeepRunning);
        }
        all
    }

    /// The prerequisites that go beyond the changes. The moves and starts that empty or replace a host are
    /// part of its departure, unless the changes also add demand that could have caused them.
    pub fn further_prerequisites(&self) -> Vec<Prerequisite> {
        use Prerequisite::{
            Ban, Move, RelocateStopped, RelocateTemplates, ShutDownController, Start,
        };
        let request = &self.request;
        let only_departs = !(request.leaving.is_empty() && request.failed.is_empty())
            && request.new_vms == 0
            && request.resizes.iter().all(|(_, relieves)| *relieves);
        let mut all = self.prerequisites();
        all.retain(|prerequisite| match prerequisite {
            Move(_) | Start(_) | Ban(_) => !only_departs,
            RelocateStopped(_) | RelocateTemplates(_) | ShutDownController => false,
            _ => true,
        });
        all
    }

    /// Whether Pacemaker starts the waiting VMs by itself, once the moves have freed capacity.
    pub fn starts_after_moves(&self) -> bool {
        self.plan.pacemaker_configuration().is_some()
            && self.steps.as_ref().is_some_and(|steps| steps.moves_others)
    }

    /// The names of the VMs that the cluster manager reboots on healthy hosts.
    pub fn rebooted_vms(&self) -> Vec<String> {
        vm_names(&self.after.cluster, &self.rebooted)
    }

    /// The VMs that the steps save, stop or reboot.
    fn interrupted_vms(&self) -> Vec<String> {
        let is_interruption =
            |step: &Move| !matches!(step.time.way, MoveMethod::Live | MoveMethod::Start);
        let mut vms: Vec<String> =
            self.steps.iter().flat_map(|steps| moved_vms(steps, is_interruption)).collect();
        for vm in self.rebooted_vms() {
            if self.request.failed.is_empty() && !vms.contains(&vm) {
                vms.push(vm);
            }
        }
        vms
    }

    fn for_moves(&self, steps: &Steps) -> Vec<Prerequisite> {
        let cluster = &steps.assessment.cluster;
        let overruns = timeout::overruns(&steps.plan, &steps.assessment.migration);
        let may_time_out = |step: &Move| {
            let mut groups = cluster.unit(step.unit).vms.iter().map(|vm| cluster.vms[*vm].group);
            step.time.way == MoveMethod::Live
                && groups.any(|group| overruns.iter().any(|overrun| overrun.group == group))
        };
        let mut all = Vec::new();
        all.extend(unless_empty(moved_vms(steps, may_time_out), Prerequisite::RaiseTimeout));
        for (preparation, vms) in prepared_vms(cluster, &steps.moves.steps) {
            let subjects =
                vms.iter().map(|vm| subject(cluster, preparation, *vm, cluster.vm_name(*vm)));
            all.push(Prerequisite::Prepare(preparation, subjects.collect()));
        }

        let (single_moves, _) = steps.single_and_automatic();
        let is_unexpected = |step: &Move| {
            let is_other = steps.moves_others && cluster.unit(step.unit).home == Some(step.from);
            (is_other || steps.is_by_platform) && single_moves.contains(step)
        };
        all.extend(unless_empty(moved_vms(steps, is_unexpected), Prerequisite::Move));
        let returning = vm_names(cluster, &reversal::failing_back(cluster, single_moves));
        all.extend(unless_empty(returning, Prerequisite::TurnOffFailback));
        let displaced = reversal::displaced_again(cluster, single_moves, &self.after);
        all.extend(unless_empty(vm_names(cluster, &displaced), Prerequisite::ChangeConstraints));
        let bans =
            steps.held.iter().map(|(vm, host)| (cluster.vm_name(*vm), cluster.host_label(*host)));
        all.extend(unless_empty(bans.collect(), Prerequisite::Ban));
        all
    }

    /// The prerequisites for what no move takes off the hosts that leave.
    fn for_remaining_vms(&self) -> Vec<Prerequisite> {
        let has_controller = stops_controller_first(&self.plan) && !self.request.emptied.is_empty();
        let mut all = Vec::new();
        let immovable: BTreeMap<&String, ShutdownReason> =
            inserted(self.immovable.iter().map(|(vm, reason)| (vm, *reason)));
        for reason in [ShutdownReason::Bound, ShutdownReason::Unlike, ShutdownReason::CannotMove] {
            let mut vms = self.shut_down.clone();
            vms.retain(|vm| *immovable.get(vm).unwrap_or(&ShutdownReason::Bound) == reason);
            vms.retain(|vm| !self.separated.contains(vm));
            vms.retain(|vm| !(has_controller && is_controller(vm)));
            all.extend(unless_empty(vms, |vms| Prerequisite::ShutDown(reason, vms)));
        }
        all.extend(unless_empty(self.separated.clone(), Prerequisite::ShutDownForRule));
        if has_controller {
            all.push(Prerequisite::ShutDownController);
        }
        all.extend(unless_empty(self.left_behind.clone(), Prerequisite::RelocateStopped));
        let templates = self.original.import_notes.iter().filter(|note| {
            note.code == Some(code::HOST_HAS_TEMPLATES.into())
                && note.hosts.iter().any(|host| self.request.emptied_for_good.contains(host))
        });
        let sentences = templates.map(|note| note.full_text_or(""));
        all.extend(unless_empty(sentences.collect(), Prerequisite::RelocateTemplates));
        all
    }

    fn quorum_device(&self) -> Option<Prerequisite> {
        let has_retired_hosts = !self.request.retired.is_empty();
        let is_odd = !self.plan.host_count().is_multiple_of(2);
        (self.original.policy.witness == Some(Witness::QuorumDevice)
            && resets_quorum_device(&self.plan, self.original.host_count(), has_retired_hosts))
        .then_some(Prerequisite::SetUpQuorumDevice { is_odd })
    }

    /// The failures that an XCP-ng pool still tolerates, if it would refuse to disable the hosts. The
    /// pool's own setting is assumed to be the plan's target.
    ///
    /// Source: `assert_host_disable_preserves_ha_plan` in xen-api.
    fn pool_target(&self) -> Option<u32> {
        let has_pool_ha = self.plan.platform_facts().move_tool == MoveTool::Xe
            && self.plan.policy.ha_enabled != Some(false);
        if !has_pool_ha || self.request.emptied.is_empty() || !self.is_possible() {
            return None;
        }
        let target = self.before.cluster.failures;
        let is_tolerated = |failures: &u32| {
            let summary = self.after.summary_with_target(&self.plan, *failures);
            [CheckKind::Capacity, CheckKind::Restart]
                .into_iter()
                .all(|check| summary.state(check).is_acceptable())
        };
        let tolerated = (1..=target).rev().find(is_tolerated).unwrap_or(0);
        (tolerated < target).then_some(tolerated)
    }
}

/// Whether a plan's quorum device must be set up again after its hosts have changed.
///
/// It does not adapt to another number of hosts. Proxmox VE's must be removed before any node joins or
/// leaves. Source: pvecm(1), "Adding/Deleting Nodes After QDevice Setup".
pub fn resets_quorum_device(plan: &Plan, earlier_hosts: u64, has_retired_hosts: bool) -> bool {
    let hosts = plan.host_count();
    let is_affected = if plan.platform == PlatformId::Proxmox {
        earlier_hosts != hosts || has_retired_hosts
    } else {
        !hosts.is_multiple_of(2) && earlier_hosts.is_multiple_of(2)
    };
    plan.policy.witness == Some(Witness::QuorumDevice) && hosts > 1 && is_affected
}

fn unless_empty<T>(
    items: Vec<T>,
    prerequisite: impl FnOnce(Vec<T>) -> Prerequisite,
) -> Option<Prerequisite> {
    (!items.is_empty()).then(|| prerequisite(items))
}

fn vm_names(cluster: &Cluster, vms: &[VmIndex]) -> Vec<String> {
    vms.iter().map(|vm| cluster.vm_name(*vm)).collect()
}

/// The distinct VMs of the selected steps.
pub(super) fn moved_vms(steps: &Steps, is_selected: impl Fn(&Move) -> bool) -> Vec<String> {
    let selected = steps.moves.steps.iter().filter(|step| is_selected(step));
    let units: BTreeSet<_> = inserted(selected.map(|step| step.unit));
    let cluster = &steps.assessment.cluster;
    let vms = units.into_iter().flat_map(|unit| &cluster.unit(unit).vms);
    vms.map(|vm| cluster.vm_name(*vm)).collect()
}
