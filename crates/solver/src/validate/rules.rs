//! Can the rules be obeyed at all?

use super::names::HostStates;
use crate::base::Interner;
use crate::base::problem::{Place, Problem};
use crate::base::words::{are, counted};
use crate::cluster::sizing::{counts, host_room, restart_demand, vm_demand};
use crate::cluster::{Cluster, Dimension, failure_units};
use crate::model::{FailureUnit, HostGroup, HostState, Plan, VmGroup};
use crate::settings::PolicyInForce;
use crate::settings::choices::Choice;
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
            1016,
            Place::Field("policy.tolerate"),
            format!(
                "{what} {} to fail, but only {} {} in service: nothing would be left.",
                are(number),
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
            problems.push(Problem::warning(
                1017,
                Place::Vm(at, "vms[].memoryMib"),
                format!(
                    "“{}” needs {} and {}{}, more than any host offers (at most {}{}).",
                    shown(&group.name),
                    Memory::from_kib(demand[Dimension::Memory] as u64).exact(),
                    Dimension::Vcpus.show(demand[Dimension::Vcpus]),
                    gpus(group.gpu_parts),
                    largest.exact(),
                    gpus(most_gpus),
                ),
                "Make the VM smaller, or add a larger host.",
            ));
        }
    }
}

pub(super) fn check_e1018_affinity_spread(
    plan: &Plan,
    states: &HostStates,
    policy: &PolicyInForce,
    problems: &mut Vec<Problem>,
) {
    // Where it runs, as far as that counts: a host that is there and in service.
    let home = |name: &'_ str| match states.get(name) {
        Some(HostState::InService) => name.to_owned(),
        _ => String::new(),
    };
    let mut groups: Interner<String> = Interner::default();
    let mut homes: Vec<(usize, Interner<String>)> = Vec::new();
    for (at, group) in plan.vms.iter().enumerate() {
        let Some(name) = group.together_by(FailureUnit::Host) else {
            continue;
        };
        if counts(policy, group) {
            let (number, is_new) = groups.insert_full(name.to_owned());
            if is_new {
                homes.push((at, Interner::default()));
            }
            // Who has no known host is nowhere else than the others.
            let known = (0..group.count)
                .filter_map(|member| group.current_host(member))
                .map(home)
                .filter(|host| !host.is_empty());
            for host in known {
                homes[number].1.insert_full(host);
            }
        }
    }
    for (name, (at, hosts)) in groups.iter().zip(homes) {
        let hosts = hosts;
        if hosts.len() > 1 {
            problems.push(Problem::warning(
                1018,
                Place::Vm(at, "vms[].affinity"),
                format!(
                    "The affinity group “{}” must share a host, but is spread over {}; as it runs now its VMs count one by one.",
                    shown(name),
                    count(hosts.len() as u64)
                ),
                "Move the group together, as the planned placement does, or remove the rule.",
            ));
        }
    }
}

pub(super) fn check_e1019_affinity_contradiction(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut pairs: Interner<(String, String)> = Interner::default();
    let mut members: Vec<(usize, u64)> = Vec::new();
    for (at, group) in plan.vms.iter().enumerate() {
        // In one site, but on different hosts, is no contradiction.
        if let (Some(together), Some(apart)) = (&group.affinity, &group.anti_affinity)
            && group.anti_affinity_by >= group.affinity_by
        {
            let (number, is_new) = pairs.insert_full((together.clone(), apart.clone()));
            if is_new {
                members.push((at, 0));
            }
            members[number].1 += u64::from(group.count);
        }
    }
    for ((together, apart), (at, members)) in pairs.iter().zip(members) {
        if members > 1 {
            problems.push(Problem::error(
                1019,
                Place::Vm(at, "vms[].affinity"),
                format!(
                    "{} VMs must share {} (“{}”) and must not (“{}”).",
                    count(members),
                    plan.vms[at].affinity_by.word().phrase,
                    shown(together),
                    shown(apart)
                ),
                "Remove one of the two rules.",
            ));
        }
    }
}

