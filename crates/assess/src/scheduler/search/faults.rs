//! Measures how far a placement is from passing the capacity, restart and rules checks.
//!
//! A score covers the *watched* failures. These are all failures of a small cluster. In a large one,
//! a failure is added when the full checks find it (constraint generation).
//!
//! Invariant: a score only guides the search. [`Tester::verify`] decides, with the verdict's own checks.

use std::cell::LazyCell;

use crate::audit;
use crate::cluster::{
    Cluster, Dimension, FailureOrder, FreeCapacity, HostIndex, Placement, Priority, Size,
};
use crate::scheduler::budget::Budget;
use crate::scheduler::check::{Evidence, RestartCheck, RestartState};
use crate::scheduler::engine::{Engine, Judgment};
use crate::scheduler::layout::Layout;
use crate::scheduler::prediction::Prediction;
use crate::scheduler::simulator::Simulator;
use crate::settings::Effort;
use crate::survival::{self, Level, PlacementState, Restart, Sets, Verdict};

/// Failures of one size are watched from the start if there are at most this many.
const MAX_WATCHED: u64 = 128;
/// A score takes at least this many steps, which limits the number of scores in a small cluster.
const MIN_SCORE_STEPS: u64 = 2_500;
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

/// A placement that passes, with the results that show it.
#[derive(Clone)]
#[non_exhaustive]
pub struct Passing {
    /// The host of each unit.
    pub placement: Placement,
    pub(crate) restart: RestartCheck,
    pub(crate) level: Level,
}

/// Scores and verifies the placements of one cluster.
pub(super) struct Tester<'a> {
    simulator: &'a Simulator,
    cluster: &'a Cluster,
    effort: Effort,
    /// Each failure, and whether its hosts fail in sequence. Those that had a fault recently come first.
    watched: Vec<(Vec<HostIndex>, bool)>,
    /// The steps taken so far.
    pub(super) steps: u64,
    /// Whether a full check could not cover every failure. Other placements have just as many.
    pub(super) is_overwhelmed: bool,
}

impl<'a> Tester<'a> {
    pub(super) fn new(
        simulator: &'a Simulator,
        cluster: &'a Cluster,
        effort: Effort,
    ) -> Tester<'a> {
        let mut watched = Vec::new();
        for size in 1..=target(cluster) as usize {
            let sets = Sets::new(&cluster.failure_units, size);
            if sets.total() > MAX_WATCHED {
                break;
            }
            watched.extend(sets.map(|failed| (failed, size > 1 && is_sequential(cluster))));
        }
        Tester {
            simulator,
            cluster,
            effort: Effort { counts: false, explains: false, ..effort },
            watched,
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
        let restart = self.simulator.try_placement(cluster, placement, &mut budget);
        self.steps += budget.used + self.preparation_steps();
        self.is_overwhelmed = budget.is_spent();
        // No placement confirms a scheduler whose rules are only approximated.
        let is_best_possible =
            restart.evidence == Evidence::NotModeled && self.engine(placement).is_approximate();
        if restart.state != RestartState::Pass && !is_best_possible {
            self.watch(restart.finding?.failed);
            return None;
        }
        let level =
            survival::level(&PlacementState::new(cluster, placement), target(cluster), self.effort);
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
        is_valid.then(|| Passing { placement: placement.clone(), restart, level })
    }

    fn watch(&mut self, failed: Vec<HostIndex>) {
        match self.watched.iter().position(|(other, _)| *other == failed) {
            Some(position) => self.watched[..=position].rotate_right(1),
            None => self.watched.insert(0, (failed, is_sequential(self.cluster))),
        }
    }

    fn preparation_steps(&self) -> u64 {
        STEPS_PER_VM * self.cluster.vms.len() as u64
    }

    fn engine<'p>(&self, placement: &'p Placement) -> Engine<'p>
    where
        'a: 'p,
    {
        Engine::new(Layout::new(self.simulator, self.cluster, placement, placement))
    }

    /// Scores a placement, and stops once the score of its failures exceeds `limit`.
    pub(super) fn score(&mut self, placement: &Placement, limit: i64) -> Faults {
        let min_steps = self.steps + MIN_SCORE_STEPS;
        let mut faults = self.violations(placement);
        if faults.is_empty() && !self.watched.is_empty() {
            faults = self.failures(placement, limit);
        }
        self.steps = min_steps.max(self.steps + self.preparation_steps());
        faults
    }

    /// The faults that a placement has with all hosts up.
    fn violations(&self, placement: &Placement) -> Faults {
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

    fn failures(&mut self, placement: &Placement, limit: i64) -> Faults {
        let (cluster, engine) = (self.cluster, self.engine(placement));
        let state = LazyCell::new(|| PlacementState::new(cluster, placement));
        let implies_capacity =
            self.simulator.checks_capacity() && !self.simulator.admits_below_demand();
        let mut faults = Faults::default();
        for position in 0..self.watched.len() {
            let (failed, is_sequence) = &self.watched[position];
            let mut budget = Budget::with_search_steps(ORDER_SEARCH_STEPS);
            let mut fault = restart_fault(&engine, failed, *is_sequence, &mut budget);
            if fault.is_none() && !implies_capacity {
                fault = capacity_shortfall(&state, failed).map(|missing| (missing, None));
                self.steps += cluster.vms.len() as u64;
            }
            self.steps += budget.used;
            let Some((missing, overloaded)) = fault else {
                continue;
            };
            faults.score.failures = faults.score.failures.saturating_add(FAULT_KIB + missing);
            faults.hosts.extend(overloaded.iter().chain(failed));
            self.watched[..=position].rotate_right(1);
            if faults.score.failures > limit {
                break;
            }
        }
        faults
    }
}

/// The number of failures to survive.
pub(super) fn target(cluster: &Cluster) -> u32 {
    cluster.failures.min(cluster.failure_units.len() as u32)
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
    let batches = layout.restart_batches(failed);
    let free = layout.hard.after_failure_of(failed);
    let mut worst = 0;
    for priority in [Priority::High, Priority::Medium, Priority::Low] {
        let peers = batches.iter().filter(|batch| batch.is_required && batch.priority == priority);
        let Some(victim) = peers.max_by_key(|batch| batch.memory()) else {
            continue;
        };
        let rivals = batches.iter().filter(|batch| {
            batch.competes && (batch.priority <= priority || !layout.simulator.orders_by_priority)
        });
        let mut surplus = rivals.map(|batch| batch.memory()).sum::<i64>() - victim.memory();
        let mut shortfall = victim.memory();
        for host in free.open_hosts().filter(|host| free.is_legal(&victim.claim, *host)) {
            let slack = free.on_host(host)[Dimension::Memory] - victim.memory();
            surplus -= slack.max(0);
            shortfall = shortfall.min(-slack).max(0);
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
