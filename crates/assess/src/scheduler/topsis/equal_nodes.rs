//! Finds the best of many nodes of one size without scoring each.
//!
//! Each cost of such a node grows with its share, so the lowest and the highest share give the best
//! and the worst cost, and bound the norm. A mean cost is concave in the share, so its slope at the
//! highest share gives a lower bound. This estimates a node's distance to the best costs without a division or a root.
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

/// Minimums are taken in this many independent lanes, which the processor computes side by side.
const LANES: usize = 4;
/// The share of the entries that fill up the last lanes. It is never the best.
const PADDING: f64 = 1e100;

/// The bits of a distance that hold the rank of its node's name.
const TAG: u64 = 0x3ff;

/// The shares of nodes of one size, with their statistics.
pub(super) struct EqualNodes {
    /// The CPU shares and the memory shares.
    shares: [Vec<f64>; 2],
    name_ranks: Vec<u64>,
    /// The position of each node, by the rank of its name.
    positions: Vec<usize>,
    /// The [`tagged`] distances for the VM that was ranked last. They are infinite except for candidates.
    distances: Vec<f64>,
    squares: Pair,
    lowest: Pair,
    highest: Pair,
    per_size: Pair,
    per_node: f64,
}

impl EqualNodes {
    /// Returns `None` unless there are many nodes, and all have the same size.
    pub(super) fn new(nodes: &[Alternative]) -> Option<EqualNodes> {
        let size = nodes.get(MIN_NODES - 1)?.size;
        let last_rank = nodes.iter().map(|node| node.name_rank).max()?;
        (u64::from(last_rank) <= TAG && nodes.iter().all(|node| node.size == size)).then_some(())?;
        let of = |resource: usize| nodes.iter().map(move |node| node.share[resource]);
        let length = nodes.len().next_multiple_of(LANES);
        let padded = |resource| of(resource).chain(std::iter::repeat(PADDING)).take(length);
        let (mut name_ranks, mut positions) = (vec![0; length], vec![0; last_rank as usize + 1]);
        for (position, node) in nodes.iter().enumerate() {
            name_ranks[position] = node.name_rank.into();
            positions[node.name_rank as usize] = position;
        }
        Some(EqualNodes {
            name_ranks,
            positions,
            distances: vec![0.0; length],
            shares: [0, 1].map(|resource| padded(resource).collect()),
            squares: pair_from_fn(|resource| of(resource).map(|share| share * share).sum()),
            lowest: pair_from_fn(|resource| of(resource).fold(f64::INFINITY, fast_min)),
            highest: pair_from_fn(|resource| of(resource).fold(0.0, fast_max)),
            per_size: size.map(f64::recip),
            per_node: 1.0 / nodes.len() as f64,
        })
    }

    /// Raises the shares of a node.
    pub(super) fn set_share(&mut self, position: usize, share: Pair) {
        for (resource, after) in share.into_iter().enumerate() {
            let before = std::mem::replace(&mut self.shares[resource][position], after);
            self.squares[resource] += after * after - before * before;
            self.highest[resource] = fast_max(self.highest[resource], after);
            if before == self.lowest[resource] {
                self.lowest[resource] = minimum(&self.shares[resource]);
            }
        }
    }

    /// The best of the `node_count` nodes that are candidates, or `None` if another is too close to tell.
    pub(super) fn clear_winner(
        &mut self,
        node_count: usize,
        vm: Pair,
        candidates: impl Iterator<Item = usize>,
    ) -> Option<usize> {
        let estimate = Estimate::new(self, vm);
        let nearest = if candidates.size_hint().0 == node_count {
            self.measure_all(&estimate)
        } else {
            self.distances.fill(f64::INFINITY);
            for position in candidates {
                let distance = estimate.squared_distance(self.share(position));
                self.distances[position] = tagged(distance, self.name_ranks[position]);
            }
            minimum(&self.distances)
        };
        let rank = nearest.is_finite().then(|| nearest.to_bits() & TAG)?;
        let winner = self.positions[rank as usize];
        let share = self.share(winner);
        (!self.has_rival(share, estimate.cutoff(share)?)).then_some(winner)
    }

    #[inline(always)]
    fn share(&self, position: usize) -> Pair {
        pair_from_fn(|resource| self.shares[resource][position])
    }

    /// Sets the distances of all nodes, and returns the lowest.
    #[inline(always)]
    fn measure_all(&mut self, estimate: &Estimate) -> f64 {
        let [cpu, memory] = [0, 1].map(|resource| self.shares[resource].as_chunks::<LANES>().0);
        let nodes = cpu.iter().zip(memory).zip(self.name_ranks.as_chunks::<LANES>().0);
        let mut nearest = [f64::INFINITY; LANES];
        for (((cpu, memory), ranks), distances) in nodes.zip(self.distances.as_chunks_mut().0) {
            *distances = std::array::from_fn::<_, LANES, _>(|lane| {
                tagged(estimate.squared_distance([cpu[lane], memory[lane]]), ranks[lane])
            });
            nearest = std::array::from_fn(|lane| fast_min(distances[lane], nearest[lane]));
        }
        minimum(&nearest)
    }

