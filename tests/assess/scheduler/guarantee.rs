//! Checks the guarantee that any restart order succeeds against a brute force over all orders and
//! hosts.
//!
//! A VM is *stranded* if no host accepts it when its turn to restart comes. The check must never
//! pass if some order strands a VM.

use std::collections::BTreeSet;

use headroom_assess::scheduler::RestartState;
use headroom_model::model::{FailureOrder, Plan, PlatformId, Priority, Scheduler};
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::cluster::Dimension;
use test_support::oracle::{Random, cases};

use super::{Case, plan};

/// The vCPU limit of a host if the plan allows one vCPU per core.
const VCPUS_PER_HOST: u32 = 16;

/// Keeps the initial placement valid on hosts of 64 GiB.
const MAX_GIB_PER_HOST: u64 = 60;

/// Three to five hosts with a few VMs each, and randomly chosen priorities, rules and limits.
fn random_plan(seed: u64) -> Plan {
    // The generator sets the lowest bit of its state, so even seeds are sure to stay distinct.
    let mut random = Random::new(seed << 1);
    let hosts = 3 + random.below(3) as usize;
    // The brute force is exponential in the displaced VMs, and larger clusters may lose two hosts.
    let max_vms_per_host = if hosts == 3 { 4 } else { 3 };
    let mut sizes = vec![Vec::new(); hosts];
    for _ in 0..hosts as u64 + random.below(8) {
        let (host, gib) = (random.below(hosts as u64) as usize, 2 + random.below(30));
        if sizes[host].len() < max_vms_per_host
            && sizes[host].iter().sum::<u64>() + gib <= MAX_GIB_PER_HOST
        {
            sizes[host].push(gib);
        }
    }
    let sizes: Vec<&[u64]> = sizes.iter().map(Vec::as_slice).collect();
    let mut plan = plan(PlatformId::HyperV2022, Some(Scheduler::Any), &sizes);
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.policy.tolerate = Some(if hosts > 3 && random.chance(35) { 2 } else { 1 });
    if random.chance(40) {
        plan.policy.vcpus_per_core = Some(CpuRatio::from_thousandths(1000));
    }
    if random.chance(15) {
        plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    }
    let [has_priorities, has_rules, has_preferences] =
        [40, 40, 20].map(|share| random.chance(share));
    // No two members of an anti-affinity group may start on the same host.
    let mut used_group_host_pairs: Vec<(String, String)> = Vec::new();
    for vm in &mut plan.vms {
        let home = vm.current_hosts[0].clone();
        vm.vcpus = 1 + random.below(4) as u32;
        if has_priorities {
            vm.priority =
                [Priority::High, Priority::Medium, Priority::Low][random.below(3) as usize];
        }
        let pair = (format!("group{}", random.below(4)), home.clone());
        if has_rules && random.chance(50) && !used_group_host_pairs.contains(&pair) {
            vm.anti_affinity = Some(pair.0.clone());
            used_group_host_pairs.push(pair);
        }
        let other_host = format!("h{}", 1 + random.below(hosts as u64));
        if has_rules && random.chance(25) && other_host != home {
            let host_names = plan.hosts.iter().map(|host| host.name.clone());
            vm.possible_owners = host_names.filter(|host| *host != other_host).collect();
        } else if has_preferences && random.chance(80) && other_host != home {
            vm.preferred_owners = vec![home, other_host];
        }
    }
    plan
}

/// Tries every order within each priority, and every host that can take the VM.
struct BruteForce<'a> {
    plan: &'a Plan,
    /// The usable memory of each host.
    usable: Memory,
    /// The host of each VM, or `None` while it waits for a restart.
    vm_hosts: Vec<Option<usize>>,
    failed: Vec<usize>,
    /// The `(vm_hosts, failed)` states that were already explored.
    visited: BTreeSet<(Vec<Option<usize>>, Vec<usize>)>,
}

