//! Converts a column such as “Not with: dc2” to anti-affinity groups.
//!
//! Rows that name each other form a group. Any other column of this kind is not imported and causes a
//! warning.

use std::collections::BTreeSet;

use headroom_model::base::Lookup;

use crate::headers::columns::VM_NAMES;
use crate::headers::header_row::{Recognized, RowKind};
use crate::layout::split::Table;
use crate::values;

/// Substrings that identify the header of a “Not with” column.
const HEADER_PARTS: &str = "\
    notwith neverwith nottogetherwith apartfrom separatefrom awayfrom nichtmit niemit nichtzusammenmit getrenntvon \
    pasavec jamaisavec separede nocon nuncacon separadode separadade noncon maicon separatoda naocom nuncacom \
    nietmet nooitmet gescheidenvan";

impl Table<'_> {
    /// The index of the column that lists each VM's anti-affinity partners. Returns `None` unless
    /// all partners list each other.
    pub(crate) fn not_with_column(&self) -> Option<usize> {
        if self.has_vendor_format() || self.recognized() != Recognized::As(RowKind::Vms) {
            return None;
        }
        let name_index = self.header.find_phrase(VM_NAMES).or(self.header.find_key("name"))?;
        let index = self.header.columns().position(|header| header.has_part(HEADER_PARTS));
        index.filter(|index| {
            let rows = self.rows.iter();
            let groups = rows.map(|row| {
                (row.cell(name_index).trim(), group_members(row.cell(name_index), row.cell(*index)))
            });
            let groups: Lookup<&str, BTreeSet<String>> = groups.collect();
            let is_mutual = |group: &BTreeSet<String>| {
                let mut members = group.iter();
                members.all(|member| groups.get(member.as_str()) == Some(group))
            };
            groups.values().all(is_mutual) && groups.values().any(|group| group.len() > 1)
        })
    }
}

/// The set of `vm` and the VMs that the cell `others` names.
fn group_members(vm: &str, others: &str) -> BTreeSet<String> {
    let others = values::split_names(others).into_iter();
    others.chain([vm.trim().to_owned()]).collect()
}

/// The anti-affinity group of a row's VM, named after all its members. Returns `None` if the VM has
/// no partners.
pub(crate) fn group_name(vm: &str, others: &str) -> Option<String> {
    let members = group_members(vm, others);
    let members: Vec<String> = members.into_iter().collect();
    (members.len() > 1).then(|| members.join(", "))
}
