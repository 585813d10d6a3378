//! The cluster without the hosts of a wave. One copy of it is reused for all waves.

use std::cell::Cell;
use std::rc::Rc;

use crate::cluster::{Cluster, HostIndex, Kind, KindIndex, Placement, Size, UnitIndex};

/// Keeps the copy of one cluster.
#[derive(Default)]
pub(super) struct Remaining(Cell<Option<Rc<Cluster>>>);

impl Remaining {
    /// The cluster without these hosts, and the units that no other host may run. Those units need nothing in it.
    pub(super) fn without(
        &self,
        whole: &Cluster,
        placement: &Placement,
        hosts: &[HostIndex],
    ) -> (Rc<Cluster>, Vec<UnitIndex>) {
        let mut copy = self.0.take().unwrap_or_else(|| Rc::new(whole.clone()));
        let rest = Rc::make_mut(&mut copy);
        restore(rest, whole);
        rest.apart.clear();
        for host in hosts {
            let host = &mut rest.hosts[*host];
            (host.in_service, host.capacity) = (false, Size::ZERO);
        }
        for unit in &mut rest.failure_units {
            unit.hosts.retain(|host| !hosts.contains(host));
        }
        rest.failure_units.retain(|unit| !unit.hosts.is_empty());
        let is_stuck = |unit: &UnitIndex| {
            let is_allowed = |host| rest.is_allowed(&rest.kind_of(*unit).running, host);
            placement
                .host_of(*unit)
                .is_some_and(|home| hosts.contains(&home))
                && !rest.hosts_in_service().any(is_allowed)
        };
        let down: Vec<UnitIndex> = rest.unit_indices().filter(is_stuck).collect();
        for unit in &down {
            rest.kinds.resize_with(whole.kinds.len() + 1, Kind::default);
            rest.units[*unit].kind = KindIndex(whole.kinds.len() as u32);
        }
        self.0.set(Some(copy.clone()));
        (copy, down)
    }
}

/// Undoes the changes for the previous wave.
fn restore(copy: &mut Cluster, whole: &Cluster) {
    copy.hosts.clone_from(&whole.hosts);
    copy.failure_units.clone_from(&whole.failure_units);
    if copy.kinds.len() > whole.kinds.len() {
        copy.kinds.truncate(whole.kinds.len());
        for (unit, original) in copy.units.iter_mut().zip(&whole.units) {
            unit.kind = original.kind;
        }
    }
}
