//! Derives the reserve of new hosts from the one that the present hosts have.
//!
//! The present hosts of the nearest size give their highest reserve, which changes by as much as the
//! default does between the two hosts.
//!
//! Invariant: a host of today's size never reserves less than any of today's.

use std::cmp::Reverse;

use headroom_model::edit::conversion::{changes_product, has_known_product};
use headroom_model::model::{HostGroup, Plan, PlatformId};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;

use super::workload::Workload;

/// Whether hosts need another operating system to change between these platforms.
pub(super) fn needs_reinstall(old: &Plan, new: &Plan) -> bool {
    changes_product(old, new)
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
        if plan.hosts[position].reserve.is_none()
            && let Some(reserve) = derived(plan, &plan.hosts[position], workload)
        {
            plan.hosts[position].reserve = Some(reserve);
            plan.edit_extras().assume_reserve(reserve);
            is_changed = true;
        }
    }
    is_changed
}

fn derived(plan: &Plan, host: &HostGroup, workload: &Workload) -> Option<Memory> {
    let sources = workload.sources().filter(|source| has_same_software(source, plan));
    let present = sources.flat_map(|source| source.hosts.iter().map(move |old| (source, old)));
    let present = present.filter(|(_, old)| old.count > 0 && old.memory > Memory::ZERO);
    // Equal hosts report slightly different amounts.
    let gib_apart = |old: &HostGroup| (old.memory.gib() - host.memory.gib()).abs().round() as u64;
    let (source, old) = present
        .min_by_key(|(source, old)| (gib_apart(old), Reverse(host_reserve(source, old).value)))?;
    let reserve = old.reserve?;
    let memory = if gib_apart(old) == 0 { host.memory } else { old.memory };
    let old_default =
        host_reserve(source, &HostGroup { memory, reserve: None, ..old.clone() }).value;
    let new_default = host_reserve(plan, host).value;
    let kib = reserve.plus(new_default).minus(old_default).max(reserve.min(new_default)).kib();
    let rounded =
        if new_default == old_default { reserve } else { Memory::from_mib(kib.div_ceil(1024)) };
    Some(rounded).filter(|reserve| *reserve < host.memory)
}
