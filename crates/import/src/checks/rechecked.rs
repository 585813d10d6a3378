//! Records the columns of generic tables that were searched for local disks and placement rules.
//!
//! An update removes the earlier findings that name such a column.

use headroom_model::model::CheckKind;
use headroom_model::units::excerpt;

use super::unread_rules::{MAY_HAVE_RULES, has_pinning_word};
use crate::formats;
use crate::headers::header_row::{Recognized, RowKind};
use crate::inventory::Inventory;
use crate::layout::split::Table;

impl Inventory {
    pub(crate) fn record_searched_columns(&mut self, tables: &[Table<'_>]) {
        let lists_vms = |table: &&Table<'_>| table.recognized() == Recognized::As(RowKind::Vms);
        let vm_tables = Vec::from_iter(tables.iter().filter(lists_vms));
        let knows_hosts = self.hosts.iter().any(|host| !host.is_name_only);
        let generic_tables = tables.iter().filter(|table| {
            matches!(table.recognized(), Recognized::As(_))
                && formats::matching_formats(&table.header).is_empty()
        });
        for table in generic_tables {
            for (index, header) in table.header.raw().enumerate() {
                let place = table.place(index);
                let name = excerpt(&place.name);
                // A file may get another name every night, so it only tells tables apart that differ.
                let is_common = lists_vms(&table)
                    && vm_tables.iter().all(|other| other.header.raw().any(|raw| raw == header));
                let phrase =
                    if is_common { format!("column “{name}”") } else { place.see_column() };
                let cells = || table.rows.iter().map(|row| row.cell(index).trim());
                // A blank column does not show where the disks are, but it has no rules.
                let is_blank = cells().all(str::is_empty);
                if !is_blank {
                    self.rechecked.push((CheckKind::Storage, phrase.clone()));
                }
                // A cell may name a host that only the plan has.
                if lists_vms(&table) && (knows_hosts || !cells().any(has_pinning_word)) {
                    self.rechecked.push((CheckKind::Rules, phrase));
                }
                if is_common && (is_blank || knows_hosts && table.header.has_current_host()) {
                    self.rechecked.push((CheckKind::Rules, format!("{MAY_HAVE_RULES} {name}. ")));
                }
            }
        }
    }
}
