//! The VM size in which headroom is counted.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;

use crate::cluster::sizing::{full_memory, is_counted};

/// The VM size in which headroom is counted. It defaults to the typical size in the plan.
pub fn probe_vm(plan: &Plan, policy: &EffectivePolicy) -> ProbeVm {
    let default_size = ProbeVm { memory: Memory::from_gib(8), vcpus: 2 };
    plan.probe.or_else(|| typical_size(plan, policy)).unwrap_or(default_size)
}

/// The full size of the counted VM with the median memory, or of the smaller of two middle ones.
fn typical_size(plan: &Plan, policy: &EffectivePolicy) -> Option<ProbeVm> {
    let mut groups = Vec::new();
    for vm in plan.vms.iter().filter(|vm| is_counted(policy, vm)) {
        let size = ProbeVm { memory: full_memory(policy, vm), vcpus: vm.vcpus };
        groups.push((size, u64::from(vm.count)));
    }
    sort_by_key(&mut groups, |(size, _)| (size.memory, size.vcpus));
    let (total, mut passed) = (groups.iter().map(|(_, count)| count).sum::<u64>(), 0);
    groups.into_iter().find_map(|(size, count)| {
        passed += count;
        (2 * passed >= total).then_some(size)
    })
}
