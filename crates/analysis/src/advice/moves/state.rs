//! The state of the move search: the host of each unit, and the moves that are possible next.
//!
//! Invariant: each move updates the free capacity and the counts of violations, so they always
//! describe the current placement, which may be invalid.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, KindIndex, UnitIndex};
use headroom_solver::packing::Assignment;
use headroom_solver::survival::PlacementState;

/// A placement that changes one move at a time, with incrementally updated counts of its
/// violations.
#[derive(Clone)]
pub(super) struct MoveState<'a> {
    pub(super) cluster: &'a Cluster,
    /// The original host of each unit.
    homes: Vec<HostIndex>,
    /// The host on which each unit runs now.
    unit_hosts: Vec<HostIndex>,
    /// The units on each host.
    on_host: Vec<Vec<UnitIndex>>,
    /// For each host, the number of its units that came from another host.
    arrivals: Vec<u32>,
    /// The number of members of each anti-affinity group in each host, fault domain or site that
    /// the group separates. See `member_index` for the layout.
    member_counts: Vec<u32>,
    /// The number of hard anti-affinity conflicts. Each member after the first in one location
    /// counts once.
    conflicts: u32,
    /// The number of units on hosts that are not permitted for them.
    forbidden: u32,
    /// The placement, prepared for testing failures.
    pub(super) placement: PlacementState<'a>,
    /// The cost of moving each unit, based on its migration time in microseconds.
    costs: &'a [u64],
}

