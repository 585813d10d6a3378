//! Proposes storage changes so that VM disks fit and survive failures.

use std::collections::BTreeMap;

use super::super::change::add_drives;
use super::Step;
use crate::assess::Answers;
use crate::model::{FailureUnit, Plan};
use crate::survival::Health;
use crate::survival::storage::{Data, Pool};
use crate::units::{DiskSpace, Percent};
use crate::validate;

/// Maximum drives per host: the bays of a 2U server.
const MAX_DRIVES: u32 = 24;

/// What may let the data survive these failures, if they do not.
pub(super) fn for_data(plan: &Plan, answers: &Answers, failures: u32) -> Vec<Step> {
    let standing = answers.ground.after(failures).data;
    let Some(data) = answers.ground.data.as_ref() else {
        return Vec::new();
    };
    let Some(pool) = data.weakest(failures).filter(|_| standing != Health::Kept) else {
        return Vec::new();
    };
    if pool.is_outside() {
        let pools = data.pools.iter().filter(|pool| {
            pool.is_outside()
                && pool.storage.is_needed
                && pool.survives(&[], failures) != Health::Kept
        });
        let pools = pools.filter_map(|pool| plan.pool_of(&pool.storage.name));
        return vec![Step::StorageElsewhere(pools.collect())];
    }
    let elsewhere = pool
        .storage
        .kind
        .has_witness()
        .then_some(Step::DataWitnessElsewhere);
    if standing != Health::Lost {
        return elsewhere.into_iter().collect();
    }
    let unit = answers.cluster.failure_unit;
    let apart = (unit != FailureUnit::Host).then_some(Step::KeepCopiesApart(unit));
    let better = pool.protection_for(failures);
    let better = better.map(|(kept, _)| Step::Protect(kept));
    apart.into_iter().chain(elsewhere).chain(better).collect()
}

/// Ways to add space where the disks do not fit: storage outside the hosts that holds more, and
/// drives in the hosts.
pub(super) fn for_room(plan: &Plan, month: Option<u32>) -> Vec<Step> {
    let larger = larger_storage(plan).filter(|pools| !pools.is_empty());
    let larger = larger.map(|pools| Step::Enlarge { month, pools });
    let drives = more_drives(plan).filter(|pools| !pools.is_empty());
    let drives = drives.map(|pools| Step::AddDrives { month, pools });
    larger.into_iter().chain(drives).collect()
}

/// Storage outside the hosts that holds less than the disks of this plan need, with as many whole GB as are enough.
fn larger_storage(plan: &Plan) -> Option<Vec<(usize, DiskSpace)>> {
    const GB: u64 = 1_000_000_000;
    let data = Data::of(&validate::cluster(plan)?)?;
    let full = data
        .pools
        .iter()
        .filter(|pool| pool.is_outside() && !pool.holds(0));
    let pools = full.filter_map(|pool| {
        let (used, fill) = (pool.storage.used, pool.storage.fill);
        let least = used.part(Percent::HUNDRED.hundredths(), fill.hundredths());
        let sizes = (0..=2).map(|more| DiskSpace::from_gigabytes(least.bytes() / GB + more));
        let enough = sizes.into_iter().find(|size| size.share(fill) >= used)?;
        Some((plan.pool_of(&pool.storage.name)?, enough))
    });
    Some(pools.collect())
}

/// Pools on drives of the hosts that hold less than the disks of this plan need, and how many more drives in each
/// host are enough.
fn more_drives(plan: &Plan) -> Option<Vec<(usize, u32)>> {
    let full = full_drives(plan)?.into_iter();
    let pools = full.filter_map(|(at, drives)| {
        let mut more = 1..=MAX_DRIVES.saturating_sub(drives);
        let enough = more.find(|more| {
            let mut larger = plan.clone();
            add_drives(&mut larger, at, *more);
            full_drives(&larger).is_some_and(|full| !full.contains_key(&at))
        });
        Some((at, enough?))
    });
    Some(pools.collect())
}

/// The pools whose drives in the hosts are too few for what is written, now or when lost copies are rebuilt, with
/// the most drives that a host has for them. Pools on the drives of the first one count as that.
fn full_drives(plan: &Plan) -> Option<BTreeMap<usize, u32>> {
    let cluster = validate::cluster(plan)?;
    let data = Data::of(&cluster)?;
    let is_full = |pool: &&Pool| !pool.is_outside() && !pool.holds(cluster.failures);
    let full = data.pools.iter().filter(is_full).filter_map(|pool| {
        let at = if pool.storage.shares_drives {
            0
        } else {
            plan.pool_of(&pool.storage.name)?
        };
        let holders = pool.storage.holders.iter();
        let drives = holders.map(|holder| holder.drives).max()?;
        (drives > 0).then_some((at, drives))
    });
    Some(full.collect())
}
