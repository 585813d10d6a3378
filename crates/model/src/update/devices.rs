//! Removes the passthrough devices that a table no longer lists.
//!
//! Invariant: a table removes only the kinds of device for which it has a column.

use std::collections::BTreeSet;

use super::stated::Stated;
use crate::base::code;
use crate::base::sorting::{inserted, set_of};
use crate::model::{ImportNote, Plan, VmGroup};

/// Removes the devices that the input states. A VM without any device can migrate live again.
pub(super) fn update(vm: &mut VmGroup, input: &VmGroup, stated: &Stated) {
    // A refusal to migrate for an unknown cause binds a VM without HA, until it ends.
    if vm.restarts_to_move
        && !input.restarts_to_move
        && stated.is_collected
        && stated.has_field("vms[].restartsToMove")
    {
        vm.host_bound &= vm.highly_available || vm.is_bound_by_access();
    }
    // The input binds the VM again while it has a device of its own host.
    let has_fixed_device = !vm.limited_by.devices.is_empty() && !vm.restarts_to_move;
    if has_fixed_device
        && (stated.has_field("vms[].limitedBy.devices") || has_stated_device(vm, stated))
    {
        vm.host_bound = vm.is_bound_by_access();
    }
    if !has_stated_device(vm, stated) {
        return;
    }
    vm.limited_by.devices.retain(|name| !stated.devices.contains(name));
    if vm.limited_by.devices.is_empty() && input.limited_by.devices.is_empty() {
        let is_container = vm.id(0).is_some_and(|id| id.starts_with("ct:"));
        vm.restarts_to_move &= is_container;
        vm.host_bound &= vm.highly_available || vm.is_bound_by_access();
    }
}

/// Removes the finding about devices if the input shows that they are all gone.
pub(super) fn remove_outdated_finding(plan: &mut Plan, input: &Plan, stated: &Stated) {
    let users = Vec::from_iter(plan.vms.iter().filter(|vm| has_stated_device(vm, stated)));
    let mut devices = users.iter().flat_map(|vm| &vm.limited_by.devices);
    let may_remain = !stated.has_vms
        || stated.is_incomplete
        || devices.any(|name| !stated.devices.contains(name))
        || input.vms.iter().any(|vm| has_stated_device(vm, stated));
    if users.is_empty() || may_remain {
        return;
    }
    let names: BTreeSet<&String> = inserted(users.iter().map(|vm| &vm.name));
    let is_about_users = |note: &ImportNote| {
        note.code == Some(code::RULE_NOT_TAKEN.into()) && set_of(&note.vms) == names
    };
    // Unread rules have the same code, so two findings about these VMs cannot be told apart.
    if plan.import_notes.iter().filter(|note| is_about_users(note)).count() == 1 {
        plan.import_notes.retain(|note| !is_about_users(note));
    }
}

fn has_stated_device(vm: &VmGroup, stated: &Stated) -> bool {
    vm.limited_by.devices.iter().any(|name| stated.devices.contains(name))
}
