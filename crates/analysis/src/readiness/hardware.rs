//! Readiness checks for host hardware.
//!
//! The arguments of `check` are the code, severity, title, risk, remedy and source. Only the user
//! can answer a check without `evaluated_by`. An evaluator returns `None` if its check does not
//! apply, `decided(place, passes, evidence)` if the plan settles it, and otherwise `unanswered`.
//! The place is the plan field to correct or fill in.

use headroom_assess::assess::Assessment;
use headroom_model::base::problem::Place;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{HostGroup, Plan, VmGroup};
use headroom_model::settings::EffectiveCosts;
use headroom_model::settings::processors::{
    CpuCompatibility, cpu_compatibility, first_vendor_mismatch, has_unspecified_cpu, is_in_service,
    processors,
};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Dimension, Vm};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::survival::FailingSet;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Evaluation, check, decided, unanswered};

pub(super) const CHECKS: &[Check] = &[
    check(
        "H1",
        Error,
        "Hosts have ECC memory and report its errors",
        "A memory error can crash a host or silently corrupt a VM's data.",
        "Drain a host before you replace its memory. Use ECC memory, monitor hardware errors \
         (WHEA, mcelog), and enable page retirement.",
        "Microsoft, Hyper-V best practices: use RAM that provides error correction",
    ),
    check(
        "H2",
        Error,
        "Hosts have redundant fans, and two power supplies on separate circuits",
        "One tripped breaker can take down more hosts than the plan tolerates.",
        "Drain a host before you recable it. Connect each power supply to a different circuit.",
        "general practice, not a vendor requirement",
    ),
    check(
        "H3",
        Warning,
        "All CPUs have the same vendor, and the same generation or compatibility mode",
        "Live migration needs compatible CPUs. Restarts do not.",
        "Each VM must be shut down for this change. Enable processor compatibility mode before \
         adding hosts of another generation. Use a separate cluster for each CPU vendor.",
        "Microsoft, dynamic processor compatibility mode",
    )
    .non_windows_remedy(
        "Running VMs may have to be shut down for this change. Use EVC or a common CPU type \
         before adding hosts of another generation. Use a separate cluster for each CPU vendor.",
    )
    .evaluated_by(check_cpu_compatibility),
    check(
        "H4",
        Advice,
        "Every VM fits into one NUMA node of the smallest host",
        "A VM that spans NUMA nodes has slower memory access.",
        "Shrinking a VM usually needs a restart. Make the VM smaller, or keep it on larger \
         hosts.",
        "xen-api pull request 6763: about 20% lower memory latency within a node",
    )
    .evaluated_by(check_numa_fit),
    check(
        "H5",
        Error,
        "CPUs support SLAT (Intel EPT or AMD RVI)",
        "Hyper-V requires SLAT since Windows Server 2016. Without it, the hypervisor translates \
         guest addresses in software.",
        "A firmware change needs a reboot, so drain the host first. Check the CPU's data sheet, \
         and enable the feature in the firmware.",
        "Microsoft, system requirements for Hyper-V on Windows Server",
    ),
    check(
        "H6",
        Warning,
        "All hosts have the same number of GPU partitions, with enough spare",
        "A VM with a GPU partition restarts only on a host that has one free.",
        "Repartitioning a GPU needs a shutdown of its VMs. Give all hosts the same GPU and \
         partitioning. Keep as many partitions free as the busiest host uses.",
        "Microsoft, GPU partitioning: the same GPU and partition count in all hosts",
    )
    .evaluated_by(check_gpu_partitions),
];

/// The field that makes the CPUs incompatible. Compatibility mode helps only between generations of one vendor.
pub(super) fn cpu_mismatch_field(plan: &Plan) -> Place {
    match first_vendor_mismatch(plan) {
        Some(index) => Place::Host(index, "hosts[].processor"),
        None => Place::Field("policy.processorCompatibility"),
    }
}

/// Checks that the CPUs are compatible. Incompatible CPUs limit live migration, but not restarts.
fn check_cpu_compatibility(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let place = |index| Place::Host(index, "hosts[].processor");
    let names = list(processors(plan), 3);
    let compatibility = cpu_compatibility(plan);
    if compatibility == CpuCompatibility::No {
        return decided(cpu_mismatch_field(plan), false, names);
    }
    match plan.hosts.iter().position(has_unspecified_cpu) {
        Some(index) if names.is_empty() => unanswered(place(index), "CPU models not specified"),
        Some(index) => unanswered(
            place(index),
            format!("no CPU model specified for {}", plan.hosts[index].name),
        ),
        None if compatibility == CpuCompatibility::IfCompatible => unanswered(
            Place::Field("policy.processorCompatibility"),
            format!("{names}; compatibility mode not specified"),
        ),
        None => decided(place(0), true, names),
    }
}

