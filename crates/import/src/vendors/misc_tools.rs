//! Notes that Ansible, Incus, NetBox and libvirt export no rules, and sets the manager for Incus.

use headroom_model::model::PlatformId;

use super::Vendor;
use crate::cells::mapped_table::MappedTable;
use crate::formats::misc_tools::{FORMATS, INCUS};
use crate::inventory::Inventory;

pub(super) const VENDOR: Vendor = Vendor { finish, ..Vendor::new(FORMATS) };

fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    super::note_no_rules(inventory, tables, FORMATS);
    for table in tables.iter().filter(|table| table.format == INCUS) {
        for origin in inventory.origins_of(table) {
            inventory.add_fact(origin, |plan| {
                if plan.platform.uses_libvirt() {
                    plan.platform = PlatformId::KvmOther;
                }
            });
        }
    }
}
