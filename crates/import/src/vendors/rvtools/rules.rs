//! Rebuilds DRS rules between VMs from the rule types and names in vInfo.
//!
//! The export does not show whether a rule is enabled. A rule that the placement keeps is assumed to be, and any other
//! stays reported as unread.

use std::collections::{BTreeMap, BTreeSet};

use super::VMS;
use crate::cells::list::List;
use crate::headers::columns::Column;
use crate::headers::header::RowKind;
use crate::headers::titles::compact;
use crate::inventory::{Inventory, VmRecord};
use crate::model::{Power, RuleKind};
use crate::transforms::rules::{Says, put};
use crate::vendors::rows;
use headroom_document::code;

pub(super) fn rebuild(inventory: &mut Inventory, lists: &[List<'_>]) {
    let described = lists
        .iter()
        .filter(|list| list.kind == RowKind::Rules)
        .flat_map(List::entries);
    let described: BTreeSet<&str> = described
        .filter_map(|rule| rule.text(Column::Name))
        .collect();
    let mut places = None;
    let mut cells = BTreeMap::new();
    // For each cluster and rule name, the kind that each member reports.
    let mut rules: BTreeMap<_, BTreeMap<usize, Option<RuleKind>>> = BTreeMap::new();
    for entry in rows(lists, VMS) {
        let Some(cell) = entry.field("clusterrulenames") else {
            continue;
        };
        let Some(index) = entry.find_vm(places.get_or_insert_with(|| inventory.places_of_vms()))
        else {
            continue;
        };
        let index = index as usize;
        let kinds: Vec<_> = parts(entry.field("clusterrules").unwrap_or_default())
            .map(kind)
            .collect();
        let is_aligned = kinds.len() == parts(cell).count();
        cells.insert(index, cell);
        for (position, name) in parts(cell)
            .enumerate()
            .filter(|(_, name)| !described.contains(name))
        {
            let kind = kinds
                .get(position)
                .copied()
                .flatten()
                .filter(|_| is_aligned);
            rules
                .entry((inventory.vms[index].cluster.clone(), name))
                .or_default()
                .insert(index, kind);
        }
    }
    for ((_, name), members) in rules {
        let kind = kept_kind(&members, &inventory.vms);
        for index in members.into_keys() {
            if let Some(kind) = kind {
                put(&mut inventory.vms[index], &Says::Rule(kind, None), name);
            } else {
                cells.remove(&index);
            }
        }
    }
    for (index, cell) in cells {
        inventory.vms[index]
            .findings
            .retain(|one| one.issue.code != code::RULE_NOT_TAKEN || one.value != cell);
    }
}

fn parts(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(',')
        .map(str::trim)
        .filter(|part| !part.is_empty())
}

fn kind(text: &str) -> Option<RuleKind> {
    match compact(text).as_str() {
        "antiaffinity" => Some(RuleKind::AntiAffinity),
        "affinity" => Some(RuleKind::Affinity),
        _ => None,
    }
}

/// The kind of a rule, if it has several members that agree on it and keep it.
fn kept_kind(members: &BTreeMap<usize, Option<RuleKind>>, vms: &[VmRecord]) -> Option<RuleKind> {
    let kind = (*members.values().next()?)?;
    let running = members
        .keys()
        .map(|&index| &vms[index].vm)
        .filter(|vm| vm.power == Power::Running);
    let hosts = running.filter_map(|vm| vm.current_host(0));
    let distinct = hosts.clone().collect::<BTreeSet<_>>().len();
    let is_kept = match kind {
        RuleKind::AntiAffinity => distinct == hosts.count(),
        RuleKind::Affinity => distinct <= 1,
    };
    (is_kept && members.len() > 1 && members.values().all(|one| *one == Some(kind))).then_some(kind)
}
