//! Writes the affinity and anti-affinity rules of the imported VMs into the plan.

use std::collections::BTreeSet;

use crate::assemble::selection::Selection;
use crate::base::Interner;
use crate::cells::names::Names;
use crate::model::{FailureUnit, PlacementRule, Plan, RuleKind, VmGroup};
use crate::settings::PolicyInForce;

/// Adds the rules of the selected VMs, which are the plan's VMs in the same order.
///
/// A rule goes into the `affinity` or `anti_affinity` field if that expresses it exactly and is free
/// in all of its VMs.
pub(crate) fn add(plan: &mut Plan, selection: &Selection<'_>) {
    let is_hard = PolicyInForce::of(plan).anti_affinity_is_hard.value;
    let mut keys = Interner::default();
    let mut rules: Vec<(&PlacementRule, Vec<usize>)> = Vec::new();
    for (index, (record, cluster)) in selection.vms.iter().enumerate() {
        for rule in &record.rules {
            let key = (cluster, &rule.name, rule.kind, rule.hard, rule.by as u8);
            let (number, is_new) = keys.insert_full(key);
            if is_new {
                rules.push((rule, Vec::new()));
            }
            if let Some((_, members)) = rules.get_mut(number)
                && members.last() != Some(&index)
            {
                members.push(index);
            }
        }
    }
    let mut names = Names::default();
    for rule in &plan.rules {
        names.another(rule.name.clone());
    }
    // VMs that name a group in their own row keep it to themselves.
    let groups = plan
        .vms
        .iter()
        .flat_map(|vm| [&vm.affinity, &vm.anti_affinity]);
    for group in groups.flatten().collect::<BTreeSet<_>>() {
        names.another(group.clone());
    }
    for (rule, members) in rules {
        let name = names.another(rule.name.clone());
        // vSphere HA restarts VMs without regard to "keep together", which only DRS enforces.
        let is_drs_only =
            rule.kind == RuleKind::Affinity && plan.platform.facts().key.starts_with("vsphere");
        let hard = rule.hard.or(is_drs_only.then_some(false));
        let usual = rule.kind == RuleKind::Affinity || is_hard;
        let is_free = |&index: &usize| {
            let vm = plan.vms.get_mut(index);
            vm.is_some_and(|vm| field(vm, rule.kind).0.is_none())
        };
        let fits = hard.is_none_or(|hard| hard == usual) && members.iter().all(is_free);
        for index in members {
            match plan.vms.get_mut(index) {
                Some(vm) if fits => {
                    let (group, by) = field(vm, rule.kind);
                    (*group, *by) = (Some(name.clone()), rule.by);
                }
                Some(vm) => vm.rules.push(name.clone()),
                None => {}
            }
        }
        if !fits {
            plan.rules.push(PlacementRule {
                name,
                hard,
                ..rule.clone()
            });
        }
    }
}

fn field(vm: &mut VmGroup, kind: RuleKind) -> (&mut Option<String>, &mut FailureUnit) {
    match kind {
        RuleKind::Affinity => (&mut vm.affinity, &mut vm.affinity_by),
        RuleKind::AntiAffinity => (&mut vm.anti_affinity, &mut vm.anti_affinity_by),
    }
}
