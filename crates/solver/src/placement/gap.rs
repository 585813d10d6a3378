//! Bounds headroom from both sides with one pattern program, instead of by bisection.
//!
//! The program ([`crate::packing::patterns`]) gets more units of one kind than fit, and minimizes
//! how many stay unplaced. Leaving out any other unit costs more than leaving out all units that
//! could replace it. In each round of column generation, the dual values (*points*) prove an upper
//! bound on the headroom. The last solution, rounded and repaired, gives a lower bound. The *gap*
//! is the difference between the two.
//!
//! Invariant: the upper bound has an integer certificate, and the lower bound has a packing.

use super::Planner;
use super::eject::{PartialPacking, eject};
use super::max_packing::MaxPacking;
use super::refutation::{CriticalFailures, Refutation};
use crate::cluster::{Cluster, FreeCapacity, HostIndex, KindIndex};
use crate::packing::bounds::Reason;
use crate::packing::patterns::{PatternLimits, PatternProgram};
use crate::packing::portfolio::{Density, Portfolio};
use crate::packing::prices::{HostClass, PriceProof, prove_by_search};
use crate::packing::relaxation::unplaced_cost;
use crate::packing::{Assignment, Batch, Need, nonempty};

/// A lower bound on the unplaced units of one kind, with the program that proved it.
pub struct GapBound {
    /// The number of units that every packing must leave unplaced.
    pub min_unplaced: u32,
    /// The proof that removing only `min_unplaced - 1` units is not enough. `None` if
    /// `min_unplaced` is 0.
    pub proof: Option<PriceProof>,
    program: PatternProgram,
    batches: Vec<Batch>,
    need: Need,
}

/// Proves a lower bound on the unplaced units of `kind`, stopping when it reaches `goal`. The
/// packing `seed` supplies the initial patterns. Returns `None` if the program is too large.
pub fn bound_unplaced(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    limits: PatternLimits,
    kind: KindIndex,
    goal: u32,
    seed: &[Assignment],
) -> Option<GapBound> {
    let batches = nonempty(batches);
    let cost =
        |_: &[HostClass], batch: &Batch| unplaced_cost(free.cluster(), need, kind, batch.kind);
    let mut program = PatternProgram::new(free, &batches, need, limits, cost)?;
    program.seed_patterns(&batches, seed);
    let mut min_unplaced = 0;
    let mut proof = None;
    while program.generate_columns(&mut |program, points, bounds| {
        let proved = proved_unplaced(&batches, &program.classes, kind, points, bounds);
        if proved > min_unplaced {
            let reduced = remove_units(&batches, kind, proved - 1);
            if let Some(new_proof) = prove_by_search(&reduced, &program.classes, points, bounds) {
                (min_unplaced, proof) = (proved, Some(new_proof));
            }
        }
        min_unplaced >= goal
    }) {}
    Some(GapBound { min_unplaced, proof, program, batches, need })
}

impl GapBound {
    /// The proof, as a refutation for the failure of the `failed` hosts.
    pub(super) fn refutation(&self, failed: &[HostIndex]) -> Option<Refutation> {
        let proof = self.proof.clone()?;
        Some(Refutation { failed: failed.to_vec(), reason: Reason::Prices(Box::new(proof)) })
    }

    /// Rounds and repairs the last fractional solution, and returns the packing with the fewest
    /// unplaced units.
    pub(super) fn round<'a>(
        &self,
        free: &FreeCapacity<'a>,
        portfolio: &Portfolio,
        kind: KindIndex,
    ) -> Option<PartialPacking<'a>> {
        let roundings = self.program.roundings(free, &self.batches, self.need);
        let repaired = roundings.filter_map(|rounded| {
            let remainder =
                portfolio.pack_partially(&rounded.free, &rounded.unplaced, Density::Tight);
            eject(portfolio, free, &rounded.complete_with(remainder), kind)
        });
        repaired.min_by_key(|partial| partial.unplaced)
    }
}

