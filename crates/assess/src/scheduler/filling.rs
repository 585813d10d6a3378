//! Adds VMs one at a time, each to the host with the most free memory, and finds how many keep the
//! capacity and restart checks passing.
//!
//! A known scheduler can fail with some number of VMs and succeed with one more, so each number is
//! checked. Capacity, the guarantee and most bounds only get harder with more VMs, so bisection finds
//! their limits. In a large cluster whose scheduler balances memory, one more VM changes a recovery
//! only slightly. There, only some of the numbers that leave a wide margin on each host are checked.
//! With another scheduler, if bounds show that a large cluster can double its VMs, that is the result.
//! So is the highest number that leaves Pacemaker slack, if the budget does not reach it one by one.
//!
//! Invariant: the checks pass for the resulting number.

use headroom_model::settings::Effort;
use headroom_solver::bisect::last_passing;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};
use headroom_solver::survival::slack::max_failed_hosts;
use headroom_solver::survival::{self, PlacementState, TestBudget, Verdict};

use super::budget::{Budget, LONG_FACTOR};
use super::check::RestartState;
use super::engine::Engine;
use super::even_spread::{Fill, distribute};
use super::layout::Layout;
use super::simulator::Simulator;

/// The steps for the restart checks of all numbers together.
const MAX_STEPS: u64 = 100_000_000;

/// If checking each number would take more steps, those far below the limit are sampled.
const MAX_UNSAMPLED_STEPS: u64 = 4_000_000;

/// The steps for each failure in a capacity test that can only end the count early.
const BRIEF_STEPS: u64 = 100;

/// A placement, and the hosts that new units get one after another.
pub struct Filling<'a> {
    simulator: &'a Simulator,
    cluster: &'a Cluster,
    start: Placement,
    /// The new units in their order, up to the first that no host accepts.
    additions: Vec<(UnitIndex, HostIndex)>,
}

impl<'a> Filling<'a> {
    /// The new units are those that have no host in `start`.
    pub fn new(simulator: &'a Simulator, cluster: &'a Cluster, start: Placement) -> Filling<'a> {
        let units: Vec<UnitIndex> =
            cluster.unit_indices().filter(|unit| start.host_of(*unit).is_none()).collect();
        let filled = distribute(cluster, &start, &units, Fill::MostFree);
        let additions = units.into_iter().map_while(|unit| Some((unit, filled.host_of(unit)?)));
        Filling { simulator, cluster, additions: additions.collect(), start }
    }

    /// The placement with this many new units, as far as they fit.
    pub fn placement(&self, count: usize) -> Placement {
        let mut placement = self.start.clone();
        for (unit, host) in self.additions.iter().take(count) {
            placement.0[*unit] = Some(*host);
        }
        placement
    }

    /// How many new units can be added. The start is assumed to pass.
    pub fn passing_count(&self, effort: Effort) -> usize {
        let (effort, mut tests) = (Effort { explains: false, ..effort }, TestBudget::new(u64::MAX));
        let mut capacity = |count: usize, effort: Effort| {
            let placement = self.placement(count);
            let mut state = PlacementState::new(self.cluster, &placement);
            state.homeless.clear();
            survival::survives_within(&state, self.cluster.target(), effort, &mut tests)
        };
        let brief = Effort { steps: BRIEF_STEPS, ..effort };
        let max = self.count_by_restarts(&mut |count| capacity(count, brief) == Verdict::Fails);
        let mut survives = |count: usize| capacity(count, effort) == Verdict::Survives;
        // The limit is usually at or just below the maximum.
        let (mut failing, mut step) = (max + 1, 1);
        while failing > step && !survives(failing - step) {
            (failing, step) = (failing - step, 2 * step);
        }
        last_passing(failing.saturating_sub(step), failing, survives)
    }

    /// How many new units keep the restart check passing. The count may end early, at a number that
    /// lacks the capacity.
    fn count_by_restarts(&self, lacks_capacity: &mut dyn FnMut(usize) -> bool) -> usize {
        let max = self.additions.len();
        if self.cluster.target() == 0 {
            return max;
        }
        let factor = if self.simulator.has_long_budget { LONG_FACTOR } else { 1 };
        let mut state = FillingState {
            engine: Engine::new(Layout::owning(self.simulator, self.cluster, self.start.clone())),
            additions: &self.additions,
            count: 0,
            steps_left: factor * MAX_STEPS,
        };
        let mut passing = 0;
        if state.engine.has_monotonic_bounds() && max > 1 {
            passing = last_passing(0, max + 1, |count| state.is_cleared(count));
        }
        let steps = (self.cluster.units.len() * self.cluster.hosts.len()) as u64 * max as u64;
        let (is_monotonic, mut step) = (state.engine.is_monotonic(), 1);
        let balances_memory = state.engine.balances_memory();
        if steps > MAX_UNSAMPLED_STEPS && balances_memory {
            passing = state.count_with_margin();
        }
        if steps > MAX_UNSAMPLED_STEPS
            && let Some(count) = state.distant_count_with_slack(passing)
        {
            return count;
        }
        let can_double = passing >= self.start.0.iter().flatten().count();
        if steps > MAX_UNSAMPLED_STEPS
            && can_double
            && !is_monotonic
            && !balances_memory
            && factor == 1
        {
            return passing;
        }
        // Pacemaker can recover by moving running VMs, for which the capacity check gives no credit.
        let (may_displace, first) = (state.engine.may_displace(), passing);
        while passing < max {
            if may_displace && (passing - first).is_power_of_two() && lacks_capacity(passing) {
                return passing;
            }
            let count = max.min(passing + step);
            if !state.passes(count) {
                return last_passing(passing, count, |count| state.passes(count));
            }
            passing = count;
            if is_monotonic {
                step *= 2;
            }
        }
        max
    }
}

