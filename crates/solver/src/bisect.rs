//! Searches a range of counts for the point at which a test changes its result.
//!
//! Invariant: a result has passed the test or is a bound that the caller gave, even if the test is
//! not monotone.

/// The consecutive numbers that [`first_passing`] tries before its step doubles.
const LINEAR_STEPS: u32 = 6;

/// The smallest number in `low..high` that passes a monotone test, or `high` if none does.
pub fn bisect(mut low: u32, mut high: u32, mut passes: impl FnMut(u32) -> bool) -> u32 {
    while low < high {
        let middle = low.midpoint(high);
        if passes(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

/// The largest number that passes, between one that does and a larger one that does not.
pub fn last_passing(
    passing: usize,
    failing: usize,
    mut passes: impl FnMut(usize) -> bool,
) -> usize {
    let untested = failing.saturating_sub(passing + 1);
    let from_top = |distance: u32| passing + untested - distance as usize;
    from_top(bisect(0, untested as u32, |distance| passes(from_top(distance))))
}

/// The smallest number in `min..=max` that passes, at a cost that grows with its distance from `min`.
///
/// Quorum, storage and the restart check are not monotone in small host counts. The search
/// therefore tries consecutive numbers first, and only then doubles its step and bisects.
pub fn first_passing(min: u32, max: u32, mut passes: impl FnMut(u32) -> bool) -> Option<u32> {
    let (mut lower_bound, mut candidate) = (min, min);
    while candidate > max || !passes(candidate) {
        if candidate >= max {
            return None;
        }
        let step = (candidate - min).saturating_sub(LINEAR_STEPS).max(1);
        (lower_bound, candidate) = (candidate + 1, candidate.saturating_add(step).min(max));
    }
    Some(bisect(lower_bound, candidate, passes))
}
