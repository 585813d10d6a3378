//! Exhaustive backtracking search for a placement that survives k failures, for small clusters.
//!
//! Units are placed one at a time, largest kinds first. A partial placement that does not survive k
//! failures is pruned, because adding a VM never helps. Two symmetries are broken. Units of a kind
//! go to hosts in ascending order. Among empty hosts with the same capacity, permissions and
//! failure behavior, only the first is tried. A step budget ensures termination.
//!
//! Invariant: infeasibility is reported only if every branch was proved to fail.

use std::ops::RangeInclusive;

use headroom_model::settings::Effort;

use crate::cluster::{Cluster, FailureOrder, HostIndex, KindIndex};
use crate::packing::{Assignment, Batch, Need, Order, Ranks, budget};
use crate::survival::{self, PlacementState, TestBudget, Verdict};

/// The result of [`search`].
pub(super) enum ExhaustiveResult {
    /// A placement that survives.
    Placement(Vec<Assignment>),
    /// No placement survives.
    Infeasible {
        /// Steps taken.
        steps: u64,
    },
    /// A size or step limit was reached, or a failure test was undecided.
    Undecided,
}

/// With more units than this, the pattern program runs before this search.
pub(super) const MAX_SMALL_UNITS: usize = 24;
/// The search is skipped if one placement needs more failure tests than this.
const MAX_TESTS: u64 = 200;
/// The shared budget steps charged for each placement, and for each failure simulated on it.
const STEPS_PER_TEST: u64 = 16;

/// Searches all placements of the batches, if the number of units is within `unit_counts`.
pub(super) fn search(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
    effort: Effort,
    unit_counts: RangeInclusive<usize>,
) -> ExhaustiveResult {
    let mut batches = batches.to_vec();
    let mut state = PlacementState::from_assignments(cluster, []);
    if !cluster.exclusion_is_hard {
        // The question is whether any placement exists, so soft rules do not apply.
        state.ignore_exclusions();
    }
    Ranks::new(cluster, &state.weights, Need::Running).sort(Order::WeightedLargest, &mut batches);
    let units: Vec<KindIndex> = batches
        .iter()
        .flat_map(|batch| (0..batch.count.min(*unit_counts.end() as u32 + 1)).map(|_| batch.kind))
        .collect();
    if !unit_counts.contains(&units.len()) || survival::test_count(&state, failures) > MAX_TESTS {
        return ExhaustiveResult::Undecided;
    }
    let mut search = PlacementSearch {
        cluster,
        hosts: cluster.hosts_in_service().collect(),
        failures,
        effort: Effort {
            sets: MAX_TESTS * MAX_TESTS,
            // There are many tests, so each gets few steps. A harder one ends the search as
            // undecided.
            steps: 2_000,
            // The reason why a single test fails is never reported.
            explains: false,
            ..effort
        },
        units,
        steps_left: effort.joint_steps,
        cost_per_test: match cluster.failure_order {
            FailureOrder::AtOnce => 1,
            // With sequential failures, each test explores a game tree of this size.
            FailureOrder::OneAfterAnother => survival::test_count(&state, failures).max(1),
        },
        steps: 0,
        chosen_hosts: Vec::new(),
        test_budget: TestBudget::new(u64::MAX),
    };
    match search.place_next(&state) {
        BranchResult::Found => ExhaustiveResult::Placement(search.assignments()),
        BranchResult::Infeasible => ExhaustiveResult::Infeasible { steps: search.steps },
        BranchResult::Undecided => ExhaustiveResult::Undecided,
    }
}

#[derive(PartialEq, Eq)]
enum BranchResult {
    Found,
    Infeasible,
    Undecided,
}

struct PlacementSearch<'a> {
    cluster: &'a Cluster,
    hosts: Vec<HostIndex>,
    failures: u32,
    effort: Effort,
    /// The kind of each unit, in the order of placement.
    units: Vec<KindIndex>,
    steps_left: u64,
    /// The steps charged for testing one placement.
    cost_per_test: u64,
    /// The number of partial placements visited.
    steps: u64,
    /// The host of each unit placed so far, as an index into `hosts`.
    chosen_hosts: Vec<usize>,
    /// Remembers the failure that pruned the last branch, because it usually prunes the next one
    /// too.
    test_budget: TestBudget,
}

