//! Runs the placement search with the capacity solver's results as its starts, and orders the moves.
//!
//! If no placement passes every check, the result is the solver's, which only has the capacity.
//!
//! Invariant: each move of a result fits when it is made.

use std::borrow::Cow;

use headroom_assess::assess::{Assessment, downtimes_ignoring_capacity, tested_placement};
use headroom_assess::scheduler::Simulator;
use headroom_assess::scheduler::search::Search;
use headroom_migration::VmTimes;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension, Placement};
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::PlacementState;
use headroom_solver::validate;

use super::change::tolerating;
use super::moves::{Advice, Moves, Proof, Routes, fewest_moves, moves_towards};

/// Clusters with more units get a reduced search, because each step takes longer.
pub(super) const LARGE_CLUSTER_UNITS: u64 = 1_000;

/// A new placement.
#[derive(Clone)]
pub(crate) struct Relocation {
    pub(crate) cluster: Cluster,
    pub(crate) placement: Placement,
    /// The moves in order, or `None` if the current host of some VM is unknown.
    pub(crate) moves: Option<Moves>,
}

/// Why there is no new placement.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NoRelocation {
    /// It is proved that none has the capacity.
    Impossible,
    /// One has the capacity, but no moves were found that reach it or that improve on the current one.
    NoMoves,
    Undecided,
}

/// Finds the hosts on which a plan's VMs pass the checks for `failures`.
///
/// If the plan ends with VMs that are yet to be created, `existing` is the assessment without them.
/// The moves then refer to its cluster.
pub(crate) fn relocate(
    plan: &Plan,
    existing: Option<&Assessment>,
    failures: u32,
    effort: Effort,
) -> Result<Relocation, NoRelocation> {
    relocate_requiring(plan, existing, failures, effort, &|_, _| true)
}

/// Like [`relocate`], with further moves that repair soft rules.
pub(crate) fn relocate_keeping_rules(
    plan: &Plan,
    failures: u32,
    effort: Effort,
) -> Result<Relocation, NoRelocation> {
    let found = relocate(plan, None, failures, effort);
    let (cluster, start) = match &found {
        Ok(Relocation { moves: None, .. }) | Err(NoRelocation::Impossible) => return found,
        Ok(found) => (Cow::Borrowed(&found.cluster), found.placement.clone()),
        Err(_) => {
            let Some(cluster) = validate::cluster(&tolerating(plan, failures)) else {
                return found;
            };
            let current = Placement::given(&cluster);
            (Cow::Owned(cluster), current)
        }
    };
    repair_soft_rules(plan, &cluster, &start, effort).map_or(found, Ok)
}

/// The moves from the current placement to `start`, and on to one that breaks fewer soft rules.
fn repair_soft_rules(
    plan: &Plan,
    cluster: &Cluster,
    start: &Placement,
    effort: Effort,
) -> Option<Relocation> {
    let has_rules = !cluster.soft_affinity.is_empty()
        || !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
    (has_rules && !start.0.contains(&None)).then_some(())?;
    let (simulator, times) =
        (Simulator::new(plan, cluster), downtimes_ignoring_capacity(plan, cluster));
    let routes = Routes::new(cluster)?;
    let is_usable = |placement: &Placement| {
        !routes.is_stuck(placement) && is_stable(&simulator, cluster, placement)
    };
    let placement =
        Search::new(&simulator, cluster, effort).requiring(&is_usable).repair_soft_rules(start)?;
    let moves = routes.to(&placement, &times).filter(|moves| moves.stuck.is_empty())?;
    Some(Relocation { cluster: cluster.clone(), moves: Some(moves), placement })
}