impl Planner<'_> {
    /// Tightens both bounds, given a packing `seed` that contains all but `unplaced` units of
    /// `kind`.
    pub(crate) fn narrow_gap(
        &self,
        batches: &[Batch],
        kind: KindIndex,
        unplaced: u32,
        seed: &[Assignment],
    ) -> NarrowedGap {
        if self.effort.rounds == 0 {
            return NarrowedGap::default();
        }
        let limits = PatternLimits::for_effort(self.effort);
        let Some(spares) =
            self.dominating_spares.as_ref().filter(|_| self.is_pure_packing(batches))
        else {
            return NarrowedGap {
                refuted: unplaced_after_failure(
                    self.cluster,
                    batches,
                    self.failures,
                    limits,
                    kind,
                    unplaced,
                ),
                packing: None,
            };
        };
        // If the spares fail, the same units must fit on the same hosts, so one program gives both
        // bounds.
        let free = FreeCapacity::empty(self.cluster, true).without(spares);
        let Some(gap) = bound_unplaced(&free, batches, Need::Restart, limits, kind, unplaced, seed)
        else {
            return NarrowedGap::default();
        };
        let rounded = if gap.min_unplaced < unplaced {
            gap.round(&free, &self.portfolio, kind)
        } else {
            None
        };
        NarrowedGap {
            refuted: gap.refutation(spares).map(|refuted| (gap.min_unplaced, refuted)),
            packing: rounded.map(|mut partial| {
                partial.consolidate(kind, &mut self.effort.exchanges.clone());
                self.finish(&partial, &[])
            }),
        }
    }

    /// Whether demands and constraints are the same before and after a failure, so that survival
    /// reduces to bin packing.
    pub(super) fn is_pure_packing(&self, batches: &[Batch]) -> bool {
        let cluster = self.cluster;
        let all_rules_are_hard = cluster.exclusion_is_hard || cluster.exclusion_groups.is_empty();
        let has_only_host_rules = !cluster.has_location_exclusion() && !cluster.has_fallbacks();
        all_rules_are_hard
            && has_only_host_rules
            && batches.iter().all(|batch| {
                let kind = cluster.kind(batch.kind);
                kind.restarts
                    && kind.running == kind.restart
                    && kind.running == kind.least
                    && cluster.bound_to(batch.kind).is_none()
            })
    }
}

/// The bounds that [`Planner::narrow_gap`] found.
#[derive(Default)]
pub(crate) struct NarrowedGap {
    /// The number of units that are proved not to fit, with the proof.
    pub(super) refuted: Option<(u32, Refutation)>,
    /// A packing from rounding, if one was needed and found.
    pub(super) packing: Option<MaxPacking>,
}

/// The number of units of `kind` that must be removed to bring the total points within the per-host
/// `bounds` of the classes.
fn proved_unplaced(
    batches: &[Batch],
    classes: &[HostClass],
    kind: KindIndex,
    points: &[i64],
    bounds: &[i64],
) -> u32 {
    let needed = batches.iter().zip(points);
    let needed: i128 =
        needed.map(|(batch, points)| i128::from(batch.count) * i128::from(*points)).sum();
    let possible = classes.iter().zip(bounds);
    let possible: i128 =
        possible.map(|(class, bound)| class.hosts.len() as i128 * i128::from(*bound)).sum();
    let maximized = batches.iter().zip(points).find(|(batch, _)| batch.kind == kind);
    match maximized {
        Some((batch, points)) if *points > 0 && needed > possible => {
            let points = i128::from(*points);
            let unplaced = (needed - possible + points - 1) / points;
            u32::try_from(unplaced).map_or(batch.count, |unplaced| unplaced.min(batch.count))
        }
        _ => 0,
    }
}

/// Returns the batches with `count` fewer units of `kind`.
fn remove_units(batches: &[Batch], kind: KindIndex, count: u32) -> Vec<Batch> {
    let mut batches = batches.to_vec();
    for batch in batches.iter_mut().filter(|batch| batch.kind == kind) {
        batch.count = batch.count.saturating_sub(count);
    }
    batches
}

/// Maximum number of failure sets for which the slow pattern program is solved.
const MAX_PROGRAMS: usize = 4;

/// Returns the largest number of units that are proved not to fit after some critical failure, with
/// the proof. It counts units of `kind`, and stops when it reaches `goal`.
pub(super) fn unplaced_after_failure(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
    limits: PatternLimits,
    kind: KindIndex,
    goal: u32,
) -> Option<(u32, Refutation)> {
    let empty_hosts = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    let critical = CriticalFailures::new(&empty_hosts, batches, failures);
    let mut best: Option<(u32, Refutation)> = None;
    for failed in critical.candidates.iter().take(MAX_PROGRAMS) {
        let best_count = best.as_ref().map_or(0, |best| best.0);
        if best_count >= goal {
            break;
        }
        let free = critical.free_after(failed);
        let gap =
            bound_unplaced(&free, &critical.restarting, Need::Least, limits, kind, goal, &[])?;
        if let Some(refutation) = gap.refutation(failed).filter(|_| gap.min_unplaced > best_count) {
            best = Some((gap.min_unplaced, refutation));
        }
    }
    best
}
