//! The `ha` check: HA is enabled for the cluster and for its VMs.

use super::words::vm_names;
use super::{Check, CheckState};
use crate::cluster::{Cluster, VmIndex};
use crate::model::{CheckKind, Plan, Priority};

pub(super) fn check(plan: &Plan, cluster: &Cluster) -> Check {
    let new = |state, finding: &str| Check::new(CheckKind::Ha, state, finding);
    if cluster.failures == 0 {
        return new(
            CheckState::NotApplicable,
            "The target is to survive no failure.",
        );
    }
    if plan.policy.ha_enabled == Some(false) {
        return new(
            CheckState::Fail,
            "HA is off, so no VM restarts after a host failure.",
        );
    }
    let running = (0..).map(VmIndex).zip(&cluster.vms);
    let running: Vec<_> = running.filter(|(_, vm)| !vm.is_stopped).collect();
    let unprotected = running
        .iter()
        .filter(|(_, vm)| !vm.restarts && !vm.sheddable);
    let unprotected: Vec<VmIndex> = unprotected.map(|(index, _)| *index).collect();
    if unprotected.len() == running.len() && !running.is_empty() {
        // The nodes of a guest cluster are bound to their hosts by design.
        if !running.iter().all(|(_, vm)| plan.vms[vm.group].is_bound()) {
            return new(
                CheckState::Fail,
                "No VM is protected by HA, so none restarts after a host failure.",
            );
        }
        if plan.services.is_empty() {
            return new(
                CheckState::Unconfirmed,
                "Every VM is bound to its host, so none restarts after a host failure.",
            )
            .and("If the applications fail over by themselves, add them as services.");
        }
    }
    let is_stuck = |index: &VmIndex| {
        let (vm, group) = (&cluster.vms[*index], &plan.vms[cluster.vms[*index].group]);
        let is_requested = group.highly_available && group.priority != Priority::NoAutoStart;
        // One whose host is out of service is down already, so no failure affects it.
        is_requested
            && vm.unit.is_some()
            && !group.restarts()
            && !plan
                .services
                .iter()
                .any(|service| service.members(group).contains(&vm.member))
    };
    let stuck: Vec<VmIndex> = unprotected.iter().copied().filter(is_stuck).collect();
    if let Some(first) = stuck.first() {
        let host = cluster.vms[*first]
            .home
            .map_or_else(|| "its host".to_owned(), |host| cluster.host_name(host));
        return new(CheckState::Fail, &format!("If {host} fails, {} cannot restart.", vm_names(cluster, &[*first])))
            .and(format!("These VMs are marked as highly available, but need their host or its disks: {}.", vm_names(cluster, &stuck)))
            .and("Move them to shared storage and devices, or set highlyAvailable to false to accept the outage.");
    }
    let (state, enabled) = match plan.policy.ha_enabled {
        Some(_) => (CheckState::Pass, "HA is enabled"),
        None => (CheckState::Assumed, "HA is assumed to be enabled"),
    };
    if unprotected.is_empty() {
        return new(state, &format!("{enabled}."));
    }
    let names = vm_names(cluster, &unprotected);
    new(state, &format!("{enabled}, but will not restart {names}."))
}