/// A rule about VMs of one group, and the place that it is about.
struct GroupRule<'a> {
    name: &'a str,
    by: FailureUnit,
    /// “must share”, “must not share”.
    must: &'static str,
    field: &'static str,
}

/// The rules of a VM about others of its groups.
fn group_rules(vm: &VmGroup) -> impl Iterator<Item = GroupRule<'_>> {
    let apart = vm.anti_affinity.as_deref().map(|name| GroupRule {
        name,
        by: vm.anti_affinity_by,
        must: "must not share",
        field: "vms[].antiAffinityBy",
    });
    let together = vm.affinity.as_deref().map(|name| GroupRule {
        name,
        by: vm.affinity_by,
        must: "must share",
        field: "vms[].affinityBy",
    });
    apart.into_iter().chain(together)
}

/// VMs of one group say different things about what they must share, or must not.
pub(super) fn check_e1049_one_place(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut groups: Interner<(&str, &str)> = Interner::default();
    let mut first: Vec<(&VmGroup, FailureUnit)> = Vec::new();
    for (at, vm) in plan.vms.iter().enumerate() {
        for rule in group_rules(vm) {
            let (number, is_new) = groups.insert_full((rule.must, rule.name));
            if is_new {
                first.push((vm, rule.by));
            }
            let (other, by) = first[number];
            if by != rule.by {
                problems.push(Problem::error(
                    1049,
                    Place::Vm(at, rule.field),
                    format!(
                        "“{}” says that VMs of the group “{}” {} {}, but “{}” says {}.",
                        shown(&vm.name),
                        shown(rule.name),
                        rule.must,
                        rule.by.word().phrase,
                        shown(&other.name),
                        by.word().phrase,
                    ),
                    "Choose the same for all VMs of the group.",
                ));
            }
        }
    }
}

/// A rule is about sites, or fault domains, and no host names one.
pub(super) fn check_e1050_no_place(plan: &Plan, problems: &mut Vec<Problem>) {
    for (at, vm) in plan.vms.iter().enumerate() {
        for rule in group_rules(vm) {
            let has_place = |host: &HostGroup| host.fails_with(rule.by).is_some();
            if rule.by != FailureUnit::Host && !plan.hosts.iter().any(has_place) {
                let place = rule.by.word().phrase;
                problems.push(Problem::warning(
                    1050,
                    Place::Vm(at, rule.field),
                    format!(
                        "VMs of the group “{}” {} {place}, but no host names one; each host counts as {place} of its own.",
                        shown(rule.name),
                        rule.must,
                    ),
                    "Enter where each host stands, or let the rule be about hosts.",
                ));
            }
        }
    }
}

pub(super) fn check_e1025_bound_without_host(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let mut seen = None;
    for vm in &cluster.vms {
        let lost = vm.unit.is_some() && vm.home.is_none() && plan.vms[vm.group].host_bound;
        if lost && seen != Some(vm.group) {
            seen = Some(vm.group);
            problems.push(Problem::warning(
                1025,
                Place::Vm(vm.group, "vms[].hostBound"),
                format!(
                    "“{}” is bound to its host, but the plan names none that it has; it may be placed on any.",
                    shown(&plan.vms[vm.group].name)
                ),
                "Enter the host that it runs on.",
            ));
        }
    }
}

pub(super) fn check_e1026_no_fault_domain(
    policy: &PolicyInForce,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let by_domain = policy.failure_unit.value != FailureUnit::Host;
    let what = match policy.failure_unit.value {
        FailureUnit::Site => "Sites",
        _ => "Fault domains",
    };
    if by_domain && cluster.failure_units.iter().all(|unit| unit.name.is_none()) {
        problems.push(Problem::warning(
            1026,
            Place::Field("policy.failureUnit"),
            format!("{what} are to fail, but no host names one; every host fails alone."),
            "Enter each host's rack, chassis or site, or let single hosts fail.",
        ));
    }
}
