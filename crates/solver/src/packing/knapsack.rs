//! Bounds the points that fit on one host: a multidimensional bounded knapsack with anti-affinity.
//!
//! This is the pricing problem of [`super::patterns`]. *Points* are the values of the items, and a
//! *filling* is a count of each item that fits the host.
//!
//! Depth-first branch and bound runs first. It orders items by points per *surrogate weight* (a
//! nonnegative combination of the dimensions), tries large counts first, and prunes with the
//! fractional surrogate bound. If it reaches its step limit, dynamic programming over the items
//! follows, which drops dominated states.
//!
//! An item has an *index* in the caller's list and a *position* in the search order. Returned
//! counts are always by index.
//!
//! Invariant: both methods return a valid upper bound, calculated in integers. Reaching a limit
//! only weakens it.

use headroom_model::base::sorting::sort_by;

use crate::cluster::{Dimension, Size};

/// A batch as a knapsack item for one host.
#[derive(Debug, Clone)]
pub struct Item {
    /// The demand of one unit.
    pub size: Size,
    /// The maximum number of units on the host.
    pub max_count: u32,
    /// The item's anti-affinity groups.
    pub groups: Vec<u32>,
}

/// The best filling found, and an upper bound on the optimum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Filling {
    /// The number of units of each item.
    pub(crate) counts: Vec<u32>,
    /// The total points of those units.
    pub value: i64,
    /// An upper bound on the value of any filling.
    pub bound: i64,
}

/// The knapsack problem of one host.
pub struct Knapsack<'a> {
    items: &'a [Item],
    capacity: Size,
    /// Points of each item.
    points: &'a [i64],
    /// Item indices by descending points per surrogate weight. A `position` is an index into this
    /// list.
    order: Vec<usize>,
    /// The surrogate weight of the item at each position.
    weights: Vec<i128>,
    /// The surrogate weight of `capacity`.
    max_weight: i128,
}

/// The dynamic program gives up if a stage has more undominated states than this.
const MAX_STATES: usize = 100_000;
/// The limit on the states of a stage before dominated ones are dropped.
const MAX_GENERATED_STATES: usize = 4 * MAX_STATES;
/// The limit on the back pointers of all stages.
const MAX_TRAIL_ENTRIES: usize = 40 * MAX_STATES;

