//! Changes the data protection of a running cluster, and scales its measured disk space.
//!
//! Entering a protection is different. It may describe copies that the data has had all along, so
//! the model drops a measurement that contradicts it.
//!
//! Invariant: the measured space of storage on the hosts is never lost.

use headroom_model::edit::conversion::edit_field;
use headroom_model::model::{Plan, Protection, StorageKind};
use headroom_model::settings::pool::EffectivePool;
use headroom_model::units::DiskSpace;
use headroom_solver::survival::storage::scheme::scheme;

/// The path of the setting.
pub(crate) const PROTECTION_PATH: &str = "storage.protection";

/// Gives the data another protection.
pub(crate) fn change_protection(plan: &mut Plan, protection: Protection) {
    let before = plan.clone();
    edit_field(plan, PROTECTION_PATH, |plan| plan.storage.protection = Some(protection));
    scale_measured_space(&before, plan);
}

/// Gives `plan` the space that the drives of `before` offer with its protection.
pub(crate) fn scale_measured_space(before: &Plan, plan: &mut Plan) {
    const GB: u64 = 1_000_000_000;
    let Some(space) = before.storage.space.filter(|_| plan.storage_kind().is_on_hosts()) else {
        return;
    };
    let [(old_raw, old_data), (new_raw, new_data)] = [before, plan].map(overhead);
    let scaled = space.mul_div(old_raw * new_data, old_data * new_raw);
    plan.storage.space = Some(DiskSpace::from_gigabytes(scaled.bytes() / GB));
    plan.storage.space_hosts = before.storage.space_hosts;
    plan.import_notes.retain(|note| {
        !note.is_about_new_storage() || before.import_notes.iter().any(|old| old == note)
    });
}

/// The raw space that an amount of data takes, and that amount.
fn overhead(plan: &Plan) -> (u64, u64) {
    let kind = plan.storage_kind();
    let protection = EffectivePool::from_plan(plan, &plan.storage.first_pool()).protection.value;
    // An import measures vSAN with two copies, and its parity needs no more than that.
    let is_vsan = matches!(kind, StorageKind::VsanOriginal | StorageKind::VsanExpress);
    match protection {
        Protection::ThreeCopies => (3, 1),
        Protection::FourCopies | Protection::NestedMirror => (4, 1),
        _ => scheme(kind, protection, plan.host_count() as u32, plan.storage.drives.unwrap_or(0))
            .filter(|_| !is_vsan)
            .map_or((2, 1), |scheme| (scheme.taken, scheme.written)),
    }
}
