//! Finds the first number that passes a test, by linear search, then exponential search and
//! bisection.
//!
//! Invariant: the result passes, and is either the minimum or follows a number that fails. It is
//! the smallest passing number if the test is monotonic beyond the linear steps.

/// The consecutive numbers that are tried before the step doubles.
const LINEAR_STEPS: u32 = 6;

/// Searches `min..=max`. Returns `None` if no tested number passes.
///
/// Quorum, storage and the restart check are not monotonic in small host counts. The search
/// therefore tries consecutive numbers first, and only then doubles its step and bisects.
pub(crate) fn first_passing(
    min: u32,
    max: u32,
    mut passes: impl FnMut(u32) -> bool,
) -> Option<u32> {
    let (mut lower_bound, mut candidate) = (min, min);
    while candidate > max || !passes(candidate) {
        if candidate >= max {
            return None;
        }
        let step = (candidate - min).saturating_sub(LINEAR_STEPS).max(1);
        (lower_bound, candidate) = (candidate + 1, candidate.saturating_add(step).min(max));
    }
    while lower_bound < candidate {
        let middle = lower_bound.midpoint(candidate);
        if passes(middle) {
            candidate = middle;
        } else {
            lower_bound = middle + 1;
        }
    }
    Some(candidate)
}
