//! The host count that anti-affinity rules need for restarts, which total demand does not capture.
//!
//! More hosts must survive than the other members of a rule occupy, whatever the placement.

use std::collections::BTreeMap;

use headroom_model::model::{Plan, RuleKind};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{count, excerpt};
use headroom_solver::cluster::sizing::is_counted;

/// Assumption: a soft rule justifies a second host after the failures, but not one for each member.
pub(super) const MAX_SOFT_RULE_HOSTS: u64 = 2;

/// The host count that satisfies the largest anti-affinity rule after the failures, and the reason.
/// `None` if no rule needs more than one host.
pub(super) fn hosts_for_rules(
    plan: &Plan,
    failures: u32,
    keeps_soft_rules: bool,
) -> Option<(u64, String)> {
    let policy = EffectivePolicy::from_plan(plan);
    let is_hard_by_default = policy.anti_affinity_is_hard.value;
    let anti_affinity = plan.rules.iter().filter(|rule| rule.kind == RuleKind::AntiAffinity);
    let rules: BTreeMap<&String, bool> =
        anti_affinity.map(|rule| (&rule.name, rule.hard.unwrap_or(is_hard_by_default))).collect();
    let mut members: BTreeMap<(&String, bool), u64> = BTreeMap::new();
    for vm in plan.vms.iter().filter(|vm| is_counted(&policy, vm)) {
        let named_rules = vm.rules.iter().filter_map(|name| Some((name, *rules.get(name)?)));
        for rule in
            named_rules.chain(vm.anti_affinity.iter().map(|name| (name, is_hard_by_default)))
        {
            *members.entry(rule).or_default() += u64::from(vm.count);
        }
    }
    let soft_limit = if keeps_soft_rules { MAX_SOFT_RULE_HOSTS } else { 0 };
    let hosts = members
        .into_iter()
        .map(|((name, is_hard), vms)| (if is_hard { vms } else { vms.min(soft_limit) }, name));
    let (hosts, name) = hosts.max().filter(|(hosts, _)| *hosts > 1)?;
    let reason = format!(
        "The rule “{}” needs {} separate hosts after the failures.",
        excerpt(name),
        count(hosts)
    );
    Some((hosts + u64::from(failures), reason))
}
