//! Decides placement problems that heuristics and bounds leave open.
//!
//! It tries rearrangement after each failure, exhaustive search of small clusters, and the pattern
//! program. If the effort allows, exhaustive search of larger clusters follows.
//!
//! Invariant: both feasible and infeasible decisions are proved. Reaching a limit gives an
//! undecided result.

use std::ops::RangeInclusive;

use super::exhaustive::{self, ExhaustiveResult, MAX_SMALL_UNITS};
use super::refutation::{Refutation, refute_by_patterns};
use super::{Arrangement, Decision, Planner, SoftRules};
use crate::cluster::{AfterFailure, HostIndex};
use crate::packing::bisection::pack_by_bisection;
use crate::packing::bounds::Reason;
use crate::packing::fitting::{FitResult, fit_by_patterns};
use crate::packing::patterns::PatternLimits;
use crate::packing::{Batch, Packing};
use crate::survival::rearrange::refute_batches;

impl Planner<'_> {
    /// Runs the expensive methods in order until one decides.
    pub(super) fn decide(&self, batches: &[Batch]) -> Decision {
        let larger_counts = MAX_SMALL_UNITS + 1..=MAX_SMALL_UNITS * self.effort.breadth();
        self.decide_small(batches)
            .or_else(|| self.decide_by_patterns(batches))
            .or_else(|| self.search_exhaustively(batches, larger_counts))
    }

    /// Tries a refutation that allows for rearranging, and then exhaustive search if there are few
    /// units.
    pub(crate) fn decide_small(&self, batches: &[Batch]) -> Decision {
        if let Some(refutation) = self.refute_rearranged(batches) {
            return Decision::Infeasible(refutation);
        }
        self.search_exhaustively(batches, 0..=MAX_SMALL_UNITS)
    }

    /// Tries every placement, if the number of units is within `unit_counts`.
    fn search_exhaustively(
        &self,
        batches: &[Batch],
        unit_counts: RangeInclusive<usize>,
    ) -> Decision {
        match exhaustive::search(self.cluster, batches, self.failures, self.effort, unit_counts) {
            ExhaustiveResult::Placement(assignments) => Decision::Feasible(Arrangement {
                packing: Packing { puts: assignments, left_over: Vec::new() },
                spares: Vec::new(),
                by_theorem: false,
            }),
            // Prefer a proof by points, because a person cannot check an exhaustive search.
            ExhaustiveResult::Infeasible { steps } => {
                Decision::Infeasible(self.refute_by_patterns(batches).unwrap_or(Refutation {
                    failed: Vec::new(),
                    reason: Reason::NoPlacement { steps },
                }))
            }
            ExhaustiveResult::Undecided => Decision::Undecided,
        }
    }

    /// Uses the pattern program to refute the problem, or to pack the batches with some hosts kept
    /// as spares. Recursive bisection is the fallback.
    fn decide_by_patterns(&self, batches: &[Batch]) -> Decision {
        if self.effort.rounds == 0 {
            return Decision::Undecided;
        }
        // In a pure packing problem, batches that do not fit without some hosts cannot survive the
        // failure of those hosts.
        let is_pure_packing = self.is_pure_packing(batches);
        // With dominating spares, the packing below then decides both ways.
        if !(is_pure_packing && self.dominating_spares.is_some())
            && let Some(refutation) = self.refute_by_patterns(batches)
        {
            return Decision::Infeasible(refutation);
        }
        let Some(start) = self.place_pinned(batches, SoftRules::Enforce) else {
            return Decision::Undecided;
        };
        let (free, batches) = (&start.free, &start.unpinned);
        let portfolio = match self.dominating_spares {
            Some(_) => self.theorem_portfolio(),
            None => &self.portfolio,
        };
        let to_arrangement = |packing: Packing, spares: &[HostIndex]| match self.dominating_spares {
            Some(_) => Some(Arrangement::from_theorem(start.complete(packing), spares)),
            None => self.if_survives(start.complete(packing), spares),
        };
        let spare_sets = match &self.dominating_spares {
            Some(spares) => vec![spares.clone()],
            None => self.candidate_spare_sets(),
        };
        for spares in &spare_sets {
            match fit_by_patterns(&free.without(spares), batches, portfolio, self.effort) {
                FitResult::Packed(packing) => {
                    if let Some(arrangement) = to_arrangement(packing, spares) {
                        return Decision::Feasible(arrangement);
                    }
                }
                FitResult::Refuted(reason) if is_pure_packing => {
                    return Decision::Infeasible(Refutation { failed: spares.clone(), reason });
                }
                FitResult::Refuted(_) | FitResult::Open => {}
            }
        }
        let steps = self.effort.exchanges / spare_sets.len().max(1) as u64;
        let arrangement = spare_sets.iter().find_map(|spares| {
            let free = free.without(spares);
            to_arrangement(pack_by_bisection(&free, batches, portfolio.need, steps)?, spares)
        });
        arrangement.map_or(Decision::Undecided, Decision::Feasible)
    }

    fn refute_by_patterns(&self, batches: &[Batch]) -> Option<Refutation> {
        let limits = PatternLimits::for_effort(self.effort);
        refute_by_patterns(self.cluster, batches, self.failures, limits)
    }

    /// Finds a failure that no placement survives, even though surviving VMs may be moved.
    fn refute_rearranged(&self, batches: &[Batch]) -> Option<Refutation> {
        if self.cluster.after_failure != AfterFailure::Rearrange || self.effort.rounds == 0 {
            return None;
        }
        let (failed, reason) = refute_batches(self.cluster, batches, self.failures, self.effort)?;
        Some(Refutation { failed, reason })
    }

    /// Whether demands and constraints are the same before and after a failure, so that survival
    /// reduces to bin packing.
    fn is_pure_packing(&self, batches: &[Batch]) -> bool {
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
