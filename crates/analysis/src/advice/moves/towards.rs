//! Orders the moves that lead to a given placement.
//!
//! Invariant: the listed steps have passed the audit in their order.

use headroom_migration::VmTimes;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, HostIndex, Placement};

use super::sequence::order_moves;
use super::state::MoveState;
use super::{MoveTime, Moves, Proof, current_locations, move_times, timed_moves};

/// Orders the moves from the current placement to `target` so that each fits. `times` has an entry
/// for each VM group. Returns `None` if a VM's current or target host is unknown.
///
/// The steps include detours where they are needed. Moves that cannot be ordered are listed as
/// `stuck`.
pub fn moves_towards(cluster: &Cluster, target: &Placement, times: &[VmTimes]) -> Option<Moves> {
    let mut cluster = cluster.clone();
    // The members of a split affinity group move as separate units.
    cluster.apart.clear();
    let all_hosts =
        |placement: Placement| placement.0.into_iter().collect::<Option<Vec<HostIndex>>>();
    let homes = all_hosts(current_locations(&cluster))?;
    let destinations = all_hosts(target.clone())?;
    let unit_times = move_times(&cluster, times);
    let costs: Vec<u64> = unit_times.iter().map(MoveTime::cost).collect();
    let start = MoveState::new(&cluster, &homes, &costs);
    let mut end = start.clone();
    for (unit, host) in cluster.unit_indices().zip(&destinations) {
        if end.host_of(unit) != *host {
            end.move_unit(unit, *host);
        }
    }
    let mut ordered = order_moves(start, &end);
    // If the independent audit rejects the order, report all moves as stuck.
    if !audit::moves(&cluster, &homes, ordered.steps.iter().copied()).is_empty() {
        let targets = cluster.unit_indices().zip(&destinations).zip(&homes);
        let moved = targets.filter(|((_, destination), home)| destination != home);
        ordered.stuck = moved.map(|((unit, destination), _)| (unit, *destination)).collect();
        ordered.steps.clear();
    }
    Some(timed_moves(&cluster, &homes, &ordered, times, (0, Proof::Nothing)))
}
