//! Checks a plan against the limits of its platform, its network and its maintenance time.
//!
//! Each check is named after its code in `docs/reference/problems.md`, and only warns. A `Fact` is a vendor's
//! value with its source, and a value of `None` means that no limit is known. `other_kinds` has the
//! host limits for SAN and two-zone clusters, on platforms where they differ.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::sort_by;
use headroom_model::base::words::{counted, list};
use headroom_model::model::platform::Fact;
use headroom_model::model::{
    FailureUnit, Plan, PlatformId, QuorumRule, StorageKind, VmGroup, Witness, WitnessPlace,
};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ports::GuestPorts;
use headroom_model::units::{Memory, count, excerpt};

use super::repeats::Repeats;
use crate::cluster::sizing::is_counted;
use crate::cluster::{Cluster, HostIndex};
use crate::survival::quorum::unit_sizes;

/// For a year of 365 days.
const MINUTES_PER_YEAR: u64 = 525_600;

/// VMs whose memory in use or working set exceeds their memory. Reports one warning per field, at
/// the first such VM.
pub(super) fn check_e1038_usage_exceeds_memory(plan: &Plan, problems: &mut Vec<Problem>) {
    const MAX_NAMED: usize = 4;
    let mut check = |field, subject: &str, value: fn(&VmGroup) -> Option<Memory>| {
        let groups = plan.vms.iter().enumerate();
        let exceeding = groups.filter_map(|(index, group)| {
            let assigned = group.memory.assigned();
            let entered = value(group).filter(|entered| *entered > assigned)?;
            let excess = Memory::from_kib(entered.kib() - assigned.kib());
            let name = excerpt(&group.name);
            Some((index, format!("“{name}” ({entered}, {excess} too much)")))
        });
        let (indices, vms): (Vec<usize>, Vec<String>) = exceeding.unzip();
        if let Some(first) = indices.first() {
            problems.push(Problem::warning(
                code::USAGE_EXCEEDS_MEMORY,
                Place::Vm(*first, field),
                format!(
                    "{subject} exceeds the VM's memory, and is capped at it, for {}.",
                    list(vms, MAX_NAMED)
                ),
                "Enter at most the memory of the VM.",
            ));
        }
    };
    check("vms[].memoryInUseMib", "Memory in use", |vm| vm.memory_in_use);
    check("vms[].workload.workingSetMib", "The working set", |vm| vm.workload.working_set);
}

/// Patching that takes more than a year per year.
pub(super) fn check_e1035_patches(plan: &Plan, problems: &mut Vec<Problem>) {
    let operations = &plan.operations;
    let patches = u64::from(operations.patches_per_year.unwrap_or(0));
    let minutes = patches.saturating_mul(u64::from(operations.patch_minutes.unwrap_or(0)));
    if minutes > MINUTES_PER_YEAR {
        problems.push(Problem::warning(
            code::PATCHING_TOO_LONG,
            Place::Field("operations.patchesPerYear"),
            format!(
                "Patching takes {} minutes per host each year, but a year has only {} minutes.",
                count(minutes),
                count(MINUTES_PER_YEAR)
            ),
            "Enter fewer patches, or less time for each.",
        ));
    }
}

