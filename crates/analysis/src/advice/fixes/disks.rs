//! Proposes storage changes so that VM disks fit and survive failures.
//!
//! The size of external storage is calculated, and the number of drives is found by linear search.
//!
//! Invariant: a proposed size or drive count was tested to fit the pool's data. The steps for
//! surviving failures are only candidates, which the caller must assess.

use std::collections::BTreeMap;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::with_probes;
use headroom_model::base::sorting::inserted;
use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::{DiskBudget, FailureUnit, Plan, Protection, StorageKind};
use headroom_model::units::{DiskSpace, Percent};
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::{Pool, StorageModel};
use headroom_solver::validate;

use super::super::change::{add_drives, assumed_drives};
use super::draft::plan_after;
use super::fix::Fix;

/// Maximum drives per host: the bays of a 2U server.
const MAX_DRIVES: u32 = 24;

/// Steps that may let storage survive these failures. Empty if it already does.
pub(super) fn storage_survival_steps(
    plan: &Plan,
    assessment: &Assessment,
    failures: u32,
) -> Vec<Fix> {
    let health = assessment.ground.after(failures).data;
    let Some(storage) = assessment.ground.data.as_ref() else {
        return Vec::new();
    };
    let Some(pool) = storage.weakest(failures).filter(|_| health != Health::Kept) else {
        return Vec::new();
    };
    if pool.is_external() && survives_one_room(plan) && plan.pools.is_empty() {
        return vec![if pool.storage.is_mirrored { Fix::ThirdPlace } else { Fix::MirrorStorage }];
    }
    if pool.is_external() {
        let pools = storage.pools.iter().filter(|pool| {
            pool.is_external()
                && pool.storage.is_needed
                && pool.survives(&[], failures) != Health::Kept
        });
        let pools = pools.filter_map(|pool| plan.pool_index(&pool.storage.name));
        return vec![Fix::StorageElsewhere(pools.collect())];
    }
    let move_witness = pool.storage.kind.has_witness().then_some(Fix::DataWitnessElsewhere);
    if health != Health::Lost {
        return move_witness.into_iter().collect();
    }
    let unit = assessment.cluster.failure_unit;
    let separate_copies = (unit != FailureUnit::Host).then_some(Fix::KeepCopiesApart(unit));
    if pool.storage.kind == StorageKind::Ceph && survives_one_room(plan) {
        // Source: Ceph, "Stretch Clusters".
        let is_apart = plan.storage.apart == Some(unit);
        let has_four_copies = pool.storage.protection == Protection::FourCopies;
        let steps = [
            (!pool.storage.has_outside_monitor).then_some(Fix::AddTieBreaker),
            separate_copies.filter(|_| !is_apart),
            (!has_four_copies).then_some(Fix::Protect(Protection::FourCopies)),
        ];
        return steps.into_iter().flatten().collect();
    }
    let stronger = pool.protection_for(failures);
    let stronger = stronger.map(|(protection, _)| Fix::Protect(protection));
    let needs_tie_breaker = pool.storage.kind == StorageKind::Ceph
        && !pool.storage.has_outside_monitor
        && pool.storage.places.len() == 2;
    let witness = move_witness.or(needs_tie_breaker.then_some(Fix::AddTieBreaker));
    separate_copies.into_iter().chain(witness).chain(stronger).collect()
}

/// A protection that survives these failures but does not fit today, and the drives that it needs.
pub(super) fn protection_with_drives(
    plan: &Plan,
    assessment: &Assessment,
    failures: u32,
) -> Vec<Fix> {
    let is_lost = assessment.ground.after(failures).data == Health::Lost;
    let pool = assessment.ground.data.as_ref().and_then(|storage| storage.weakest(failures));
    let pool = pool.filter(|pool| is_lost && !pool.is_external());
    let protection = pool.filter(|pool| pool.protection_for(failures).is_none()).and_then(|pool| {
        pool.protection_on_more_hosts(failures).filter(|new| *new != pool.storage.protection)
    });
    let Some(protect) = protection.map(Fix::Protect) else { return Vec::new() };
    let drives = disk_space_steps(&plan_after(plan, std::slice::from_ref(&protect)), None);
    if drives.is_empty() { drives } else { [vec![protect], drives].concat() }
}

