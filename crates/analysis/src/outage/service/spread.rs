//! Greedy moves that spread a service's nodes so that it survives the failure of any one location.
//!
//! A location (host, fault domain or site) is *crowded* if it runs more nodes than the service can
//! lose. Nodes leave it one at a time, for the host with the fewest nodes among those with
//! capacity.
//!
//! Invariant: a move never crowds its destination for the service being spread. The caller must
//! assess the resulting placement.

use std::cmp::Reverse;

use headroom_assess::assess::{Assessment, Basis};
use headroom_model::model::Plan;
use headroom_solver::cluster::{Dimension, FailureUnit, HostIndex, Placement, UnitIndex};
use headroom_solver::survival::PlacementState;

use super::nodes::PlacedService;

/// The placement after spreading all services. `None` if no location is crowded, the plan has no
/// current placement, or a node that must move has no eligible host.
pub fn spread_nodes(plan: &Plan, assessment: &Assessment) -> Option<Placement> {
    if assessment.basis != Basis::Given {
        return None;
    }
    let mut assessment = assessment.clone();
    let mut is_moved = false;
    for service in &plan.services {
        loop {
            let placed = PlacedService::new(plan, &assessment, service);
            let Some(crowded) = placed.single_point_of_failure() else {
                break;
            };
            let (unit, host) = placed.find_move(&crowded)?;
            assessment.placement.0[unit] = Some(host);
            is_moved = true;
        }
    }
    is_moved.then_some(assessment.placement)
}

impl PlacedService<'_> {
    /// Finds a unit in the crowded location, and a destination host that does not become crowded.
    fn find_move(&self, crowded: &FailureUnit) -> Option<(UnitIndex, HostIndex)> {
        let (cluster, spare) = (&self.assessment.cluster, self.spare()?);
        let state = PlacementState::new(cluster, &self.assessment.placement);
        let capacity = &state.before.obeyed;
        let nodes = self.nodes.iter();
        let mut candidates = nodes.filter(|node| crowded.hosts.contains(&node.host));
        candidates.find_map(|node| {
            let unit = cluster.vms[node.vm].unit?;
            let nodes = self.nodes.iter();
            let unit_nodes = nodes.filter(|other| cluster.vms[other.vm].unit == Some(unit));
            let unit_nodes = unit_nodes.count() as u32;
            let claim = &cluster.kind_of(unit).running;
            let is_eligible = |host: &HostIndex| {
                let mut failure_units = cluster.failure_units.iter();
                let is_crowded = |hosts: &[HostIndex]| self.nodes_on(hosts) + unit_nodes > spare;
                !crowded.hosts.contains(host)
                    && capacity.accepts(claim, *host)
                    && !is_crowded(&[*host])
                    && !failure_units
                        .any(|unit| unit.hosts.contains(host) && is_crowded(&unit.hosts))
            };
            let hosts = cluster.hosts_in_service().filter(is_eligible);
            let free_memory = |host: HostIndex| capacity.on_host(host)[Dimension::Memory];
            let best = hosts
                .min_by_key(|host| (self.nodes_on(&[*host]), Reverse(free_memory(*host)), *host));
            Some((unit, best?))
        })
    }
}
