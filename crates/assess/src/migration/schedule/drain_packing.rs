//! Finds the VMs that fit on no other host while their host is drained.
//!
//! Hosts are drained one at a time, and no other VM moves. The packing is that of a one-host wave
//! ([`super::wave`]), without the failure analysis. A running VM cannot move to a host with an
//! incompatible CPU.
//!
//! Greedy heuristics run first, and then an exact search with a step budget.
//!
//! Invariant: the VMs of a host that are not reported fit on the other hosts together. A reported
//! VM may fit in a packing that was not found.

use headroom_model::base::sorting::sort_by;
use headroom_solver::cluster::{
    Cluster, FreeCapacity, HostIndex, KindIndex, Placement, UnitIndex, VmIndex,
};
use headroom_solver::packing::exact::{SearchResult, search};
use headroom_solver::packing::{
    Batch, Fit, Need, Order, Packing, Ranks, Weights, into_batches, pack, queues_by_kind,
    take_units,
};
use headroom_solver::survival::PlacementState;

/// The packing heuristics for drained VMs, the most promising first. Worst fit spreads the VMs,
/// which leaves free capacity on every host.
pub(super) const HEURISTICS: [(Fit, Order); 4] = [
    (Fit::Worst, Order::WeightedLargest),
    (Fit::Best, Order::WeightedLargest),
    (Fit::DotProduct, Order::WeightedLargest),
    (Fit::Best, Order::Memory),
];

/// The step budget of the exact search, which runs if no heuristic packs all VMs.
pub(super) const MAX_SEARCH_STEPS: u64 = 2_000;

/// The VMs that no other host can fit or may run, in ascending order.
pub fn vms_without_destination(cluster: &Cluster, placement: &Placement) -> Vec<VmIndex> {
    let cpu_restricted = cluster.restricted_to_compatible_cpus(placement);
    let cluster: &Cluster = &cpu_restricted;
    let state = PlacementState::new(cluster, placement);
    let ranks = Ranks::new(cluster, &state.weights, Need::Running);
    let mut units_by_host: Vec<Vec<UnitIndex>> = vec![Vec::new(); cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        if let Some(host) = placement.host_of(unit) {
            units_by_host[host].push(unit);
        }
    }
    let mut stuck = Vec::new();
    for host in cluster.hosts_in_service() {
        let units = &units_by_host[host];
        let kinds = units.iter().map(|unit| cluster.unit(*unit).kind);
        let packing = best_drain_packing(&state, &ranks, host, kinds.collect());
        let mut waiting = queues_by_kind(cluster, units.iter().copied());
        for assignment in &packing.puts {
            take_units(&mut waiting, *assignment).for_each(drop);
        }
        let units = waiting.into_iter().flatten();
        stuck.extend(units.flat_map(|unit| cluster.unit(unit).vms.iter().copied()));
    }
    sort_by(&mut stuck, Ord::cmp);
    stuck
}

/// Packs units of these kinds onto hosts other than `host`. Returns the packing found with the
/// fewest unplaced units.
fn best_drain_packing(
    state: &PlacementState,
    ranks: &Ranks,
    host: HostIndex,
    kinds: Vec<KindIndex>,
) -> Packing {
    let batches = into_batches(kinds);
    let unplaced_count =
        |packing: &Packing| packing.left_over.iter().map(|batch| batch.count).sum::<u32>();
    let mut best: Option<Packing> = None;
    for free in state.before.iter() {
        let free = free.after_failure_of(&[host]);
        for (fit, order) in HEURISTICS {
            let packing = pack_greedily(&free, &state.weights, ranks, &batches, fit, order);
            if packing.is_complete() {
                return packing;
            }
            if best.as_ref().is_none_or(|best| unplaced_count(&packing) < unplaced_count(best)) {
                best = Some(packing);
            }
        }
        if let Some(packing) = pack_exactly(&free, ranks, &batches) {
            return packing;
        }
    }
    best.unwrap_or_default()
}

/// Packs the batches with one heuristic. The result may be incomplete.
pub(super) fn pack_greedily(
    free: &FreeCapacity,
    weights: &Weights,
    ranks: &Ranks,
    batches: &[Batch],
    fit: Fit,
    order: Order,
) -> Packing {
    let mut batches = batches.to_vec();
    ranks.sort(order, &mut batches);
    pack(&mut free.clone(), weights, &batches, Need::Running, fit)
}

/// Searches for a complete packing. Returns `None` if there is none or the step budget runs out.
pub(super) fn pack_exactly(
    free: &FreeCapacity,
    ranks: &Ranks,
    batches: &[Batch],
) -> Option<Packing> {
    let mut batches = batches.to_vec();
    ranks.sort(Order::WeightedLargest, &mut batches);
    match search(&mut free.clone(), &batches, Need::Running, MAX_SEARCH_STEPS) {
        SearchResult::Arrangement(assignments) => {
            Some(Packing { puts: assignments, left_over: Vec::new() })
        }
        SearchResult::Nothing { .. } | SearchResult::Limit => None,
    }
}
