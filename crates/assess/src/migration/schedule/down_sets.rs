//! Finds the sets of hosts that are down simultaneously during a wave.
//!
//! Hosts are grouped into classes, and the sets are the Cartesian product of the counts in each
//! class.
//!
//! Invariant: the enumeration is never truncated. If there are too many sets, none is returned.

use std::cmp::Reverse;

use super::Wave;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, HostIndex, Location, Voters};
use crate::survival::{Health, QuorumAndStorage};

/// The hosts of a wave that are down when quorum and storage are weakest. That is all of them,
/// unless a subset is worse.
pub fn weakest_moment(cluster: &Cluster, wave: &Wave) -> Vec<HostIndex> {
    let quorum_and_storage = QuorumAndStorage::from_cluster(cluster);
    let health_without = |down_hosts: &[HostIndex]| {
        let health = quorum_and_storage.survives_capped(down_hosts, wave.first_unproved());
        health.overall()
    };
    let mut down_sets = possible_down_sets(&cluster.voters, &wave.hosts).unwrap_or_default();
    sort_by_key(&mut down_sets, |down_hosts| Reverse(down_hosts.len()));
    let worst = down_sets
        .iter()
        .map(|down_hosts| health_without(down_hosts))
        .max();
    let worst = worst.unwrap_or(Health::Kept);
    let weakest = down_sets
        .into_iter()
        .find(|down_hosts| health_without(down_hosts) == worst);
    weakest.unwrap_or_else(|| wave.hosts.clone())
}

/// Representative subsets of a wave's hosts that can be down simultaneously while it is drained,
/// patched and refilled. Returns `None` if there are too many.
///
/// Hosts fall into classes: each fault domain, the hosts outside any domain, and the host of the
/// witness. Within a class, only the number of hosts that are down matters.
pub(super) fn possible_down_sets(
    voters: &Voters,
    hosts: &[HostIndex],
) -> Option<Vec<Vec<HostIndex>>> {
    const MAX_SETS: usize = 1_000;
    let units = &voters.units;
    let hosts_fail_singly = units.iter().all(|unit| unit.hosts.len() == 1);
    // If hosts fail singly and no failure affects the witness, the whole wave is the worst case.
    if hosts_fail_singly && matches!(voters.place, Location::Elsewhere | Location::Down) {
        return Some(vec![hosts.to_vec()]);
    }
    let witness_host: &[HostIndex] = match &voters.place {
        Location::On(_, host) => std::slice::from_ref(host),
        _ => &[],
    };
    // Build the Cartesian product of the possible counts in each class.
    let (domains, ungrouped): (Vec<_>, Vec<_>) = units.iter().partition(|unit| unit.name.is_some());
    let ungrouped: Vec<HostIndex> = ungrouped
        .iter()
        .flat_map(|unit| &unit.hosts)
        .copied()
        .collect();
    let classes = domains
        .iter()
        .map(|unit| &unit.hosts[..])
        .chain([&ungrouped[..]]);
    let mut down_sets: Vec<Vec<HostIndex>> = vec![Vec::new()];
    for (class, excluded) in classes
        .map(|class| (class, witness_host))
        .chain([(witness_host, &[][..])])
    {
        let is_member = |host: &&HostIndex| class.contains(host) && !excluded.contains(host);
        let mut members: Vec<HostIndex> = hosts.iter().filter(is_member).copied().collect();
        // For any count, the hosts with the most votes are the worst case.
        crate::base::sorting::sort_by_key(&mut members, |host| {
            std::cmp::Reverse(voters.votes_of(*host))
        });
        let extensions = |prefix: &Vec<HostIndex>| {
            let counts = 0..=members.len();
            let sets = counts.map(|count| [&prefix[..], &members[..count]].concat());
            sets.collect::<Vec<_>>()
        };
        down_sets = down_sets.iter().flat_map(extensions).collect();
        if down_sets.len() > MAX_SETS {
            return None;
        }
    }
    Some(down_sets)
}
