//! The node scores of Proxmox VE's `static` and `dynamic` modes.
//!
//! Each node is an alternative with four costs: the root mean square and the maximum of the CPU
//! share and of the memory share of all nodes, if the VM starts there. TOPSIS (Technique for Order
//! of Preference by Similarity to Ideal Solution) ranks the alternatives by their distances to the
//! best and the worst costs.
//!
//! Invariant: a candidate is skipped only if its score is more than [`TOLERANCE`] below the best.
//!
//! A *share* is used capacity divided by size. *Mean* stands for the root mean square, and *peak*
//! for the maximum. In the closures, `resource` is 0 for CPU and 1 for memory, and `ideal` is 0 for
//! the best costs and 1 for the worst.

mod equal_nodes;

use equal_nodes::EqualNodes;

/// Memory counts five times as much as CPU.
pub(super) const MEAN_WEIGHTS: Pair = [1.0, 5.0];
/// A peak counts twice as much as a mean.
pub(super) const PEAK_WEIGHTS: Pair = [2.0, 10.0];
/// A score is computed in full only if it may come this close to the best one.
const TOLERANCE: f64 = 1e-9;

/// If a weighted cost is lower by `e`, and the best and the worst costs are `d` apart, the score is higher by at least
/// `(e / 2d)²`. This is the smallest `e / d` that is relied on. It separates two scores by about a thousand units in
/// the last place of an `f64`.
pub(super) const MIN_ADVANTAGE: f64 = 1e-6;

/// A CPU value and a memory value. Whole numbers below 2⁵³ add up exactly.
pub(super) type Pair = [f64; 2];
pub(super) const CPU: usize = 0;
pub(super) const MEMORY: usize = 1;

/// One online node.
#[derive(Debug, Clone, Copy)]
pub(super) struct Alternative {
    size: Pair,
    used: Pair,
    share: Pair,
    name_rank: u32,
    /// The costs for the VM that was ranked last.
    mean_cost: Pair,
    peak_cost: Pair,
    /// The squared distances to the best and the worst costs.
    distances: [f64; 2],
    /// Their ratio. A lower one gives a higher score.
    ratio: f64,
}

impl Alternative {
    pub(super) fn new(size: Pair, used: Pair, name_rank: u32) -> Alternative {
        let share = pair_from_fn(|resource| used[resource] / size[resource]);
        Alternative {
            size,
            used,
            share,
            name_rank,
            mean_cost: [0.0; 2],
            peak_cost: [0.0; 2],
            distances: [0.0; 2],
            ratio: 0.0,
        }
    }

    fn add(&mut self, vm: Pair) {
        *self = Alternative::new(
            self.size,
            pair_from_fn(|resource| self.used[resource] + vm[resource]),
            self.name_rank,
        );
    }
}

/// The statistics of the mean costs, or of the peak costs, of all nodes.
struct Criteria {
    /// The sum of the squared costs.
    norm: Pair,
    best: Pair,
    worst: Pair,
}

impl Criteria {
    const EMPTY: Criteria = Criteria { norm: [0.0; 2], best: [f64::INFINITY; 2], worst: [0.0; 2] };

    #[inline(always)]
    fn include(&mut self, cost: Pair) {
        self.norm = pair_from_fn(|resource| self.norm[resource] + cost[resource] * cost[resource]);
        self.best = pair_from_fn(|resource| fast_min(self.best[resource], cost[resource]));
        self.worst = pair_from_fn(|resource| fast_max(self.worst[resource], cost[resource]));
    }
}

/// The online nodes during a recovery.
pub(super) struct Ranking {
    nodes: Vec<Alternative>,
    positions: Vec<usize>,
    equal_nodes: Option<EqualNodes>,
}

impl Ranking {
    pub(super) fn new(nodes: Vec<Alternative>) -> Ranking {
        let positions = Vec::from_iter(0..nodes.len());
        Ranking { equal_nodes: EqualNodes::new(&nodes), positions, nodes }
    }

    /// Adds a VM to the best of the nodes at these positions, or of all nodes, and returns its position.
    #[inline]
    pub(super) fn assign(&mut self, vm: Pair, candidates: Option<&[usize]>) -> Option<usize> {
        let clear_winner = |equal: &EqualNodes| match candidates {
            Some(candidates) => equal.clear_winner_among(&self.nodes, vm, candidates),
            None => equal.clear_winner(vm),
        };
        let winner = match (self.equal_nodes.as_ref().and_then(clear_winner), candidates) {
            (Some(winner), _) => winner,
            (None, Some(candidates)) => best(&mut self.nodes, vm, candidates)?,
            (None, None) => best(&mut self.nodes, vm, &self.positions)?,
        };
        let before = self.nodes[winner];
        self.nodes[winner].add(vm);
        if let Some(equal_nodes) = &mut self.equal_nodes {
            equal_nodes.raise(winner, &before, &self.nodes[winner]);
        }
        Some(winner)
    }
}

