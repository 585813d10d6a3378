//! Proposes an even spread if that passes the checks, and otherwise a placement that passes the restart check.
//!
//! The candidates are the even spread, the solver's placement, worst-fit decreasing distributions
//! and the result of a local search. The first one that passes wins.
//!
//! Invariant: the solver's answer is replaced only by a placement that survives the failures, and
//! passes both the audit and the restart check.

use super::check::{OutOfSteps, RestartCheck};
use super::even_spread::even_spread;
use super::improve::improve;
use super::simulator::Simulator;
use crate::audit;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Placement, Planned, UnitIndex};
use crate::placement::Answer;
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};

/// Larger clusters, in VMs times hosts, keep the solver's placement.
const MAX_SIZE: usize = 200_000;

/// How a candidate distributes the VMs, which it takes from the largest to the smallest.
#[derive(Clone, Copy)]
enum Spread {
    /// Equal free memory suits schedulers that compare memory.
    ByMemory,
    /// Equal numbers of VMs suit schedulers that count guests.
    ByCount,
}

/// A placement with its passed restart check. `Ok(None)` means that none was found, but that others
/// are worth trying.
type Attempt = Result<Option<(Planned, RestartCheck)>, OutOfSteps>;

/// `answer`, with a placement that passes the restart check if one is found, and the result of that check.
/// A plan with current hosts is checked on those, and keeps the solver's proposal.
pub(crate) fn prefer_passing(
    simulator: &Simulator,
    cluster: &Cluster,
    answer: Answer,
    effort: Effort,
) -> (Answer, Option<RestartCheck>) {
    let is_proposed = cluster
        .units
        .iter()
        .all(|unit| unit.current_host().is_none());
    match is_proposed.then(|| find_passing(simulator, cluster, &answer, effort)) {
        Some(Ok(Some((planned, check)))) => (Answer::Placed(planned), Some(check)),
        _ => (answer, None),
    }
}

fn find_passing(
    simulator: &Simulator,
    cluster: &Cluster,
    answer: &Answer,
    effort: Effort,
) -> Attempt {
    let try_even_spread = || verify(simulator, cluster, even_spread(cluster), &[], effort);
    let planned = match answer {
        Answer::Impossible(_) => return Ok(None),
        Answer::Undecided => return try_even_spread(),
        Answer::Placed(planned) => planned,
    };
    let try_solver_placement = || {
        let check = simulator.try_placement(cluster, &planned.placement)?;
        Ok(check.map(|check| (planned.clone(), check)))
    };
    let try_replacement = || find_replacement(simulator, cluster, planned, effort);
    // The solver's placement also keeps soft rules, and separates anti-affinity groups by fault domain.
    let has_rules = has_solver_only_goals(cluster) || !cluster.exclusion_groups.is_empty();
    let attempts: [&dyn Fn() -> Attempt; 3] = if has_rules {
        [&try_solver_placement, &try_even_spread, &try_replacement]
    } else {
        [&try_even_spread, &try_solver_placement, &try_replacement]
    };
    attempts
        .into_iter()
        .find_map(|attempt| attempt().transpose())
        .transpose()
}

/// Whether the plan has preferences or affinity rules that only the solver's placement honors.
fn has_solver_only_goals(cluster: &Cluster) -> bool {
    cluster.units.iter().any(|unit| !unit.preferred.is_empty())
        || !cluster.soft_affinity.is_empty()
        || !cluster.apart.is_empty()
}

/// The placement, if it survives the plan's failures and passes the restart check.
fn verify(
    simulator: &Simulator,
    cluster: &Cluster,
    placement: Option<Placement>,
    spares: &[HostIndex],
    effort: Effort,
) -> Attempt {
    let Some(placement) = placement else {
        return Ok(None);
    };
    let candidate = Planned {
        placement,
        spares: spares.to_vec(),
        by_theorem: false,
    };
    let survives = || {
        let state = PlacementState::new(cluster, &candidate.placement);
        survival::survives(&state, cluster.failures, effort) == Verdict::Survives
    };
    let check = simulator.try_placement(cluster, &candidate.placement)?;
    let check = check
        .filter(|_| survives() && audit::planned(cluster, cluster.failures, &candidate).is_empty());
    Ok(check.map(|check| (candidate, check)))
}