/// Compares each VM with the smallest host that may run it.
fn check_numa_fit(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    // No server has more sockets, so a VM that fits an eighth of the host always fits.
    const MAX_SOCKETS: u64 = 8;
    let cluster = &assessment.cluster;
    let smallest_host_memory = |vm: &Vm| -> Option<Memory> {
        let allowed = vm.claim.allowed.map(|set| &cluster.allowed_sets[set]);
        let hosts = cluster.hosts_in_service();
        let hosts = hosts.filter(|host| allowed.is_none_or(|set| set.contains(*host)));
        hosts.map(|host| plan.hosts[cluster.host(host).group].memory).min()
    };
    let vms = cluster.vms.iter().filter(|vm| vm.unit.is_some());
    let sizes = vms.filter_map(|vm| {
        let memory = Memory::from_kib(vm.claim.demand[Dimension::Memory].max(0) as u64);
        Some((vm, memory, smallest_host_memory(vm)?))
    });
    // The VM that takes the largest share of its host.
    let (largest, memory, host) = sizes.max_by(|(_, vm_a, host_a), (_, vm_b, host_b)| {
        // Cross-multiply to compare the shares without rounding.
        let product = |a: &Memory, b: &Memory| u128::from(a.kib()) * u128::from(b.kib());
        product(vm_a, host_b).cmp(&product(vm_b, host_a))
    })?;
    // Each socket counts as one NUMA node with an equal share of the host's memory.
    let sockets = EffectiveCosts::from_plan(plan).processors;
    let memory_per_socket = |socket_count: u64| Memory::from_kib(host.kib() / socket_count.max(1));
    let evidence = format!(
        "{} has {memory}, and its smallest eligible host has {host}",
        plan.vms[largest.group].name
    );
    let place = Place::Vm(largest.group, "vms[].memoryMib");
    if !sockets.is_default() {
        let socket_count = u64::from(sockets.value);
        let sockets = counted(socket_count, "socket", "sockets");
        return decided(
            place,
            memory <= memory_per_socket(socket_count),
            format!("{evidence} on {sockets}"),
        );
    }
    if memory <= memory_per_socket(MAX_SOCKETS) {
        return decided(place, true, evidence);
    }
    unanswered(Place::Field("costs.processors"), format!("{evidence}; socket count not specified"))
}

/// Whether the capacity check finds a free GPU partition for every restart.
fn check_gpu_partitions(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let needs_gpu = |vm: &VmGroup| vm.gpu_parts > 0;
    let Some(first) = plan.vms.iter().position(needs_gpu) else {
        let place = Place::Vm(0, "vms[].gpuParts");
        return unanswered(place, "no VM has a GPU partition");
    };
    let issues = [partition_shortage(assessment), uneven_partitions(plan)];
    let issues: Vec<String> = issues.into_iter().flatten().collect();
    decided(
        Place::Vm(first, "vms[].gpuParts"),
        issues.is_empty(),
        if issues.is_empty() {
            "enough partitions for every restart".to_owned()
        } else {
            issues.join("; ")
        },
    )
}

/// Lists the partition counts of the hosts, if they differ.
fn uneven_partitions(plan: &Plan) -> Option<String> {
    let hosts = || plan.hosts.iter().filter(|host| is_in_service(host));
    let partitions = |host: &HostGroup| host.gpu_parts.unwrap_or_default();
    let first = partitions(hosts().next()?);
    hosts().any(|host| partitions(host) != first).then(|| {
        let descriptions = hosts().map(|host| match partitions(host) {
            0 => format!("{} has none", host.name),
            count => {
                format!("{} has {}", host.name, counted(count.into(), "partition", "partitions"))
            }
        });
        list(descriptions, 4)
    })
}

/// The failure after which a VM stays down for lack of a GPU partition.
fn partition_shortage(assessment: &Assessment) -> Option<String> {
    // Either the surviving hosts have too few partitions in total, or a single VM finds none.
    let is_short_of_partitions = |set: &FailingSet| {
        let is_total_short = matches!(&set.reason, Some(Reason::Sum { dimension, .. }) if *dimension == Dimension::GpuParts);
        let short_dimension = set.shortage.as_ref().map(|shortage| shortage.dimension);
        is_total_short || short_dimension == Some(Dimension::GpuParts)
    };
    let target = assessment.cluster.failures.max(1);
    let levels = assessment.capacity_only().levels.iter();
    let levels = levels.filter(|level| level.failures <= target);
    let mut worst_sets = levels.filter_map(|level| level.worst.as_ref());
    let set = worst_sets.find(|set| is_short_of_partitions(set))?;
    let hosts = set.hosts.iter();
    let hosts = hosts.map(|host| assessment.cluster.host_label(*host));
    Some(if set.hosts.is_empty() {
        "too few partitions even without a failure".to_owned()
    } else {
        format!("too few free partitions after the failure of {}", list(hosts, 3))
    })
}
