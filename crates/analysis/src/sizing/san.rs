//! The SAN or NAS that new or reinstalled hosts take over, and the space that it lacks.
//!
//! A plan can have two sizes for it. `space` is measured, and only the used space of the disks counts
//! against it. `usable` is entered, and the fill level, provisioning and data reduction apply to it.
//!
//! Invariant: free space that several clusters may share is counted once.

use headroom_model::base::code;
use headroom_model::model::{DiskBudget, Plan, StorageKind};
use headroom_model::settings::pool::EffectivePool;
use headroom_model::units::{DiskSpace, Percent};

use super::sources::stores_on_hosts;
use super::storage::space_with_more_vms;

/// The known size of the external storage of some clusters.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct San {
    space: Option<DiskSpace>,
    usable: Option<DiskSpace>,
}

impl San {
    /// Adds up the storage of these clusters. One of unknown size counts as full. `None` if no size is known.
    pub fn new<'a>(plans: impl Iterator<Item = &'a Plan> + Clone) -> Option<San> {
        let plans = plans.filter(|plan| !stores_on_hosts(plan));
        let total = |own: fn(&Plan) -> Option<DiskSpace>| {
            plans.clone().find_map(own)?;
            let sizes = plans.clone().filter_map(|plan| {
                own(plan).or(measured(plan)).or(entered(plan)).or(present_disks(plan))
            });
            sizes.reduce(DiskSpace::plus)
        };
        let shared = plans.clone().filter(|plan| shares_datastores(plan));
        let free = shared.filter_map(|plan| Some(DiskBudget::new(plan)?.free()));
        let repeated = free.clone().fold(DiskSpace::default(), DiskSpace::plus);
        let repeated = repeated.minus(free.max().unwrap_or_default());
        let space = total(measured).map(|space| whole_gigabytes(space.minus(repeated)));
        let usable = total(entered).map(whole_gigabytes);
        space.or(usable).map(|_| San { space, usable })
    }

    /// The smaller of its sizes.
    pub fn size(self) -> DiskSpace {
        self.space.into_iter().chain(self.usable).min().unwrap_or_default()
    }

    /// Makes it the storage of a plan.
    pub fn attach(self, plan: &mut Plan) {
        let storage = &mut plan.storage;
        let has_margin = storage.fill.is_some() || storage.count_provisioned == Some(true);
        storage.space = self.space;
        if let Some(usable) = self.usable.or(self.space.filter(|_| has_margin)) {
            set_usable(plan, usable);
        }
    }
}

/// Specifies the usable capacity, which counts only together with the storage type.
pub(super) fn set_usable(plan: &mut Plan, usable: DiskSpace) {
    (plan.storage.kind, plan.storage.usable) = (Some(StorageKind::External), Some(usable));
}

/// Adds space to each size that the plan has.
pub(super) fn enlarge(plan: &mut Plan, added: DiskSpace) {
    for size in [&mut plan.storage.space, &mut plan.storage.usable].into_iter().flatten() {
        *size = size.plus(added);
    }
}

/// The space that is missing for the disks and for some more average VMs.
pub(super) fn missing_space(plan: &Plan, more_vms: u32) -> DiskSpace {
    let measured = DiskBudget::new(plan).map(|budget| {
        let new_disks = budget.per_vm().times(more_vms.into());
        new_disks.plus(budget.shortfall().unwrap_or_default()).minus(budget.free())
    });
    let entered = needed_usable(plan, more_vms).zip(plan.storage.usable);
    measured.max(entered.map(|(needed, usable)| needed.minus(usable))).unwrap_or_default()
}

/// The usable capacity for the disks and for some more average VMs.
pub(super) fn needed_usable(plan: &Plan, more_vms: u32) -> Option<DiskSpace> {
    let fill = EffectivePool::from_plan(plan, &plan.storage.first_pool()).fill.value;
    let shares = [plan.storage.data_reduction.unwrap_or(Percent::HUNDRED), fill];
    Some(shares.into_iter().fold(space_with_more_vms(plan, more_vms)?, |space, share| {
        space.mul_div(Percent::HUNDRED.hundredths(), share.hundredths().max(1))
    }))
}

fn measured(plan: &Plan) -> Option<DiskSpace> {
    plan.storage.space
}

/// The capacity of all pools, if each has one.
fn entered(plan: &Plan) -> Option<DiskSpace> {
    let first = plan.storage.usable?;
    plan.pools.iter().try_fold(first, |sum, pool| Some(sum.plus(pool.usable?)))
}

/// The space that a cluster evidently has. A bare list of VMs has none.
fn present_disks(plan: &Plan) -> Option<DiskSpace> {
    let disks = plan.vms.iter().filter_map(|vm| Some(vm.used_disk_space()?.times(vm.count.into())));
    disks.reduce(DiskSpace::plus).filter(|_| plan.host_count() > 0)
}

fn shares_datastores(plan: &Plan) -> bool {
    plan.shared_datastores().is_some()
        || plan.import_notes.iter().any(|note| note.code == Some(code::SHARED_DATASTORE.into()))
}

/// Rounds up to the unit of a plan file.
pub(super) fn whole_gigabytes(space: DiskSpace) -> DiskSpace {
    DiskSpace::from_gigabytes(space.bytes().div_ceil(1_000_000_000))
}
