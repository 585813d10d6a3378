//! Restores the names in a plan that was shared without them, edited and sent back.

use headroom_model::base::Lookup;
use headroom_model::edit::references::{self, rename};
use headroom_model::model::{CheckKind, Numbering, Plan, VmGroup};
use headroom_model::update::groups;

use super::anonymous::{VM_PREFIX, anonymized, numbered_vm_names};

type Names = Lookup<String, String>;

/// Gives `returned` the names and texts of `original`, or returns `None` unless it is an edited
/// copy of the anonymized original.
pub fn restore_names(returned: &Plan, original: &Plan) -> Option<Plan> {
    if !returned.name.is_empty() {
        return None;
    }
    let sent = numbered_like(anonymized(original), returned);
    if !is_edited_copy(returned, &sent) {
        return None;
    }
    let [mut plan, mut sent, mut own] = [returned, &sent, original].map(groups::split);
    plan.name.clone_from(&own.name);
    if plan.pacemaker != sent.pacemaker {
        return None;
    }
    plan.pacemaker = None;
    restore_hidden_values(&mut plan, &sent, &own);

    let hosts = name_pairs(
        sent.hosts.iter().map(|host| &host.name),
        own.hosts.iter().map(|host| &host.name),
    );
    let vms = name_pairs(sent.vms.iter().map(|vm| &vm.name), own.vms.iter().map(|vm| &vm.name));
    let others = name_pairs(
        other_names(&mut sent).into_iter().map(|name| &*name),
        other_names(&mut own).into_iter().map(|name| &*name),
    );
    rename(other_names(&mut plan), &others);
    rename(references::locations(&mut plan), &others);
    references::rename_hosts(&mut plan, &hosts);
    rename(plan.vms.iter_mut().map(|vm| &mut vm.name), &vms);
    references::follow_vm_names(&mut plan, &vms);
    plan.pacemaker = own.pacemaker;
    (plan.edited_hosts, plan.edited_vms) = (own.edited_hosts, own.edited_vms);
    groups::rejoin(&mut plan, original, original);
    Some(plan)
}

/// Gives the VMs of `sent` the numbers that match `returned` best. Release 0.2.0 numbered them by
/// position, and hiding the names again after adding a VM shifts the numbers.
fn numbered_like(sent: Plan, returned: &Plan) -> Plan {
    let rows = Vec::from_iter(0..sent.vms.len());
    let mut numberings = vec![numbered_vm_names(&sent, VM_PREFIX, &rows)];
    let is_numbered = |vm: &VmGroup| Numbering::from_name(&vm.name).stem == VM_PREFIX;
    if returned.vms.len() >= sent.vms.len() && returned.vms.iter().all(is_numbered) {
        numberings.push(returned.vms.iter().map(|vm| vm.name.clone()).collect());
    }
    let score = |plan: &Plan| {
        let in_place = plan.vms.iter().zip(&returned.vms).filter(|(a, b)| a == b);
        (unchanged_vm_rows(returned, plan), in_place.count())
    };
    let mut best = sent;
    for names in numberings {
        let mut candidate = best.clone();
        for (vm, name) in candidate.vms.iter_mut().zip(names) {
            vm.name = name;
        }
        if score(&candidate) > score(&best) {
            best = candidate;
        }
    }
    best
}

fn unchanged_vm_rows(returned: &Plan, sent: &Plan) -> usize {
    let sent_vms: Lookup<&String, &VmGroup> = sent.vms.iter().map(|vm| (&vm.name, vm)).collect();
    returned.vms.iter().filter(|vm| sent_vms.get(&vm.name) == Some(vm)).count()
}

/// Whether at least half of the rows are unchanged, and the numbers still mean the same machines.
fn is_edited_copy(returned: &Plan, sent: &Plan) -> bool {
    let same_vms = unchanged_vm_rows(returned, sent);
    let same_hosts = returned.hosts.iter().filter(|host| sent.hosts.contains(host)).count();
    // Hiding the names again after a removal shifts the numbers.
    let has_fewer =
        returned.vm_count() < sent.vm_count() || returned.host_count() < sent.host_count();
    2 * (same_hosts + same_vms) >= sent.hosts.len() + sent.vms.len()
        && !(has_fewer && anonymized(returned) == *returned)
}

fn name_pairs<'a>(
    sent: impl Iterator<Item = &'a String>,
    own: impl Iterator<Item = &'a String>,
) -> Names {
    sent.cloned().zip(own.cloned()).collect()
}

/// The names of rules, locations, pools, services and other objects, in an order that anonymizing keeps.
fn other_names(plan: &mut Plan) -> Vec<&mut String> {
    let mut names = Vec::from_iter(&mut plan.storage.name);
    names.extend(&mut plan.storage.degraded_volumes);
    names.extend(plan.rules.iter_mut().map(|rule| &mut rule.name));
    names.extend(plan.pools.iter_mut().map(|pool| &mut pool.name));
    names.extend(plan.services.iter_mut().map(|service| &mut service.name));
    let about_rules = plan.import_notes.iter_mut().filter(|note| note.check == CheckKind::Rules);
    names.extend(about_rules.flat_map(|note| &mut note.rules));
    for host in &mut plan.hosts {
        names.extend(host.fault_domain.iter_mut().chain(&mut host.site).chain(&mut host.labels));
    }
    names.extend(plan.policy.required_labels.iter_mut().chain(&mut plan.policy.ignored_labels));
    for vm in &mut plan.vms {
        names.extend(&mut vm.labels);
        names.extend(vm.anti_affinity.iter_mut().chain(&mut vm.affinity).chain(&mut vm.rules));
        names.extend(
            vm.limited_by.names_mut().chain(vm.disks.iter_mut().map(|disk| &mut disk.pool)),
        );
    }
    names
}

/// Copies the contacts, IDs and free text that were not sent.
fn restore_hidden_values(plan: &mut Plan, sent: &Plan, own: &Plan) {
    let originals: Lookup<&String, &VmGroup> =
        sent.vms.iter().map(|vm| &vm.name).zip(&own.vms).collect();
    for vm in &mut plan.vms {
        if let Some(original) = originals.get(&vm.name) {
            vm.contact = vm.contact.take().or(original.contact.clone());
            vm.ids.clone_from(&original.ids);
        }
    }
    for (sent, own) in sent.hosts.iter().zip(&own.hosts) {
        if let Some(host) = plan
            .hosts
            .iter_mut()
            .find(|host| host.name == sent.name && host.reserve == sent.reserve)
        {
            host.reserve = own.reserve;
        }
    }
    let mut options = plan.sizing_options.iter().chain(&own.sizing_options);
    if options.any(|option| option.has_names()) {
        plan.sizing_options.clone_from(&own.sizing_options);
    }
    plan.inherit_decisions(own);
    plan.imported_name.clone_from(&own.imported_name);
    if plan.read_as.is_empty() {
        plan.read_as.clone_from(&own.read_as);
    }
    for (sent, own) in sent.import_notes.iter().zip(&own.import_notes) {
        if let Some(note) = plan.import_notes.iter_mut().find(|note| *note == sent) {
            (note.part, note.text) = (own.part, own.text.clone());
        }
    }
    rename(
        &mut plan.readiness.accepted,
        &name_pairs(sent.readiness.accepted.iter(), own.readiness.accepted.iter()),
    );
}
