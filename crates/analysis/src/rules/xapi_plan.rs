//! xapi's restart planner, which is worst-fit decreasing without backtracking.
//!
//! VMs are placed largest first, each on the host with the most free memory. Exact mode simulates every order of
//! every host set, and restarted VMs stay where they are. Approximate mode counts every VM as large as the largest.
//! Invariant: a plan that is found fits in memory, but finding none does not prove that none
//! exists.
//!
//! Source: xen-api, ocaml/xapi/binpack.ml.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::VmGroup;
use headroom_solver::cluster::sizing::{restart_memory, vm_overhead};
use headroom_solver::cluster::{Dimension, VmIndex};

use crate::rules::rule_view::{RuleView, largest_sum, slot_count, sum_without_largest};

/// The maximum pool size for exact mode.
const MAX_HOSTS: u64 = 32;
/// Exact mode is used for fewer cases than this.
const MAX_CASES: u64 = 3500;

/// Memory of hosts and protected VMs, in KiB, by position.
#[derive(Debug, Clone)]
pub(super) struct Planner {
    free: Vec<i64>,
    vms: Vec<Vec<i64>>,
}

/// The slots needed and available in approximate mode. Each slot has the size `largest`, in KiB.
pub(super) struct Approximation {
    pub(super) largest: i64,
    pub(super) needed: i64,
    pub(super) available: i64,
}

impl Planner {
    pub(super) fn new(view: &RuleView) -> Planner {
        // The static maximum counts.
        let policy = view.max_memory_policy();
        let sizes = view.by_group(|vm: &VmGroup| {
            let memory = restart_memory(&policy, vm).plus(vm_overhead(view.plan, &policy, vm));
            crate::rules::rule_view::kib(memory)
        });
        let used = view.sum_per_host(|vm| view.vm_amount(&sizes, vm));
        let capacity = view.capacities(Dimension::Memory);
        let protected = |vms: &Vec<VmIndex>| {
            let vms = vms.iter().filter(|vm| view.restarts(**vm));
            vms.map(|vm| view.vm_amount(&sizes, *vm)).collect()
        };
        Planner {
            free: capacity
                .iter()
                .zip(used)
                .map(|(host_capacity, used)| host_capacity - used)
                .collect(),
            vms: view.running.iter().map(protected).collect(),
        }
    }

    /// Whether there is no plan because too few hosts would be left.
    pub(super) fn has_too_few_hosts(&self, failures: u32) -> bool {
        let hosts = self.free.len();
        let has_vms = self.vms.iter().any(|vms| !vms.is_empty());
        hosts < failures as usize || (hosts == failures as usize && has_vms)
    }

    /// Checks that a plan exists for every sequence of this many failures. The error is the first
    /// sequence without one.
    pub(super) fn exact(&self, failures: u32) -> Result<(), Vec<usize>> {
        let mut state = self.clone();
        let mut failed = Vec::new();
        state.simulate(failures, &mut failed)
    }

    /// Fails each remaining host in turn, restarts its VMs, recurses, and then undoes the restarts.
    fn simulate(&mut self, failures: u32, failed: &mut Vec<usize>) -> Result<(), Vec<usize>> {
        if failures == 0 {
            return Ok(());
        }
        for host in 0..self.free.len() {
            if failed.contains(&host) {
                continue;
            }
            failed.push(host);
            let mut sizes = self.vms[host].clone();
            sort_by_key(&mut sizes, |size| std::cmp::Reverse(*size));
            let mut restarts = Vec::new();
            for size in sizes {
                let Some(target) =
                    self.emptiest_host(failed).filter(|target| self.free[*target] >= size)
                else {
                    return Err(failed.clone());
                };
                self.free[target] -= size;
                self.vms[target].push(size);
                restarts.push(target);
            }
            self.simulate(failures - 1, failed)?;
            for target in restarts.into_iter().rev() {
                self.free[target] += self.vms[target].pop().unwrap_or(0);
            }
            failed.pop();
        }
        Ok(())
    }

    /// The first surviving host with the most free memory.
    fn emptiest_host(&self, failed: &[usize]) -> Option<usize> {
        let hosts = (0..self.free.len()).filter(|host| !failed.contains(host));
        hosts.max_by_key(|host| (self.free[*host], std::cmp::Reverse(*host)))
    }

    /// Counts the slots needed and available in the worst case.
    pub(super) fn approximate(&self, failures: u32) -> Approximation {
        let largest = self.vms.iter().flatten().copied().max().unwrap_or(0);
        let slots: Vec<i64> = self.free.iter().map(|free| slot_count(*free, largest)).collect();
        let vms: Vec<i64> = self.vms.iter().map(|vms| vms.len() as i64).collect();
        Approximation {
            largest,
            needed: largest_sum(&vms, failures),
            available: sum_without_largest(&slots, failures),
        }
    }

    /// The number of protected VMs on each host.
    pub(super) fn vm_counts(&self) -> Vec<i64> {
        self.vms.iter().map(|vms| vms.len() as i64).collect()
    }
}

/// Whether exact mode is used: C(n, r) · r! cases, which is n · (n − 1) · … .
pub fn is_exact(hosts: u64, failures: u32) -> bool {
    let factors = (0..u64::from(failures)).map(|step| hosts.saturating_sub(step));
    let cases = factors.fold(1u64, u64::saturating_mul);
    hosts <= MAX_HOSTS && cases < MAX_CASES
}
