//! VMs that are known only by their totals.
//!
//! The totals are divided evenly, and the first VMs take the remainders.
//!
//! Invariant: the VMs add up to the given vCPUs, and to the given memory rounded up to a whole MiB.

use headroom_model::base::problem::Problem;
use headroom_model::model::{Plan, VmGroup, fresh_name};
use headroom_model::units::{DiskSpace, Megahertz, Memory};
use serde::{Deserialize, Serialize};

use super::errors::invalid;

/// The sums over a set of VMs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Totals {
    /// The number of VMs.
    pub vms: u32,
    /// Their vCPUs.
    pub vcpus: u32,
    /// Their memory.
    pub memory: Memory,
    /// Their disk space, without redundant copies.
    pub storage: Option<DiskSpace>,
    /// Their measured CPU load.
    pub cpu_load: Option<Megahertz>,
}

impl Totals {
    /// Totals without storage or a CPU load.
    pub fn new(vms: u32, vcpus: u32, memory: Memory) -> Totals {
        Totals { vms, vcpus, memory, storage: None, cpu_load: None }
    }

    pub(super) fn check(&self) -> Result<(), Problem> {
        let cause = if self.vcpus < self.vms {
            "The totals have fewer vCPUs than VMs."
        } else if self.memory < Memory::from_mib(self.vms.into()) {
            "The totals have less than 1 MiB of memory for each VM."
        } else {
            return Ok(());
        };
        Err(invalid(cause, "Enter the sums over all VMs."))
    }

    /// Adds VMs that differ by at most 1 MiB and 1 vCPU, and have exactly this memory and these vCPUs.
    pub(super) fn add_to(&self, plan: &mut Plan, name: &str) {
        let vms = u64::from(self.vms.max(1));
        let (mib, vcpus) = (self.memory.kib().div_ceil(1024), u64::from(self.vcpus));
        // The first VMs each take one unit of the remainders, which gives up to three groups of
        // identical VMs.
        let (extra_mib, extra_vcpus) = (mib % vms, vcpus % vms);
        let boundaries =
            [0, extra_mib.min(extra_vcpus), extra_mib.max(extra_vcpus), self.vms.into()];
        for pair in boundaries.windows(2).filter(|pair| pair[0] < pair[1]) {
            let per_vm = |total: u64| total / vms + u64::from(pair[0] < total % vms);
            let mut vm = VmGroup::new(name, Memory::from_mib(per_vm(mib)), per_vm(vcpus) as u32);
            vm.count = (pair[1] - pair[0]) as u32;
            vm.disk = self.storage.map(|total| DiskSpace::from_bytes(total.bytes() / vms));
            push_renamed(plan, vm);
        }
        if let Some(load) = self.cpu_load {
            plan.set_cpu_load(load, plan.policy.cpu_load_is_peak == Some(true));
        }
    }
}

/// Adds a group under a name that no other VM has.
pub(super) fn push_renamed(plan: &mut Plan, mut vm: VmGroup) {
    let taken = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
    vm.name = fresh_name(taken, &vm.name, vm.count);
    plan.vms.push(vm);
}

/// The sum of an amount of disk space that each VM may have.
pub(super) fn total_space(
    vms: &[VmGroup],
    space: impl Fn(&VmGroup) -> Option<DiskSpace>,
) -> Option<DiskSpace> {
    let spaces = vms.iter().filter_map(|vm| Some(space(vm)?.times(vm.count.into())));
    spaces.reduce(DiskSpace::plus)
}

/// The disk space of some VMs as a plan counts it, before data reduction.
pub(super) fn counted_space(plan: &Plan, vms: &[VmGroup]) -> Option<DiskSpace> {
    let is_provisioned = plan.counts_provisioned_space();
    total_space(vms, |vm| {
        if is_provisioned { vm.disk.or(vm.disk_used) } else { vm.disk_used.or(vm.disk) }
    })
}
