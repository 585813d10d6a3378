//! Updates the VMs.

use super::devices;
use super::fields::Fields;
use super::matching::{Pairs, unpaired};
use super::stated::Stated;
use crate::base::{Interner, Lookup};
use crate::edit::{move_to, references};
use crate::model::{AccessKind, Plan, VmGroup, VmMemory, normalized};
use crate::units::DiskSpace;

/// The fields that depend on others, and so have their own code below.
const DEPENDENT_FIELDS: [&str; 6] =
    ["memoryMib", "dynamicMemory", "vcpus", "currentHosts", "limitedBy", "rules"];

/// Updates, adds and removes VMs. The user's rules stay with their VMs.
pub(super) fn update(plan: &mut Plan, input: &Plan, pairs: &Pairs, stated: &Stated) {
    if !stated.has_vms {
        return;
    }
    let mut removed = unpaired(&pairs.vms, plan.vms.len());
    let listed: Interner<&String> = input.vms.iter().map(|vm| &vm.name).collect();
    let listed_ids: Interner<&str> = input.vms.iter().filter_map(|vm| vm.id(0)).collect();
    // A VM whose name or ID another one has taken cannot stay.
    removed.retain(|position| {
        let vm = &plan.vms[*position];
        let is_taken =
            listed.contains(&vm.name) || vm.id(0).is_some_and(|id| listed_ids.contains(id));
        vm.count > 0 && (!stated.is_incomplete || is_taken)
    });
    for position in &removed {
        let name = plan.vms[*position].name.clone();
        references::forget_vm(plan, &name);
    }
    let fields = Fields::new(stated, &DEPENDENT_FIELDS);
    let mut renamed = Lookup::default();
    for (vm, position) in input.vms.iter().zip(&pairs.vms) {
        match position.map(|position| &mut plan.vms[position]) {
            None => plan.vms.push(vm.clone()),
            Some(old) if old == vm => {}
            // Pacemaker's configuration refers to the VM by the name of its resource, and scripts need
            // the platform's own spelling of accents and spaces.
            Some(old)
                if !stated.is_collected
                    && (plan.pacemaker.is_some()
                        || old.name != vm.name && normalized(&old.name) == vm.name) =>
            {
                let name = old.name.clone();
                update_vm(old, vm, &fields, stated);
                old.name = name;
            }
            Some(old) => {
                if old.name != vm.name {
                    renamed.insert(old.name.clone(), vm.name.clone());
                }
                update_vm(old, vm, &fields, stated);
            }
        }
    }
    let mut positions = 0..;
    plan.vms.retain(|_| {
        positions.next().is_some_and(|position| removed.binary_search(&position).is_err())
    });
    references::follow_vm_names(plan, &renamed);
    if stated.is_collected {
        plan.pacemaker.clone_from(&input.pacemaker);
    }
}

fn update_vm(vm: &mut VmGroup, input: &VmGroup, fields: &Fields<VmGroup>, stated: &Stated) {
    devices::update(vm, input, stated);
    if vm.limited_by.objects().count() > 0 || vm.is_bound_by_access() {
        update_access(vm, stated);
    } else if stated.shared_vms.contains(&input.name) {
        vm.storage_hosts.clear();
    }
    update_host(vm, input, stated);
    update_memory(vm, input, stated);
    if !input.preferred_owners.is_empty() || stated.has_field("vms[].preferredOwners") {
        vm.owner_priorities.retain(|_| vm.preferred_owners == input.preferred_owners);
    }
    if !stated.assumed_vcpus.contains(&input.name) {
        vm.vcpus = input.vcpus;
    }
    let earlier_limit = (vm.limited_by.objects().count() > 0).then(|| vm.storage_hosts.clone());
    fields.copy(input, vm);
    if let Some(hosts) =
        earlier_limit.filter(|hosts| vm.storage_hosts.iter().any(|host| hosts.contains(host)))
    {
        vm.storage_hosts.retain(|host| hosts.contains(host));
    }
    for (kind, name) in input.limited_by.objects() {
        vm.limited_by.add(kind, name);
    }
    vm.rules.extend_from_slice(&input.rules);
    update_disks(vm, input);
}

/// Removes the limits to some hosts if the input shows every kind of object that caused them.
pub(super) fn update_access(vm: &mut VmGroup, stated: &Stated) {
    let is_stated = |kind| {
        stated.has_field(match kind {
            AccessKind::Network => "vms[].limitedBy.networks",
            AccessKind::Datastore => "vms[].limitedBy.datastores",
            AccessKind::Image => "vms[].limitedBy.images",
            AccessKind::Device => "vms[].limitedBy.devices",
        })
    };
    let has_cause = vm.limited_by.objects().count() > 0;
    if (has_cause || is_stated(AccessKind::Datastore))
        && vm.limited_by.objects().all(|(kind, _)| is_stated(kind))
    {
        // The input states these again while the VM has its device.
        if !vm.limited_by.devices.is_empty() {
            vm.restarts_to_move = false;
            vm.host_bound &= vm.highly_available;
        }
        vm.remove_access_limits();
    }
}

fn update_host(vm: &mut VmGroup, input: &VmGroup, stated: &Stated) {
    let Some(host) = input.current_hosts.first() else {
        if stated.has_field("vms[].currentHosts") && !vm.host_bound {
            vm.current_hosts.clear();
        }
        return;
    };
    if vm.current_hosts == input.current_hosts {
        return;
    }
    move_to(vm, &input.current_hosts);
    // A host that runs the VM has its storage.
    if vm.is_bound_by_access() {
        vm.storage_hosts = vec![host.clone()];
    } else if !vm.storage_hosts.is_empty() && !vm.storage_hosts.contains(host) {
        vm.storage_hosts.push(host.clone());
    }
}

/// A single size does not make dynamic memory static if it is within the limits.
fn update_memory(vm: &mut VmGroup, input: &VmGroup, stated: &Stated) {
    let before = vm.memory.assigned();
    match (&mut vm.memory, input.memory) {
        (VmMemory::Dynamic { startup, minimum, maximum, assigned }, VmMemory::Static(size))
            if (*minimum..=*maximum).contains(&size)
                && !stated.has_field("vms[].dynamicMemory.maximumMib") =>
        {
            if size != *startup {
                *assigned = Some(size);
            }
        }
        (memory, stated_memory) => *memory = stated_memory,
    }
    if vm.memory.assigned() != before {
        vm.fit_usage_to_memory(before);
    }
}

/// Reconciles the total size with the disks by pool, which override it.
fn update_disks(vm: &mut VmGroup, input: &VmGroup) {
    if !input.disks.is_empty() {
        (vm.disk, vm.disk_used) = (input.disk, input.disk_used);
    } else if let Some(total) = input.disk {
        vm.disk_used = input.disk_used.or(vm.disk_used.min(Some(total)));
        let listed = vm.disks.iter().fold(DiskSpace::default(), |sum, disk| sum.plus(disk.size));
        // Assumption: any growth is in the largest disk.
        if let Some(largest) = vm.disks.iter_mut().max_by_key(|disk| disk.size) {
            largest.size = largest.size.plus(total.minus(listed));
            (vm.disk, vm.disk_used) = (None, None);
        }
    }
}
