//! Packs the VMs of simultaneously failed hosts onto the survivors.
//!
//! No other VM moves. Greedy bin-packing heuristics run first, starting with best-fit decreasing.
//! If neither they nor the lower bounds decide, an exhaustive search runs within a step budget.
//!
//! Invariant: success comes with a host for each VM, and infeasibility with an unplaced VM, its
//! shortfall and a certificate. Otherwise the result is undecided.

use crate::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, KindIndex};
use crate::packing::bounds::{Reason, Shortage, nearest_shortage, refute};
use crate::packing::exact::{SearchResult, search};
use crate::packing::{Assignment, Batch, Fit, Need, Order, Packing, pack};
use crate::survival::placement_state::{CapacityViews, PlacementState};

/// The result of restarting the VMs of failed hosts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Restart {
    /// Every unit restarts.
    Complete(Restarts),
    /// It is proved that some units cannot restart.
    Impossible(LeftOver, Reason),
    /// Neither a packing nor a refutation was found.
    Undecided(LeftOver),
}

/// A restart plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Restarts {
    /// The assignments of the restarting units. If `rearranged` is set, they also cover all movable
    /// units.
    pub puts: Vec<Assignment>,
    /// Whether units on surviving hosts are moved to free capacity.
    pub rearranged: bool,
    /// Whether moved units claim their restart demand rather than their running demand.
    pub moved_as_restarted: bool,
    /// Whether a soft anti-affinity rule had to be ignored.
    pub breaks_soft_exclusion: bool,
}

/// The VMs that the best attempt could not restart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeftOver {
    /// The batches of unplaced units.
    pub lots: Vec<Batch>,
    /// The kind of the unit to report first.
    pub kind: KindIndex,
    /// That unit's shortfall on the closest-fitting host, after all other restarts. `None` if no
    /// surviving host is allowed to run it.
    pub shortage: Option<Shortage>,
    /// The assignments of the units that did restart.
    pub puts: Vec<Assignment>,
}

impl LeftOver {
    /// The result of an attempt in which every unit restarted.
    pub(super) fn none(assignments: Vec<Assignment>) -> LeftOver {
        LeftOver { lots: Vec::new(), kind: KindIndex(0), shortage: None, puts: assignments }
    }
}

/// Tests one failure set. `max_steps` limits the exhaustive search.
pub fn test(state: &PlacementState, failed: &[HostIndex], max_steps: u64) -> Restart {
    let batches = restarting_batches(state, failed);
    if batches.is_empty() {
        return Restart::Complete(Restarts::default());
    }
    crate::packing::budget::tally((batches.len() * state.cluster.hosts.len()) as u64);
    try_strict_then_relaxed(&state.after, |free| {
        pack_restarts(state, free, failed, &batches, max_steps)
    })
}

/// Whether lower bounds prove that some unit cannot restart after these hosts fail.
pub(super) fn is_refuted(state: &PlacementState, failed: &[HostIndex]) -> bool {
    let views = &state.after;
    let free = views.ignored.as_ref().unwrap_or(&views.obeyed);
    let batches = restarting_batches(state, failed);
    refute(&free.after_failure_of(failed), &batches, Need::Restart).is_some()
}

/// Tests one failure set, ignoring anti-affinity.
pub(super) fn test_without_exclusions(
    state: &PlacementState,
    failed: &[HostIndex],
    max_steps: u64,
) -> Restart {
    let batches = restarting_batches(state, failed);
    let free = state.after.obeyed.without_exclusions();
    pack_restarts(state, &free, failed, &batches, max_steps)
}

/// Runs `attempt` with all anti-affinity rules. If that fails and some rules are soft, retries with
/// only the hard ones.
pub(super) fn try_strict_then_relaxed(
    views: &CapacityViews,
    attempt: impl Fn(&FreeCapacity) -> Restart,
) -> Restart {
    match (&views.ignored, attempt(&views.obeyed)) {
        (Some(free), Restart::Impossible(..) | Restart::Undecided(..)) => {
            let mut relaxed = attempt(free);
            if let Restart::Complete(restarts) = &mut relaxed {
                restarts.breaks_soft_exclusion = true;
            }
            relaxed
        }
        (_, strict) => strict,
    }
}

/// The units to restart when these hosts fail, in one batch per kind.
pub(crate) fn restarting_batches(state: &PlacementState, failed: &[HostIndex]) -> Vec<Batch> {
    let batches = failed.iter().flat_map(|host| state.restarting[*host].iter().copied());
    merge_by_kind(batches.collect())
}

/// The memory in KiB that the batches need to restart.
pub(super) fn restart_memory(cluster: &Cluster, batches: &[Batch]) -> i64 {
    let amounts = batches.iter().map(|batch| {
        let memory = cluster.kind(batch.kind).restart.demand[Dimension::Memory];
        memory.saturating_mul(i64::from(batch.count))
    });
    amounts.fold(0, i64::saturating_add)
}

/// Merges the batches into one per kind.
pub(super) fn merge_by_kind(mut batches: Vec<Batch>) -> Vec<Batch> {
    batches.sort_by_key(|batch| batch.kind);
    batches.dedup_by(|later, earlier| {
        let same_kind = later.kind == earlier.kind;
        if same_kind {
            earlier.count += later.count;
        }
        same_kind
    });
    batches
}

/// The greedy heuristics for restarts, most promising first, as `(host choice, unit order)`.
pub(super) const HEURISTICS: [(Fit, Order); 5] = [
    (Fit::Best, Order::WeightedLargest),
    (Fit::DotProduct, Order::WeightedLargest),
    (Fit::Best, Order::Memory),
    (Fit::Best, Order::WeightedSum),
    (Fit::Worst, Order::WeightedLargest),
];

