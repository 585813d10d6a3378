//! Converts the measured disk space, or leaves the storage check unconfirmed without it.

use super::storage::{is_replaced, is_vsan};
use crate::base::code;
use crate::model::{CheckKind, DiskBudget, ImportNote, NoteResult, Plan, Protection, StorageKind};
use crate::settings::choices::Choice;
use crate::settings::pool::EffectivePool;
use crate::units::DiskSpace;

const GIGABYTE: u64 = 1_000_000_000;

/// Scales the space of one storage from the data protection of `before` to that of `plan`.
pub(super) fn convert(before: &Plan, plan: &mut Plan) {
    let (kind, old, new) = (plan.storage_kind(), protection(before), protection(plan));
    if plan.import_notes.iter().any(is_open) && (before.storage_kind(), old) != (kind, new) {
        return forget(plan, true);
    }
    // Only the space of vSAN rests on an assumed protection. Other storage reports its usable space.
    let is_named = before.storage.protection.is_none() && !is_vsan(before.storage_kind());
    let Some(space) = plan.storage.space.filter(|_| old != new && kind.is_on_hosts() && !is_named)
    else {
        return;
    };
    // The parity of vSAN needs no more space than two copies.
    let [old, new] = [old, new].map(|scheme| copies(scheme).or(is_vsan(kind).then_some(2)));
    let Some((old, new)) = old.zip(new) else { return forget(plan, true) };
    plan.storage.space =
        Some(DiskSpace::from_gigabytes(space.mul_div(old, new).bytes() / GIGABYTE));
    // The data may have had these copies all along.
    let is_short = DiskBudget::new(plan).is_some_and(|budget| budget.shortfall().is_some());
    if is_short && before.storage.protection.is_none() {
        forget(plan, true);
    }
}

/// Converts the space that an update has taken from `input`, if the plan has other storage.
pub(crate) fn adapt_imported_space(before: &Plan, input: &Plan, plan: &mut Plan) {
    if input.storage.space.is_none() {
        return settle(plan);
    }
    // Storage on the hosts can appear to them as external, so only a finding shows that it is new.
    let is_new = plan.import_notes.iter().any(ImportNote::is_about_new_storage);
    if (is_new || input.storage_kind().is_on_hosts()) && is_replaced(input, plan, false) {
        (plan.storage.space, plan.storage.space_hosts) =
            (before.storage.space, before.storage.space_hosts);
    } else {
        convert(input, plan);
        settle(plan);
    }
}

/// Drops the measured space. Real hosts have a certain capacity, so a finding asks for it.
pub(super) fn forget(plan: &mut Plan, is_imported: bool) {
    let had_space = plan.storage.space.take().is_some();
    plan.storage.space_hosts = None;
    plan.import_notes.retain(|note| !note.is_about_new_storage());
    if (is_imported || had_space) && !is_settled(plan) {
        let note = ImportNote::new(CheckKind::Storage, NoteResult::NotExported, finding(plan));
        plan.import_notes.push(ImportNote { code: Some(code::NEW_STORAGE.into()), ..note });
    }
}

/// Removes the finding of [`forget`] once the plan has the capacity.
pub(super) fn settle(plan: &mut Plan) {
    if plan.import_notes.iter().any(is_open) && is_settled(plan) {
        plan.import_notes.retain(|note| !is_open(note));
    }
}

fn is_open(note: &ImportNote) -> bool {
    note.is_about_new_storage() && note.result != NoteResult::Read
}

/// Whether the capacity is specified, or does not depend on the hosts.
fn is_settled(plan: &Plan) -> bool {
    let storage = &plan.storage;
    let has_drives = plan.hosts.iter().all(|host| {
        let size = host.drive_size.or(storage.drive_size);
        host.drives == Some(0) || host.drives.or(storage.drives).and(size).is_some()
    });
    match plan.storage_kind() {
        StorageKind::NotTold => false,
        StorageKind::External => true,
        _ => has_drives || storage.raw.or(storage.space).is_some(),
    }
}

fn finding(plan: &Plan) -> String {
    let (kind, scheme) = (plan.storage_kind(), protection(plan));
    if kind == StorageKind::NotTold {
        return "The storage on the hosts needs a replacement.".to_owned();
    }
    let used = plan.vms.iter().filter_map(|vm| Some(vm.used_disk_space()?.times(vm.count.into())));
    let need = match (used.reduce(DiskSpace::plus), copies(scheme)) {
        (Some(used), Some(copies)) => format!(
            " With {}, {used} of disks need at least {} of raw space.",
            scheme.word().phrase,
            used.times(copies)
        ),
        (Some(used), None) => format!(" The disks use {used} without parity."),
        (None, _) => String::new(),
    };
    format!("The capacity of {} is unknown.{need}", kind.word().label)
}

fn protection(plan: &Plan) -> Protection {
    EffectivePool::from_plan(plan, &plan.storage.first_pool()).protection.value
}

/// `None` for parity, whose overhead depends on the number of hosts.
fn copies(protection: Protection) -> Option<u64> {
    match protection {
        Protection::TwoCopies => Some(2),
        Protection::ThreeCopies => Some(3),
        Protection::FourCopies | Protection::NestedMirror => Some(4),
        Protection::SingleParity | Protection::DualParity | Protection::NestedParity => None,
    }
}
