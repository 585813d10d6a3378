//! Adds import notes for data that a check needs but a tool's native export cannot contain.

use headroom_model::model::{CheckKind, ImportNote, NoteResult};

use crate::cells::mapped_table::MappedTable;
use crate::inventory::Inventory;

/// Missing data, as (affected check, formats that would supply it, description).
pub(super) type Gap = (CheckKind, &'static [&'static str], &'static str);

pub(super) const STORAGE: Gap = (CheckKind::Storage, &[], "which hosts can reach each VM's disks");

/// Adds a note for each gap to the clusters that have VMs in one of the formats.
pub(super) fn add_notes(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    formats: &[&str],
    gaps: &[Gap],
    collector: &str,
) {
    for vm_table in tables.iter().filter(|table| formats.contains(&table.format)) {
        for (check, sources, missing) in gaps {
            let is_source = |table: &MappedTable<'_>| {
                sources.contains(&table.format)
                    && (table.cluster.is_empty() || table.cluster == vm_table.cluster)
            };
            if !tables.iter().any(is_source) {
                let text = format!(
                    "The export does not show {missing}. Collect the cluster with {collector}."
                );
                inventory.add_note_for_table(
                    vm_table,
                    &ImportNote::new(*check, NoteResult::NotExported, text),
                );
            }
        }
    }
}
