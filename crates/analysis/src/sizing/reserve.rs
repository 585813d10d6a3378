//! Gives new hosts a reserve that follows the present hosts with the same software.

use headroom_model::edit::conversion::{has_known_product, is_other_product};
use headroom_model::edit::reserve::new_host_reserve;
use headroom_model::model::{Plan, PlatformId};

use super::workload::Workload;

/// Whether hosts need another operating system to change between these platforms.
pub(super) fn needs_reinstall(old: &Plan, new: &Plan) -> bool {
    is_other_product(old.platform, new.platform)
        || (old.platform == PlatformId::AzureLocal) != (new.platform == PlatformId::AzureLocal)
}

/// Whether the hosts of two plans run the same hypervisor and storage services.
pub(super) fn has_same_software(old: &Plan, new: &Plan) -> bool {
    let services = |plan: &Plan| Some(plan.storage_kind()).filter(|kind| kind.is_on_hosts());
    (!has_known_product(old) || !needs_reinstall(old, new)) && services(old) == services(new)
}

/// Gives a reserve to each host without one, if the sources have any. Returns whether it did.
pub(super) fn follow_present(plan: &mut Plan, workload: &Workload) -> bool {
    let mut is_changed = false;
    for position in 0..plan.hosts.len() {
        let sources = workload.sources().filter(|source| has_same_software(source, plan));
        if plan.hosts[position].reserve.is_none()
            && let Some(reserve) = new_host_reserve(sources, plan, &plan.hosts[position])
        {
            plan.hosts[position].reserve = Some(reserve);
            plan.assume_reserve(reserve);
            is_changed = true;
        }
    }
    is_changed
}
