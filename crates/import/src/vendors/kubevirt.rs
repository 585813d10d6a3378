//! Applies KubeVirt's run strategies, volumes and huge pages, and the roles and limits of its nodes.
//!
//! A `VirtualMachine` defines a VM, and an *instance* (`VirtualMachineInstance`) is a running one.
//! Instances have the format `INSTANCES_OF_VMS` if their file also has VMs, and otherwise
//! `INSTANCES`. `read_node` runs for each node row, and `finish` once for the whole inventory.
//!
//! Field keys are lowercase JSON paths without dots, such as `specrunstrategy` for
//! `spec.runStrategy`. Two keys separated by a comma are the paths in a VM and in an instance.
//!
//! Source: the KubeVirt user guide ("Run strategies", "Unresponsive nodes", "Hugepages support").

mod fencing;
mod pods;
mod requests;
mod roles;

use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{
    CheckKind, HostState, ImportNote, InventoryDate, NoteResult, PlatformId, VmOverhead,
};
use headroom_model::units;

use super::Vendor;
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::records;
use crate::cells::vm_names::vm_id;
use crate::devices::Device;
use crate::facts::{Issue, Origin};
use crate::formats::kubevirt::{FORMATS, INSTANCES, INSTANCES_OF_VMS, NODES, VMS};
use crate::headers::columns::Column::*;
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::problems::PlanPart;
use crate::values::{kubernetes, states};

const SCHEDULABLE: &str = "metadatalabelskubevirtio/schedulable";
const OWNERS: &str = "metadataownerreferences";

pub(super) const VENDOR: Vendor = Vendor { on_host: read_node, finish, ..Vendor::new(FORMATS) };

const UNREADABLE_AMOUNT: Issue = Issue {
    code: code::UNREADABLE_CELL,
    note: None,
    text: (
        "node has an amount of allocatable memory that cannot be read",
        "nodes have amounts of allocatable memory that cannot be read",
    ),
    action: "Enter the host reserve.",
};

const INVALID_QUANTITY: Issue = Issue {
    code: code::UNREADABLE_CELL,
    note: None,
    text: (
        "VM has an amount of memory that is no Kubernetes quantity",
        "VMs have amounts of memory that are no Kubernetes quantities",
    ),
    action: "Write it as in 8Gi. Suffixes are case-sensitive.",
};

const HOST_DISK: Issue = Issue {
    code: code::LOCAL_STORAGE,
    note: None,
    text: (
        "VM has a hostDisk and cannot leave its node",
        "VMs have a hostDisk and cannot leave their nodes",
    ),
    action: "Move the disk to shared storage if the VM must survive a node failure.",
};

const MIXED_PAGES: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: Some((CheckKind::Capacity, NoteResult::Unread)),
    text: (
        "VM needs huge pages, which are counted together with the memory that other VMs need",
        "VMs need huge pages, which are counted together with the memory that other VMs need",
    ),
    action: "Assess the VMs of each page size, and the other VMs, in separate imports.",
};

/// A Kubernetes quantity of memory. Without a suffix it is in bytes.
fn parse_quantity(cell: &str) -> Option<units::Memory> {
    kubernetes::whole(cell).map(units::Memory::from_bytes_up)
}

/// Reads whether KubeVirt starts VMs on a node, and how much memory the scheduler withholds.
fn read_node(entry: &Entry<'_>, record: &mut HostRecord) {
    let host = &mut record.host;
    // VM pods select nodes by this label, so a node without it takes none if others have it.
    if entry.table().header.has_key(SCHEDULABLE) && entry.field(SCHEDULABLE) != Some("true") {
        host.state = states::worse(host.state, HostState::Maintenance);
    }
    if let Some(cell) = entry.field("statusallocatablememory") {
        match parse_quantity(cell) {
            Some(allocatable) => host.reserve = Some(host.memory.minus(allocatable)),
            None => record.flag(&UNREADABLE_AMOUNT, cell),
        }
    }
    requests::withhold_from_node(entry, &mut record.host);
}

