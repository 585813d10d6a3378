//! Sizes VMs and nodes by the pod requests that kube-scheduler counts.
//!
//! A CPU request becomes a CPU reservation at a nominal clock. `kubevirt.sh` adds the fields `podRequests` to
//! instances and `otherPodRequests` to nodes.
//!
//! Source: `pkg/virt-controller/services/renderresources.go` in KubeVirt.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::model::platform::kubevirt_overhead;
use headroom_model::model::{CheckKind, HostGroup, ImportNote, NoteResult, VmMemory};
use headroom_model::units::{Megahertz, Memory, Percent};

use super::{INVALID_QUANTITY, instances, parse_quantity};
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::facts::Origin;
use crate::formats::kubevirt::{NODES, VMS};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord};
use crate::transforms::rules::{RuleEffect, apply_to_vm};
use crate::values::kubernetes;
use crate::vendors::rows;

/// The assumed clock speed of one CPU, because nodes do not report theirs.
const NOMINAL_MHZ: u64 = 2_500;
/// KubeVirt's default `cpuAllocationRatio`.
const VCPUS_PER_CPU: u64 = 10;
const CPU_MANAGER: &str = "metadatalabelscpumanager, metadatalabelskubevirtio/cpumanager";

pub(super) fn apply(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let labeled = rows(tables, NODES).filter(|node| node.field(CPU_MANAGER) == Some("true"));
    let with_cpu_manager: Vec<_> = labeled.collect();
    inventory.edit_vms(rows(tables, VMS).chain(instances(tables)), |entry, record| {
        let is_dedicated = domain_field(entry, "cpudedicatedcpuplacement") == Some("true");
        read_cpu(entry, record, is_dedicated);
        read_memory(entry, record);
        if is_dedicated && !with_cpu_manager.is_empty() {
            let nodes = with_cpu_manager
                .iter()
                .filter(|node| node.table().cluster == entry.table().cluster);
            apply_to_vm(
                record,
                &RuleEffect::MustRunOn(
                    nodes.map(|node| node.text_or_empty(Column::Name)).collect(),
                ),
                "dedicated CPUs",
            );
        }
    });
    limit_connections(inventory, tables);
    record_request_share(inventory, tables);
    for table in tables.iter().filter(|table| table.format == NODES) {
        let (result, text) = if table.entries().all(|node| other_pods_memory(&node).is_some()) {
            (
                NoteResult::Read,
                "The VMs of a failed node are assumed to be scheduled before its other pods.",
            )
        } else {
            (
                NoteResult::NotExported,
                "The export does not show what other pods request. Collect the cluster with kubevirt.sh.",
            )
        };
        inventory.note(table.origin(), ImportNote::new(CheckKind::Capacity, result, text));
    }
}

/// A VM with limited or dedicated CPUs migrates over one connection, and a plan has one number for
/// all VMs. Source: `configureParallelMigrationThreads` in KubeVirt.
fn limit_connections(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let limited = rows(tables, VMS).chain(instances(tables)).filter(|entry| {
        domain_field(entry, "cpudedicatedcpuplacement") == Some("true")
            || domain_field(entry, "resourceslimitscpu").and_then(millicores) > Some(0)
    });
    for origin in BTreeSet::from_iter(limited.map(|entry| entry.table().origin())) {
        inventory.add_fact(origin, |plan| plan.network.streams = Some(1));
    }
}

/// Records the share of their memory that the running VMs request, if that is not all of it.
/// Harvester requests two thirds by default.
fn record_request_share(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let mut sums: BTreeMap<&str, [Memory; 2]> = BTreeMap::new();
    for entry in instances(tables) {
        let amount = |key| domain_field(&entry, key).and_then(parse_quantity);
        let (guest, request) = (amount("memoryguest"), amount("resourcesrequestsmemory"));
        let Some(size) = guest.max(request).or(amount("resourceslimitsmemory")) else { continue };
        // The share also applies to the overhead, which is requested in full.
        let overhead = kubevirt_overhead(size, 1);
        let [requested, all] = sums.entry(&entry.table().cluster).or_default();
        *requested = requested.plus(request.unwrap_or(size)).plus(overhead);
        *all = all.plus(size).plus(overhead);
    }
    for (cluster, [requested, all]) in sums {
        let percent = requested.kib().saturating_mul(100).div_ceil(all.kib().max(1));
        let share = (percent < 100).then(|| Percent::new(percent));
        let origin = Origin { file: cluster.to_owned(), ..Origin::default() };
        inventory.add_fact(origin, move |plan| plan.policy.memory_request = share);
    }
}

