//! Finds the best of many nodes of one size without scoring each.
//!
//! Each cost of such a node grows with its share, so the lowest and the highest share give the best
//! and the worst cost, and bound the norm. A mean cost is concave in the share, so its slope at the
//! highest share gives a lower bound. This estimates a node's distance to the best costs without a division or a root.
//!
//! Let `d` be that distance, and `D` the one between the best and the worst costs. The distance to
//! the worst costs is between `D - d` and `D`. A node therefore beats every node that is farther
//! from the best costs than `d / (1 - d / D)`. It also beats every node that has no lower share and
//! a clearly higher one. Nodes with the same CPU share form a *level*, so only the one with the least
//! memory in each level can win.
//!
//! Invariant: a returned node is the one that the full scores choose.

use super::{
    Alternative, CPU, MEAN_WEIGHTS, MEMORY, MIN_ADVANTAGE, PEAK_WEIGHTS, Pair, fast_max, fast_min,
    pair_from_fn,
};

/// Fewer nodes are as quick to score in full.
const MIN_NODES: usize = 6;
/// Up to this many levels, measuring each is faster than a branch that ends the scan early.
const MIN_SCANNED_LEVELS: usize = 8;
/// A lead in distance that is far above the rounding errors of the full scores.
const MIN_LEAD: f64 = 1e-11;

/// A node within its level. The lowest is the best. It has the bits of its memory share, which are ordered as the
/// shares are, then the rank of its name, and then its position.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Member(u128);

impl Member {
    fn new(position: usize, node: &Alternative) -> Member {
        let memory = u128::from(node.share[MEMORY].to_bits());
        Member(memory << 64 | u128::from(node.name_rank) << 32 | position as u128)
    }

    fn memory(self) -> f64 {
        f64::from_bits((self.0 >> 64) as u64)
    }

    fn position(self) -> usize {
        self.0 as u32 as usize
    }
}

/// The nodes that have one CPU share.
struct Level {
    /// The shares of its best member.
    share: Pair,
    /// The best one is last. There is at least one.
    members: Vec<Member>,
}

