//! Divides VMs that exceed the limits of one cluster among several clusters of similar size.
//!
//! The method is greedy multidimensional partitioning, largest first. Invariant: VMs that affinity
//! rules connect stay in one cluster.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::counted;
use headroom_model::model::{Plan, RuleKind, VmGroup};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::cluster::sizing::is_counted;

use super::errors::impossible;
use super::exclude::members;
use super::fit::single_host;
use super::limit::{Limit, Resource};
use super::needs::{Constraint, needs};
use super::rooms::survivors;
use super::search::{ClusterSize, fewest_hosts, max_hosts};
use super::template::Goal;
use super::totals::counted_space;

/// How many cluster counts beyond the lower bound are tried.
const MAX_EXTRA_CLUSTERS: u32 = 4;

/// The fewest clusters for a plan that has one host of the model, each with its fewest hosts.
pub(super) fn size_clusters(
    plan: &Plan,
    goal: &Goal,
    effort: Effort,
) -> Result<Vec<ClusterSize>, Problem> {
    let counted = super::control_plane::for_counting(plan);
    let plan = counted.as_ref().unwrap_or(plan);
    let cluster = single_host(plan)?;
    let (host_limit, failures) = (max_hosts(plan), cluster.failures);
    let platform = plan.platform_facts();
    if failures >= host_limit {
        return Err(impossible(
            format!(
                "{} supports at most {host_limit} hosts in a cluster, so none would survive.",
                platform.name
            ),
            "Tolerate fewer failures.",
        ));
    }
    let clusters_by_vm_limit = platform
        .vms_per_cluster
        .value
        .map(|limit| (cluster.units.len() as u64).div_ceil(limit.max(1).into()));
    let mut min_clusters = clusters_by_vm_limit.unwrap_or(1);
    for need in needs(plan, &cluster, goal)? {
        let clusters =
            survivors(plan, need.hosts).div_ceil(survivors(plan, host_limit.into()).max(1));
        // Splitting does not reduce a per-cluster need, and cannot yield more clusters than units.
        let is_per_cluster = matches!(
            need.constraint,
            Constraint::Quorum | Constraint::Protection | Constraint::MinHosts
        );
        if clusters > if is_per_cluster { 1 } else { cluster.units.len() as u64 } {
            return Err(no_cluster_error(plan, &need.limit(host_limit)));
        }
        min_clusters = min_clusters.max(clusters);
    }
    let (min_clusters, mut clusters) = (min_clusters as u32, min_clusters as u32);
    loop {
        let sizes = divide(plan, clusters).into_iter().map(|mut part| {
            part.vms.extend(goal.platform_vm.clone());
            fewest_hosts(&part, goal, effort)
        });
        let limit = match sizes.collect::<Result<Result<Vec<ClusterSize>, Limit>, Problem>>()? {
            Ok(sizes) => return Ok(sizes),
            Err(limit) => limit,
        };
        if limit.hosts < host_limit || clusters >= min_clusters * 2 + MAX_EXTRA_CLUSTERS {
            return Err(no_cluster_error(plan, &limit));
        }
        clusters += 1;
    }
}

fn no_cluster_error(plan: &Plan, limit: &Limit) -> Problem {
    let action = match limit.resource {
        Resource::Memory => "Choose a host with more memory, or raise the memory target.",
        Resource::Cpu => "Choose a host with more or faster cores, or raise the CPU limits.",
        Resource::Gpu => "Choose a host with more GPUs.",
        Resource::Storage => "Specify more or larger drives, or another data protection.",
        Resource::Minimum => "Lower the minimum number of hosts.",
        Resource::Rules => "Change that rule, or exclude its VMs.",
        Resource::Restart => "Choose a larger host or another scheduler mode.",
        Resource::Quorum | Resource::PlatformLimit => {
            "Tolerate fewer failures, or choose another platform."
        }
    };
    let hosts = counted(limit.hosts.into(), "host", "hosts");
    impossible(
        format!(
            "No cluster of up to {hosts} passes the checks on {}. {}",
            plan.platform_facts().name,
            limit.reason
        ),
        action,
    )
}

