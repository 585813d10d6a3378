//! The Gilmore-Gomory configuration linear program, solved by column generation.
//!
//! A *class* is a set of equivalent hosts, and a *pattern* is a set of units that fits one host of
//! a class. The program chooses how many hosts of class j use pattern a (λ_ja), so as to minimize
//! the weighted number of unplaced units u:
//!
//! - For each kind t with m_t units, u_t + Σ a_t λ_ja ≥ m_t.
//! - For each class j with n_j hosts, Σ_a λ_ja ≤ n_j.
//!
//! The dual values of the kinds, scaled to integers, are called *points*. A knapsack over them
//! generates new patterns. If units remain unplaced, the points prove infeasibility. Otherwise
//! rounding often gives a packing.
//!
//! Invariant: every round gives valid bounds on the points per host, even if the program has not
//! converged.

use headroom_model::base::sorting::sort_by;
use headroom_model::settings::Effort;

use super::knapsack::{Filling, Item, Knapsack};
use super::prices::{HostClass, host_classes};
use super::simplex::Simplex;
use super::{Assignment, Batch, Need, Packing, budget};
use crate::cluster::{Cluster, FreeCapacity, HostIndex};

/// Limits on the size of the program and the work spent on it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PatternLimits {
    /// Total number of knapsack searches. Each round takes at least one per host class.
    pub(crate) searches: u64,
    /// Branch-and-bound steps per search.
    pub(crate) steps: u64,
    /// Total number of dynamic programming states.
    pub(crate) states: u64,
    /// Maximum number of kinds.
    pub(crate) kinds: usize,
    /// Maximum number of host classes.
    classes: usize,
}

impl PatternLimits {
    /// The limits that an effort allows.
    pub fn for_effort(effort: Effort) -> PatternLimits {
        PatternLimits {
            searches: u64::from(effort.rounds) * MAX_CLASSES as u64,
            steps: 2_000,
            states: effort.states,
            kinds: MAX_KINDS * effort.breadth(),
            classes: MAX_CLASSES * effort.breadth(),
        }
    }
}

/// With more kinds, the program is too slow for the default effort.
const MAX_KINDS: usize = 160;
/// With more host classes, the program is too slow for the default effort.
const MAX_CLASSES: usize = 70;
/// A safety limit, sufficient for every program observed.
const MAX_PIVOTS: u32 = 2_000;
/// Converts simplex work to searches. A program with n rows costs n² divided by this constant.
const SQUARED_ROWS_PER_SEARCH: usize = 1_600;
/// The shared budget steps charged per search and program row.
const STEPS_PER_ROW: u64 = 16;
/// Smaller differences count as floating-point error.
const TOLERANCE: f64 = 1e-9;
/// Dual values are multiplied by this and rounded to give integer points.
const DUAL_SCALE: f64 = 1e6;

/// The cost of an unplaced unit when all units must fit. It is the unit's share of a host in its
/// dominant dimension, on the class where that share is smallest.
pub(super) fn relative_size(cluster: &Cluster, need: Need) -> impl Fn(&[HostClass], &Batch) -> f64 {
    move |classes, batch| {
        let claim = need.claim(cluster.kind(batch.kind));
        let share = |class: &HostClass| -> f64 {
            let shares = cluster
                .dimensions
                .iter()
                .map(|d| claim.demand[*d] as f64 / class.capacity[*d].max(1) as f64);
            shares.fold(0.0, f64::max)
        };
        let min_share = classes.iter().map(share).fold(f64::INFINITY, f64::min);
        min_share.clamp(1e-6, 1e3)
    }
}

/// Decides whether to stop generating columns. It receives the program, the points of each batch,
/// and the upper bound on the points per host of each class.
type StopCondition<'a> = dyn FnMut(&PatternProgram, &[i64], &[i64]) -> bool + 'a;

/// Points for the units on identical hosts.
pub(crate) struct Valuation {
    /// The points per unit of each batch.
    pub(super) points: Vec<i64>,
    /// An upper bound on the points that fit on one host.
    pub(super) max_per_host: i64,
    /// The program that produced the points, which has a single host class.
    pub(super) program: PatternProgram,
}

impl Valuation {
    /// The total points of the given number of units of each batch.
    pub(super) fn total(&self, counts: impl Iterator<Item = u32>) -> i64 {
        let pairs = counts.zip(&self.points);
        pairs.map(|(count, points)| i64::from(count) * points).sum()
    }

