//! Small clusters for the tests of this module.

use headroom_model::model::{HostGroup, Plan, PlatformId, ProbeVm, VmGroup, VmOverhead};
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::cluster::{Cluster, HostIndex, KindIndex};
use headroom_solver::packing::{Assignment, Batch, Packing};
use headroom_solver::validate;

/// A group of hosts or VMs, as `(count, memory in GiB, cores or vCPUs)`.
pub(super) type Group = (u32, u64, u32);

/// Builds a cluster with no reserves or overhead, and one vCPU per core. `probe` is the probe VM's
/// `(GiB, vCPUs)`.
pub(super) fn cluster(hosts: &[Group], vms: &[Group], probe: (u64, u32)) -> Cluster {
    let mut plan = Plan::empty("", PlatformId::KvmPacemaker);
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.probe = Some(ProbeVm { memory: Memory::from_gib(probe.0), vcpus: probe.1 });
    for (index, (count, gib, cores)) in hosts.iter().enumerate() {
        let name = format!("host{index}-1");
        let mut group = HostGroup::new(&name, Memory::from_gib(*gib), *cores);
        group.count = *count;
        group.reserve = Some(Memory::ZERO);
        plan.hosts.push(group);
    }
    for (index, (count, gib, vcpus)) in vms.iter().enumerate() {
        let name = format!("vm{index}-1");
        let mut group = VmGroup::new(&name, Memory::from_gib(*gib), *vcpus);
        group.count = *count;
        plan.vms.push(group);
    }
    let checked = validate::check(&plan);
    match checked.cluster {
        Some(cluster) => cluster,
        None => unreachable!("{:?}", checked.problems),
    }
}

/// The kind of this size.
pub(super) fn kind(cluster: &Cluster, gib: u64, vcpus: u32) -> KindIndex {
    let has_size = |kind: &headroom_solver::cluster::Kind| {
        kind.running.demand.0[..2] == [(gib << 20) as i64, i64::from(vcpus) * 1_000]
    };
    let index = cluster.kinds.iter().position(has_size);
    KindIndex(index.unwrap_or(usize::MAX) as u32)
}

/// Builds a packing of single-vCPU VMs from `(GiB, host, count)` assignments and `(GiB, count)`
/// unplaced batches.
pub(super) fn packing(
    cluster: &Cluster,
    assignments: &[(u64, u32, u32)],
    unplaced: &[(u64, u32)],
) -> Packing {
    Packing {
        puts: assignments
            .iter()
            .map(|(gib, host, count)| Assignment {
                kind: kind(cluster, *gib, 1),
                host: HostIndex(*host),
                count: *count,
            })
            .collect(),
        left_over: unplaced
            .iter()
            .map(|(gib, count)| Batch { kind: kind(cluster, *gib, 1), count: *count })
            .collect(),
    }
}
