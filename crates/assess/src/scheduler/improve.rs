//! Local search for a placement on which the scheduler recovers from every single failure.
//!
//! The method is first-improvement hill climbing over moves and swaps.
//!
//! Invariant: each accepted change lowers the number of unsuccessful recoveries, or else the
//! missing memory.

use super::budget::Budget;
use super::engine::{Engine, Judgment};
use super::layout::Layout;
use super::simulator::Simulator;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, Size, UnitIndex};

/// The search runs in every assessment of a plan without current hosts, so it is short.
const MAX_STEPS: u64 = 300_000;
/// The maximum number of swaps that are tried for one improvement.
const MAX_SWAPS: usize = 200;

/// The single failures from which the scheduler does not recover.
#[derive(Default)]
struct Faults {
    count: usize,
    /// The memory that is missing, in KiB, summed over these failures.
    missing_kib: i64,
    /// The hosts that fail in the first of them, and those that it overcommits.
    hosts: Vec<HostIndex>,
}

/// Moves and swaps VMs without rules until every recovery succeeds. Returns `None` if the search
/// does not get there.
pub(super) fn improve(
    simulator: &Simulator,
    cluster: &Cluster,
    start: &Placement,
) -> Option<Placement> {
    let mut budget = Budget::default();
    let mut placement = start.clone();
    let mut faults = evaluate(simulator, cluster, &placement, usize::MAX, &mut budget)?;
    'improved: while faults.count > 0 {
        for change in changes(cluster, &placement, &faults.hosts) {
            let mut changed = placement.clone();
            for (unit, host) in change.into_iter().flatten() {
                changed.0[unit] = Some(host);
            }
            let new_faults = evaluate(simulator, cluster, &changed, faults.count, &mut budget)?;
            if (new_faults.count, new_faults.missing_kib) < (faults.count, faults.missing_kib) {
                (placement, faults) = (changed, new_faults);
                continue 'improved;
            }
        }
        return None;
    }
    Some(placement)
}

/// Simulates single failures until more than `max_faults` recoveries fail. Returns `None` if the
/// budget runs out or a recovery is not modeled.
fn evaluate(
    simulator: &Simulator,
    cluster: &Cluster,
    placement: &Placement,
    max_faults: usize,
    budget: &mut Budget,
) -> Option<Faults> {
    budget.spend(4 * cluster.vms.len())?;
    let engine = Engine::new(Layout::new(simulator, cluster, placement, placement));
    let mut faults = Faults::default();
    for unit in &cluster.failure_units {
        (budget.used <= MAX_STEPS).then_some(())?;
        let prediction = match engine.judge(&unit.hosts, false, budget) {
            Judgment::Succeeds => continue,
            Judgment::Fails(prediction) | Judgment::MayFail(prediction) => prediction,
            Judgment::NotModeled | Judgment::OverBudget => return None,
        };
        let overcommitted = prediction.overcommitted.iter();
        let shortfall = prediction.shortfall.iter();
        faults.count += 1;
        faults.missing_kib += overcommitted
            .clone()
            .map(|overcommit| overcommit.excess_kib)
            .sum::<i64>();
        faults.missing_kib += shortfall
            .map(|shortfall| shortfall.needed - shortfall.most_free.unwrap_or(0))
            .sum::<i64>();
        if faults.hosts.is_empty() {
            faults.hosts.extend(&unit.hosts);
            faults
                .hosts
                .extend(overcommitted.map(|overcommit| overcommit.host));
        }
        if faults.count > max_faults {
            break;
        }
    }
    Some(faults)
}

/// A move, and for a swap the move in the other direction.
type Change = [Option<(UnitIndex, HostIndex)>; 2];

/// The feasible moves off the `sources`, followed by the swaps. Only one unit of each kind per host
/// is considered.
fn changes(cluster: &Cluster, placement: &Placement, sources: &[HostIndex]) -> Vec<Change> {
    let demand = |unit: UnitIndex| cluster.kind_of(unit).running.demand;
    let mut free: Vec<Size> = cluster.hosts.iter().map(|host| host.capacity).collect();
    let mut movable: Vec<(UnitIndex, HostIndex)> = Vec::new();
    for unit in cluster.unit_indices() {
        let Some(host) = placement.host_of(unit) else {
            continue;
        };
        free[host] -= demand(unit);
        let claim = &cluster.kind_of(unit).running;
        if claim.allowed.is_none() && claim.exclusions.is_empty() {
            movable.push((unit, host));
        }
    }
    let kind = |(unit, host): &(UnitIndex, HostIndex)| (cluster.unit(*unit).kind, *host);
    sort_by_key(&mut movable, |entry| {
        (-demand(entry.0)[Dimension::Memory], kind(entry))
    });
    movable.dedup_by_key(|entry| kind(entry));
    let fits_instead = |unit: UnitIndex, (other, host): (UnitIndex, HostIndex)| {
        let mut available = free[host];
        available += demand(other);
        demand(unit).fits(&available)
    };
    let (mut moves, mut swaps) = (Vec::new(), Vec::new());
    for (unit, from) in movable
        .iter()
        .copied()
        .filter(|entry| sources.contains(&entry.1))
    {
        let hosts = cluster.hosts_in_service();
        let targets = hosts.filter(|to| *to != from && demand(unit).fits(&free[*to]));
        moves.extend(targets.map(|to| [Some((unit, to)), None]));
        for (other, to) in movable.iter().copied() {
            let fits = fits_instead(unit, (other, to)) && fits_instead(other, (unit, from));
            if to != from && demand(other) != demand(unit) && fits && swaps.len() < MAX_SWAPS {
                swaps.push([Some((unit, to)), Some((other, from))]);
            }
        }
    }
    moves.append(&mut swaps);
    moves
}