impl<'a> Knapsack<'a> {
    /// Prepares the problem, omitting items that have no points or do not fit.
    pub fn new(items: &'a [Item], capacity: Size, points: &'a [i64]) -> Knapsack<'a> {
        let useful: Vec<usize> = (0..items.len())
            .filter(|index| points[*index] > 0 && items[*index].max_count > 0)
            .collect();
        let factors = surrogate_factors(items, &capacity, points, &useful);
        let weigh = |size: &Size| -> i128 {
            (0..Dimension::COUNT).map(|d| factors[d] * i128::from(size.0[d])).sum()
        };
        let mut order = useful;
        // Sort by points per weight. Cross-multiplication keeps the comparison exact.
        sort_by(&mut order, |a, b| {
            let a_density = i128::from(points[*a]) * weigh(&items[*b].size);
            let b_density = i128::from(points[*b]) * weigh(&items[*a].size);
            b_density.cmp(&a_density).then(a.cmp(b))
        });
        Knapsack {
            weights: order.iter().map(|index| weigh(&items[*index].size)).collect(),
            max_weight: weigh(&capacity),
            items,
            capacity,
            points,
            order,
        }
    }

    /// The node for an empty host.
    fn root(&self) -> Node {
        Node { position: 0, free: self.capacity, weight_left: self.max_weight }
    }

    /// The node after taking `count` units of `item`, which is the item at the position of `node`.
    #[inline(always)]
    fn child(&self, node: &Node, item: &Item, count: u32) -> Node {
        let mut free = node.free;
        free -= item.size.times(count);
        Node {
            position: node.position + 1,
            free,
            weight_left: node.weight_left - self.weights[node.position] * i128::from(count),
        }
    }

    /// Searches depth first for the best filling, in at most `max_steps` steps.
    pub fn branch_and_bound(&self, max_steps: u64) -> Filling {
        let mut search = KnapsackSearch {
            knapsack: self,
            steps_left: max_steps,
            counts: vec![0; self.order.len()],
            groups: Vec::new(),
            best_counts: vec![0; self.order.len()],
            best_value: 0,
            unexplored_bound: 0,
        };
        search.descend(self.root(), 0);
        let mut counts = vec![0; self.items.len()];
        for (index, count) in self.order.iter().zip(&search.best_counts) {
            counts[*index] = *count;
        }
        Filling {
            counts,
            value: search.best_value,
            bound: search.best_value.max(search.unexplored_bound),
        }
    }

    /// Greedily builds more fillings from the items whose count in `used` is zero, by descending
    /// points per weight. Each such item appears in exactly one filling.
    pub(crate) fn disjoint_fillings(&self, used: &[u32]) -> Vec<Vec<u32>> {
        let unused = self.order.iter().copied().filter(|index| used[*index] == 0);
        // The loop ends only if every item with a nonzero `max_count` fits on the empty host.
        let mut remaining: Vec<usize> = unused.collect();
        let mut fillings = Vec::new();
        while !remaining.is_empty() {
            let (mut free, mut groups) = (self.capacity, Vec::new());
            let mut counts = vec![0; self.items.len()];
            remaining.retain(|index| {
                let item = &self.items[*index];
                let has_conflict = item.groups.iter().any(|group| groups.contains(group));
                let max_count = if has_conflict { 0 } else { item.max_count };
                let count = item.size.times_in(&free, max_count);
                if count > 0 {
                    free -= item.size.times(count);
                    groups.extend(&item.groups);
                    counts[*index] = count;
                }
                count == 0
            });
            fillings.push(counts);
        }
        fillings
    }

    /// Returns all fillings with at least `min_value` points to which no unit can be added. Returns
    /// `None` if the steps run out, or if any item has an anti-affinity group.
    pub(crate) fn maximal_fillings(
        &self,
        min_value: i64,
        steps_left: &mut u64,
    ) -> Option<Vec<Vec<u32>>> {
        let mut fillings = Vec::new();
        let mut counts = vec![0; self.items.len()];
        let has_groups = |index: &usize| !self.items[*index].groups.is_empty();
        let is_complete = !self.order.iter().any(has_groups)
            && self.enumerate_fillings(
                self.root(),
                min_value,
                &mut counts,
                steps_left,
                &mut fillings,
            );
        is_complete.then_some(fillings)
    }

    /// Appends the maximal fillings that extend `counts` from `node` on by at least `min_value`
    /// points. Returns `false` if the steps run out.
    fn enumerate_fillings(
        &self,
        node: Node,
        min_value: i64,
        counts: &mut Vec<u32>,
        steps_left: &mut u64,
        fillings: &mut Vec<Vec<u32>>,
    ) -> bool {
        let Node { position, free, weight_left } = node;
        if self.fractional_bound(position, weight_left) < min_value {
            return true;
        }
        if *steps_left == 0 {
            return false;
        }
        *steps_left -= 1;
        let Some(index) = self.order.get(position) else {
            let can_add = |index: &usize| {
                let item = &self.items[*index];
                counts[*index] < item.max_count && item.size.fits(&free)
            };
            if !self.order.iter().any(can_add) {
                fillings.push(counts.clone());
            }
            return true;
        };
        let item = &self.items[*index];
        for count in (0..=item.size.times_in(&free, item.max_count)).rev() {
            let min_value = min_value - self.points[*index] * i64::from(count);
            counts[*index] = count;
            if !self.enumerate_fillings(
                self.child(&node, item, count),
                min_value,
                counts,
                steps_left,
                fillings,
            ) {
                return false;
            }
        }
        counts[*index] = 0;
        true
    }

    /// Finds the optimum by dynamic programming, with one stage per item. Each generated state
    /// costs one unit of `budget`. Returns `incumbent` unchanged if a limit is reached.
    pub fn dynamic_program(&self, incumbent: Filling, budget: &mut u64) -> Filling {
        let mut states =
            vec![PartialFilling { used: Size::ZERO, weight: 0, value: 0, trail_index: 0 }];
        let mut trail = vec![TrailEntry::default()];
        let mut best_value = incumbent.value;
        // Set once a state beats the incumbent.
        let mut best_trail_index = None;
        for (position, index) in self.order.iter().enumerate() {
            if !self.items[*index].groups.is_empty() {
                // Anti-affinity makes the stages interdependent, which only branch and bound
                // handles.
                return incumbent;
            }
            let mut next_states: Vec<PartialFilling> = Vec::new();
            for state in &states {
                let mut extended = *state;
                for count in 0..=self.items[*index].max_count {
                    if count > 0 {
                        extended.used += self.items[*index].size;
                        extended.weight += self.weights[position];
                        extended.value += self.points[*index];
                        if !extended.used.fits(&self.capacity) {
                            break;
                        }
                    }
                    let remaining_bound =
                        self.fractional_bound(position + 1, self.max_weight - extended.weight);
                    // Skip a state that cannot beat the best filling. A larger count still might.
                    if extended.value.saturating_add(remaining_bound) <= best_value {
                        continue;
                    }
                    let mut successor = extended;
                    if count > 0 {
                        trail.push(TrailEntry {
                            parent: state.trail_index,
                            position: position as u32,
                            count,
                        });
                        successor.trail_index = trail.len() as u32 - 1;
                    }
                    if successor.value > best_value {
                        best_value = successor.value;
                        best_trail_index = Some(successor.trail_index);
                    }
                    next_states.push(successor);
                }
                if next_states.len() > MAX_GENERATED_STATES || next_states.len() as u64 > *budget {
                    *budget = budget.saturating_sub(next_states.len() as u64);
                    return incumbent;
                }
            }
            *budget -= next_states.len() as u64;
            states = undominated(next_states);
            if states.len() > MAX_STATES || trail.len() > MAX_TRAIL_ENTRIES {
                return incumbent;
            }
        }
        let Some(trail_index) = best_trail_index else {
            // No state beats the incumbent, so it is optimal.
            return Filling { bound: incumbent.value, ..incumbent };
        };
        Filling {
            counts: self.counts_along(&trail, trail_index),
            value: best_value,
            bound: best_value,
        }
    }

    /// Reconstructs the count of each item by following the back pointers from `index`.
    fn counts_along(&self, trail: &[TrailEntry], mut index: u32) -> Vec<u32> {
        let mut counts = vec![0; self.items.len()];
        while index != 0 {
            let entry = &trail[index as usize];
            counts[self.order[entry.position as usize]] = entry.count;
            index = entry.parent;
        }
        counts
    }

    /// An upper bound on the points of the items from position `from` on, within `weight_left`
    /// (Dantzig's fractional knapsack bound).
    fn fractional_bound(&self, from: usize, weight_left: i128) -> i64 {
        let mut weight_left = weight_left;
        let mut value: i128 = 0;
        for position in from..self.order.len() {
            let item = &self.items[self.order[position]];
            let points = i128::from(self.points[self.order[position]]);
            let weight = self.weights[position];
            let count = if weight > 0 && weight * i128::from(item.max_count) > weight_left {
                (weight_left / weight).min(i128::from(item.max_count))
            } else {
                i128::from(item.max_count)
            };
            value += count * points;
            weight_left -= count * weight;
            if count < i128::from(item.max_count) {
                // Add the fraction of one more unit that fits, rounded up.
                value += points * weight_left / weight.max(1) + 1;
                break;
            }
        }
        value.min(i128::from(i64::MAX)) as i64
    }
}

