//! Greedy local search from the current placement.
//!
//! It first fixes violations. Units leave hosts that are not permitted, anti-affinity groups are
//! separated, and an overloaded host loses the smallest unit that is enough, or else its largest.
//! It then repeatedly takes the worst failure and makes the move that leaves the least down.
//! Candidates are the units on the failed hosts and on a host where the first unplaced VM nearly
//! fits.
//!
//! Invariant: every move fits when it is made, and no unit returns to a host that it has left, so
//! the search cannot cycle.
//!
//! A *unit* is a set of VMs that move together, and units of one *kind* are interchangeable. A
//! *failure set* is a set of hosts that fail together. Its *severity* is the unplaced memory in
//! KiB, and then the first unplaced unit's shortfall in millionths of its demand. Lower is better.

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, UnitIndex};

use super::bounds::{EvictionTable, restart_shortfall};
use super::destinations::{FitStrategy, destination, relative_size};
use super::goal::{FailingSet, Goal};
use super::state::MoveState;

/// The maximum number of hosts on which a step tries to free capacity.
const MAX_HOSTS: usize = 6;
/// The maximum number of unit kinds to consider on each host.
const MAX_KINDS: usize = 8;
/// The maximum number of moves that are scored on several failure sets, after ranking on the worst
/// one.
const MAX_FINALISTS: usize = 6;
/// The maximum number of failure sets on which such a move is scored.
const MAX_SCORED_SETS: usize = 8;
/// The maximum number of failure sets to retest after each move. If there are more, the worst are
/// chosen.
const MAX_ACTIVE_SETS: usize = 128;
/// The maximum number of consecutive moves without a new minimum of unplaced memory.
const MAX_STALLED_MOVES: u32 = 12;

/// A unit and its destination.
type Relocation = (UnitIndex, HostIndex);

/// Moves units greedily. Returns whether the goal was reached with at most `max_moves` units moved.
pub(super) fn search(
    state: &mut MoveState,
    goal: &mut Goal,
    strategy: FitStrategy,
    max_moves: usize,
) -> bool {
    let mut visited: Interner<Relocation> = Interner::default();
    if !repair(state, strategy, &mut visited) {
        return false;
    }
    let all_sets = goal.all_sets();
    let mut active = all_sets.clone();
    let mut min_unplaced = i64::MAX;
    let mut stalled = 0;
    while goal.tests_left > 0 && state.moved().len() <= max_moves {
        let mut failing = goal.failing_sets(state, &active);
        if failing.is_empty() {
            if active.len() == all_sets.len() {
                return goal.confirm_reached(state);
            }
            // The active sets are all survived, so recheck the full list.
            active = all_sets.clone();
            min_unplaced = i64::MAX;
            continue;
        }
        if all_sets.len() > MAX_ACTIVE_SETS {
            active = failing.iter().take(MAX_ACTIVE_SETS).map(|failure| failure.set).collect();
        }
        let (unplaced_memory, _) = total_severity(&failing);
        stalled = if unplaced_memory < min_unplaced { 0 } else { stalled + 1 };
        min_unplaced = min_unplaced.min(unplaced_memory);
        failing.truncate(MAX_SCORED_SETS);
        let step = (stalled <= MAX_STALLED_MOVES)
            .then(|| best_step(state, goal, &failing, &visited))
            .flatten();
        let Some((unit, to)) = step else {
            return false;
        };
        visited.insert_full((unit, state.host_of(unit)));
        state.move_unit(unit, to);
    }
    false
}

fn total_severity(failing: &[FailingSet]) -> (i64, i64) {
    failing.iter().fold((0, 0), |sum, failure| {
        (sum.0.saturating_add(failure.severity.0), sum.1.saturating_add(failure.severity.1))
    })
}

