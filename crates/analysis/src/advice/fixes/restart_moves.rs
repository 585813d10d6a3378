//! Searches for a placement that passes the restart check, starting from the current one. It tries
//! hill climbing, and draining spare hosts with the largest VMs first.
//!
//! Invariant: a result passes the restart check and has capacity for the failures. Its number of
//! moves is not proved minimal.
//!
//! The *restart check* simulates the platform's scheduler, which can leave VMs down even if there
//! is capacity for them. A *unit* is a set of VMs that move together, and `before.obeyed` is the
//! free capacity before any failure, with all anti-affinity rules applied.
//!
//! Draining runs first, on half of the budget. Its number of moves then limits the hill climbing.

use std::cmp::Reverse;

use crate::assess::Answers;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};
use crate::packing::budget;
use crate::scheduler::RestartState;
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};

/// The most moves of the greedy search.
const MAX_MOVES: usize = 4;
/// For each move, this many VM sizes of a host are tried, each on this many other hosts.
const MAX_CHOICES: usize = 4;

/// The placement with the fewest moves that either search finds.
pub(super) fn search(answers: &Answers, effort: Effort) -> Option<Placement> {
    let cluster = answers
        .cluster
        .restricted_to_compatible_cpus(&answers.placement);
    let survives = |placement: &Placement| {
        let state = PlacementState::new(&answers.cluster, placement);
        survival::survives(&state, cluster.failures, effort.at_most(Effort::BRIEF))
            == Verdict::Survives
    };
    let move_count = |placement: &Placement| {
        placement
            .0
            .iter()
            .zip(&answers.placement.0)
            .filter(|(to, from)| to != from)
            .count()
    };
    // Skip each number of hosts below `MAX_CHOICES`, once with best fit and once with first fit.
    let drained = (0..2 * MAX_CHOICES)
        .filter_map(|choice| drain_hosts(answers, &cluster, choice / 2, choice % 2 == 1));
    let drained = budget::within(budget::remaining() / 2, || {
        drained.filter(survives).min_by_key(move_count)
    });
    let max_moves = drained
        .as_ref()
        .map_or(MAX_MOVES, |placement| move_count(placement).min(MAX_MOVES));
    greedy(answers, &cluster, max_moves, &survives).or(drained)
}

/// Repeatedly makes the move with the best score, until the check passes. Returns `None` at a local
/// minimum or after `max_moves`.
fn greedy(
    answers: &Answers,
    cluster: &Cluster,
    max_moves: usize,
    survives: &dyn Fn(&Placement) -> bool,
) -> Option<Placement> {
    let mut state = ScoredPlacement::new(answers, answers.placement.clone())?;
    for _ in 0..max_moves {
        let neighbors = candidates(cluster, &state)
            .into_iter()
            .map_while(|(unit, host)| {
                let mut placement = state.placement.clone();
                placement.0[unit] = Some(host);
                ScoredPlacement::new(answers, placement)
            });
        let mut better: Vec<ScoredPlacement> = neighbors
            .filter(|neighbor| neighbor.score < state.score)
            .collect();
        sort_by_key(&mut better, |neighbor| neighbor.score);
        state = better
            .into_iter()
            .find(|neighbor| survives(&neighbor.placement))?;
        if state.score.is_none() {
            return Some(state.placement);
        }
    }
    None
}

/// Drains one host per failure to tolerate, largest VM first, until the check passes.
///
/// It drains the emptiest hosts after the first `skipped`. Destinations are chosen by best fit or,
/// with `first_fit`, by first fit from the emptiest host.
fn drain_hosts(
    answers: &Answers,
    cluster: &Cluster,
    skipped: usize,
    first_fit: bool,
) -> Option<Placement> {
    let mut placement = answers.placement.clone();
    let mut free = PlacementState::new(cluster, &answers.placement)
        .before
        .obeyed;
    let mut hosts: Vec<HostIndex> = free.open_hosts().collect();
    sort_by_key(&mut hosts, |host| {
        Reverse(free.on_host(*host)[Dimension::Memory])
    });
    let drained = hosts.get(skipped..)?.get(..answers.target() as usize)?;
    let may_move = |index: &UnitIndex| {
        let unit = cluster.unit(*index);
        placement
            .host_of(*index)
            .is_some_and(|host| drained.contains(&host))
            && cluster.is_movable(unit.kind)
            && unit.preferred.is_empty()
    };
    let mut units: Vec<UnitIndex> = cluster.unit_indices().filter(may_move).collect();
    sort_by_key(&mut units, |unit| {
        -cluster.kind_of(*unit).running.demand[Dimension::Memory]
    });
    for unit in units {
        let claim = &cluster.kind_of(unit).running;
        let targets = hosts
            .iter()
            .filter(|host| !drained.contains(host) && free.accepts(claim, **host));
        // For first fit, all keys are `None`, so the first host wins.
        let Some(target) = targets
            .min_by_key(|host| (!first_fit).then(|| free.on_host(**host)[Dimension::Memory]))
        else {
            continue;
        };
        free.put(claim, *target, 1);
        placement.0[unit] = Some(*target);
        // Charge for the simulation, and give up if the budget is used up.
        budget::spend(4 * cluster.vms.len() as u64).then_some(())?;
        if answers.simulator.passes(&answers.cluster, &placement) {
            return Some(without_needless_moves(answers, placement));
        }
    }
    None
}

