//! Applies the redundancy and the controller VMs of Nutanix clusters.

use super::Vendor;
use crate::cells::mapped_table::MappedTable;
use crate::cluster::ClusterName;
use crate::facts::Origin;
use crate::formats::nutanix::{CLUSTERS, FACTOR, FORMATS, TOLERANCE};
use crate::headers::columns::Column::*;
use crate::inventory::Inventory;
use crate::model::{CheckKind, ImportNote, NoteResult, Plan, Protection, StorageKind};
use crate::settings::storage_memory::is_controller;
use crate::units;
use headroom_model::update::Guess;

pub(super) const VENDOR: Vendor = Vendor { finish, ..Vendor::new(FORMATS) };

/// Records the redundancy that each cluster has now.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::note_no_rules(inventory, tables, FORMATS);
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
