//! Applies the CPU loads, rules, datastores and networks in RVTools and Live Optics exports.

mod access;
mod datastores;
mod date;
mod hosts;
mod network;
mod rules;
mod shared_datastores;
mod storage;

use headroom_model::base::Lookup;
use headroom_model::model::{CheckKind, ImportNote};
use headroom_model::units::Memory;

use super::Vendor;
use crate::cells::cpu_load;
use crate::cells::mapped_table::MappedTable;
use crate::facts::Issue;
use crate::formats::rvtools::{FORMATS, HOST_PERFORMANCE, MEMORY, VCPUS, VM_PERFORMANCE};
use crate::headers::columns::Column::*;
use crate::host_evidence::CpuLoad;
use crate::inventory::{Inventory, short_name};

/// The issues of port groups and ISO images, which no other platform inherits.
pub(crate) const PLATFORM_ISSUES: [Issue; 3] =
    [network::ON_ONE_HOST, network::ON_SOME_HOSTS, crate::devices::LOCAL_IMAGE];

pub(super) const VENDOR: Vendor = Vendor { on_host: hosts::read, finish, ..Vendor::new(FORMATS) };

/// Applies CPU loads, DRS rules, datastores and networks once all hosts and VMs have been read.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let first_live_optics =
        FORMATS.iter().position(|format| format.name.starts_with("Live Optics"));
    let (rvtools_formats, live_optics_formats) =
        FORMATS.split_at(first_live_optics.unwrap_or_default());
    super::note_no_rules(inventory, tables, live_optics_formats);
    // The column names each VM's rules. Those that no other table describes are reported as unread.
    for table in tables.iter().filter(|table| super::has_format(table, rvtools_formats)) {
        if table.header.has_key("clusterrules, clusterrulenames") {
            inventory.add_note_for_table(table, &ImportNote::read(CheckKind::Rules));
        }
    }
    date::apply(inventory, tables);
    read_host_peaks(inventory, tables);
    read_vm_loads(inventory, tables);
    add_reclaimed_memory(inventory, tables);
    rules::rebuild(inventory, tables);
    storage::apply(inventory, tables);
    network::apply_port_groups(inventory, tables);
    network::guess_link_speed(inventory, tables);
}

/// Counts ballooned and swapped memory as in use. A VM that lacks memory would otherwise seem to need little.
fn add_reclaimed_memory(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for table in tables.iter().filter(|table| table.format == MEMORY) {
        let columns =
            table.header.indexes_where(|header| matches!(&*header.key, "ballooned" | "swapped"));
        inventory.edit_vms(table.entries(), |entry, record| {
            let mib: f64 =
                columns.iter().filter_map(|column| entry.parse_decimal(entry.cell(*column))).sum();
            let (reclaimed, size) = (Memory::from_mib(mib as u64), record.vm.memory.assigned());
            if let Some(used) = record.vm.memory_in_use.as_mut().filter(|used| **used < size) {
                *used = used.plus(reclaimed).min(size);
            }
        });
    }
}

/// Gives each VM its CPU load. RVTools has a snapshot in MHz, and Live Optics a peak in GHz.
fn read_vm_loads(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for table in tables {
        let (key, unit, mhz_per_unit) = match table.format {
            VCPUS => ("overall", "", 1.0),
            VM_PERFORMANCE => ("peakvcpu", "ghz", 1000.0),
            _ => continue,
        };
        for column in table.header.indexes_where(|header| header.key == key && header.unit == unit)
        {
            inventory.edit_vms(table.entries(), |entry, record| {
                let load = entry.parse_decimal(entry.cell(column));
                cpu_load::set_vm_load(&mut record.vm, load.map(|load| load * mhz_per_unit));
            });
        }
    }
}

/// Gives each host its peak CPU load from Live Optics.
fn read_host_peaks(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for table in tables.iter().filter(|table| table.format == HOST_PERFORMANCE) {
        let load_columns = table.header.indexes_where(cpu_load::is_load_column);
        let mut rows_by_host: Lookup<_, Vec<_>> = Lookup::default();
        for entry in table.entries() {
            rows_by_host.entry(short_name(&entry.text_or_empty(Name))).or_default().push(entry);
        }
        for record in &mut inventory.hosts {
            for entry in rows_by_host.get(&short_name(&record.host.name)).into_iter().flatten() {
                let peak = load_columns
                    .iter()
                    .find_map(|&column| CpuLoad::read(entry, column, &record.host));
                record.cpu_load = record.cpu_load.max(peak);
            }
        }
    }
}