/// Assigns each set of VMs that must stay together, largest first, to the cluster whose load has
/// the smallest dot product with the set's demand. This balances memory, vCPUs, disk space and the
/// number of VMs.
fn divide(plan: &Plan, clusters: u32) -> Vec<Plan> {
    const SHARE_SCALE: u128 = 1_000_000_000;
    if clusters <= 1 {
        return vec![plan.clone()];
    }
    let policy = EffectivePolicy::from_plan(plan);
    let totals = total_demand(plan, &policy, &plan.vms);
    let mut sets = Vec::new();
    for vms in inseparable_sets(plan) {
        let demand = total_demand(plan, &policy, &vms);
        let shares =
            std::array::from_fn(|index| demand[index] * SHARE_SCALE / totals[index].max(1));
        sets.push(VmSet { vms, shares });
    }
    sort_by_key(&mut sets, |set| Reverse(set.shares.iter().sum::<u128>()));
    let mut parts = vec![VmSet::default(); clusters as usize];
    for set in sets {
        if let Some(part) = parts.iter_mut().min_by_key(|part| part.dot_product(&set)) {
            part.merge(set);
        }
    }
    let empty = Plan { vms: Vec::new(), ..plan.clone() };
    (1..=clusters)
        .zip(parts)
        .filter(|(_, part)| !part.vms.is_empty())
        .map(|(number, part)| Plan {
            name: format!("{} {number}", plan.name),
            vms: part.vms,
            ..empty.clone()
        })
        .collect()
}

/// VMs that go to the same cluster.
#[derive(Clone, Default)]
struct VmSet {
    vms: Vec<VmGroup>,
    /// Their share of each entry of the plan's [`total_demand`], in fixed point.
    shares: [u128; 4],
}

impl VmSet {
    fn dot_product(&self, other: &VmSet) -> u128 {
        self.shares.iter().zip(other.shares).map(|(a, b)| a * b).sum()
    }

    fn merge(&mut self, other: VmSet) {
        self.shares = std::array::from_fn(|index| self.shares[index] + other.shares[index]);
        self.vms.extend(other.vms);
    }
}

/// The memory in KiB, the vCPUs, the number and the disk space in bytes of these VMs.
fn total_demand(plan: &Plan, policy: &EffectivePolicy, vms: &[VmGroup]) -> [u128; 4] {
    let sum = |per_vm: fn(&VmGroup) -> u64| {
        vms.iter()
            .filter(|vm| is_counted(policy, vm))
            .map(|vm| per_vm(vm) * u64::from(vm.count))
            .sum()
    };
    let space = counted_space(plan, vms).unwrap_or_default().bytes();
    [sum(|vm| vm.memory.assigned().kib()), sum(|vm| vm.vcpus.into()), sum(|_| 1), space]
        .map(u128::from)
}

/// Single VMs, and sets of VMs that affinity rules connect.
fn inseparable_sets(plan: &Plan) -> Vec<Vec<VmGroup>> {
    let is_affinity = |name: &&String| {
        let mut rules = plan.rules.iter();
        rules.any(|rule| rule.name == **name && rule.kind == RuleKind::Affinity)
    };
    let mut sets: Vec<Vec<VmGroup>> = Vec::new();
    let mut set_of_rule: BTreeMap<&String, usize> = BTreeMap::new();
    for vm in &plan.vms {
        let rules: Vec<&String> = vm.rules.iter().filter(is_affinity).chain(&vm.affinity).collect();
        if rules.is_empty() {
            sets.extend(members(vm).map(|single| vec![single]));
            continue;
        }
        // Start a new set, and merge into it every earlier set that shares a rule.
        let (set_index, mut set) = (sets.len(), vec![vm.clone()]);
        for rule in rules {
            let earlier =
                set_of_rule.insert(rule, set_index).filter(|earlier| *earlier != set_index);
            if let Some(earlier) = earlier {
                set.append(&mut sets[earlier]);
                set_of_rule
                    .values_mut()
                    .filter(|index| **index == earlier)
                    .for_each(|index| *index = set_index);
            }
        }
        sets.push(set);
    }
    sets.retain(|set| !set.is_empty());
    sets
}
