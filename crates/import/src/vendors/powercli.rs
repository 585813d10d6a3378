//! Notes the gaps in PowerCLI exports, and flags rules with ambiguous members.

use headroom_model::base::Lookup;
use headroom_model::model::CheckKind;

use super::gaps::{self, Gap};
use super::{Vendor, rows};
use crate::cells::mapped_table::MappedTable;
use crate::formats::powercli::{CLUSTERS, FORMATS, HOST_RULES, VMS};
use crate::headers::columns::Column::*;
use crate::inventory::Inventory;
use crate::transforms::rules::UNSUPPORTED;
use crate::values::{self, states};

const GAPS: [Gap; 2] = [(CheckKind::Ha, &[CLUSTERS], "whether HA is enabled"), gaps::STORAGE];

fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    gaps::add_notes(inventory, tables, &[VMS], &GAPS, "vsphere-powercli.ps1");
    flag_ambiguous_members(inventory, tables);
}

/// Drops and flags VM-to-host rules for VMs that share a name, because the rule could refer to any
/// of them.
fn flag_ambiguous_members(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    // Maps each member name to its rule and the number of VMs with that name.
    let mut rules = Lookup::default();
    for entry in rows(tables, HOST_RULES) {
        if entry.text(Enabled).map(states::parse_bool) != Some(Ok(false)) {
            let members = values::split_names(&entry.text_or_empty(Members)).into_iter();
            rules.extend(members.map(|member| (member, (entry.text_or_empty(Name), 0))));
        }
    }
    for record in &inventory.vms {
        if let Some((_, count)) = rules.get_mut(&record.vm.name) {
            *count += 1;
        }
    }
    for record in &mut inventory.vms {
        if let Some((rule, 2..)) = rules.get(&record.vm.name) {
            record.vm.possible_owners.clear();
            record.vm.preferred_owners.clear();
            record.flag(&UNSUPPORTED, rule);
        }
    }
}

pub(super) const VENDOR: Vendor =
    Vendor { finish, rules_source: "the output of vsphere-powercli.ps1", ..Vendor::new(FORMATS) };
