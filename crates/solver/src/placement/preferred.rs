//! Moves VMs to their preferred hosts, by restricted packing and then local search.
//!
//! A preference only chooses among valid placements. The first attempt restricts every unit to its
//! preferred hosts, except for restarts. If that fails, an existing placement is improved. A unit
//! moves to a better host, or swaps with a unit that is no worse off.
//!
//! Invariant: each step satisfies capacities and rules. The result either still meets the
//! spare-host theorem or passes the failure test.

use headroom_model::settings::Effort;

use crate::cluster::{Claim, Cluster, FreeCapacity, HostIndex, Placement, Planned, UnitIndex};
use crate::placement::{Planner, SoftRules, all_batches};
use crate::survival::{self, PlacementState, Verdict};

/// Searches for a placement in which every unit with preferred hosts is on one of them. Returns
/// `None` if none is found or no unit has a preference.
pub(super) fn plan(cluster: &Cluster, failures: u32, effort: Effort) -> Option<Planned> {
    let restricted = cluster.with_preferences()?;
    let planner = Planner::new(&restricted, failures, effort);
    let batches = all_batches(&restricted);
    // A preference never overrides anti-affinity, not even a soft rule.
    let arrangement = planner
        .spread(&batches)
        .or_else(|| planner.find_with_rules(&batches, SoftRules::Enforce))?;
    Some(arrangement.into_planned(&restricted))
}

/// Moves units to preferred hosts, as far as the placement still survives.
pub(super) fn improve(
    cluster: &Cluster,
    planned: Planned,
    failures: u32,
    effort: Effort,
) -> Planned {
    if cluster.units.iter().all(|unit| unit.preferred.is_empty()) {
        return planned;
    }
    let mut moves = PreferenceSearch::new(cluster, &planned).find_moves();
    while !moves.is_empty() {
        let mut improved = planned.clone();
        for (unit, host) in &moves {
            improved.placement.0[*unit] = Some(*host);
        }
        if planned.by_theorem || survives(cluster, &improved.placement, failures, effort) {
            return improved;
        }
        // Retry with half of the moves. An even count keeps both moves of a swap together.
        let half = moves.len() / 4 * 2;
        moves.truncate(half);
    }
    planned
}

fn survives(cluster: &Cluster, placement: &Placement, failures: u32, effort: Effort) -> bool {
    let state = PlacementState::new(cluster, placement);
    survival::survives(&state, failures, effort) == Verdict::Survives
}

/// Maximum number of swap partners examined in the whole search.
const MAX_PARTNERS: u64 = 200_000;

/// The placement as the local search changes it.
struct PreferenceSearch<'a> {
    cluster: &'a Cluster,
    free: FreeCapacity<'a>,
    host_of: Vec<Option<HostIndex>>,
    units_on_host: Vec<Vec<UnitIndex>>,
    by_theorem: bool,
    partners_left: u64,
}

impl<'a> PreferenceSearch<'a> {
    fn new(cluster: &'a Cluster, planned: &Planned) -> PreferenceSearch<'a> {
        let free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
        let mut search = PreferenceSearch {
            cluster,
            // Spares stay empty.
            free: if planned.by_theorem { free.without(&planned.spares) } else { free },
            host_of: planned.placement.0.clone(),
            units_on_host: vec![Vec::new(); cluster.hosts.len()],
            by_theorem: planned.by_theorem,
            partners_left: MAX_PARTNERS,
        };
        for unit in cluster.unit_indices() {
            if let Some(host) = planned.placement.host_of(unit) {
                search.free.put(search.claim(unit), host, 1);
                search.units_on_host[host].push(unit);
            }
        }
        search
    }

    /// Returns improving moves as `(unit, new host)`, in consecutive pairs. A swap lists both
    /// units, and a simple move is listed twice.
    fn find_moves(&mut self) -> Vec<(UnitIndex, HostIndex)> {
        let mut moves = Vec::new();
        for unit in self.cluster.unit_indices() {
            let Some(from) = self.host_of[unit].filter(|_| self.may_move(unit)) else {
                continue;
            };
            let preferred = &self.cluster.unit(unit).preferred;
            let better_hosts = &preferred[..self.rank(unit, from).min(preferred.len())];
            let pair = better_hosts.iter().find_map(|to| self.move_or_swap(unit, from, *to));
            moves.extend(pair.into_iter().flatten());
        }
        moves
    }

    /// The position of `host` among the unit's preferences. 0 is best, and `usize::MAX` means not
    /// preferred.
    fn rank(&self, unit: UnitIndex, host: HostIndex) -> usize {
        let preferred = &self.cluster.unit(unit).preferred;
        let position = preferred.iter().position(|candidate| *candidate == host);
        position.unwrap_or(usize::MAX)
    }

    /// The unit's claim. The spare-host theorem requires the larger of running and restart demand.
    fn claim(&self, unit: UnitIndex) -> &'a Claim {
        let kind = self.cluster.kind_of(unit);
        if self.by_theorem { &kind.most } else { &kind.running }
    }

    /// Whether a unit may move for a preference. It must not be pinned or in a soft anti-affinity
    /// group, because this search tracks only hard groups.
    fn may_move(&self, unit: UnitIndex) -> bool {
        let mut groups = self.claim(unit).exclusions.iter();
        let has_no_soft_rule = groups.all(|group| self.cluster.is_hard(*group));
        let kind = self.cluster.unit(unit).kind;
        has_no_soft_rule && self.cluster.bound_to(kind).is_none()
    }

    /// Moves `unit` to `to`, swapping it with a unit there if necessary. Returns the pair of moves,
    /// or `None` if neither is possible.
    fn move_or_swap(
        &mut self,
        unit: UnitIndex,
        from: HostIndex,
        to: HostIndex,
    ) -> Option<[(UnitIndex, HostIndex); 2]> {
        self.free.take_back(self.claim(unit), from, 1);
        if self.free.accepts(self.claim(unit), to) {
            self.free.put(self.claim(unit), to, 1);
            self.record_move(unit, from, to);
            return Some([(unit, to); 2]);
        }
        let partners = self.units_on_host[to].clone();
        for partner in partners {
            if self.partners_left == 0 {
                break;
            }
            self.partners_left -= 1;
            if self.rank(partner, from) > self.rank(partner, to) || !self.may_move(partner) {
                continue;
            }
            let (claim, partner_claim) = (self.claim(unit), self.claim(partner));
            self.free.take_back(partner_claim, to, 1);
            let fits = self.free.accepts(claim, to) && self.free.accepts(partner_claim, from);
            if fits {
                self.free.put(claim, to, 1);
                self.free.put(partner_claim, from, 1);
                self.record_move(unit, from, to);
                self.record_move(partner, to, from);
                return Some([(unit, to), (partner, from)]);
            }
            self.free.put(partner_claim, to, 1);
        }
        self.free.put(self.claim(unit), from, 1);
        None
    }

    fn record_move(&mut self, unit: UnitIndex, from: HostIndex, to: HostIndex) {
        self.host_of[unit] = Some(to);
        self.units_on_host[from].retain(|other| *other != unit);
        self.units_on_host[to].push(unit);
    }
}
