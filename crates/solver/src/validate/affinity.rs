//! Validates affinity and anti-affinity rules: their names, their consistency and the current
//! placement.
//!
//! A rule is either `declared` in the plan's `rules[]`, or implied by the `affinity` or
//! `antiAffinity` field of its VMs. Its *scope* (`by`) is a host, a fault domain or a site, in
//! ascending order. Its `groups` are indices into `plan.vms`. Hard affinity rules that share VMs
//! are *merged*, and `merged_affinity` gives each VM group the first rule of its merged set.
//!
//! Each check is named after its code in `docs/reference/problems.md`. `Repeats` combines all affected items
//! into one warning, and reports nothing if there are none.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::inserted;
use headroom_model::base::words::list;
use headroom_model::model::{FailureUnit, HostState, Plan, RuleKind, VmGroup};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::units::{count, excerpt};

use super::names::HostStates;
use super::repeats::Repeats;
use crate::cluster::sizing::is_counted;
use crate::cluster::{Cluster, PlanRules, Rule};

/// The maximum number of entries in `rules[]`.
const MAX_RULES: usize = 10_000;
/// The maximum number of rules that one VM lists.
const MAX_RULES_PER_VM: usize = 100;

const SCOPES: [FailureUnit; 3] = [FailureUnit::Host, FailureUnit::FaultDomain, FailureUnit::Site];

pub(super) fn check_e1070_unknown_rule(plan: &Plan, problems: &mut Vec<Problem>) {
    let rule_names: BTreeSet<&String> = inserted(plan.rules.iter().map(|rule| &rule.name));
    for (index, vm) in plan.vms.iter().enumerate() {
        if let Some(name) = vm.rules.iter().find(|name| !rule_names.contains(name)) {
            problems.push(Problem::error(
                code::UNKNOWN_RULE,
                Place::Vm(index, "vms[].rules"),
                format!(
                    "“{}” lists the rule “{}”, which is not in the plan.",
                    excerpt(&vm.name),
                    excerpt(name)
                ),
                "Add the rule, or correct the name.",
            ));
        }
    }
}

pub(super) fn check_e1071_rule_names(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut seen = BTreeSet::new();
    for (index, rule) in plan.rules.iter().enumerate() {
        let cause = if rule.name.trim().is_empty() {
            format!("Rule {} has no name.", index + 1)
        } else if !seen.insert(&rule.name) {
            format!("Two rules are named “{}”.", excerpt(&rule.name))
        } else {
            continue;
        };
        let action = "Give each rule a unique name.";
        problems.push(Problem::error(
            code::INVALID_RULE_NAME,
            Place::Field("rules"),
            cause,
            action,
        ));
    }
}

pub(super) fn check_e1072_too_many_rules(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut check = |place: Place, subject: &dyn Fn() -> String, actual: usize, limit: usize| {
        if actual > limit {
            let (actual, limit) = (count(actual as u64), count(limit as u64));
            problems.push(Problem::error(
                code::TOO_MANY_RULES,
                place,
                format!("{} has {actual} rules. The limit is {limit}.", subject()),
                "Combine rules that have the same effect, or split the plan.",
            ));
        }
    };
    let plan_label = || "The plan".to_owned();
    check(Place::Field("rules"), &plan_label, plan.rules.len(), MAX_RULES);
    for (index, vm) in plan.vms.iter().enumerate() {
        let name = || format!("“{}”", excerpt(&vm.name));
        let place = Place::Vm(index, "vms[].rules");
        check(place, &name, vm.rules.len(), MAX_RULES_PER_VM);
    }
}

/// A VM can follow its group to another fault domain or to another site, but not both.
pub(super) fn check_e1073_two_scopes(plan: &Plan, rules: &PlanRules, problems: &mut Vec<Problem>) {
    let domains = rules.merged_affinity(FailureUnit::FaultDomain);
    let sites = rules.merged_affinity(FailureUnit::Site);
    let mut seen = BTreeSet::new();
    for (index, (domain, site)) in domains.into_iter().zip(sites).enumerate() {
        if let Some((domain, site)) = domain.zip(site)
            && seen.insert((domain, site))
        {
            problems.push(Problem::error(
                code::TWO_AFFINITY_SCOPES,
                Place::Vm(index, "vms[].rules"),
                format!(
                    "Hard affinity ties “{}” to both a fault domain (“{}”) and a site (“{}”), \
                     which Headroom does not support.",
                    excerpt(&plan.vms[index].name),
                    excerpt(rules.all[domain].name),
                    excerpt(rules.all[site].name)
                ),
                "Use the same scope for both rules, or make one of them soft.",
            ));
        }
    }
}

