//! Host counts that the largest VM and anti-affinity rules need for restarts, which total demand
//! does not capture.
//!
//! Both are pigeonhole arguments. More hosts must survive than the other VMs can fill, or than the
//! other members of a rule occupy.
//!
//! Invariant: neither count depends on a placement or a restart order.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, RuleKind, member_name};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{count, excerpt};
use headroom_solver::cluster::sizing::is_counted;
use headroom_solver::cluster::{Cluster, Dimension};

/// Assumption: a soft rule justifies a second host after the failures, but not one for each member.
pub(super) const MAX_SOFT_RULE_HOSTS: u64 = 2;

/// The host count at which the largest VM restarts in any placement and order, and the reason.
///
/// A host is *blocked* if it has too little free memory for that VM. One more host must survive
/// than the other VMs can block. Unlike the result for one placement, this number never falls when
/// a VM is added.
pub(super) fn hosts_for_largest_vm(plan: &Plan, cluster: &Cluster) -> Option<(u64, String)> {
    let capacity =
        cluster.hosts.first().filter(|_| cluster.failures > 0)?.capacity[Dimension::Memory];
    let mut sizes: Vec<i64> = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).most.demand[Dimension::Memory])
        .collect();
    sort_by_key(&mut sizes, |size| Reverse(*size));
    let (&largest, others) = sizes.split_first()?;
    let blocking_load = (capacity - largest).max(0) + 1;
    let blocked_by_memory =
        others.iter().map(|size| blocking_load.min(*size)).sum::<i64>() / blocking_load;
    let mut sum = 0;
    let min_vms_to_block = 1 + others.iter().position(|size| {
        sum += size;
        sum >= blocking_load
    })?;
    let max_blocked_hosts =
        (blocked_by_memory as u64).min((others.len() / min_vms_to_block) as u64);
    let unit = cluster
        .unit_indices()
        .find(|unit| cluster.kind_of(*unit).most.demand[Dimension::Memory] == largest)?;
    let members = &cluster.unit(unit).vms;
    let vm = &cluster.vms[*members.first()?];
    let name = excerpt(&member_name(&plan.vms[vm.group].name, plan.vms[vm.group].count, vm.member));
    let subject = if members.len() > 1 { "The affinity group of" } else { "The VM" };
    let reason = format!(
        "{subject} {name} needs {} free on one host to restart, wherever the others run.",
        memory_rounded_up(largest)
    );
    Some((max_blocked_hosts + 1 + u64::from(cluster.failures), reason))
}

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
