//! Greedy distributions of VMs, including the even spread that is assumed for VMs without a host.
//!
//! VMs are taken from the largest to the smallest, and each goes to the best host by a [`Fill`].
//! Rules and preferred hosts take precedence.
//!
//! Invariant: a result respects capacity and hard rules, but is not checked against failures. It
//! does not depend on the order of the plan's rows.

use std::collections::BTreeSet;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{
    Cluster, Dimension, FreeCapacity, HostIndex, Kind, Placement, UnitIndex,
};
use serde::{Deserialize, Serialize};

use super::order::{hosts_by_name, largest_first};

/// The host that a distribution prefers.
#[derive(Clone, Copy)]
pub(super) enum Fill {
    /// The lowest share of memory in use.
    Even,
    /// The same, but ties go to the smaller host, which leaves the large hosts for restarting the largest VMs.
    EvenFromSmallest,
    /// The most free memory, which suits schedulers that compare memory.
    MostFree,
    /// The fewest VMs, which suits schedulers that count guests.
    FewestVms,
    /// The smallest hosts, evenly.
    SmallestHosts,
    /// The least free memory, which keeps the free memory in large pieces.
    LeastFree,
}

impl Fill {
    /// A sort key that is lowest for the best host.
    fn key(self, free: &FreeCapacity, host: HostIndex, vm_count: i64) -> (i64, i64) {
        let capacity = free.cluster().host(host).capacity[Dimension::Memory];
        let left = free.on_host(host)[Dimension::Memory];
        match self {
            Fill::Even => (used_share(free, host), -capacity),
            Fill::EvenFromSmallest => (used_share(free, host), capacity),
            Fill::MostFree => (-left, 0),
            Fill::FewestVms => (vm_count, -left),
            Fill::SmallestHosts => (capacity, -left),
            Fill::LeastFree => (left, 0),
        }
    }
}

/// A share of 100% in fixed point.
pub(super) const FULL: i64 = 1 << 32;

/// The share of a host's memory that is in use.
pub(super) fn used_share(free: &FreeCapacity, host: HostIndex) -> i64 {
    let capacity = free.cluster().host(host).capacity[Dimension::Memory].max(1);
    let used = capacity - free.on_host(host)[Dimension::Memory];
    (i128::from(used) * i128::from(FULL) / i128::from(capacity)).min(i128::from(FULL) << 16) as i64
}

/// The capacity that a placement leaves, under all rules or only the hard ones.
pub(super) fn free_capacity<'a>(
    cluster: &'a Cluster,
    placement: &Placement,
    keeps_soft_rules: bool,
) -> FreeCapacity<'a> {
    let mut free = FreeCapacity::empty(cluster, keeps_soft_rules || cluster.exclusion_is_hard);
    for unit in cluster.unit_indices() {
        if let Some(host) = placement.host_of(unit) {
            free.put(&cluster.kind_of(unit).running, host, 1);
        }
    }
    free
}

/// Spreads all VMs evenly by memory, ignoring soft rules if necessary. Returns `None` if a VM does
/// not fit.
pub fn even_spread(cluster: &Cluster) -> Option<Placement> {
    complete_evenly(cluster, &Placement(vec![None; cluster.units.len()]))
}

/// The shortest description that only the [`even_spread`] of a cluster fits, apart from the order of equal hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Spread {
    /// Equal VMs on equal hosts.
    Even,
    /// Equal hosts have the same number of VMs of each size. Only those of the smallest may differ by one.
    EachSize,
    /// Each VM goes to the least full host, from the largest to the smallest.
    LargestFirst,
}

impl Spread {
    /// The spread as the condition of a figure.
    pub fn clause(self) -> &'static str {
        match self {
            Spread::Even => "the VMs are spread evenly",
            Spread::EachSize => "each size of VM is spread evenly",
            Spread::LargestFirst => "the VMs are spread evenly, starting with the largest",
        }
    }

    pub(crate) fn new(cluster: &Cluster) -> Spread {
        let hosts =
            Vec::from_iter(cluster.hosts_in_service().map(|host| cluster.host(host).capacity));
        let mut sizes = Vec::new();
        for unit in cluster.unit_indices() {
            let Kind { running, restarts, .. } = cluster.kind_of(unit);
            let has_rule = running.allowed.is_some()
                || !running.exclusions.is_empty()
                || !cluster.unit(unit).preferred.is_empty();
            if has_rule {
                return Spread::LargestFirst;
            }
            sizes.push((running.demand, *restarts));
        }
        sort_by_key(&mut sizes, |size| *size);
        let counts = Vec::from_iter(sizes.chunk_by(PartialEq::eq).map(<[_]>::len));
        match counts.as_slice() {
            _ if hosts.is_empty() || hosts.iter().any(|host| *host != hosts[0]) => {
                Spread::LargestFirst
            }
            [] | [_] => Spread::Even,
            [_, larger @ ..] if larger.iter().all(|count| count % hosts.len() == 0) => {
                Spread::EachSize
            }
            _ => Spread::LargestFirst,
        }
    }
}

/// Like [`even_spread`], but the VMs that have a host in `given` keep it.
pub(crate) fn complete_evenly(cluster: &Cluster, given: &Placement) -> Option<Placement> {
    let unplaced: Vec<UnitIndex> =
        cluster.unit_indices().filter(|unit| given.host_of(*unit).is_none()).collect();
    let placement = distribute(cluster, given, &largest_first(cluster, &unplaced), Fill::Even);
    (!placement.0.contains(&None)).then_some(placement)
}

/// Adds these units to a placement in their order, unless they have a host. Those that do not fit get none.
pub(super) fn distribute(
    cluster: &Cluster,
    given: &Placement,
    units: &[UnitIndex],
    fill: Fill,
) -> Placement {
    let mut units = units.to_vec();
    units.retain(|unit| given.host_of(*unit).is_none());
    sort_by_key(&mut units, |unit| {
        cluster.kind_of(*unit).running.allowed.is_none() && cluster.unit(*unit).preferred.is_empty()
    });
    let placement = place(free_capacity(cluster, given, true), given, &units, fill);
    if cluster.exclusion_is_hard || !placement.0.contains(&None) {
        return placement;
    }
    place(free_capacity(cluster, given, false), given, &units, fill)
}

fn place(mut free: FreeCapacity, given: &Placement, units: &[UnitIndex], fill: Fill) -> Placement {
    let cluster = free.cluster();
    let mut counts = vec![0; cluster.hosts.len()];
    for host in given.0.iter().flatten() {
        counts[*host] += 1;
    }
    let (mut name_ranks, mut queue) = (vec![0; cluster.hosts.len()], BTreeSet::new());
    for (rank, host) in hosts_by_name(cluster).into_iter().enumerate() {
        name_ranks[host] = rank;
        queue.insert((fill.key(&free, host, counts[host]), rank, host));
    }
    let mut placement = given.clone();
    for &unit in units {
        let claim = &cluster.kind_of(unit).running;
        let preferred = cluster.unit(unit).preferred.iter().copied();
        let mut hosts = preferred.chain(queue.iter().map(|(.., host)| *host));
        let Some(host) = hosts.find(|host| free.accepts(claim, *host)) else {
            continue;
        };
        queue.remove(&(fill.key(&free, host, counts[host]), name_ranks[host], host));
        free.put(claim, host, 1);
        counts[host] += 1;
        queue.insert((fill.key(&free, host, counts[host]), name_ranks[host], host));
        placement.0[unit] = Some(host);
    }
    placement
}