    /// All maximal fillings of a host with at least `min_value` points, or `None` if they cannot be
    /// enumerated.
    pub(super) fn fillings(&self, min_value: i64, steps: &mut u64) -> Option<Vec<Vec<u32>>> {
        self.program.knapsack(0, &self.points).maximal_fillings(min_value, steps)
    }
}

/// A set of units that fits one host of a class.
pub(super) struct Pattern {
    /// An index into [`PatternProgram::classes`].
    pub(super) class: usize,
    /// The number of units of each batch.
    pub(super) counts: Vec<u32>,
    /// The pattern's column in the simplex.
    column: usize,
}

/// A pattern of the fractional solution.
pub(super) struct UsedPattern<'a> {
    pub(super) pattern: &'a Pattern,
    /// The fractional number of hosts that use it.
    hosts: f64,
}

impl UsedPattern<'_> {
    /// The number of hosts, rounded down.
    pub(super) fn whole_hosts(&self) -> u32 {
        (self.hosts + TOLERANCE).floor() as u32
    }

    /// The part of a host that rounding down drops.
    fn fraction(&self) -> f64 {
        self.hosts - f64::from(self.whole_hosts())
    }
}

/// The configuration program with the patterns found so far.
pub(crate) struct PatternProgram {
    /// Has one row per batch, followed by one row per class.
    simplex: Simplex,
    pub(crate) classes: Vec<HostClass>,
    /// The knapsack items of each class, one per batch.
    items: Vec<Vec<Item>>,
    patterns: Vec<Pattern>,
    /// The remaining budget.
    pub(super) limits: PatternLimits,
}

impl PatternProgram {
    /// Creates the program without any patterns. `cost` is the penalty per unplaced unit of a
    /// batch. Returns `None` if there are no batches or the program is too large.
    pub(crate) fn new(
        free: &FreeCapacity,
        batches: &[Batch],
        need: Need,
        limits: PatternLimits,
        cost: impl Fn(&[HostClass], &Batch) -> f64,
    ) -> Option<PatternProgram> {
        let classes = host_classes(free, batches, need);
        if batches.is_empty() || batches.len() > limits.kinds || classes.len() > limits.classes {
            return None;
        }
        let items = classes.iter().map(|class| knapsack_items(free, batches, need, class));
        let mut right_sides: Vec<f64> =
            batches.iter().map(|batch| f64::from(batch.count)).collect();
        right_sides.extend(classes.iter().map(|class| class.hosts.len() as f64));
        let mut costs: Vec<f64> = batches.iter().map(|batch| cost(&classes, batch)).collect();
        costs.extend(classes.iter().map(|_| 0.0));
        let mut simplex = Simplex::new(&right_sides, &costs);
        // Surplus columns turn the batch rows into "at least" constraints.
        for index in 0..batches.len() {
            simplex.add_column(0.0, vec![(index, -1.0)]);
        }
        Some(PatternProgram {
            simplex,
            items: items.collect(),
            classes,
            patterns: Vec::new(),
            limits,
        })
    }

    /// Derives points from the program that minimizes the number of hosts, which must be identical.
    /// Returns `None` if it exceeds the limits.
    pub(super) fn min_hosts_valuation(
        free: &FreeCapacity,
        batches: &[Batch],
        need: Need,
        limits: PatternLimits,
    ) -> Option<Valuation> {
        let other_hosts: Vec<HostIndex> = free.open_hosts().skip(1).collect();
        // An unplaced unit must cost more than an extra host, on which any unit fits.
        const UNPLACED_COST: f64 = 2.0;
        let mut program =
            PatternProgram::new(&free.without(&other_hosts), batches, need, limits, |_, _| {
                UNPLACED_COST
            })?;
        let host_row = program.kind_count();
        // The program starts with one host. This column adds more at a cost of 1 each.
        program.simplex.add_column(1.0, vec![(host_row, -1.0)]);
        let mut latest = None;
        while program.generate_columns(&mut |_, points, bounds| {
            latest = Some((points.to_vec(), *bounds.first().unwrap_or(&0)));
            false
        }) {}
        let (points, max_per_host) = latest?;
        Some(Valuation { points, max_per_host, program })
    }

