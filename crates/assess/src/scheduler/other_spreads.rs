//! Tests spreads that are even only by memory, against a scheduler that counts VMs.
//!
//! A host with a few large VMs has the lowest count, so it receives most restarts. The spreads here
//! gather the largest VMs on one host, on two, and on as few as possible.
//!
//! Invariant: no gathering host exceeds its even share by more than the smallest VM.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Scheduler;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};

use super::even_spread::{complete_evenly, free_capacity};
use super::order::{hosts_by_name, largest_first};
use super::{RestartState, Simulator};

impl Simulator {
    /// The mode that weighs memory, if some even spread recovers only with that.
    pub fn mode_for_other_spreads(&self, cluster: &Cluster) -> Option<Scheduler> {
        let mode = match self.effective.scheduler {
            Scheduler::ProxmoxBasic => Scheduler::ProxmoxStatic,
            Scheduler::PacemakerDefault => Scheduler::PacemakerBalanced,
            _ => return None,
        };
        let mut hosts = hosts_by_name(cluster);
        sort_by_key(&mut hosts, |host| cluster.host(*host).capacity[Dimension::Memory]);
        let mut counts = vec![1, 2, hosts.len().checked_sub(1)?];
        counts.retain(|count| (1..hosts.len()).contains(count));
        counts.dedup();
        let passes = |simulator: &Simulator, placement: &Placement| {
            simulator.check(cluster, placement).state == RestartState::Pass
        };
        let mut spreads = counts.into_iter().filter_map(|count| gathered(cluster, &hosts[..count]));
        spreads
            .any(|spread| !passes(self, &spread) && passes(&self.with_scheduler(mode), &spread))
            .then_some(mode)
    }
}

/// Fills these hosts in turn with the largest VMs, and spreads the others evenly.
fn gathered(cluster: &Cluster, hosts: &[HostIndex]) -> Option<Placement> {
    let units = largest_first(cluster, &Vec::from_iter(cluster.unit_indices()));
    let memory = |unit: &UnitIndex| cluster.kind_of(*unit).running.demand[Dimension::Memory];
    let capacity = |host: HostIndex| i128::from(cluster.host(host).capacity[Dimension::Memory]);
    let (largest, smallest) = (memory(units.first()?), memory(units.last()?));
    if largest == smallest {
        return None;
    }
    let demand = i128::from(units.iter().map(memory).sum::<i64>());
    let total = cluster.hosts_in_service().map(capacity).sum::<i128>().max(1);
    let mut placement = Placement(vec![None; cluster.units.len()]);
    let mut free = free_capacity(cluster, &placement, true);
    for &host in hosts {
        let mut left = (demand * capacity(host) / total) as i64;
        for unit in &units {
            let claim = &cluster.kind_of(*unit).running;
            let is_open = left > 0 && placement.host_of(*unit).is_none();
            if is_open && memory(unit) <= left + smallest && free.accepts(claim, host) {
                free.put(claim, host, 1);
                (placement.0[*unit], left) = (Some(host), left - memory(unit));
            }
        }
    }
    complete_evenly(cluster, &placement)
}
