//! Proves that all sets of k failures are survived by counting slots, without enumeration.
//!
//! A slot is large enough for any restartable VM. A host offers as many slots as fit its free
//! capacity. Its failure costs those slots, plus one for each VM that must restart. If the k
//! costliest failures together cost no more than the total slots, every set is survived. The test
//! requires VMs without rules. It decides clusters with ample capacity and too many sets to
//! enumerate.
//!
//! Invariant: the test can prove survival, but never failure.

use crate::base::sorting::sort_by;
use crate::cluster::{HostIndex, Size};
use crate::survival::PlacementState;

/// Whether slot counting proves that every set of `failures` failures is survived.
pub(super) fn all_survive(state: &PlacementState, failures: u32) -> bool {
    let cluster = state.cluster;
    let mut slot = Size::ZERO;
    for batch in state.restarting.iter().flatten() {
        let claim = &cluster.kind(batch.kind).restart;
        if claim.allowed.is_some() || !claim.exclusions.is_empty() {
            return false;
        }
        for dimension in 0..slot.0.len() {
            slot.0[dimension] = slot.0[dimension].max(claim.demand.0[dimension]);
        }
    }
    let slots = |host: &HostIndex| {
        let free = state.after.obeyed.on_host(*host);
        u64::from(slot.times_in(free, u32::MAX))
    };
    let vms = |host: &HostIndex| -> u64 {
        let batches = state.restarting[*host].iter();
        batches.map(|batch| u64::from(batch.count)).sum()
    };
    let mut costs: Vec<u64> = Vec::new();
    let mut total_slots = 0u64;
    for unit in &cluster.failure_units {
        let offered: u64 = unit.hosts.iter().map(slots).sum();
        total_slots = total_slots.saturating_add(offered);
        let needed: u64 = unit.hosts.iter().map(vms).sum();
        costs.push(offered.saturating_add(needed));
    }
    sort_by(&mut costs, Ord::cmp);
    let worst = costs.iter().rev().take(failures as usize);
    worst.fold(0, |sum: u64, cost| sum.saturating_add(*cost)) <= total_slots
}
