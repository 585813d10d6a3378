//! The affinity and anti-affinity rules of a plan, resolved into one list.
//!
//! A rule comes from `rules[]`, or from the `affinity` or `antiAffinity` field of its VMs. Hard
//! affinity rules that overlap are merged with union-find.
//!
//! Invariant: after merging, a VM group has at most one hard affinity rule per scope.

use headroom_model::base::Lookup;
use headroom_model::model::{FailureUnit, Plan, RuleKind};

/// One rule with its effective settings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rule<'a> {
    /// The rule's name.
    pub name: &'a str,
    /// Whether its VMs run together or separately.
    pub kind: RuleKind,
    /// The rule's scope, which is a host, a fault domain or a site.
    pub by: FailureUnit,
    /// Whether it applies even if a VM must stay down for it.
    pub is_hard: bool,
    /// Its VM groups, as ascending positions in the plan.
    pub groups: Vec<usize>,
    /// Its position in `rules[]`, or `None` if it comes from a field of its VMs.
    pub declared: Option<usize>,
}

impl Rule<'_> {
    /// The VM field that refers to this rule.
    pub fn field(&self) -> &'static str {
        match (self.declared, self.kind) {
            (Some(_), _) => "vms[].rules",
            (None, RuleKind::Affinity) => "vms[].affinity",
            (None, RuleKind::AntiAffinity) => "vms[].antiAffinity",
        }
    }
}

/// All rules of a plan. Unknown rule names are skipped, and the first of two equal names applies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanRules<'a> {
    /// The rules of `rules[]` in their order, then those from VM fields.
    pub all: Vec<Rule<'a>>,
    /// For each VM group, the positions of its rules in `all`.
    rules_by_group: Vec<Vec<usize>>,
    /// For each VM group, whether it has members.
    has_members: Vec<bool>,
}

impl<'a> PlanRules<'a> {
    /// Resolves the rules of a plan.
    pub fn from_plan(plan: &'a Plan) -> PlanRules<'a> {
        let platform_default = plan.platform_facts().anti_affinity_is_hard.value;
        let anti_affinity_is_hard = plan.policy.anti_affinity_is_hard.unwrap_or(platform_default);
        let is_hard_by_default = |kind: RuleKind| kind.is_hard_by_default(anti_affinity_is_hard);
        let mut all = Vec::new();
        let mut declared: Lookup<&str, usize> = Lookup::default();
        for (index, rule) in plan.rules.iter().enumerate() {
            declared.entry(&rule.name).or_insert(index);
            all.push(Rule {
                name: &rule.name,
                kind: rule.kind,
                by: rule.by,
                is_hard: rule.hard.unwrap_or(is_hard_by_default(rule.kind)),
                groups: Vec::new(),
                declared: Some(index),
            });
        }
        // Maps (is affinity, name) to the index in `all`.
        let mut from_fields: Lookup<(bool, &str), usize> = Lookup::default();
        let mut rules_by_group = Vec::with_capacity(plan.vms.len());
        for (group, vm) in plan.vms.iter().enumerate() {
            let rule_names = vm.rules.iter();
            let mut group_rules: Vec<usize> =
                rule_names.filter_map(|name| declared.get(name.as_str()).copied()).collect();
            for (name, kind, by) in [
                (&vm.anti_affinity, RuleKind::AntiAffinity, vm.anti_affinity_by),
                (&vm.affinity, RuleKind::Affinity, vm.affinity_by),
            ] {
                let Some(name) = name.as_deref() else {
                    continue;
                };
                let key = (kind == RuleKind::Affinity, name);
                let index = *from_fields.entry(key).or_insert(all.len());
                if index == all.len() {
                    all.push(Rule {
                        name,
                        kind,
                        by,
                        is_hard: is_hard_by_default(kind),
                        groups: Vec::new(),
                        declared: None,
                    });
                }
                group_rules.push(index);
            }
            // A name that a VM lists twice counts once.
            group_rules.retain(|index| {
                let groups = &mut all[*index].groups;
                let is_new = groups.last() != Some(&group);
                groups.extend(is_new.then_some(group));
                is_new
            });
            rules_by_group.push(group_rules);
        }
        PlanRules {
            all,
            rules_by_group,
            has_members: plan.vms.iter().map(|vm| vm.count > 0).collect(),
        }
    }

    /// The rules of a VM group.
    pub fn for_vm_group(&self, group: usize) -> impl Iterator<Item = &Rule<'a>> {
        self.indices_of(group).iter().map(|index| &self.all[*index])
    }

    /// The positions in [`PlanRules::all`] of the rules of a VM group.
    pub(crate) fn indices_of(&self, group: usize) -> &[usize] {
        self.rules_by_group.get(group).map_or(&[], Vec::as_slice)
    }

    /// Merges the hard affinity rules of one scope that share a VM.
    ///
    /// Returns for each VM group the first rule of its merged set, if it is in one. VMs that share a host
    /// also share its fault domain and site, so host rules link the rules of those scopes too.
    pub fn merged_affinity(&self, scope: FailureUnit) -> Vec<Option<usize>> {
        let is_linking = |index: &usize| {
            let rule = &self.all[*index];
            let has_scope = rule.by == scope || rule.by == FailureUnit::Host;
            rule.kind == RuleKind::Affinity && rule.is_hard && has_scope
        };
        if !(0..self.all.len()).any(|index| is_linking(&index)) {
            return vec![None; self.rules_by_group.len()];
        }
        let linking_rules =
            |group: usize| self.indices_of(group).iter().copied().filter(is_linking);
        let mut parents: Vec<usize> = (0..self.all.len()).collect();
        for group in (0..self.rules_by_group.len()).filter(|group| self.has_members[*group]) {
            for (a, b) in linking_rules(group).zip(linking_rules(group).skip(1)) {
                let (a, b) = (find_root(&mut parents, a), find_root(&mut parents, b));
                parents[b] = a;
            }
        }
        let mut first_rule_by_root: Vec<Option<usize>> = vec![None; self.all.len()];
        for index in (0..self.all.len()).filter(is_linking) {
            if self.all[index].by == scope {
                first_rule_by_root[find_root(&mut parents, index)].get_or_insert(index);
            }
        }
        (0..self.rules_by_group.len())
            .map(|group| first_rule_by_root[find_root(&mut parents, linking_rules(group).next()?)])
            .collect()
    }

    /// For each VM group, the merged rule that keeps it in one fault domain, or else in one site.
    pub fn merged_location_affinity(&self) -> Vec<Option<usize>> {
        let domains = self.merged_affinity(FailureUnit::FaultDomain).into_iter();
        let pairs = domains.zip(self.merged_affinity(FailureUnit::Site));
        pairs.map(|(domain, site)| domain.or(site)).collect()
    }
}

/// Union-find lookup with path halving.
fn find_root(parents: &mut [usize], mut index: usize) -> usize {
    while parents[index] != index {
        parents[index] = parents[parents[index]];
        index = parents[index];
    }
    index
}
