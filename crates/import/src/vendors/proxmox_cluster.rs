//! Completes a Proxmox VE cluster that was imported from `pvesh` tables: HA states, node priorities and storage.
//!
//! The rows are converted to records, so that the code for the collector's output applies to them too.

use serde_json::Value;

use super::collected::fields::Fields;
use super::collected::{Collected, proxmox, proxmox_storage};
use crate::cells::list::{Entry, List};
use crate::inventory::{Inventory, Standing};
use crate::model::{CheckKind, NoteResult, PlatformId};

pub(super) const NODES: &str = "nodes of Proxmox VE";
pub(super) const GUESTS: &str = "guests of Proxmox VE";
pub(super) const STORAGE: &str = "storage of Proxmox VE";
pub(super) const RULES: &str = "HA rules of Proxmox VE";
pub(super) const GROUPS: &str = "HA groups of Proxmox VE";
pub(super) const MANAGED: &str = "HA resources of Proxmox VE";

pub(super) fn finish(inventory: &mut Inventory, lists: &[List<'_>]) {
    for guests in lists.iter().filter(|list| list.format == GUESTS) {
        let own = lists
            .iter()
            .filter(|list| list.cluster.is_empty() || list.cluster == guests.cluster);
        complete(inventory, guests, &own.collect::<Vec<_>>());
    }
}

fn records(lists: &[&List<'_>], format: &str) -> Vec<Value> {
    let lists = lists.iter().filter(|list| list.format == format);
    let record = |entry: Entry<'_>| {
        let fields = entry
            .fields_below("")
            .map(|(title, cell)| (title.to_owned(), Value::from(cell)));
        Value::Object(fields.collect())
    };
    lists.flat_map(|list| list.entries()).map(record).collect()
}

fn complete(inventory: &mut Inventory, guests: &List<'_>, lists: &[&List<'_>]) {
    let mut cluster = Collected::new("", PlatformId::Proxmox);
    let is_node = |number: usize| {
        lists
            .iter()
            .any(|list| list.number == number && list.format == NODES)
    };
    for record in inventory.hosts.iter().filter(|record| is_node(record.list)) {
        if cluster
            .add_host(&record.host.name, record.host.clone())
            .is_err()
        {
            return;
        }
    }
    let managed = records(lists, MANAGED);
    let own = inventory.vms.iter_mut();
    let mut own: Vec<_> = own
        .filter(|record| record.list == guests.number && record.standing == Standing::Vm)
        .collect();
    let is_ha_used = own.iter().any(|record| record.ha_state == Some(true));
    let mut indices = Vec::new();
    for record in &own {
        let mut vm = record.vm.clone();
        vm.highly_available &= !is_ha_used || record.ha_state == Some(true);
        vm.preferred_owners.clear();
        let id = vm.id(0).unwrap_or(&vm.name).to_owned();
        let host = vm.current_hosts.first().cloned().unwrap_or_default();
        indices.push(cluster.add_vm(&id, &host, vm));
    }
    proxmox::flag_ha_states(&mut cluster, &records(&[guests], GUESTS));
    if !cluster.plan.hosts.is_empty() {
        for rule in records(lists, RULES)
            .iter()
            .filter(|rule| rule.text("type") == "node-affinity")
        {
            proxmox::add_rule(&mut cluster, rule);
        }
        proxmox::apply_groups(&mut cluster, &managed, &records(lists, GROUPS));
        proxmox_storage::infer(&mut cluster, &records(lists, STORAGE));
    }
    for (record, index) in own.iter_mut().zip(indices) {
        if let Some(vm) = index.map(|index| &cluster.plan.vms[index]) {
            record.vm.power = vm.power;
            if !cluster.plan.hosts.is_empty() {
                record.vm.possible_owners.clone_from(&vm.possible_owners);
                record.vm.storage_hosts.clone_from(&vm.storage_hosts);
                record.vm.preferred_owners.clone_from(&vm.preferred_owners);
            }
        }
    }
    if cluster.plan.hosts.len() == 2 {
        cluster.note(
            CheckKind::Quorum,
            NoteResult::NotExported,
            "The export does not show whether there is a quorum device. Collect the cluster with proxmox-ve.sh.",
        );
    }
    cluster.report();
    let Some(origin) = inventory.origins_of(guests).into_iter().next() else {
        return;
    };
    inventory.add_findings(&origin, &cluster);
    if let Some(load) = proxmox::cpu_load(&cluster, &records(lists, NODES)) {
        inventory.set(origin.clone(), move |plan| plan.set_cpu_load(load, false));
    }
    // `/cluster/resources` has an HA state for exactly the guests that HA manages.
    if is_ha_used || managed.is_empty() {
        inventory.set_ha(origin, is_ha_used);
    }
}
