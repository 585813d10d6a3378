//! Measures how far a placement is from passing the capacity, restart and rules checks.
//!
//! A score covers the *watched* failures. These are all failures of a small cluster. In a large one,
//! a failure is added when the full checks find it (constraint generation).
//!
//! Invariant: a score only guides the search. [`Tester::verify`] decides, with the verdict's own checks.

use std::cell::LazyCell;

use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::cluster::{
    Cluster, Dimension, FailureOrder, FreeCapacity, HostIndex, Placement, Size,
};
use headroom_solver::survival::slack::max_failed_hosts;
use headroom_solver::survival::{self, PlacementState, Restart, Sets, Verdict};

use super::state::State;
use crate::scheduler::budget::Budget;
use crate::scheduler::check::{CheckedPlacement, Evidence, RestartCheck, RestartState};
use crate::scheduler::engine::{Engine, Judgment};
use crate::scheduler::layout::{Layout, RestartBatch};
use crate::scheduler::prediction::Prediction;
use crate::scheduler::simulator::Simulator;

/// Failures of one size are watched from the start if there are at most this many.
const MAX_WATCHED: u64 = 128;
/// A score takes at least this many steps, which limits the number of scores in a small cluster.
const MIN_SCORE_STEPS: u64 = 2_500;
/// After this many failures without a fault, a score computes the bounds.
const MIN_RECOVERIES_FOR_BOUNDS: usize = 3;

/// The steps of preparing a placement, for each VM.
const STEPS_PER_VM: u64 = 8;
/// The steps of searching one failure for an order that strands a VM.
const ORDER_SEARCH_STEPS: u64 = 3_000;
/// Each fault counts as this much missing memory, in addition to its own.
const FAULT_KIB: i64 = 8 << 20;

/// The distance from passing, as missing memory in KiB. The default value has no fault.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Score {
    /// For overloaded hosts and violated hard rules. If there are any, failures are not scored.
    violations: i64,
    pub(super) failures: i64,
}

/// A score, and the hosts that cause it.
#[derive(Clone, Default)]
pub(super) struct Faults {
    pub(super) score: Score,
    pub(super) hosts: Vec<HostIndex>,
}

impl Faults {
    pub(super) fn is_empty(&self) -> bool {
        self.score == Score::default()
    }

    fn add_violation(&mut self, host: Option<HostIndex>, missing_kib: i64) {
        self.score.violations = self.score.violations.saturating_add(FAULT_KIB + missing_kib);
        self.hosts.extend(host);
    }
}

/// A placement that passes, with its restart check.
#[derive(Clone)]
pub struct Passing {
    /// The host of each unit.
    pub placement: Placement,
    pub(crate) restart: RestartCheck,
}

impl Passing {
    /// Its result, for an assessment of the same placement.
    pub fn checked(&self) -> CheckedPlacement {
        CheckedPlacement { placement: self.placement.clone(), restart: self.restart.clone() }
    }
}

/// A failure that is scored.
struct Watched {
    hosts: Vec<HostIndex>,
    is_sequence: bool,
    /// Whether the full checks have found a fault that the sums of [`Tester::estimate`] miss.
    needs_search: bool,
}

/// How closely a score follows the checks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Precision {
    Search,
    /// An unknown scheduler is scored by sums alone.
    Sums,
}

/// Scores and verifies the placements of one cluster.
pub(super) struct Tester<'a> {
    simulator: &'a Simulator,
    cluster: &'a Cluster,
    checked: &'a [CheckedPlacement],
    effort: Effort,
    /// The failures that are scored. Those that had a fault recently come first.
    watched: Vec<Watched>,
    /// The state for the placement that was scored last.
    state: Option<State<'a>>,
    /// The steps taken so far.
    pub(super) steps: u64,
    /// Whether a full check could not cover every failure. Other placements have just as many.
    pub(super) is_overwhelmed: bool,
}