/// Hard affinity rules whose VMs currently run on several hosts.
pub(super) fn check_e1018_affinity_spread(
    plan: &Plan,
    rules: &PlanRules,
    states: &HostStates,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    let mut hosts: BTreeMap<usize, BTreeSet<&str>> = BTreeMap::new();
    for (vm, rule) in plan.vms.iter().zip(rules.merged_affinity(FailureUnit::Host)) {
        if let Some(rule) = rule.filter(|_| is_counted(policy, vm)) {
            let current_hosts = (0..vm.count).filter_map(|member| vm.current_host(member));
            let in_service =
                current_hosts.filter(|host| states.get(host) == Some(HostState::InService));
            hosts.entry(rule).or_default().extend(in_service);
        }
    }
    let mut split = Repeats::default();
    for (rule, hosts) in hosts.iter().filter(|(_, hosts)| hosts.len() > 1) {
        let rule = &rules.all[*rule];
        split.add(place_of(rule), || {
            let hosts = hosts.iter().map(|host| format!("“{}”", excerpt(host)));
            format!("“{}” (on {})", excerpt(rule.name), list(hosts, 3))
        });
    }
    split.report(problems, |place, rules| {
        Problem::warning(
            code::AFFINITY_BROKEN,
            place,
            format!(
                "The current placement breaks affinity rule {rules}, so these VMs are assessed \
                 individually."
            ),
            "Move the VMs to one host, as the proposed placement does, or remove the rule.",
        )
    });
}

/// Two or more VMs that one rule keeps together and another separates.
struct Conflict<'a> {
    affinity: &'a Rule<'a>,
    anti_affinity: &'a Rule<'a>,
    /// The first VM group that is in both rules.
    first_group: usize,
    /// The number of VMs that are in both rules.
    vms: u64,
}

/// Whether two hosts share a fault domain, but no site.
fn has_domain_across_sites(plan: &Plan) -> bool {
    let mut sites = BTreeMap::new();
    plan.hosts.iter().any(|host| {
        let Some(domain) = &host.fault_domain else {
            return false;
        };
        match (sites.insert(domain, &host.site), &host.site) {
            (Some(other), Some(_)) => *other != host.site,
            (Some(_), None) => true,
            (None, site) => site.is_none() && host.count > 1,
        }
    })
}

/// At most one conflict for each anti-affinity rule. Those with hard affinity take precedence.
fn conflicts<'a>(plan: &Plan, rules: &'a PlanRules<'a>) -> Vec<Conflict<'a>> {
    let merged = SCOPES.map(|by| rules.merged_affinity(by));
    let domains_are_in_sites = !has_domain_across_sites(plan);
    // Anti-affinity with a narrower scope is compatible, such as different hosts in one site.
    let are_opposed =
        |affinity: FailureUnit, anti_affinity: FailureUnit| match (affinity, anti_affinity) {
            (FailureUnit::FaultDomain, FailureUnit::Site) => domains_are_in_sites,
            _ => anti_affinity >= affinity,
        };
    // Keyed by `(anti-affinity rule, affinity is soft, affinity rule)`, so hard affinity sorts
    // first.
    let mut pairs: BTreeMap<(usize, bool, usize), Conflict> = BTreeMap::new();
    for (group, vm) in plan.vms.iter().enumerate() {
        let vm_rules = || rules.indices_of(group).iter().copied();
        let is_affinity = |index: &usize| rules.all[*index].kind == RuleKind::Affinity;
        let soft = vm_rules().filter(|index| is_affinity(index) && !rules.all[*index].is_hard);
        for affinity_index in merged.iter().filter_map(|sets| sets[group]).chain(soft) {
            let affinity = &rules.all[affinity_index];
            let is_opposed = |index: &usize| {
                !is_affinity(index) && are_opposed(affinity.by, rules.all[*index].by)
            };
            for anti_affinity_index in vm_rules().filter(is_opposed) {
                let conflict = pairs
                    .entry((anti_affinity_index, !affinity.is_hard, affinity_index))
                    .or_insert(Conflict {
                        affinity,
                        anti_affinity: &rules.all[anti_affinity_index],
                        first_group: group,
                        vms: 0,
                    });
                conflict.vms += u64::from(vm.count);
            }
        }
    }
    let mut seen = BTreeSet::new();
    pairs.retain(|(anti_affinity_index, ..), conflict| {
        conflict.vms > 1 && seen.insert(*anti_affinity_index)
    });
    pairs.into_values().collect()
}

/// A conflict is an error if both rules are hard or both come from VM fields, and otherwise a
/// warning.
pub(super) fn check_e1019_conflicts(plan: &Plan, rules: &PlanRules, problems: &mut Vec<Problem>) {
    let mut soft = Repeats::default();
    for conflict in conflicts(plan, rules) {
        let (affinity, anti_affinity) = (conflict.affinity, conflict.anti_affinity);
        let (affinity_name, anti_affinity_name) =
            (excerpt(affinity.name), excerpt(anti_affinity.name));
        let place = Place::Vm(conflict.first_group, affinity.field());
        let both_from_vm_fields = affinity.declared.is_none() && anti_affinity.declared.is_none();
        if affinity.is_hard && anti_affinity.is_hard || both_from_vm_fields {
            problems.push(Problem::error(
                code::HARD_RULE_CONFLICT,
                place,
                format!(
                    "Affinity rule “{affinity_name}” keeps {} VMs together that anti-affinity \
                     rule “{anti_affinity_name}” separates.",
                    count(conflict.vms),
                ),
                "Remove one of the two rules.",
            ));
        } else {
            soft.add(place, || format!("“{affinity_name}” and “{anti_affinity_name}”"));
        }
    }
    soft.report(problems, |place, pairs| {
        Problem::warning(
            code::SOFT_RULE_CONFLICT,
            place,
            format!(
                "A soft rule is always broken, because affinity and anti-affinity rules apply to \
                 the same VMs ({pairs})."
            ),
            "Remove one of the conflicting rules.",
        )
    });
}

