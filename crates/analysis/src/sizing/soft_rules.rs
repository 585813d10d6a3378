//! Replaces soft rules for a new Pacemaker cluster.
//!
//! There a soft rule is a colocation score, which a plan does not contain, so no host count could be confirmed with
//! one. Anti-affinity becomes mandatory for as many members as get their own host anyway, and affinity is omitted.

use super::exclude::members;
use super::restart::MAX_SOFT_RULE_HOSTS;
use crate::base::words::list;
use crate::cluster::sizing::counts;
use crate::cluster::{PlanRules, Rule};
use crate::model::{FailureUnit, Plan, RuleKind, Scheduler};
use crate::settings::PolicyInForce;
use crate::units::shown;

/// The most rules that a note names.
const MAX_NAMED: usize = 4;

/// Changes the plan, and returns the notes that describe the change.
pub(super) fn replace(plan: &mut Plan) -> Vec<String> {
    if !plan.schedulers().contains(&Scheduler::PacemakerDefault) || !separate_members(plan) {
        return Vec::new();
    }
    let original = plan.clone();
    let (rules, policy) = (PlanRules::of(&original), PolicyInForce::of(&original));
    let affinity = rules.merged_affinity(FailureUnit::Host);
    for rule in rules.all.iter().filter(|rule| is_soft(rule)) {
        let mut kept = Vec::new();
        for &group in &rule.groups {
            let vm = &mut plan.vms[group];
            let shares_host = affinity[group].is_some() && kept.contains(&affinity[group]);
            if rule.kind == RuleKind::AntiAffinity
                && counts(&policy, vm)
                && !shares_host
                && (kept.len() as u64) < MAX_SOFT_RULE_HOSTS
            {
                kept.push(affinity[group]);
            } else if rule.declared.is_some() {
                vm.rules.retain(|name| name != rule.name);
            } else {
                vm.anti_affinity = None;
            }
        }
    }
    plan.rules
        .retain(|rule| rule.kind == RuleKind::AntiAffinity || rule.hard != Some(false));
    plan.rules
        .iter_mut()
        .for_each(|rule| rule.hard = Some(true));
    plan.policy.anti_affinity_is_hard = Some(true);
    let named = |kind| {
        let changed = rules
            .all
            .iter()
            .filter(|rule| is_soft(rule) && rule.kind == kind);
        let names: Vec<String> = changed
            .map(|rule| format!("“{}”", shown(rule.name)))
            .collect();
        (!names.is_empty()).then(|| list(names, MAX_NAMED))
    };
    let notes = [
        Some("Pacemaker's restarts cannot be confirmed with soft rules. If you keep them, test the cluster with crm_simulate.".to_owned()),
        named(RuleKind::AntiAffinity).map(|names| format!("This option makes anti-affinity mandatory for up to {MAX_SOFT_RULE_HOSTS} VMs per rule, and omits it for any others, in {names}.")),
        named(RuleKind::Affinity).map(|names| format!("This option omits the soft affinity of {names}.")),
    ];
    notes.into_iter().flatten().collect()
}

fn is_soft(rule: &Rule) -> bool {
    !rule.is_hard && !rule.groups.is_empty()
}

/// Gives each member of a soft rule a group of its own, and returns whether there is any.
fn separate_members(plan: &mut Plan) -> bool {
    let rules = PlanRules::of(plan);
    if !rules.all.iter().any(is_soft) {
        return false;
    }
    let mut vms = Vec::new();
    for (group, vm) in plan.vms.iter().enumerate() {
        if rules.of_vm(group).any(is_soft) {
            vms.extend(members(vm));
        } else {
            vms.push(vm.clone());
        }
    }
    plan.vms = vms;
    true
}