    /// Runs one round of column generation, which solves the program and adds patterns with
    /// negative reduced cost.
    ///
    /// Returns `false` if no pattern was added, the budget ran out, or `should_stop` returned
    /// `true`.
    pub(crate) fn generate_columns(&mut self, should_stop: &mut StopCondition) -> bool {
        let (kind_count, class_count) = (self.kind_count(), self.classes.len());
        let searches =
            class_count.max((kind_count + class_count).pow(2) / SQUARED_ROWS_PER_SEARCH) as u64;
        let steps = searches * (kind_count + class_count) as u64 * STEPS_PER_ROW;
        if self.limits.searches < searches || !budget::spend(steps) {
            self.limits.searches = 0;
            return false;
        }
        self.limits.searches -= searches;
        self.simplex.solve(MAX_PIVOTS);
        let points: Vec<i64> = self.simplex.duals()[..kind_count]
            .iter()
            .map(|dual| (dual * DUAL_SCALE).round().max(0.0) as i64)
            .collect();
        let bounds = |fillings: &[Filling]| -> Vec<i64> {
            fillings.iter().map(|filling| filling.bound).collect()
        };
        let (mut fillings, mut extra_patterns) = (Vec::new(), Vec::new());
        for class in 0..class_count {
            let knapsack = self.knapsack(class, &points);
            let filling = knapsack.branch_and_bound(self.limits.steps);
            let disjoint = knapsack.disjoint_fillings(&filling.counts).into_iter();
            extra_patterns
                .extend(disjoint.take(MAX_KINDS / class_count).map(|counts| (class, counts)));
            fillings.push(filling);
        }
        if should_stop(self, &points, &bounds(&fillings)) {
            return false;
        }
        if self.add_improving(&fillings) {
            // Adding more patterns per round reduces the number of rounds.
            for (class, counts) in extra_patterns {
                self.add_if_improving(class, counts);
            }
            return true;
        }
        // Branch and bound found no new pattern. Where it was cut short, solve exactly by dynamic
        // programming.
        let granted = self.limits.states.min(budget::remaining());
        let mut states_left = granted;
        for (class, filling) in fillings.iter_mut().enumerate() {
            if filling.value < filling.bound {
                *filling = self
                    .knapsack(class, &points)
                    .dynamic_program(filling.clone(), &mut states_left);
            }
        }
        budget::spend(granted - states_left);
        self.limits.states -= granted - states_left;
        !should_stop(self, &points, &bounds(&fillings)) && self.add_improving(&fillings)
    }

    pub(super) fn knapsack<'b>(&'b self, class: usize, points: &'b [i64]) -> Knapsack<'b> {
        Knapsack::new(&self.items[class], self.classes[class].capacity, points)
    }

    fn kind_count(&self) -> usize {
        self.items.first().map_or(0, Vec::len)
    }

    /// Whether the fractional solution leaves no unit unplaced.
    pub(super) fn places_all(&self) -> bool {
        self.simplex.objective() < 1e-7
    }

