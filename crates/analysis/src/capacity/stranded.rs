//! Bounds the usable amount of one resource when another runs out first, by a fractional knapsack.
//!
//! Invariant: the result is an upper bound, so stranded capacity is never overstated.

use headroom_model::base::sorting::sort_by;
use headroom_solver::cluster::{Dimension, Size};
use headroom_solver::packing::prices::PricedClass;

/// Returns an upper bound on the amount of `dimension` that the hosts of a class can use, and
/// whether `other` runs out first. If it does not, the bound includes every VM that is small
/// enough.
pub fn max_usable(
    class: &PricedClass,
    sizes: &[(Size, i128)],
    dimension: Dimension,
    other: Dimension,
) -> (i128, bool) {
    // The knapsack items, as (gain in `dimension`, cost in `other`, count).
    let mut fitting: Vec<(i128, i128, i128)> = sizes
        .iter()
        .filter(|(size, _)| size.fits(&class.room))
        .map(|(size, count)| (i128::from(size[dimension]), i128::from(size[other]), *count))
        .collect();
    // Sort by descending gain per unit of the other dimension.
    sort_by(&mut fitting, |a, b| (b.0 * a.1).cmp(&(a.0 * b.1)));
    let mut remaining = i128::from(class.room[other].max(0)) * class.hosts.len() as i128;
    let mut used = 0;
    for (gain, cost, count) in fitting {
        let taken = match cost {
            0 => count,
            cost => count.min(remaining / cost),
        };
        used += gain * taken;
        remaining -= cost * taken;
        if taken < count {
            // Add a fraction of one more VM, rounded up to keep an upper bound.
            return (used + gain * remaining / cost + 1, true);
        }
    }
    (used, false)
}
