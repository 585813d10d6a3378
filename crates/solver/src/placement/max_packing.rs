//! Packs as many units of one kind as possible in addition to all other units.
//!
//! Spare hosts stay empty at first, so this is pure packing with no failure tests. Each greedy
//! heuristic of the portfolio gets more units than can fit, and its unplaced units are exchanged
//! for units of that kind ([`super::eject`]). Local search then consolidates fragmented capacity
//! ([`super::consolidate`]). If no spare dominates all other hosts, more hosts are empty than
//! necessary. Bisection finds how many units they can take. *Pinned* units, which cannot leave
//! their host, are placed first and never moved.
//!
//! Invariant: the result survives every failure, by the spare-host theorem or by test. Its count is
//! a lower bound, not necessarily the maximum.

use headroom_model::settings::Effort;

use super::eject::{PartialPacking, eject};
use super::loads::HostLoads;
use super::{Arrangement, PinnedStart, Planner, SoftRules};
use crate::bisect::bisect;
use crate::cluster::{FreeCapacity, HostIndex, KindIndex};
use crate::packing::portfolio::{Density, Heuristic};
use crate::packing::relaxation::shares_maximizing;
use crate::packing::split::pack_shares;
use crate::packing::{Assignment, Batch, Packing};
use crate::survival::{self, PlacementState, TestBudget, Verdict};

/// A surviving arrangement of all units except some of the maximized kind.
pub struct MaxPacking {
    /// The number of units of that kind that are not placed.
    pub unplaced: u32,
    pub arrangement: Arrangement,
}