impl BruteForce<'_> {
    fn accepts(&self, host: usize, vm_index: usize) -> bool {
        let (vm, name) = (&self.plan.vms[vm_index], &self.plan.hosts[host].name);
        let residents = || {
            let vms = self.plan.vms.iter().zip(&self.vm_hosts);
            vms.filter(|(_, vm_host)| **vm_host == Some(host)).map(|(vm, _)| vm)
        };
        let memory: u64 = residents().chain([vm]).map(|vm| vm.memory.assigned().kib()).sum();
        let vcpus: u32 = residents().chain([vm]).map(|vm| vm.vcpus).sum();
        !self.failed.contains(&host)
            && memory <= self.usable.kib()
            && (self.plan.policy.vcpus_per_core.is_none() || vcpus <= VCPUS_PER_HOST)
            && (vm.possible_owners.is_empty() || vm.possible_owners.contains(name))
            && residents()
                .all(|other| vm.anti_affinity.is_none() || other.anti_affinity != vm.anti_affinity)
    }

    /// Whether some continuation strands a VM, with up to `failures` further failures.
    fn strands(&mut self, failures: u32) -> bool {
        // The search stops at the first stranded VM, so a repeated state has none.
        if !self.visited.insert((self.vm_hosts.clone(), self.failed.clone())) {
            return false;
        }
        let waiting: Vec<usize> =
            (0..self.vm_hosts.len()).filter(|vm| self.vm_hosts[*vm].is_none()).collect();
        let is_sequence = self.plan.policy.failure_order == Some(FailureOrder::OneAfterAnother);
        if waiting.is_empty() {
            // All VMs run. This is either the start, or the point at which the next failure of a
            // sequence occurs. Simultaneous failures have all occurred before the first restart.
            return (is_sequence || self.failed.is_empty())
                && self.strands_after_failure(failures, is_sequence);
        }
        // `Priority::High` sorts first.
        let top_priority = waiting.iter().map(|vm| self.plan.vms[*vm].priority).min();
        for vm in waiting {
            if Some(self.plan.vms[vm].priority) != top_priority {
                continue;
            }
            let mut hosts: Vec<usize> = (0..self.plan.hosts.len()).collect();
            hosts.retain(|host| self.accepts(*host, vm));
            let mut owners = self.plan.vms[vm].preferred_owners.iter();
            let preferred = owners.find_map(|name| {
                hosts.iter().find(|host| self.plan.hosts[**host].name == *name).copied()
            });
            if hosts.is_empty() {
                return true;
            }
            // The first preferred owner that accepts the VM is the only choice.
            for host in preferred.map_or(hosts, |host| vec![host]) {
                self.vm_hosts[vm] = Some(host);
                let strands = self.strands(failures);
                self.vm_hosts[vm] = None;
                if strands {
                    return true;
                }
            }
        }
        false
    }

    /// Whether failing one more host, and up to `failures` in total, can strand a VM.
    fn strands_after_failure(&mut self, failures: u32, is_sequence: bool) -> bool {
        (0..self.plan.hosts.len()).any(|host| {
            if failures == 0 || self.failed.contains(&host) {
                return false;
            }
            let before = self.vm_hosts.clone();
            self.failed.push(host);
            for vm_host in &mut self.vm_hosts {
                vm_host.take_if(|vm_host| *vm_host == host);
            }
            // Either the restarts begin now, or another host fails simultaneously.
            let strands = self.strands(failures - 1)
                || (!is_sequence && self.strands_after_failure(failures - 1, false));
            self.failed.pop();
            self.vm_hosts = before;
            strands
        })
    }
}

#[test]
fn the_guarantee_agrees_with_a_brute_force() {
    let (mut safe, mut stranding, mut unconfirmed) = (0, 0, 0);
    for seed in cases(240) {
        let plan = random_plan(seed);
        let case = Case::new(&plan);
        let mut brute_force = BruteForce {
            plan: &plan,
            usable: Memory::from_kib(case.cluster.hosts[0].capacity[Dimension::Memory] as u64),
            vm_hosts: case
                .cluster
                .vms
                .iter()
                .map(|vm| vm.home.map(|host| host.position()))
                .collect(),
            failed: Vec::new(),
            visited: BTreeSet::new(),
        };
        let strands = brute_force.strands(case.cluster.failures);
        let check = case.check();
        let passes = check.state == RestartState::Pass;
        assert!(!(passes && strands), "seed {seed}: wrongly a pass");
        // With preferred owners or failures in sequence, the guarantee is only sufficient.
        let is_exact = plan.policy.failure_order.is_none()
            && plan.vms.iter().all(|vm| vm.preferred_owners.is_empty());
        if is_exact {
            assert_eq!(passes, !strands, "seed {seed}");
            assert_eq!(check.finding.is_some_and(|order| !order.stranded.is_empty()), strands);
        }
        safe += u32::from(passes);
        stranding += u32::from(strands);
        unconfirmed += u32::from(!passes && !strands);
    }
    println!("{safe} pass, {stranding} strand a VM, {unconfirmed} are safe but unconfirmed");
    assert!(safe > 0 && stranding > 0);
}
