//! Calculates demand and capacity directly from the fields of a case.

use headroom_model::model::{DynamicMemoryCount, HostState};

use super::case::{Case, OracleHost, OracleVm, Overhead};

/// One GiB and one MiB, in KiB.
const GIB: u64 = 1 << 20;
const MIB: u64 = 1 << 10;

impl Case {
    /// The memory in KiB that a host provides for starting VMs.
    pub fn memory_capacity(&self, host: &OracleHost) -> u64 {
        if host.state != HostState::InService {
            return 0;
        }
        let installed = host.memory * GIB;
        let overcommitted = (installed - host.reserve_mib * MIB) * self.overcommit_percent / 100;
        let reserve = (installed * self.reserve_percent).div_ceil(100);
        overcommitted.saturating_sub(reserve + self.start_margin())
    }

    /// The extra capacity in KiB that a VM uses because its reserved memory cannot be
    /// overcommitted.
    pub fn reservation_cost(&self, vm: &OracleVm, has_restarted: bool) -> u64 {
        let gib = if has_restarted { self.gib_to_restart(vm) } else { self.gib_running(vm) };
        let reserved = vm.reserved.min(gib) * GIB;
        (reserved * self.overcommit_percent / 100).saturating_sub(reserved)
    }

    /// Whether a host has a logical processor for each vCPU of a VM. Ganeti does not require that.
    pub fn has_processors(&self, vcpus: u64, host: usize) -> bool {
        let host = &self.hosts[host];
        self.is_ganeti || vcpus <= host.threads.unwrap_or(2 * host.cores)
    }

    /// The memory in KiB that must remain free when a VM starts. VMs that are already running may
    /// use it.
    pub fn start_margin(&self) -> u64 {
        if self.is_ganeti && !self.counts_consumed { MIB } else { 0 }
    }

    /// vCPUs that a host offers, in thousandths.
    pub fn vcpu_capacity(&self, host: &OracleHost) -> u64 {
        host.cores * self.vcpu_ratio
    }

    fn gib_running(&self, vm: &OracleVm) -> u64 {
        match (vm.dynamic, self.dynamic) {
            (None, _) => vm.memory,
            (Some(dynamic), DynamicMemoryCount::Assigned) => {
                dynamic.assigned.unwrap_or(dynamic.startup)
            }
            (Some(dynamic), DynamicMemoryCount::Startup) => dynamic.startup,
            (Some(dynamic), DynamicMemoryCount::Maximum) => dynamic.maximum,
        }
    }

    /// The GiB that a VM needs to restart, which is the larger of its startup and running memory.
    pub fn gib_to_restart(&self, vm: &OracleVm) -> u64 {
        let startup = vm.dynamic.map_or(0, |dynamic| dynamic.startup);
        self.gib_running(vm).max(startup)
    }

    /// A VM's memory demand in KiB, including overhead.
    pub fn memory_demand(&self, vm: &OracleVm, has_restarted: bool) -> u64 {
        let gib = if has_restarted { self.gib_to_restart(vm) } else { self.gib_running(vm) };
        let overhead = match self.overhead {
            Overhead::Mib(mib) => mib,
            Overhead::HyperV => 32 + 8 * (gib.max(1) - 1),
        };
        gib * GIB + overhead * MIB
    }

    /// Whether some VM needs more to restart than to run.
    pub fn some_need_more_to_restart(&self) -> bool {
        let needs_more =
            |vm: &OracleVm| self.memory_demand(vm, true) > self.memory_demand(vm, false);
        self.vms.iter().any(needs_more)
    }
}
