//! The per-host memory and slot tables for SCVMM's checks.
//!
//! Source: Microsoft KB 3023928.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{DynamicMemoryCount, VmGroup, VmOverhead};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;
use headroom_solver::cluster::sizing::restart_memory;
use headroom_solver::cluster::{Dimension, VmIndex};

use crate::rules::rule_view::{RuleView, kib, slot_count, total};

/// The memory that SCVMM adds to each VM.
const DEFAULT_OVERHEAD: Memory = Memory::from_mib(64);

/// Each host's memory in KiB, by position.
pub(super) struct HostMemory {
    /// The memory that remains after all VMs, including stopped ones.
    pub(super) available: Vec<i64>,
    /// The number of highly available VMs on each host.
    pub(super) used_slots: Vec<i64>,
    /// The memory of those VMs.
    pub(super) ha_memory: Vec<i64>,
    /// The largest of the highly available VMs on each host.
    pub(super) largest: Vec<i64>,
}

impl HostMemory {
    pub(super) fn new(view: &RuleView) -> HostMemory {
        let overhead = match view.policy.vm_overhead.value {
            VmOverhead::Fixed(overhead) => overhead,
            VmOverhead::Formula => DEFAULT_OVERHEAD,
        };
        let mut policy: EffectivePolicy = view.policy;
        policy.dynamic_memory.value = DynamicMemoryCount::Assigned;
        let sizes = view.by_group(|vm| kib(restart_memory(&policy, vm).plus(overhead)));
        let mut hosts = HostMemory {
            available: view.capacities(Dimension::Memory),
            used_slots: vec![0; view.hosts.len()],
            ha_memory: vec![0; view.hosts.len()],
            largest: vec![0; view.hosts.len()],
        };
        for index in 0..view.hosts.len() {
            for vm in view.running[index].iter().chain(&view.stopped[index]) {
                hosts.add(index, view.vm_amount(&sizes, *vm), is_highly_available(view, *vm));
            }
        }
        hosts
    }

    fn add(&mut self, index: usize, size: i64, highly_available: bool) {
        self.available[index] = self.available[index].saturating_sub(size);
        if highly_available {
            self.used_slots[index] += 1;
            self.ha_memory[index] = self.ha_memory[index].saturating_add(size);
            self.largest[index] = self.largest[index].max(size);
        }
    }

    /// The largest highly available VM of all.
    pub(super) fn largest_vm(&self) -> i64 {
        self.largest.iter().copied().max().unwrap_or(0)
    }

    /// Slots of each host, used ones included.
    pub(super) fn slots(&self, slot: i64) -> Vec<i64> {
        let hosts = self.available.iter().zip(&self.used_slots);
        hosts.map(|(free, used)| slot_count(*free, slot) + used).collect()
    }

    /// SCVMM's additional memory, which each host would still have free after taking the largest
    /// VM.
    pub(super) fn additional(&self, largest: i64) -> Vec<i64> {
        let free = self.available.iter();
        free.map(|free| (free - largest).max(0)).collect()
    }
}

fn is_highly_available(view: &RuleView, vm: VmIndex) -> bool {
    let group: &VmGroup = view.group(vm);
    group.highly_available && !group.host_bound
}

/// Per-host amounts (slots or additional memory), precomputed for each possible size of the largest
/// orphaned VM.
pub(super) struct AmountsByVmSize {
    /// The distinct sizes, the largest first, each with the amounts and their sum.
    rows: Vec<(i64, Vec<i64>, i64)>,
    /// The row of each host's own largest VM.
    row_of: Vec<usize>,
}

impl AmountsByVmSize {
    pub(super) fn new(hosts: &HostMemory, amounts: impl Fn(i64) -> Vec<i64>) -> AmountsByVmSize {
        let mut sizes = hosts.largest.clone();
        sort_by_key(&mut sizes, |size| std::cmp::Reverse(*size));
        sizes.dedup();
        let row = |size: &i64| {
            let amounts = amounts(*size);
            let sum = total(&amounts);
            (*size, amounts, sum)
        };
        let row_of = |size: &i64| sizes.iter().position(|candidate| candidate == size).unwrap_or(0);
        AmountsByVmSize {
            row_of: hosts.largest.iter().map(row_of).collect(),
            rows: sizes.iter().map(row).collect(),
        }
    }

    /// The largest VM on the hosts that fail, and the sum of the amounts of the others.
    pub(super) fn after_failure(&self, failed: &[usize]) -> (i64, i64) {
        let row = failed.iter().map(|index| self.row_of[*index]).min();
        let Some((size, amounts, sum)) = row.and_then(|row| self.rows.get(row)) else {
            return (0, 0);
        };
        let failed_amounts = failed.iter().map(|index| amounts[*index]);
        (*size, failed_amounts.fold(*sum, i64::saturating_sub))
    }
}