    /// Whether a candidate with other shares than these is within a distance. Those with the same
    /// shares have the same score, and lose by their names.
    #[inline(always)]
    fn has_rival(&self, share: Pair, cutoff: f64) -> bool {
        let nodes = self.shares[0].iter().zip(&self.shares[1]).zip(&self.distances);
        nodes.fold(false, |has_rival, ((cpu, memory), distance)| {
            has_rival | (*distance <= cutoff) & ((*cpu != share[0]) | (*memory != share[1]))
        })
    }
}

/// A distance with a name's rank in its lowest bits. That changes it by far less than [`MIN_LEAD`].
#[inline(always)]
fn tagged(distance: f64, name_rank: u64) -> f64 {
    f64::from_bits(distance.to_bits() & !TAG | name_rank)
}

#[inline(always)]
fn squared_length([cpu, memory]: Pair) -> f64 {
    cpu * cpu + memory * memory
}

#[inline(always)]
fn minimum(values: &[f64]) -> f64 {
    let mut lanes = [f64::INFINITY; LANES];
    for chunk in values.as_chunks::<LANES>().0 {
        lanes = std::array::from_fn(|lane| fast_min(chunk[lane], lanes[lane]));
    }
    fast_min(fast_min(lanes[0], lanes[2]), fast_min(lanes[1], lanes[3]))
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
    /// A true distance to the best mean cost is at most this multiple of its estimate.
    mean_error: Pair,
    /// The same for the peak cost.
    peak_error: Pair,
}

impl Estimate {
    #[inline(always)]
    fn new(nodes: &EqualNodes, vm: Pair) -> Estimate {
        let EqualNodes { squares, lowest, highest, per_size, per_node, .. } = *nodes;
        let added = pair_from_fn(|resource| vm[resource] * per_size[resource]);
        let [best_square, worst_square] = [lowest, highest].map(|share| {
            pair_from_fn(|resource| {
                let growth = added[resource] * (2.0 * share[resource] + added[resource]);
                (squares[resource] + growth) * per_node
            })
        });
        let best_peak = pair_from_fn(|resource| {
            fast_max(highest[resource], lowest[resource] + added[resource])
        });
        let peak_scale = pair_from_fn(|resource| 1.0 / (1.0 + highest[resource] + added[resource]));
        Estimate {
            lowest,
            highest,
            peak_threshold: pair_from_fn(|resource| best_peak[resource] - added[resource]),
            mean_slope: pair_from_fn(|resource| {
                let worst_mean = worst_square[resource].sqrt();
                MEAN_WEIGHTS[resource] * added[resource] * per_node
                    / (worst_mean + worst_square[resource])
            }),
            peak_slope: pair_from_fn(|resource| PEAK_WEIGHTS[resource] * peak_scale[resource]),
            // The slope and the norm each miss by at most the ratio of the means.
            mean_error: pair_from_fn(|resource| worst_square[resource] / best_square[resource]),
            peak_error: pair_from_fn(|resource| 1.0 + added[resource]),
        }
    }

    /// The distances to the best mean costs and to the best peak costs.
    #[inline(always)]
    fn terms(&self, share: Pair) -> [Pair; 2] {
        let means = pair_from_fn(|resource| {
            self.mean_slope[resource] * (share[resource] - self.lowest[resource])
        });
        let peaks = pair_from_fn(|resource| {
            let excess = fast_max(0.0, share[resource] - self.peak_threshold[resource]);
            self.peak_slope[resource] * excess
        });
        [means, peaks]
    }

    #[inline(always)]
    fn squared_distance(&self, share: Pair) -> f64 {
        let [means, peaks] = self.terms(share);
        squared_length(means) + squared_length(peaks)
    }

    /// The squared distance beyond which every node loses to one with this share.
    #[inline(always)]
    fn cutoff(&self, share: Pair) -> Option<f64> {
        let [means, peaks] = self.terms(share);
        let means = pair_from_fn(|resource| means[resource] * self.mean_error[resource]);
        let peaks = pair_from_fn(|resource| peaks[resource] * self.peak_error[resource]);
        let at_most = (squared_length(means) + squared_length(peaks)).sqrt();
        let span = self.squared_distance(self.highest).sqrt();
        let cutoff = (at_most + MIN_LEAD) * span / (span - at_most);
        (at_most < span).then_some(cutoff * cutoff)
    }
}
