//! The placements that a search may choose from, and its preferences among those that pass.

use std::borrow::Cow;
use std::collections::BTreeSet;

use headroom_solver::cluster::{
    Claim, Cluster, Dimension, FreeCapacity, HostIndex, Placement, Unit, UnitIndex,
};

use crate::scheduler::even_spread::{free_capacity, used_share};
use crate::scheduler::order::{hosts_by_name, largest_first};

/// A unit and its new host.
pub(super) type Move = (UnitIndex, HostIndex);

/// The placement after some moves.
pub(super) fn after(placement: &Placement, moves: &[Move]) -> Placement {
    let mut changed = placement.clone();
    for (unit, host) in moves {
        changed.0[*unit] = Some(*host);
    }
    changed
}

/// The drawbacks that a search accepts only if nothing else passes, the worst first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Drawbacks {
    /// These lower the status to Tight.
    pub(super) broken_soft_rules: usize,
    pub(super) empty_hosts: usize,
    /// Units outside their preferred hosts, and anti-affinity members that share a fault domain or site.
    pub(super) unmet_preferences: usize,
}

/// The order of passing placements. The lowest is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub(super) drawbacks: Drawbacks,
    pub(super) moves: usize,
    /// The moves that restart a VM.
    restarts: usize,
    /// The sum of each host's used memory times its used share, which is lowest for equal shares.
    imbalance: i128,
}

impl Rank {
    pub(super) fn has_drawbacks(&self) -> bool {
        self.drawbacks != Drawbacks::default()
    }
}

/// The units and hosts of one search.
pub(super) struct Space<'a> {
    pub(super) cluster: &'a Cluster,
    /// The cluster in which running VMs are limited to compatible CPUs.
    pub(super) compatible: Cow<'a, Cluster>,
    /// The current placement. A unit that has no host in service takes no move to place.
    pub(super) origin: Placement,
    /// The units whose hosts the search chooses, the largest first.
    pub(super) units: Vec<UnitIndex>,
    /// The hosts in service, by name.
    pub(super) hosts: Vec<HostIndex>,
    /// The drawbacks that the cluster has anyway.
    pub(super) accepted: Drawbacks,
}

impl<'a> Space<'a> {
    pub(super) fn new(cluster: &'a Cluster, may_move: &dyn Fn(UnitIndex) -> bool) -> Space<'a> {
        let current = Placement(cluster.units.iter().map(Unit::current_host).collect());
        let is_chosen = |unit: &UnitIndex| cluster.unit(*unit).home.is_none() || may_move(*unit);
        let units: Vec<UnitIndex> = cluster.unit_indices().filter(is_chosen).collect();
        Space {
            cluster,
            compatible: cluster.restricted_to_compatible_cpus(&current),
            origin: Placement::given(cluster),
            units: largest_first(cluster, &units),
            hosts: hosts_by_name(cluster),
            accepted: Drawbacks::default(),
        }
    }

    pub(super) fn claim(&self, unit: UnitIndex) -> &Claim {
        &self.compatible.kind_of(unit).running
    }

    pub(super) fn memory(&self, unit: UnitIndex) -> i64 {
        self.claim(unit).demand[Dimension::Memory]
    }

    pub(super) fn free(&self, placement: &Placement, keeps_soft_rules: bool) -> FreeCapacity<'_> {
        free_capacity(&self.compatible, placement, keeps_soft_rules)
    }

    /// Whether giving a unit another host adds no move.
    pub(super) fn has_left_home(&self, placement: &Placement, unit: UnitIndex) -> bool {
        self.origin.host_of(unit) != placement.host_of(unit)
    }

    /// The search's units on each host, the largest first.
    pub(super) fn units_by_host(&self, placement: &Placement) -> Vec<Vec<UnitIndex>> {
        let mut by_host = vec![Vec::new(); self.cluster.hosts.len()];
        for &unit in &self.units {
            if let Some(host) = placement.host_of(unit) {
                by_host[host].push(unit);
            }
        }
        by_host
    }

    /// The moves that would return each moved unit to its current host.
    pub(super) fn returns(&self, placement: &Placement) -> Vec<Move> {
        let moved = self.units.iter().filter(|unit| self.has_left_home(placement, **unit));
        moved.filter_map(|unit| Some((*unit, self.origin.host_of(*unit)?))).collect()
    }

    pub(super) fn rank(&self, placement: &Placement) -> Rank {
        let (all, returns) = (self.drawbacks(placement), self.returns(placement));
        let free = self.free(placement, false);
        let weighted_load = |host: &HostIndex| {
            let used = self.cluster.host(*host).capacity[Dimension::Memory]
                - free.on_host(*host)[Dimension::Memory];
            i128::from(used) * i128::from(used_share(&free, *host))
        };
        let moved_vms = returns.iter().flat_map(|(unit, _)| &self.cluster.unit(*unit).vms);
        Rank {
            drawbacks: Drawbacks {
                empty_hosts: all.empty_hosts.saturating_sub(self.accepted.empty_hosts),
                broken_soft_rules: all
                    .broken_soft_rules
                    .saturating_sub(self.accepted.broken_soft_rules),
                unmet_preferences: all
                    .unmet_preferences
                    .saturating_sub(self.accepted.unmet_preferences),
            },
            moves: returns.len(),
            restarts: moved_vms
                .map(|vm| &self.cluster.vms[*vm])
                .filter(|vm| !vm.moves_running && !vm.is_stopped)
                .count(),
            imbalance: self.hosts.iter().map(weighted_load).sum(),
        }
    }

    /// All drawbacks of a placement, including the accepted ones.
    pub(super) fn drawbacks(&self, placement: &Placement) -> Drawbacks {
        let cluster = self.cluster;
        let mut found = Drawbacks::default();
        let mut is_used = vec![false; cluster.hosts.len()];
        let [mut locations, mut domains, mut sites] = [const { BTreeSet::new() }; 3];
        for unit in cluster.unit_indices() {
            let Some(host) = placement.host_of(unit) else {
                continue;
            };
            is_used[host] = true;
            let preferred = &cluster.unit(unit).preferred;
            if let Some(first) = preferred.first() {
                found.unmet_preferences +=
                    usize::from(*first != host) + usize::from(!preferred.contains(&host));
            }
            for &group in &self.claim(unit).exclusions {
                let is_alone = locations.insert((group, cluster.group_location(group, host)));
                found.broken_soft_rules += usize::from(!is_alone && !cluster.is_hard(group));
                found.unmet_preferences +=
                    usize::from(!domains.insert((group, cluster.host(host).fault_domain)));
                found.unmet_preferences +=
                    usize::from(!sites.insert((group, cluster.host(host).site)));
            }
        }
        found.empty_hosts = self.hosts.iter().filter(|host| !is_used[**host]).count();
        found.broken_soft_rules += cluster
            .soft_affinity
            .iter()
            .filter(|rule| !rule.is_satisfied(cluster, placement))
            .count();
        found
    }
}
