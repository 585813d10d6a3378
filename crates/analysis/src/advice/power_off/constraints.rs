//! Anti-affinity and CPU compatibility constraints on powering hosts off.
//!
//! The placement search may break a soft anti-affinity rule, and ignores CPU compatibility, because
//! both are allowed after a failure. Neither is allowed for planned moves.
//!
//! Invariant: the `reduced` cluster, in which some hosts are off, has the same hosts and VMs as the
//! original, in the same order.

use std::collections::BTreeMap;

use headroom_assess::assess::checks::Check;
use headroom_assess::assess::tested_placement;
use headroom_model::base::sorting::set_of;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, Planned, Vm, VmIndex};
use headroom_solver::placement::{self, Answer};

use super::services::service_of;
use crate::advice::{quick_effort, surviving_current_placement};

/// Why a set of hosts cannot be powered off.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Obstacle {
    /// No remaining host may run this VM.
    NoHost(String),
    /// The remaining hosts with a CPU like this VM's cannot hold all VMs that need one.
    Processor(String),
    /// Too few hosts, fault domains or sites remain for this anti-affinity rule.
    AntiAffinity(String),
    /// Too few hosts remain for the nodes of this service.
    Service(String),
    /// This check would fail or get worse, with the placement that was found.
    Check(Check),
}

/// Hosts of one class can exchange running VMs. An unknown class (`None`) is compatible with all.
type CpuClass = u32;

/// An anti-affinity rule, which the cluster calls an exclusion group.
struct Rule {
    /// The index of its exclusion group.
    group: u32,
    /// The number of hosts, fault domains or sites that its VMs must occupy.
    required_places: usize,
    /// How many of its VMs must stay on each CPU class. The key `None` counts those that can use any.
    vms_by_cpu: BTreeMap<Option<CpuClass>, usize>,
}

/// The VMs that must stay on one CPU class.
struct CpuDemand {
    /// One of them, for messages.
    example: VmIndex,
    memory_kib: i64,
}

/// The constraints of one cluster.
pub(super) struct Constraints<'a> {
    cluster: &'a Cluster,
    /// Where the VMs run with all hosts on. `None` if there is no constraint.
    original: Option<Placement>,
    rules: Vec<Rule>,
    demand_by_cpu: BTreeMap<CpuClass, CpuDemand>,
}

