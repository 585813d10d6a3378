//! Completes a Proxmox VE cluster that was imported from `pvesh` tables: HA states, node priorities and storage.
//!
//! The rows are converted to records, so that the code for the collector's output applies to them too.

use headroom_model::base::Interner;
use headroom_model::model::{CheckKind, NoteResult, PlatformId};
use serde_json::Value;

use super::collected::fields::Fields;
use super::collected::{CollectedCluster, proxmox, proxmox_memory, proxmox_storage};
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::formats::proxmox::{GROUPS, GUESTS, MANAGED, NODES, RULES, STORAGE};
use crate::inventory::{Inventory, VmRole};

const UNKNOWN_DEVICE: &str = "The export does not show whether there is a quorum device.";

pub(super) fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for guests in tables.iter().filter(|table| table.format == GUESTS) {
        let cluster_tables = tables
            .iter()
            .filter(|table| table.cluster.is_empty() || table.cluster == guests.cluster);
        complete(inventory, guests, &cluster_tables.collect::<Vec<_>>());
    }
}

/// Converts the rows of one format to JSON objects, with the headers as keys.
fn records(tables: &[&MappedTable<'_>], format: &str) -> Vec<Value> {
    let tables = tables.iter().filter(|table| table.format == format);
    let record = |entry: Entry<'_>| {
        let fields = entry
            .fields_with_prefix("")
            .map(|(header, cell)| (header.to_owned(), Value::from(cell)));
        Value::Object(fields.collect())
    };
    tables.flat_map(|table| table.entries()).map(record).collect()
}

/// Builds a temporary collected cluster from the tables, applies HA states, rules and storage to
/// it, and copies the results back to the inventory.
fn complete(inventory: &mut Inventory, guests: &MappedTable<'_>, tables: &[&MappedTable<'_>]) {
    let mut cluster = CollectedCluster::new("", PlatformId::Proxmox);
    let is_node_table =
        |number: usize| tables.iter().any(|table| table.number == number && table.format == NODES);
    for record in inventory.hosts.iter().filter(|record| is_node_table(record.table_number)) {
        if cluster.add_host(&record.host.name, record.host.clone()).is_err() {
            return;
        }
    }
    let managed = records(tables, MANAGED);
    let guest_records = inventory.vms.iter_mut();
    let mut guest_records: Vec<_> = guest_records
        .filter(|record| record.table_number == guests.number && record.role == VmRole::Vm)
        .collect();
    let is_ha_used = guest_records.iter().any(|record| record.ha_state == Some(true));
    let mut indices = Vec::new();
    for record in &guest_records {
        let mut vm = record.vm.clone();
        vm.highly_available &= !is_ha_used || record.ha_state == Some(true);
        vm.preferred_owners.clear();
        let id = vm.id(0).unwrap_or(&vm.name).to_owned();
        let host = vm.current_hosts.first().cloned().unwrap_or_default();
        indices.push(cluster.add_vm(&id, &host, vm));
    }
    proxmox::flag_ha_states(&mut cluster, &records(&[guests], GUESTS));
    let resources = [records(tables, NODES), records(&[guests], GUESTS)].concat();
    proxmox_memory::apply_host_view(&mut cluster, &resources);
    let mut unlimited = Interner::default();
    if !cluster.plan.hosts.is_empty() {
        for rule in
            records(tables, RULES).iter().filter(|rule| rule.text("type") == "node-affinity")
        {
            proxmox::add_rule(&mut cluster, rule);
        }
        proxmox::apply_groups(&mut cluster, &managed, &records(tables, GROUPS));
        let storages = records(tables, STORAGE);
        unlimited = proxmox_storage::infer(&mut cluster, &storages);
        if !storages.is_empty() {
            inventory.rechecked.extend(proxmox_storage::INFERRED.map(|finding| finding.phrase()));
        }
    }
    for (record, index) in guest_records.iter_mut().zip(indices) {
        record.has_shared_disks = index.is_some_and(|index| unlimited.contains(&index));
        if let Some(vm) = index.map(|index| &cluster.plan.vms[index]) {
            (record.vm.power, record.vm.memory_in_use) = (vm.power, vm.memory_in_use);
            if !cluster.plan.hosts.is_empty() {
                record.vm.possible_owners.clone_from(&vm.possible_owners);
                record.vm.limited_by.avoided_hosts.clone_from(&vm.limited_by.avoided_hosts);
                record.vm.storage_hosts.clone_from(&vm.storage_hosts);
                record.vm.owner_priorities.clone_from(&vm.owner_priorities);
                record.vm.preferred_owners.clone_from(&vm.preferred_owners);
            }
        }
    }
    if cluster.plan.hosts.len() == 2 {
        cluster.note(
            CheckKind::Quorum,
            NoteResult::NotExported,
            &format!("{UNKNOWN_DEVICE} Collect the cluster with proxmox-ve.sh."),
        );
    } else if cluster.plan.hosts.len() > 2 {
        inventory.rechecked.push((CheckKind::Quorum, UNKNOWN_DEVICE.to_owned()));
    }
    cluster.report();
    let Some(origin) = inventory.origins_of(guests).into_iter().next() else {
        return;
    };
    inventory.add_findings(&origin, &cluster);
    if let Some(load) = proxmox::cpu_load(&cluster, &records(tables, NODES)) {
        inventory.add_fact(origin.clone(), move |plan| plan.set_cpu_load(load, false));
    }
    // `/cluster/resources` has an HA state for exactly the guests that HA manages.
    if is_ha_used || managed.is_empty() {
        inventory.set_ha(origin, is_ha_used);
    }
}
