//! The VM sizes in which headroom is counted.

use headroom_model::base::Interner;
use headroom_model::model::bounds::{MAX_CPUS, MAX_VM_MEMORY};
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;

use crate::cluster::sizing::{is_counted, restart_memory};

/// The VM size in which headroom is counted. It defaults to the most frequent size in the plan.
pub fn probe_vm(plan: &Plan, policy: &EffectivePolicy) -> ProbeVm {
    let default_size = ProbeVm { memory: Memory::from_gib(8), vcpus: 2 };
    plan.probe.or_else(|| most_frequent_size(plan, policy, None)).unwrap_or(default_size)
}

/// The second VM size, for headroom in a mix of two sizes. It defaults to the most frequent size
/// other than the first, or else to twice the first.
pub fn second_probe_vm(plan: &Plan, policy: &EffectivePolicy) -> ProbeVm {
    let first = probe_vm(plan, policy);
    let doubled = ProbeVm {
        memory: Memory::from_kib(first.memory.kib().saturating_mul(2)).min(MAX_VM_MEMORY),
        vcpus: first.vcpus.saturating_mul(2).min(MAX_CPUS),
    };
    plan.second_probe.or_else(|| most_frequent_size(plan, policy, Some(first))).unwrap_or(doubled)
}

/// The most frequent size among the counted VMs, other than `excluded`. Ties go to the largest.
fn most_frequent_size(
    plan: &Plan,
    policy: &EffectivePolicy,
    excluded: Option<ProbeVm>,
) -> Option<ProbeVm> {
    let mut sizes: Interner<(Memory, u32)> = Interner::default();
    let mut frequency: Vec<u64> = Vec::new();
    for vm in plan.vms.iter().filter(|vm| is_counted(policy, vm)) {
        let (index, is_new) = sizes.insert_full((restart_memory(policy, vm), vm.vcpus));
        if is_new {
            frequency.push(0);
        }
        frequency[index] += u64::from(vm.count);
    }
    let histogram = frequency.iter().zip(&sizes);
    let candidates = histogram.filter(|(_, size)| {
        excluded.is_none_or(|excluded| **size != (excluded.memory, excluded.vcpus))
    });
    let (_, (memory, vcpus)) = candidates.max()?;
    Some(ProbeVm { memory: *memory, vcpus: *vcpus })
}
