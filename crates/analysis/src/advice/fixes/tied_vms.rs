//! Finds the VMs that a rule, disk or device ties to their hosts, and lets them stay down.
//!
//! Invariant: only VMs for which the target failures can leave no permitted host are affected. A
//! shortage of capacity ties no VM.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::purpose::{Binding, Fix};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, PlanRules};
use crate::model::{FailureUnit, ImportNote, Plan, Power, Priority, RuleKind, VmGroup};

/// Tied VMs are few if there is at most one for each host, or one in this many.
const FEW_DIVISOR: u64 = 4;

/// Whether the VM cannot leave its host without losing a device, as far as the plan shows.
pub(super) fn may_need_device(vm: &VmGroup) -> bool {
    !vm.limited_by.devices.is_empty() || vm.host_bound && !vm.is_bound_by_access()
}

/// Whether HA is meant to restart the VM. The nodes of a service may be bound by design.
pub(super) fn expects_restart(plan: &Plan, vm: &VmGroup) -> bool {
    let is_node =
        plan.services.iter().any(|service| service.members(vm).len() == vm.count as usize);
    is_running(vm)
        && vm.highly_available
        && vm.priority != Priority::NoAutoStart
        && (vm.restarts() || !is_node)
}

fn is_running(vm: &VmGroup) -> bool {
    vm.count > 0 && vm.power == Power::Running
}

/// Turns off the restart of the VMs whose anti-affinity rule leaves no host for them.
pub(super) fn leave_separated_down(plan: &mut Plan, cluster: &Cluster) -> Vec<Fix> {
    let mut fixes = Vec::new();
    for (rule, groups) in exhausted_rules(plan, cluster) {
        let mut vms = Vec::new();
        for group in groups {
            if plan.vms[group].restarts() {
                plan.vms[group].highly_available = false;
                vms.extend(plan.vms[group].member_names());
            }
        }
        if !vms.is_empty() {
            fixes.push(Fix::LeaveDown { rule, vms });
        }
    }
    fixes
}

/// The hard anti-affinity rules with more running VMs than places that remain after the target
/// failures, each with the positions of its VM groups.
fn exhausted_rules(plan: &Plan, cluster: &Cluster) -> Vec<(String, Vec<usize>)> {
    let mut found = Vec::new();
    for rule in &PlanRules::from_plan(plan).all {
        let is_affected = rule.by == FailureUnit::Host || rule.by == cluster.failure_unit;
        if !rule.is_hard || rule.kind != RuleKind::AntiAffinity || !is_affected {
            continue;
        }
        let mut groups = rule.groups.clone();
        groups.retain(|group| is_running(&plan.vms[*group]));
        let members: Vec<&VmGroup> = groups.iter().map(|group| &plan.vms[*group]).collect();
        let vms: usize = members.iter().map(|vm| vm.count as usize).sum();
        if vms > 1 && vms > remaining_places(cluster, &members, rule.by) {
            found.push((rule.name.to_owned(), groups));
        }
    }
    found
}

/// The fewest hosts, or larger places, that may run any of these VMs after the target failures.
fn remaining_places(cluster: &Cluster, vms: &[&VmGroup], place: FailureUnit) -> usize {
    let lists: Vec<_> = vms.iter().map(|vm| vm.usable_hosts()).collect();
    let is_permitted =
        |host| lists.iter().any(|list| list.is_empty() || list.contains(&cluster.host_name(host)));
    let mut places = Vec::new();
    for unit in &cluster.failure_units {
        let hosts = unit.hosts.iter().filter(|host| is_permitted(**host)).count();
        places.push(if place == FailureUnit::Host { hosts } else { hosts.min(1) });
    }
    sort_by_key(&mut places, |places| Reverse(*places));
    places.iter().skip(cluster.failures as usize).sum()
}

/// Turns off the restart of the VMs that need their own hosts, and resolves the findings about them.
pub(super) fn leave_bound_down(plan: &mut Plan, cluster: &Cluster) -> Vec<Fix> {
    let mut by_binding: BTreeMap<Binding, Vec<String>> = BTreeMap::new();
    for group in 0..plan.vms.len() {
        let vm = &plan.vms[group];
        if expects_restart(plan, vm)
            && let Some(binding) = binding(cluster, vm)
        {
            by_binding.entry(binding).or_default().extend(vm.member_names());
            plan.vms[group].highly_available = false;
        }
    }

    let left_down: BTreeSet<&String> = by_binding.values().flatten().collect();
    for note in plan.findings_mut() {
        let is_settled = !left_down.is_empty() && note.vms.iter().all(|vm| left_down.contains(vm));
        if note.is_about_local_storage() && is_settled {
            *note = ImportNote::read(note.check);
        }
    }
    by_binding.into_iter().map(|(binding, vms)| Fix::LeaveBoundDown { binding, vms }).collect()
}

/// What the VM needs, if the target failures can leave no host that has it.
fn binding(cluster: &Cluster, vm: &VmGroup) -> Option<Binding> {
    let has_other_host =
        vm.usable_hosts().is_empty() || remaining_places(cluster, &[vm], FailureUnit::Host) > 0;
    let limits = &vm.limited_by;
    if vm.restarts() && has_other_host {
        None
    } else if !limits.devices.is_empty() {
        Some(Binding::Device)
    } else if vm.has_only_local_disks() || !limits.datastores.is_empty() {
        Some(Binding::Disk)
    } else if !vm.host_bound && vm.storage_hosts.is_empty() {
        Some(Binding::Rule)
    } else {
        Some(Binding::Other)
    }
}

/// Whether this many tied VMs are a small part of the cluster.
pub(super) fn are_few(plan: &Plan, tied: u64) -> bool {
    let running: u64 =
        plan.vms.iter().filter(|vm| is_running(vm)).map(|vm| u64::from(vm.count)).sum();
    tied < running && tied <= plan.host_count().max(running / FEW_DIVISOR)
}
