//! The `ha` check: HA is enabled for the cluster and for its VMs.

use headroom_model::model::{CheckKind, ImportNote, NoteResult, Plan, Priority};
use headroom_solver::cluster::{Cluster, VmIndex};

use super::words::vm_names;
use super::{Check, CheckState};
use crate::assess::RestartBlocker;
use crate::assess::exhausted_rules::exhausted_rules;

/// The restarts that the plan expects but HA does not perform.
#[derive(Debug, Clone, PartialEq, Default)]
pub(in crate::assess) struct HaGaps {
    /// Why HA restarts nothing.
    pub blocker: Option<RestartBlocker>,
    /// The VMs that are marked as highly available, but need their host or its disks.
    pub stuck: Vec<VmIndex>,
}

impl HaGaps {
    pub(super) fn result(plan: &Plan, cluster: &Cluster, notes: &[ImportNote]) -> HaGaps {
        let (mut stuck, all_unprotected) = unprotected_vms(plan, cluster);
        // The nodes of a guest cluster are bound to their hosts by design.
        let protects_none =
            all_unprotected && !stuck.iter().all(|vm| plan.vms[cluster.vms[*vm].group].is_bound());
        let has_fault = notes
            .iter()
            .any(|note| note.check == CheckKind::Ha && note.result == NoteResult::Failed);
        stuck.retain(|index| {
            let (vm, group) = (&cluster.vms[*index], &plan.vms[cluster.vms[*index].group]);
            let is_ha_requested = group.highly_available && group.priority != Priority::NoAutoStart;
            // A VM without a unit is already down because its host is out of service, so no failure
            // affects it.
            is_ha_requested
                && vm.unit.is_some()
                && !group.restarts()
                && !plan.services.iter().any(|service| service.members(group).contains(&vm.member))
        });
        let blocker = if plan.policy.ha_enabled == Some(false) || protects_none {
            Some(RestartBlocker::HaOff)
        } else {
            has_fault.then_some(RestartBlocker::HaFault)
        };
        HaGaps { blocker, stuck }
    }
}

/// Returns the running VMs that HA does not restart, and whether that includes every running VM.
/// The latter does not apply to VMs that [only back each other up](are_redundant).
fn unprotected_vms(plan: &Plan, cluster: &Cluster) -> (Vec<VmIndex>, bool) {
    let running = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| !vm.is_stopped);
    let unprotected = running.clone().filter(|(_, vm)| !vm.restarts && !vm.sheddable);
    let unprotected: Vec<VmIndex> = unprotected.map(|(index, _)| index).collect();
    let all_unprotected = !unprotected.is_empty() && unprotected.len() == running.count();
    let protects_none = all_unprotected && !are_redundant(plan, cluster, &unprotected);
    (unprotected, protects_none)
}

/// Whether a rule keeps some of these VMs on one host each, and all others are bound to their hosts.
/// HA could then restart none of them, while one VM of each rule keeps running.
fn are_redundant(plan: &Plan, cluster: &Cluster, vms: &[VmIndex]) -> bool {
    let rules = exhausted_rules(plan, cluster);
    let is_separated = |group: &usize| rules.iter().any(|(_, groups)| groups.contains(group));
    let is_bound =
        |group: &usize| plan.vms[*group].is_bound() || plan.vms[*group].has_only_local_disks();
    let mut groups = vms.iter().map(|vm| cluster.vms[*vm].group);
    !rules.is_empty() && groups.all(|group| is_separated(&group) || is_bound(&group))
}

pub(super) fn check(plan: &Plan, cluster: &Cluster, gaps: &HaGaps) -> Check {
    let result = |state, finding: &str| Check::new(CheckKind::Ha, state, finding);
    if cluster.failures == 0 {
        return result(CheckState::NotApplicable, "The target is to survive no failure.");
    }
    if plan.policy.ha_enabled == Some(false) {
        return result(CheckState::Fail, "HA is off, so no VM restarts after a host failure.");
    }
    if gaps.blocker == Some(RestartBlocker::HaOff) {
        return result(
            CheckState::Fail,
            "No VM is protected by HA, so none restarts after a host failure.",
        );
    }
    if let Some(unfenced) = super::fencing::check(plan, cluster) {
        return unfenced;
    }
    let (unprotected, all_unprotected) = unprotected_vms(plan, cluster);
    if all_unprotected && plan.services.is_empty() {
        return result(
            CheckState::Unconfirmed,
            "Every VM is bound to its host, so none restarts after a host failure.",
        )
        .and("If the applications fail over by themselves, add them as services.");
    }
    // The import's finding names the datastore or network, under its own check.
    let has_finding = plan.import_notes.iter().any(|note| {
        matches!(note.check, CheckKind::Storage | CheckKind::Rules)
            && note.result >= NoteResult::Unread
    });
    let is_reported =
        |vm: &VmIndex| has_finding && plan.vms[cluster.vms[*vm].group].is_bound_by_access();
    let stuck: Vec<VmIndex> = gaps.stuck.iter().copied().filter(|vm| !is_reported(vm)).collect();
    if let Some(first) = stuck.first() {
        let host = cluster.vms[*first]
            .home
            .map_or_else(|| "its host".to_owned(), |host| cluster.host_label(host));
        return result(
            CheckState::Fail,
            &format!("If {host} fails, {} cannot restart.", vm_names(cluster, &[*first])),
        )
        .and(format!(
            "These VMs are marked as highly available, but need their host or its disks: {}.",
            vm_names(cluster, &stuck)
        ))
        .and(
            "Move them to shared storage and devices. To accept the outage, set highlyAvailable \
             to false in the plan, and leave HA on in the cluster.",
        );
    }
    let (state, enabled) = match plan.policy.ha_enabled {
        Some(_) => (CheckState::Pass, "HA is enabled"),
        None => (CheckState::Assumed, "HA is assumed to be enabled"),
    };
    if unprotected.is_empty() {
        return result(state, &format!("{enabled}."));
    }
    let names = vm_names(cluster, &unprotected);
    result(state, &format!("{enabled}, but will not restart {names}."))
}
