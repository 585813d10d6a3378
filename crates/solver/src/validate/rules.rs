//! Checks that the failure target is possible and that every VM has a host on which it can run.

use super::repeats::Repeats;
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::base::words::{are, counted};
use crate::cluster::sizing::{counts, host_room, restart_demand, vm_demand};
use crate::cluster::{Cluster, Dimension, failure_units};
use crate::model::{FailureUnit, HostState, Plan};
use crate::settings::PolicyInForce;
use crate::units::{Memory, count, shown};

pub(super) fn check_e1016_tolerate(
    plan: &Plan,
    policy: &PolicyInForce,
    problems: &mut Vec<Problem>,
) {
    let units = failure_units(plan, policy).len() as u64;
    let tolerate = policy.tolerate.value;
    if u64::from(tolerate) >= units && tolerate > 0 && units > 0 {
        let number = u64::from(tolerate);
        let what = match policy.failure_unit.value {
            FailureUnit::Host => counted(number, "host", "hosts"),
            FailureUnit::FaultDomain => counted(number, "fault domain", "fault domains"),
            FailureUnit::Site => counted(number, "site", "sites"),
        };
        problems.push(Problem::warning(
            code::TARGET_LEAVES_NO_HOST,
            Place::Field("policy.tolerate"),
            format!(
                "The target is to tolerate the failure of {what}, but only {} {} in service.",
                count(units),
                are(units)
            ),
            "Tolerate fewer failures, or add hosts.",
        ));
    }
}

pub(super) fn check_e1017_larger_than_every_host(
    plan: &Plan,
    policy: &PolicyInForce,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let largest = plan
        .hosts
        .iter()
        .filter(|group| group.state == HostState::InService && group.count > 0)
        .map(|group| host_room(plan, policy, group).usable)
        .max()
        .unwrap_or_default();
    let needs_gpus = plan.vms.iter().any(|group| group.gpu_parts > 0);
    let most_gpus = plan.hosts.iter().filter_map(|group| group.gpu_parts).max();
    let most_gpus = most_gpus.unwrap_or_default();
    let gpus = |parts: u32| {
        if needs_gpus {
            format!(" and {}", Dimension::GpuParts.show(parts.into()))
        } else {
            String::new()
        }
    };
    let mut too_large = Repeats::default();
    for (at, group) in plan.vms.iter().enumerate() {
        if !counts(policy, group) || group.count == 0 {
            continue;
        }
        let demand = if group.restarts() {
            restart_demand(plan, policy, group)
        } else {
            vm_demand(plan, policy, group)
        };
        if !cluster.hosts.iter().any(|host| demand.fits(&host.capacity)) {
            too_large.add(Place::Vm(at, "vms[].memoryMib"), || {
                format!(
                    "“{}” ({}, {}{})",
                    shown(&group.name),
                    Memory::from_kib(demand[Dimension::Memory] as u64).exact(),
                    Dimension::Vcpus.show(demand[Dimension::Vcpus]),
                    gpus(group.gpu_parts),
                )
            });
        }
    }
    too_large.report(problems, |place, vms| {
        Problem::warning(
            code::VM_FITS_NO_HOST,
            place,
            format!(
                "No host is large enough for {vms}. A host offers at most {}{}.",
                largest.exact(),
                gpus(most_gpus),
            ),
            "Shrinking a VM usually needs a restart. Make the VM smaller, or add a larger host.",
        )
    });
}

pub(super) fn check_e1025_bound_without_host(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let mut seen = None;
    let mut unplaced = Repeats::default();
    for vm in &cluster.vms {
        let lost = vm.unit.is_some() && vm.home.is_none() && plan.vms[vm.group].host_bound;
        if lost && seen != Some(vm.group) {
            seen = Some(vm.group);
            let name = || format!("“{}”", shown(&plan.vms[vm.group].name));
            unplaced.add(Place::Vm(vm.group, "vms[].hostBound"), name);
        }
    }
    unplaced.report(problems, |place, vms| {
        Problem::warning(
            code::BOUND_VM_WITHOUT_HOST,
            place,
            format!("A host-bound VM without a known host may be placed on any host. This affects {vms}."),
            "Enter the current host.",
        )
    });
}

pub(super) fn check_e1026_no_fault_domain(
    policy: &PolicyInForce,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let by_domain = policy.failure_unit.value != FailureUnit::Host;
    let what = match policy.failure_unit.value {
        FailureUnit::Site => "site",
        _ => "fault domain",
    };
    if by_domain && cluster.failure_units.iter().all(|unit| unit.name.is_none()) {
        problems.push(Problem::warning(
            code::NO_FAULT_DOMAINS,
            Place::Field("policy.failureUnit"),
            format!("No host has a {what}, so Headroom checks failures of single hosts instead."),
            "Enter each host's rack, chassis or site, or choose host failures.",
        ));
    }
}