/// Steps that enlarge external storage or add host drives until the disks fit. `month` is when
/// growth makes that necessary, or `None` for now.
pub(super) fn disk_space_steps(plan: &Plan, month: Option<u32>) -> Vec<Fix> {
    let larger = larger_storage(plan).filter(|pools| !pools.is_empty());
    let larger = larger.map(|pools| Fix::Enlarge { month, pools });
    let drives = more_drives(plan).filter(|pools| !pools.is_empty());
    let drives = drives.map(|pools| Fix::AddDrives { month, pools });
    larger.into_iter().chain(drives).collect()
}

/// Enlarges the measured space so that the disks fit, with those of one more VM.
pub(super) fn add_disk_space(plan: &mut Plan) -> Option<Fix> {
    let budget = DiskBudget::new(plan)?;
    let added = budget.shortfall()?.plus(budget.per_vm());
    plan.set_free_space(budget.per_vm(), plan.storage.space_hosts.is_some());
    Some(Fix::AddDiskSpace(added))
}

/// The index of each external pool that is too small, with a sufficient size in whole GB.
fn larger_storage(plan: &Plan) -> Option<Vec<(usize, DiskSpace)>> {
    const GB: u64 = 1_000_000_000;
    let storage = StorageModel::from_cluster(&validate::cluster(plan)?)?;
    let full = storage.pools.iter().filter(|pool| pool.is_external() && !pool.data_fits(0));
    let pools = full.filter_map(|pool| {
        let (used, fill) = (pool.storage.used, pool.storage.fill);
        let min_size = used.mul_div(Percent::HUNDRED.hundredths(), fill.hundredths());
        let sizes = (0..=2).map(|extra| DiskSpace::from_gigabytes(min_size.bytes() / GB + extra));
        let enough = sizes.into_iter().find(|size| size.share(fill) >= used)?;
        Some((plan.pool_index(&pool.storage.name)?, enough))
    });
    Some(pools.collect())
}

/// The index of each host-based pool that is too small, with the number of drives to add per host.
/// They leave room for one more typical VM, if the bays allow that.
fn more_drives(plan: &Plan) -> Option<Vec<(usize, u32)>> {
    let full = full_host_pools(plan)?.into_iter();
    let pools = full.filter_map(|(pool_index, drives)| {
        let enough_for = |plan: &Plan| {
            (1..=MAX_DRIVES.saturating_sub(drives)).find(|extra| {
                let mut larger = plan.clone();
                add_drives(&mut larger, pool_index, *extra);
                full_host_pools(&larger).is_some_and(|full| !full.contains_key(&pool_index))
            })
        };
        Some((pool_index, enough_for(&with_probes(plan, 1)).or_else(|| enough_for(plan))?))
    });
    Some(pools.collect())
}

/// The host-based pools that are too small, now or after a rebuild. Maps each pool index to the
/// most drives that any host has for it. A pool that shares the first pool's drives counts as pool
/// 0.
fn full_host_pools(plan: &Plan) -> Option<BTreeMap<usize, u32>> {
    let cluster = validate::cluster(plan)?;
    let storage = StorageModel::from_cluster(&cluster)?;
    let is_full = |pool: &&Pool| !pool.is_external() && !pool.data_fits(cluster.failures);
    let full = storage.pools.iter().filter(is_full).filter_map(|pool| {
        let pool_index =
            if pool.storage.shares_drives { 0 } else { plan.pool_index(&pool.storage.name)? };
        let holders = pool.storage.holders.iter();
        let drives = holders.map(|holder| holder.drives).max()?;
        let assumed = assumed_drives(plan).filter(|_| pool_index == 0);
        Some((pool_index, assumed.or((drives > 0).then_some(drives))?))
    });
    Some(inserted(full))
}
