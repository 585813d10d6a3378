//! Host capacity and VM demand. Now `cluster::sizing`.

use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::{HostGroup, Plan, VmGroup, VmMemory};
use headroom_model::settings::Setting;
use headroom_model::units::Memory;
use headroom_solver::cluster::Size;

aliases! {
    HostRoom = cluster::sizing::MemoryBreakdown;
    PolicyInForce = settings::EffectivePolicy;
}

forward! {
    fn counted_memory(policy: &PolicyInForce, vm: &VmGroup) -> Memory = cluster::sizing::restart_memory;
    fn counts(policy: &PolicyInForce, vm: &VmGroup) -> bool = cluster::sizing::is_counted;
    fn explain_host_room(plan: &Plan, policy: &PolicyInForce, host: &HostGroup)
        -> Explanation = cluster::sizing::explain_host_memory;
    fn host_capacity(plan: &Plan, policy: &PolicyInForce, host: &HostGroup)
        -> Size = cluster::sizing::host_capacity;
    fn host_reserve(plan: &Plan, host: &HostGroup) -> Setting<Memory> = settings::host::host_reserve;
    fn host_room(plan: &Plan, policy: &PolicyInForce, host: &HostGroup)
        -> HostRoom = cluster::sizing::memory_breakdown;
    fn vm_demand(plan: &Plan, policy: &PolicyInForce, vm: &VmGroup) -> Size = cluster::sizing::vm_demand;
    fn vm_overhead(plan: &Plan, policy: &PolicyInForce, vm: &VmGroup)
        -> Memory = cluster::sizing::vm_overhead;
}

/// Explains how much memory a VM needs.
#[deprecated = "use `restart_memory` and `vm_overhead` in `headroom::cluster::sizing`"]
pub fn explain_vm_demand(plan: &Plan, policy: &PolicyInForce, vm: &VmGroup) -> Explanation {
    let counted = counted_memory(policy, vm);
    let overhead = vm_overhead(plan, policy, vm);
    let origin = match vm.memory {
        VmMemory::Static(_) => "specified in the plan".to_owned(),
        VmMemory::Dynamic { .. } => format!("dynamic memory, {}", policy.dynamic_memory.origin),
    };
    Explanation {
        title: format!("Memory that {} needs", vm.name),
        result: counted.plus(overhead).to_string(),
        formula: "memory counted + hypervisor overhead".to_owned(),
        inputs: vec![
            Input::new("memory counted", counted, origin),
            Input::new("hypervisor overhead", overhead, policy.vm_overhead.origin),
        ],
        source: plan.platform_facts().vm_overhead.source.to_owned(),
    }
}
