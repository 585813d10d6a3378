//! Converts between host indices and the 1-based host numbers in URLs.

use headroom_solver::cluster::{Cluster, HostIndex};

/// Converts 1-based host numbers to indices, skipping hosts that are not in service.
pub(super) fn hosts_from_numbers(cluster: &Cluster, numbers: &[u32]) -> Vec<HostIndex> {
    let hosts = cluster.hosts_in_service();
    hosts.filter(|host| numbers.contains(&(host.0 + 1))).collect()
}

/// Converts host indices to the sorted, 1-based numbers that URLs use.
pub(super) fn host_numbers(hosts: &[HostIndex]) -> Vec<u32> {
    let mut numbers: Vec<u32> = hosts.iter().map(|host| host.0 + 1).collect();
    headroom_model::base::sorting::sort_by_key(&mut numbers, |number| *number);
    numbers
}