    /// The patterns of the current solution, in the order in which they were added.
    fn used_patterns(&self) -> Vec<UsedPattern<'_>> {
        let solution = self.simplex.solution();
        self.patterns
            .iter()
            .map(|pattern| UsedPattern { pattern, hosts: solution[pattern.column] })
            .filter(|used| used.hosts > TOLERANCE)
            .collect()
    }

    /// The patterns of the current solution, by descending number of hosts.
    pub(super) fn most_used(&self) -> Vec<UsedPattern<'_>> {
        let mut used = self.used_patterns();
        sort_by(&mut used, |a, b| b.hosts.total_cmp(&a.hosts));
        used
    }

    /// Copies the patterns of a program for the same batches and a superset of the hosts.
    pub(super) fn inherit_patterns(&mut self, other: &PatternProgram) {
        for Pattern { class, counts, .. } in &other.patterns {
            let hosts = &other.classes[*class].hosts;
            let shares_a_host =
                |class: &HostClass| class.hosts.iter().any(|host| hosts.contains(host));
            if let Some(class) = self.classes.iter().position(shares_a_host) {
                self.add_pattern(class, counts.clone());
            }
        }
    }

    fn has_pattern(&self, class: usize, counts: &[u32]) -> bool {
        self.patterns.iter().any(|pattern| pattern.class == class && pattern.counts == counts)
    }

    fn add_pattern(&mut self, class: usize, counts: Vec<u32>) {
        let used = counts.iter().enumerate().filter(|(_, count)| **count > 0);
        let mut entries: Vec<(usize, f64)> =
            used.map(|(index, count)| (index, f64::from(*count))).collect();
        entries.push((self.kind_count() + class, 1.0));
        let column = self.simplex.add_column(0.0, entries);
        self.patterns.push(Pattern { class, counts, column });
    }

    /// Adds the filling of each class if it improves the program, and returns whether any did.
    fn add_improving(&mut self, fillings: &[Filling]) -> bool {
        let mut improved = false;
        for (class, filling) in fillings.iter().enumerate() {
            improved |= self.add_if_improving(class, filling.counts.clone());
        }
        improved
    }

    /// Adds a pattern if it is new and has negative reduced cost, and returns whether it did.
    fn add_if_improving(&mut self, class: usize, counts: Vec<u32>) -> bool {
        let duals = self.simplex.duals();
        let pairs = counts.iter().zip(duals);
        let value: f64 = pairs.map(|(count, dual)| f64::from(*count) * dual).sum();
        let is_improving = value + duals[self.kind_count() + class] > TOLERANCE
            && !self.has_pattern(class, &counts);
        if is_improving {
            self.add_pattern(class, counts);
        }
        is_improving
    }

    /// Yields integer roundings of the solution. The first rounds every pattern's usage down. Each
    /// later one rounds one more pattern up, by descending fractional part. The caller places the
    /// remaining units.
    pub(crate) fn roundings<'b>(
        &self,
        free: &'b FreeCapacity<'b>,
        batches: &'b [Batch],
        need: Need,
    ) -> impl Iterator<Item = RoundedSolution<'b>> {
        let mut used = self.used_patterns();
        sort_by(&mut used, |a, b| b.fraction().total_cmp(&a.fraction()));
        (0..=used.len())
            .map(move |round_up_count| self.instantiate(free, batches, need, &used, round_up_count))
    }

    /// Places patterns on actual hosts. The first `round_up_count` patterns get one extra host.
    fn instantiate<'b>(
        &self,
        free: &FreeCapacity<'b>,
        batches: &[Batch],
        need: Need,
        used: &[UsedPattern],
        round_up_count: usize,
    ) -> RoundedSolution<'b> {
        let mut rounded = RoundedSolution::empty(free, batches);
        let mut unused_hosts: Vec<_> =
            self.classes.iter().map(|class| class.hosts.iter()).collect();
        for (position, used) in used.iter().enumerate() {
            let host_count = used.whole_hosts() as usize + usize::from(position < round_up_count);
            for host in unused_hosts[used.pattern.class].by_ref().take(host_count) {
                rounded.place(used.pattern, *host, need);
            }
        }
        rounded.unplaced.retain(|batch| batch.count > 0);
        rounded
    }
}

/// A partial packing obtained by rounding the fractional solution.
#[derive(Clone)]
pub(crate) struct RoundedSolution<'a> {
    /// The free capacity after the assignments.
    pub(crate) free: FreeCapacity<'a>,
    pub(crate) assignments: Vec<Assignment>,
    /// The units that no pattern covers.
    pub(crate) unplaced: Vec<Batch>,
}

impl<'a> RoundedSolution<'a> {
    /// Starts with all batches unplaced.
    pub(super) fn empty(free: &FreeCapacity<'a>, batches: &[Batch]) -> RoundedSolution<'a> {
        RoundedSolution { free: free.clone(), assignments: Vec::new(), unplaced: batches.to_vec() }
    }

    /// Places a pattern on `host`, limited to the units that are still unplaced. Batches that become
    /// empty remain, so that their indices match the patterns.
    pub(super) fn place(&mut self, pattern: &Pattern, host: HostIndex, need: Need) {
        for (batch, count) in self.unplaced.iter_mut().zip(&pattern.counts) {
            let claim = need.claim(self.free.cluster().kind(batch.kind));
            let count = self.free.fit_count(claim, host, (*count).min(batch.count));
            if count > 0 {
                self.free.put(claim, host, count);
                batch.count -= count;
                self.assignments.push(Assignment { kind: batch.kind, host, count });
            }
        }
    }

    /// Combines the assignments with a packing of the unplaced units.
    pub(crate) fn complete_with(self, remainder: Packing) -> Packing {
        let mut assignments = self.assignments;
        assignments.extend(remainder.puts);
        Packing { puts: assignments, left_over: remainder.left_over }
    }
}

/// Converts the batches to knapsack items for one host of `class`.
fn knapsack_items(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    class: &HostClass,
) -> Vec<Item> {
    let item = |(index, batch): (usize, &Batch)| {
        let claim = need.claim(free.cluster().kind(batch.kind));
        let groups = free.exclusions(claim).to_vec();
        let max_count = match (class.accepts[index], groups.is_empty()) {
            (false, _) => 0,
            (true, true) => claim.demand.times_in(&class.capacity, batch.count),
            (true, false) => 1,
        };
        Item { size: claim.demand, max_count, groups }
    };
    batches.iter().enumerate().map(item).collect()
}