impl<'a> MoveState<'a> {
    /// Starts with each unit on its original host. `homes` and `costs` have an entry for each unit.
    pub(super) fn new(
        cluster: &'a Cluster,
        homes: &[HostIndex],
        costs: &'a [u64],
    ) -> MoveState<'a> {
        let mut state = MoveState {
            cluster,
            homes: homes.to_vec(),
            unit_hosts: homes.to_vec(),
            on_host: vec![Vec::new(); cluster.hosts.len()],
            arrivals: vec![0; cluster.hosts.len()],
            member_counts: vec![0; cluster.hosts.len() * cluster.exclusion_groups.len()],
            conflicts: 0,
            forbidden: 0,
            placement: PlacementState::from_assignments(cluster, []),
            costs,
        };
        for (unit, home) in cluster.unit_indices().zip(homes) {
            state.on_host[*home].push(unit);
            state.join_groups(unit, *home);
            state.forbidden += u32::from(!state.may_run(unit, *home));
        }
        state.placement = state.build_placement();
        state
    }

    fn build_placement(&self) -> PlacementState<'a> {
        let cluster = self.cluster;
        let batches = |units: &Vec<UnitIndex>| {
            let kinds = units.iter().map(|unit| cluster.unit(*unit).kind);
            headroom_solver::packing::into_batches(kinds.collect())
        };
        let assignments = self.on_host.iter().zip(0..).flat_map(|(units, host)| {
            batches(units).into_iter().map(move |batch| Assignment {
                kind: batch.kind,
                host: HostIndex(host),
                count: batch.count,
            })
        });
        PlacementState::from_assignments(cluster, assignments.collect::<Vec<Assignment>>())
    }

    /// The index into `member_counts`, which has a row per host and a column per group. A fault
    /// domain or site uses the row of its first host.
    fn member_index(&self, host: HostIndex, group: u32) -> usize {
        let domain = self.cluster.group_location(group, host);
        domain.position() * self.cluster.exclusion_groups.len() + group as usize
    }

    fn join_groups(&mut self, unit: UnitIndex, host: HostIndex) {
        for group in &self.cluster.kind_of(unit).running.exclusions {
            let index = self.member_index(host, *group);
            self.conflicts +=
                u32::from(self.member_counts[index] > 0 && self.cluster.is_hard(*group));
            self.member_counts[index] += 1;
        }
    }

    fn leave_groups(&mut self, unit: UnitIndex, host: HostIndex) {
        for group in &self.cluster.kind_of(unit).running.exclusions {
            let index = self.member_index(host, *group);
            self.member_counts[index] -= 1;
            self.conflicts -=
                u32::from(self.member_counts[index] > 0 && self.cluster.is_hard(*group));
        }
    }

    /// The current host of a unit.
    pub(super) fn host_of(&self, unit: UnitIndex) -> HostIndex {
        self.unit_hosts[unit]
    }

    /// The original host of a unit.
    pub(super) fn home_of(&self, unit: UnitIndex) -> HostIndex {
        self.homes[unit]
    }

    /// The cost of moving a unit.
    pub(super) fn cost(&self, unit: UnitIndex) -> u64 {
        self.costs[unit]
    }

    /// The units on a host.
    pub(super) fn units_on(&self, host: HostIndex) -> &[UnitIndex] {
        &self.on_host[host]
    }

    /// The units that are not on their original host.
    pub(super) fn moved(&self) -> Vec<UnitIndex> {
        let units = self.cluster.unit_indices();
        units.filter(|unit| self.host_of(*unit) != self.home_of(*unit)).collect()
    }

    /// Whether the unit's possible owners and the host's state permit it to run there.
    fn may_run(&self, unit: UnitIndex, host: HostIndex) -> bool {
        self.cluster.is_allowed(&self.cluster.kind_of(unit).running, host)
    }

    /// Whether a unit's current host is not permitted for it.
    pub(super) fn is_forbidden(&self, unit: UnitIndex) -> bool {
        !self.may_run(unit, self.host_of(unit))
    }

    /// Whether moving the unit to `host` would break a hard or soft anti-affinity rule.
    pub(super) fn would_break_anti_affinity(&self, unit: UnitIndex, host: HostIndex) -> bool {
        self.would_conflict(&self.cluster.kind_of(unit).running.exclusions, unit, host)
    }

    fn hard_groups(&self, unit: UnitIndex) -> &'a [u32] {
        let cluster = self.cluster;
        cluster.hard_exclusions(&cluster.kind_of(unit).running)
    }

    /// Whether another member of one of these groups is on `host`, or in its fault domain or site
    /// if the group separates those.
    fn would_conflict(&self, groups: &[u32], unit: UnitIndex, host: HostIndex) -> bool {
        groups.iter().any(|group| {
            let (from, target_index) = (self.host_of(unit), self.member_index(host, *group));
            // The unit does not conflict with itself when it moves within a domain.
            self.member_counts[target_index]
                > u32::from(self.member_index(from, *group) == target_index)
        })
    }

    /// Whether the unit currently violates a hard anti-affinity rule.
    pub(super) fn is_in_conflict(&self, unit: UnitIndex) -> bool {
        let groups = self.hard_groups(unit);
        let host = self.host_of(unit);
        groups.iter().any(|group| self.member_counts[self.member_index(host, *group)] > 1)
    }

    /// Whether any hard anti-affinity group is broken.
    pub(super) fn has_conflicts(&self) -> bool {
        self.conflicts > 0
    }

    /// Whether a unit can migrate to another host now. The host must be permitted and have
    /// capacity, and no hard anti-affinity rule may be violated.
    pub(super) fn can_move(&self, unit: UnitIndex, to: HostIndex) -> bool {
        let demand = &self.cluster.kind_of(unit).running.demand;
        self.host_of(unit) != to
            && self.may_run(unit, to)
            && demand.fits(self.placement.before.obeyed.on_host(to))
            && !self.would_conflict(self.hard_groups(unit), unit, to)
    }

    /// Moves a unit without checking that the move is allowed.
    pub(super) fn move_unit(&mut self, unit: UnitIndex, to: HostIndex) {
        let from = self.host_of(unit);
        let home = self.home_of(unit);
        self.forbidden -= u32::from(!self.may_run(unit, from));
        self.forbidden += u32::from(!self.may_run(unit, to));
        self.leave_groups(unit, from);
        let mut groups = self.cluster.kind_of(unit).running.exclusions.iter();
        let was_alone =
            groups.all(|group| self.member_counts[self.member_index(from, *group)] == 0);
        self.join_groups(unit, to);
        self.arrivals[from] -= u32::from(from != home);
        self.arrivals[to] += u32::from(to != home);
        self.on_host[from].retain(|other| *other != unit);
        self.on_host[to].push(unit);
        self.unit_hosts[unit] = to;
        let kind = self.cluster.unit(unit).kind;
        // Update incrementally only if no other member of the unit's groups stays behind.
        if was_alone {
            self.placement.move_unit(kind, from, to);
        } else {
            self.placement = self.build_placement();
        }
    }

    /// The host's overload in one dimension, or 0. The memory that must stay free when a VM starts
    /// counts as usable until a unit arrives.
    pub(super) fn excess(&self, host: HostIndex, dimension: Dimension) -> i64 {
        let entry = self.cluster.host(host);
        let kept_free = match dimension {
            Dimension::Memory if self.arrivals[host] == 0 => entry.kept_free_at_start,
            _ => 0,
        };
        let free = self.placement.before.obeyed.on_host(host)[dimension];
        (-free.saturating_add(kept_free)).max(0)
    }

    /// Whether a host is overloaded.
    pub(super) fn is_overfull(&self, host: HostIndex) -> bool {
        Dimension::ALL.into_iter().any(|dimension| self.excess(host, dimension) > 0)
    }

    /// Whether no host is overloaded, and no unit violates a host restriction or a hard
    /// anti-affinity rule.
    pub(super) fn is_legal(&self) -> bool {
        self.forbidden == 0
            && self.conflicts == 0
            && !self.cluster.hosts_in_service().any(|host| self.is_overfull(host))
    }

    /// For each kind on a host, the unit to move first. A unit that has already moved is preferred,
    /// because it adds no move, and then the cheapest.
    pub(super) fn movers(&self, host: HostIndex) -> Vec<UnitIndex> {
        let key = |unit: UnitIndex| {
            let kind = self.cluster.unit(unit).kind;
            (kind, self.home_of(unit) == host, self.cost(unit), unit)
        };
        let mut units = self.units_on(host).to_vec();
        sort_by_key(&mut units, |unit| key(*unit));
        units.dedup_by_key(|unit| self.cluster.unit(*unit).kind);
        units
    }

    /// The unit of this kind that should leave the host first, if there is one.
    pub(super) fn mover_of_kind(&self, host: HostIndex, kind: KindIndex) -> Option<UnitIndex> {
        let of_kind = self.units_on(host).iter().copied();
        of_kind
            .filter(|unit| self.cluster.unit(*unit).kind == kind)
            .min_by_key(|unit| (self.home_of(*unit) == host, self.cost(*unit), *unit))
    }
}
