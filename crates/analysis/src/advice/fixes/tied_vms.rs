//! Finds the VMs that a rule, disk or device ties to their hosts, and lets them stay down.
//!
//! Invariant: only VMs for which the target failures can leave no permitted host are affected. A
//! shortage of capacity ties no VM.
//!
//! The plan records such a VM as not highly available. The real cluster keeps HA on for it.

use std::collections::{BTreeMap, BTreeSet};

use headroom_assess::assess::exhausted_rules::{exhausted_rules, remaining_places};
use headroom_model::base::sorting::inserted;
use headroom_model::model::{CheckKind, FailureUnit, ImportNote, Plan, Power, Priority, VmGroup};
use headroom_model::units::Memory;
use headroom_solver::cluster::Cluster;

use super::fix::{Binding, Fix};
use super::part::{self, Part};

/// Bound VMs are few if there are at most this many for each host.
const FEW_PER_HOST: u64 = 2;

/// They are also few if they take at most this fraction of the hosts' memory.
const FEW_MEMORY_DIVISOR: u64 = 4;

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

/// Lets the VMs stay down whose anti-affinity rule leaves no host for them. `released` is the plan
/// as it would be without their other ties.
pub(super) fn leave_separated_down(
    plan: &mut Plan,
    released: &Plan,
    cluster: &Cluster,
) -> Vec<Fix> {
    let mut fixes = Vec::new();
    for (rule, groups) in exhausted_rules(released, cluster) {
        let mut vms = Vec::new();
        for group in groups {
            if released.vms[group].restarts() && plan.vms[group].highly_available {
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

/// Lets the VMs stay down that need their own hosts.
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
    by_binding.into_iter().map(|(binding, vms)| Fix::LeaveBoundDown { binding, vms }).collect()
}

/// The names of the VMs that these fixes let stay down.
pub(super) fn left_down<'a>(fixes: impl IntoIterator<Item = &'a Fix>) -> BTreeSet<&'a String> {
    let names = fixes.into_iter().filter_map(|fix| match fix {
        Fix::LeaveDown { vms, .. } | Fix::LeaveBoundDown { vms, .. } => Some(vms),
        _ => None,
    });
    inserted(names.flatten())
}

/// Resolves the findings about disks, devices and networks that concern only VMs which stay down.
pub(super) fn settle_findings(plan: &mut Plan, fixes: &[Fix]) {
    let left_down = left_down(fixes);
    let has_bound_vm = fixes.iter().any(|fix| matches!(fix, Fix::LeaveBoundDown { .. }));
    let limited = plan.vms.iter().filter(|vm| !vm.limited_by.networks.is_empty());
    let limited: BTreeSet<String> = inserted(limited.map(|vm| vm.name.clone()));
    let lacks_network = |name: &String| limited.contains(name);
    for note in &mut plan.import_notes {
        let is_settled = match note.vms.as_slice() {
            [] => note.is_about_local_storage() && has_bound_vm,
            vms => {
                vms.iter().all(|vm| left_down.contains(vm))
                    && (note.is_about_local_storage()
                        || note.check == CheckKind::Rules && vms.iter().all(lacks_network))
            }
        };
        if is_settled {
            *note = ImportNote::read(note.check);
        }
    }
}

/// Enables HA for the VMs that are not tied, if it would otherwise protect none.
pub(super) fn protect_others(plan: &mut Plan, fixes: &[Fix]) -> Option<Fix> {
    if plan.vms.iter().any(|vm| is_running(vm) && vm.restarts()) {
        return None;
    }
    let (left_down, mut fix) = (left_down(fixes), None);
    for vm in plan.vms.iter_mut().filter(|vm| is_running(vm) && vm.could_restart()) {
        if !vm.member_names().any(|name| left_down.contains(&name)) {
            (vm.highly_available, vm.priority) = (true, vm.priority.min(Priority::Low));
            fix = Some(Fix::ProtectVms);
        }
    }
    fix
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

/// Whether the VMs that need their own hosts are a small part of the cluster. The limit depends only
/// on the hosts, so that removing a VM never exceeds it. A rule keeps one of its VMs running, so
/// those do not count.
pub(super) fn are_few(plan: &Plan, parts: &[Part]) -> bool {
    let names =
        left_down(part::fixes(parts).filter(|fix| matches!(fix, Fix::LeaveBoundDown { .. })));
    let groups = plan.vms.iter().filter(|vm| vm.member_names().any(|name| names.contains(&name)));
    let used = groups.map(|vm| vm.memory.assigned().times(vm.count.into()));
    let installed = plan.hosts.iter().map(|host| host.memory.times(host.count.into()));
    names.len() as u64 <= FEW_PER_HOST * plan.host_count()
        || used.fold(Memory::ZERO, Memory::plus).times(FEW_MEMORY_DIVISOR)
            <= installed.fold(Memory::ZERO, Memory::plus)
}