/// A node of a depth-first search, in which the counts of the items before `position` are fixed.
#[derive(Clone, Copy)]
struct Node {
    position: usize,
    free: Size,
    /// The surrogate weight of `free`.
    weight_left: i128,
}

/// A back pointer of the dynamic program. It adds `count` units of the item at `position` to the
/// filling of the entry at index `parent`. Entry 0 of a trail is the empty filling.
#[derive(Default)]
struct TrailEntry {
    parent: u32,
    position: u32,
    count: u32,
}

/// A state of the dynamic program.
#[derive(Clone, Copy)]
struct PartialFilling {
    used: Size,
    weight: i128,
    value: i64,
    /// The trail entry of the last item added.
    trail_index: u32,
}

impl PartialFilling {
    /// Whether this state is worth at least as much as `other`, and uses no more of any resource.
    fn dominates(&self, other: &PartialFilling) -> bool {
        self.value >= other.value && self.used.fits(&other.used)
    }
}

/// Drops states that another state dominates.
///
/// It sweeps the states by ascending memory. All dominated states are found if only memory and
/// vCPUs differ. Otherwise some may remain.
fn undominated(mut states: Vec<PartialFilling>) -> Vec<PartialFilling> {
    // This runs for every stage of every search, so it uses the faster sort of the standard
    // library.
    states.sort_unstable_by(|a, b| {
        a.used.cmp(&b.used).then(b.value.cmp(&a.value)).then(a.trail_index.cmp(&b.trail_index))
    });
    let mut vcpus: Vec<i64> = states.iter().map(|state| state.used[Dimension::Vcpus]).collect();
    vcpus.sort_unstable();
    vcpus.dedup();
    // A Fenwick tree over the vCPU ranks. Each node is its most valuable state, as an index into
    // `frontier`.
    let mut maxima: Vec<Option<usize>> = vec![None; vcpus.len() + 1];
    let mut frontier: Vec<PartialFilling> = Vec::new();
    for state in states {
        // Ranks start at 1. Query the states with at most as many vCPUs. The expression `node &
        // node.wrapping_neg()` is the lowest set bit.
        let rank = vcpus.partition_point(|vcpus| *vcpus <= state.used[Dimension::Vcpus]);
        let mut node = rank;
        let mut dominated = false;
        while node > 0 && !dominated {
            dominated = maxima[node].is_some_and(|best| frontier[best].dominates(&state));
            node -= node & node.wrapping_neg();
        }
        if dominated {
            continue;
        }
        // Insert the state into every node that covers its rank.
        let mut node = rank;
        while node < maxima.len() {
            if maxima[node].is_none_or(|best| state.value > frontier[best].value) {
                maxima[node] = Some(frontier.len());
            }
            node += node & node.wrapping_neg();
        }
        frontier.push(state);
    }
    frontier
}

