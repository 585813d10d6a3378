//! Chooses the destination of a unit by best fit or worst fit.
//!
//! Invariant: the chosen host can accept the unit immediately, without violating a hard rule.

use headroom_solver::cluster::{Dimension, HostIndex, UnitIndex};

use super::state::MoveState;

/// How to choose among the hosts that can accept a unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FitStrategy {
    /// The host with the least free capacity, which preserves large gaps.
    BestFit,
    /// The host with the most free capacity.
    WorstFit,
}

/// The best host outside `avoid` that can accept the unit now, if any. Hosts on which it would
/// break a soft rule come last.
pub(super) fn destination(
    state: &MoveState,
    unit: UnitIndex,
    strategy: FitStrategy,
    avoid: &[HostIndex],
) -> Option<HostIndex> {
    let key = |host: &HostIndex| {
        let slack = slack_after(state, unit, *host);
        let order = match strategy {
            FitStrategy::BestFit => slack,
            FitStrategy::WorstFit => -slack,
        };
        (state.would_break_anti_affinity(unit, *host), order, *host)
    };
    state
        .cluster
        .hosts_in_service()
        .filter(|host| !avoid.contains(host) && state.can_move(unit, *host))
        .min_by_key(key)
}

/// The host's free capacity in its scarcest dimension after adding the unit, in millionths of its
/// capacity.
fn slack_after(state: &MoveState, unit: UnitIndex, host: HostIndex) -> i64 {
    let demand = &state.cluster.kind_of(unit).running.demand;
    let free = state.placement.before.obeyed.on_host(host);
    let capacity = &state.cluster.host(host).capacity;
    let share = |dimension: &Dimension| {
        let remaining = free[*dimension].saturating_sub(demand[*dimension]);
        let share = i128::from(remaining) * 1_000_000 / i128::from(capacity[*dimension].max(1));
        share.clamp(i64::MIN.into(), i64::MAX.into()) as i64
    };
    let dimensions = state.cluster.dimensions.iter();
    dimensions.map(share).min().unwrap_or(0)
}

/// The unit's demand in its dominant dimension, in millionths of the largest host capacity.
pub(super) fn relative_size(state: &MoveState, unit: UnitIndex) -> i64 {
    let cluster = state.cluster;
    let demand = &cluster.kind_of(unit).running.demand;
    let share = |dimension: &Dimension| {
        let capacities = cluster.hosts.iter().map(|host| host.capacity[*dimension]);
        let max_capacity = i128::from(capacities.max().unwrap_or(1).max(1));
        let share = i128::from(demand[*dimension]) * 1_000_000 / max_capacity;
        share.min(i64::MAX.into()) as i64
    };
    cluster.dimensions.iter().map(share).max().unwrap_or(0)
}