/// More hosts or VMs than the platform supports in one cluster.
pub(super) fn check_e2001_platform_limits(
    plan: &Plan,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    let facts = plan.platform_facts();
    let counted_groups = plan.vms.iter().filter(|group| is_counted(policy, group));
    let vm_count: u64 = counted_groups.map(|group| u64::from(group.count)).sum();
    let hosts = (plan.host_count(), host_limit(plan, policy));
    // Each entry is (problem code, plan field, noun for the message, (count, limit)).
    let limits = [
        (code::CLUSTER_HOST_LIMIT, "hosts", "hosts", hosts),
        (code::CLUSTER_VM_LIMIT, "vms", "VMs", (vm_count, facts.vms_per_cluster)),
    ];
    for (code, field, noun, (actual, fact)) in limits {
        let Some(limit) = fact.value.filter(|limit| actual > u64::from(*limit)) else {
            continue;
        };
        let verified = if fact.verified { "" } else { " (not verified)" };
        let cluster_types = facts.other_kinds.filter(|_| code == code::CLUSTER_HOST_LIMIT);
        let is_storage_limit = code == code::CLUSTER_HOST_LIMIT && limiting_storage(plan).is_some();
        let (limit_text, action) = match cluster_types {
            Some(cluster_types) => (
                format!(
                    "{} with Storage Spaces Direct, {} across two zones, or {} with a SAN",
                    count(facts.hosts_per_cluster.value.unwrap_or_default().into()),
                    count(cluster_types.two_zones.into()),
                    count(cluster_types.on_san.into()),
                ),
                "Split the cluster. If the VMs are on a SAN, choose dynamic quorum without a storage pool.",
            ),
            None if is_storage_limit => (count(limit.into()), "Split the cluster."),
            None => (
                format!("{}{verified}", count(limit.into())),
                "Split the cluster, or upgrade the platform.",
            ),
        };
        let name = if is_storage_limit { host_limit_name(plan) } else { facts.name.to_owned() };
        problems.push(Problem::warning(
            code,
            Place::Field(field),
            format!(
                "The plan has {} {noun}, but {name} supports at most {limit_text}.",
                count(actual),
            ),
            action,
        ));
    }
}

/// The supported number of hosts, or `None` if no limit is known or the plan already exceeds it.
pub fn max_hosts(plan: &Plan) -> Option<u32> {
    let limit = supported_hosts(plan).value;
    limit.filter(|limit| plan.host_count() <= u64::from(*limit))
}

/// The number of hosts that the plan's platform and storage support.
pub fn supported_hosts(plan: &Plan) -> Fact<Option<u32>> {
    host_limit(plan, &EffectivePolicy::from_plan(plan))
}

/// The host limit for the plan's type of cluster. A quorum rule without a storage pool implies a
/// SAN, and two fault domains that fail as a whole count as two zones.
fn host_limit(plan: &Plan, policy: &EffectivePolicy) -> Fact<Option<u32>> {
    let platform_limit = plan.platform_facts().hosts_per_cluster;
    let storage_limits = plan.storage_kinds().filter_map(storage_host_limit);
    let limits = [platform_limit].into_iter().chain(storage_limits);
    // If neither has a limit, keep the platform's source.
    let fact = limits.min_by_key(|fact| fact.value.unwrap_or(u32::MAX)).unwrap_or(platform_limit);
    let Some(cluster_types) = plan.platform_facts().other_kinds else {
        return fact;
    };
    if policy.quorum.value != QuorumRule::DynamicWithPool {
        return fact.with(Some(cluster_types.on_san));
    }
    let mut zones: Vec<Option<&str>> = plan
        .hosts
        .iter()
        .filter(|host| host.count > 0)
        .map(|host| host.fault_domain.as_deref())
        .collect();
    sort_by(&mut zones, Ord::cmp);
    zones.dedup();
    let zones_fail = policy.failure_unit.value == FailureUnit::FaultDomain;
    if zones_fail && zones.len() == 2 && !zones.contains(&None) {
        fact.with(Some(cluster_types.two_zones))
    } else {
        fact
    }
}

/// The name of the product that sets [`supported_hosts`]. This is the platform, together with the
/// storage type if that has a lower limit.
pub fn host_limit_name(plan: &Plan) -> String {
    let platform = plan.platform_facts().name;
    match limiting_storage(plan) {
        Some(kind) => format!("{platform} with {}", kind.word().label),
        None => platform.to_owned(),
    }
}

/// The plan's storage type with the lowest host limit, if that is below the platform's.
fn limiting_storage(plan: &Plan) -> Option<StorageKind> {
    let platform_limit = plan.platform_facts().hosts_per_cluster.value;
    plan.storage_kinds()
        .filter_map(|kind| Some((kind, storage_host_limit(kind)?.value?)))
        .filter(|&(_, limit)| limit < platform_limit.unwrap_or(u32::MAX))
        .min_by_key(|&(_, limit)| limit)
        .map(|(kind, _)| kind)
}

