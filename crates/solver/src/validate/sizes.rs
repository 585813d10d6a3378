//! Is a single host or VM larger than the platform supports?
//!
//! A plan counts cores and a platform logical processors, of which each core has one or two:
//! only what is too much in any case is told.

use super::limits::hosts_left;
use crate::base::problem::{Place, Problem};
use crate::base::words::{are, counted};
use crate::cluster::Cluster;
use crate::cluster::sizing::{counts, most_vcpus};
use crate::model::platform::Fact;
use crate::model::{HostGroup, HostState, Plan, VmMemory};
use crate::settings::PolicyInForce;
use crate::units::{Memory, count, shown};

/// Hosts with too many cores (E2007) or too much memory (E2008).
pub(super) fn check_e2007_hosts(plan: &Plan, problems: &mut Vec<Problem>) {
    const ACTION: &str = "Choose a newer platform, or smaller hosts.";
    let sizes = plan.platform.sizes();
    for (at, host) in plan.hosts.iter().enumerate() {
        let mut tell = |code, field, what| {
            let cause = format!("“{}” has {what}.", shown(&host.name));
            problems.push(Problem::warning(
                code,
                Place::Host(at, field),
                cause,
                ACTION,
            ));
        };
        if let Some(most) = beyond(plan, host.cores, sizes.logical_processors, number) {
            let cores = number(host.cores);
            tell(
                2007,
                "hosts[].cores",
                format!("{cores} cores; {most} logical processors"),
            );
        }
        if let Some(most) = beyond(plan, host.memory, sizes.host_memory, amount) {
            tell(
                2008,
                "hosts[].memoryMib",
                format!("{}; {most} of a host", host.memory),
            );
        }
    }
}

/// VMs with too many vCPUs (E2009) or too much memory (E2010).
pub(super) fn check_e2009_vms(plan: &Plan, problems: &mut Vec<Problem>) {
    const ACTION: &str = "Make the VM smaller, or choose a newer platform.";
    let sizes = plan.platform.sizes();
    for (at, vm) in plan.vms.iter().enumerate() {
        let mut tell = |code, field, what| {
            let cause = format!("“{}” has {what}.", shown(&vm.name));
            problems.push(Problem::warning(code, Place::Vm(at, field), cause, ACTION));
        };
        let memory = match vm.memory {
            VmMemory::Static(memory) => memory,
            VmMemory::Dynamic { maximum, .. } => maximum,
        };
        if let Some(most) = beyond(plan, vm.vcpus, sizes.vcpus_per_vm, number) {
            tell(
                2009,
                "vms[].vcpus",
                format!("{} vCPUs; {most}", number(vm.vcpus)),
            );
        }
        if let Some(most) = beyond(plan, memory, sizes.memory_per_vm, amount) {
            tell(2010, "vms[].memoryMib", format!("{memory}; {most} of a VM"));
        }
    }
}

/// VMs that start on some host only if each of its cores has two logical processors, or are slow there because even
/// these are too few.
pub(super) fn check_e2013_processors(
    plan: &Plan,
    policy: &PolicyInForce,
    problems: &mut Vec<Problem>,
) {
    let must_have = plan.platform_facts().vcpus_need_processors.value;
    let processors = plan.hosts.iter();
    let processors = processors.map(|host| host.threads.unwrap_or(host.cores));
    let fewest = processors.min().unwrap_or(0);
    let vms = plan.vms.iter().enumerate();
    for (at, vm) in vms.filter(|(_, vm)| vm.vcpus > fewest) {
        let is_owner = |host: &&HostGroup| {
            let mut owners = vm.possible_owners.iter();
            vm.possible_owners.is_empty() || owners.any(|name| host.member(name).is_some())
        };
        let in_service = |host: &&HostGroup| host.count > 0 && host.state == HostState::InService;
        let hosts = plan.hosts.iter().filter(in_service).filter(is_owner);
        let hosts = hosts.filter(|host| vm.vcpus <= most_vcpus(plan, host));
        let processors = |host: &&HostGroup| host.threads.unwrap_or(host.cores);
        let smallest = hosts.min_by_key(processors);
        let enough = |host: &HostGroup| match (host.threads, must_have) {
            (None, false) => host.cores.saturating_mul(2),
            (threads, _) => threads.unwrap_or(host.cores),
        };
        let is_asked = vm.count > 0 && !vm.host_bound && counts(policy, vm);
        let Some(host) = smallest.filter(|host| is_asked && vm.vcpus > enough(host)) else {
            continue;
        };
        let cause = format!(
            "“{}” has {} vCPUs, and “{}” has {}: {}.",
            shown(&vm.name),
            number(vm.vcpus),
            shown(&host.name),
            counted(host.cores.into(), "core", "cores"),
            if must_have {
                "it starts there only with simultaneous multithreading"
            } else {
                "it starts there, but is slow"
            }
        );
        let action =
            "Give the VM fewer vCPUs, or see to it that the host has enough logical processors.";
        problems.push(Problem::warning(
            2013,
            Place::Vm(at, "vms[].vcpus"),
            cause,
            action,
        ));
    }
}

/// More virtual CPUs on a host than the platform lets run there, now or after the failures to
/// tolerate (E2011). Where a plan names no threads, a core may have two.
pub(super) fn check_e2011_running_vcpus(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let fact = plan.platform.sizes().running_vcpus;
    let Some(limit) = fact.value else {
        return;
    };
    let name = plan.platform_facts().name;
    let most_on = |host: &HostGroup| limit.on(host.threads.unwrap_or(host.cores.saturating_mul(2)));
    let mut tell = |place, cause| {
        const ACTION: &str = "Give VMs fewer vCPUs, or add hosts.";
        problems.push(Problem::warning(2011, place, cause, ACTION));
    };
    let mut running = vec![0u64; cluster.hosts.len()];
    let mut all = 0u64;
    for vm in cluster.vms.iter().filter(|vm| vm.unit.is_some()) {
        let vcpus = u64::from(plan.vms[vm.group].vcpus);
        all = all.saturating_add(vcpus);
        if let Some(home) = vm.home {
            running[home] += vcpus;
        }
    }
    for (vcpus, index) in running.into_iter().zip(cluster.host_indices()) {
        let group = cluster.host(index).group;
        let most = most_on(&plan.hosts[group]);
        if vcpus > u64::from(most) {
            tell(
                Place::Host(group, "hosts[].cores"),
                format!(
                    "{} runs {} vCPUs; {name} supports {} there.",
                    cluster.host_name(index),
                    count(vcpus),
                    number(most)
                ),
            );
        }
    }
    let most = plan.hosts.iter().map(most_on).max().unwrap_or(0);
    let left = hosts_left(cluster);
    if left > 0 && all > left.saturating_mul(u64::from(most)) {
        tell(
            Place::Field("vms"),
            format!(
                "After the failures to tolerate {} {} left for {} vCPUs; {name} supports {} on a host.",
                counted(left, "host", "hosts"),
                are(left),
                count(all),
                number(most)
            ),
        );
    }
}

/// What the platform supports at most, if something exceeds it.
fn beyond<T: PartialOrd>(
    plan: &Plan,
    found: T,
    fact: Fact<Option<T>>,
    word: fn(T) -> String,
) -> Option<String> {
    let most = fact.value.filter(|most| found > *most)?;
    let verified = if fact.verified { "" } else { " (not verified)" };
    let name = plan.platform_facts().name;
    Some(format!("{name} supports {}{verified}", word(most)))
}

fn number(number: u32) -> String {
    count(u64::from(number))
}

fn amount(memory: Memory) -> String {
    memory.to_string()
}