impl<'a> Constraints<'a> {
    pub(super) fn new(cluster: &'a Cluster, effort: Effort) -> Constraints<'a> {
        let mut constraints = Constraints {
            cluster,
            original: None,
            rules: Vec::new(),
            demand_by_cpu: BTreeMap::new(),
        };
        let classes = cluster.hosts_in_service();
        let classes = classes.filter_map(|host| cluster.host(host).processor);
        let has_mixed_cpus = set_of(classes).len() > 1;
        if !has_mixed_cpus && cluster.exclusion_groups.is_empty() {
            return constraints;
        }
        let planned = placement::plan(cluster, cluster.failures, quick_effort(effort));
        let original = tested_placement(cluster, &planned).placement;
        let best = match &planned {
            Answer::Placed(planned) => &planned.placement,
            _ => &original,
        };
        constraints.rules = rules(cluster, &original, best);
        constraints.original = Some(original);
        for (index, vm) in (0..).zip(&cluster.vms) {
            constraints.record_cpu_need(VmIndex(index), vm, has_mixed_cpus);
        }
        constraints
    }

    fn record_cpu_need(&mut self, index: VmIndex, vm: &Vm, has_mixed_cpus: bool) {
        let class = self.required_cpu(index);
        if vm.unit.is_some() {
            for group in &vm.claim.exclusions {
                *self.rules[*group as usize].vms_by_cpu.entry(class).or_default() += 1;
            }
        }
        if has_mixed_cpus && let Some(class) = class {
            let first = CpuDemand { example: index, memory_kib: 0 };
            let demand = self.demand_by_cpu.entry(class).or_insert(first);
            demand.memory_kib += vm.claim.demand[Dimension::Memory];
        }
    }

    /// The host of a VM with all hosts on.
    fn original_host(&self, vm: VmIndex) -> Option<HostIndex> {
        host_of(&self.cluster.vms[vm], self.original.as_ref()?)
    }

    /// The CPU class that a VM must stay on. One that is shut down for a move can use any.
    fn required_cpu(&self, vm: VmIndex) -> Option<CpuClass> {
        if !self.cluster.vms[vm].moves_running {
            return None;
        }
        self.cluster.host(self.original_host(vm)?).processor
    }

    fn is_compatible(&self, class: Option<CpuClass>, host: HostIndex) -> bool {
        match (class, self.cluster.host(host).processor) {
            (Some(needed), Some(offered)) => needed == offered,
            _ => true,
        }
    }

    /// An upper bound on the places that a rule's VMs can occupy on the `remaining` hosts.
    fn max_places(&self, rule: &Rule, remaining: &[HostIndex]) -> usize {
        let mut by_cpu = 0;
        for (class, vms) in &rule.vms_by_cpu {
            let hosts = remaining.iter().copied().filter(|host| self.is_compatible(*class, *host));
            by_cpu += count_places(self.cluster, rule.group, hosts).min(*vms);
        }
        count_places(self.cluster, rule.group, remaining.iter().copied()).min(by_cpu)
    }

    /// An obstacle to powering these hosts off that follows from the number and memory of the
    /// remaining ones.
    pub(super) fn shortage(&self, off: &[HostIndex]) -> Option<Obstacle> {
        let cluster = self.cluster;
        let remaining = cluster.hosts_in_service();
        let remaining: Vec<HostIndex> = remaining.filter(|host| !off.contains(host)).collect();
        for (class, demand) in &self.demand_by_cpu {
            let hosts = remaining.iter().filter(|host| self.is_compatible(Some(*class), **host));
            // Running VMs may grow into the memory that must be free at a start, so it counts too.
            let capacity = hosts
                .map(|host| cluster.host(*host))
                .map(|host| host.capacity[Dimension::Memory] + host.kept_free_at_start);
            if capacity.sum::<i64>() < demand.memory_kib {
                return Some(Obstacle::Processor(cluster.vm_name(demand.example)));
            }
        }
        let mut rules = self.rules.iter();
        let rule = rules.find(|rule| self.max_places(rule, &remaining) < rule.required_places)?;
        let name = &cluster.exclusion_groups[rule.group as usize].name;
        Some(match service_of(name) {
            Some(service) => Obstacle::Service(service.to_owned()),
            None => Obstacle::AntiAffinity(name.clone()),
        })
    }

    /// Like `shortage`, but also detects a VM that has no permitted host in the `reduced` cluster.
    pub(super) fn obstacle(&self, off: &[HostIndex], reduced: &Cluster) -> Option<Obstacle> {
        if off.is_empty() {
            return None;
        }
        // A cluster does not count a VM whose permitted hosts are all off.
        let mut vms = self.cluster.vms.iter().zip(&reduced.vms);
        match vms.position(|(before, after)| before.unit.is_some() && after.unit.is_none()) {
            Some(vm) => Some(Obstacle::NoHost(reduced.vm_name(VmIndex(vm as u32)))),
            None => self.shortage(off),
        }
    }

    /// A placement of the `reduced` cluster that survives its failures and meets the constraints.
    /// Returns `unconstrained` if it qualifies, and otherwise runs a stricter search.
    pub(super) fn placement(
        &self,
        reduced: &Cluster,
        unconstrained: &Planned,
        effort: Effort,
    ) -> Option<Planned> {
        let is_met = |planned: &Planned| self.are_met(reduced, &planned.placement);
        if is_met(unconstrained) {
            return Some(unconstrained.clone());
        }
        let search = |cluster: &Cluster| match placement::plan(cluster, cluster.failures, effort) {
            Answer::Placed(planned) => Some(planned).filter(is_met),
            Answer::Impossible(_) | Answer::Undecided => None,
        };
        // Restrict each unit to the CPU class of its original host. Try the current placement, then
        // a search, and finally a search in which soft anti-affinity is hard.
        let homes = reduced.units.iter().map(|unit| {
            let mut vms = unit.vms.iter();
            let running = vms.find(|vm| reduced.vms[**vm].moves_running)?;
            self.original_host(*running)
        });
        let mut strict =
            reduced.restricted_to_compatible_cpus(&Placement(homes.collect())).into_owned();
        let solution = surviving_current_placement(&strict, effort).filter(is_met);
        let solution = solution.or_else(|| search(&strict));
        if solution.is_some() || strict.exclusion_is_hard || strict.exclusion_groups.is_empty() {
            return solution;
        }
        strict.exclusion_is_hard = true;
        search(&strict)
    }

    /// Whether every running VM keeps its CPU class, and every rule its number of places.
    pub(super) fn are_met(&self, reduced: &Cluster, placement: &Placement) -> bool {
        for (index, vm) in (0..).zip(&reduced.vms) {
            let class = self.required_cpu(VmIndex(index));
            if host_of(vm, placement).is_some_and(|host| !self.is_compatible(class, host)) {
                return false;
            }
        }
        let hosts = hosts_by_group(reduced, placement);
        self.rules.iter().all(|rule| {
            let hosts = hosts[rule.group as usize].iter().copied();
            count_places(self.cluster, rule.group, hosts) >= rule.required_places
        })
    }
}

/// Each rule must keep the places that it occupies with all hosts on, or would in the `best` placement.
fn rules(cluster: &Cluster, original: &Placement, best: &Placement) -> Vec<Rule> {
    let (original, best) = (hosts_by_group(cluster, original), hosts_by_group(cluster, best));
    let mut rules = Vec::new();
    for (group, hosts) in (0..).zip(&original) {
        let occupied = |hosts: &[HostIndex]| count_places(cluster, group, hosts.iter().copied());
        let available = count_places(cluster, group, cluster.hosts_in_service());
        let required_places = if hosts.len() > available {
            available
        } else {
            occupied(hosts).max(occupied(&best[group as usize]))
        };
        rules.push(Rule { group, required_places, vms_by_cpu: BTreeMap::new() });
    }
    rules
}

/// For each exclusion group, the host of each of its VMs.
fn hosts_by_group(cluster: &Cluster, placement: &Placement) -> Vec<Vec<HostIndex>> {
    let mut hosts = vec![Vec::new(); cluster.exclusion_groups.len()];
    for vm in &cluster.vms {
        for group in &vm.claim.exclusions {
            hosts[*group as usize].extend(host_of(vm, placement));
        }
    }
    hosts
}

/// The number of hosts, fault domains or sites that these hosts are in, whichever the group separates.
fn count_places(cluster: &Cluster, group: u32, hosts: impl Iterator<Item = HostIndex>) -> usize {
    let places = hosts.map(|host| cluster.group_location(group, host));
    set_of(places).len()
}

fn host_of(vm: &Vm, placement: &Placement) -> Option<HostIndex> {
    placement.host_of(vm.unit?)
}
