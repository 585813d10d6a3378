//! Heterogeneous plans, in which the result of one failure helps little with the next.

use headroom_model::model::{AfterFailure, Plan, PlatformId, VmMemory, VmOverhead};
use headroom_model::units::Memory;

use super::generated::{Hardware, unplaced_cluster};
use super::place_vms;
use crate::random::Random;

/// A plan that is expensive to assess.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Demanding {
    /// 64 hosts and 3,000 VMs, each with a different size.
    Sizes,
    /// 32 hosts and 2,000 VMs with 200 anti-affinity groups of eight.
    Groups,
    /// 32 hosts and 1,500 VMs, each with a different set of possible owners.
    Owners,
    /// 64 hosts and 8,000 VMs that use 97% of the N+2 capacity, and may be rearranged after a
    /// failure.
    Rearranged,
    /// 800 hosts and 100,000 VMs.
    Largest,
}

impl Demanding {
    /// All variants.
    pub const ALL: [Demanding; 5] = [
        Demanding::Sizes,
        Demanding::Groups,
        Demanding::Owners,
        Demanding::Rearranged,
        Demanding::Largest,
    ];

    /// The name on the command line and in tables.
    pub fn name(self) -> &'static str {
        match self {
            Demanding::Sizes => "all-sizes",
            Demanding::Groups => "many-groups",
            Demanding::Owners => "all-owners",
            Demanding::Rearranged => "rearranged",
            Demanding::Largest => "largest",
        }
    }

    /// The inverse of [`Self::name`].
    pub fn from_name(name: &str) -> Option<Demanding> {
        Demanding::ALL.into_iter().find(|case| case.name() == name)
    }

    /// Builds the plan, with every VM placed on a host.
    pub fn plan(self) -> Plan {
        let mut plan = match self {
            Demanding::Sizes => distinct_sizes(),
            Demanding::Groups => many_groups(),
            Demanding::Owners => distinct_owners(),
            Demanding::Rearranged => rearranged(),
            Demanding::Largest => largest(),
        };
        place_vms(&mut plan);
        plan
    }
}

fn distinct_sizes() -> Plan {
    let mut plan = unplaced_cluster(64, 3_000, Hardware::Identical);
    for (index, vm) in (0..).zip(&mut plan.vms) {
        // The offset is below 0.5 GiB and flavors differ by at least 2 GiB, so all sizes are
        // distinct.
        let memory = vm.memory.assigned().minus(Memory::from_kib(index * 128));
        vm.memory = VmMemory::Static(memory);
    }
    plan
}

fn many_groups() -> Plan {
    let mut plan = unplaced_cluster(32, 2_000, Hardware::Identical);
    plan.policy.anti_affinity_is_hard = Some(true);
    for (index, vm) in plan.vms.iter_mut().take(200 * 8).enumerate() {
        vm.anti_affinity = Some(format!("group{}", index / 8));
    }
    plan
}

fn distinct_owners() -> Plan {
    let mut plan = unplaced_cluster(32, 1_500, Hardware::Identical);
    let mut random = Random::new(1);
    for vm in &mut plan.vms {
        let owners = plan.hosts.iter().filter(|_| random.below(2) == 0);
        vm.possible_owners = owners.map(|host| host.name.clone()).collect();
    }
    plan
}

fn rearranged() -> Plan {
    let mut plan = unplaced_cluster(64, 8_000, Hardware::Identical);
    plan.policy.tolerate = Some(2);
    plan.policy.after_failure = Some(AfterFailure::Rearrange);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    let needed: u64 = plan.vms.iter().map(|vm| vm.memory.assigned().kib()).sum();
    for host in &mut plan.hosts {
        host.memory = Memory::from_mib(needed / 1024 * 100 / 97 / 62);
        host.reserve = Some(Memory::ZERO);
    }
    plan
}

fn largest() -> Plan {
    Plan {
        platform: PlatformId::KvmPacemaker,
        ..unplaced_cluster(800, 100_000, Hardware::Identical)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use headroom_assess::assess::{CapacityLevels, assess};
    use headroom_model::settings::Effort;

    use super::Demanding;

    #[test]
    fn sizes_and_owner_sets_are_distinct() {
        let vms = super::distinct_sizes().vms;
        let sizes: BTreeSet<_> = vms.iter().map(|vm| vm.memory.assigned()).collect();
        assert_eq!(sizes.len(), 3_000);
        let vms = super::distinct_owners().vms;
        let owners: BTreeSet<_> = vms.iter().map(|vm| &vm.possible_owners).collect();
        assert_eq!(owners.len(), 1_500);
    }

    /// If group members restarted first, large VMs would not fit in hundreds of the four-host
    /// failures.
    #[test]
    fn anti_affinity_groups_leave_capacity_for_large_vms() {
        let plan = Demanding::Groups.plan();
        let assessment = assess(&plan, Effort::THOROUGH).unwrap();
        let levels = CapacityLevels::search(&plan, &assessment, Effort::THOROUGH);
        assert_eq!(assessment.capacity_only().with_levels(&levels).tolerated(), Some(4));
    }
}
