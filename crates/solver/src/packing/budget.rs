//! The step budget that all nested searches of one analysis share.
//!
//! An [`Effort`] limits each single search. An analysis runs searches inside searches, so their limits multiply.
//! This counter bounds the total: exhaustive and randomized searches take their steps from it, and end as undecided
//! when it is empty. Greedy packing and sums take none, so easy questions are still answered then.
//!
//! The counter is thread-local, because [`Effort`] is a plain value that every search copies.
//! [`separate`], [`within`], [`shared`] and [`trial`] each open a scope, and restore the enclosing
//! budget when it ends, even by a panic. The budget is unlimited outside any scope. A new thread
//! inherits no scope, so it must open its own.
//!
//! Invariant: an analysis never affects the budget of a separate one, so a result depends only on
//! the plan and the effort.

use std::cell::Cell;

use headroom_model::settings::Effort;

/// The budget, as a multiple of the square root of the steps that single searches may take.
const STEPS_PER_ROOT: u64 = 125_000;
/// The verdict gets this multiple of the budget of other analyses.
const VERDICT_FACTOR: u64 = 8;
/// A trial may take the remaining steps divided by this.
const TRIAL_DIVISOR: u64 = 4;

thread_local! {
    static REMAINING: Cell<u64> = const { Cell::new(u64::MAX) };
    static TOTAL: Cell<u64> = const { Cell::new(0) };
    static TALLY: Cell<u64> = const { Cell::new(0) };
}

/// How much of its budget an analysis took.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Usage {
    /// The steps that its searches took.
    pub steps: u64,
    /// The steps that they were allowed.
    pub limit: u64,
}

/// The budget of one analysis. A `long` search budget has four times the usual one, and a `short` one half.
pub fn limit(effort: Effort) -> u64 {
    effort.steps.saturating_add(effort.joint_steps).max(1).isqrt() * STEPS_PER_ROOT
}

/// The budget of the assessment that gives the verdict.
pub fn verdict_limit(effort: Effort) -> u64 {
    limit(effort) * VERDICT_FACTOR
}

/// The steps that remain.
pub fn remaining() -> u64 {
    REMAINING.get()
}

/// Runs `work`, and returns the steps that its searches took from all budgets together.
pub fn count_steps<T>(work: impl FnOnce() -> T) -> (T, u64) {
    let before = TOTAL.get();
    let result = work();
    (result, TOTAL.get().wrapping_sub(before))
}

/// Records work that this budget does not limit, such as simulations and the building of clusters.
/// A step is about one comparison of a VM with a host.
#[inline]
pub fn tally(steps: u64) {
    TALLY.set(TALLY.get().wrapping_add(steps));
}

/// Runs `work`, and returns the steps that it recorded with [`tally`].
pub fn count_tally<T>(work: impl FnOnce() -> T) -> (T, u64) {
    let before = TALLY.get();
    let result = work();
    (result, TALLY.get().wrapping_sub(before))
}

/// Takes steps from the budget. If too few remain, it takes the rest and returns `false`, and the caller must stop.
#[inline]
pub fn spend(steps: u64) -> bool {
    let before = REMAINING.get();
    REMAINING.set(before.saturating_sub(steps));
    TOTAL.set(TOTAL.get().wrapping_add(steps.min(before)));
    steps <= before
}

/// Restores the enclosing budget when a scope ends.
struct RestoreOnDrop {
    outer: u64,
}

impl Drop for RestoreOnDrop {
    fn drop(&mut self) {
        REMAINING.set(self.outer);
    }
}

/// Runs `work` with a budget of its own, whatever remains of an enclosing one.
pub fn separate<T>(limit: u64, work: impl FnOnce() -> T) -> (T, Usage) {
    let _guard = RestoreOnDrop { outer: REMAINING.replace(limit) };
    let result = work();
    let steps = limit - remaining();
    (result, Usage { steps, limit })
}

/// Runs `work` with at most `limit` steps, which also count against an enclosing budget.
pub fn within<T>(limit: u64, work: impl FnOnce() -> T) -> T {
    let (result, usage) = separate(limit.min(remaining()), work);
    REMAINING.set(remaining() - usage.steps);
    result
}

/// Runs an analysis with the budget for this effort, or with the rest of an enclosing one.
pub fn shared<T>(effort: Effort, work: impl FnOnce() -> T) -> T {
    within(limit(effort), work)
}

/// Runs one of many trials of an analysis, such that a hard one leaves steps for the others.
pub fn trial<T>(work: impl FnOnce() -> T) -> T {
    within(remaining() / TRIAL_DIVISOR, work)
}
