//! Orders the moves that lead to a given placement.
//!
//! Invariant: the listed steps have passed the audit in their order.

use headroom_migration::VmTimes;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};

use super::sequence::{fit_in_any_order, order_moves};
use super::state::MoveState;
use super::{Moves, Proof, current_locations, timed_moves};

/// Orders the moves from the current placement to `target` so that each fits. `times` has an entry
/// for each VM group. Returns `None` if a VM's current or target host is unknown.
///
/// The steps include detours where they are needed. Moves that cannot be ordered are listed as
/// `stuck`.
pub fn moves_towards(cluster: &Cluster, target: &Placement, times: &[VmTimes]) -> Option<Moves> {
    Routes::new(cluster)?.to(target, times)
}

/// The routes from the current placement of a cluster, for a search that tries many targets.
pub(crate) struct Routes<'a> {
    homes: Vec<HostIndex>,
    start: MoveState<'a>,
}

impl<'a> Routes<'a> {
    /// Returns `None` if a VM's current host is unknown.
    pub(crate) fn new(cluster: &'a Cluster) -> Option<Routes<'a>> {
        let homes = current_locations(cluster).0.into_iter().collect::<Option<Vec<_>>>()?;
        // The order of moves does not depend on their costs.
        Some(Routes { start: MoveState::new(cluster, &homes, &[]), homes })
    }

    /// See [`moves_towards`].
    pub(crate) fn to(&self, target: &Placement, times: &[VmTimes]) -> Option<Moves> {
        let (cluster, moves) = (self.start.cluster, self.moves(target)?);
        let mut ordered = order_moves(self.start.clone(), &moves);
        // If the independent audit rejects the order, report all moves as stuck.
        if !audit::moves(cluster, &self.homes, ordered.steps.iter().copied()).is_empty() {
            ordered.stuck = moves;
            ordered.steps.clear();
        }
        Some(timed_moves(cluster, &self.homes, &ordered, times, (0, Proof::Nothing)))
    }

    /// Whether no order is found for some of the moves to `target`.
    pub(crate) fn is_stuck(&self, target: &Placement) -> bool {
        self.moves(target).is_some_and(|moves| {
            !fit_in_any_order(&self.start, &moves)
                && !order_moves(self.start.clone(), &moves).stuck.is_empty()
        })
    }

    /// The units that move, with their destinations. `None` if a unit has no host in `target`.
    fn moves(&self, target: &Placement) -> Option<Vec<(UnitIndex, HostIndex)>> {
        let mut moves = Vec::new();
        for (unit, host) in self.start.cluster.unit_indices().zip(&target.0) {
            if (*host)? != self.homes[unit] {
                moves.push((unit, (*host)?));
            }
        }
        Some(moves)
    }
}
