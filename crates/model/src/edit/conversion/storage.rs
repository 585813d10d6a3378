//! Drops the settings that belong to the former storage type. The drives stay.

use crate::model::{Assumable, Plan, Platform, Pool, StorageKind};

/// The storage type that a platform includes, if any.
pub(in crate::edit) fn own_storage(facts: &Platform) -> Option<StorageKind> {
    // Other platforms can use the storage of Nutanix, but do not include it.
    let included = facts.storages.iter().copied().find(|kind| *kind != StorageKind::Nutanix);
    facts.implied_storage.map(|implied| implied.value).or(included)
}

/// Replaces the storage types that the platform lacks with its own, if it has one.
pub(super) fn replace_unsupported(plan: &mut Plan) {
    let facts = plan.platform_facts();
    let own = own_storage(facts);
    let is_unsupported =
        |kind: Option<StorageKind>| kind.is_some_and(|kind| !facts.has_storage(kind));
    if is_unsupported(plan.storage.kind) {
        plan.storage.kind = own;
        plan.assume(Assumable::StorageKind);
    }
    for pool in plan.pools.iter_mut().filter(|pool| is_unsupported(pool.kind)) {
        pool.kind = own;
        convert_pool(pool);
    }
}

/// Whether the first pool is another storage, instead of the same one with a more exact type.
pub(super) fn is_replaced(before: &Plan, plan: &Plan, is_other_product: bool) -> bool {
    let (old, new) = (before.storage_kind(), plan.storage_kind());
    match old {
        StorageKind::NotTold if before.storage.space.is_none() => false,
        StorageKind::NotTold if before.storage.space_hosts.is_some() => {
            is_other_product || new == StorageKind::External
        }
        // The storage of Nutanix appears to a hypervisor as external.
        StorageKind::NotTold | StorageKind::External => {
            new.is_on_hosts() && (is_other_product || new != StorageKind::Nutanix)
        }
        // No export shows the architecture of vSAN.
        _ => old != new && !(is_vsan(old) && is_vsan(new)),
    }
}

pub(super) fn is_vsan(kind: StorageKind) -> bool {
    matches!(kind, StorageKind::VsanOriginal | StorageKind::VsanExpress)
}

/// Converts a plan whose first pool has another type. The measured space follows later.
pub(super) fn convert(before: &Plan, plan: &mut Plan) {
    let storage = &mut plan.storage;
    (storage.protection, storage.fill, storage.data_reduction) = (None, None, None);
    (storage.write, storage.read, storage.usable, storage.place) = (None, None, None, None);
    (storage.drive_letter_per_vm, storage.replication_seconds) = (None, None);
    storage.degraded_volumes.clear();
    storage.space_by_datastore.clear();
    for host in &mut plan.hosts {
        (host.drives_down, host.ceph_monitor_down) = (false, false);
    }
    for pool in &mut plan.pools {
        // A pool on the drives of the first one changes with it.
        let shares_drives = before.storage_kind().is_on_hosts() && !pool.has_drives();
        pool.kind.take_if(|kind| shares_drives && *kind == before.storage_kind());
        if pool.kind.is_none() {
            convert_pool(pool);
        }
    }
    if plan.storage_kinds().all(|kind| kind != StorageKind::Ceph) {
        plan.hosts.iter_mut().for_each(|host| host.ceph_monitor = None);
    }
    if before.storage_kind() == StorageKind::Replicated
        && plan.storage_kind() != StorageKind::NotTold
    {
        for vm in plan.vms.iter_mut().filter(|vm| !vm.copies_on.is_empty()) {
            (vm.copies_on, vm.local_disks) = (Vec::new(), false);
        }
    }
}

fn convert_pool(pool: &mut Pool) {
    let Pool {
        protection,
        fill,
        usable,
        place,
        name: _,
        kind: _,
        drives: _,
        drive_size: _,
        hosts: _,
        apart: _,
    } = pool;
    (*protection, *fill, *usable, *place) = (None, None, None, None);
}