/// Like [`relocate`], but the search accepts only placements that meet a further requirement.
pub(crate) fn relocate_requiring(
    plan: &Plan,
    existing: Option<&Assessment>,
    failures: u32,
    effort: Effort,
    requirement: &dyn Fn(&Cluster, &Placement) -> bool,
) -> Result<Relocation, NoRelocation> {
    let cluster = validate::cluster(&tolerating(plan, failures)).ok_or(NoRelocation::Undecided)?;
    let effort = Effort {
        joint_steps: effort.joint_steps / (cluster.units.len() as u64 / LARGE_CLUSTER_UNITS).max(1),
        ..effort
    };
    let planned = budget::trial(|| placement::plan(&cluster, failures, effort));
    let solved = match &planned {
        // A split affinity group may survive where no placement that obeys its rule does.
        Answer::Impossible(_) if cluster.apart.is_empty() => return Err(NoRelocation::Impossible),
        Answer::Placed(planned) => Some(&planned.placement),
        _ => None,
    };
    let (simulator, times) =
        (Simulator::new(plan, &cluster), downtimes_ignoring_capacity(plan, &cluster));
    let by_capacity = budget::within(budget::remaining() / 2, || {
        capacity_moves(&cluster, &planned, &times, effort)
    });
    let (start, bound) = by_capacity.unzip();
    let bound =
        bound.flatten().filter(|_| cluster.units.iter().all(|unit| unit.current_host().is_some()));
    let routes = Routes::new(existing.map_or(&cluster, |existing| &existing.cluster));
    let known_moves =
        |placement: &Placement| bound.as_ref().filter(|_| start.as_ref() == Some(placement));
    let is_reachable = |placement: &Placement| match (known_moves(placement), &routes, existing) {
        (Some(moves), ..) => moves.stuck.is_empty(),
        (None, None, _) => true,
        (None, Some(routes), None) => !routes.is_stuck(placement),
        (None, Some(routes), Some(existing)) => {
            !routes.is_stuck(&existing_part(&existing.cluster, &cluster, placement))
        }
    };
    let is_usable = |placement: &Placement| {
        requirement(&cluster, placement)
            && is_reachable(placement)
            && is_stable(&simulator, &cluster, placement)
    };
    let found = Search::new(&simulator, &cluster, effort)
        .requiring(&is_usable)
        .place(solved, start.as_ref());
    let fallback = || start.iter().chain(solved).find(|placement| is_reachable(placement)).cloned();
    let placement = found.map(|found| found.placement).or_else(fallback);
    let Some(placement) = placement.filter(|placement| *placement != Placement::given(&cluster))
    else {
        return Err(match planned {
            Answer::Placed(_) => NoRelocation::NoMoves,
            Answer::Impossible(_) => NoRelocation::Impossible,
            Answer::Undecided => NoRelocation::Undecided,
        });
    };
    let (at_least, proof) =
        bound.as_ref().map_or((1, Proof::NotSafe), |moves| (moves.at_least, moves.proof));
    let moves = known_moves(&placement).cloned().or_else(|| match existing {
        Some(existing) => moves_of_existing(existing, &cluster, &placement),
        None => routes?.to(&placement, &times),
    });
    let moves = moves.map(|moves| Moves { at_least, proof, ..moves });
    Ok(Relocation { cluster, placement, moves })
}

/// Whether the cluster manager leaves every VM where it is.
pub(crate) fn is_stable(simulator: &Simulator, cluster: &Cluster, placement: &Placement) -> bool {
    let effect = simulator.immediate_effect(cluster, placement);
    effect.is_none_or(|effect| effect.displaced.is_empty() && effect.rebooted.is_empty())
}

/// Orders the moves of the existing VMs to a placement of `cluster`, which also has new ones.
pub(crate) fn moves_of_existing(
    existing: &Assessment,
    cluster: &Cluster,
    placement: &Placement,
) -> Option<Moves> {
    moves_towards(
        &existing.cluster,
        &existing_part(&existing.cluster, cluster, placement),
        &existing.migration,
    )
}

/// A placement of `cluster` without the new VMs.
pub(crate) fn existing_part(
    existing: &Cluster,
    cluster: &Cluster,
    placement: &Placement,
) -> Placement {
    Placement(
        existing
            .units
            .iter()
            .map(|unit| placement.host_of(cluster.vms[*unit.vms.first()?].unit?))
            .collect(),
    )
}

/// The nearest placement that has the capacity, with its moves if it needs any.
fn capacity_moves(
    cluster: &Cluster,
    planned: &Answer,
    times: &[VmTimes],
    effort: Effort,
) -> Option<(Placement, Option<Moves>)> {
    let cluster = with_provisional_hosts(cluster)?;
    match fewest_moves(&cluster, planned, times, effort) {
        Advice::Moves(moves) => Some((moves.leads_to(&cluster), Some(moves))),
        Advice::Safe if cluster.apart.is_empty() => Some((Placement::given(&cluster), None)),
        _ => None,
    }
}

/// The cluster with a host for each unit, so that moves have a start. `None` if no unit has one.
fn with_provisional_hosts(cluster: &Cluster) -> Option<Cow<'_, Cluster>> {
    cluster.units.iter().find(|unit| unit.current_host().is_some())?;
    if cluster.units.iter().all(|unit| unit.current_host().is_some()) {
        return Some(Cow::Borrowed(cluster));
    }
    let assumed = tested_placement(cluster, &Answer::Undecided).placement;
    let mut completed = cluster.clone();
    for (unit, host) in completed.units.iter_mut().zip(provisional_hosts(cluster, &assumed).0) {
        if unit.current_host().is_none() {
            unit.home = host;
        }
    }
    Some(Cow::Owned(completed))
}

/// The current host of each unit, or else its assumed one, or else the host with the most free memory.
pub(crate) fn provisional_hosts(cluster: &Cluster, assumed: &Placement) -> Placement {
    let free = PlacementState::new(cluster, assumed).before.obeyed;
    let emptiest = free.open_hosts().max_by_key(|host| free.on_host(*host)[Dimension::Memory]);
    let units = cluster.units.iter().zip(&assumed.0);
    Placement(units.map(|(unit, assumed)| unit.current_host().or(*assumed).or(emptiest)).collect())
}
