//! Checks that the failure target is possible and that every VM has a host on which it can run.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::{are, counted};
use headroom_model::model::{FailureUnit, HostState, Plan};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{Memory, count, excerpt};

use super::repeats::Repeats;
use crate::cluster::sizing::{is_counted, memory_breakdown, restart_demand, vm_demand};
use crate::cluster::{Cluster, Dimension, failure_units};

pub(super) fn check_e1016_tolerate(
    plan: &Plan,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    let units = failure_units(plan, policy).len() as u64;
    let tolerate = policy.tolerate.value;
    if u64::from(tolerate) >= units && tolerate > 0 && units > 0 {
        let failures = u64::from(tolerate);
        let target = match policy.failure_unit.value {
            FailureUnit::Host => counted(failures, "host", "hosts"),
            FailureUnit::FaultDomain => counted(failures, "fault domain", "fault domains"),
            FailureUnit::Site => counted(failures, "site", "sites"),
        };
        problems.push(Problem::warning(
            code::TARGET_LEAVES_NO_HOST,
            Place::Field("policy.tolerate"),
            format!(
                "The target is to tolerate the failure of {target}, but only {} {} in service.",
                count(units),
                are(units)
            ),
            "Tolerate fewer failures, or add hosts.",
        ));
    }
}

pub(super) fn check_e1017_larger_than_every_host(
    plan: &Plan,
    policy: &EffectivePolicy,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let largest = plan
        .hosts
        .iter()
        .filter(|group| group.state == HostState::InService && group.count > 0)
        .map(|group| memory_breakdown(plan, policy, group).usable)
        .max()
        .unwrap_or_default();
    let needs_gpus = plan.vms.iter().any(|group| group.gpu_parts > 0);
    let max_gpu_parts = plan.hosts.iter().filter_map(|group| group.gpu_parts).max();
    let max_gpu_parts = max_gpu_parts.unwrap_or_default();
    let gpu_suffix = |parts: u32| {
        if needs_gpus {
            format!(" and {}", Dimension::GpuParts.show(parts.into()))
        } else {
            String::new()
        }
    };
    let mut too_large = Repeats::default();
    for (index, group) in plan.vms.iter().enumerate() {
        if !is_counted(policy, group) || group.count == 0 {
            continue;
        }
        let demand = if group.restarts() {
            restart_demand(plan, policy, group)
        } else {
            vm_demand(plan, policy, group)
        };
        if !cluster.hosts.iter().any(|host| demand.fits(&host.capacity)) {
            too_large.add(Place::Vm(index, "vms[].memoryMib"), || {
                format!(
                    "“{}” ({}, {}{})",
                    excerpt(&group.name),
                    Memory::from_kib(demand[Dimension::Memory] as u64).exact(),
                    Dimension::Vcpus.show(demand[Dimension::Vcpus]),
                    gpu_suffix(group.gpu_parts),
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
                gpu_suffix(max_gpu_parts),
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
    let mut last_reported_group = None;
    let mut unplaced = Repeats::default();
    for vm in &cluster.vms {
        let is_bound_without_host =
            vm.unit.is_some() && vm.home.is_none() && plan.vms[vm.group].host_bound;
        if is_bound_without_host && last_reported_group != Some(vm.group) {
            last_reported_group = Some(vm.group);
            let name = || format!("“{}”", excerpt(&plan.vms[vm.group].name));
            unplaced.add(Place::Vm(vm.group, "vms[].hostBound"), name);
        }
    }
    unplaced.report(problems, |place, vms| {
        Problem::warning(
            code::BOUND_VM_WITHOUT_HOST,
            place,
            format!(
                "A host-bound VM without a known host may be placed on any host. This affects \
                 {vms}."
            ),
            "Enter the current host.",
        )
    });
}

pub(super) fn check_e1026_no_fault_domain(
    policy: &EffectivePolicy,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let by_domain = policy.failure_unit.value != FailureUnit::Host;
    let unit_name = match policy.failure_unit.value {
        FailureUnit::Site => "site",
        _ => "fault domain",
    };
    let unlocated = cluster.failure_units.iter().filter(|unit| unit.name.is_none());
    let hosts: Vec<_> = unlocated.flat_map(|unit| &unit.hosts).collect();
    if by_domain && (!hosts.is_empty() || cluster.failure_units.is_empty()) {
        let cause = if hosts.len() == cluster.failure_units.len() {
            format!(
                "No host has a {unit_name}, so Headroom checks failures of single hosts instead."
            )
        } else {
            let names = hosts.iter().map(|host| excerpt(&cluster.host_name(**host)));
            format!(
                "No {unit_name} is specified for {}.",
                headroom_model::base::words::list(names, 4)
            )
        };
        problems.push(Problem::warning(
            code::NO_FAULT_DOMAINS,
            Place::Field("policy.failureUnit"),
            cause,
            "Enter each host's rack, chassis or site, or choose host failures.",
        ));
    }
}
