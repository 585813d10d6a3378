//! The hosts that single VMs need in order to restart, beyond the sums of demand.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::assess::checks::words::memory_up;
use crate::base::sorting::sort_by_key;
use crate::cluster::sizing::counts;
use crate::cluster::{Cluster, Dimension};
use crate::model::{Plan, RuleKind, member_name};
use crate::settings::PolicyInForce;
use crate::units::{count, shown};

/// Assumption: a larger soft rule only spreads its VMs, and is no reason to buy a host for each.
pub(super) const MAX_SOFT_RULE_HOSTS: u64 = 4;

/// The hosts with which the largest VM restarts in any placement and order, and the reason.
///
/// It is one more than the other VMs can fill too far for it. Unlike the result for one placement, this number
/// never falls when a VM is added.
pub(super) fn for_largest_vm(plan: &Plan, cluster: &Cluster) -> Option<(u64, String)> {
    let capacity = cluster
        .hosts
        .first()
        .filter(|_| cluster.failures > 0)?
        .capacity[Dimension::Memory];
    let mut sizes: Vec<i64> = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).most.demand[Dimension::Memory])
        .collect();
    sort_by_key(&mut sizes, |size| Reverse(*size));
    let (&largest, others) = sizes.split_first()?;
    let too_full = (capacity - largest).max(0) + 1;
    let by_memory = others.iter().map(|size| too_full.min(*size)).sum::<i64>() / too_full;
    let mut sum = 0;
    let fewest_vms = 1 + others.iter().position(|size| {
        sum += size;
        sum >= too_full
    })?;
    let filled = (by_memory as u64).min((others.len() / fewest_vms) as u64);
    let unit = cluster
        .unit_indices()
        .find(|unit| cluster.kind_of(*unit).most.demand[Dimension::Memory] == largest)?;
    let members = &cluster.unit(unit).vms;
    let vm = &cluster.vms[*members.first()?];
    let name = shown(&member_name(
        &plan.vms[vm.group].name,
        plan.vms[vm.group].count,
        vm.member,
    ));
    let subject = if members.len() > 1 {
        "The affinity group of"
    } else {
        "The VM"
    };
    let reason = format!(
        "{subject} {name} needs {} free on one host to restart, wherever the others run.",
        memory_up(largest)
    );
    Some((filled + 1 + u64::from(cluster.failures), reason))
}

/// The hosts that keep the largest anti-affinity rule after the failures, and the reason.
pub(super) fn for_rules(
    plan: &Plan,
    failures: u32,
    keeps_soft_rules: bool,
) -> Option<(u64, String)> {
    let policy = PolicyInForce::of(plan);
    let by_default = policy.anti_affinity_is_hard.value;
    let separating = plan
        .rules
        .iter()
        .filter(|rule| rule.kind == RuleKind::AntiAffinity);
    let rules: BTreeMap<&String, bool> = separating
        .map(|rule| (&rule.name, rule.hard.unwrap_or(by_default)))
        .collect();
    let mut members: BTreeMap<(&String, bool), u64> = BTreeMap::new();
    for vm in plan.vms.iter().filter(|vm| counts(&policy, vm)) {
        let named = vm
            .rules
            .iter()
            .filter_map(|name| Some((name, *rules.get(name)?)));
        for rule in named.chain(vm.anti_affinity.iter().map(|name| (name, by_default))) {
            *members.entry(rule).or_default() += u64::from(vm.count);
        }
    }
    let soft_limit = if keeps_soft_rules {
        MAX_SOFT_RULE_HOSTS
    } else {
        0
    };
    let hosts = members
        .into_iter()
        .map(|((name, is_hard), vms)| (if is_hard { vms } else { vms.min(soft_limit) }, name));
    let (hosts, name) = hosts.max().filter(|(hosts, _)| *hosts > 1)?;
    let reason = format!(
        "The rule “{}” needs {} separate hosts after the failures.",
        shown(name),
        count(hosts)
    );
    Some((hosts + u64::from(failures), reason))
}