/// Finds an alternative to `planned` that survives the plan's failures and passes the restart
/// check. It tries greedy distributions with and without spares, then local search.
fn find_replacement(
    simulator: &Simulator,
    cluster: &Cluster,
    planned: &Planned,
    effort: Effort,
) -> Attempt {
    let is_large = cluster.units.len() * cluster.hosts.len() > MAX_SIZE;
    if has_solver_only_goals(cluster) || is_large {
        return Ok(None);
    }
    let mut largest_units: Vec<_> = cluster.failure_units.iter().collect();
    sort_by_key(&mut largest_units, |unit| {
        let hosts = unit.hosts.iter().map(|host| cluster.host(*host));
        -hosts
            .map(|host| host.capacity[Dimension::Memory])
            .sum::<i64>()
    });
    largest_units.truncate(cluster.failures as usize);
    let spares: Vec<HostIndex> = largest_units
        .iter()
        .flat_map(|unit| unit.hosts.clone())
        .collect();
    let candidates = [
        (Spread::ByMemory, &[][..]),
        (Spread::ByCount, &[]),
        (Spread::ByMemory, &spares),
        (Spread::ByCount, &spares),
    ];
    let verify =
        |placement, spares: &[HostIndex]| verify(simulator, cluster, placement, spares, effort);
    let try_candidate =
        |(spread, spares)| verify(distribute(cluster, spread, spares), spares).transpose();
    let result = candidates.into_iter().find_map(try_candidate);
    result.map_or_else(
        || verify(improve(simulator, cluster, &planned.placement), &[]),
        |result| result.map(Some),
    )
}

/// Places every unit under all rules, and keeps `spares` empty. Returns `None` if a unit does not
/// fit.
fn distribute(cluster: &Cluster, spread: Spread, spares: &[HostIndex]) -> Option<Placement> {
    let claim = |unit: UnitIndex| &cluster.kind_of(unit).running;
    let mut units: Vec<UnitIndex> = cluster.unit_indices().collect();
    sort_by_key(&mut units, |unit| {
        let claim = claim(*unit);
        (claim.allowed.is_none(), -claim.demand[Dimension::Memory])
    });
    let mut capacity = FreeCapacity::empty(cluster, true).without(spares);
    let mut counts = vec![0; cluster.hosts.len()];
    let mut placement = Placement(vec![None; cluster.units.len()]);
    for (placed_count, unit) in units.iter().enumerate() {
        let claim = claim(*unit);
        // Members of an anti-affinity group go to different fault domains where possible.
        let is_partner = |other: &&UnitIndex| {
            let groups = &cluster.kind_of(**other).running.exclusions;
            groups.iter().any(|group| claim.exclusions.contains(group))
        };
        let prefix_len = if claim.exclusions.is_empty() {
            0
        } else {
            placed_count
        };
        let partners = units[..prefix_len].iter().filter(is_partner);
        let partners: Vec<HostIndex> = partners
            .filter_map(|partner| placement.host_of(*partner))
            .collect();
        let hosts = capacity
            .open_hosts()
            .filter(|host| capacity.accepts(claim, *host));
        let host = hosts.min_by_key(|host| {
            let candidate = cluster.host(*host);
            let others = || partners.iter().map(|other| cluster.host(*other));
            let count = match spread {
                Spread::ByMemory => 0,
                Spread::ByCount => counts[*host],
            };
            (
                others()
                    .filter(|other| other.site == candidate.site)
                    .count(),
                others().any(|other| other.fault_domain == candidate.fault_domain),
                count,
                -capacity.on_host(*host)[Dimension::Memory],
            )
        })?;
        capacity.put(claim, host, 1);
        counts[host] += cluster.unit(*unit).vms.len();
        placement.0[*unit] = Some(host);
    }
    Some(placement)
}