impl<'a> Tester<'a> {
    pub(super) fn new(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        checked: &'a [CheckedPlacement],
        effort: Effort,
    ) -> Tester<'a> {
        let mut watched = Vec::new();
        for size in 1..=cluster.target() as usize {
            let sets = Sets::new(&cluster.failure_units, size);
            if sets.total() > MAX_WATCHED {
                break;
            }
            let is_sequence = size > 1 && is_sequential(cluster);
            watched.extend(sets.map(|hosts| Watched { hosts, is_sequence, needs_search: false }));
        }
        Tester {
            simulator,
            cluster,
            checked,
            effort: Effort { counts: false, explains: false, ..effort },
            watched,
            state: None,
            steps: 0,
            is_overwhelmed: false,
        }
    }

    /// Runs the full checks. A failure that they find is watched from then on.
    pub(super) fn verify(&mut self, placement: &Placement) -> Option<Passing> {
        let cluster = self.cluster;
        if self.is_overwhelmed || !self.violations(placement).is_empty() {
            return None;
        }
        let mut budget = Budget::new(self.simulator.has_long_budget);
        let scored = self.state.as_ref().map(|state| &state.engine);
        let restart =
            CheckedPlacement::find(self.checked, placement).unwrap_or_else(|| {
                match scored.filter(|engine| *engine.layout.placement == *placement) {
                    Some(engine) => engine.try_placement(&mut budget),
                    None => self.engine(placement).try_placement(&mut budget),
                }
            });
        self.steps += budget.used + self.preparation_steps();
        self.is_overwhelmed =
            restart.evidence == Evidence::OverBudget && self.has_too_many_failures(&budget);
        // No placement confirms a scheduler whose rules are only approximated.
        let is_best_possible =
            restart.evidence == Evidence::NotModeled && self.engine(placement).is_approximate();
        if restart.state != RestartState::Pass && !is_best_possible {
            self.watch(restart.finding?.failed);
            return None;
        }
        let level = survival::level_until_failure(
            &PlacementState::new(cluster, placement),
            cluster.target(),
            self.effort,
        );
        self.steps += self.preparation_steps();
        if level.verdict != Verdict::Survives {
            self.is_overwhelmed =
                level.verdict == Verdict::Undecided && level.sets > self.effort.sets;
            self.watch(level.worst?.hosts);
            return None;
        }
        let staying = cluster
            .units
            .iter()
            .zip(&placement.0)
            .map(|(unit, host)| unit.home.filter(|_| unit.home == *host));
        let is_valid =
            audit::completed(cluster, &Placement(staying.collect()), placement).is_empty();
        is_valid.then(|| Passing { placement: placement.clone(), restart })
    }

    /// Whether a check that ran out of steps did so because of the number of failures, and not in one search for an order.
    fn has_too_many_failures(&self, budget: &Budget) -> bool {
        let failures = Sets::new(&self.cluster.failure_units, self.cluster.target() as usize);
        budget.is_spent() || budget.used == 0 && failures.total() > MAX_WATCHED
    }

    fn watch(&mut self, hosts: Vec<HostIndex>) {
        let position = self.watched.iter().position(|watched| watched.hosts == hosts);
        let is_sequence = match position {
            Some(position) => self.watched.remove(position).is_sequence,
            None => is_sequential(self.cluster),
        };
        self.watched.insert(0, Watched { hosts, is_sequence, needs_search: true });
    }

    /// Whether the scheduler chooses hosts by their number of VMs.
    pub(super) fn counts_vms(&self) -> bool {
        self.simulator.counts_vms()
    }

    fn preparation_steps(&self) -> u64 {
        STEPS_PER_VM * self.cluster.vms.len() as u64
    }

    fn engine<'p>(&self, placement: &'p Placement) -> Engine<'p>
    where
        'a: 'p,
    {
        Engine::new(Layout::new(self.simulator, self.cluster, placement))
    }

    /// Scores a placement, and stops once the score of its failures exceeds `limit`.
    pub(super) fn score(&mut self, placement: &Placement, limit: i64) -> Faults {
        let min_steps = self.steps + MIN_SCORE_STEPS;
        let mut faults = self.violations(placement);
        if faults.is_empty() && !self.watched.is_empty() {
            faults = self.failures(placement, limit, Precision::Search);
        }
        self.steps = min_steps.max(self.steps + self.preparation_steps());
        faults
    }

    /// A faster and rougher score, for a placement that has no fault with all hosts up.
    pub(super) fn estimate(&mut self, placement: &Placement, limit: i64) -> Faults {
        self.failures(placement, limit, Precision::Sums)
    }

    /// The faults that a placement has with all hosts up.
    pub(super) fn violations(&self, placement: &Placement) -> Faults {
        let cluster = self.cluster;
        let mut faults = Faults::default();
        let mut free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
        let mut has_arrivals = vec![false; cluster.hosts.len()];
        for unit in cluster.unit_indices() {
            let (claim, host) = (&cluster.kind_of(unit).running, placement.host_of(unit));
            if !host.is_some_and(|host| free.is_legal(claim, host)) {
                faults.add_violation(host, 0);
            }
            if let Some(host) = host {
                free.put(claim, host, 1);
                has_arrivals[host] |= cluster.unit(unit).home != Some(host);
            }
        }
        for host in cluster.hosts_in_service() {
            let mut left = *free.on_host(host);
            if !has_arrivals[host] {
                left[Dimension::Memory] += cluster.host(host).kept_free_at_start;
            }
            if !Size::ZERO.fits(&left) {
                faults
                    .add_violation(Some(host), left.0.iter().map(|amount| (-amount).max(0)).sum());
            }
        }
        for group in &cluster.apart {
            let hosts = group.units.iter().map(|unit| placement.host_of(*unit));
            let first = hosts.clone().next().flatten();
            for host in hosts.filter(|host| *host != first) {
                faults.add_violation(host, 0);
            }
        }
        faults
    }

    fn failures(&mut self, placement: &Placement, limit: i64, precision: Precision) -> Faults {
        let cluster = self.cluster;
        let state =
            self.state.get_or_insert_with(|| State::new(self.simulator, cluster, placement));
        self.steps += state.change_to(placement);
        let (engine, mut faults) = (&state.engine, Faults::default());
        let max_failed = max_failed_hosts(cluster, cluster.target() as usize);
        let bounds = LazyCell::new(|| engine.bounds(max_failed));
        let uses_sums = precision == Precision::Sums && engine.is_monotonic();
        let mut first_for_bounds = MIN_RECOVERIES_FOR_BOUNDS;
        for position in 0..self.watched.len() {
            let Watched { hosts: failed, is_sequence, needs_search } = &self.watched[position];
            let mut budget = Budget::with_search_steps(ORDER_SEARCH_STEPS);
            let mut fault = None;
            if uses_sums {
                let surplus = blocking_surplus(&engine.layout, failed);
                fault = (surplus > 0).then_some((surplus, None));
                self.steps +=
                    (cluster.hosts.len() + cluster.vms.len() / cluster.hosts.len()) as u64 / 4;
            }
            // The failures with faults come first, so the bounds pay off only if a score gets past those.
            let is_open = if uses_sums {
                fault.is_none() && *needs_search
            } else {
                position < first_for_bounds || !bounds.clear(failed)
            };
            if is_open {
                fault = restart_fault(engine, failed, *is_sequence, &mut budget);
            }
            if let (None, Some(capacity)) = (fault, &state.capacity) {
                fault = capacity_shortfall(capacity, failed).map(|missing| (missing, None));
                self.steps += cluster.vms.len() as u64;
            }
            self.steps += budget.used;
            let Some((missing, overloaded)) = fault else {
                continue;
            };
            faults.score.failures = faults.score.failures.saturating_add(FAULT_KIB + missing);
            faults.hosts.extend(overloaded.iter().chain(failed));
            self.watched[..=position].rotate_right(1);
            first_for_bounds = position + 1 + MIN_RECOVERIES_FOR_BOUNDS;
            if faults.score.failures > limit {
                break;
            }
        }
        faults
    }
}

