//! Lower bounds on the number of hosts, from the sums of demand.

use super::limit::{Resource, resource_of};
use crate::assess::checks::cpu::{MAX_VCPUS_PER_CORE, uses_default_ratio};
use crate::cluster::{Cluster, Dimension};
use crate::model::Plan;

/// Host counts below which the sums of demand cannot fit. All hosts of `cluster` are identical.
pub(super) fn by_demand(plan: &Plan, cluster: &Cluster) -> Vec<(Resource, u64)> {
    let capacity = cluster
        .hosts
        .first()
        .map(|host| host.capacity)
        .unwrap_or_default();
    let failures = u64::from(cluster.failures);
    let kinds = || cluster.unit_indices().map(|unit| cluster.kind_of(unit));
    let by_dimension = Dimension::ALL.map(|dimension| {
        let hosts = |demand: i64| (demand as u64).div_ceil(capacity[dimension].max(1) as u64);
        let running = hosts(kinds().map(|kind| kind.running.demand[dimension]).sum());
        let restarting = hosts(kinds().map(|kind| kind.least.demand[dimension]).sum());
        (resource_of(dimension), running.max(failures + restarting))
    });
    let vcpus: u64 = plan
        .vms
        .iter()
        .map(|vm| u64::from(vm.vcpus) * u64::from(vm.count))
        .sum();
    let cores = plan.hosts.first().map_or(1, |host| u64::from(host.cores));
    let by_ratio = failures + vcpus.div_ceil(cores * MAX_VCPUS_PER_CORE);
    let by_ratio = uses_default_ratio(plan).then_some((Resource::Cpu, by_ratio));
    let each = plan
        .hosts
        .first()
        .map_or(1, |host| host.clock.times(cores).mhz().max(1));
    let by_load = plan.cpu_load_of(vcpus).map(|load| {
        (
            Resource::Cpu,
            failures.saturating_add(load.mhz().div_ceil(each)),
        )
    });
    by_dimension
        .into_iter()
        .chain(by_ratio)
        .chain(by_load)
        .collect()
}