/// The mutable state of branch and bound.
struct KnapsackSearch<'a> {
    knapsack: &'a Knapsack<'a>,
    steps_left: u64,
    /// The count at each position in the current branch.
    counts: Vec<u32>,
    /// The anti-affinity groups present in the current branch.
    groups: Vec<u32>,
    best_counts: Vec<u32>,
    best_value: i64,
    /// The largest bound among the branches that the step limit cut off.
    unexplored_bound: i64,
}

impl KnapsackSearch<'_> {
    /// Branches on the count of the node's item, largest first.
    fn descend(&mut self, node: Node, value: i64) {
        let Node { position, free, weight_left } = node;
        if value > self.best_value {
            self.best_value = value;
            self.best_counts.copy_from_slice(&self.counts);
        }
        if position == self.knapsack.order.len() {
            return;
        }
        let bound = value.saturating_add(self.knapsack.fractional_bound(position, weight_left));
        if bound <= self.best_value {
            return;
        }
        if self.steps_left == 0 {
            self.unexplored_bound = self.unexplored_bound.max(bound);
            return;
        }
        self.steps_left -= 1;
        let index = self.knapsack.order[position];
        let item = &self.knapsack.items[index];
        let has_conflict = item.groups.iter().any(|group| self.groups.contains(group));
        let max_count = if has_conflict { 0 } else { item.size.times_in(&free, item.max_count) };
        for count in (0..=max_count).rev() {
            if count > 0 {
                self.groups.extend(&item.groups);
            }
            self.counts[position] = count;
            let new_value = value + self.knapsack.points[index] * i64::from(count);
            self.descend(self.knapsack.child(&node, item, count), new_value);
            self.counts[position] = 0;
            if count > 0 {
                let original_len = self.groups.len() - item.groups.len();
                self.groups.truncate(original_len);
            }
        }
    }
}

