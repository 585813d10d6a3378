//! Placement problems with known verdicts, from the corpus and from a small built-in set.

use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::units::{CpuRatio, Memory};
use serde::Deserialize;

use crate::corpus;

/// A problem in the JSON format of the corpus. Memory is in MiB.
#[derive(Deserialize)]
pub struct Case {
    hosts: Vec<Host>,
    vms: Vec<Vm>,
    pub failures: u32,
    /// The recovery mode that `verdict` applies to, such as `reshuffle`.
    pub mode: Option<String>,
    pub verdict: Option<String>,
    /// The verdict for each recovery mode, if the case has several.
    pub verdicts: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Deserialize)]
struct Host {
    mem: u64,
    cpu: u32,
}

#[derive(Deserialize)]
struct Vm {
    mem: u64,
    cpu: u32,
    anti_affinity_group: Option<serde_json::Value>,
    allowed_hosts: Option<Vec<usize>>,
}

/// Converts a case to a plan without overhead, reserves or CPU overcommit.
pub fn plan(case: &Case) -> Plan {
    let mut plan = Plan::empty("corpus", PlatformId::HyperV2022);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.policy.tolerate = Some(case.failures);
    plan.policy.vms_per_host = Some(1_000_000);
    for (index, capacity) in case.hosts.iter().enumerate() {
        let mut host =
            HostGroup::new(&format!("h{index}x"), Memory::from_mib(capacity.mem), capacity.cpu);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
    }
    for (index, vm) in case.vms.iter().enumerate() {
        let mut group = VmGroup::new(&format!("v{index}x"), Memory::from_mib(vm.mem), vm.cpu);
        group.anti_affinity = vm.anti_affinity_group.as_ref().and_then(|name| match name {
            serde_json::Value::Null => None,
            name => Some(name.to_string()),
        });
        group.possible_owners =
            vm.allowed_hosts.iter().flatten().map(|host| format!("h{host}x")).collect();
        plan.vms.push(group);
    }
    plan
}

/// Cases with identical hosts, whose verdicts follow from counting how many VMs fit on a host.
fn builtin_cases() -> Vec<(String, Case)> {
    // (host count, host memory, VM sizes, failures, verdict)
    let cases = [
        (4, 10, &[6; 3][..], 1, "feasible"),
        (4, 10, &[6; 4], 1, "infeasible"),
        (5, 10, &[6; 3], 2, "feasible"),
        (5, 10, &[6; 4], 2, "infeasible"),
        (4, 10, &[4; 6], 1, "feasible"),
        (4, 10, &[4; 7], 1, "infeasible"),
        // 4 + 5 and 4 + 3 + 2 exactly fill any two surviving hosts.
        (3, 9, &[4, 3, 2, 4, 5], 1, "feasible"),
        (3, 9, &[5, 5, 5, 1], 1, "infeasible"),
    ];
    let case = |(hosts, host_mib, vms, failures, verdict): (usize, u64, &[u64], u32, &str)| {
        let vm =
            |size: &u64| Vm { mem: *size, cpu: 1, anti_affinity_group: None, allowed_hosts: None };
        let case = Case {
            hosts: (0..hosts).map(|_| Host { mem: host_mib, cpu: 16 }).collect(),
            vms: vms.iter().map(vm).collect(),
            failures,
            mode: None,
            verdict: Some(verdict.to_owned()),
            verdicts: None,
        };
        (format!("{vms:?} on {hosts} hosts of {host_mib}"), case)
    };
    cases.map(case).into()
}

/// Every case by name.
#[track_caller]
pub fn cases() -> Vec<(String, Case)> {
    let mut cases = builtin_cases();
    for (name, text) in corpus::files("placement") {
        cases.push((name, serde_json::from_str(&text).unwrap()));
    }
    cases
}