fn is_sequential(cluster: &Cluster) -> bool {
    cluster.failures > 1 && cluster.failure_order == FailureOrder::OneAfterAnother
}

/// The memory that the scheduler lacks after a failure, and the host that it overcommits most.
fn restart_fault(
    engine: &Engine,
    failed: &[HostIndex],
    is_sequence: bool,
    budget: &mut Budget,
) -> Option<(i64, Option<HostIndex>)> {
    match engine.judge(failed, is_sequence, budget) {
        Judgment::Succeeds => None,
        Judgment::NotModeled if engine.is_approximate() => None,
        Judgment::Fails(prediction) | Judgment::MayFail(prediction)
            if !engine.is_unknown_scheduler() =>
        {
            Some((
                missing_memory(engine.layout.cluster, &prediction),
                prediction.overcommitted.first().map(|worst| worst.host),
            ))
        }
        _ => Some((blocking_surplus(&engine.layout, failed), None)),
    }
}

fn missing_memory(cluster: &Cluster, prediction: &Prediction) -> i64 {
    let excess = prediction.overcommitted.iter().map(|host| host.excess_kib);
    let first =
        prediction.shortfall.map(|shortfall| shortfall.needed - shortfall.most_free.unwrap_or(0));
    let others =
        prediction.stranded.iter().skip(1).map(|vm| cluster.vms[*vm].to_restart[Dimension::Memory]);
    excess.chain(first).chain(others).sum()
}

