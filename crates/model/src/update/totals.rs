//! Compares VMs with the totals that a host table reports about them.

use serde::{Deserialize, Serialize};

use crate::base::words::{are, vms};
use crate::model::{Power, VmGroup};
use crate::units::Memory;

/// An assumption: one VM in this many may start or stop while an export runs.
const DRIFT_DIVISOR: u64 = 100;

/// The sums over the hosts of one cluster. Zero means none or unknown.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct VmTotals {
    /// The number of VMs.
    pub vms: u64,
    /// Whether that number is known to exclude stopped VMs.
    pub is_running_only: bool,
    /// The most platform agents that it may include although no table lists them.
    pub hidden_agents: u64,
    /// The memory of the VMs.
    pub vm_memory: Memory,
    /// The memory that the hosts have given out. It includes their reserves or their system VMs.
    pub allocated_memory: Memory,
    /// The memory that is in use on the hosts.
    pub used_memory: Memory,
    /// The memory that is installed in the hosts.
    pub host_memory: Memory,
}

/// The origin of the VMs that are compared with the totals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VmSource {
    /// The input lists them.
    Input,
    /// The plan keeps them, because the input lists none.
    Plan,
}

impl VmTotals {
    /// Describes the first total that these VMs do not explain.
    pub fn shortfall(&self, groups: &[&VmGroup], source: VmSource) -> Option<String> {
        self.missing_vms(groups, source).or_else(|| self.missing_memory(groups, source))
    }

    /// Compares the number of VMs, allowing for drift and hidden agents.
    fn missing_vms(&self, groups: &[&VmGroup], source: VmSource) -> Option<String> {
        let counted =
            groups.iter().filter(|vm| !self.is_running_only || vm.power == Power::Running);
        let count: u64 = counted.map(|vm| u64::from(vm.count)).sum();
        let agents = if count > 0 { self.hidden_agents } else { 0 };
        if self.vms <= count + agents + count / DRIFT_DIVISOR {
            return None;
        }
        let found = match source {
            VmSource::Input => format!("{count} {} listed", are(count)),
            VmSource::Plan => format!("the plan has {count}"),
        };
        Some(format!("The host table reports {}, but {found}.", vms(self.vms)))
    }

    /// Compares the assigned memory, and then the memory in use.
    fn missing_memory(&self, groups: &[&VmGroup], source: VmSource) -> Option<String> {
        let sizes = groups.iter().map(|vm| vm.memory.assigned().times(vm.count.into()));
        let sum = sizes.fold(Memory::ZERO, Memory::plus);
        // The gibibyte covers hidden agents.
        let allowance = Memory::from_kib(sum.kib() / DRIFT_DIVISOR).plus(Memory::from_gib(1));
        // Allow a quarter of the hosts' memory for the hypervisor and its storage services.
        let host_overhead = Memory::from_kib(self.host_memory.kib() / 4);
        let reported = if self.vm_memory > sum.plus(allowance) {
            format!("{} of VM memory", self.vm_memory)
        } else if self.allocated_memory
            > sum.plus(allowance).plus(Memory::from_kib(host_overhead.kib() / 2))
        {
            format!("{} of allocated memory", self.allocated_memory)
        } else if self.used_memory > sum.times(2).plus(host_overhead) {
            format!("{} of memory in use", self.used_memory)
        } else {
            return None;
        };
        let subject = match source {
            VmSource::Input => "the listed VMs",
            VmSource::Plan => "the VMs of the plan",
        };
        Some(format!("The host table reports {reported}, but {subject} have only {sum}."))
    }
}