/// Chooses a factor per dimension that makes the fractional bound tight. Any nonnegative factors
/// are valid, so floating point is safe here.
fn surrogate_factors(
    items: &[Item],
    capacity: &Size,
    points: &[i64],
    useful: &[usize],
) -> [i128; Dimension::COUNT] {
    // A dimension is not limiting if all useful items fit into it together.
    let limiting: Vec<usize> = (0..Dimension::COUNT)
        .filter(|d| {
            let demands = useful.iter().map(|index| {
                i128::from(items[*index].size.0[*d]) * i128::from(items[*index].max_count)
            });
            demands.sum::<i128>() > i128::from(capacity.0[*d])
        })
        .collect();
    let mut shares = [0.0; Dimension::COUNT];
    for d in &limiting {
        shares[*d] = 1.0 / limiting.len() as f64;
    }
    // The fractional bound for a given share of each dimension.
    let bound = |shares: &[f64; Dimension::COUNT]| -> f64 {
        let weighted: Vec<FractionalItem> = useful
            .iter()
            .map(|index| {
                let size = &items[*index].size;
                let weight: f64 = limiting
                    .iter()
                    .map(|d| shares[*d] * size.0[*d] as f64 / capacity.0[*d].max(1) as f64)
                    .sum();
                let points = points[*index] as f64;
                // Sort by a precomputed key, because rounded cross products are not a total order.
                let density = if weight > 0.0 { points / weight } else { f64::INFINITY };
                FractionalItem {
                    density,
                    points,
                    weight,
                    max_count: f64::from(items[*index].max_count),
                }
            })
            .collect();
        fractional_optimum(weighted)
    };
    // For each pair of dimensions, minimize the bound by golden-section search over the split of
    // their combined share.
    for (position, a) in limiting.iter().enumerate() {
        for b in &limiting[position + 1..] {
            let pair_share = shares[*a] + shares[*b];
            let split = |fraction: f64| {
                let mut shares = shares;
                shares[*a] = pair_share * fraction;
                shares[*b] = pair_share * (1.0 - fraction);
                shares
            };
            shares = split(golden_section_minimum(|fraction| bound(&split(fraction))));
        }
    }
    std::array::from_fn(|d| {
        // Scale so that the full capacity weighs about 2^60.
        (shares[d] * (1u64 << 60) as f64 / capacity.0[d].max(1) as f64) as i128
    })
}

/// An item whose weight is a share of the host.
struct FractionalItem {
    /// Points per weight.
    density: f64,
    points: f64,
    weight: f64,
    max_count: f64,
}

/// The most points within a total weight of 1, if units can be split.
fn fractional_optimum(mut items: Vec<FractionalItem>) -> f64 {
    sort_by(&mut items, |a, b| b.density.total_cmp(&a.density));
    let (mut weight_left, mut value) = (1.0, 0.0);
    for FractionalItem { points, weight, max_count, .. } in items {
        let count = if weight > 0.0 { (weight_left / weight).min(max_count) } else { max_count };
        value += count * points;
        weight_left -= count * weight;
        if count < max_count {
            break;
        }
    }
    value
}

/// Approximates the argument between 0 and 1 that minimizes a unimodal `cost`.
fn golden_section_minimum(cost: impl Fn(f64) -> f64) -> f64 {
    let (mut low, mut high) = (0.0, 1.0);
    // Each step keeps 0.618 (the inverse golden ratio) of the interval, so 25 leave under 1e-5.
    for _ in 0..25 {
        let (first, second) = (low + (high - low) * 0.382, low + (high - low) * 0.618);
        if cost(first) <= cost(second) {
            high = second;
        } else {
            low = first;
        }
    }
    (low + high) / 2.0
}
