//! Finds the disk space that a new installation must buy, and puts it into its plan.
//!
//! Invariant: the plan has exactly the advised space, so its status and headroom hold with that.

use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::{HostGroup, Plan};
use headroom_model::units::DiskSpace;

use super::inputs::Inputs;
use crate::advice::change::is_in_service;
use crate::sizing::san::{San, enlarge, missing_space, needed_usable, set_usable};
use crate::sizing::storage::{needed_raw, rounded_up};
use crate::sizing::workload::Workload;

/// Disk space to buy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpacePurchase {
    /// Drives with this raw capacity for each host.
    Drives(DiskSpace),
    /// A SAN or NAS with this usable capacity.
    NewSan(DiskSpace),
    /// More space for the present SAN or NAS.
    Addition {
        /// The space to add.
        added: DiskSpace,
        /// The part of it that the disks lack without any further VM.
        missing: DiskSpace,
    },
}

impl SpacePurchase {
    /// What a plan needs for more average VMs, in place of the purchase that it already includes.
    pub(super) fn for_more_vms(
        plan: &Plan,
        included: Option<SpacePurchase>,
        more_vms: u32,
    ) -> Option<SpacePurchase> {
        if plan.storage_kind().is_on_hosts() {
            return raw_per_host(plan, more_vms).map(SpacePurchase::Drives);
        }
        let has_size = plan.storage.space.or(plan.storage.usable).is_some();
        let (added, missing) = match included {
            Some(SpacePurchase::Addition { added, missing }) => (added, missing),
            Some(SpacePurchase::NewSan(usable)) => {
                let usable = rounded_up(usable.plus(missing_space(plan, more_vms)));
                return Some(SpacePurchase::NewSan(usable));
            }
            None if has_size => Default::default(),
            _ => return needed_usable(plan, more_vms).map(rounded_up).map(SpacePurchase::NewSan),
        };
        let added = rounded_up(added.plus(missing_space(plan, more_vms)));
        Some(SpacePurchase::Addition { added, missing })
    }
}

/// The raw capacity that each host in service needs, if all have the same.
pub(super) fn raw_per_host(plan: &Plan, more_vms: u32) -> Option<DiskSpace> {
    let in_service = plan.hosts.iter().filter(|host| is_in_service(host));
    let largest = in_service.clone().max_by_key(|host| host.memory)?;
    let count = in_service.map(|host| host.count).sum();
    let host = HostGroup { count, ..HostGroup::new("host", largest.memory, largest.cores) };
    let mut uniform = Plan { hosts: vec![host], ..plan.clone() };
    uniform.storage.drive_size = None;
    if survives_one_room(plan) {
        // The smaller room must store as much as the other.
        uniform.hosts[0].count -= count % 2;
    } else {
        (uniform.policy.failure_unit, uniform.policy.witness_place) = (None, None);
        uniform.storage.apart = None;
    }
    needed_raw(&uniform, more_vms)
}

/// The external storage of the hosts. Hosts without VMs or storage take over that of the VMs.
pub(super) fn present_san(inputs: &Inputs, workload: &Workload) -> Option<San> {
    let sources = Vec::from_iter(workload.sources());
    let occupied = &sources[..inputs.occupied_owners()];
    let empty = inputs.owners.iter().filter(|owner| owner.vm_count() == 0);
    let own = San::new(occupied.iter().chain(empty).copied());
    if occupied.is_empty() { own.or_else(|| San::new(sources.iter().copied())) } else { own }
}

/// Gives the plan this storage. If the disks do not fit, adds space for them and one more VM.
pub(super) fn keep_san(plan: &mut Plan, san: San) -> Option<SpacePurchase> {
    san.attach(plan);
    let missing = Some(missing_space(plan, 0)).filter(|space| space.bytes() > 0)?;
    let added = rounded_up(missing_space(plan, 1));
    enlarge(plan, added);
    Some(SpacePurchase::Addition { added, missing })
}

/// Gives the plan external storage for the disks and one more VM.
pub(super) fn buy_san(plan: &mut Plan) -> Option<SpacePurchase> {
    let usable = rounded_up(needed_usable(plan, 1)?);
    set_usable(plan, usable);
    Some(SpacePurchase::NewSan(usable))
}
