//! Bounds the usable amount of one resource when another runs out first, by a fractional knapsack.
//!
//! Invariant: the result is an upper bound, so stranded capacity is never overstated.

use crate::base::sorting::sort_by;
use crate::cluster::{Dimension, Size};
use crate::packing::prices::PricedClass;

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

#[cfg(test)]
mod tests {
    use super::max_usable;
    use crate::cluster::{Dimension, HostIndex, Size};
    use crate::packing::prices::{BoundReason, PricedClass};

    #[test]
    fn exhausted_cpu_strands_memory() {
        // The host has 100 units of memory and 10 of CPU, so only one VM of size (10, 10) fits.
        let class = PricedClass {
            hosts: vec![HostIndex(0)],
            room: Size([100, 10, 0, 0, 0]),
            most: 0,
            ground: BoundReason::Search,
        };
        let sizes = [(Size([10, 10, 0, 0, 0]), 5)];
        let (bound, is_used_up) = max_usable(&class, &sizes, Dimension::Memory, Dimension::Vcpus);
        assert!((10..=11).contains(&bound) && is_used_up, "{bound}");
        // Only the small VM fits, and it exhausts neither resource.
        let one_fitting = [(Size([10, 1, 0, 0, 0]), 1), (Size([200, 1, 0, 0, 0]), 4)];
        let bound = max_usable(&class, &one_fitting, Dimension::Memory, Dimension::Vcpus);
        assert_eq!(bound, (10, false));
    }
}
