//! Completes a partial placement by an even spread, or else by greedy bin packing and a bounded exhaustive search.
//!
//! Invariant: units that have a host keep it. A reason is returned only if the others are proved
//! not to fit.

use headroom_solver::cluster::{Cluster, Placement};
use headroom_solver::packing::bounds::{Reason, refute};
use headroom_solver::packing::exact::{SearchResult, search};
use headroom_solver::packing::{
    Assignment, Batch, Fit, Need, Order, Ranks, Weights, into_batches, pack, queues_by_kind,
    take_units,
};
use headroom_solver::survival::PlacementState;

use crate::scheduler::complete_evenly;

/// Places the units that have no host, without moving any other. Units join the rest of their
/// affinity group if everything then fits. The result is that of [`place_remaining`].
pub(super) fn complete_placement(
    cluster: &Cluster,
    given: &Placement,
) -> (Placement, Option<Reason>) {
    if let Some(joined) = join_affinity_groups(cluster, given) {
        let (placement, reason) = place_remaining(cluster, &joined);
        if placement.0.iter().all(Option::is_some) {
            return (placement, reason);
        }
    }
    place_remaining(cluster, given)
}

/// Places each unplaced unit of a split affinity group on the host that the group's placed units
/// share, if it fits. Returns `None` if nothing was placed.
fn join_affinity_groups(cluster: &Cluster, given: &Placement) -> Option<Placement> {
    let state = PlacementState::new(cluster, given);
    let mut free = state.before.obeyed;
    let mut joined = given.clone();
    // These are the affinity groups whose VMs do not currently share a host.
    for group in &cluster.apart {
        let mut hosts = group.units.iter().filter_map(|unit| given.host_of(*unit));
        let shared_host = hosts.next().filter(|first| hosts.all(|host| host == *first));
        let Some(host) = shared_host else { continue };
        let units = group.units.iter();
        for unit in units.filter(|unit| given.host_of(**unit).is_none()) {
            let claim = &cluster.kind_of(*unit).running;
            if free.accepts(claim, host) {
                free.put(claim, host, 1);
                joined.0[*unit] = Some(host);
            }
        }
    }
    (joined != *given).then_some(joined)
}

/// Packs as many unplaced units as it can into the free capacity, without moving any other.
///
/// Returns the placement and, if some units are proved not to fit, the reason.
fn place_remaining(cluster: &Cluster, given: &Placement) -> (Placement, Option<Reason>) {
    if let Some(placement) = complete_evenly(cluster, given) {
        return (placement, None);
    }
    let state = PlacementState::new(cluster, given);
    let kinds = state.homeless.iter().map(|unit| cluster.unit(*unit).kind);
    let batches = into_batches(kinds.collect());
    let weights = Weights::new(cluster);
    let ranks = Ranks::new(cluster, &weights, Need::Running);
    const HEURISTICS: [(Fit, Order); 3] = [
        (Fit::Worst, Order::WeightedLargest),
        (Fit::Best, Order::WeightedLargest),
        (Fit::DotProduct, Order::WeightedSum),
    ];
    // The limit of the exhaustive search that runs if heuristics and bounds are inconclusive.
    const MAX_STEPS: u64 = 5_000;
    // The best packing so far, as the number of unplaced units and the assignments.
    let mut best: Option<(u32, Vec<Assignment>)> = None;
    let mut refutation = None;
    for free in state.before.iter() {
        for (fit, order) in HEURISTICS {
            let mut sorted: Vec<Batch> = batches.clone();
            ranks.sort(order, &mut sorted);
            let packing = pack(&mut free.clone(), &weights, &sorted, Need::Running, fit);
            let unplaced_count = packing.left_over.iter().map(|batch| batch.count).sum();
            if best.as_ref().is_none_or(|(best_count, _)| unplaced_count < *best_count) {
                best = Some((unplaced_count, packing.puts));
            }
        }
        refutation = refute(free, &batches, Need::Running);
        let is_undecided = best.as_ref().is_some_and(|(unplaced_count, _)| *unplaced_count > 0)
            && refutation.is_none();
        if is_undecided {
            match search(&mut free.clone(), &batches, Need::Running, MAX_STEPS) {
                SearchResult::Arrangement(assignments) => best = Some((0, assignments)),
                SearchResult::Nothing { steps } => refutation = Some(Reason::Exhausted { steps }),
                SearchResult::Limit => {}
            }
        }
    }
    let (unplaced_count, assignments) = best.unwrap_or_default();
    let mut unplaced_by_kind = queues_by_kind(cluster, state.homeless.iter().copied());
    let mut placement = given.clone();
    for assignment in assignments {
        for unit in take_units(&mut unplaced_by_kind, assignment) {
            placement.0[unit] = Some(assignment.host);
        }
    }
    (placement, refutation.filter(|_| unplaced_count > 0))
}