impl Planner<'_> {
    /// Packs all other batches, and as many units of `kind` as fit. Returns `None` if the other
    /// batches could not be placed, or if no hosts qualify as spares.
    pub fn maximize(&self, batches: &[Batch], kind: KindIndex) -> Option<MaxPacking> {
        let with_soft_rules = self.maximize_with_rules(batches, kind, SoftRules::Enforce);
        let is_complete = with_soft_rules.as_ref().is_some_and(|packing| packing.unplaced == 0);
        if is_complete || self.cluster.exclusion_is_hard || self.cluster.exclusion_groups.is_empty()
        {
            return with_soft_rules;
        }
        let without_soft_rules = self.maximize_with_rules(batches, kind, SoftRules::Ignore);
        let candidates = with_soft_rules.into_iter().chain(without_soft_rules);
        candidates.min_by_key(|packing| packing.unplaced)
    }

    /// Packs without the spares, consolidates, and then fills the spares as far as possible.
    fn maximize_with_rules(
        &self,
        batches: &[Batch],
        kind: KindIndex,
        soft_rules: SoftRules,
    ) -> Option<MaxPacking> {
        let spares = self.dominating_spares.as_ref().or(self.covering_spares.as_ref())?;
        let PinnedStart { free, pinned, unpinned } = self.place_pinned(batches, soft_rules)?;
        let mut partial = self.best_packing(&free.without(spares), &unpinned, kind)?;
        partial.consolidate(kind, &mut self.effort.exchanges.clone());
        if self.dominating_spares.is_none() && partial.unplaced > 0 {
            partial = self.fill_spares(&free, spares, &partial, &pinned, kind);
        }
        if partial.unplaced > 0 && self.effort.rounds > 0 {
            let tighter = self.tighten(&partial, spares, &pinned, kind);
            partial = tighter.unwrap_or(partial);
        }
        Some(self.finish(&partial, &pinned))
    }

    /// Fits more units by consolidating small fragments along the non-spare hosts. Returns `None`
    /// if that gains nothing.
    fn tighten<'b>(
        &self,
        partial: &PartialPacking<'b>,
        spares: &[HostIndex],
        pinned: &[Assignment],
        kind: KindIndex,
    ) -> Option<PartialPacking<'b>> {
        let hosts = partial.loads.free().without(spares).open_hosts().collect();
        let mut tighter = partial.clone();
        tighter.consolidate_along(hosts, kind, &mut self.effort.exchanges.clone());
        if tighter.unplaced == partial.unplaced {
            return None;
        }
        let is_used = |spare: &&HostIndex| partial.loads.count(kind, **spare) > 0;
        if !spares.iter().any(|spare| is_used(&spare)) {
            return Some(tighter);
        }
        // Fuller hosts need more capacity when they fail, so a used spare is emptied and refilled
        // with failure tests.
        let budget = &mut TestBudget::new(MAX_TESTS);
        let refilled = spares.iter().filter(is_used).take(MAX_ORDERS).map(|spare| {
            let mut trial = tighter.clone();
            let count = trial.loads.count(kind, *spare);
            trial.loads.remove(kind, *spare, count);
            trial.unplaced += count;
            // The spare must take at least this many units to improve on `partial`.
            let min_count = (trial.unplaced + 1).saturating_sub(partial.unplaced).max(1);
            self.fill_spare(&mut trial, *spare, pinned, kind, min_count, budget);
            (trial.loads.count(kind, *spare) > 0).then_some(trial)
        });
        refilled.flatten().min_by_key(|trial| trial.unplaced)
    }

    fn finish(&self, partial: &PartialPacking, pinned: &[Assignment]) -> MaxPacking {
        MaxPacking {
            unplaced: partial.unplaced,
            arrangement: Arrangement {
                packing: to_packing(partial, pinned),
                spares: self.dominating_spares.clone().unwrap_or_default(),
                by_theorem: self.dominating_spares.is_some(),
            },
        }
    }

    /// Runs several heuristics, and returns the repaired packing with the fewest unplaced units.
    fn best_packing<'b>(
        &self,
        free: &FreeCapacity<'b>,
        batches: &[Batch],
        kind: KindIndex,
    ) -> Option<PartialPacking<'b>> {
        let portfolio = self.theorem_portfolio();
        let shares = shares_maximizing(free, batches, portfolio.need, kind);
        let shares = shares.filter(|shares| shares.len() > 1);
        let by_relaxation = [Density::Tight, Density::Spread].into_iter().filter_map(|density| {
            let shares = shares.as_ref()?;
            Some(pack_shares(portfolio, free, batches, shares, density))
        });
        // Without dominating spares, only packings guided by the relaxation do well.
        let heuristics = match (&shares, &self.dominating_spares) {
            (Some(_), None) => &[],
            _ => &Heuristic::TIGHTEST_FIRST[..],
        };
        let greedy = heuristics
            .iter()
            .filter_map(|heuristic| portfolio.run_heuristic(*heuristic, free, batches));
        let mut best: Option<PartialPacking<'b>> = None;
        for packing in by_relaxation.chain(greedy).take(self.effort.tries as usize) {
            let Some(partial) = eject(portfolio, free, &packing, kind) else {
                continue;
            };
            if best.as_ref().is_none_or(|best| partial.unplaced < best.unplaced) {
                best = Some(partial);
            }
            if best.as_ref().is_some_and(|best| best.unplaced == 0) {
                break;
            }
        }
        best
    }

    /// Adds unplaced units to the spares as long as every failure is survived. It tries several
    /// spares as the first to fill, and keeps the best result.
    fn fill_spares<'b>(
        &self,
        free: &FreeCapacity<'b>,
        spares: &[HostIndex],
        partial: &PartialPacking,
        pinned: &[Assignment],
        kind: KindIndex,
    ) -> PartialPacking<'b> {
        let need = self.theorem_portfolio().need;
        let initial = PartialPacking {
            loads: HostLoads::new(free, &to_packing(partial, &[]), need),
            unplaced: partial.unplaced,
        };
        let mut best = initial.clone();
        let budget = &mut TestBudget::new(MAX_TESTS);
        for first in 0..spares.len().min(MAX_ORDERS) {
            let (spare, other_spares) = (spares[first], [&spares[first + 1..], &spares[..first]]);
            let mut filled = initial.clone();
            self.fill_spare(&mut filled, spare, pinned, kind, 0, budget);
            let max_count = filled.loads.count(kind, spare);
            // With fewer units on the first spare, the others may take more.
            for fraction in 0..self.effort.tries.min(MAX_FRACTIONS) {
                let count = max_count - max_count * fraction / MAX_FRACTIONS;
                let mut trial = initial.clone();
                trial.loads.add(kind, spare, count);
                trial.unplaced -= count;
                let other_spares = other_spares.concat();
                self.fill_in_order(&mut trial, &other_spares, pinned, kind, best.unplaced, budget);
                if trial.unplaced < best.unplaced {
                    best = trial;
                }
            }
        }
        best
    }

    /// Fills the spares in order. The last one is filled only if the result then beats
    /// `best_unplaced`.
    fn fill_in_order(
        &self,
        partial: &mut PartialPacking,
        spares: &[HostIndex],
        pinned: &[Assignment],
        kind: KindIndex,
        best_unplaced: u32,
        budget: &mut TestBudget,
    ) {
        for (index, spare) in spares.iter().enumerate() {
            let min_count = if index + 1 == spares.len() {
                (partial.unplaced + 1).saturating_sub(best_unplaced)
            } else {
                0
            };
            self.fill_spare(partial, *spare, pinned, kind, min_count, budget);
        }
    }

    /// Adds the largest number of units to `spare` that still survives, found by bisection. Adds
    /// none if that number is below `min_count`.
    fn fill_spare(
        &self,
        partial: &mut PartialPacking,
        spare: HostIndex,
        pinned: &[Assignment],
        kind: KindIndex,
        min_count: u32,
        budget: &mut TestBudget,
    ) {
        let assignments = to_packing(partial, pinned).puts;
        let base_state = PlacementState::from_assignments(self.cluster, assignments);
        // An effort too low for patterns also skips the exhaustive restart search, which would take
        // longer than everything else together.
        let effort = match self.effort.rounds {
            0 => Effort { steps: 0, ..self.effort },
            _ => self.effort,
        };
        let mut survives = |count: u32| {
            let mut state = base_state.clone();
            state.add(Assignment { kind, host: spare, count });
            let verdict = survival::survives_within(&state, self.failures, effort, budget);
            verdict == Verdict::Survives
        };
        let max_count = partial.loads.fit_count(kind, spare, partial.unplaced);
        if max_count < min_count || (min_count > 0 && !survives(min_count)) {
            return;
        }
        let excess = bisect(0, max_count - min_count, |excess| survives(max_count - excess));
        let count = max_count - excess;
        partial.loads.add(kind, spare, count);
        partial.unplaced -= count;
    }
}

/// Maximum number of orders in which the spares are filled.
const MAX_ORDERS: usize = 4;
/// The total budget of failure tests, which covers all orders and fractions on 64 hosts.
const MAX_TESTS: u64 = 60_000;
/// The first spare's load is reduced in this many equal steps.
const MAX_FRACTIONS: u32 = 8;

/// Combines the placed units of `partial` with the pinned units.
fn to_packing(partial: &PartialPacking, pinned: &[Assignment]) -> Packing {
    let mut assignments = partial.loads.assignments();
    assignments.extend(pinned);
    Packing { puts: assignments, left_over: Vec::new() }
}