/// The rows of instances, whether or not their file also has VMs.
fn instances<'l>(tables: &'l [MappedTable<'_>]) -> impl Iterator<Item = Entry<'l>> {
    super::rows(tables, INSTANCES_OF_VMS).chain(super::rows(tables, INSTANCES))
}

/// The rows of nodes, by the cluster of their file. That is empty unless each file is a cluster.
fn nodes_by_cluster<'l>(tables: &'l [MappedTable<'_>]) -> BTreeMap<&'l str, Vec<Entry<'l>>> {
    let mut clusters: BTreeMap<&str, Vec<Entry<'_>>> = BTreeMap::new();
    for table in tables.iter().filter(|table| table.format == NODES) {
        clusters.entry(&table.cluster).or_default().extend(table.entries());
    }
    clusters
}

/// Adds the instances that have no VirtualMachine. They take memory like any VM.
pub(crate) fn add_bare_instances(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let key = |entry: &Entry<'_>| (entry.table().cluster.clone(), vm_id(entry));
    let seen = super::rows(tables, VMS).chain(super::rows(tables, INSTANCES));
    let mut seen: Interner<_> = seen.map(|entry| key(&entry)).collect();
    for entry in super::rows(tables, INSTANCES_OF_VMS).filter(|entry| seen.insert(key(entry))) {
        // The problems added after this mark are attributed to this row below.
        let mark = inventory.problems.mark();
        match records::parse_vm(&entry, &mut inventory.problems) {
            Ok(mut record) => {
                record.cluster.name.clone_from(&entry.table().cluster);
                record.table_number = entry.table().number;
                record.vm.ids = vec![record.id.clone()];
                inventory.vms.push(record);
            }
            Err(problem) => inventory.problems.push_row(problem, None),
        }
        inventory.problems.attribute_to_row(mark, || (entry.text_or_empty(Name), entry.origin()));
        inventory.problems.attribute_to_part(mark, PlanPart::Vms);
    }
}

/// Applies the settings that depend on several tables.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::set_platform(inventory, tables, FORMATS, PlatformId::KubeVirt);
    let vm_ids: Interner<String> = super::rows(tables, VMS).map(|entry| vm_id(&entry)).collect();
    inventory.edit_vms(instances(tables), |entry, record| {
        // Only an owner, such as a VirtualMachine or a replica set, starts an instance again.
        let shows_owners = !vm_ids.is_empty() || entry.table().header.has_key(OWNERS);
        if shows_owners && !vm_ids.contains(&record.id) && entry.field(OWNERS).is_none() {
            record.vm.highly_available = false;
        }
    });
    inventory.edit_vms(super::rows(tables, VMS).chain(instances(tables)), read_guest);
    apply_huge_pages(inventory, tables);
    requests::apply(inventory, tables);
    for (cluster, nodes) in nodes_by_cluster(tables) {
        let origin = Origin { file: cluster.to_owned(), ..Origin::default() };
        // The collector writes its date into each node.
        if let Some(date) =
            nodes.iter().find_map(|node| InventoryDate::parse(node.field("collectedat")?))
        {
            inventory.set_date(origin.clone(), date);
        }
        roles::apply(inventory, &origin, &nodes);
        pods::apply(inventory, &origin, &nodes);
    }
    for table in tables.iter().filter(|table| [VMS, INSTANCES].contains(&table.format)) {
        inventory.add_note_for_table(table, &ImportNote::read(CheckKind::Rules));
        fencing::check(inventory, tables, table);
    }
}

