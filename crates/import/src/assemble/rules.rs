//! Writes the affinity and anti-affinity rules of the imported VMs into the plan.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::model::{PlacementRule, Plan, RuleKind};
use headroom_model::settings::EffectivePolicy;

use crate::assemble::selection::Selection;
use crate::values::names::UniqueNames;

/// Adds the rules of the selected VMs, which are the plan's VMs in the same order.
///
/// A rule goes into the `affinity` or `anti_affinity` field if that expresses it exactly and is free
/// in all of its VMs.
pub(crate) fn add(plan: &mut Plan, selection: &Selection<'_>) {
    let anti_affinity_is_hard = EffectivePolicy::from_plan(plan).anti_affinity_is_hard.value;
    let mut keys = Interner::default();
    // Each distinct rule, with the indexes of its VMs.
    let mut rules: Vec<(&PlacementRule, Vec<usize>)> = Vec::new();
    for (index, (record, cluster)) in selection.vms.iter().enumerate() {
        for rule in &record.rules {
            let key = (cluster, &rule.name, rule.kind, rule.hard, rule.by as u8);
            let (rule_index, is_new) = keys.insert_full(key);
            if is_new {
                rules.push((rule, Vec::new()));
            }
            if let Some((_, members)) = rules.get_mut(rule_index)
                && members.last() != Some(&index)
            {
                members.push(index);
            }
        }
    }
    let mut names = UniqueNames::default();
    for rule in &plan.rules {
        names.register(rule.name.clone());
    }
    // Reserve the group names from the VMs' own rows, so that no rule merges with such a group.
    let groups = plan.vms.iter().flat_map(|vm| [&vm.affinity, &vm.anti_affinity]);
    for group in groups.flatten().collect::<BTreeSet<_>>() {
        names.register(group.clone());
    }
    for (rule, members) in rules {
        let name = names.register(rule.name.clone());
        // vSphere HA restarts VMs without regard to "keep together", which only DRS enforces.
        let is_drs_only =
            rule.kind == RuleKind::Affinity && plan.platform.facts().key.starts_with("vsphere");
        let hard = rule.hard.or(is_drs_only.then_some(false));
        let hard_by_default = rule.kind.is_hard_by_default(anti_affinity_is_hard);
        let is_field_unused = |&index: &usize| {
            let vm = plan.vms.get_mut(index);
            vm.is_some_and(|vm| vm.group_fields(rule.kind).0.is_none())
        };
        let fits_vm_field =
            hard.is_none_or(|hard| hard == hard_by_default) && members.iter().all(is_field_unused);
        for index in members {
            match plan.vms.get_mut(index) {
                Some(vm) if fits_vm_field => {
                    let (group, unit) = vm.group_fields(rule.kind);
                    (*group, *unit) = (Some(name.clone()), rule.by);
                }
                Some(vm) => vm.rules.push(name.clone()),
                None => {}
            }
        }
        if !fits_vm_field {
            plan.rules.push(PlacementRule { name, hard, ..rule.clone() });
        }
    }
}
