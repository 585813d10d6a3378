//! Derives host reserves and the HA state of XenServer and XCP-ng pools.

use headroom_model::base::{Interner, Lookup};
use headroom_model::model::CheckKind;
use headroom_model::units;

use super::gaps::{self, Gap};
use super::{Vendor, rows};
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::formats::xen::{FORMATS, ORCHESTRA_POOLS, ORCHESTRA_VMS, XE_HOSTS, XE_VMS};
use crate::headers::columns::Column::*;
use crate::inventory::{Inventory, VmRole};

const VM_FORMATS: [&str; 2] = [ORCHESTRA_VMS, XE_VMS];

/// The checks that host and VM records alone cannot confirm.
const GAPS: [Gap; 2] =
    [(CheckKind::Ha, &[ORCHESTRA_POOLS], "whether the pool has HA enabled"), gaps::STORAGE];

pub(super) const VENDOR: Vendor = Vendor { finish, ..Vendor::new(FORMATS) };

/// Reserves memory for control domains, notes missing data, and marks HA as off in each pool that
/// has no protected VM.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    reserve_control_domains(inventory, tables);
    gaps::add_notes(inventory, tables, &VM_FORMATS, &GAPS, "xcp-ng.sh");
    for table in
        tables.iter().filter(|table| VM_FORMATS.contains(&table.format) && table.has(HaState))
    {
        let vms = inventory.vms.iter().filter(|record| record.table_number == table.number);
        let protected_vms = vms.filter(|record| record.ha_state == Some(true));
        let protected_pools: Interner<_> =
            protected_vms.map(|record| record.cluster.clone()).collect();
        for origin in inventory.origins_of(table) {
            if !protected_pools.contains(&origin.cluster) {
                inventory.set_ha(origin, false);
            }
        }
    }
}

/// Replaces each control domain by a reserve on its host, which includes the hypervisor's own overhead.
fn reserve_control_domains(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let overhead = |entry: &Entry<'_>| {
        let bytes = entry.field("memoryoverhead").and_then(|bytes| bytes.parse().ok());
        units::Memory::from_bytes_up(bytes.unwrap_or(0))
    };
    let mut domain_overheads = Lookup::default();
    for entry in VM_FORMATS.iter().flat_map(|format| rows(tables, format)) {
        let is_control_domain = entry.field("iscontroldomain") == Some("true")
            || entry.field("type") == Some("VM-controller")
            || entry.text_or_empty(Name).starts_with("Control domain on host");
        if is_control_domain {
            domain_overheads
                .insert((entry.text_or_empty(Name), entry.text_or_empty(Id)), overhead(&entry));
        }
    }
    let host_overheads =
        rows(tables, XE_HOSTS).map(|entry| (entry.text_or_empty(Id), overhead(&entry)));
    let host_overheads: Lookup<_, _> = host_overheads.collect();
    let hosts = &mut inventory.hosts;
    inventory.vms.retain(|record| {
        // Control domains were classified as templates when their rows were read.
        if record.role != VmRole::Template {
            return true;
        }
        let Some(&domain_overhead) =
            domain_overheads.get(&(record.vm.name.clone(), record.id.clone()))
        else {
            return true;
        };
        let runs_on = |name: &String| record.vm.current_hosts.contains(name);
        let Some(host) =
            hosts.iter_mut().find(|host| runs_on(&host.id) || runs_on(&host.host.name))
        else {
            return true;
        };
        let base_reserve =
            host.host.reserve.or(host_overheads.get(&host.id).copied()).unwrap_or_default();
        host.host.reserve =
            Some(base_reserve.plus(record.vm.memory.assigned()).plus(domain_overhead));
        false
    });
}