/// Fixes violations that exist before any failure. Returns whether it succeeded.
pub(super) fn repair(
    state: &mut MoveState,
    strategy: FitStrategy,
    visited: &mut Interner<Relocation>,
) -> bool {
    while !state.is_legal() {
        let Some((unit, to)) = repair_step(state, strategy, visited) else {
            return false;
        };
        visited.insert_full((unit, state.host_of(unit)));
        state.move_unit(unit, to);
    }
    true
}

/// A move against the first fixable violation: a forbidden host, then an anti-affinity conflict,
/// then an overload.
fn repair_step(
    state: &MoveState,
    strategy: FitStrategy,
    visited: &Interner<Relocation>,
) -> Option<Relocation> {
    let cluster = state.cluster;
    let with_destination = |unit: UnitIndex| {
        let avoid = hosts_visited(state, unit, visited);
        Some((unit, destination(state, unit, strategy, &avoid)?))
    };
    let forbidden = cluster.unit_indices().filter(|unit| state.is_forbidden(*unit));
    if let Some(step) = forbidden.filter_map(with_destination).next() {
        return Some(step);
    }
    if state.has_conflicts() {
        let mut conflicting: Vec<UnitIndex> =
            cluster.unit_indices().filter(|unit| state.is_in_conflict(*unit)).collect();
        sort_by_key(&mut conflicting, |unit| relative_size(state, *unit));
        if let Some(step) = conflicting.into_iter().filter_map(with_destination).next() {
            return Some(step);
        }
    }
    cluster.hosts_in_service().filter(|host| state.is_overfull(*host)).find_map(|host| {
        let mut leaving = state.movers(host);
        sort_by_key(&mut leaving, |unit| {
            (overload_without(state, host, *unit), relative_size(state, *unit))
        });
        leaving.into_iter().filter_map(with_destination).next()
    })
}

/// A host's remaining overload after a unit has left, in millionths of its capacity.
fn overload_without(state: &MoveState, host: HostIndex, unit: UnitIndex) -> i64 {
    let demand = &state.cluster.kind_of(unit).running.demand;
    let overload = |dimension: Dimension| {
        let excess = state.excess(host, dimension);
        let remaining = i128::from(excess.saturating_sub(demand[dimension]).max(0));
        let capacity = i128::from(state.cluster.host(host).capacity[dimension].max(1));
        (remaining * 1_000_000 / capacity).min(i64::MAX.into()) as i64
    };
    Dimension::ALL.into_iter().map(overload).max().unwrap_or(0)
}

/// The hosts that the unit has left, and to which it must not return.
fn hosts_visited(
    state: &MoveState,
    unit: UnitIndex,
    visited: &Interner<Relocation>,
) -> Vec<HostIndex> {
    let hosts = state.cluster.hosts_in_service();
    hosts.filter(|host| visited.get_index_of(&(unit, *host)).is_some()).collect()
}

/// The candidate move with the lowest total severity over the `failing` sets, which are sorted
/// worst first.
fn best_step(
    state: &mut MoveState,
    goal: &mut Goal,
    failing: &[FailingSet],
    visited: &Interner<Relocation>,
) -> Option<Relocation> {
    let worst = failing.first()?;
    let mut steps: Vec<((i64, i64), Relocation)> = Vec::new();
    for step in candidates(state, goal, worst, visited) {
        let severity = severity_after(state, goal, step, &[worst.set]);
        steps.push((severity, step));
    }
    sort_by_key(&mut steps, |(severity, (unit, _))| (*severity, state.cost(*unit)));
    steps.truncate(MAX_FINALISTS);
    let sets: Vec<usize> = failing.iter().map(|failure| failure.set).collect();
    let mut best: Option<((i64, i64), Relocation)> = None;
    for (_, step) in steps {
        let severity = severity_after(state, goal, step, &sets);
        if best.as_ref().is_none_or(|(best_severity, _)| severity < *best_severity) {
            best = Some((severity, step));
        }
    }
    best.map(|(_, step)| step)
}

