//! Refuses a retirement that leaves a pool fewer hosts than its data protection needs.
//!
//! Sources: Microsoft, "Removing servers in Storage Spaces Direct"; Broadcom KB 428941.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::{Check, CheckState};
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, Protection, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_solver::survival::storage::Pool;

/// The failed check for the first pool that a change takes below its minimum.
pub(super) fn violation(before: &Assessment, after: &Assessment) -> Option<Check> {
    let old_pools = &before.ground.data.as_ref()?.pools;
    let mut pools = old_pools.iter().zip(&after.ground.data.as_ref()?.pools);
    let (_, pool) = pools.find(|(old, new)| falls_below_minimum(old, new))?;
    let storage = &pool.storage;
    let finding = format!(
        "{} cannot store data with {} on the {} that would remain.",
        storage.kind.word().label,
        storage.protection.word().phrase,
        counted(
            storage.holders.iter().filter(|holder| holder.is_up).count() as u64,
            "host",
            "hosts"
        ),
    );
    Some(Check::new(CheckKind::Storage, CheckState::Fail, finding).and(remedy(pool)))
}

fn falls_below_minimum(old: &Pool, new: &Pool) -> bool {
    // Replicas are checked for each VM.
    if new.storage.kind == StorageKind::Replicated
        || new.storage.holders.len() >= old.storage.holders.len()
    {
        return false;
    }
    // A protection that is no longer supported needs more hosts too.
    new.has_too_few_locations().unwrap_or(old.has_too_few_locations().is_some())
}

/// Names the conversion after which the remaining hosts tolerate the most failures, if they tolerate any.
fn remedy(pool: &Pool) -> String {
    let (mut best, mut max_failures) = (None, Some(0));
    for protection in Protection::ALL {
        let failures =
            pool.with_protection(*protection).and_then(|converted| converted.tolerated_failures());
        if failures > max_failures {
            (best, max_failures) = (Some(protection), failures);
        }
    }
    let is_vsan = matches!(pool.storage.kind, StorageKind::VsanOriginal | StorageKind::VsanExpress);
    match best {
        Some(protection) => {
            format!("First add a host, or convert the data to {}.", protection.word().phrase)
        }
        None if is_vsan && pool.storage.holders.len() == 2 => {
            "First add a host, or convert the cluster to two-node vSAN with a witness.".to_owned()
        }
        None => "First add a host.".to_owned(),
    }
}
