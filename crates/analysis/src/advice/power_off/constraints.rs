//! Anti-affinity and CPU compatibility constraints on powering hosts off.
//!
//! The placement search may break a soft anti-affinity rule, and ignores CPU compatibility, because
//! both are allowed after a failure. Neither is allowed for planned moves. A group's *domains* are
//! the hosts, fault domains or sites that its rule separates, and its *spread* is the number that
//! its members occupy.
//!
//! Invariant: the `reduced` cluster, in which some hosts are off, has the same hosts and VMs as the
//! original, in the same order.
//!
//! The cluster calls anti-affinity groups `exclusion_groups`, and a host's CPU class `processor`.
//! An unknown class (`None`) is compatible with all. Only a VM that migrates live or with saved
//! state (`moves_running`) must stay on its class.

use std::collections::{BTreeMap, BTreeSet};

use super::services::service_of;
use crate::advice::{quick_effort, surviving_current_placement};
use crate::assess::checks::Check;
use crate::assess::tested_placement;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, Planned, Vm, VmIndex};
use crate::placement::{self, Answer};
use crate::settings::Effort;

/// Why a set of hosts cannot be powered off.
#[doc(hidden)]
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

/// The host of each VM.
type VmHosts = Vec<Option<HostIndex>>;

/// The constraints of one cluster.
pub(super) struct Constraints<'a> {
    cluster: &'a Cluster,
    /// Where the VMs run with all hosts on. Empty if no constraint depends on it.
    original_hosts: VmHosts,
    /// The required spread of each anti-affinity group.
    spread: Vec<usize>,
    /// For each anti-affinity group, how many members must stay on each CPU class. The key `None`
    /// counts those that can use any.
    members_by_cpu: Vec<BTreeMap<Option<u32>, usize>>,
    /// For each CPU class, one of the VMs that must stay on it, and the memory of all of them in KiB.
    demand_by_cpu: BTreeMap<u32, (VmIndex, i64)>,
}

