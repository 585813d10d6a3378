//! Decides what an action costs beyond work. An action is free if it has no sacrifice.

use headroom_model::model::{AccessKind, Plan, Protection, VmGroup};

use super::super::recommendation::Baseline;
use super::fix::{Cost, Fix};
use super::part::{self, Part};

/// What keeps an action from being free, from the lesser.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sacrifice {
    /// It needs hardware or storage space.
    Hardware,
    /// It lets some VMs stay down with their hosts.
    Restarts,
    /// It gives up a rule, a target or a device.
    Safeguard,
    /// It gives up a copy of data.
    Redundancy,
}

/// The greatest sacrifice of these parts, if they start from `before`.
pub(super) fn greatest(before: Baseline, parts: &[Part]) -> Option<Sacrifice> {
    part::fixes(parts).filter_map(|fix| of_fix(before, fix)).max()
}

pub(super) fn of_fix(before: Baseline, fix: &Fix) -> Option<Sacrifice> {
    match fix {
        Fix::Protect(protection) if !is_stronger(before, *protection) => {
            Some(Sacrifice::Redundancy)
        }
        Fix::ProvideAccess(gap) if gap.kind() == Some(AccessKind::Device) => {
            Some(Sacrifice::Safeguard)
        }
        Fix::ShareDisks(vms) if is_any_bound(before.plan, vms) => Some(Sacrifice::Safeguard),
        Fix::ShareDisks(_) if lacks_shared_storage(before.plan) => Some(Sacrifice::Hardware),
        Fix::LeaveDown { .. } | Fix::LeaveBoundDown { .. } => Some(Sacrifice::Restarts),
        Fix::AddDiskSpace(_)
        | Fix::Enlarge { .. }
        | Fix::AddDrives { .. }
        | Fix::StorageElsewhere(_)
        | Fix::MirrorStorage
        | Fix::LinkSpeed(_) => Some(Sacrifice::Hardware),
        _ => match fix.cost() {
            Cost::Setting | Cost::Moves | Cost::Work => None,
            Cost::Later | Cost::Purchase => Some(Sacrifice::Hardware),
            Cost::Wish => Some(Sacrifice::Safeguard),
        },
    }
}

/// Whether one of these VMs is bound to its host for an unknown reason, which may be a device.
fn is_any_bound(plan: &Plan, names: &[String]) -> bool {
    let mut bound = plan.vms.iter().filter(|vm| vm.host_bound && !vm.is_bound_by_access());
    bound.any(|vm| vm.member_names().any(|name| names.contains(&name)))
}

/// Whether every VM has only local disks, and the plan names no storage that they could move to.
fn lacks_shared_storage(plan: &Plan) -> bool {
    plan.storage.kind.is_none()
        && plan.pools.is_empty()
        && plan.vms.iter().all(VmGroup::has_only_local_disks)
}

/// Whether a protection is the first pool's own, or survives the loss of more drives.
fn is_stronger(before: Baseline, protection: Protection) -> bool {
    let pool = before.assessment.ground.data.as_ref().and_then(|storage| storage.pools.first());
    let current = pool.map_or(protection, |pool| pool.storage.protection);
    current == protection || spare_pieces(protection) > spare_pieces(current)
}

/// How many copies or fragments of the data may be lost.
fn spare_pieces(protection: Protection) -> u32 {
    match protection {
        Protection::TwoCopies | Protection::SingleParity => 1,
        Protection::ThreeCopies | Protection::DualParity | Protection::NestedParity => 2,
        Protection::FourCopies | Protection::NestedMirror => 3,
    }
}