/// The shares of nodes of one size, with their statistics.
pub(super) struct EqualNodes {
    /// By ascending CPU share.
    levels: Vec<Level>,
    /// The lists of removed levels, for reuse.
    spare_lists: Vec<Vec<Member>>,
    /// The union of the bits of all amounts of used memory. Two amounts differ by at least the lowest one.
    memory_bits: i64,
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
        nodes.iter().all(|node| node.size == size).then_some(())?;
        let mut equal = EqualNodes {
            levels: Vec::with_capacity(nodes.len()),
            spare_lists: Vec::new(),
            memory_bits: 0,
            squares: [0.0; 2],
            lowest: [f64::INFINITY; 2],
            highest: [0.0; 2],
            per_size: size.map(f64::recip),
            per_node: 1.0 / nodes.len() as f64,
        };
        for (position, node) in nodes.iter().enumerate() {
            equal.insert(position, node);
        }
        Some(equal)
    }

    /// Replaces a node with the same node after it has received a VM.
    #[inline]
    pub(super) fn raise(&mut self, position: usize, before: &Alternative, after: &Alternative) {
        let index = self.level_index(before.share);
        let members = &mut self.levels[index].members;
        if members.last().is_some_and(|best| best.position() == position) {
            members.pop();
        } else {
            members.retain(|member| member.position() != position);
        }
        match members.last() {
            Some(best) => self.levels[index].share[MEMORY] = best.memory(),
            None => self.spare_lists.push(self.levels.remove(index).members),
        }
        self.squares = pair_from_fn(|resource| {
            self.squares[resource] - before.share[resource] * before.share[resource]
        });
        self.insert(position, after);
        self.lowest[CPU] = self.levels[0].share[CPU];
        if before.share[MEMORY] == self.lowest[MEMORY] {
            let shares = self.levels.iter().map(|level| level.share[MEMORY]);
            self.lowest[MEMORY] = shares.fold(f64::INFINITY, fast_min);
        }
    }

    /// The position that the level of these shares has, or would have.
    #[inline(always)]
    fn level_index(&self, share: Pair) -> usize {
        // The levels are few, and counting them has no branches to mispredict.
        self.levels.iter().filter(|level| level.share[CPU] < share[CPU]).count()
    }

    #[inline(always)]
    fn insert(&mut self, position: usize, node: &Alternative) {
        let (share, index) = (node.share, self.level_index(node.share));
        if self.levels.get(index).is_none_or(|level| level.share[CPU] != share[CPU]) {
            let members = self.spare_lists.pop().unwrap_or_default();
            self.levels.insert(index, Level { share, members });
        }
        let (level, member) = (&mut self.levels[index], Member::new(position, node));
        level.members.insert(level.members.partition_point(|other| *other > member), member);
        self.memory_bits |= node.used[MEMORY] as i64;
        level.share[MEMORY] = fast_min(level.share[MEMORY], share[MEMORY]);
        self.squares =
            pair_from_fn(|resource| self.squares[resource] + share[resource] * share[resource]);
        self.lowest = pair_from_fn(|resource| fast_min(self.lowest[resource], share[resource]));
        self.highest = pair_from_fn(|resource| fast_max(self.highest[resource], share[resource]));
    }

    /// The position of the best of all nodes, or `None` if another is too close to tell.
    #[inline]
    pub(super) fn clear_winner(&self, vm: Pair) -> Option<usize> {
        let estimate = Estimate::new(self, vm);
        let (mut best, mut nearest, mut runner_up) = (0, f64::INFINITY, f64::INFINITY);
        for (index, level) in self.levels.iter().enumerate() {
            let parts = estimate.squared_parts(level.share);
            if index >= MIN_SCANNED_LEVELS && parts[CPU] >= runner_up {
                break;
            }
            let distance = parts[CPU] + parts[MEMORY];
            runner_up = fast_min(runner_up, fast_max(nearest, distance));
            best = std::hint::select_unpredictable(distance < nearest, index, best);
            nearest = fast_min(nearest, distance);
        }
        let level = &self.levels[best];
        let (winner, lead) = (level.members.last()?, estimate.lead(level.share));
        let beats_member = |memory: f64| lead.beats([level.share[CPU], memory]);
        let smallest_gap = (self.memory_bits & -self.memory_bits) as f64 * self.per_size[MEMORY];
        let mut memories = level.members.iter().rev().map(|member| member.memory());
        let is_clear = (smallest_gap * estimate.mean_slope[MEMORY] > lead.min_advantage
            || memories.find(|memory| *memory != winner.memory()).is_none_or(beats_member))
            && (runner_up > lead.cutoff || self.levels.iter().all(|other| lead.beats(other.share)));
        is_clear.then_some(winner.position())
    }

    /// The same among the nodes at these positions.
    pub(super) fn clear_winner_among(
        &self,
        nodes: &[Alternative],
        vm: Pair,
        candidates: &[usize],
    ) -> Option<usize> {
        let estimate = Estimate::new(self, vm);
        let winner = *candidates.iter().min_by_key(|position| {
            let node = &nodes[**position];
            (estimate.squared_distance(node.share).to_bits(), node.name_rank)
        })?;
        let lead = estimate.lead(nodes[winner].share);
        candidates.iter().all(|other| lead.beats(nodes[*other].share)).then_some(winner)
    }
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

    /// What each resource adds to the squared distance.
    #[inline(always)]
    fn squared_parts(&self, share: Pair) -> Pair {
        let [means, peaks] = self.terms(share);
        sum_of_squares(means, peaks)
    }

    #[inline(always)]
    fn squared_distance(&self, share: Pair) -> f64 {
        let parts = self.squared_parts(share);
        parts[CPU] + parts[MEMORY]
    }

    /// The lead of a node with these shares over the others.
    #[inline(always)]
    fn lead(&self, share: Pair) -> Lead<'_> {
        let [means, peaks] = self.terms(share);
        let means = pair_from_fn(|resource| means[resource] * self.mean_error[resource]);
        let peaks = pair_from_fn(|resource| peaks[resource] * self.peak_error[resource]);
        let parts = sum_of_squares(means, peaks);
        let at_most = (parts[CPU] + parts[MEMORY]).sqrt();
        let span = self.squared_distance(self.highest).sqrt();
        let cutoff = if at_most < span {
            (at_most + MIN_LEAD) * span / (span - at_most)
        } else {
            f64::INFINITY
        };
        let min_advantage = fast_max(MIN_ADVANTAGE * span, MIN_LEAD);
        Lead { estimate: self, share, cutoff: cutoff * cutoff, min_advantage }
    }
}

#[inline(always)]
fn sum_of_squares(means: Pair, peaks: Pair) -> Pair {
    pair_from_fn(|resource| means[resource] * means[resource] + peaks[resource] * peaks[resource])
}

/// Decides which nodes certainly lose to one node.
struct Lead<'a> {
    estimate: &'a Estimate,
    share: Pair,
    /// The squared distance beyond which every node loses.
    cutoff: f64,
    /// The difference in a weighted cost that survives rounding.
    min_advantage: f64,
}

impl Lead<'_> {
    /// Whether a node with these shares has a lower score, or the same shares and so the same score.
    #[inline(always)]
    fn beats(&self, other: Pair) -> bool {
        let excess = pair_from_fn(|resource| other[resource] - self.share[resource]);
        let costs = pair_from_fn(|resource| excess[resource] * self.estimate.mean_slope[resource]);
        let is_dominated = fast_min(excess[CPU], excess[MEMORY]) >= 0.0
            && fast_max(costs[CPU], costs[MEMORY]) > self.min_advantage;
        is_dominated || other == self.share || self.estimate.squared_distance(other) > self.cutoff
    }
}
