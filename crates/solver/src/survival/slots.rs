//! Proves that all sets of k failures are survived by counting slots, without enumeration.
//!
//! A slot is large enough for any restartable VM. A host offers as many slots as fit its free
//! capacity. Its failure costs those slots, plus one for each VM that must restart. If the k
//! costliest failures together cost no more than the total slots, every set is survived. The test
//! requires VMs without rules. It decides clusters with ample capacity and too many sets to
//! enumerate.
//!
//! A few large VMs make that slot far too large for the others. So simultaneous failures are also
//! counted with one slot per size class. The classes restart largest first, and a VM of an earlier
//! class uses up at most as many slots as cover it.
//!
//! Invariant: the test can prove survival, but never failure.

use super::level::is_sequential;
use crate::base::sorting::sort_by;
use crate::cluster::{Dimension, HostIndex, Size};
use crate::packing::Batch;
use crate::survival::PlacementState;

/// Whether slot counting proves that every set of `failures` failures is survived.
pub(super) fn all_survive(state: &PlacementState, failures: u32) -> bool {
    let mut slot_for_all = Size::ZERO;
    let mut slot_by_class = [None; i64::BITS as usize];
    for batch in state.restarting.iter().flatten() {
        let claim = &state.cluster.kind(batch.kind).restart;
        if claim.allowed.is_some() || !claim.exclusions.is_empty() {
            return false;
        }
        enlarge(&mut slot_for_all, &claim.demand);
        enlarge(
            slot_by_class[size_class(&claim.demand)].get_or_insert(Size::ZERO),
            &claim.demand,
        );
    }
    if has_enough_slots(state, failures, &slot_for_all, 0) {
        return true;
    }

    let class_fits = |(class, slot): (usize, &Option<Size>)| {
        slot.is_none_or(|slot| has_enough_slots(state, failures, &slot, class))
    };
    !is_sequential(state, failures) && slot_by_class.iter().enumerate().all(class_fits)
}

/// Sizes of one class differ in memory by less than a factor of two.
fn size_class(demand: &Size) -> usize {
    demand[Dimension::Memory].max(1).ilog2() as usize
}

fn enlarge(slot: &mut Size, demand: &Size) {
    for (size, demand) in slot.0.iter_mut().zip(demand.0) {
        *size = demand.max(*size);
    }
}

/// The most slots that a host loses by taking this demand.
fn slots_to_cover(demand: &Size, slot: &Size) -> u64 {
    let dimensions = demand
        .0
        .into_iter()
        .zip(slot.0)
        .filter(|(demand, size)| *size > 0 && demand > size);
    let counts =
        dimensions.map(|(demand, size)| demand.unsigned_abs().div_ceil(size.unsigned_abs()));
    counts.max().unwrap_or(1)
}

/// Whether the survivors always have the slots for the VMs of `min_class` and above.
fn has_enough_slots(state: &PlacementState, failures: u32, slot: &Size, min_class: usize) -> bool {
    let offered_by =
        |host: &HostIndex| u64::from(slot.times_in(state.after.obeyed.on_host(*host), u32::MAX));
    let needed_by = |batch: &Batch| {
        let demand = &state.cluster.kind(batch.kind).restart.demand;
        (size_class(demand) >= min_class)
            .then(|| slots_to_cover(demand, slot).saturating_mul(batch.count.into()))
    };
    let mut costs: Vec<u64> = Vec::new();
    let mut total_slots = 0u64;
    for unit in &state.cluster.failure_units {
        let offered: u64 = unit.hosts.iter().map(offered_by).sum();
        total_slots = total_slots.saturating_add(offered);
        let batches = unit.hosts.iter().flat_map(|host| &state.restarting[*host]);
        costs.push(
            batches
                .filter_map(needed_by)
                .fold(offered, u64::saturating_add),
        );
    }
    sort_by(&mut costs, Ord::cmp);
    let worst = costs.iter().rev().take(failures as usize);
    worst.fold(0, |sum: u64, cost| sum.saturating_add(*cost)) <= total_slots
}
