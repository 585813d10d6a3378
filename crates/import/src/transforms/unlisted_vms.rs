//! Finds the running VMs that a supplementary table shows, but that the VM table lacks.
//!
//! Such a row is evidence of an incomplete export. A row that shows no state, or a stopped VM, is not.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::model::Power;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::records;
use crate::facts::{Origin, Scope, UnlistedVm};
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::inventory::{Inventory, VmRole};
use crate::problems::Problems;
use crate::values::names::is_agent_name;
use crate::values::states::{SpecialState, parse_power};

impl Entry<'_> {
    /// Whether a row of a supplementary table is about a VM that occupies memory on a host.
    pub(super) fn shows_running_vm(&self) -> bool {
        let state = match self.table().kind {
            RowKind::VmFacts => {
                self.text(Column::Power).or_else(|| self.field("powerstate, state"))
            }
            RowKind::Devices => self.field("powerstate"),
            _ => None,
        };
        let Some(state) = state else { return false };
        let is_running = match state.parse::<i32>() {
            // A failover cluster group has its own codes, of which 0 means online.
            Ok(number) if self.is_cluster_group() => number == 0,
            _ => matches!(
                parse_power(state),
                Ok((Power::Running, None | Some(SpecialState::Paused)))
            ),
        };
        is_running
            && self.is_about_vm()
            && records::vm_role(self) == VmRole::Vm
            && !self.vm_name().is_empty()
            && !is_agent_name(self.vm_name())
    }
}

impl Inventory {
    /// Records the running VMs of these tables that have no record and no warning of their own.
    pub(crate) fn find_unlisted_vms(&mut self, tables: &[MappedTable<'_>]) {
        let rows = tables.iter().flat_map(MappedTable::entries).filter(Entry::shows_running_vm);
        let mut vm_indices = None;
        let mut unlisted = Vec::new();
        for entry in rows {
            if entry.find_vm(vm_indices.get_or_insert_with(|| self.index_vms())).is_none() {
                let origin = Origin {
                    cluster: records::cluster_name(&entry),
                    host: entry.text_or_empty(Column::CurrentHost),
                    ..entry.table().origin()
                };
                let name = entry.vm_name().to_owned();
                unlisted.push(UnlistedVm { name, origin, scope: Scope::All });
            }
        }
        if !unlisted.is_empty() {
            let names = self.vms.iter().map(|record| &record.vm.name).chain(&self.unread_vms);
            let names: Interner<String> = names.map(|name| name.to_lowercase()).collect();
            unlisted.retain(|vm| !names.contains(&vm.name.to_lowercase()));
        }
        self.unlisted_vms = unlisted;
    }

    /// The names of the unlisted VMs that may belong to these clusters.
    pub(crate) fn unlisted_vms_of(&self, clusters: &[u32]) -> BTreeSet<&str> {
        let vms = self.unlisted_vms.iter().filter(|vm| vm.scope.includes_any(clusters));
        vms.map(|vm| vm.name.as_str()).collect()
    }

    /// Warns about the unlisted VMs of these clusters. Without a VM table, that affects no check,
    /// because an update compares them with the plan's VMs.
    pub(crate) fn report_unlisted_vms(&self, clusters: &[u32], problems: &mut Problems) {
        let names = Vec::from_iter(self.unlisted_vms_of(clusters));
        if self.vms.is_empty() {
            let is_rvtools = self.mappings.iter().any(|table| table.format.starts_with("RVTools"));
            let (predicate, action) = if is_rvtools {
                (
                    "named in other sheets, but not imported, because the sheet vInfo is missing",
                    "Export all sheets from RVTools, or add vInfo as a second file.",
                )
            } else {
                (
                    "named in other tables, but not imported, because the VM table is missing",
                    "Add the table that lists the VMs with their sizes.",
                )
            };
            let subject = ("running VM is", "running VMs are");
            problems.warn_names(code::LEFT_OUT_ROWS, &names, subject, predicate, action);
        } else {
            problems.warn_names(
                code::INCOMPLETE,
                &names,
                ("running VM is", "running VMs are"),
                "listed in another table, but missing from the VM table",
                "Export the VM table again, with the VMs of every host.",
            );
        }
    }
}
