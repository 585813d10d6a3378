//! Moves a plan to another platform or storage type.
//!
//! The hardware, the VMs, their rules and the user's targets stay. A setting of the whole plan is cleared if
//! its row is `platform_specific`. Hosts and VMs are destructured in full, so that a new field of
//! theirs needs a decision here.
//!
//! Invariant: naming a platform or a storage type that was unknown, or another version, drops nothing.

mod platform;
mod space;
mod storage;
mod warnings;

pub(crate) use space::adapt_imported_space;
pub(super) use storage::own_storage;
pub use warnings::warnings;

use crate::model::{Assumable, ImportNote, Plan, PlatformId};
use crate::settings::host::host_reserve;
use crate::settings::transport::TransportOption;

/// Drops or converts whatever no longer applies to `plan`, which is `before` with another platform,
/// storage type or data protection. [`warnings()`] describes the result.
pub fn convert(before: &Plan, plan: &mut Plan) {
    if before.platform != plan.platform && !has_known_product(before) {
        return;
    }
    if before.platform != plan.platform
        && before.is_assumed(Assumable::Platform)
        && plan.unsupported_storage().is_none()
    {
        return;
    }
    let is_other_product = is_other_product(before.platform, plan.platform);
    if is_other_product {
        platform::convert(plan, before.is_imported());
        storage::replace_unsupported(plan);
        // On KubeVirt, that is the limit of pods.
        plan.policy.vms_per_host.take_if(|_| before.is_kubevirt());
    }
    let is_other_storage = storage::is_replaced(before, plan, is_other_product);
    if is_other_storage {
        storage::convert(before, plan);
        space::forget(plan, before.is_imported());
    } else {
        space::convert(before, plan);
    }
    if before.is_imported() && (is_other_product || is_other_storage) {
        // The memory of storage services that stay is a part of the reserve.
        let keeps_storage = !is_other_storage && plan.storage_kind().is_on_hosts();
        drop_reserves(plan, keeps_storage || !is_other_product);
    }
}

/// Selects a platform or a version by its key, and converts the plan. Returns false if the key is unknown.
pub fn move_to_platform(plan: &mut Plan, key: &str) -> bool {
    let before = plan.clone();
    let is_known = plan.set_platform_key(key);
    convert(&before, plan);
    is_known
}

/// Makes an edit of the field with this path, which ends its assumption. It converts the plan if that
/// changes its storage.
pub fn edit_field<T>(plan: &mut Plan, path: &str, edit: impl FnOnce(&mut Plan) -> T) -> T {
    let before = STORAGE_PATHS.contains(&path).then(|| plan.clone());
    let transport = (path == TRANSPORT_PATH).then(|| TransportOption::from_plan(plan));
    let result = edit(plan);
    if let Some(transport) = transport {
        transport.forget_throughput(plan);
    }
    // `confirm_host_field` ends the assumptions about single hosts.
    if let Some(field) = Assumable::from_path(path).filter(|field| *field != Assumable::HostReserve)
    {
        plan.confirm(field);
    }
    if let Some(before) = before {
        convert(&before, plan);
    }
    space::settle(plan);
    plan.drop_ended_assumptions();
    result
}

/// The fields whose edits convert the storage.
pub const STORAGE_PATHS: [&str; 2] = ["storage.kind", "storage.protection"];

const TRANSPORT_PATH: &str = "network.transport";

/// The fields whose edits can reset others, in the order in which to set them.
pub const RESETTING_PATHS: [&str; 3] = [STORAGE_PATHS[0], STORAGE_PATHS[1], TRANSPORT_PATH];

/// Whether two platforms have different settings. An inventory cannot tell XenServer from XCP-ng.
pub fn is_other_product(old: PlatformId, new: PlatformId) -> bool {
    let uses_xapi = |platform| matches!(platform, PlatformId::XenServer8 | PlatformId::XcpNg);
    !(old.is_same_product(new) || uses_xapi(old) && uses_xapi(new))
}

/// An import assumes vSphere only for an input that shows it, so that only the version is a guess.
pub fn has_known_product(plan: &Plan) -> bool {
    plan.platform.is_same_product(PlatformId::Vsphere8)
        || !plan.import_notes.iter().any(ImportNote::is_platform_guess)
}

/// Restores the default reserves, in place of those that were measured with other software.
fn drop_reserves(plan: &mut Plan, keeps_larger: bool) {
    for position in 0..plan.hosts.len() {
        if let Some(measured) = plan.hosts[position].reserve.take()
            && keeps_larger
            && measured >= host_reserve(plan, &plan.hosts[position]).value
        {
            plan.hosts[position].reserve = Some(measured);
        }
    }
}
