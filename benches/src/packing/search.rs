//! Bounds the number of bins that an instance needs, by a linear search over the bin count.
//!
//! Invariant: the upper bound has a packing, and every count below the lower bound is proved
//! infeasible.

use headroom_model::settings::Effort;
use headroom_solver::placement;
use headroom_solver::placement::Answer;

use super::instance::Instance;

/// Bounds on the optimal number of bins.
pub struct BinBounds {
    /// The fewest bins for which a packing was found.
    pub bins: usize,
    /// The proved lower bound.
    pub bound: usize,
}

/// Searches upward from [`Instance::min_bins`]. Returns `None` if no cluster represents the
/// instance.
pub fn pack(instance: &Instance, effort: Effort) -> Option<BinBounds> {
    let min_bins = instance.min_bins();
    let mut bound = min_bins;
    // One bin per item is always enough.
    for bins in min_bins..=instance.sizes.len() {
        match try_pack(instance, bins, effort)? {
            Answer::Placed(_) => return Some(BinBounds { bins, bound }),
            Answer::Impossible(_) => bound = bins + 1,
            Answer::Undecided => {}
        }
    }
    None
}

/// Decides whether the items fit into `bins` bins.
///
/// By the spare-host theorem, they fit exactly if `bins + 1` hosts tolerate one failure. This form
/// is used because the solver tries pattern-based refutations only for plans that must tolerate a
/// failure.
fn try_pack(instance: &Instance, bins: usize, effort: Effort) -> Option<Answer> {
    let cluster = instance.cluster(bins + 1)?;
    Some(placement::plan(&cluster, 1, effort))
}

#[cfg(test)]
mod tests {
    use super::{Instance, pack};
    use headroom_model::settings::Effort;

    fn check(sizes: &[[i64; 3]], expected: usize) {
        let instance = Instance { capacity: 100, sizes: sizes.to_vec() };
        let bounds = pack(&instance, Effort::THOROUGH).expect("a cluster");
        assert_eq!((bounds.bins, bounds.bound), (expected, expected), "{sizes:?}");
    }

    #[test]
    fn finds_and_proves_the_optimum() {
        check(&[[60, 0, 0]; 3], 3);
        check(&[[40, 50, 0], [60, 50, 0], [100, 100, 0]], 2);
        // No two fit: together they exceed one dimension or another.
        check(&[[60, 60, 10], [10, 60, 60], [60, 10, 60]], 3);
        // Items of size zero in the first dimension fit even if that dimension is full.
        check(&[[0, 50, 50], [100, 50, 50], [0, 0, 0]], 1);
    }
}