/// The host limit of a storage type, if it has one.
pub fn storage_host_limit(kind: StorageKind) -> Option<Fact<Option<u32>>> {
    match kind {
        StorageKind::StorageSpacesDirect => Some(Fact::verified(
            Some(16),
            "Microsoft, Storage Spaces Direct hardware requirements: 16 servers",
        )),
        StorageKind::VsanOriginal | StorageKind::VsanExpress => {
            Some(Fact::verified(Some(64), "VMware Configuration Maximums, vSAN: 64 hosts"))
        }
        _ => None,
    }
}

/// More VMs than the remaining hosts may run after the tolerated failures.
pub(super) fn check_e2003_vms_after_failures(
    policy: &EffectivePolicy,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let Some(limit) = policy.vms_per_host.value.filter(|limit| *limit > 0) else {
        return;
    };
    let remaining = min_remaining_hosts(cluster);
    let vms = cluster.vms.len() as u64;
    // E1016 covers the case that no host remains.
    if remaining > 0 && vms > remaining.saturating_mul(u64::from(limit)) {
        problems.push(Problem::warning(
            code::HOST_VM_LIMIT,
            Place::Field("policy.vmsPerHost"),
            format!(
                "The tolerated failures leave {} for {}, but the limit is {} per host.",
                counted(remaining, "host", "hosts"),
                counted(vms, "VM", "VMs"),
                count(u64::from(limit)),
            ),
            "Add hosts, or remove VMs.",
        ));
    }
}

/// The fewest hosts that remain after the tolerated failures.
pub(super) fn min_remaining_hosts(cluster: &Cluster) -> u64 {
    // The sizes are in descending order, so the largest failure units fail.
    let sizes = unit_sizes(&cluster.failure_units);
    let remaining = sizes.iter().skip(cluster.failures as usize);
    remaining.map(|hosts| u64::from(*hosts)).sum()
}

/// A witness location that is not in the plan.
pub(super) fn check_e1028_witness_location(plan: &Plan, problems: &mut Vec<Problem>) {
    let Some(WitnessPlace::FaultDomain(name)) = &plan.policy.witness_place else {
        return;
    };
    if !plan.has_place(name) {
        problems.push(Problem::warning(
            code::UNKNOWN_WITNESS_LOCATION,
            Place::Field("policy.witnessPlace"),
            format!(
                "The witness location “{}” is ignored, because it is not a site, fault domain or \
                 host in the plan.",
                excerpt(name)
            ),
            "Enter a site, fault domain or host, or “elsewhere” for an independent location.",
        ));
    }
}

/// A witness type that the platform lacks, or a disk witness with Storage Spaces Direct, which is
/// not supported. A disk witness that is only the default is not reported.
pub(super) fn check_e2004_witness(
    plan: &Plan,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    let facts = plan.platform_facts();
    let witness = policy.witness.value;
    let is_unsupported = witness != Witness::None && !facts.witnesses.contains(&witness);
    let has_pool = policy.quorum.value == QuorumRule::DynamicWithPool;
    let cause = match plan.policy.witness {
        Some(Witness::Disk) if has_pool => {
            "The disk witness has no vote, because Storage Spaces Direct does not support one."
                .to_owned()
        }
        _ if is_unsupported => {
            format!("{} does not support this witness type.", facts.name)
        }
        _ => return,
    };
    problems.push(Problem::warning(
        code::UNSUPPORTED_WITNESS,
        Place::Field("policy.witness"),
        cause,
        if has_pool && facts.witnesses.contains(&Witness::Cloud) {
            "Choose a file share witness or a cloud witness."
        } else if has_pool {
            "Choose a file share witness."
        } else {
            "Choose another witness type or platform."
        },
    ));
}

