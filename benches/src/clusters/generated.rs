//! Generates clusters with any number of hosts and VMs.

use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::units::{CpuRatio, Memory};

use super::{STANDARD, place_vms};
use crate::random::Random;

/// How the hosts of a cluster differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hardware {
    /// All hosts are the same.
    Identical,
    /// Three generations, each larger than the one before.
    Generations,
    /// Memory-heavy hosts alternate with CPU-heavy ones.
    Heterogeneous,
}

impl Hardware {
    /// All variants.
    pub const ALL: [Hardware; 3] =
        [Hardware::Identical, Hardware::Generations, Hardware::Heterogeneous];

    /// The name on the command line and in tables.
    pub fn name(self) -> &'static str {
        match self {
            Hardware::Identical => "alike",
            Hardware::Generations => "generations",
            Hardware::Heterogeneous => "unlike",
        }
    }

    /// The inverse of [`Self::name`].
    pub fn from_name(name: &str) -> Option<Hardware> {
        Hardware::ALL.into_iter().find(|hardware| hardware.name() == name)
    }
}

/// A cluster with every VM placed, whose hosts are sized so that about 90% of the N+1 capacity is
/// used.
pub fn cluster(hosts: u32, vms: u32, hardware: Hardware) -> Plan {
    let mut plan = unplaced_cluster(hosts, vms, hardware);
    place_vms(&mut plan);
    plan
}

/// Like [`cluster`], but the VMs have no current hosts.
pub(super) fn unplaced_cluster(hosts: u32, vms: u32, hardware: Hardware) -> Plan {
    let mut plan = Plan::empty("Benchmark", PlatformId::HyperV2022);
    plan.policy.vcpus_per_core = Some(CpuRatio::new(4));
    let mut random = Random::new(u64::from(vms));
    let vm_sizes: Vec<(u64, u32)> = (0..vms)
        .map(|_| {
            let index = random.weighted(STANDARD.iter().map(|flavor| flavor.frequency));
            (STANDARD[index].gib, STANDARD[index].vcpus)
        })
        .collect();
    let total_gib: u64 = vm_sizes.iter().map(|vm| vm.0).sum();
    let total_vcpus: u64 = vm_sizes.iter().map(|vm| u64::from(vm.1)).sum();
    let remaining = remaining_shares(hosts.max(2), hardware);
    // Add a fifth to cover the VM overhead and the host reserve of one sixteenth.
    let host_gib = |share: u64| total_gib * 6 / 5 * share / remaining + share * 2 / 3;
    // 11/40 is four vCPUs per core, with a margin of 10%.
    let host_cores = |share: u64| total_vcpus * 11 / 40 * share / remaining + share / 6;
    for host in 0..hosts {
        let (memory_share, cpu_share) = shares(hardware, host);
        let name = format!("host{:03}", host + 1);
        plan.hosts.push(HostGroup::new(
            &name,
            Memory::from_gib(host_gib(memory_share)),
            host_cores(cpu_share) as u32,
        ));
    }
    for (index, (gib, vcpus)) in vm_sizes.into_iter().enumerate() {
        plan.vms.push(VmGroup::new(&format!("vm{:05}", index + 1), Memory::from_gib(gib), vcpus));
    }
    plan
}

/// A host's `(memory, CPU)` size, in twelfths of a standard host.
fn shares(hardware: Hardware, host: u32) -> (u64, u64) {
    match hardware {
        Hardware::Identical => (12, 12),
        Hardware::Generations => {
            let share = [9, 12, 15][host as usize % 3];
            (share, share)
        }
        // A host cannot use all of its surplus resource, so both sizes average more than 12.
        Hardware::Heterogeneous if host.is_multiple_of(2) => (18, 10),
        Hardware::Heterogeneous => (10, 18),
    }
}

/// The usable shares that remain after the largest host fails.
fn remaining_shares(hosts: u32, hardware: Hardware) -> u64 {
    match hardware {
        Hardware::Heterogeneous => u64::from(hosts - 1) * 12,
        _ => {
            let memory_shares = || (0..hosts).map(|host| shares(hardware, host).0);
            memory_shares().sum::<u64>() - memory_shares().max().unwrap_or(0)
        }
    }
}
