//! Checks the size of each host and VM against the platform's limits.
//!
//! A plan counts cores, and a platform counts logical processors, of which a core has one or two. Only sizes that
//! exceed the limit in both cases are reported.

use super::limits::hosts_left;
use super::repeats::Repeats;
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::cluster::Cluster;
use crate::cluster::sizing::{counts, most_vcpus};
use crate::model::platform::Fact;
use crate::model::{HostGroup, HostState, Plan, VmMemory};
use crate::settings::PolicyInForce;
use crate::units::{Memory, count, shown};

/// Hosts with too many cores (E2007) or too much memory (E2008).
pub(super) fn check_e2007_hosts(plan: &Plan, problems: &mut Vec<Problem>) {
    const ACTION: &str = "Upgrade the platform, or use smaller hosts.";
    let sizes = plan.platform.sizes();
    let hosts = || plan.hosts.iter().enumerate();
    let cores =
        hosts().map(|(at, host)| (Place::Host(at, "hosts[].cores"), &host.name, host.cores));
    let (found, limit) = beyond(
        plan,
        cores,
        sizes.logical_processors,
        number,
        "logical processors per host",
    );
    found.report(problems, |place, hosts| {
        let cause = format!("{limit} This is exceeded by {hosts}.");
        Problem::warning(code::HOST_CORE_LIMIT, place, cause, ACTION)
    });
    let memory = hosts().map(|(at, host)| {
        (
            Place::Host(at, "hosts[].memoryMib"),
            &host.name,
            host.memory,
        )
    });
    let (found, limit) = beyond(
        plan,
        memory,
        sizes.host_memory,
        amount,
        "of memory per host",
    );
    found.report(problems, |place, hosts| {
        let cause = format!("{limit} This is exceeded by {hosts}.");
        Problem::warning(code::HOST_MEMORY_LIMIT, place, cause, ACTION)
    });
}

/// VMs with too many vCPUs (E2009) or too much memory (E2010).
pub(super) fn check_e2009_vms(plan: &Plan, problems: &mut Vec<Problem>) {
    const ACTION: &str =
        "Shrinking a VM usually needs a restart. Make the VM smaller, or upgrade the platform.";
    let sizes = plan.platform.sizes();
    let vms = || plan.vms.iter().enumerate();
    let vcpus = vms().map(|(at, vm)| (Place::Vm(at, "vms[].vcpus"), &vm.name, vm.vcpus));
    let (found, limit) = beyond(plan, vcpus, sizes.vcpus_per_vm, number, "vCPUs per VM");
    found.report(problems, |place, vms| {
        let cause = format!("{limit} This is exceeded by {vms}.");
        Problem::warning(code::VM_VCPU_LIMIT, place, cause, ACTION)
    });
    let memory = vms().map(|(at, vm)| {
        let (VmMemory::Static(maximum) | VmMemory::Dynamic { maximum, .. }) = vm.memory;
        (Place::Vm(at, "vms[].memoryMib"), &vm.name, maximum)
    });
    let (found, limit) = beyond(
        plan,
        memory,
        sizes.memory_per_vm,
        amount,
        "of memory per VM",
    );
    found.report(problems, |place, vms| {
        let cause = format!("{limit} This is exceeded by {vms}.");
        Problem::warning(code::VM_MEMORY_LIMIT, place, cause, ACTION)
    });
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
    let mut wide = Repeats::default();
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
        wide.add(Place::Vm(at, "vms[].vcpus"), || {
            format!(
                "“{}” ({} vCPUs, {} on “{}”)",
                shown(&vm.name),
                number(vm.vcpus),
                counted(host.cores.into(), "core", "cores"),
                shown(&host.name),
            )
        });
    }
    let effect = if must_have {
        "starts there only with simultaneous multithreading"
    } else {
        "runs slowly there"
    };
    wide.report(problems, |place, vms| {
        Problem::warning(
            code::VCPUS_EXCEED_CORES,
            place,
            format!("A VM with more vCPUs than a host has cores {effect}. This affects {vms}."),
            "Shrinking a VM usually needs a restart. Give the VM fewer vCPUs, or check that the host has enough logical processors.",
        )
    });
}

/// More vCPUs on a host than the platform supports, now or after the tolerated failures (E2011). If the plan
/// specifies no threads, each core is assumed to have two.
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
    let warning = |place, cause| {
        Problem::warning(
            code::HOST_VCPU_LIMIT,
            place,
            cause,
            "Shrinking a VM usually needs a restart. Give VMs fewer vCPUs, or add hosts.",
        )
    };
    let mut crowded = Repeats::default();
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
            crowded.add(Place::Host(group, "hosts[].cores"), || {
                let host = cluster.host_name(index);
                format!(
                    "“{}” ({} vCPUs, limit {})",
                    shown(&host),
                    count(vcpus),
                    number(most)
                )
            });
        }
    }
    crowded.report(problems, |place, hosts| {
        warning(
            place,
            format!("More vCPUs than {name} supports run on {hosts}."),
        )
    });
    if let Some(most) = cluster.exceeded_vcpus(cluster.failures) {
        let left = hosts_left(cluster);
        problems.push(warning(
            Place::Field("vms"),
            format!(
                "The tolerated failures leave {} for {} vCPUs, but {name} supports at most {} on the largest host.",
                counted(left, "host", "hosts"),
                count(all),
                number(most)
            ),
        ));
    }
}

/// The items that exceed a limit of the platform, and a sentence that states the limit.
fn beyond<'a, T: PartialOrd + Copy>(
    plan: &Plan,
    items: impl Iterator<Item = (Place, &'a String, T)>,
    fact: Fact<Option<T>>,
    word: fn(T) -> String,
    unit: &str,
) -> (Repeats, String) {
    let mut found = Repeats::default();
    let Some(limit) = fact.value else {
        return (found, String::new());
    };
    for (place, name, value) in items.filter(|item| item.2 > limit) {
        found.add(place, || format!("“{}” ({})", shown(name), word(value)));
    }
    let verified = if fact.verified { "" } else { " (not verified)" };
    let name = plan.platform_facts().name;
    (
        found,
        format!("{name} supports at most {} {unit}{verified}.", word(limit)),
    )
}

fn number(number: u32) -> String {
    count(u64::from(number))
}

fn amount(memory: Memory) -> String {
    memory.to_string()
}