/// Reads the settings that prevent a VM or an instance from restarting or migrating.
fn read_guest(entry: &Entry<'_>, record: &mut VmRecord) {
    let vm = &mut record.vm;
    let parts = |keys| entry.field(keys).unwrap_or_default().split(", ");
    if matches!(entry.field("specrunstrategy"), Some("Once" | "Manual")) {
        vm.highly_available = false;
    }
    if parts("spectemplatespecvolumes, specvolumes").any(|volume| volume.starts_with("hostDisk:")) {
        // This turns HA off. Only a VM that had it gets a warning.
        let should_restart = std::mem::take(&mut vm.highly_available);
        vm.host_bound = !vm.current_hosts.is_empty();
        if should_restart {
            record.flag(&HOST_DISK, "");
        }
    } else if parts("statusconditions").any(|condition| condition == "LiveMigratable:False") {
        record.add_device(Device::UnexplainedVolume, "");
    }
}

/// Limits each node's capacity to the memory pools that the VMs of its cluster use.
///
/// Ordinary memory and each size of huge pages are separate pools, and a plan has one. That is exact
/// only if all VMs use the same pool.
fn apply_huge_pages(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    const PAGE_SIZE: &str =
        "spectemplatespecdomainmemoryhugepagespagesize, specdomainmemoryhugepagespagesize";
    // For each cluster, the page size of each VM, which is empty for ordinary memory. An instance
    // overrides its VM.
    let mut sizes: BTreeMap<&str, Lookup<String, &str>> = BTreeMap::new();
    for entry in super::rows(tables, VMS).chain(instances(tables)) {
        let vm_page_sizes = sizes.entry(&entry.table().cluster).or_default();
        vm_page_sizes.insert(vm_id(&entry), entry.field(PAGE_SIZE).unwrap_or_default());
    }
    for (cluster, vm_page_sizes) in sizes {
        let used_sizes: Interner<&str> = vm_page_sizes.values().copied().collect();
        if used_sizes.iter().all(|size| size.is_empty()) {
            continue;
        }
        let is_in_cluster = |name: &str| cluster.is_empty() || name == cluster;
        let nodes =
            super::rows(tables, NODES).filter(|entry| is_in_cluster(&entry.table().cluster));
        let nodes: Lookup<String, Entry<'_>> =
            nodes.map(|node| (node.text_or_empty(Name), node)).collect();
        for record in
            inventory.hosts.iter_mut().filter(|record| is_in_cluster(&record.cluster.name))
        {
            let Some(node) = nodes.get(&record.host.name) else {
                continue;
            };
            let pools =
                node.fields_with_prefix("status.allocatable.").filter(|(pool, _)| match *pool {
                    "memory" => used_sizes.contains(""),
                    pool => pool
                        .strip_prefix("hugepages-")
                        .is_some_and(|size| used_sizes.contains(size)),
                });
            // Other pods compete with the VMs only for ordinary memory.
            let pod_memory = requests::other_pods_memory(node)
                .filter(|_| used_sizes.contains(""))
                .unwrap_or_default();
            let usable = pools.filter_map(|(_, cell)| parse_quantity(cell));
            if node.field("statusallocatablememory").is_some() {
                // Replace the reserve from `read_node` with all memory that the VMs cannot use.
                record.host.reserve =
                    Some(usable.fold(record.host.memory, units::Memory::minus).plus(pod_memory));
            }
        }
        let is_exact = used_sizes.len() == 1
            && nodes.values().any(|node| node.field("statusallocatablememory").is_some());
        if is_exact {
            // The overhead is ordinary memory, so it takes no huge pages.
            let origin = Origin { file: cluster.to_owned(), ..Origin::default() };
            inventory.add_fact(origin, |plan| {
                plan.policy.vm_overhead = Some(VmOverhead::Fixed(units::Memory::ZERO))
            });
        }
        for record in inventory
            .vms
            .iter_mut()
            .filter(|record| !is_exact && is_in_cluster(&record.cluster.name))
        {
            if let Some(size) = vm_page_sizes.get(&record.id).filter(|size| !size.is_empty()) {
                record.flag(&MIXED_PAGES, size);
            }
        }
    }
}
