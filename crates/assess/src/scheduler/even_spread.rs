//! The placement that is assumed for a plan without a current one.
//!
//! The method is worst-fit decreasing. VMs are taken from the largest to the smallest, and each
//! goes to the host with the lowest share of its memory in use. Rules and preferred hosts take
//! precedence.
//!
//! Invariant: a result respects capacity and hard rules, but is not checked against failures.

use std::collections::BTreeSet;

use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Placement, UnitIndex};

/// Spreads all VMs evenly by memory, ignoring soft rules if necessary. Returns `None` if a VM does
/// not fit.
pub fn even_spread(cluster: &Cluster) -> Option<Placement> {
    spread(cluster, true)
        .or_else(|| (!cluster.exclusion_is_hard).then(|| spread(cluster, false))?)
}

fn spread(cluster: &Cluster, keeps_soft_rules: bool) -> Option<Placement> {
    let mut units: Vec<UnitIndex> = cluster.unit_indices().collect();
    sort_by_key(&mut units, |unit| {
        let claim = &cluster.kind_of(*unit).running;
        let is_unconstrained = claim.allowed.is_none() && cluster.unit(*unit).preferred.is_empty();
        (is_unconstrained, -claim.demand[Dimension::Memory])
    });
    let mut free = FreeCapacity::empty(cluster, keeps_soft_rules);
    // Hosts sort by their used share in fixed point, then by descending capacity.
    let load = |free: &FreeCapacity, host: HostIndex| {
        let capacity = cluster.host(host).capacity[Dimension::Memory].max(1);
        let used = capacity - free.on_host(host)[Dimension::Memory];
        (
            (i128::from(used) << 32) / i128::from(capacity),
            -capacity,
            host,
        )
    };
    let mut by_load: BTreeSet<_> = free.open_hosts().map(|host| load(&free, host)).collect();
    let mut placement = Placement(vec![None; cluster.units.len()]);
    for unit in units {
        let claim = &cluster.kind_of(unit).running;
        let preferred = cluster.unit(unit).preferred.iter().copied();
        let preferred = preferred.filter(|host| cluster.host(*host).in_service);
        let mut hosts = preferred.chain(by_load.iter().map(|(.., host)| *host));
        let host = hosts.find(|host| free.accepts(claim, *host))?;
        by_load.remove(&load(&free, host));
        free.put(claim, host, 1);
        by_load.insert(load(&free, host));
        placement.0[unit] = Some(host);
    }
    Some(placement)
}
