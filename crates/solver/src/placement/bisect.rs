//! Binary search over a range of counts.
//!
//! Invariant: the result is the end of the range or has passed the predicate, even if the predicate
//! is not monotone.

/// The smallest number in `low..high` that satisfies the monotone `predicate`, or `high` if none
/// does.
pub(super) fn bisect(mut low: u32, mut high: u32, mut predicate: impl FnMut(u32) -> bool) -> u32 {
    while low < high {
        let middle = low + (high - low) / 2;
        if predicate(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}
