//! The goal test of the move search: every failure is survived and no rule is violated.
//!
//! A failure set is a set of hosts that fail together. The sets are tested in move-to-front order,
//! so that most bad placements are rejected early.
//!
//! Invariant: an exhausted test budget gives `Undecided`, never `Survives`.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{AfterFailure, Cluster, FailureOrder, HostIndex};
use headroom_solver::survival::{self, LeftOver, PrefixCache, Restart, Sets, Verdict, sizes};

use super::state::MoveState;

/// The maximum number of failure sets to list. With more, the greedy search has no failing sets to
/// guide it.
const MAX_SETS: u64 = 50_000;
/// The number of leading sets that are tested directly, without the prefix cache. They recently
/// rejected a placement, and are likely to do so again.
const RECENT_SETS: usize = 8;

/// The failures to survive, prepared for testing many placements.
pub(super) struct Goal<'a> {
    cluster: &'a Cluster,
    /// The number of failures to tolerate, capped at the number of failure units.
    pub(super) failures: u32,
    /// The effort for a full verdict.
    effort: Effort,
    /// Every failure set. Empty if there are too many to list.
    sets: Vec<Vec<HostIndex>>,
    /// Positions of the sets, those that recently rejected a placement first.
    order: Vec<usize>,
    /// The remaining budget of failure set tests.
    pub(super) tests_left: u64,
}

/// A failure set after which some units do not restart.
pub(super) struct FailingSet {
    /// The index of the set in the [`Goal`].
    pub(super) set: usize,
    /// The unplaced memory in KiB, and the first unplaced unit's shortfall in millionths of its
    /// demand.
    pub(super) severity: (i64, i64),
    /// The units that do not restart.
    pub(super) unplaced: LeftOver,
}

impl<'a> Goal<'a> {
    pub(super) fn new(cluster: &'a Cluster, effort: Effort, tests_left: u64) -> Goal<'a> {
        let units = &cluster.failure_units;
        let failures = cluster.failures.min(units.len() as u32);
        let sets = sizes(cluster, failures).map(|size| Sets::new(units, size as usize));
        let total = sets.clone().fold(0, |sum: u64, sets| sum.saturating_add(sets.total()));
        let sets: Vec<Vec<HostIndex>> =
            if total <= MAX_SETS.min(effort.sets) { sets.flatten().collect() } else { Vec::new() };
        Goal { cluster, failures, effort, order: (0..sets.len()).collect(), sets, tests_left }
    }

    /// The hosts of a set.
    pub(super) fn hosts(&self, set: usize) -> &[HostIndex] {
        &self.sets[set]
    }

    /// Whether testing each listed set separately decides the goal. That requires simultaneous
    /// failures that only restarts follow.
    fn sets_are_independent(&self) -> bool {
        let in_sequence = self.failures > 1
            && self.cluster.failure_order == FailureOrder::OneAfterAnother
            && self.cluster.after_failure == AfterFailure::RestartOnly;
        !in_sequence
            && self.cluster.after_failure == AfterFailure::RestartOnly
            && !self.sets.is_empty()
    }

    /// Tests the goal with full effort.
    pub(super) fn verdict(&mut self, state: &MoveState) -> Verdict {
        self.verdict_with(state, self.effort)
    }

    /// Whether a short search proves that the goal is reached.
    pub(super) fn is_reached(&mut self, state: &MoveState) -> bool {
        let quick_effort = Effort { steps: self.effort.steps.min(500), ..self.effort };
        self.verdict_with(state, quick_effort) == Verdict::Survives
    }

    fn verdict_with(&mut self, state: &MoveState, effort: Effort) -> Verdict {
        if !state.is_legal() {
            return Verdict::Fails;
        }
        if !self.sets_are_independent() {
            let tests = survival::test_count(&state.placement, self.failures).max(1);
            if self.tests_left < tests {
                return Verdict::Undecided;
            }
            self.tests_left -= tests;
            return survival::survives(&state.placement, self.failures, effort);
        }
        let mut prefix_cache = PrefixCache::new(&state.placement);
        for position in 0..self.order.len() {
            if self.tests_left == 0 {
                return Verdict::Undecided;
            }
            self.tests_left -= 1;
            let failed = &self.sets[self.order[position]];
            if position >= RECENT_SETS && prefix_cache.proves_survival(failed) {
                continue;
            }
            let verdict = match survival::test(&state.placement, failed, effort) {
                Restart::Complete(_) => continue,
                Restart::Impossible(..) => Verdict::Fails,
                Restart::Undecided(_) => Verdict::Undecided,
            };
            self.order[..=position].rotate_right(1);
            return verdict;
        }
        Verdict::Survives
    }

    /// Tests one set with a very short search. Returns `None` if all units restart.
    pub(super) fn test_set(&mut self, state: &MoveState, set: usize) -> Option<FailingSet> {
        const MAX_STEPS: u64 = 20;
        let effort = Effort { steps: MAX_STEPS, rounds: 0, ..self.effort };
        self.tests_left = self.tests_left.saturating_sub(1);
        match survival::test(&state.placement, &self.sets[set], effort) {
            Restart::Complete(_) => None,
            Restart::Impossible(unplaced, _) | Restart::Undecided(unplaced) => {
                Some(FailingSet { set, severity: severity(self.cluster, &unplaced), unplaced })
            }
        }
    }

    /// Those of `sets` after which some units do not restart, the worst first.
    pub(super) fn failing_sets(&mut self, state: &MoveState, sets: &[usize]) -> Vec<FailingSet> {
        let mut failing: Vec<FailingSet> = Vec::new();
        // The cache can only prove survival. That pays off for the full list, but a subset consists
        // mostly of failing sets.
        let tests_all_sets = sets.len() == self.sets.len();
        let mut prefix_cache = tests_all_sets.then(|| PrefixCache::new(&state.placement));
        for set in sets {
            let hosts = &self.sets[*set];
            if prefix_cache.as_mut().is_some_and(|cache| cache.proves_survival(hosts)) {
                self.tests_left = self.tests_left.saturating_sub(1);
            } else {
                failing.extend(self.test_set(state, *set));
            }
        }
        sort_by_key(&mut failing, |failure| std::cmp::Reverse(failure.severity));
        failing
    }

    /// Completes the goal test for a state that is known to have no failing set.
    pub(super) fn confirm_reached(&mut self, state: &MoveState) -> bool {
        if self.sets_are_independent() { state.is_legal() } else { self.is_reached(state) }
    }

    /// The indices of all failure sets.
    pub(super) fn all_sets(&self) -> Vec<usize> {
        (0..self.sets.len()).collect()
    }
}

fn severity(cluster: &Cluster, unplaced: &LeftOver) -> (i64, i64) {
    let memory = unplaced
        .lots
        .iter()
        .map(|batch| cluster.kind(batch.kind).restart.demand.times(batch.count).0[0].max(1))
        .fold(0, i64::saturating_add);
    let shortfall = unplaced.shortage.map_or(i64::MAX, |shortage| {
        let demand = cluster.kind(unplaced.kind).restart.demand[shortage.dimension].max(1);
        let millionths = i128::from(shortage.missing) * 1_000_000 / i128::from(demand);
        millionths.min(i128::from(i64::MAX)) as i64
    });
    (memory, shortfall)
}