impl PlacementSearch<'_> {
    /// Tries each host for the next unit, and recurses while the placement survives.
    fn place_next(&mut self, state: &PlacementState) -> BranchResult {
        let depth = self.chosen_hosts.len();
        if depth == self.units.len() {
            return BranchResult::Found;
        }
        let kind = self.units[depth];
        let claim = &self.cluster.kind(kind).running;
        let first_host = match depth.checked_sub(1) {
            Some(previous) if self.units[previous] == kind => self.chosen_hosts[previous],
            _ => 0,
        };
        for host_index in first_host..self.hosts.len() {
            let host = self.hosts[host_index];
            if !state.before.obeyed.accepts(claim, host) || self.is_symmetric_duplicate(host_index)
            {
                continue;
            }
            if self.steps_left == 0 || !budget::spend(STEPS_PER_TEST) {
                return BranchResult::Undecided;
            }
            self.steps_left = self.steps_left.saturating_sub(self.cost_per_test);
            self.steps += 1;
            let mut next = state.clone();
            next.add(Assignment { kind, host, count: 1 });
            self.chosen_hosts.push(host_index);
            let verdict = self.test(&next);
            let outcome = match verdict {
                Verdict::Survives => self.place_next(&next),
                Verdict::Fails => BranchResult::Infeasible,
                Verdict::Undecided => BranchResult::Undecided,
            };
            if outcome != BranchResult::Infeasible {
                return outcome;
            }
            self.chosen_hosts.pop();
        }
        BranchResult::Infeasible
    }

    /// Tests the units placed so far. Each failure that it simulates repacks up to all of them, so
    /// beyond a few units that work is charged to the search's budget too.
    fn test(&mut self, state: &PlacementState) -> Verdict {
        let tests_before = self.test_budget.tests_left;
        let test_budget = &mut self.test_budget;
        let verdict = survival::survives_within(state, self.failures, self.effort, test_budget);
        let placed = self.chosen_hosts.len();
        let simulated = tests_before - self.test_budget.tests_left;
        budget::spend(simulated.saturating_mul(STEPS_PER_TEST));
        if placed > MAX_SMALL_UNITS {
            self.steps_left = self.steps_left.saturating_sub(simulated * placed as u64 / 4);
        }
        verdict
    }

    /// Whether this host is empty and equivalent to an earlier empty host.
    fn is_symmetric_duplicate(&self, host_index: usize) -> bool {
        let is_empty = |host_index: &usize| !self.chosen_hosts.contains(host_index);
        let is_equivalent = |earlier: &usize| {
            let (a, b) = (self.hosts[host_index], self.hosts[*earlier]);
            self.cluster.host(a).capacity == self.cluster.host(b).capacity
                && self.cluster.allowed_sets.iter().all(|set| set.contains(a) == set.contains(b))
                && self.cluster.share_locations(a, b)
                && self.fail_equivalently(a, b)
        };
        is_empty(&host_index)
            && (0..host_index).any(|earlier| is_empty(&earlier) && is_equivalent(&earlier))
    }

    /// Whether two hosts are in the same failure unit, or each is a failure unit of its own.
    fn fail_equivalently(&self, a: HostIndex, b: HostIndex) -> bool {
        let failure_unit_of = |host: HostIndex| {
            let units = &self.cluster.failure_units;
            units.iter().find(|unit| unit.hosts.contains(&host))
        };
        match (failure_unit_of(a), failure_unit_of(b)) {
            (Some(a), Some(b)) => a == b || (a.hosts.len() == 1 && b.hosts.len() == 1),
            _ => false,
        }
    }

    fn assignments(&self) -> Vec<Assignment> {
        self.units
            .iter()
            .zip(&self.chosen_hosts)
            .map(|(kind, host_index)| Assignment {
                kind: *kind,
                host: self.hosts[*host_index],
                count: 1,
            })
            .collect()
    }
}
