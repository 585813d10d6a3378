//! Reads the HA id and the CPU load of Proxmox VE guests.

use super::collected::fields::service_id;
use super::{Vendor, proxmox_cluster};
use crate::cells::cpu_load::set_vm_share;
use crate::cells::mapped_table::Entry;
use crate::formats::proxmox::{FORMATS, GUESTS};
use crate::inventory::VmRecord;

fn read_guest(entry: &Entry<'_>, record: &mut VmRecord) {
    set_id(entry, record);
    if entry.table().format == GUESTS {
        let share = entry.field("cpu").and_then(|cell| cell.parse().ok());
        set_vm_share(&mut record.vm, share);
    }
}

/// Stores the id by which HA addresses a guest.
fn set_id(entry: &Entry<'_>, record: &mut VmRecord) {
    let kind = if record.vm.restarts_to_move { "ct" } else { "vm" };
    let from_vmid = || Some(format!("{kind}:{}", entry.field("vmid")?));
    record.vm.ids = service_id(&record.id).or_else(from_vmid).into_iter().collect();
}

pub(super) const VENDOR: Vendor = Vendor {
    on_vm: read_guest,
    finish: proxmox_cluster::finish,
    rules_source: "the output of proxmox-ve.sh",
    ..Vendor::new(FORMATS)
};
