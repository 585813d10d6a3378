//! Finds the VMs of drained hosts for which a hard anti-affinity rule leaves no host.
//!
//! Invariant: a VM is stopped only if its rule has more members than locations remain, so that no
//! placement could keep them all running.

use std::collections::BTreeSet;

use headroom_model::base::problem::Problem;
use headroom_model::edit::names::split_member;
use headroom_model::edit::set_state;
use headroom_model::model::{HostState, Power};
use headroom_solver::cluster::{Cluster, Vm, VmIndex};
use headroom_solver::validate;

use super::first_error;
use crate::advice::change::is_in_service;
use crate::advice::recommendation::Baseline;
use crate::advice::recommendation::edit::{Departure, EditedPlan};

/// Stops those VMs in the edited plan, and returns their names. That needs all hosts to return.
pub(super) fn stop_separated_vms(
    baseline: Baseline,
    edited: &mut EditedPlan,
) -> Result<Vec<String>, Problem> {
    let drained = edited.departing_hosts(Departure::Drain);
    let is_plain_drain = !drained.is_empty()
        && drained.len() == edited.departures.len()
        && edited.targets.is_empty();
    let before = &baseline.assessment.cluster;
    if !is_plain_drain || before.exclusion_groups.is_empty() {
        return Ok(Vec::new());
    }
    let mut during = edited.plan.clone();
    set_state(&mut during, &drained, HostState::Maintenance);
    if !during.hosts.iter().any(is_in_service) {
        return Ok(Vec::new());
    }

    let checked = validate::check(&during);
    let cluster = checked.cluster.ok_or_else(|| first_error(checked.problems))?;
    let mut stopped = BTreeSet::new();
    for rule in (0..cluster.exclusion_groups.len() as u32).filter(|rule| cluster.is_hard(*rule)) {
        stopped.extend(surplus_members(&cluster, rule, &stopped));
    }
    // Go in descending order, because splitting a group shifts the indices after it.
    for vm in stopped.iter().rev().map(|vm| &cluster.vms[*vm]) {
        let position = split_member(&mut edited.plan, vm.group, vm.member);
        edited.plan.vms[position].power = Power::Stopped;
    }
    Ok(stopped.into_iter().map(|vm| cluster.vm_name(vm)).collect())
}

/// As many members on hosts in maintenance as the rule lacks locations for.
fn surplus_members(cluster: &Cluster, rule: u32, stopped: &BTreeSet<VmIndex>) -> Vec<VmIndex> {
    let (mut members, mut leaving, mut locations) = (0usize, Vec::new(), BTreeSet::new());
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        if !is_running_member(vm, rule) || stopped.contains(&index) {
            continue;
        }
        members += 1;
        leaving.extend(vm.leaves.map(|_| index));
        let hosts = cluster.hosts_in_service().filter(|host| cluster.is_allowed(&vm.claim, *host));
        locations.extend(hosts.map(|host| cluster.group_location(rule, host)));
    }
    leaving.truncate(members.saturating_sub(locations.len()));
    leaving
}

fn is_running_member(vm: &Vm, rule: u32) -> bool {
    vm.claim.exclusions.contains(&rule) && vm.unit.is_some() && vm.off.is_none() && !vm.is_stopped
}
