//! The cluster without the hosts of a wave. One copy of it is reused for all waves.

use std::cell::Cell;
use std::rc::Rc;

use headroom_solver::cluster::{Cluster, HostIndex, Kind, KindIndex, Placement, Size, UnitIndex};

/// A reusable copy of one cluster.
#[derive(Default)]
pub(super) struct RemainingCluster(Cell<Option<Rc<Cluster>>>);

impl RemainingCluster {
    /// Returns the cluster without these hosts, and the units that no other host may run. Those
    /// units get a placeholder kind with zero demand.
    pub(super) fn without(
        &self,
        full_cluster: &Cluster,
        placement: &Placement,
        hosts: &[HostIndex],
    ) -> (Rc<Cluster>, Vec<UnitIndex>) {
        let mut copy = self.0.take().unwrap_or_else(|| Rc::new(full_cluster.clone()));
        let remaining = Rc::make_mut(&mut copy);
        restore(remaining, full_cluster);
        remaining.apart.clear();
        for host in hosts {
            let host = &mut remaining.hosts[*host];
            (host.in_service, host.capacity) = (false, Size::ZERO);
        }
        for unit in &mut remaining.failure_units {
            unit.hosts.retain(|host| !hosts.contains(host));
        }
        remaining.failure_units.retain(|unit| !unit.hosts.is_empty());
        let is_stuck = |unit: &UnitIndex| {
            let is_allowed = |host| remaining.is_allowed(&remaining.kind_of(*unit).running, host);
            placement.host_of(*unit).is_some_and(|home| hosts.contains(&home))
                && !remaining.hosts_in_service().any(is_allowed)
        };
        let down: Vec<UnitIndex> = remaining.unit_indices().filter(is_stuck).collect();
        for unit in &down {
            remaining.kinds.resize_with(full_cluster.kinds.len() + 1, Kind::default);
            remaining.units[*unit].kind = KindIndex(full_cluster.kinds.len() as u32);
        }
        self.0.set(Some(copy.clone()));
        (copy, down)
    }
}

/// Undoes the changes for the previous wave.
fn restore(copy: &mut Cluster, full_cluster: &Cluster) {
    copy.hosts.clone_from(&full_cluster.hosts);
    copy.failure_units.clone_from(&full_cluster.failure_units);
    if copy.kinds.len() > full_cluster.kinds.len() {
        copy.kinds.truncate(full_cluster.kinds.len());
        for (unit, original) in copy.units.iter_mut().zip(&full_cluster.units) {
            unit.kind = original.kind;
        }
    }
}