impl<'a> Constraints<'a> {
    pub(super) fn new(cluster: &'a Cluster, effort: Effort) -> Constraints<'a> {
        let mut constraints = Constraints {
            cluster,
            original_hosts: Vec::new(),
            spread: Vec::new(),
            members_by_cpu: Vec::new(),
            demand_by_cpu: BTreeMap::new(),
        };
        let classes = cluster.hosts_in_service();
        let classes = classes.filter_map(|host| cluster.host(host).processor);
        let has_mixed_cpus = classes.collect::<BTreeSet<u32>>().len() > 1;
        if !has_mixed_cpus && cluster.exclusion_groups.is_empty() {
            return constraints;
        }
        let planned = placement::plan(cluster, cluster.failures, quick_effort(effort));
        constraints.original_hosts =
            vm_hosts(cluster, &tested_placement(cluster, &planned).placement);
        constraints.spread = constraints.required_spread(&planned);
        constraints.members_by_cpu = constraints.members_by_processor();
        if has_mixed_cpus {
            constraints.demand_by_cpu = constraints.demand_by_processor();
        }
        constraints
    }

    /// Each group must keep the spread that it has, or can have, with all hosts on.
    fn required_spread(&self, planned: &Answer) -> Vec<usize> {
        let cluster = self.cluster;
        let current = self.member_hosts(&self.original_hosts);
        let possible = match planned {
            Answer::Placed(planned) => self.member_hosts(&vm_hosts(cluster, &planned.placement)),
            _ => current.clone(),
        };
        let groups = (0..).zip(current.iter().zip(&possible));
        let required = groups.map(|(group, (current, possible))| {
            let available = self.count_domains(group, cluster.hosts_in_service());
            // A group with more members than domains must occupy all of them.
            if current.len() > available {
                return available;
            }
            let occupied = |hosts: &[HostIndex]| self.count_domains(group, hosts.iter().copied());
            occupied(current).max(occupied(possible))
        });
        required.collect()
    }

    fn demand_by_processor(&self) -> BTreeMap<u32, (VmIndex, i64)> {
        let mut demand = BTreeMap::new();
        for ((vm, host), index) in self.cluster.vms.iter().zip(&self.original_hosts).zip(0..) {
            let class = host.and_then(|host| self.cluster.host(host).processor);
            if let Some(class) = class.filter(|_| vm.moves_running) {
                let (_, memory) = demand.entry(class).or_insert((VmIndex(index), 0));
                *memory += vm.claim.demand[Dimension::Memory];
            }
        }
        demand
    }

    fn members_by_processor(&self) -> Vec<BTreeMap<Option<u32>, usize>> {
        let mut classes = vec![BTreeMap::new(); self.cluster.exclusion_groups.len()];
        for (vm, host) in self.cluster.vms.iter().zip(&self.original_hosts) {
            let host = host.filter(|_| vm.moves_running);
            let class = host.and_then(|host| self.cluster.host(host).processor);
            for group in vm.claim.exclusions.iter().filter(|_| vm.unit.is_some()) {
                *classes[*group as usize].entry(class).or_default() += 1;
            }
        }
        classes
    }

    /// An upper bound on a group's spread over the `remaining` hosts.
    fn max_spread(&self, group: u32, remaining: &[HostIndex]) -> usize {
        let per_class = self.members_by_cpu[group as usize].iter().map(|(class, members)| {
            let compatible = remaining.iter().copied().filter(|host| {
                let classes = class.zip(self.cluster.host(*host).processor);
                classes.is_none_or(|(needed, host_class)| needed == host_class)
            });
            self.count_domains(group, compatible).min(*members)
        });
        let available = self.count_domains(group, remaining.iter().copied());
        available.min(per_class.sum())
    }

    /// For each anti-affinity group, the host of each member.
    fn member_hosts(&self, hosts: &VmHosts) -> Vec<Vec<HostIndex>> {
        let mut members = vec![Vec::new(); self.cluster.exclusion_groups.len()];
        for (vm, host) in self.cluster.vms.iter().zip(hosts) {
            for group in &vm.claim.exclusions {
                members[*group as usize].extend(*host);
            }
        }
        members
    }

    /// The number of the group's domains that contain any of these hosts.
    fn count_domains(&self, group: u32, hosts: impl Iterator<Item = HostIndex>) -> usize {
        let domains = hosts.map(|host| self.cluster.group_location(group, host));
        domains.collect::<BTreeSet<HostIndex>>().len()
    }

    /// An obstacle to powering these hosts off that follows from the number and memory of the
    /// remaining ones.
    pub(super) fn shortage(&self, off: &[HostIndex]) -> Option<Obstacle> {
        let cluster = self.cluster;
        let remaining = cluster.hosts_in_service();
        let remaining: Vec<HostIndex> = remaining.filter(|host| !off.contains(host)).collect();
        for (class, (vm, memory)) in &self.demand_by_cpu {
            let hosts = remaining.iter().map(|host| cluster.host(*host));
            let compatible =
                hosts.filter(|host| host.processor.is_none_or(|host_class| host_class == *class));
            // Running VMs may grow into the memory that must be free at a start, so it counts too.
            let capacity =
                compatible.map(|host| host.capacity[Dimension::Memory] + host.kept_free_at_start);
            if capacity.sum::<i64>() < *memory {
                return Some(Obstacle::Processor(cluster.vm_name(*vm)));
            }
        }
        let mut groups = (0..).zip(cluster.exclusion_groups.iter().zip(&self.spread));
        groups.find_map(|(index, (group, required))| {
            let is_short = self.max_spread(index, &remaining) < *required;
            is_short.then(|| match service_of(&group.name) {
                Some(service) => Obstacle::Service(service.to_owned()),
                None => Obstacle::AntiAffinity(group.name.clone()),
            })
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
            self.original_hosts[*running]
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

    /// Whether every running VM keeps its CPU class, and every anti-affinity group its spread.
    pub(super) fn are_met(&self, reduced: &Cluster, placement: &Placement) -> bool {
        let new_hosts = vm_hosts(reduced, placement);
        let class = |host: &Option<HostIndex>| self.cluster.host((*host)?).processor;
        let mut moves = reduced.vms.iter().zip(self.original_hosts.iter().zip(&new_hosts));
        let can_migrate = moves.all(|(vm, (from, to))| {
            let classes = class(from).zip(class(to));
            !vm.moves_running || classes.is_none_or(|(from, to)| from == to)
        });
        let mut groups = (0..).zip(self.member_hosts(&new_hosts)).zip(&self.spread);
        can_migrate
            && groups.all(|((group, hosts), required)| {
                self.count_domains(group, hosts.into_iter()) >= *required
            })
    }
}

fn vm_hosts(cluster: &Cluster, placement: &Placement) -> VmHosts {
    let host = |vm: &Vm| placement.host_of(vm.unit?);
    cluster.vms.iter().map(host).collect()
}
