//! Applies the redundancy, the power states and the controller VMs of Nutanix clusters.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::model::{
    CheckKind, ImportNote, NoteResult, Plan, Power, Protection, StorageKind,
};
use headroom_model::settings::storage_memory::is_controller;
use headroom_model::units;
use headroom_model::update::Guess;

use super::Vendor;
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cluster::ClusterName;
use crate::facts::{Issue, Origin};
use crate::formats::nutanix::{CLUSTERS, FACTOR, FORMATS, TOLERANCE, VM_TABLE};
use crate::headers::columns::Column::{self, CurrentHost, Id};
use crate::inventory::{Inventory, VmRecord};
use crate::values::platforms::is_product;
use crate::values::split_names;

pub(super) const VENDOR: Vendor =
    Vendor { on_vm: remove_hypervisor, finish, ..Vendor::new(FORMATS) };

const WITHOUT_HOST: Issue = Issue {
    code: code::STOPPED_VMS,
    note: None,
    text: (
        "VM has no host in Prism, and counts as powered off",
        "VMs have no host in Prism, and count as powered off",
    ),
    action: "Mark a VM as running if it needs capacity.",
};

/// Prism's table appends the hypervisor to a VM's host, as in `node1/AHV`.
fn remove_hypervisor(entry: &Entry<'_>, record: &mut VmRecord) {
    for host in record.vm.current_hosts.iter_mut().filter(|_| entry.table().format == VM_TABLE) {
        if let Some((name, hypervisor)) = host.rsplit_once('/')
            && is_product(hypervisor.trim())
        {
            *host = name.trim().to_owned();
        }
    }
}

/// Prism's table has no power state, but shows a host and memory usage only for running VMs.
fn stop_vms_without_host(inventory: &mut Inventory, table: &MappedTable<'_>) {
    let has_host = |entry: &Entry<'_>| !split_names(&entry.text_or_empty(CurrentHost)).is_empty();
    if table.has(Column::Power) || !table.entries().any(|entry| has_host(&entry)) {
        return;
    }
    let mut idle_lines = Interner::default();
    for entry in table.entries() {
        let usage = entry.field("memoryusage").unwrap_or_default();
        if !usage.contains(|digit| matches!(digit, '1'..='9')) {
            idle_lines.insert(entry.line());
        }
    }
    for record in inventory.vms.iter_mut().filter(|record| record.table_number == table.number) {
        if record.vm.current_hosts.is_empty() && idle_lines.contains(&record.line) {
            record.vm.power = Power::Stopped;
            record.flag(&WITHOUT_HOST, "");
        }
    }
}

/// Records the stopped VMs, and the redundancy that each cluster has now.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::note_no_rules(inventory, tables, FORMATS);
    for table in tables.iter().filter(|table| table.format == VM_TABLE) {
        stop_vms_without_host(inventory, table);
    }
    for entry in super::rows(tables, CLUSTERS) {
        let functions = entry.field("configclusterfunction, statusresourcesconfigservicelist");
        let number = |keys| entry.field(keys)?.parse::<u32>().ok();
        let by_factor = number(FACTOR).map(|factor| factor.saturating_sub(1));
        let tolerated = by_factor.into_iter().chain(number(TOLERANCE)).min();
        let is_prism_central =
            functions.is_some_and(|functions| functions.contains("PRISM_CENTRAL"));
        let Some(tolerated) = tolerated.filter(|_| !is_prism_central) else {
            continue;
        };
        let origin =
            Origin { cluster: ClusterName::new(&entry.text_or_empty(Id)), ..Origin::default() };
        if tolerated == 0 {
            let text = "Nutanix reports that the cluster cannot tolerate a node failure.";
            let note = ImportNote::new(CheckKind::Storage, NoteResult::Failed, text);
            inventory.note(origin.clone(), note);
        }
        inventory.add_fact(origin, move |plan| {
            plan.storage.kind = Some(StorageKind::Nutanix);
            plan.storage.protection = Some(match tolerated {
                0 | 1 => Protection::TwoCopies,
                _ => Protection::ThreeCopies,
            });
        });
    }
}

/// Sets Nutanix storage for each cluster that has controller VMs, regardless of its hypervisor.
pub(crate) fn record_controllers(inventory: &mut Inventory) {
    let controllers = inventory.vms.iter().filter(|record| is_controller(&record.vm.name));
    let origins: Vec<Origin> = controllers.map(|record| record.origin()).collect();
    for origin in origins {
        inventory.add_guesses(origin, count_controllers_once);
    }
}

/// Reserves only the hypervisor's memory on hosts whose controller VM is listed, because the
/// default reserve already includes a controller.
fn count_controllers_once(plan: &Plan) -> Vec<Guess> {
    let mut guesses = vec![Guess::Storage(StorageKind::Nutanix)];
    let platform = plan.platform_facts();
    let controllers = plan.vms.iter().filter(|vm| is_controller(&vm.name));
    for name in controllers.flat_map(|vm| &vm.current_hosts) {
        let host = plan.hosts.iter().find(|host| host.name == *name);
        if let Some(host) = host.filter(|host| host.memory > units::Memory::ZERO) {
            let amount = platform.reserve_of(host.memory, units::Memory::ZERO);
            guesses.push(Guess::Reserve { host: name.clone(), amount, read: units::Memory::ZERO });
        }
    }
    guesses
}
