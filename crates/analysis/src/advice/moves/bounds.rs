//! Lower bounds on the number of moves, by counting the units that must leave each host.
//!
//! A *unit* is a set of VMs that move together. A *failure unit* is a host, fault domain or site
//! that fails as a whole, and a *slot* is enough free capacity on one host to restart a given unit.
//!
//! Forced moves: every unit must leave a host that is not permitted for it. An overloaded host must
//! lose at least as many units as it takes to cover the excess with its largest ones.
//!
//! Capacity bound: let k failure units fail simultaneously, followed only by restarts. A unit v
//! that restarts needs free capacity in k failure units other than its own. If v stays, each such
//! slot that does not exist yet costs as many moves as the largest units on its host need to free
//! it. If v moves, it needs a slot at its destination and k others, of which at most one is at its
//! origin, so again k other failure units lose as many. The k cheapest slots therefore bound the
//! number of moves. If v needs more to restart than to run, the slot at its destination may be
//! smaller, and v yields no bound.
//!
//! Invariant: no sequence that reaches the goal is shorter than the bound.

use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_solver::cluster::{
    AfterFailure, Dimension, FailureUnit, HostIndex, KindIndex, Size, UnitIndex,
};

use super::state::MoveState;

/// The reason for a lower bound on the number of moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Proof {
    /// Nothing is proved: it is undecided whether any move is needed.
    Nothing,
    /// At least one move is needed, because some failure leaves a VM down or a rule is currently
    /// violated.
    NotSafe,
    /// Units must leave hosts that are overloaded or not permitted.
    Mending,
    /// Units must leave hosts that need capacity for this unit to restart.
    Room {
        /// The unit that needs the capacity.
        unit: UnitIndex,
        /// On how many other hosts, or fault domains, it needs capacity.
        places: u32,
    },
    /// An exhaustive search ruled out every shorter sequence.
    Tried {
        /// The number of placements that it visited.
        placements: u64,
    },
}

/// Finds the fewest units that free a given amount on a host.
pub(super) struct EvictionTable {
    /// For each host and dimension the sums of the largest 0, 1, 2, … demands.
    prefix_sums: Vec<[Vec<i64>; Dimension::COUNT]>,
}

impl EvictionTable {
    /// Builds the table for the units that can leave their host. `demand` selects a unit's demand
    /// before or after a failure.
    pub(super) fn new(state: &MoveState, demand: impl Fn(UnitIndex) -> Size) -> EvictionTable {
        let cluster = state.cluster;
        let sums_on = |host: HostIndex| {
            let movable: Vec<Size> = state
                .units_on(host)
                .iter()
                .filter(|unit| cluster.bound_to(cluster.unit(**unit).kind) != Some(host))
                .map(|unit| demand(*unit))
                .collect();
            std::array::from_fn(|dimension| {
                // Negation sorts the largest demand first.
                let mut negated: Vec<i64> = movable.iter().map(|size| -size.0[dimension]).collect();
                sort_by(&mut negated, Ord::cmp);
                let mut prefix_sums = vec![0];
                let mut sum: i64 = 0;
                for amount in negated {
                    sum = sum.saturating_sub(amount);
                    prefix_sums.push(sum);
                }
                prefix_sums
            })
        };
        EvictionTable { prefix_sums: cluster.host_indices().map(sums_on).collect() }
    }

    /// A lower bound on the units that must leave `host` to free this much. `None` if all of them
    /// together free less.
    pub(super) fn min_units(&self, host: HostIndex, freed: &Size) -> Option<u32> {
        let mut min_units = 0;
        for (prefix_sums, needed) in self.prefix_sums[host].iter().zip(freed.0) {
            let count = prefix_sums.partition_point(|sum| *sum < needed);
            if count == prefix_sums.len() {
                return None;
            }
            min_units = min_units.max(count as u32);
        }
        Some(min_units)
    }
}

/// A lower bound on the moves from a state that misses the goal, and its reason.
pub(super) fn lower_bound(state: &MoveState, failures: u32) -> (u32, Proof) {
    let forced = forced_moves(state);
    let total_forced: u32 = forced.iter().sum();
    let mut best = match total_forced {
        0 | 1 => (1, Proof::NotSafe),
        count => (count, Proof::Mending),
    };
    let cluster = state.cluster;
    let needs_restart_slots = cluster.after_failure == AfterFailure::RestartOnly && failures > 0;
    if !needs_restart_slots {
        return best;
    }
    // `kept` is a unit's claim on a host that survives the failure.
    let evictions = EvictionTable::new(state, |unit| cluster.kind_of(unit).kept.demand);
    let kinds = (0..cluster.kinds.len() as u32).map(KindIndex);
    let yields_bound = |kind: &KindIndex| {
        let kind = cluster.kind(*kind);
        kind.restarts && kind.restart.demand.fits(&kind.running.demand)
    };
    for kind in kinds.filter(yields_bound) {
        let costs = slot_costs(state, kind, &evictions, &forced);
        for (failure_unit, unit) in sample_units(state, kind) {
            let mut other_costs: Vec<u32> = costs
                .iter()
                .enumerate()
                .filter(|(other, _)| Some(*other) != failure_unit)
                .filter_map(|(_, cost)| *cost)
                .collect();
            if other_costs.len() < failures as usize {
                continue;
            }
            sort_by(&mut other_costs, Ord::cmp);
            let needed: u32 = total_forced + other_costs[..failures as usize].iter().sum::<u32>();
            if needed > best.0 {
                let places = failures;
                best = (needed, Proof::Room { unit, places });
            }
        }
    }
    best
}

