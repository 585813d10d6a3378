//! Shared phrases for counts, lists, names and amounts.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{counted, list, verb, vms};
use headroom_model::units::Memory;
pub use headroom_model::units::exact_memory;
use headroom_solver::cluster::{
    Cluster, Dimension, HostIndex, KindIndex, Placement, Unit, UnitIndex, VmIndex,
};

/// Names hosts that fail together, as in `h3 + h7`. A complete fault domain appears under its name,
/// as in `rack1 (h1, h2)`.
pub fn hosts(cluster: &Cluster, hosts: &[HostIndex]) -> String {
    const MAX_NAMES: usize = 6;
    let mut names: Vec<String> = Vec::new();
    let mut ungrouped = hosts.to_vec();
    for unit in &cluster.failure_units {
        let is_fully_included = unit.hosts.iter().all(|host| hosts.contains(host));
        if let Some(name) = unit.name.as_ref().filter(|_| is_fully_included) {
            let members = unit.hosts.iter().map(|host| cluster.host_label(*host));
            names.push(format!("{name} ({})", list(members, 3)));
            ungrouped.retain(|host| !unit.hosts.contains(host));
        }
    }
    names.extend(ungrouped.iter().map(|host| cluster.host_label(*host)));
    let total = names.len();
    names.truncate(MAX_NAMES);
    match total - names.len() {
        0 => names.join(" + "),
        omitted => format!("{} + {omitted} more", names.join(" + ")),
    }
}

/// A number of sets of `failures` hosts: `12 hosts`, `66 pairs`, `220 triples`, `495 sets of 4`.
pub fn sets(failures: u32, number: u64) -> String {
    match failures {
        0 => "no failure".to_owned(),
        1 => counted(number, "host", "hosts"),
        2 => counted(number, "pair", "pairs"),
        3 => counted(number, "triple", "triples"),
        set_size => {
            let sets = counted(number, "set", "sets");
            format!("{sets} of {set_size}")
        }
    }
}

/// An amount with its unit and resource: `6 GiB of memory`, `1 VM slot`.
pub fn amount(dimension: Dimension, amount: i64) -> String {
    match dimension {
        Dimension::Memory => format!("{} of memory", dimension.show(amount)),
        Dimension::Vcpus | Dimension::GpuParts => dimension.show(amount),
        Dimension::Megahertz => format!("{} of CPU", dimension.show(amount)),
        Dimension::Vms => counted(amount.max(0) as u64, "VM slot", "VM slots"),
    }
}

/// Formats an amount of memory in KiB for use in a sentence.
pub fn memory(kib: i64) -> String {
    Dimension::Memory.show(kib)
}

/// The units that are down after a failure, starting with those that cannot restart.
pub fn units_down(
    cluster: &Cluster,
    placement: &Placement,
    failed: &[HostIndex],
    unplaced: &[UnitIndex],
) -> Vec<UnitIndex> {
    let is_down = |unit: &UnitIndex| match placement.host_of(*unit) {
        Some(host) => failed.contains(&host),
        None => true,
    };
    let down = cluster.unit_indices().filter(is_down);
    unplaced.iter().copied().chain(down).collect()
}

/// A unit of this kind, preferably one that is down.
pub fn unit_of_kind(cluster: &Cluster, kind: KindIndex, down: &[UnitIndex]) -> Option<UnitIndex> {
    let units = down.iter().copied().chain(cluster.unit_indices());
    units.into_iter().find(|unit| {
        let unit_kind = cluster.unit(*unit).kind;
        unit_kind == kind || cluster.migration_kind(unit_kind) == kind
    })
}

/// Names a kind after one of its units. The probe VM's kind has no unit and is named by its size.
pub(crate) fn kind_name(cluster: &Cluster, kind: KindIndex, down: &[UnitIndex]) -> String {
    let example = unit_of_kind(cluster, kind, down);
    let split_group = cluster.apart.iter().find(|group| group.kind == kind);
    match (example, split_group) {
        (Some(unit), _) => unit_name(cluster, unit),
        (None, Some(group)) => {
            let names = group.units.iter().map(|unit| unit_name(cluster, *unit));
            names.collect::<Vec<String>>().join(" + ")
        }
        (None, None) => {
            format!("a VM of {}", memory(cluster.kind(kind).running.demand[Dimension::Memory]))
        }
    }
}

