//! Finds the anti-affinity rules that leave one of their VMs no host after the target failures.
//!
//! Invariant: it counts places, and ignores their capacity.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{FailureUnit, Plan, Power, RuleKind, VmGroup};
use headroom_solver::cluster::{Cluster, PlanRules};

/// The hard anti-affinity rules with more running VMs than places that remain after the target
/// failures, each with the positions of its VM groups.
pub fn exhausted_rules(plan: &Plan, cluster: &Cluster) -> Vec<(String, Vec<usize>)> {
    let mut found = Vec::new();
    for rule in &PlanRules::from_plan(plan).all {
        let is_affected = rule.by == FailureUnit::Host || rule.by == cluster.failure_unit;
        if !rule.is_hard || rule.kind != RuleKind::AntiAffinity || !is_affected {
            continue;
        }
        let mut groups = rule.groups.clone();
        groups
            .retain(|group| plan.vms[*group].count > 0 && plan.vms[*group].power == Power::Running);
        let members: Vec<&VmGroup> = groups.iter().map(|group| &plan.vms[*group]).collect();
        let vms: usize = members.iter().map(|vm| vm.count as usize).sum();
        if vms > 1 && vms > remaining_places(cluster, &members, rule.by) {
            found.push((rule.name.to_owned(), groups));
        }
    }
    found
}

/// The fewest hosts, or larger places, that may run any of these VMs after the target failures.
pub fn remaining_places(cluster: &Cluster, vms: &[&VmGroup], place: FailureUnit) -> usize {
    let lists: Vec<_> = vms.iter().map(|vm| vm.usable_hosts()).collect();
    let is_permitted =
        |host| lists.iter().any(|list| list.is_empty() || list.contains(&cluster.host_name(host)));
    let mut places = Vec::new();
    for unit in &cluster.failure_units {
        let hosts = unit.hosts.iter().filter(|host| is_permitted(**host)).count();
        places.push(if place == FailureUnit::Host { hosts } else { hosts.min(1) });
    }
    sort_by_key(&mut places, |places| Reverse(*places));
    places.iter().skip(cluster.failures as usize).sum()
}
