//! Replaces soft rules for a new Pacemaker cluster.
//!
//! In Pacemaker, a soft rule is a colocation score. A plan does not contain such scores, so no host
//! count could be confirmed with a soft rule. Anti-affinity therefore becomes mandatory for as many
//! members as get a separate host anyway, and affinity is omitted.
//!
//! Invariant: a replaced rule keeps at most `MAX_SOFT_RULE_HOSTS` members, and no two that must
//! share a host.

use headroom_model::base::words::list;
use headroom_model::model::{FailureUnit, Plan, RuleKind, Scheduler};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::excerpt;
use headroom_solver::cluster::sizing::is_counted;
use headroom_solver::cluster::{PlanRules, Rule};

use super::exclude::members;
use super::restart::MAX_SOFT_RULE_HOSTS;

/// The maximum number of rules that a note names.
const MAX_NAMED_RULES: usize = 4;

/// Changes the plan, and returns the notes that describe the change.
pub(super) fn replace(plan: &mut Plan) -> Vec<String> {
    if !plan.schedulers().contains(&Scheduler::PacemakerDefault) || !separate_members(plan) {
        return Vec::new();
    }
    let original = plan.clone();
    let (rules, policy) = (PlanRules::from_plan(&original), EffectivePolicy::from_plan(&original));
    let affinity = rules.merged_affinity(FailureUnit::Host);
    for rule in rules.all.iter().filter(|rule| is_soft(rule)) {
        // The affinity group, if any, of each VM that stays in the rule.
        let mut hard_members = Vec::new();
        for &group in &rule.groups {
            let vm = &mut plan.vms[group];
            let shares_host = affinity[group].is_some() && hard_members.contains(&affinity[group]);
            if rule.kind == RuleKind::AntiAffinity
                && is_counted(&policy, vm)
                && !shares_host
                && (hard_members.len() as u64) < MAX_SOFT_RULE_HOSTS
            {
                hard_members.push(affinity[group]);
            } else if rule.declared.is_some() {
                vm.rules.retain(|name| name != rule.name);
            } else {
                vm.anti_affinity = None;
            }
        }
    }
    plan.rules.retain(|rule| rule.kind == RuleKind::AntiAffinity || rule.hard != Some(false));
    plan.rules.iter_mut().for_each(|rule| rule.hard = Some(true));
    plan.policy.anti_affinity_is_hard = Some(true);
    let rule_names = |kind| {
        let changed = rules.all.iter().filter(|rule| is_soft(rule) && rule.kind == kind);
        let names: Vec<String> = changed.map(|rule| format!("“{}”", excerpt(rule.name))).collect();
        (!names.is_empty()).then(|| list(names, MAX_NAMED_RULES))
    };
    let notes = [
        Some(
            "Pacemaker's restarts cannot be confirmed with soft rules. If you keep them, test \
             the cluster with crm_simulate."
                .to_owned(),
        ),
        rule_names(RuleKind::AntiAffinity).map(|names| {
            format!(
                "This option makes anti-affinity mandatory for up to {MAX_SOFT_RULE_HOSTS} VMs \
                 per rule, and omits it for any others, in {names}."
            )
        }),
        rule_names(RuleKind::Affinity)
            .map(|names| format!("This option omits the soft affinity of {names}.")),
    ];
    notes.into_iter().flatten().collect()
}

fn is_soft(rule: &Rule) -> bool {
    !rule.is_hard && !rule.groups.is_empty()
}

/// Splits the VM groups in soft rules into single VMs. Returns `false` if there is no soft rule.
fn separate_members(plan: &mut Plan) -> bool {
    let rules = PlanRules::from_plan(plan);
    if !rules.all.iter().any(is_soft) {
        return false;
    }
    let mut vms = Vec::new();
    for (group, vm) in plan.vms.iter().enumerate() {
        if rules.for_vm_group(group).any(is_soft) {
            vms.extend(members(vm));
        } else {
            vms.push(vm.clone());
        }
    }
    plan.vms = vms;
    true
}
