//! The new placement that a fix proposes.

use std::collections::BTreeMap;

use headroom_assess::scheduler::even_spread;
use headroom_model::base::sorting::set_of;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::super::moves::Moves;

/// A new placement, and the moves that lead to it.
#[derive(Debug, Clone)]
pub struct PlacementChange {
    /// The cluster that the moves refer to.
    pub cluster: Cluster,
    /// The moves in order, or `None` if the current host of some VM is unknown.
    pub moves: Option<Moves>,
    /// The new `current_hosts` list of each VM group.
    pub places: Vec<Vec<String>>,
}

/// Two changes are equal if they lead to the same placement, by whatever moves.
impl PartialEq for PlacementChange {
    fn eq(&self, other: &PlacementChange) -> bool {
        self.places == other.places
    }
}

impl PlacementChange {
    /// The places for the groups of another cluster, if that has the same VMs in the same order.
    pub(super) fn places_in(&self, other: &Cluster) -> Option<Vec<Vec<String>>> {
        let group_count = other.vms.last().map_or(0, |vm| vm.group + 1);
        if self.places.len() == group_count {
            return Some(self.places.clone());
        }
        (self.cluster.vms.len() == other.vms.len()).then_some(())?;
        let mut places = vec![Vec::new(); group_count];
        for (index, (own, vm)) in (0..).map(VmIndex).zip(self.cluster.vms.iter().zip(&other.vms)) {
            (self.cluster.vm_name(index) == other.vm_name(index)).then_some(())?;
            let hosts = self.places.get(own.group)?;
            places[vm.group].push(hosts.get(own.member as usize).or(hosts.first())?.clone());
        }
        Some(places)
    }

    /// The number of VMs that move. `None` if their current hosts are unknown.
    pub(super) fn moved_vms(&self) -> Option<usize> {
        let moves = self.moves.as_ref()?;
        let units = set_of(moves.steps.iter().chain(&moves.stuck).map(|step| step.unit));
        Some(units.into_iter().map(|unit| self.cluster.unit(unit).vms.len()).sum())
    }

    /// How many moves lead to the new placement from an even spread, if the plan has no current one.
    pub fn moves_from_even_spread(&self) -> Option<u64> {
        let cluster = &self.cluster;
        if cluster.units.iter().any(|unit| unit.current_host().is_some()) {
            return None;
        }
        let mut surplus = BTreeMap::new();
        for (unit, host) in cluster.units.iter().zip(even_spread(cluster)?.0) {
            let vm = &cluster.vms[*unit.vms.first()?];
            let hosts = self.places.get(vm.group)?;
            let new_host = hosts.get(vm.member as usize).or(hosts.first())?;
            *surplus.entry((unit.kind, cluster.host_name(host?))).or_insert(0_i64) += 1;
            *surplus.entry((unit.kind, new_host.clone())).or_insert(0) -= 1;
        }
        Some(surplus.into_values().map(|count| count.max(0) as u64).sum())
    }
}
