//! Compares the host column of each generic VM table with the hosts that other tables list.

use headroom_model::base::Interner;
use headroom_model::model::short_name;

use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::{Column, VM_NAMES};
use crate::headers::header_row::RowKind;
use crate::layout::split::Table;
use crate::values::names::name_stem;

/// The stems of the listed hosts' names. A row with a count lists all hosts with its stem.
#[derive(Debug, Default)]
pub(crate) struct ListedHosts(Interner<String>);

impl ListedHosts {
    pub(crate) fn new(tables: &[Table<'_>]) -> ListedHosts {
        let names = tables.iter().flat_map(|table| table.values(RowKind::Hosts, Column::Name));
        ListedHosts(names.map(|name| name_stem(&name)).collect())
    }

    /// Whether these cells name hosts. Without a host table, all do but a single word such as “any”.
    pub(crate) fn are_named_in(&self, cells: &Interner<&str>) -> bool {
        if self.0.is_empty() {
            cells.len() > 1 || cells.iter().any(|cell| name_stem(cell) != cell.to_lowercase())
        } else {
            cells.iter().any(|cell| self.0.contains(&name_stem(cell)))
        }
    }

    /// Finds a “Hostname” that is the guest's own, because it differs in each row and resembles no host.
    pub(crate) fn guest_name_column(&self, table: &Table<'_>) -> Option<usize> {
        let index = table.header.find_key("hostname").filter(|_| !table.has_vendor_format())?;
        let cells = table.rows.iter().map(|row| row.cell(index).trim());
        let cells = Vec::from_iter(cells.filter(|cell| !cell.is_empty()));
        let is_read_as_host = table.hosts_of_vms().contains(&cells.first()?.to_lowercase());
        let are_unique =
            Interner::from_iter(cells.iter().map(|cell| short_name(cell))).len() == cells.len();
        let stems = Interner::from_iter(cells.iter().map(|cell| name_stem(cell)));
        let names_vms = |header| {
            [VM_NAMES, "name"].iter().any(|names| ColumnHeader::new(header).matches(names))
        };
        let may_be_hosts = stems.len() < 2
            || !stems.is_disjoint(&self.0)
            || self.0.is_empty() && table.header.raw().any(names_vms);
        (is_read_as_host && are_unique && !may_be_hosts).then_some(index)
    }
}
