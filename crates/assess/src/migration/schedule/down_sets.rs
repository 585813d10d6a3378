//! Finds the sets of hosts that are down simultaneously during a wave.
//!
//! Hosts are grouped into classes, and the sets are the Cartesian product of the counts in each
//! class.
//!
//! Invariant: the enumeration is never truncated. If there are too many sets, none is returned.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Cluster, HostIndex, Location};
use headroom_solver::survival::{Health, QuorumAndStorage};

use super::Wave;

/// The hosts of a wave that are down when quorum and storage are weakest. That is all of them,
/// unless a subset is worse.
pub fn weakest_moment(cluster: &Cluster, wave: &Wave) -> Vec<HostIndex> {
    let quorum_and_storage = QuorumAndStorage::from_cluster(cluster);
    let health_without = |down_hosts: &[HostIndex]| {
        let health = quorum_and_storage.survives_capped(down_hosts, wave.first_unproved());
        health.overall()
    };
    let mut down_sets = possible_down_sets(cluster, &wave.hosts).unwrap_or_default();
    sort_by_key(&mut down_sets, |down_hosts| Reverse(down_hosts.len()));
    let worst = down_sets.iter().map(|down_hosts| health_without(down_hosts)).max();
    let worst = worst.unwrap_or(Health::Kept);
    let weakest = down_sets.into_iter().find(|down_hosts| health_without(down_hosts) == worst);
    weakest.unwrap_or_else(|| wave.hosts.clone())
}

/// Representative subsets of a wave's hosts that can be down simultaneously while it is drained,
/// patched and refilled. Returns `None` if there are too many.
///
/// Hosts fall into classes: each fault domain, the hosts outside any domain, and the host of the
/// witness. Within a class, only the number of hosts that are down matters.
pub(super) fn possible_down_sets(
    cluster: &Cluster,
    hosts: &[HostIndex],
) -> Option<Vec<Vec<HostIndex>>> {
    const MAX_SETS: usize = 1_000;
    let voters = &cluster.voters;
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
    let ungrouped: Vec<HostIndex> =
        ungrouped.iter().flat_map(|unit| &unit.hosts).copied().collect();
    let classes = domains.iter().map(|unit| &unit.hosts[..]).chain([&ungrouped[..]]);
    let mut classes: Vec<Class> =
        classes.map(|class| Class::new(cluster, class, hosts, witness_host)).collect();
    // The hosts outside any domain are last, and fail singly.
    if let Some(ungrouped) = classes.last_mut() {
        ungrouped.shape = None;
    }
    classes.push(Class { shape: None, ..Class::new(cluster, witness_host, hosts, &[]) });
    classes.retain(|class| !class.members.is_empty());
    sort_by_key(&mut classes, |class| class.shape);

    // Each set comes with the number of its hosts in the latest class.
    let mut down_sets: Vec<(Vec<HostIndex>, usize)> = vec![(Vec::new(), 0)];
    let mut previous_shape = None;
    for Class { members, shape } in &classes {
        // Among equivalent domains, descending counts represent every order.
        let is_repeated = shape.is_some() && *shape == previous_shape;
        let mut extended = Vec::new();
        for (prefix, previous_count) in &down_sets {
            let max_count = if is_repeated { *previous_count } else { members.len() };
            extended.extend(
                (0..=max_count).map(|count| ([&prefix[..], &members[..count]].concat(), count)),
            );
        }
        if extended.len() > MAX_SETS {
            return None;
        }
        (down_sets, previous_shape) = (extended, *shape);
    }
    Some(down_sets.into_iter().map(|(hosts, _)| hosts).collect())
}

/// The hosts of a wave that are in one class.
struct Class {
    /// Those with the most votes come first, because they are the worst case for any count.
    members: Vec<HostIndex>,
    /// The numbers of all hosts and of members, if nothing else distinguishes the domain from others.
    shape: Option<(usize, usize)>,
}

impl Class {
    fn new(
        cluster: &Cluster,
        class: &[HostIndex],
        wave: &[HostIndex],
        excluded: &[HostIndex],
    ) -> Class {
        let voters = &cluster.voters;
        let mut members = wave.to_vec();
        members.retain(|host| class.contains(host) && !excluded.contains(host));
        sort_by_key(&mut members, |host| Reverse(voters.votes_of(*host)));
        let is_ordinary =
            |host: &HostIndex| cluster.host(*host).in_service && voters.votes_of(*host) == 1;
        let is_interchangeable = cluster.storage.is_empty()
            && class.iter().all(is_ordinary)
            && !matches!(voters.place, Location::In(unit) | Location::On(unit, _) if voters.units[unit].hosts == class);
        Class { shape: is_interchangeable.then_some((class.len(), members.len())), members }
    }
}
