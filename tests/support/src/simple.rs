//! Small plans without reserves or overhead, so that amounts count exactly as entered.

use std::time::Duration;

use crate::full::{FullAssessment, assess_fully};
use headroom_model::model::{
    HostGroup, Plan, PlatformId, Resiliency, VmGroup, VmMemory, VmOverhead,
};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, Memory, Percent};

/// A plan without overhead or reserves. `hosts` lists each host's memory in GiB, and `vms` each
/// VM's `(GiB, host index)`. They are named `h0`, `v0` and so on.
pub fn simple_plan(hosts: &[u64], vms: &[(u64, usize)]) -> Plan {
    let mut plan = Plan::empty("test", PlatformId::HyperV2022);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for (index, gib) in hosts.iter().enumerate() {
        let mut host = HostGroup::new(&format!("h{index}"), Memory::from_gib(*gib), 16);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
    }
    for (index, (gib, host)) in vms.iter().enumerate() {
        let mut vm = VmGroup::new(&format!("v{index}"), Memory::from_gib(*gib), 1);
        vm.current_hosts = vec![format!("h{host}")];
        plan.vms.push(vm);
    }
    plan
}

/// Specifies the settings that affect durations, so that expected values can be calculated by hand.
///
/// Streams saturate their links, pages are not compressed, and all memory is in use. A migration
/// takes 1.4 s to set up and 1 s to resume. The cluster does not wait for an unresponsive host, and
/// guests are never patched and never crash.
pub fn with_fixed_timings(mut plan: Plan) -> Plan {
    plan.network.stream_limit = Some(BitRate::from_gigabits(400));
    plan.network.compression_ratio = Some(Percent::HUNDRED);
    plan.network.setup = Some(Duration::from_millis(1_400));
    plan.network.resume = Some(Duration::from_secs(1));
    plan.operations.resiliency = Some(Resiliency::IsolateOnSpecialHeartbeat);
    plan.operations.guest_patches_per_year = Some(0);
    plan.operations.guest_mtbf_hours = Some(u32::MAX);
    for vm in &mut plan.vms {
        if let VmMemory::Static(memory) = vm.memory {
            vm.memory_in_use = Some(memory);
        }
    }
    plan
}

/// Assesses a plan with interactive effort. Panics if the plan has errors.
#[track_caller]
pub fn assessment(plan: &Plan) -> FullAssessment {
    let outcome = assess_fully(plan, Effort::INTERACTIVE);
    assert!(outcome.assessment.is_some(), "{:?}", outcome.problems);
    outcome.assessment.unwrap()
}
