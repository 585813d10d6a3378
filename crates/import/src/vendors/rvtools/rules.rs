//! Rebuilds DRS rules between VMs from the rule types and names in vInfo.
//!
//! The export does not show whether a rule is enabled. A rule that the current placement satisfies
//! is assumed to be enabled. Any other rule is still reported as unread.

use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{Power, RuleKind};

use crate::cells::mapped_table::MappedTable;
use crate::formats::rvtools::VMS;
use crate::headers::column_header::compact;
use crate::headers::columns::Column;
use crate::headers::header_row::RowKind;
use crate::inventory::{Inventory, VmRecord};
use crate::transforms::rules::{RuleEffect, apply_to_vm};
use crate::vendors::rows;

/// Adds the rules that vInfo names and that no rule table defines.
pub(super) fn rebuild(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let explicit_rules =
        tables.iter().filter(|table| table.kind == RowKind::Rules).flat_map(MappedTable::entries);
    let explicit_rules: Interner<&str> =
        explicit_rules.filter_map(|rule| rule.text(Column::Name)).collect();
    let mut vm_lookup = None;
    // Each VM's cell of rule names. The entry is removed if one of its rules cannot be rebuilt.
    let mut resolved_cells = Lookup::default();
    // For each cluster and rule name, the kind that each member reports.
    let mut rules: BTreeMap<_, Lookup<usize, Option<RuleKind>>> = BTreeMap::new();
    for entry in rows(tables, VMS) {
        let Some(cell) = entry.field("clusterrulenames") else {
            continue;
        };
        let Some(index) = entry.find_vm(vm_lookup.get_or_insert_with(|| inventory.index_vms()))
        else {
            continue;
        };
        let index = index as usize;
        let kinds: Vec<_> = split_commas(entry.field("clusterrules").unwrap_or_default())
            .map(parse_rule_kind)
            .collect();
        let is_aligned = kinds.len() == split_commas(cell).count();
        resolved_cells.insert(index, cell);
        for (position, name) in
            split_commas(cell).enumerate().filter(|(_, name)| !explicit_rules.contains(name))
        {
            let kind = kinds.get(position).copied().flatten().filter(|_| is_aligned);
            rules
                .entry((inventory.vms[index].cluster.clone(), name))
                .or_default()
                .insert(index, kind);
        }
    }
    for ((_, name), members) in rules {
        let kind = satisfied_rule_kind(&members, &inventory.vms);
        for index in members.into_keys() {
            if let Some(kind) = kind {
                apply_to_vm(&mut inventory.vms[index], &RuleEffect::Rule(kind, None), name);
            } else {
                resolved_cells.swap_remove(&index);
            }
        }
    }
    // Withdraw the "unread rule" finding of each VM whose rules are now all known.
    for (index, cell) in resolved_cells {
        inventory.vms[index]
            .findings
            .retain(|finding| finding.issue.code != code::RULE_NOT_TAKEN || finding.value != cell);
    }
}

fn split_commas(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(',').map(str::trim).filter(|part| !part.is_empty())
}

fn parse_rule_kind(text: &str) -> Option<RuleKind> {
    match compact(text).as_str() {
        "antiaffinity" => Some(RuleKind::AntiAffinity),
        "affinity" => Some(RuleKind::Affinity),
        _ => None,
    }
}

/// The kind of a rule, if it has several members that all report that kind and the current
/// placement satisfies it.
fn satisfied_rule_kind(
    members: &Lookup<usize, Option<RuleKind>>,
    vms: &[VmRecord],
) -> Option<RuleKind> {
    let kind = (*members.values().next()?)?;
    let running =
        members.keys().map(|&index| &vms[index].vm).filter(|vm| vm.power == Power::Running);
    let hosts = running.filter_map(|vm| vm.current_host(0));
    let distinct_hosts = hosts.clone().collect::<Interner<_>>().len();
    let is_satisfied = match kind {
        RuleKind::AntiAffinity => distinct_hosts == hosts.count(),
        RuleKind::Affinity => distinct_hosts <= 1,
    };
    (is_satisfied
        && members.len() > 1
        && members.values().all(|member_kind| *member_kind == Some(kind)))
    .then_some(kind)
}
