//! Replaces the placement rules that came from the cluster, and keeps those that the user added.

use std::collections::BTreeSet;

use super::matching::Pairs;
use super::stated::Stated;
use crate::base::sorting::inserted;
use crate::model::{CheckKind, FailureUnit, PlacementRule, Plan, RuleKind};

/// Takes the input's VMs out of the rules that it states, and frees the fields that it uses. Returns
/// the names of those rules.
pub(super) fn prepare(
    plan: &mut Plan,
    input: &Plan,
    pairs: &Pairs,
    stated: &Stated,
) -> BTreeSet<String> {
    let replaced = stated_names(plan, input, stated);
    for position in pairs.vms.iter().flatten() {
        let vm = &mut plan.vms[*position];
        vm.rules.retain(|name| !replaced.contains(name));
        for kind in [RuleKind::Affinity, RuleKind::AntiAffinity] {
            let (name, unit) = vm.group_fields(kind);
            // A table has no column for the scope, so the user's stays.
            if name.take_if(|name| replaced.contains(name)).is_some() && stated.is_collected {
                *unit = FailureUnit::Host;
            }
        }
    }
    for (vm, position) in input.vms.iter().zip(&pairs.vms) {
        let fields = [
            (RuleKind::Affinity, &vm.affinity, "vms[].affinity"),
            (RuleKind::AntiAffinity, &vm.anti_affinity, "vms[].antiAffinity"),
        ];
        for (kind, name, path) in fields {
            if let Some(position) = position.filter(|_| name.is_some() && !stated.has_field(path)) {
                convert_to_named_rule(plan, position, kind);
            }
        }
    }
    // An incomplete input leaves the members that it does not list.
    let remaining: BTreeSet<&String> =
        inserted(plan.vms.iter().filter(|_| stated.is_incomplete).flat_map(|vm| &vm.rules));
    plan.rules.retain(|rule| {
        !replaced.contains(&rule.name)
            || remaining.contains(&rule.name) && input.rules.iter().all(|new| new.name != rule.name)
    });
    plan.rules.extend_from_slice(&input.rules);
    replaced
}

/// The rules that the input lists, and those of the plan that it would list if they still existed.
pub(super) fn stated_names(plan: &Plan, input: &Plan, stated: &Stated) -> BTreeSet<String> {
    let mut names = input.rule_names();
    if stated.checks.contains(&CheckKind::Rules) {
        names.extend(imported(plan).cloned());
    }
    names
}

/// Turns the group of a VM into a named rule, because a VM can be in only one group of each kind.
pub(super) fn convert_to_named_rule(plan: &mut Plan, position: usize, kind: RuleKind) {
    let (Some(name), by) = plan.vms[position].group_fields(kind) else {
        return;
    };
    let rule = PlacementRule { name: name.clone(), kind, hard: None, by: *by };
    for vm in &mut plan.vms {
        let (group, unit) = vm.group_fields(kind);
        if let Some(name) = group.take_if(|name| *name == rule.name) {
            *unit = FailureUnit::Host;
            vm.rules.push(name);
        }
    }
    plan.rules.push(rule);
}

pub(super) fn imported(plan: &Plan) -> impl Iterator<Item = &String> {
    plan.import_notes.iter().flat_map(|note| &note.rules)
}

/// Records which rules of the updated plan came from the cluster.
pub(super) fn record_imported(
    plan: &mut Plan,
    before: &Plan,
    input: &Plan,
    replaced: &BTreeSet<String>,
) {
    let earlier = imported(before).filter(|name| !replaced.contains(*name));
    plan.set_imported_rules(earlier.chain(imported(input)).cloned().collect());
}