/// Packs the batches onto the surviving hosts by heuristics, then by exhaustive search.
fn pack_restarts(
    state: &PlacementState,
    free: &FreeCapacity,
    failed: &[HostIndex],
    batches: &[Batch],
    max_steps: u64,
) -> Restart {
    let mut survivors = free.after_failure_of(failed);
    let mut batches = batches.to_vec();
    let mut best_attempt: Option<LeftOver> = None;
    // The first heuristic almost always decides. If it fails, a refutation skips the others.
    let mut refutation = None;
    for (position, (fit, order)) in HEURISTICS.into_iter().enumerate() {
        state.ranks.sort(order, &mut batches);
        let mut trial = survivors.clone();
        let packing = pack(&mut trial, &state.weights, &batches, Need::Restart, fit);
        if packing.is_complete() {
            return complete(packing.puts);
        }
        let unplaced = describe_unplaced(&trial, packing);
        if best_attempt.as_ref().is_none_or(|best| leaves_less_unplaced(&trial, &unplaced, best)) {
            best_attempt = Some(unplaced);
        }
        if position == 0 {
            refutation = refute(&survivors, &batches, Need::Restart);
            if let Some(reason) = &refutation {
                best_attempt = best_attempt.map(|unplaced| unplaced.with_shortage(&trial, reason));
                break;
            }
        }
    }
    let result = match refutation {
        Some(reason) => return conclude(best_attempt, Some(reason)),
        None => {
            state.ranks.sort(Order::WeightedLargest, &mut batches);
            search(&mut survivors, &batches, Need::Restart, max_steps)
        }
    };
    match result {
        SearchResult::Arrangement(assignments) => complete(assignments),
        SearchResult::Nothing { steps } => {
            conclude(best_attempt, Some(Reason::Exhausted { steps }))
        }
        SearchResult::Limit => conclude(best_attempt, None),
    }
}

impl LeftOver {
    /// If no shortfall is known yet, looks for an unplaced unit that has one and reports that unit
    /// first.
    fn with_shortage(mut self, free: &FreeCapacity, reason: &Reason) -> LeftOver {
        let shortage_of =
            |batch: &Batch| nearest_shortage(free, &free.cluster().kind(batch.kind).restart);
        if self.shortage.is_none() {
            self.shortage = promote_first_shortage(&mut self.lots, Some(reason), shortage_of);
            self.kind = self.lots.first().map_or(self.kind, |batch| batch.kind);
        }
        self
    }

    /// Makes the report consistent with `reason`. A unit that fits on no host comes first, with the
    /// shortfall that the reason gives.
    pub(super) fn aligned_with(mut self, reason: &Reason) -> LeftOver {
        if let Reason::FitsNowhere { kind, shortage } = reason
            && let Some(index) = self.lots.iter().position(|batch| batch.kind == *kind)
        {
            self.lots[..=index].rotate_right(1);
            if self.kind != *kind || !Shortage::agree(self.shortage, *shortage) {
                (self.kind, self.shortage) = (*kind, *shortage);
            }
        }
        self
    }
}

/// Returns the shortfall of the first unplaced item, or `None` if no surviving host is allowed to
/// run it.
///
/// If the reason is total capacity, the report must not blame a rule. The first item that has a
/// shortfall is then moved to the front.
pub(super) fn promote_first_shortage<T>(
    unplaced: &mut [T],
    reason: Option<&Reason>,
    shortage_of: impl Fn(&T) -> Option<Shortage>,
) -> Option<Shortage> {
    let exceeds_total_capacity = matches!(reason, Some(Reason::Sum { hosts: None, .. }));
    let candidate_count = if exceeds_total_capacity { unplaced.len() } else { 1 };
    let mut candidates = unplaced.iter().take(candidate_count).enumerate();
    let (index, shortage) =
        candidates.find_map(|(index, item)| Some((index, shortage_of(item)?)))?;
    unplaced[..=index].rotate_right(1);
    Some(shortage)
}

fn conclude(unplaced: Option<LeftOver>, reason: Option<Reason>) -> Restart {
    match (unplaced, reason) {
        (Some(unplaced), Some(reason)) => {
            Restart::Impossible(unplaced.aligned_with(&reason), reason)
        }
        (Some(unplaced), None) => Restart::Undecided(unplaced),
        // Not reached, because each heuristic either leaves units unplaced or returns early.
        (None, _) => complete(Vec::new()),
    }
}

fn complete(assignments: Vec<Assignment>) -> Restart {
    Restart::Complete(Restarts { puts: assignments, ..Restarts::default() })
}

/// Describes the units that an incomplete packing left unplaced, largest first.
fn describe_unplaced(free: &FreeCapacity, packing: Packing) -> LeftOver {
    let cluster = free.cluster();
    let kind = packing.left_over[0].kind;
    LeftOver {
        shortage: nearest_shortage(free, &cluster.kind(kind).restart),
        kind,
        lots: packing.left_over,
        puts: packing.puts,
    }
}

/// Whether `candidate` leaves less memory unplaced than `best`, or equal memory in fewer units.
fn leaves_less_unplaced(free: &FreeCapacity, candidate: &LeftOver, best: &LeftOver) -> bool {
    let memory_and_count = |unplaced: &LeftOver| -> (i64, u32) {
        let memory = restart_memory(free.cluster(), &unplaced.lots);
        (memory, unplaced.lots.iter().map(|batch| batch.count).sum())
    };
    memory_and_count(candidate) < memory_and_count(best)
}
