//! Merges the hosts and VMs of the current plan with the imported ones.

use std::collections::BTreeSet;

use crate::model::{HostGroup, Plan, VmGroup};

/// The rows of `current` that are not replaced by an imported row with the same name.
pub(crate) fn retained_rows<'a, T>(
    current: &'a [T],
    imported: &[T],
    name: impl Fn(&T) -> &str,
) -> Vec<&'a T> {
    let names: BTreeSet<&str> = imported.iter().map(&name).collect();
    let is_replaced = |row: &&T| !name(row).is_empty() && names.contains(name(row));
    current.iter().filter(|row| !is_replaced(row)).collect()
}

/// Inserts the retained rows of the current plan before the imported ones. If the inventory has no
/// hosts or no VMs, `plan` already has the current ones.
pub(crate) fn merge_current_rows(plan: &mut Plan, current: &Plan) {
    let already_has_current_hosts = plan.hosts == current.hosts;
    if !already_has_current_hosts {
        let hosts = retained_rows(&current.hosts, &plan.hosts, |host| &host.name);
        let hosts: Vec<HostGroup> = hosts.into_iter().cloned().collect();
        plan.hosts.splice(0..0, hosts);
    }
    let already_has_current_vms = plan.vms == current.vms;
    if !already_has_current_vms {
        let vms = retained_rows(&current.vms, &plan.vms, |vm| &vm.name);
        let vms: Vec<VmGroup> = vms.into_iter().cloned().collect();
        plan.vms.splice(0..0, vms);
    }
}
