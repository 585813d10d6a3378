//! Recognizes hosts that were over capacity before a change, and are no worse after it.

use headroom_solver::cluster::{Cluster, FreeCapacity};

/// Whether every VM has a host, some host is over capacity, and none is further over than before.
pub(super) fn is_unchanged(before: &Cluster, after: &Cluster) -> bool {
    let (Some(old), Some(new)) = (free_capacity(before), free_capacity(after)) else {
        return false;
    };
    let shortages = after.hosts_in_service().flat_map(|host| {
        let free = *new.on_host(host);
        after.dimensions.iter().map(move |dimension| (host, *dimension, free[*dimension]))
    });
    let mut shortages = shortages.filter(|(.., free)| *free < 0).peekable();
    shortages.peek().is_some()
        && shortages.all(|(host, dimension, free)| {
            let name = after.host_name(host);
            let same = before.hosts_in_service().find(|host| before.host_name(*host) == name);
            same.is_some_and(|host| old.on_host(host)[dimension] <= free)
        })
}

/// `None` unless every VM runs on a host in service.
fn free_capacity(cluster: &Cluster) -> Option<FreeCapacity<'_>> {
    let mut free = FreeCapacity::empty(cluster, false);
    for unit in cluster.unit_indices() {
        free.put(&cluster.kind_of(unit).running, cluster.unit(unit).home?, 1);
    }
    Some(free)
}