/// More VMs than drive letters, if each VM has its own volume.
pub(super) fn check_e2005_drive_letters(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let letters = plan.platform_facts().drive_letters.value;
    let is_letter_per_vm = plan.storage.drive_letter_per_vm == Some(true);
    let vms = cluster.vms.len() as u64;
    if let Some(letters) = letters.filter(|limit| is_letter_per_vm && vms > u64::from(*limit)) {
        problems.push(Problem::warning(
            code::DRIVE_LETTER_LIMIT,
            Place::Field("storage.driveLetterPerVm"),
            format!(
                "{} VMs each need a drive letter, but only {} letters are available.",
                count(vms),
                count(u64::from(letters))
            ),
            // Windows Server 2008 has no shared volumes, and VMs on one volume fail over together.
            match plan.platform {
                PlatformId::HyperV2008 => "Use mount points, which need no drive letter.",
                _ => "Use shared volumes or mount points, or put several VMs on a volume.",
            },
        ));
    }
}

/// More than four VMs for each Gbit/s of a host's network ports, now or after the tolerated
/// failures.
pub(super) fn check_e2006_network_ports(
    plan: &Plan,
    cluster: &Cluster,
    problems: &mut Vec<Problem>,
) {
    let Some(guest_ports) = GuestPorts::from_plan(plan) else {
        return;
    };
    let max_vms_per_host = guest_ports.vms;
    let action = match guest_ports.speed {
        Some(_) => "Add network ports or hosts.",
        None => "Add network ports or hosts, or enter the speed of the ports.",
    };
    let warning = |cause: String| {
        Problem::warning(code::NETWORK_PORT_LIMIT, Place::Field("network.vmPorts"), cause, action)
    };
    let ports = counted(guest_ports.ports.into(), "network port", "network ports");
    let mut running = vec![0u64; cluster.hosts.len()];
    // Count the VMs that need capacity (they have a `unit`) on a host in service (`home`).
    for home in cluster.vms.iter().filter_map(|vm| vm.unit.and(vm.home)) {
        running[home] += 1;
    }
    let mut overloaded = Repeats::default();
    for (vms, host) in running.into_iter().zip(0..) {
        if vms > max_vms_per_host {
            overloaded.add(Place::Field("network.vmPorts"), || {
                let name = cluster.host_name(HostIndex(host));
                format!("“{}” ({} VMs)", excerpt(&name), count(vms))
            });
        }
    }
    overloaded.report(problems, |_, hosts| {
        let limit = guest_ports.capacity_text();
        warning(format!(
            "Too many VMs share the network ports of {hosts}. A host's {ports} can serve {limit}."
        ))
    });
    let (remaining, vms) = (min_remaining_hosts(cluster), cluster.vms.len() as u64);
    if remaining > 0 && vms > remaining.saturating_mul(max_vms_per_host) {
        problems.push(warning(format!(
            "The tolerated failures leave {} for {} VMs, but a host's {ports} can serve only {}.",
            counted(remaining, "host", "hosts"),
            count(vms),
            guest_ports.capacity_text(),
        )));
    }
}

pub(super) fn check_e2012_migration_method(plan: &Plan, problems: &mut Vec<Problem>) {
    let facts = plan.platform_facts();
    let entered = plan.network.method;
    if entered.is_none_or(|method| facts.can_migrate_by(method)) {
        return;
    }
    problems.push(Problem::warning(
        code::UNSUPPORTED_POST_COPY,
        Place::Field("network.method"),
        format!(
            "{} does not support post-copy migration, so the times assume pre-copy.",
            facts.name
        ),
        "Clear the migration method, or choose a platform that uses QEMU.",
    ));
}

pub(super) fn check_e2015_memory_basis(plan: &Plan, problems: &mut Vec<Problem>) {
    let is_consumed =
        plan.policy.memory_basis == Some(headroom_model::model::MemoryBasis::Consumed);
    if is_consumed && !plan.platform.overcommits_memory() {
        problems.push(Problem::warning(
            code::CONSUMED_MEMORY_IGNORED,
            Place::Field("policy.memoryBasis"),
            format!(
                "Configured memory is counted, because {} allocates all of it when a VM starts.",
                plan.platform_facts().name
            ),
            "Choose configured memory.",
        ));
    }
}
