//! Phrases that the checks share: the target, a failure, and amounts.

use headroom_model::base::words::{counted, list, verb};
use headroom_model::model::FailureUnit;
use headroom_model::units::{Memory, count};
use headroom_solver::cluster::{Cluster, Dimension, FailureOrder, HostIndex, UnitIndex, VmIndex};

/// The maximum number of hosts or VMs that a sentence names.
pub const MAX_NAMES: usize = 3;

/// The noun for the cluster's failure unit, such as "host" or "sites", inflected for `number`.
pub fn failure_noun(cluster: &Cluster, number: u64) -> String {
    let has_domains = cluster.failure_units.iter().any(|unit| unit.name.is_some());
    let noun = match cluster.failure_unit {
        FailureUnit::FaultDomain if has_domains => "fault domain",
        FailureUnit::Site if cluster.has_rooms() => "room",
        FailureUnit::Site if has_domains => "site",
        _ => "host",
    };
    format!("{noun}{}", if number == 1 { "" } else { "s" })
}

/// The phrase for any failure set of this size: "any 2 of 12 hosts".
pub fn any_of(cluster: &Cluster, failures: u32) -> String {
    format!("any {}", out_of(cluster, failures))
}

/// A number of failure units and their total: "2 of 12 hosts".
pub(super) fn out_of(cluster: &Cluster, failures: u32) -> String {
    let total = cluster.failure_units.len() as u64;
    let noun = failure_noun(cluster, total);
    format!("{} of {} {noun}", count(failures.into()), count(total))
}

/// The suffix " one after another", if several failures happen in that way.
pub fn order_suffix(cluster: &Cluster, failures: u32) -> &'static str {
    if failures > 1 && cluster.failure_order == FailureOrder::OneAfterAnother {
        " one after another"
    } else {
        ""
    }
}

/// A number of failures as a clause: "1 host fails", "2 sites fail one after another".
pub fn failures_clause(cluster: &Cluster, failures: u32) -> String {
    let number = u64::from(failures);
    let noun = failure_noun(cluster, number);
    match failures {
        0 => format!("no {} fails", failure_noun(cluster, 1)),
        _ => format!(
            "{} {noun} {}{}",
            count(number),
            verb(number, "fail"),
            order_suffix(cluster, failures)
        ),
    }
}

/// The failure of these hosts as a clause: "h1 and h2 fail". Whole fault domains go by their name.
pub fn failed_clause(cluster: &Cluster, failed: &[HostIndex]) -> String {
    let mut names = Vec::new();
    let mut single_hosts = failed.to_vec();
    for unit in &cluster.failure_units {
        let fails_entirely = unit.hosts.iter().all(|host| failed.contains(host));
        if let Some(name) = unit.name.as_ref().filter(|_| fails_entirely) {
            names.push(name.clone());
            single_hosts.retain(|host| !unit.hosts.contains(host));
        }
    }
    names.extend(single_hosts.iter().map(|host| cluster.host_label(*host)));
    let fail = verb(names.len() as u64, "fail");
    format!("{} {fail}", list(names, MAX_NAMES + 1))
}

/// Lists up to [`MAX_NAMES`] of these hosts by name, and counts the rest.
pub fn host_names(cluster: &Cluster, hosts: &[HostIndex]) -> String {
    list(hosts.iter().map(|host| cluster.host_label(*host)), MAX_NAMES)
}

/// The name of a VM in a sentence.
pub fn vm_name(cluster: &Cluster, vm: VmIndex) -> String {
    by_size(cluster, &[vm]).unwrap_or_else(|| own_name(cluster, vm))
}

fn own_name(cluster: &Cluster, vm: VmIndex) -> String {
    let name = cluster.vm_name(vm);
    if name.trim().is_empty() { "Unnamed VM".to_owned() } else { name }
}

/// Lists up to [`MAX_NAMES`] of these VMs by name, and counts the rest.
pub fn vm_names(cluster: &Cluster, vms: &[VmIndex]) -> String {
    by_size(cluster, vms)
        .unwrap_or_else(|| list(vms.iter().map(|vm| own_name(cluster, *vm)), MAX_NAMES))
}

/// The GiB in a name that the web app's form gave to a VM, such as `vm-16g-03`.
pub fn generated_size(name: &str) -> Option<u64> {
    let (gib, number) = name.strip_prefix("vm-")?.split_once("g-")?;
    number.parse::<u32>().ok().and(gib.parse().ok())
}

/// Describes VMs by size, if all have generated names that still match their memory.
pub(super) fn by_size(cluster: &Cluster, vms: &[VmIndex]) -> Option<String> {
    let size = |vm: &VmIndex| {
        // The demand includes the hypervisor's overhead.
        let demand = (cluster.vms[*vm].claim.demand[Dimension::Memory] >> 20) as u64;
        generated_size(&cluster.vm_name(*vm))
            .filter(|gib| demand.checked_sub(*gib).is_some_and(|overhead| overhead <= gib / 24))
    };
    let sizes: Vec<u64> = vms.iter().map(size).collect::<Option<_>>()?;
    let largest = *sizes.iter().max()?;
    let bound = if sizes.iter().all(|size| *size == largest) { "" } else { "up to " };
    Some(format!("{} of {bound}{} GiB", counted(vms.len() as u64, "VM", "VMs"), count(largest)))
}

/// The VMs of these units.
pub fn vms_of(cluster: &Cluster, units: &[UnitIndex]) -> Vec<VmIndex> {
    let vms = units.iter().flat_map(|unit| &cluster.unit(*unit).vms);
    vms.copied().collect()
}

/// The most vCPUs that a VM of this unit has.
pub(super) fn max_vcpus(cluster: &Cluster, unit: UnitIndex) -> u32 {
    let vms = cluster.unit(unit).vms.iter().map(|vm| &cluster.vms[*vm]);
    vms.map(|vm| (vm.claim.demand[Dimension::Vcpus] / 1000) as u32).max().unwrap_or(0)
}

/// Memory rounded up to whole GiB, or to whole MiB below 1 GiB.
pub fn memory_rounded_up(kib: i64) -> String {
    let kib = kib.max(0) as u64;
    let gib = Memory::from_gib(1).kib();
    if kib >= gib {
        format!("{} GiB", count(kib.div_ceil(gib)))
    } else {
        format!("{} MiB", count(kib.div_ceil(1024)))
    }
}

/// A missing amount, rounded up: "32 GiB of memory", "2 vCPUs".
pub fn shortfall(dimension: Dimension, missing: i64) -> String {
    let number = missing.max(0) as u64;
    match dimension {
        Dimension::Memory => format!("{} of memory", memory_rounded_up(missing)),
        Dimension::Vcpus => counted(number.div_ceil(1000), "vCPU", "vCPUs"),
        Dimension::Megahertz => format!("{} of reserved CPU", dimension.show(missing)),
        Dimension::Vms => counted(number, "VM slot", "VM slots"),
        Dimension::GpuParts => counted(number, "GPU partition", "GPU partitions"),
    }
}
