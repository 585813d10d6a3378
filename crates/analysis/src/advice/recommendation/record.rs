//! Expresses moves, restart preferences and edited settings as changes.

use std::slice::from_ref;

use headroom_assess::scheduler::Preferences;
use headroom_model::edit::assignment::{Entry, labels};
use headroom_model::edit::names::members;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::{HostGroup, PlacementRule, Plan};
use headroom_solver::cluster::HostIndex;
use headroom_solver::cluster::{Cluster, Placement};

use super::change::Change;
use super::edit::EditedPlan;

/// The changes that set the fields in which two plans differ, add hosts and remove rules. Both plans
/// must have the same VM groups.
pub(crate) fn settings(before: &Plan, after: &Plan) -> Vec<Change> {
    assert_eq!(before.vms.len(), after.vms.len());
    let mut changes = setting_changes(from_ref(before), from_ref(after));
    changes.extend(setting_changes(&before.pools, &after.pools));
    let [old, new] = [before, after].map(|plan| plan.import_notes.clone());
    changes.extend(setting_changes(&old, &new));
    changes.extend(setting_changes(&before.services, &after.services));
    changes.extend(before.rules.iter().flat_map(|rule| rule_changes(rule, after)));
    changes.extend(host_changes(before, after));
    changes.extend(setting_changes(&before.vms, &after.vms));
    changes
}

/// The changes that remove or edit a rule.
fn rule_changes(rule: &PlacementRule, after: &Plan) -> Vec<Change> {
    match after.rules.iter().find(|other| other.name == rule.name) {
        Some(edited) => setting_changes(from_ref(rule), from_ref(edited)),
        None => vec![Change::RemoveRule { rule: rule.name.clone() }],
    }
}

/// The moves from the plan's current placement to another one. `cluster` has the plan's VMs.
pub(crate) fn moves_to(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Vec<Change> {
    let hosts: Vec<String> = cluster.host_indices().map(|host| cluster.host_name(host)).collect();
    let vms = members(plan).zip(vm_labels(plan)).zip(&cluster.vms);
    let moves = vms.filter_map(|(((group, member), label), vm)| {
        let host = &hosts[placement.host_of(vm.unit?)?];
        (group.current_host(member) != Some(host))
            .then(|| Change::MoveVm { vm: label, host: host.clone() })
    });
    moves.collect()
}

/// A `Set` change for each field that differs.
fn setting_changes<T: Entry>(before: &[T], after: &[T]) -> Vec<Change> {
    by_entry(before, after).into_iter().flat_map(|(_, changes)| changes).collect()
}

/// The same for each entry of `before` that differs.
pub(crate) fn by_entry<'a, T: Entry>(before: &'a [T], after: &[T]) -> Vec<(&'a T, Vec<Change>)> {
    let mut entries = Vec::new();
    if before == after {
        return entries;
    }
    for ((old, new), mut label) in before.iter().zip(after).zip(labels(before)) {
        if old == new {
            continue;
        }
        let mut changes = Vec::new();
        for field in T::fields().filter(|field| field.entered(old) != field.entered(new)) {
            let value = field.entered(new).map_or_else(String::new, |value| field.text(value));

            let key = field.path.replacen("[]", &format!("[{label}]"), 1);
            if field.path == "hosts[].name" {
                label.clone_from(&value);
            }
            changes.push(Change::Set { key, value });
        }
        entries.push((old, changes));
    }
    entries
}

/// The changes that edit existing hosts and add new ones. A new group starts as the most common
/// host, followed by settings for its differences.
fn host_changes(before: &Plan, after: &Plan) -> Vec<Change> {
    let mut changes = setting_changes(&before.hosts, &after.hosts);
    for (position, group) in after.hosts.iter().enumerate().skip(before.hosts.len()) {
        let add = |count| {
            let (change, hosts) = (add_hosts(group, count), after.hosts[..position].to_vec());
            let added = EditedPlan::new(Plan { hosts, ..after.clone() }, from_ref(&change))
                .ok()?
                .plan
                .hosts;
            (added.len() == position + 1).then_some((change, added))
        };
        // Several new hosts may be distributed over racks, but one is always a single group.
        if let Some((change, added)) = add(group.count).or_else(|| add(1)) {
            changes.push(change);
            changes.extend(setting_changes(&added, &after.hosts));
        }
    }
    changes
}

fn add_hosts(template: &HostGroup, count: u32) -> Change {
    let memory_mib = u32::try_from(template.memory.kib() / 1024).unwrap_or(u32::MAX);
    Change::AddHosts { count, memory_mib, cores: template.cores, gpus: None }
}

/// The changes that install restart preferences. `cluster` has the plan's VMs.
pub(crate) fn preferences(
    plan: &Plan,
    cluster: &Cluster,
    preferences: &Preferences,
) -> Vec<Change> {
    let labels = vm_labels(plan);
    let names = |hosts: &[HostIndex]| hosts.iter().map(|host| cluster.host_name(*host)).collect();
    let restrictions = preferences.restrictions.iter().map(|rule| Change::RestrictHosts {
        vm: labels[rule.vm].clone(),
        hosts: names(&rule.hosts),
    });
    let preferred = preferences.list.iter().map(|pin| Change::PreferHosts {
        vm: labels[pin.vm].clone(),
        hosts: names(&[pin.home, pin.restart]),
    });
    restrictions.chain(preferred).collect()
}

/// The moves that give each VM group these `current_hosts`.
pub(crate) fn moves_to_hosts(plan: &Plan, hosts_by_group: &[Vec<String>]) -> Vec<Change> {
    let (mut labels, mut changes) = (vm_labels(plan).into_iter(), Vec::new());
    for (group, hosts) in plan.vms.iter().zip(hosts_by_group) {
        for (member, vm) in (0..group.count).zip(&mut labels) {
            let host = hosts
                .get(member as usize)
                .or(hosts.first())
                .filter(|host| !host.is_empty() && group.current_host(member) != Some(host));
            changes.extend(host.cloned().map(|host| Change::MoveVm { vm, host }));
        }
    }
    changes
}
