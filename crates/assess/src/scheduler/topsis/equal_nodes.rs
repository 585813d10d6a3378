//! Finds the best of many nodes of one size without scoring each.
//!
//! Each cost of such a node grows with its share, so the lowest and the highest share give the best
//! and the worst cost, and bound the norm. A mean cost is concave in the share, so its chord is a
//! lower bound. This estimates a node's distance to the best costs without a division or a root.
//!
//! Let `d` be that distance, and `D` the one between the best and the worst costs. The distance to
//! the worst costs is between `D - d` and `D`. A node therefore beats every node that is farther
//! from the best costs than `d / (1 - d / D)`.
//!
//! Invariant: a returned node is the one that the full scores choose.

use super::{Alternative, MEAN_WEIGHTS, PEAK_WEIGHTS, Pair, fast_max, fast_min, pair_from_fn};

/// Fewer nodes are as quick to score in full.
const MIN_NODES: usize = 6;
/// A lead in distance that is far above the rounding errors of the full scores.
const MIN_LEAD: f64 = 1e-11;

pub(super) fn applies(nodes: &[Alternative]) -> bool {
    nodes.len() >= MIN_NODES && nodes.iter().all(|node| node.size == nodes[0].size)
}

/// The best candidate, or `None` if another is too close to tell.
pub(super) fn clear_winner(
    nodes: &[Alternative],
    vm: Pair,
    candidates: impl Iterator<Item = usize>,
) -> Option<usize> {
    let estimate = Estimate::new(nodes, vm);
    let (mut winner, mut nearest, mut second) = (0, f64::INFINITY, f64::INFINITY);
    for index in candidates {
        let node = &nodes[index];
        let distance = estimate.squared_distance(node.share);
        if distance == nearest && node.used == nodes[winner].used {
            winner = if node.name_rank < nodes[winner].name_rank { index } else { winner };
            continue;
        }
        winner = std::hint::select_unpredictable(distance < nearest, index, winner);
        second = fast_min(second, fast_max(nearest, distance));
        nearest = fast_min(nearest, distance);
    }
    let at_most = nearest.sqrt() * estimate.max_error;
    let span = estimate.squared_distance(estimate.highest).sqrt();
    (second.sqrt() * (1.0 - at_most / span) > at_most + MIN_LEAD).then_some(winner)
}

/// A lower bound on the distances to the best costs, for one VM.
struct Estimate {
    lowest: Pair,
    highest: Pair,
    /// Up to this share, a node has the best peak cost.
    peak_threshold: Pair,
    /// The weighted cost of a unit of share.
    mean_slope: Pair,
    peak_slope: Pair,
    /// A true distance is at most this multiple of its estimate.
    max_error: f64,
}

impl Estimate {
    fn new(nodes: &[Alternative], vm: Pair) -> Estimate {
        let (mut squares, mut lowest, mut highest) = ([0.0; 2], [f64::INFINITY; 2], [0.0; 2]);
        for Alternative { share, .. } in nodes {
            squares =
                pair_from_fn(|resource| squares[resource] + share[resource] * share[resource]);
            lowest = pair_from_fn(|resource| fast_min(lowest[resource], share[resource]));
            highest = pair_from_fn(|resource| fast_max(highest[resource], share[resource]));
        }
        let per_node = 1.0 / nodes.len() as f64;
        let [mut peak_threshold, mut mean_slope, mut peak_slope] = [[0.0; 2]; 3];
        let mut max_error = 1.0;
        for resource in 0..2 {
            let added = vm[resource] / nodes[0].size[resource];
            let (low, high) = (lowest[resource], highest[resource]);
            let mean = |share: f64| {
                ((squares[resource] + added * (2.0 * share + added)) * per_node).sqrt()
            };
            let (best_mean, worst_mean) = (mean(low), mean(high));
            let (best_peak, worst_peak) = (fast_max(high, low + added), high + added);
            let chord = 2.0 * added * per_node / (best_mean + worst_mean);
            peak_threshold[resource] = best_peak - added;
            mean_slope[resource] = MEAN_WEIGHTS[resource] * chord / (1.0 + worst_mean);
            peak_slope[resource] = PEAK_WEIGHTS[resource] / (1.0 + worst_peak);
            // The chord and the norm each miss by at most the ratio of the means.
            max_error = fast_max(max_error, (worst_mean * worst_mean) / (best_mean * best_mean));
            max_error = fast_max(max_error, (1.0 + worst_peak) / (1.0 + best_peak));
        }
        Estimate { lowest, highest, peak_threshold, mean_slope, peak_slope, max_error }
    }

    #[inline(always)]
    fn squared_distance(&self, share: Pair) -> f64 {
        let [cpu, memory] = pair_from_fn(|resource| {
            let mean = self.mean_slope[resource] * (share[resource] - self.lowest[resource]);
            let excess = fast_max(0.0, share[resource] - self.peak_threshold[resource]);
            let peak = self.peak_slope[resource] * excess;
            mean * mean + peak * peak
        });
        cpu + memory
    }
}
