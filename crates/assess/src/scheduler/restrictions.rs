//! Strict node rules that keep Proxmox VE from recovering a guest to a node without its disks.
//!
//! A rule permits the intersection of the hosts that have the disks of each running, protected
//! member of an affinity group.
//!
//! Invariant: a rule includes the current hosts of those members, so it moves none of them, and it
//! permits at least two hosts.

use std::collections::BTreeMap;

use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_solver::cluster::{Cluster, HostIndex, Placement, VmIndex};

use super::simulator::Simulator;

/// A rule that limits one VM, and with it its affinity group, to the hosts that have their disks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Restriction {
    /// The VM.
    pub vm: VmIndex,
    /// The host that it runs on.
    pub home: HostIndex,
    /// The permitted hosts, including `home`.
    pub hosts: Vec<HostIndex>,
}

/// The missing rules, in the order of the plan's VMs. Proxmox VE permits one node rule for each affinity
/// group, so a group that has one gets no other.
pub(crate) fn find(
    plan: &Plan,
    simulator: &Simulator,
    cluster: &Cluster,
    placement: &Placement,
) -> Vec<Restriction> {
    let is_unlimited = |vm: &VmGroup| vm.copies_on.is_empty() && vm.storage_hosts.is_empty();
    if plan.platform != PlatformId::Proxmox || plan.vms.iter().all(is_unlimited) {
        return Vec::new();
    }
    let mut first_members: BTreeMap<usize, VmIndex> = BTreeMap::new();
    let mut groups: BTreeMap<VmIndex, Vec<VmIndex>> = BTreeMap::new();
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        let group = simulator.guest(vm).affinity_group;
        let first = group.map_or(index, |group| *first_members.entry(group).or_insert(index));
        groups.entry(first).or_default().push(index);
    }
    let names: Vec<String> = cluster.host_indices().map(|host| cluster.host_name(host)).collect();
    let restriction = |members: Vec<VmIndex>| {
        let mut hosts: Vec<HostIndex> = cluster.host_indices().collect();
        let mut running = Vec::new();
        for index in members {
            let vm = &cluster.vms[index];
            let group = &plan.vms[vm.group];
            if !group.possible_owners.is_empty() || !group.preferred_owners.is_empty() {
                return None;
            }
            let home = vm.unit.and_then(|unit| placement.host_of(unit));
            let Some(home) = home.filter(|_| group.restarts() && !vm.is_stopped) else {
                continue;
            };
            running.push((index, home));
            for disk_hosts in [&group.copies_on, &group.storage_hosts]
                .into_iter()
                .filter(|disk_hosts| !disk_hosts.is_empty())
            {
                hosts.retain(|host| {
                    Some(*host) == vm.home.or(vm.leaves) || disk_hosts.contains(&names[*host])
                });
            }
        }
        let &(vm, home) = running.first()?;
        let moves_nothing = running.iter().all(|(_, home)| hosts.contains(home));
        (moves_nothing && (2..names.len()).contains(&hosts.len())).then_some(Restriction {
            vm,
            home,
            hosts,
        })
    };
    groups.into_values().filter_map(restriction).collect()
}
