//! Clusters whose headroom is known: sixty-four hosts, filled with one mixture of VMs.
//!
//! Each is hard for greedy heuristics: few VMs fit on a host, hosts differ in size, or hosts are
//! short of different resources.

use headroom_model::model::{HostGroup, Plan, PlatformId, ProbeVm, VmGroup, VmOverhead};
use headroom_model::units::{CpuRatio, Memory};

use super::{Flavor, LARGE, STANDARD, place_vms};
use crate::random::Random;

/// A combination of VM sizes and host hardware.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Published {
    /// Hosts of 512 GiB, with VMs from 1/16 to 1/2 of a host.
    FewLarge,
    /// Hosts of 2.3 TiB, with VMs from 1/70 to 1/9 of a host.
    MidLarge,
    /// Hosts of 512 GiB, with typical VMs.
    StandardSmall,
    /// Hosts of 2.3 TiB, with typical VMs.
    Standard,
    /// Three generations of hosts, with typical VMs.
    Generations,
    /// Memory-heavy and CPU-heavy hosts, with typical VMs.
    Heterogeneous,
}

/// A host's installed memory in GiB, and its thread count.
type HostSpec = (u64, u32);

const HOSTS: u32 = 64;

impl Published {
    /// All variants.
    pub const ALL: [Published; 6] = [
        Published::FewLarge,
        Published::MidLarge,
        Published::StandardSmall,
        Published::Standard,
        Published::Generations,
        Published::Heterogeneous,
    ];

    /// The name on the command line and in tables.
    pub fn name(self) -> &'static str {
        match self {
            Published::FewLarge => "few-large",
            Published::MidLarge => "mid-large",
            Published::StandardSmall => "standard-small",
            Published::Standard => "standard",
            Published::Generations => "standard-generations",
            Published::Heterogeneous => "standard-unlike",
        }
    }

    /// The inverse of [`Self::name`].
    pub fn from_name(name: &str) -> Option<Published> {
        Published::ALL.into_iter().find(|cluster| cluster.name() == name)
    }

    fn host_specs(self) -> &'static [HostSpec] {
        match self {
            Published::FewLarge | Published::StandardSmall => &[(512, 192)],
            Published::MidLarge | Published::Standard => &[(2304, 640)],
            Published::Generations => &[(1152, 384), (2304, 640), (3072, 768)],
            Published::Heterogeneous => &[(3072, 448), (1536, 832)],
        }
    }

    fn flavors(self) -> &'static [Flavor] {
        match self {
            Published::FewLarge | Published::MidLarge => &LARGE,
            _ => &STANDARD,
        }
    }

    /// The percentage of the N+1 capacity to fill.
    fn load_percent(self) -> u64 {
        match self {
            // On heterogeneous hosts, the total capacity greatly overstates how much fits.
            Published::Heterogeneous => 70,
            _ => 90,
        }
    }

    /// Builds the plan, with every VM placed on a host.
    pub fn plan(self, seed: u64) -> Plan {
        let mut plan = Plan::empty("Benchmark", PlatformId::KvmPacemaker);
        plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
        plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
        plan.probe = Some(ProbeVm { memory: vm_memory(32, 8), vcpus: 8 });
        let specs = self.host_specs();
        for host in 0..HOSTS {
            let (gib, threads) = specs[host as usize % specs.len()];
            let (mib, vcpus) = usable_capacity(gib, threads);
            let name = format!("host{:03}", host + 1);
            let mut group = HostGroup::new(&name, Memory::from_mib(mib), vcpus);
            group.reserve = Some(Memory::ZERO);
            plan.hosts.push(group);
        }
        for (index, flavor) in self.random_vms(&plan, seed).into_iter().enumerate() {
            plan.vms.push(VmGroup::new(
                &format!("vm{:05}", index + 1),
                vm_memory(flavor.gib, flavor.vcpus),
                flavor.vcpus,
            ));
        }
        place_vms(&mut plan);
        plan
    }

    /// Draws VMs until 60 of them have been rejected for exceeding the target memory or CPU load.
    fn random_vms(self, plan: &Plan, seed: u64) -> Vec<Flavor> {
        let limit = |amount: fn(&HostGroup) -> u64| {
            let total: u64 = plan.hosts.iter().map(amount).sum();
            let largest = plan.hosts.iter().map(amount).max().unwrap_or(0);
            (total - largest) * self.load_percent() / 100
        };
        let max_memory = limit(|host| host.memory.kib());
        let max_vcpus = limit(|host| u64::from(host.cores));
        let (mut memory, mut vcpus) = (0, 0);
        let mut random = Random::new(seed);
        let mut vms = Vec::new();
        let mut misses = 0;
        while misses < 60 {
            let index = random.weighted(self.flavors().iter().map(|flavor| flavor.frequency));
            let flavor = self.flavors()[index];
            let new_memory = memory + vm_memory(flavor.gib, flavor.vcpus).kib();
            let new_vcpus = vcpus + u64::from(flavor.vcpus);
            if new_memory > max_memory || new_vcpus > max_vcpus {
                misses += 1;
                continue;
            }
            (memory, vcpus) = (new_memory, new_vcpus);
            vms.push(flavor);
        }
        vms
    }
}

/// The MiB and vCPUs that remain for VMs after the host's reserve.
fn usable_capacity(gib: u64, threads: u32) -> (u64, u32) {
    let mib = gib * 1024;
    (mib - mib / 50 - 4096, threads - 4)
}

/// A VM's memory, including hypervisor overhead.
fn vm_memory(gib: u64, vcpus: u32) -> Memory {
    Memory::from_mib(gib * 1024 + 96 + 8 * u64::from(vcpus) + 2 * gib)
}
