//! The VM size in which headroom is counted.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::Memory;

use crate::cluster::sizing::{is_counted, restart_memory};

/// The VM size in which headroom is counted. It defaults to the typical size in the plan.
pub fn probe_vm(plan: &Plan, policy: &EffectivePolicy) -> ProbeVm {
    let default_size = ProbeVm { memory: Memory::from_gib(8), vcpus: 2 };
    plan.probe.or_else(|| typical_size(plan, policy)).unwrap_or(default_size)
}

/// The most frequent size among the counted VMs. If several are equally
/// frequent, it is the size of the median VM, or of the larger of the two middle ones.
fn typical_size(plan: &Plan, policy: &EffectivePolicy) -> Option<ProbeVm> {
    let mut groups = Vec::new();
    for vm in plan.vms.iter().filter(|vm| is_counted(policy, vm)) {
        let size = ProbeVm { memory: restart_memory(policy, vm), vcpus: vm.vcpus };
        groups.push((size, u64::from(vm.count)));
    }
    sort_by_key(&mut groups, |(size, _)| (size.memory, size.vcpus));
    let vms = |groups: &[(ProbeVm, u64)]| groups.iter().map(|(_, count)| count).sum::<u64>();
    let (middle, mut smaller) = (vms(&groups) / 2, 0);
    let (mut highest, mut most_frequent, mut median) = (0, None, None);
    for equal in groups.chunk_by(|a, b| a.0 == b.0) {
        let (size, count) = (equal[0].0, vms(equal));
        if count >= highest {
            (most_frequent, highest) = ((count > highest).then_some(size), count);
        }
        if smaller <= middle {
            median = Some(size);
        }
        smaller += count;
    }
    most_frequent.or(median)
}