/// The scheduler's view of a placement with some of the new units.
struct FillingState<'a> {
    engine: Engine<'a>,
    additions: &'a [(UnitIndex, HostIndex)],
    count: usize,
    steps_left: u64,
}

impl FillingState<'_> {
    fn set_count(&mut self, count: usize) {
        let is_added = count > self.count;
        let changed = &self.additions[count.min(self.count)..count.max(self.count)];
        self.engine
            .set_hosts(changed.iter().map(|(unit, host)| (*unit, is_added.then_some(*host))));
        self.count = count;
    }

    /// Whether the bounds alone prove the recovery from every failure.
    fn is_cleared(&mut self, count: usize) -> bool {
        self.set_count(count);
        self.engine.clears_target()
    }

    /// The highest number, in strides of one VM for each host, with which every recovery leaves a wide
    /// margin on each host.
    fn count_with_margin(&mut self) -> usize {
        let cluster = self.engine.layout.cluster;
        let memory = |unit: UnitIndex| cluster.kind_of(unit).restart.demand[Dimension::Memory];
        let largest = cluster.unit_indices().map(memory).max().unwrap_or(0);
        let added = self.additions.iter().map(|(unit, _)| memory(*unit)).max().unwrap_or(0);
        let (margin, stride, mut passing) = (largest / 2 + 2 * added, cluster.hosts.len(), 0);
        self.engine.layout.withhold_memory(margin);
        while passing + stride <= self.additions.len() && self.passes(passing + stride) {
            passing += stride;
        }
        self.engine.layout.withhold_memory(-margin);
        passing
    }

    /// The highest number that leaves slack after every failure, if it passes, and the steps do not
    /// suffice for all numbers from `passing` up to it.
    fn distant_count_with_slack(&mut self, passing: usize) -> Option<usize> {
        (self.engine.layout.simulator.is_pacemaker && self.has_slack(passing + 1)).then_some(())?;
        let count =
            last_passing(passing + 1, self.additions.len() + 1, |count| self.has_slack(count));
        let steps_before = self.steps_left;
        self.passes(count).then_some(())?;
        let steps_for_all = (steps_before - self.steps_left) * (count - passing) as u64;
        (steps_for_all > self.steps_left).then_some(count)
    }

    fn has_slack(&mut self, count: usize) -> bool {
        if count > self.additions.len() {
            return false;
        }
        self.set_count(count);
        let cluster = self.engine.layout.cluster;
        let failures = cluster.target() as usize;
        let bound = self.engine.slack_bound(max_failed_hosts(cluster, failures));
        bound.is_some_and(|bound| bound.clears_all(&cluster.failure_units, failures))
    }

    fn passes(&mut self, count: usize) -> bool {
        if self.steps_left == 0 {
            return false;
        }
        self.set_count(count);
        let layout = &self.engine.layout;
        let mut budget = Budget::for_additions(count, layout.simulator.has_long_budget);
        let check = self.engine.try_placement(&mut budget);
        self.steps_left =
            self.steps_left.saturating_sub(budget.used + layout.cluster.vms.len() as u64);
        check.state == RestartState::Pass
    }
}
