//! Expresses a plan that a search has built as a list of changes.
//!
//! VMs and existing hosts are matched by position. Whatever cannot be expressed is left out, and is then missing
//! from the plan that gets assessed too.

use std::slice::from_ref;

use super::change::Change;
use super::edit::EditedPlan;
use super::names::{members, vm_labels};
use super::setting::{Entry, labels};
use crate::cluster::{Cluster, Placement};
use crate::model::{HostGroup, Plan};
use crate::settings::choices::Choice;

/// The changes that lead from one plan to another, which may have more hosts but has the same VMs.
pub(crate) fn between(before: &Plan, after: &Plan) -> Vec<Change> {
    let mut changes = setting_changes(from_ref(before), from_ref(after), |_, _| true);
    changes.extend(setting_changes(&before.pools, &after.pools, |_, _| true));
    changes.extend(setting_changes(
        &before.import_notes,
        &after.import_notes,
        |_, _| true,
    ));
    changes.extend(setting_changes(
        &before.services,
        &after.services,
        |path, _| path != "services[].vms",
    ));
    let removed = before
        .rules
        .iter()
        .filter(|rule| after.rules.iter().all(|other| other.name != rule.name));
    changes.extend(removed.map(|rule| Change::RemoveRule {
        rule: rule.name.clone(),
    }));
    changes.extend(host_changes(before, after));
    if before.vms.len() == after.vms.len() {
        changes.extend(setting_changes(
            &before.vms,
            &after.vms,
            |path, value| match path {
                "vms[].currentHosts"
                | "vms[].priority"
                | "vms[].preferredOwners"
                | "vms[].rules" => false,
                // Replicas follow a move, and possible owners are set for each VM.
                "vms[].copiesOn" | "vms[].possibleOwners" => value.is_empty(),
                _ => true,
            },
        ));
    }
    changes.extend(vm_changes(before, after));
    changes
}

/// The moves from the plan's current placement to another one. `cluster` has the plan's VMs.
pub(crate) fn moves_to(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Vec<Change> {
    let hosts: Vec<String> = cluster
        .host_indices()
        .map(|host| cluster.host_name(host))
        .collect();
    let vms = members(plan).zip(vm_labels(plan)).zip(&cluster.vms);
    let moves = vms.filter_map(|(((group, member), label), vm)| {
        let host = &hosts[placement.host_of(vm.unit?)?];
        (group.current_host(member) != Some(host)).then(|| Change::MoveVm {
            vm: label,
            host: host.clone(),
        })
    });
    moves.collect()
}

/// A `Set` change for each field that differs, if `includes` accepts its path and new value.
fn setting_changes<T: Entry>(
    before: &[T],
    after: &[T],
    includes: impl Fn(&str, &str) -> bool,
) -> Vec<Change> {
    let mut changes = Vec::new();
    for ((old, new), mut label) in before.iter().zip(after).zip(labels(before)) {
        if old == new {
            continue;
        }
        for field in T::fields().filter(|field| field.entered(old) != field.entered(new)) {
            let value = field
                .entered(new)
                .map_or_else(String::new, |value| field.text(value));
            if !includes(field.path, &value) {
                continue;
            }
            let key = field.path.replacen("[]", &format!("[{label}]"), 1);
            if field.path == "hosts[].name" {
                label.clone_from(&value);
            }
            changes.push(Change::Set { key, value });
        }
    }
    changes
}

/// The changes that edit existing hosts and add new ones. A new group starts as the most common
/// host, followed by settings for its differences.
fn host_changes(before: &Plan, after: &Plan) -> Vec<Change> {
    let mut changes = setting_changes(&before.hosts, &after.hosts, |_, _| true);
    for (position, group) in after.hosts.iter().enumerate().skip(before.hosts.len()) {
        let add = |count| {
            let (change, hosts) = (add_hosts(group, count), after.hosts[..position].to_vec());
            let added = EditedPlan::new(
                Plan {
                    hosts,
                    ..after.clone()
                },
                from_ref(&change),
            )
            .ok()?
            .plan
            .hosts;
            (added.len() == position + 1).then_some((change, added))
        };
        // Several new hosts may be distributed over racks, but one is always a single group.
        if let Some((change, added)) = add(group.count).or_else(|| add(1)) {
            changes.push(change);
            changes.extend(setting_changes(&added, &after.hosts, |_, _| true));
        }
    }
    changes
}

fn add_hosts(template: &HostGroup, count: u32) -> Change {
    let memory_mib = u32::try_from(template.memory.kib() / 1024).unwrap_or(u32::MAX);
    Change::AddHosts {
        count,
        memory_mib,
        cores: template.cores,
    }
}

/// The moves of individual VMs, followed by their changes of priority and owners.
fn vm_changes(before: &Plan, after: &Plan) -> Vec<Change> {
    let (mut moves, mut others) = (Vec::new(), Vec::new());
    for (((old, old_member), (new, member)), label) in
        members(before).zip(members(after)).zip(vm_labels(before))
    {
        let vm = || label.clone();
        if let Some(host) = new
            .current_host(member)
            .filter(|host| old.current_host(old_member) != Some(host))
        {
            moves.push(Change::MoveVm {
                vm: vm(),
                host: host.to_owned(),
            });
        }
        if old.priority != new.priority {
            others.push(Change::SetPriority {
                vm: vm(),
                priority: new.priority.word().key.to_owned(),
            });
        }
        if old.possible_owners != new.possible_owners && !new.possible_owners.is_empty() {
            others.push(Change::RestrictHosts {
                vm: vm(),
                hosts: new.possible_owners.clone(),
            });
        }
        if old.preferred_owners != new.preferred_owners {
            others.push(Change::PreferHosts {
                vm: vm(),
                hosts: new.preferred_owners.clone(),
            });
        }
    }
    moves.append(&mut others);
    moves
}