/// The candidate with the highest score. Ties go to the first name. Candidates are positions in
/// `nodes`.
fn best(nodes: &mut [Alternative], vm: Pair, candidates: &[usize]) -> Option<usize> {
    let (means, peaks) = update_costs(nodes, vm);
    // TOPSIS scales each cost by weight / √norm. Distances are squared here, so the scales are too.
    let mean_scale = pair_from_fn(|resource| {
        MEAN_WEIGHTS[resource] * MEAN_WEIGHTS[resource] / means.norm[resource]
    });
    let peak_scale = pair_from_fn(|resource| {
        PEAK_WEIGHTS[resource] * PEAK_WEIGHTS[resource] / peaks.norm[resource]
    });
    let squared_distances = |node: &Alternative| {
        let term = |scale: Pair, cost: Pair, criteria: &Criteria, resource: usize| {
            let gaps = [
                cost[resource] - criteria.best[resource],
                cost[resource] - criteria.worst[resource],
            ];
            pair_from_fn(|ideal| scale[resource] * gaps[ideal] * gaps[ideal])
        };
        let mean = |resource| term(mean_scale, node.mean_cost, &means, resource);
        let peak = |resource| term(peak_scale, node.peak_cost, &peaks, resource);
        let terms = [mean(0), peak(0), mean(1), peak(1)];
        pair_from_fn(|ideal| terms[0][ideal] + terms[1][ideal] + terms[2][ideal] + terms[3][ideal])
    };
    // The first pass needs no square roots. The second scores only the candidates near the best.
    let mut min_ratio = f64::INFINITY;
    for &index in candidates {
        let [to_best, to_worst] = squared_distances(&nodes[index]);
        let ratio = to_best / to_worst;
        (nodes[index].distances, nodes[index].ratio) = ([to_best, to_worst], ratio);
        min_ratio = if ratio < min_ratio { ratio } else { min_ratio };
    }
    // The score is 1 / (1 + √ratio). Invert that to find the cutoff for scores within the tolerance
    // of the best.
    let max_distance_ratio = 1.0 / fast_max(1.0 / (1.0 + min_ratio.sqrt()) - TOLERANCE, 0.0) - 1.0;
    let (mut winner, mut best_score, mut best_name_rank) = (None, -1.0, 0);
    for &index in candidates {
        if nodes[index].ratio > max_distance_ratio * max_distance_ratio {
            continue;
        }
        let [to_best, to_worst] = nodes[index].distances;
        let (to_best, to_worst) = (to_best.sqrt(), to_worst.sqrt());
        let score = if to_worst > 0.0 { to_worst / (to_best + to_worst) } else { 0.0 };
        if score > best_score || (score >= best_score && nodes[index].name_rank < best_name_rank) {
            (winner, best_score, best_name_rank) = (Some(index), score, nodes[index].name_rank);
        }
    }
    winner
}

/// Sets the costs of starting a VM on each node, and returns the statistics of the means and the peaks.
fn update_costs(nodes: &mut [Alternative], vm: Pair) -> (Criteria, Criteria) {
    let (mut squares, mut peak_share) = ([0.0; 2], [0.0; 2]);
    for node in nodes.iter() {
        squares = pair_from_fn(|resource| {
            squares[resource] + node.share[resource] * node.share[resource]
        });
        peak_share = pair_from_fn(|resource| fast_max(peak_share[resource], node.share[resource]));
    }
    let per_node = 1.0 / nodes.len() as f64;
    let (mut means, mut peaks) = (Criteria::EMPTY, Criteria::EMPTY);
    for node in nodes {
        let (before, after) = (
            node.share,
            pair_from_fn(|resource| (node.used[resource] + vm[resource]) / node.size[resource]),
        );
        // Only this node's term in the sum of squares changes.
        let sum = pair_from_fn(|resource| {
            squares[resource]
                + (after[resource] * after[resource] - before[resource] * before[resource])
        });
        node.mean_cost = pair_from_fn(|resource| 1.0 + (sum[resource] * per_node).sqrt());
        node.peak_cost =
            pair_from_fn(|resource| 1.0 + fast_max(peak_share[resource], after[resource]));
        means.include(node.mean_cost);
        peaks.include(node.peak_cost);
    }
    (means, peaks)
}

#[inline(always)]
fn pair_from_fn(value: impl Fn(usize) -> f64) -> Pair {
    [value(0), value(1)]
}

/// The maximum of two numbers that are not NaN, which is faster than `f64::max`.
#[inline(always)]
fn fast_max(a: f64, b: f64) -> f64 {
    if b > a { b } else { a }
}

/// The same for the minimum.
#[inline(always)]
fn fast_min(a: f64, b: f64) -> f64 {
    if b < a { b } else { a }
}
