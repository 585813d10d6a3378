//! Lists the fields that refer to a host, rule or location by name.

use crate::base::{Interner, Lookup};
use crate::model::bounds::MAX_VMS;
use crate::model::{Plan, VmGroup, WitnessPlace, member_index, member_name};

/// The host names in a VM group.
pub fn hosts(vm: &mut VmGroup) -> impl Iterator<Item = &mut String> {
    [
        &mut vm.current_hosts,
        &mut vm.possible_owners,
        &mut vm.preferred_owners,
        &mut vm.copies_on,
        &mut vm.storage_hosts,
        &mut vm.limited_by.avoided_hosts,
    ]
    .into_iter()
    .flatten()
}

/// The rule names in a VM group.
pub fn rules(vm: &mut VmGroup) -> impl Iterator<Item = &mut String> {
    vm.anti_affinity.iter_mut().chain(&mut vm.affinity).chain(&mut vm.rules)
}

/// The locations of the witness and the storage. Each names either a fault domain or a single host.
pub fn locations(plan: &mut Plan) -> impl Iterator<Item = &mut String> {
    [&mut plan.policy.witness_place, &mut plan.storage.place]
        .into_iter()
        .chain(plan.pools.iter_mut().map(|pool| &mut pool.place))
        .filter_map(|location| match location {
            Some(WitnessPlace::FaultDomain(name)) => Some(name),
            Some(WitnessPlace::Elsewhere) | None => None,
        })
}

/// Removes a name from the subjects of an import note, and returns whether it was the last one.
pub fn remove_subject(subjects: &mut Vec<String>, name: &str) -> bool {
    let had_subjects = !subjects.is_empty();
    subjects.retain(|subject| subject != name);
    had_subjects && subjects.is_empty()
}

/// Replaces the names of networks, datastores, devices and volumes with numbers.
pub fn number_objects(plan: &mut Plan) {
    let mut originals = Interner::default();
    let objects = plan.vms.iter_mut().flat_map(|vm| vm.limited_by.names_mut());
    let objects = objects.filter(|name| !crate::model::AccessLimits::GPUS.contains(&name.as_str()));
    for name in objects.chain(&mut plan.storage.degraded_volumes) {
        *name = (originals.insert_full(name.clone()).0 + 1).to_string();
    }
}

/// Makes every import note concern the cluster, because its hosts and VMs lose their identity.
pub fn clear_subjects(plan: &mut Plan) {
    plan.software_ages.clear();
    for note in &mut plan.import_notes {
        note.vms.clear();
        note.hosts.clear();
        note.rules.clear();
    }
}

/// Removes all references to a VM.
pub(crate) fn forget_vm(plan: &mut Plan, vm: &str) {
    plan.import_notes.retain_mut(|note| !remove_subject(&mut note.vms, vm));
    for service in &mut plan.services {
        service.vms.retain(|name| name != vm);
    }
    if let Some(configuration) = &mut plan.pacemaker {
        configuration.resources.retain(|resource| resource.name != *vm);
    }
}

/// Replaces each name that has a new one.
pub fn rename<'a>(
    names: impl IntoIterator<Item = &'a mut String>,
    new_names: &Lookup<String, String>,
) {
    for name in names {
        if let Some(new) = new_names.get(name) {
            name.clone_from(new);
        }
    }
}

/// Renames single hosts and all references to them.
pub fn rename_hosts(plan: &mut Plan, new_names: &Lookup<String, String>) {
    rename(plan.hosts.iter_mut().map(|host| &mut host.name), new_names);
    rename(plan.vms.iter_mut().flat_map(hosts), new_names);
    rename(plan.pools.iter_mut().flat_map(|pool| &mut pool.hosts), new_names);
    rename(plan.import_notes.iter_mut().flat_map(|note| &mut note.hosts), new_names);
    rename(plan.software_ages.iter_mut().flat_map(|age| &mut age.hosts), new_names);
    rename(&mut plan.edited_hosts, new_names);
    rename(locations(plan), new_names);
    if let Some(configuration) = &mut plan.pacemaker {
        configuration
            .rename_nodes(&|name| new_names.get(name).map_or(name, String::as_str).to_owned());
    }
}

/// Updates the services and notes of VMs that have been renamed.
pub fn follow_vm_names(plan: &mut Plan, new_names: &Lookup<String, String>) {
    rename(plan.services.iter_mut().flat_map(|service| &mut service.vms), new_names);
    rename(plan.import_notes.iter_mut().flat_map(|note| &mut note.vms), new_names);
}

/// Makes an edit of the field with this path. If that is the name of hosts or VMs, their references follow.
///
/// It fails if references would then mean another host or VM, or none.
pub fn follow_renames<T>(
    plan: &mut Plan,
    path: &str,
    edit: impl FnOnce(&mut Plan) -> Result<T, String>,
) -> Result<T, String> {
    let are_hosts = match path {
        "hosts[].name" => true,
        "vms[].name" => false,
        _ => return edit(plan),
    };
    let rows = |plan: &Plan| -> Vec<(String, u32)> {
        if are_hosts {
            plan.hosts.iter().map(|host| (host.name.clone(), host.count)).collect()
        } else {
            plan.vms.iter().map(|vm| (vm.name.clone(), vm.count)).collect()
        }
    };
    let before = rows(plan);
    let result = edit(plan)?;
    let after = rows(plan);
    let is_shared = |rows: &[(String, u32)], name: &str| {
        rows.iter().filter(|(row, count)| member_index(row, *count, name).is_some()).count() > 1
    };
    let (mut names, mut is_ambiguous) = (Vec::new(), false);
    for ((old, count), (new, _)) in before.iter().zip(&after).filter(|(old, new)| old != new) {
        for member in 0..(*count).min(MAX_VMS as u32) {
            let [from, to] = [old, new].map(|name| member_name(name, *count, member));
            // The references to a shared name stay with the other row.
            if !is_shared(&before, &from) {
                is_ambiguous |= to.is_empty() || is_shared(&after, &to);
                names.push((from, to));
            }
        }
    }
    let (names, mut followed) = (Lookup::from_iter(names), plan.clone());
    if are_hosts {
        rename_hosts(&mut followed, &names);
        followed.hosts.clone_from(&plan.hosts);
    } else {
        follow_vm_names(&mut followed, &names);
    }
    if is_ambiguous && followed != *plan {
        let noun = if are_hosts { "host" } else { "VM" };
        return Err(format!("Enter a name that no other {noun} has."));
    }
    *plan = followed;
    Ok(result)
}
