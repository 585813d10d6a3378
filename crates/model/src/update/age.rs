//! Updates the date of the inventory.

use super::stated::Stated;
use crate::model::{InventoryDate, Plan};

/// The date of the updated plan. If the input leaves the hosts or the VMs as they are, the older part counts.
pub(super) fn updated_date(before: &Plan, input: &Plan, stated: &Stated) -> Option<InventoryDate> {
    let keeps_part = !stated.has_vms && !before.vms.is_empty()
        || !stated.has_hosts && before.hosts.iter().any(|host| host.memory.kib() > 0);
    let new = input.inventory_date?;
    if !keeps_part {
        return Some(new);
    }
    before.inventory_date.map(|old| if new.is_before(old) { new } else { old })
}

/// Explains that the input is older than the plan's inventory.
pub(super) fn doubt(before: &Plan, input: &Plan) -> Option<String> {
    let (mut old, mut new) = before.inventory_date.zip(input.inventory_date)?;
    if !new.is_before(old) {
        return None;
    }
    if new.day() != old.day() {
        (old, new) = (old.day(), new.day());
    }
    Some(format!("The input is from {new}, but the plan has a newer inventory from {old}."))
}
