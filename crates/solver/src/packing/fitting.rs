//! Decides whether batches fit the hosts' free capacity, trying the cheapest methods first.
//!
//! The order is bounds, heuristics, splitting among heterogeneous hosts, the linear relaxation,
//! patterns and exhaustive search.
//!
//! Invariant: feasibility comes with a packing, and infeasibility with a certificate (a
//! *refutation*). Anything else is undecided.

use headroom_model::settings::Effort;

use super::relaxation::STRENGTHS;
use crate::cluster::FreeCapacity;
use crate::packing::bisection::pack_by_bisection;
use crate::packing::bounds::{Reason, refute};
use crate::packing::exact::{SearchResult, search};
use crate::packing::fillings::search_fillings;
use crate::packing::pattern_packing::{PatternResult, solve_by_patterns};
use crate::packing::patterns::PatternLimits;
use crate::packing::portfolio::{Density, Portfolio};
use crate::packing::relaxation::{RelaxationResult, relax};
use crate::packing::split::pack_by_relaxation;
use crate::packing::{Batch, Order, Packing};

/// The answer to a packing problem.
pub enum FitResult {
    /// The batches fit, as this packing shows.
    Packed(Packing),
    /// The batches are proved not to fit.
    Refuted(Reason),
    /// Undecided.
    Open,
}

/// Searches for a packing of the batches, or for a proof that none exists.
pub fn fit(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    effort: Effort,
) -> FitResult {
    let pattern_stage = || fit_by_patterns(free, batches, portfolio, effort);
    run_stages(free, batches, portfolio, effort, &pattern_stage)
}

/// Searches only for a proof that the batches do not fit. It is faster than [`fit`], because it
/// skips the expensive searches for a packing.
pub(crate) fn refute_fit(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    effort: Effort,
) -> Option<Reason> {
    let limits = PatternLimits::for_effort(effort);
    let pattern_stage = || match solve_by_patterns(free, batches, portfolio.need, limits, None) {
        PatternResult::Refuted(proof) => FitResult::Refuted(Reason::Prices(proof)),
        PatternResult::Packed(_) | PatternResult::Undecided => FitResult::Open,
    };
    match run_stages(free, batches, portfolio, effort, &pattern_stage) {
        FitResult::Refuted(reason) => Some(reason),
        FitResult::Packed(_) | FitResult::Open => None,
    }
}

/// Runs all methods in order until one decides. The caller supplies the pattern stage.
fn run_stages(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    effort: Effort,
    pattern_stage: &dyn Fn() -> FitResult,
) -> FitResult {
    if let Some(reason) = refute(free, batches, portfolio.need) {
        return FitResult::Refuted(reason);
    }
    // If no readable proof is needed, try exhaustive search first.
    if !effort.explains {
        match fit_by_search(free, batches, portfolio, effort) {
            FitResult::Open => {}
            decided => return decided,
        }
    }
    let packed = portfolio
        .pack(free, batches)
        .or_else(|| pack_by_relaxation(portfolio, free, batches, Density::Tight));
    if let Some(packing) = packed {
        return FitResult::Packed(packing);
    }
    for strength in STRENGTHS {
        if let RelaxationResult::Refuted(proof) = relax(free, batches, portfolio.need, strength) {
            return FitResult::Refuted(Reason::Prices(proof));
        }
    }
    // Patterns come before exhaustive search, because a person can check their proof.
    match pattern_stage() {
        FitResult::Open => fit_by_search(free, batches, portfolio, effort),
        decided => decided,
    }
}

fn fit_by_search(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    effort: Effort,
) -> FitResult {
    let mut sorted = batches.to_vec();
    portfolio.ranks.sort(Order::WeightedLargest, &mut sorted);
    to_fit_result(search(&mut free.clone(), &sorted, portfolio.need, effort.steps))
}

/// Tries recursive bisection, the pattern program and the enumeration of fillings, in that order.
pub(crate) fn fit_by_patterns(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    effort: Effort,
) -> FitResult {
    if effort.rounds == 0 {
        return FitResult::Open;
    }
    // Bisection usually succeeds early if it succeeds at all.
    let bisection_steps = effort.exchanges / 32;
    if let Some(packing) = pack_by_bisection(free, batches, portfolio.need, bisection_steps) {
        return FitResult::Packed(packing);
    }
    let limits = PatternLimits::for_effort(effort);
    match solve_by_patterns(free, batches, portfolio.need, limits, Some(portfolio)) {
        PatternResult::Packed(packing) => FitResult::Packed(packing),
        PatternResult::Refuted(proof) => FitResult::Refuted(Reason::Prices(proof)),
        PatternResult::Undecided => {
            to_fit_result(search_fillings(free, batches, portfolio, limits))
        }
    }
}

/// Converts the result of an exhaustive search.
fn to_fit_result(result: SearchResult) -> FitResult {
    match result {
        SearchResult::Arrangement(assignments) => {
            FitResult::Packed(Packing { puts: assignments, left_over: Vec::new() })
        }
        SearchResult::Nothing { steps } => FitResult::Refuted(Reason::Exhausted { steps }),
        SearchResult::Limit => FitResult::Open,
    }
}