/// The amount by which the VMs that may start first exceed what it takes to block every host for
/// the largest VM of a priority.
fn blocking_surplus(layout: &Layout, failed: &[HostIndex]) -> i64 {
    // For each priority, the largest VM that must restart and the memory of all that compete.
    let (mut victims, mut totals) = ([None::<&RestartBatch>; 3], [0_i64; 3]);
    for batch in failed.iter().flat_map(|host| &layout.batches[*host]) {
        let rank = (batch.priority as usize).min(totals.len() - 1);
        if batch.competes {
            totals[rank] += batch.memory();
        }
        if batch.is_required && victims[rank].is_none_or(|victim| batch.memory() > victim.memory())
        {
            victims[rank] = Some(batch);
        }
    }
    let (free, mut worst) = (&layout.hard, 0);
    for (rank, victim) in victims.into_iter().enumerate() {
        let Some(victim) = victim else { continue };
        let rivals =
            if layout.simulator.orders_by_priority { &totals[..=rank] } else { &totals[..] };
        let mut surplus = rivals.iter().sum::<i64>() - victim.memory();
        let mut shortfall = victim.memory();
        for host in free.open_hosts() {
            if !failed.contains(&host) && free.is_legal(&victim.claim, host) {
                let slack = free.on_host(host)[Dimension::Memory] - victim.memory();
                surplus -= slack.max(0);
                shortfall = shortfall.min(-slack).max(0);
            }
        }
        worst = worst.max(surplus + shortfall);
    }
    worst
}

/// The memory that a brief search for the best restarts cannot place, if any.
fn capacity_shortfall(state: &PlacementState, failed: &[HostIndex]) -> Option<i64> {
    let effort = Effort { steps: 100, explains: false, ..Effort::INTERACTIVE };
    let (Restart::Impossible(left, _) | Restart::Undecided(left)) =
        survival::test(state, failed, effort)
    else {
        return None;
    };
    let memory = left.lots.iter().map(|batch| {
        state.cluster.kind(batch.kind).restart.demand.times(batch.count)[Dimension::Memory]
    });
    Some(memory.sum::<i64>() + left.shortage.map_or(0, |shortage| shortage.missing))
}
