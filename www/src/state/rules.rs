//! A plan's affinity rules with their VMs, whether they are named rules or groups set on each VM.

use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{FailureUnit, Plan, RuleKind, VmGroup};
use headroom_model::settings::EffectivePolicy;

/// Identifies a rule.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RuleId {
    /// A position in [`Plan::rules`].
    Named(usize),
    /// The name in the affinity or anti-affinity field of VMs.
    Group(RuleKind, String),
}

/// A rule with its effective values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rule {
    /// Where the plan stores it.
    pub id: RuleId,
    /// The name of the rule or the group.
    pub name: String,
    /// Whether its VMs run together or separately.
    pub kind: RuleKind,
    /// The failure unit, such as a host or site, that the VMs must share or must not share.
    pub scope: FailureUnit,
    /// Whether it applies even if a VM must stay down for it.
    pub is_hard: bool,
    /// The positions of its VMs in [`Plan::vms`].
    pub members: Vec<usize>,
}

/// The name and scope of the VM's affinity or anti-affinity group.
fn group_of(vm: &VmGroup, kind: RuleKind) -> Option<(&str, FailureUnit)> {
    match kind {
        RuleKind::Affinity => Some((vm.affinity.as_deref()?, vm.affinity_by)),
        RuleKind::AntiAffinity => Some((vm.anti_affinity.as_deref()?, vm.anti_affinity_by)),
    }
}

/// The named rules in their order, followed by the groups by name, with “db2” before “db10”.
pub fn effective_rules(plan: &Plan) -> Vec<Rule> {
    let anti_affinity_is_hard = EffectivePolicy::from_plan(plan).anti_affinity_is_hard.value;
    let is_hard = |kind: RuleKind| kind.is_hard_by_default(anti_affinity_is_hard);
    let mut members: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, vm) in plan.vms.iter().enumerate() {
        for name in &vm.rules {
            members.entry(name).or_default().push(index);
        }
    }
    let named = plan.rules.iter().enumerate().map(|(index, rule)| Rule {
        id: RuleId::Named(index),
        name: rule.name.clone(),
        kind: rule.kind,
        scope: rule.by,
        is_hard: rule.hard.unwrap_or(is_hard(rule.kind)),
        members: members.get(rule.name.as_str()).cloned().unwrap_or_default(),
    });
    let mut rules: Vec<Rule> = named.collect();
    for kind in [RuleKind::AntiAffinity, RuleKind::Affinity] {
        let mut groups: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, vm) in plan.vms.iter().enumerate() {
            if let Some((name, _)) = group_of(vm, kind) {
                groups.entry(name).or_default().push(index);
            }
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        sort_by_key(&mut groups, |(name, _)| {
            let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
            (stem, name.len())
        });
        rules.extend(groups.into_iter().map(|(name, members)| Rule {
            id: RuleId::Group(kind, name.to_owned()),
            name: name.to_owned(),
            scope: group_scope(plan, kind, &members),
            is_hard: is_hard(kind),
            kind,
            members,
        }));
    }
    rules
}

/// The scope of a group, taken from its first member.
fn group_scope(plan: &Plan, kind: RuleKind, members: &[usize]) -> FailureUnit {
    let first = members.first().and_then(|index| plan.vms.get(*index));
    let group = first.and_then(|vm| group_of(vm, kind));
    group.map_or(FailureUnit::Host, |(_, scope)| scope)
}

impl RuleId {
    /// Whether a VM can be added. It can be in many named rules, but in only one group of each kind.
    pub fn accepts(&self, plan: &Plan, vm: &VmGroup) -> bool {
        match self {
            RuleId::Named(index) => {
                let rule = plan.rules.get(*index);
                rule.is_some_and(|rule| !vm.rules.contains(&rule.name))
            }
            RuleId::Group(kind, _) => group_of(vm, *kind).is_none(),
        }
    }

    /// Adds VMs to the rule, or removes them. A new member of a group takes the group's scope.
    pub(super) fn assign(&self, plan: &mut Plan, vms: &[usize], is_member: bool) {
        let Some(rule) = effective_rules(plan).into_iter().find(|rule| rule.id == *self) else {
            return;
        };
        let name = is_member.then_some(rule.name.clone());
        let scope = if is_member { rule.scope } else { FailureUnit::Host };
        for index in vms {
            let Some(vm) = plan.vms.get_mut(*index) else {
                continue;
            };
            match self {
                RuleId::Named(_) => {
                    vm.rules.retain(|name| *name != rule.name);
                    vm.rules.extend(name.clone());
                }
                RuleId::Group(RuleKind::Affinity, _) => {
                    (vm.affinity, vm.affinity_by) = (name.clone(), scope);
                }
                RuleId::Group(RuleKind::AntiAffinity, _) => {
                    (vm.anti_affinity, vm.anti_affinity_by) = (name.clone(), scope);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Edit;
    use headroom_model::model::PlatformId;

    #[test]
    fn vms_join_and_leave_named_rules_and_groups() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        for edit in [Edit::AddVm, Edit::AddVm, Edit::AddVm, Edit::AddRule] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        plan.vms[0].anti_affinity = Some("dc".to_owned());
        plan.vms[0].anti_affinity_by = FailureUnit::Site;
        let group = RuleId::Group(RuleKind::AntiAffinity, "dc".to_owned());
        group.assign(&mut plan, &[2], true);
        RuleId::Named(0).assign(&mut plan, &[0, 1, 2], true);
        RuleId::Named(0).assign(&mut plan, &[0], false);
        let members: Vec<Vec<usize>> =
            effective_rules(&plan).into_iter().map(|rule| rule.members).collect();
        assert_eq!(members, [[1, 2], [0, 2]]);
        assert_eq!(plan.vms[2].anti_affinity_by, FailureUnit::Site);
        assert!(group.accepts(&plan, &plan.vms[1]) && !group.accepts(&plan, &plan.vms[2]));
        group.assign(&mut plan, &[0, 2], false);
        assert_eq!(effective_rules(&plan).len(), 1);
    }
}
