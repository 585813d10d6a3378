//! Decides a packing with the pattern (configuration) linear program.
//!
//! Column generation (see [`super::patterns`]) either proves infeasibility or gives a fractional
//! solution. That solution is rounded. If units remain, diving ([`super::dive`]) fixes patterns one
//! at a time.
//!
//! Invariant: proofs and packings are built in integers, so numerical error can only leave the
//! problem undecided.

use super::dive::Dive;
use super::patterns::{PatternLimits, PatternProgram, relative_size};
use super::portfolio::Portfolio;
use super::prices::{PriceProof, prove_by_search};
use super::{Batch, Need, Packing, nonempty};
use crate::cluster::FreeCapacity;

/// The result of [`solve_by_patterns`].
pub(crate) enum PatternResult {
    /// A proof that no packing exists.
    Refuted(Box<PriceProof>),
    /// A complete packing.
    Packed(Packing),
    /// Neither was found.
    Undecided,
}

/// Solves the pattern program for the batches. With a `portfolio`, it also tries to turn the
/// solution into a packing. Without one, it can only prove infeasibility.
pub(crate) fn solve_by_patterns(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    limits: PatternLimits,
    portfolio: Option<&Portfolio>,
) -> PatternResult {
    let batches = nonempty(batches);
    let cost = relative_size(free.cluster(), need);
    let Some(mut program) = PatternProgram::new(free, &batches, need, limits, cost) else {
        return PatternResult::Undecided;
    };
    // The knapsack's dynamic program is the slowest part, so rounding is first tried without it.
    let state_limits: &[u64] = match portfolio {
        Some(_) => &[0, limits.states],
        None => &[limits.states],
    };
    for state_limit in state_limits {
        program.limits.states = *state_limit;
        let mut proof = None;
        while program.generate_columns(&mut |program, points, bounds| {
            proof = prove_by_search(&batches, &program.classes, points, bounds);
            proof.is_some()
        }) {}
        if let Some(proof) = proof {
            return PatternResult::Refuted(Box::new(proof));
        }
        let rounded = portfolio.and_then(|portfolio| round(&program, free, &batches, portfolio));
        if let Some(packing) = rounded {
            return PatternResult::Packed(packing);
        }
    }
    let Some(portfolio) = portfolio.filter(|_| program.places_all()) else {
        return PatternResult::Undecided;
    };
    let mut dive = Dive { portfolio, limits };
    let packed = dive.search(&program, free, &batches);
    packed.map_or(PatternResult::Undecided, PatternResult::Packed)
}

/// Returns the first rounding of the fractional solution that greedy heuristics can complete.
fn round(
    program: &PatternProgram,
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
) -> Option<Packing> {
    let mut roundings = program.roundings(free, batches, portfolio.need);
    roundings.find_map(|rounded| {
        let remainder = portfolio.pack(&rounded.free, &rounded.unplaced)?;
        Some(rounded.complete_with(remainder))
    })
}
