//! Finds the VMs that are too large to restart wherever the others run, and words their rule.
//!
//! A VM always finds a host if it needs at most the average free memory after the failures. Larger ones get a high
//! restart priority and a placement instead of more hosts, as the fixes of an assessment give them.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::words::vm_names;
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_model::base::sorting::set_of;
use headroom_model::base::words::{counted, vms};
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, Dimension};

use super::limit::demand;
use super::rooms;

/// The positions of the groups with large VMs. Empty if those are not the minority, or if the memory does not suffice.
pub(super) fn groups(plan: &Plan, cluster: &Cluster) -> Vec<usize> {
    let hosts = cluster.hosts_in_service().count() as u64;
    let survivors = rooms::survivors(plan, hosts);
    let capacities = cluster.hosts_in_service().map(|host| cluster.host(host).capacity);
    let capacity: u64 = capacities.map(|size| size[Dimension::Memory].unsigned_abs()).sum();
    let used = demand(cluster, Dimension::Memory).checked_div(survivors);
    let Some(free) = used.and_then(|used| (capacity / hosts).checked_sub(used)) else {
        return Vec::new();
    };
    let restarting = || cluster.vms.iter().filter(|vm| vm.restarts && vm.unit.is_some());
    let large = || restarting().filter(|vm| vm.to_restart[Dimension::Memory].unsigned_abs() > free);
    if 2 * large().count() >= restarting().count() {
        return Vec::new();
    }
    Vec::from_iter(set_of(large().map(|vm| vm.group)))
}

/// What a cluster that passes with a placement for its large VMs needs.
pub(super) fn note(plan: &Plan, assessment: &Assessment) -> String {
    let Some(PlacementFreedom::Rule(rule)) = assessment.placement_freedom(plan) else {
        return "The largest VMs restart only with the placement and the restart priorities of \
                this result. Save it to see them."
            .to_owned();
    };
    format!(
        "Give {} a high restart priority, run at most {} of that size on a host, and keep {} free \
         on {} without one.",
        vm_names(&assessment.cluster, &rule.vms),
        vms(rule.max_per_host.into()),
        rule.free,
        counted(rule.hosts.into(), "host", "hosts")
    )
}