/// Undoes each move without which the check still passes.
fn without_needless_moves(answers: &Answers, mut placement: Placement) -> Placement {
    let cluster = &answers.cluster;
    for unit in cluster.unit_indices() {
        let (home, target) = (answers.placement.host_of(unit), placement.host_of(unit));
        if home != target && budget::spend(4 * cluster.vms.len() as u64) {
            placement.0[unit] = home;
            if !answers.simulator.passes(cluster, &placement) {
                placement.0[unit] = target;
            }
        }
    }
    placement
}

/// A placement and the result of its simulation.
struct ScoredPlacement {
    placement: Placement,
    /// The number of single failures whose restarts do not succeed, and their total of stranded VMs
    /// and overcommitted hosts. Lower is better, and `None` means that the check passes.
    score: Option<(usize, usize)>,
    /// Up to two failed hosts and one overcommitted host from the check's finding.
    involved: Vec<HostIndex>,
}

impl ScoredPlacement {
    /// `None` if the budget is used up.
    fn new(answers: &Answers, placement: Placement) -> Option<ScoredPlacement> {
        let (cluster, simulator) = (&answers.cluster, &answers.simulator);
        if !budget::spend((cluster.vms.len() * cluster.hosts.len()) as u64) {
            return None;
        }
        let check = simulator.check(cluster, &placement);
        let score = (check.state != RestartState::Pass).then(|| {
            let units = cluster.failure_units.iter();
            let predictions = units.map(|unit| simulator.predict(cluster, &placement, &unit.hosts));
            let unsuccessful = predictions.filter(|prediction| !prediction.succeeds());
            unsuccessful.fold((0, 0), |(failures, problems), prediction| {
                (
                    failures + 1,
                    problems + prediction.stranded.len() + prediction.overcommitted.len(),
                )
            })
        });
        let involved = check.finding.iter().flat_map(|finding| {
            let overloaded = finding.overcommitted.iter().map(|overload| overload.host);
            finding
                .failed
                .iter()
                .copied()
                .take(2)
                .chain(overloaded.take(1))
        });
        Some(ScoredPlacement {
            involved: involved.collect(),
            placement,
            score,
        })
    }
}

/// Moves of the largest VMs of the involved hosts to the emptiest hosts, and of small VMs off the emptiest host.
fn candidates(cluster: &Cluster, state: &ScoredPlacement) -> Vec<(UnitIndex, HostIndex)> {
    let free = PlacementState::new(cluster, &state.placement).before.obeyed;
    let mut emptiest: Vec<HostIndex> = free.open_hosts().collect();
    sort_by_key(&mut emptiest, |host| {
        Reverse(free.on_host(*host)[Dimension::Memory])
    });
    let emptiest_uninvolved = emptiest.iter().find(|host| !state.involved.contains(host));
    let memory = |unit: &UnitIndex| cluster.kind_of(*unit).running.demand[Dimension::Memory];
    let mut moves = Vec::new();
    for from in state.involved.iter().chain(emptiest_uninvolved) {
        let can_leave = |unit: &UnitIndex| {
            state.placement.host_of(*unit) == Some(*from)
                && cluster.is_movable(cluster.unit(*unit).kind)
        };
        let mut units: Vec<UnitIndex> = cluster.unit_indices().filter(can_leave).collect();
        // Smallest first on the emptiest host, and largest first on the involved ones.
        let sign = if Some(from) == emptiest_uninvolved {
            1
        } else {
            -1
        };
        sort_by_key(&mut units, |unit| sign * memory(unit));
        units.dedup_by_key(|unit| memory(unit));
        for unit in units.into_iter().take(MAX_CHOICES) {
            let claim = &cluster.kind_of(unit).running;
            let targets = emptiest
                .iter()
                .filter(|to| *to != from && free.accepts(claim, **to));
            moves.extend(targets.take(MAX_CHOICES).map(|to| (unit, *to)));
        }
    }
    moves
}