/// VMs whose `affinity` or `antiAffinity` field has the same name, but another scope.
pub(super) fn check_e1049_mixed_scopes(
    plan: &Plan,
    rules: &PlanRules,
    problems: &mut Vec<Problem>,
) {
    for rule in rules.all.iter().filter(|rule| rule.declared.is_none()) {
        let scope = |vm: &VmGroup| match rule.kind {
            RuleKind::Affinity => (vm.affinity_by, "vms[].affinityBy"),
            RuleKind::AntiAffinity => (vm.anti_affinity_by, "vms[].antiAffinityBy"),
        };
        for index in &rule.groups {
            let (by, field) = scope(&plan.vms[*index]);
            if by != rule.by {
                problems.push(Problem::error(
                    code::MIXED_RULE_SCOPES,
                    Place::Vm(*index, field),
                    format!(
                        "The scope of the group “{}” is {} for “{}”, but {} for “{}”.",
                        excerpt(rule.name),
                        by.word().phrase,
                        excerpt(&plan.vms[*index].name),
                        rule.by.word().phrase,
                        excerpt(&plan.vms[rule.groups[0]].name),
                    ),
                    "Choose the same scope for all VMs of the group.",
                ));
            }
        }
    }
}

/// Rules about sites or fault domains, in a plan whose hosts have none.
pub(super) fn check_e1050_missing_scope(
    plan: &Plan,
    rules: &PlanRules,
    problems: &mut Vec<Problem>,
) {
    for by in [FailureUnit::FaultDomain, FailureUnit::Site] {
        if plan.hosts.iter().any(|host| host.fails_with(by).is_some()) {
            continue;
        }
        let mut affected = Repeats::default();
        for rule in rules.all.iter().filter(|rule| rule.by == by) {
            let Some(first) = rule.groups.first() else {
                continue;
            };
            let field = match (rule.declared, rule.kind) {
                (Some(_), _) => rule.field(),
                (None, RuleKind::Affinity) => "vms[].affinityBy",
                (None, RuleKind::AntiAffinity) => "vms[].antiAffinityBy",
            };
            affected.add(Place::Vm(*first, field), || format!("“{}”", excerpt(rule.name)));
        }
        let scope = by.word().phrase;
        affected.report(problems, |place, rules| {
            Problem::warning(
                code::RULE_SCOPE_MISSING,
                place,
                format!("No host has {scope}, so rule {rules} applies to hosts instead."),
                &format!("Give each host {scope}, or change the rule's scope to hosts."),
            )
        });
    }
}

/// Anti-affinity rules, hard or soft, whose VMs currently run together.
pub(super) fn check_e1042_anti_affinity_broken(
    rules: &PlanRules,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let mut broken = Repeats::default();
    for clash in cluster.clashes(|vm| vm.home) {
        let group = &cluster.exclusion_groups[clash.group as usize];
        // A clash has at least two VMs. The warning points to the second.
        let index = cluster.vms[clash.vms[1]].group;
        let mut vm_rules = rules.for_vm_group(index);
        let rule =
            vm_rules.find(|rule| rule.kind == RuleKind::AntiAffinity && rule.name == group.name);
        let field = rule.map_or("vms[].antiAffinity", Rule::field);
        broken.add(Place::Vm(index, field), || {
            let vms = clash.vms.iter();
            let vms = vms.map(|vm| format!("“{}”", excerpt(&cluster.vm_name(*vm))));
            let location = match group.by {
                FailureUnit::Host => format!("on “{}”", excerpt(&cluster.host_name(clash.place))),
                by => format!("sharing {}", by.word().phrase),
            };
            format!("“{}” ({} {location})", excerpt(&group.name), list(vms, 3))
        });
    }
    broken.report(problems, |place, rules| {
        Problem::warning(
            code::ANTI_AFFINITY_BROKEN,
            place,
            format!("The current placement breaks anti-affinity rule {rules}."),
            "Move the VMs to separate locations, or remove the rule.",
        )
    });
}

/// The field in which the rule's first VM refers to it.
fn place_of(rule: &Rule) -> Place {
    let first = rule.groups.first();
    first.map_or(Place::Field("rules"), |group| Place::Vm(*group, rule.field()))
}