/// The name of a VM or group, or "Unnamed VM" if it is blank.
pub fn named(name: &str) -> &str {
    match name.trim() {
        "" => "Unnamed VM",
        _ => name,
    }
}

/// The display name of a VM.
pub(crate) fn vm_name(cluster: &Cluster, vm: VmIndex) -> String {
    named(&cluster.vm_name(vm)).to_owned()
}

/// Names a unit by listing its first few VMs.
pub fn unit_name(cluster: &Cluster, unit: UnitIndex) -> String {
    let names = cluster.unit(unit).vms.iter().map(|vm| vm_name(cluster, *vm));
    list(names, 3)
}

/// A verb that agrees with a unit of one or more VMs: "db1 needs", "web1 and web2 need".
pub(crate) fn unit_verb(cluster: &Cluster, unit: UnitIndex, stem: &str) -> String {
    verb(cluster.unit(unit).vms.len() as u64, stem)
}

/// The number of VMs in these units. VMs that do not restart after a failure count only with
/// `include_unprotected`.
pub fn vms_of(cluster: &Cluster, units: &[UnitIndex], include_unprotected: bool) -> u64 {
    units
        .iter()
        .flat_map(|unit| &cluster.unit(*unit).vms)
        .filter(|vm| include_unprotected || cluster.vms[**vm].restarts)
        .count() as u64
}

/// The VMs that Headroom placed: "2 VMs from hosts in maintenance and 1 VM without a known host".
pub(super) fn auto_placed_vms(cluster: &Cluster, total: u32) -> String {
    let count = |predicate: fn(&Unit) -> bool| {
        cluster.units.iter().filter(|unit| predicate(unit)).count() as u64
    };
    let leaving = count(|unit| unit.leaves.is_some()).min(total.into());
    let offline = count(|unit| unit.off.is_some()).min(u64::from(total) - leaving);
    let unknown = u64::from(total) - leaving - offline;

    let parts = [
        (leaving, "from hosts in maintenance".to_owned()),
        (
            offline,
            match offline {
                1 => "whose host is offline".to_owned(),
                _ => "whose hosts are offline".to_owned(),
            },
        ),
        (unknown, "without a known host".to_owned()),
    ];
    let parts = parts.iter().filter(|(vm_count, _)| *vm_count > 0);
    let parts = parts.map(|(vm_count, origin)| format!("{} {origin}", vms(*vm_count)));
    parts.collect::<Vec<String>>().join(" and ")
}

/// Hosts with their numbers of VMs, as in "2 on h1 and 1 on h3". The hosts beyond `max_hosts` are counted.
pub(crate) fn host_counts(hosts: impl Iterator<Item = (String, u32)>, max_hosts: usize) -> String {
    let mut hosts: Vec<(String, u32)> = hosts.collect();
    let others = hosts.split_off(if hosts.len() > max_hosts { max_hosts - 1 } else { hosts.len() });
    let on =
        |vms: u32, host: &str| format!("{} on {host}", headroom_model::units::count(vms.into()));
    let mut parts: Vec<String> = hosts.iter().map(|(host, vms)| on(*vms, host)).collect();
    if !others.is_empty() {
        parts.push(on(
            others.iter().map(|(_, vms)| vms).sum(),
            &format!("{} other hosts", others.len()),
        ));
    }
    headroom_model::base::words::list(parts, usize::MAX)
}

/// VMs by size, as in "4 × 16 GiB, 3 × 8 GiB". With more than `max_sizes` sizes, only the largest is named.
pub fn size_counts(mut sizes: Vec<Memory>, max_sizes: usize) -> String {
    sort_by_key(&mut sizes, |size| std::cmp::Reverse(*size));
    let runs: Vec<String> =
        sizes.chunk_by(PartialEq::eq).map(|run| format!("{} × {}", run.len(), run[0])).collect();
    match sizes.first() {
        None => "No VMs".to_owned(),
        Some(_) if runs.len() <= max_sizes => runs.join(", "),
        Some(largest) => format!("{} of up to {largest}", vms(sizes.len() as u64)),
    }
}