/// The memory that the pods other than VMs request on a node.
pub(super) fn other_pods_memory(node: &Entry<'_>) -> Option<Memory> {
    parse_quantity(node.field("otherpodrequestsmemory")?)
}

/// Adds other pods to the host's reserve, and lowers its clock to the share of its CPUs that VMs can request.
pub(super) fn withhold_from_node(node: &Entry<'_>, host: &mut HostGroup) {
    if let Some(memory) = other_pods_memory(node).filter(|&memory| memory > Memory::ZERO) {
        host.reserve = Some(host.reserve.unwrap_or_default().plus(memory));
    }
    let total_millicores = u64::from(host.cores) * 1000;
    let allocatable = node
        .field("statusallocatablecpu")
        .and_then(millicores)
        .unwrap_or(total_millicores)
        .min(total_millicores);
    let free = allocatable
        .saturating_sub(node.field("otherpodrequestscpu").and_then(millicores).unwrap_or(0));
    if let Some(mhz) = (free * NOMINAL_MHZ).checked_div(total_millicores) {
        host.clock = Megahertz::new(mhz.max(1));
    }
}

/// A field of the domain of a VM or an instance.
fn domain_field<'a>(entry: &Entry<'a>, key: &str) -> Option<&'a str> {
    let prefix = if entry.table().format == VMS { "spectemplatespecdomain" } else { "specdomain" };
    entry.field(&[prefix, key].concat())
}

/// Reads a CPU quantity such as `1.5` or `1500m`.
fn millicores(cell: &str) -> Option<u64> {
    kubernetes::thousandths(cell)?.try_into().ok()
}

fn read_cpu(entry: &Entry<'_>, record: &mut VmRecord, is_dedicated: bool) {
    let [request, limit] = ["resourcesrequestscpu", "resourceslimitscpu"]
        .map(|key| domain_field(entry, key).and_then(millicores));
    if let Some(amount) = limit.or(request).filter(|_| !record.has_vcpus) {
        record.vm.vcpus = amount.div_ceil(1000).try_into().unwrap_or(u32::MAX);
        record.has_vcpus = true;
    }
    let vcpus = u64::from(record.vm.vcpus);
    let specified = if is_dedicated {
        1000 * (vcpus + u64::from(domain_field(entry, "cpuisolateemulatorthread") == Some("true")))
    } else {
        request.or(limit).unwrap_or(1000 * vcpus / VCPUS_PER_CPU)
    };
    let reservation =
        |amount: u64| Megahertz::new(amount.saturating_mul(NOMINAL_MHZ).div_ceil(1000));
    record.vm.cpu_reservation = match entry.field("podrequestscpu").and_then(millicores) {
        Some(actual) => reservation(actual),
        None => reservation(specified).max(record.vm.cpu_reservation),
    };
}

/// Raises the VM's memory to its request. A smaller request overcommits the node, so the guest's size stays.
fn read_memory(entry: &Entry<'_>, record: &mut VmRecord) {
    let request = domain_field(entry, "resourcesrequestsmemory")
        .or_else(|| domain_field(entry, "resourceslimitsmemory"));
    let cells = [request, domain_field(entry, "memoryguest")].into_iter().flatten();
    for cell in cells.clone().filter(|cell| parse_quantity(cell).is_none()) {
        record.flag(&INVALID_QUANTITY, cell);
    }
    let (vm, sizes) = (&mut record.vm, cells.filter_map(parse_quantity));
    let size = sizes.fold(vm.memory.assigned(), Memory::max);
    // The real pod also has sidecars and the overhead of devices.
    let pod = entry.field("podrequestsmemory").and_then(parse_quantity).unwrap_or_default();
    vm.memory = VmMemory::Static(size.max(pod.minus(kubevirt_overhead(size, vm.vcpus))));
}
