//! Converts a vector packing instance to a cluster.
//!
//! The first dimension becomes memory, the second vCPUs, the third guaranteed MHz. Nothing is reserved and nothing
//! is added, so that capacities and demands are those of the instance.

use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::units::{CpuRatio, Megahertz, Memory};
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::validate;

/// The number of cluster dimensions that an instance can use.
pub const MAX_DIMENSIONS: usize = 3;

/// An item's size in each dimension. Unused dimensions are 0.
pub type Sizes = [i64; MAX_DIMENSIONS];

/// Items to be packed into equal bins.
pub struct Instance {
    /// The capacity of a bin, which is the same in every dimension.
    pub capacity: i64,
    /// The size of each item.
    pub sizes: Vec<Sizes>,
}

/// The KiB of memory per unit of size in the first dimension.
const SCALE: i64 = 1 << 20;

impl Instance {
    /// A cluster with `hosts` bins, or `None` if it would not represent the instance exactly.
    pub fn cluster(&self, hosts: usize) -> Option<Cluster> {
        let cluster = validate::check(&self.plan(hosts)).cluster?;
        let exact = |amounts: [i64; Dimension::COUNT], sizes: [i64; MAX_DIMENSIONS]| {
            amounts[..MAX_DIMENSIONS] == sizes
        };
        let capacity = [self.memory_of_bin(), self.capacity * 1_000, self.capacity];
        let hosts_are_bins = cluster.hosts.iter().all(|host| exact(host.capacity.0, capacity));
        let vms_are_items = cluster.vms.iter().zip(&self.sizes).all(|(vm, sizes)| {
            let demand = [memory_of_item(sizes), sizes[1] * 1_000, sizes[2]];
            exact(vm.claim.demand.0, demand)
        });
        (hosts_are_bins && vms_are_items).then_some(cluster)
    }

    fn plan(&self, hosts: usize) -> Plan {
        let mut plan = Plan::empty("Vector packing", PlatformId::KvmPacemaker);
        plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
        plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
        let memory = Memory::from_kib(self.memory_of_bin() as u64);
        let mut bins = HostGroup::new("bin", memory, self.capacity as u32);
        bins.count = hosts as u32;
        bins.reserve = Some(Memory::ZERO);
        // The reservable MHz are the clock times the cores, so 1 MHz makes them equal the capacity.
        bins.clock = Megahertz::new(1);
        plan.hosts.push(bins);
        for (index, sizes) in self.sizes.iter().enumerate() {
            let memory = Memory::from_kib(memory_of_item(sizes) as u64);
            let mut item = VmGroup::new(&format!("item{index}"), memory, sizes[1] as u32);
            item.cpu_reservation = Megahertz::new(sizes[2] as u64);
            plan.vms.push(item);
        }
        plan
    }

    /// A bin's memory in KiB, including 1 KiB for each item of size zero (see [`memory_of_item`]).
    fn memory_of_bin(&self) -> i64 {
        let zero_sized = self.sizes.iter().filter(|sizes| sizes[0] == 0).count();
        self.capacity * SCALE + zero_sized as i64
    }

    /// A lower bound on the bin count, from the total size in each dimension.
    pub fn min_bins(&self) -> usize {
        let needed = (0..MAX_DIMENSIONS).map(|d| {
            let sum: i64 = self.sizes.iter().map(|sizes| sizes[d]).sum();
            (sum + self.capacity - 1) / self.capacity
        });
        needed.max().unwrap_or(0).max(1) as usize
    }
}

/// An item's memory in KiB. A VM must have memory, so size zero becomes 1 KiB. All such items
/// together use less than one unit of size.
fn memory_of_item(sizes: &Sizes) -> i64 {
    match sizes[0] {
        0 => 1,
        size => size * SCALE,
    }
}
