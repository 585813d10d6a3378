//! Bisection for the smallest value that satisfies a monotonic predicate.
//!
//! Invariant: the upper end always satisfies the predicate, so a returned value does too.

/// The smallest value in `low..=high` that satisfies `predicate`, or `None` if there is none. Once
/// true, the predicate must stay true for all larger values.
pub(super) fn find_threshold(
    mut low: u64,
    mut high: u64,
    predicate: impl Fn(u64) -> bool,
) -> Option<u64> {
    if low > high || !predicate(high) {
        return None;
    }
    while low < high {
        let middle = low + (high - low) / 2;
        if predicate(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    Some(high)
}