/// The total severity of these failure sets after a move. Leaves the placement unchanged.
fn severity_after(
    state: &mut MoveState,
    goal: &mut Goal,
    (unit, to): Relocation,
    sets: &[usize],
) -> (i64, i64) {
    let from = state.host_of(unit);
    state.move_unit(unit, to);
    let severity = total_severity(&goal.failing_sets(state, sets));
    state.move_unit(unit, from);
    severity
}

/// Moves that may help to survive `failure`, by freeing capacity on a survivor or by taking units
/// off a failed host.
fn candidates(
    state: &MoveState,
    goal: &Goal,
    failure: &FailingSet,
    visited: &Interner<Relocation>,
) -> Vec<Relocation> {
    let cluster = state.cluster;
    let failed = goal.hosts(failure.set);
    let mut leaving: Vec<UnitIndex> = Vec::new();
    for host in hosts_to_clear(state, failed, failure) {
        leaving.extend(units_to_evict(state, host, failure));
    }
    for host in failed {
        let mut units = state.movers(*host);
        sort_by_key(&mut units, |unit| {
            let kind = cluster.unit(*unit).kind;
            // Prefer the kinds that stay down (`lots` are their batches), and then the largest.
            let stays_down = failure.unplaced.lots.iter().any(|batch| batch.kind == kind);
            (!stays_down, -relative_size(state, *unit))
        });
        units.truncate(MAX_KINDS);
        leaving.append(&mut units);
    }
    let mut steps = Vec::new();
    for unit in leaving {
        let mut avoid = hosts_visited(state, unit, visited);
        avoid.extend(failed);
        let best_fit = destination(state, unit, FitStrategy::BestFit, &avoid);
        let worst_fit = destination(state, unit, FitStrategy::WorstFit, &avoid);
        steps.extend(best_fit.map(|host| (unit, host)));
        steps.extend(worst_fit.filter(|_| worst_fit != best_fit).map(|host| (unit, host)));
    }
    steps
}

/// The surviving hosts on which the first unplaced unit could restart after the fewest moves.
fn hosts_to_clear(state: &MoveState, failed: &[HostIndex], failure: &FailingSet) -> Vec<HostIndex> {
    let cluster = state.cluster;
    // `kept` is the claim of the VMs that keep running when another host fails.
    let evictions = EvictionTable::new(state, |unit| cluster.kind_of(unit).kept.demand);
    let cost = |host: HostIndex| {
        let missing = restart_shortfall(state, failure.unplaced.kind, host)?;
        Some((evictions.min_units(host, &missing)?, missing, host))
    };
    let mut hosts: Vec<_> =
        cluster.hosts_in_service().filter(|host| !failed.contains(host)).filter_map(cost).collect();
    sort_by_key(&mut hosts, |(cost, missing, host)| (*cost, *missing, *host));
    hosts.truncate(MAX_HOSTS);
    hosts.into_iter().map(|(_, _, host)| host).collect()
}

/// The units on `host` to move for the first unplaced unit. Those that free enough come first, from
/// the smallest, followed by those that come closest.
fn units_to_evict(state: &MoveState, host: HostIndex, failure: &FailingSet) -> Vec<UnitIndex> {
    let cluster = state.cluster;
    let Some(missing) = restart_shortfall(state, failure.unplaced.kind, host) else {
        return Vec::new();
    };
    // The largest shortfall that remains in any dimension, in millionths of the host's capacity.
    let shortfall_without = |unit: UnitIndex| {
        let demand = &cluster.kind_of(unit).kept.demand;
        let by_dimension = missing.0.iter().zip(demand.0).zip(&cluster.host(host).capacity.0);
        by_dimension
            .map(|((missing, freed), capacity)| {
                let remaining = i128::from((missing - freed).max(0)) * 1_000_000;
                (remaining / i128::from((*capacity).max(1))).min(i64::MAX.into()) as i64
            })
            .fold(0, i64::max)
    };
    let mut units = state.movers(host);
    sort_by_key(&mut units, |unit| (shortfall_without(*unit), relative_size(state, *unit)));
    units.truncate(MAX_KINDS);
    units
}