/// One unit of this kind from each host that runs any, with the index of the host's failure unit.
fn sample_units(state: &MoveState, kind: KindIndex) -> Vec<(Option<usize>, UnitIndex)> {
    let cluster = state.cluster;
    let mut samples: Vec<(Option<usize>, UnitIndex)> = Vec::new();
    for host in cluster.hosts_in_service() {
        if let Some(unit) = state.mover_of_kind(host, kind) {
            let mut failure_units = cluster.failure_units.iter();
            let failure_unit = failure_units.position(|domain| domain.hosts.contains(&host));
            samples.push((failure_unit, unit));
        }
    }
    samples
}

/// For each failure unit, the moves beyond the `forced` ones that free a restart slot for this kind
/// on one of its hosts. `None` if no moves do.
fn slot_costs(
    state: &MoveState,
    kind: KindIndex,
    evictions: &EvictionTable,
    forced: &[u32],
) -> Vec<Option<u32>> {
    let cluster = state.cluster;
    let cost = |host: HostIndex| {
        let missing = restart_shortfall(state, kind, host)?;
        let min_units = evictions.min_units(host, &missing)?;
        Some(min_units.saturating_sub(forced[host]))
    };
    cluster
        .failure_units
        .iter()
        .map(|failure_unit| failure_unit.hosts.iter().filter_map(|host| cost(*host)).min())
        .collect()
}

/// The hosts of the sets of failure units in which restart slots for `unit` take the fewest moves,
/// the cheapest set first.
pub(super) fn cheapest_drain_sets(
    state: &MoveState,
    unit: UnitIndex,
    failures: u32,
) -> Vec<Vec<HostIndex>> {
    const MAX_SETS: usize = 3;
    let cluster = state.cluster;
    let evictions = EvictionTable::new(state, |unit| cluster.kind_of(unit).kept.demand);
    let no_forced_moves = vec![0; cluster.hosts.len()];
    let costs = slot_costs(state, cluster.unit(unit).kind, &evictions, &no_forced_moves);
    let home = state.host_of(unit);
    let candidates = cluster.failure_units.iter().zip(costs);
    let mut candidates: Vec<(u32, &FailureUnit)> = candidates
        .filter(|(failure_unit, _)| !failure_unit.hosts.contains(&home))
        .filter_map(|(failure_unit, cost)| Some((cost?, failure_unit)))
        .collect();
    sort_by_key(&mut candidates, |(cost, _)| *cost);
    let count = (failures as usize).max(1);
    let sets = candidates.windows(count).take(MAX_SETS);
    let hosts = |set: &[(u32, &FailureUnit)]| {
        let hosts = set.iter().flat_map(|(_, failure_unit)| &failure_unit.hosts);
        hosts.copied().collect()
    };
    sets.map(hosts).collect()
}

/// The capacity to free on `host` before a unit of this kind can restart there. `None` if the host
/// is not permitted.
pub(super) fn restart_shortfall(
    state: &MoveState,
    kind: KindIndex,
    host: HostIndex,
) -> Option<Size> {
    let claim = &state.cluster.kind(kind).restart;
    let free = state.placement.after.obeyed.on_host(host);
    let missing =
        |dimension: usize| claim.demand.0[dimension].saturating_sub(free.0[dimension]).max(0);
    state.cluster.is_allowed(claim, host).then(|| Size(std::array::from_fn(missing)))
}

/// The number of units that must leave each host because of an overload, a host restriction or an
/// anti-affinity conflict.
fn forced_moves(state: &MoveState) -> Vec<u32> {
    let cluster = state.cluster;
    let evictions = EvictionTable::new(state, |unit| cluster.kind_of(unit).running.demand);
    let forced_on = |host: HostIndex| {
        let units = state.units_on(host);
        let forbidden = units.iter().filter(|unit| state.is_forbidden(**unit));
        let excess = Size(Dimension::ALL.map(|dimension| state.excess(host, dimension)));
        let for_overload = evictions.min_units(host, &excess).unwrap_or(0);
        let for_conflicts = if state.has_conflicts() { surplus_members(state, host) } else { 0 };
        for_overload.max(forbidden.count() as u32).max(for_conflicts)
    };
    cluster.host_indices().map(forced_on).collect()
}

/// The largest number of members that any hard anti-affinity group has on `host`, minus the one
/// that may stay.
fn surplus_members(state: &MoveState, host: HostIndex) -> u32 {
    let units = state.units_on(host);
    let groups = 0..state.cluster.exclusion_groups.len() as u32;
    let groups = groups.filter(|group| state.cluster.is_hard(*group));
    let members = |group: u32| {
        let is_member = |unit: &&UnitIndex| {
            let claim = &state.cluster.kind_of(**unit).running;
            claim.exclusions.contains(&group)
        };
        units.iter().filter(is_member).count() as u32
    };
    groups.map(members).max().unwrap_or(0).saturating_sub(1)
}
