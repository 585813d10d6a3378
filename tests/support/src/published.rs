//! Placement problems with known verdicts: small ones decided by counting, and those of the corpus.

use headroom::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom::units::{CpuRatio, Memory};
use serde::Deserialize;

use crate::corpus;

#[derive(Deserialize)]
pub struct Case {
    hosts: Vec<Room>,
    vms: Vec<Vm>,
    pub failures: u32,
    pub mode: Option<String>,
    pub verdict: Option<String>,
    pub verdicts: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Deserialize)]
struct Room {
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

pub fn plan(case: &Case) -> Plan {
    let mut plan = Plan::empty("corpus", PlatformId::HyperV2022);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.policy.tolerate = Some(case.failures);
    plan.policy.vms_per_host = Some(1_000_000);
    for (at, room) in case.hosts.iter().enumerate() {
        let mut host = HostGroup::new(&format!("h{at}x"), Memory::from_mib(room.mem), room.cpu);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
    }
    for (at, vm) in case.vms.iter().enumerate() {
        let mut group = VmGroup::new(&format!("v{at}x"), Memory::from_mib(vm.mem), vm.cpu);
        group.anti_affinity = vm.anti_affinity_group.as_ref().and_then(|name| match name {
            serde_json::Value::Null => None,
            name => Some(name.to_string()),
        });
        group.possible_owners = vm
            .allowed_hosts
            .iter()
            .flatten()
            .map(|host| format!("h{host}x"))
            .collect();
        plan.vms.push(group);
    }
    plan
}

/// Equal hosts, whose verdicts are found by counting how many of the VMs fit each of them.
fn counted() -> Vec<(String, Case)> {
    let cases = [
        (4, 10, &[6; 3][..], 1, "feasible"),
        (4, 10, &[6; 4], 1, "infeasible"),
        (5, 10, &[6; 3], 2, "feasible"),
        (5, 10, &[6; 4], 2, "infeasible"),
        (4, 10, &[4; 6], 1, "feasible"),
        (4, 10, &[4; 7], 1, "infeasible"),
        // 4 + 5 and 4 + 3 + 2 fill two hosts, whichever are left.
        (3, 9, &[4, 3, 2, 4, 5], 1, "feasible"),
        (3, 9, &[5, 5, 5, 1], 1, "infeasible"),
    ];
    let case = |(hosts, room, vms, failures, verdict): (usize, u64, &[u64], u32, &str)| {
        let vm = |size: &u64| Vm {
            mem: *size,
            cpu: 1,
            anti_affinity_group: None,
            allowed_hosts: None,
        };
        let case = Case {
            hosts: (0..hosts).map(|_| Room { mem: room, cpu: 16 }).collect(),
            vms: vms.iter().map(vm).collect(),
            failures,
            mode: None,
            verdict: Some(verdict.to_owned()),
            verdicts: None,
        };
        (format!("{vms:?} on {hosts} hosts of {room}"), case)
    };
    cases.map(case).into()
}

/// Every case by name.
pub fn cases() -> Vec<(String, Case)> {
    let mut cases = counted();
    for (name, text) in corpus::files("placement") {
        cases.push((name, serde_json::from_str(&text).unwrap()));
    }
    cases
}
