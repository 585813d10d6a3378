//! Chooses the order in which hosts are powered off, greedily.
//!
//! Invariant: the order contains only hosts in service, and none that runs a host-bound VM.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::sorting::{inserted, sort_by};
use headroom_model::model::{HostGroup, HostState, Plan, Power, member_name};
use headroom_solver::cluster::{Cluster, HostIndex};

use super::constraints::Constraints;

/// A host that may be powered off. Candidates are powered off in ascending order of these fields.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    /// The fewest permitted hosts of any restricted VM that may run here. Hosts that such VMs
    /// depend on are powered off last.
    flexibility: Reverse<usize>,
    /// Its memory, in KiB.
    memory: u64,
    /// The memory of its VMs, in KiB.
    vm_memory: u64,
    /// The index of its host group, and its index within that group.
    host_id: Reverse<(usize, u32)>,
}

/// The remaining candidates in one site and fault domain.
#[derive(Default)]
struct Location {
    /// Their total memory, in KiB.
    memory: u64,
    hosts: Vec<Candidate>,
}

/// The hosts in service without a running host-bound VM, as `(group, member)` indices in power-off
/// order. Each is the best [`Candidate`] of the location with the most remaining memory, which
/// keeps sites balanced.
pub(super) fn shutdown_order(plan: &Plan) -> Vec<(usize, u32)> {
    let mut memory_by_host: BTreeMap<&str, u64> = BTreeMap::new();
    let mut must_stay_on: BTreeSet<&str> = BTreeSet::new();
    for vm in &plan.vms {
        for member in 0..vm.count {
            if let Some(host) = vm.current_host(member) {
                if vm.is_bound() && vm.power == Power::Running {
                    must_stay_on.insert(host);
                }
                let memory = memory_by_host.entry(host).or_default();
                *memory = memory.saturating_add(vm.memory.assigned().kib());
            }
        }
    }
    let flexibility = flexibility_by_host(plan);
    let mut locations: BTreeMap<(&Option<String>, &Option<String>), Location> = BTreeMap::new();
    let groups = plan.hosts.iter().enumerate();
    for (index, group) in groups.filter(|(_, group)| group.state == HostState::InService) {
        let location = locations.entry((&group.site, &group.fault_domain)).or_default();
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            if must_stay_on.contains(name.as_str()) {
                continue;
            }
            let vm_memory = memory_by_host.get(name.as_str()).copied().unwrap_or_default();
            let memory = group.memory.kib();
            location.memory = location.memory.saturating_add(memory);
            location.hosts.push(Candidate {
                flexibility: Reverse(flexibility.get(&name).copied().unwrap_or(usize::MAX)),
                memory,
                vm_memory,
                host_id: Reverse((index, member)),
            });
        }
    }
    for location in locations.values_mut() {
        // Sort in descending order, so that `pop` returns the best candidate.
        sort_by(&mut location.hosts, |first, second| second.cmp(first));
    }
    let mut order = Vec::new();
    let pop_from_largest = |locations: &mut BTreeMap<_, Location>| {
        let nonempty = locations.values_mut().filter(|location| !location.hosts.is_empty());
        let location = nonempty.max_by_key(|location| location.memory)?;
        let host = location.hosts.pop()?;
        location.memory = location.memory.saturating_sub(host.memory);
        Some(host.host_id.0)
    };
    while let Some(host) = pop_from_largest(&mut locations) {
        order.push(host);
    }
    order
}

/// Maps each host that a restricted VM may use to the fewest permitted hosts of any such VM.
/// Possible owners, disk replicas and GPU partitions restrict VMs.
fn flexibility_by_host(plan: &Plan) -> BTreeMap<String, usize> {
    let members = |group: &HostGroup| {
        let (name, count) = (group.name.clone(), group.count);
        (0..count).map(move |member| member_name(&name, count, member))
    };
    let in_service = plan.hosts.iter();
    let in_service = in_service.filter(|group| group.state == HostState::InService);
    let with_gpu = in_service.filter(|group| group.gpu_parts.is_some_and(|parts| parts > 0));
    let with_gpu: Vec<String> = with_gpu.flat_map(members).collect();
    let mut fewest: BTreeMap<String, usize> = BTreeMap::new();
    for vm in plan.vms.iter().filter(|vm| vm.power == Power::Running) {
        let with_copy: BTreeSet<String> = match vm.copies_on.as_slice() {
            [] => BTreeSet::new(),
            copies => vm.current_hosts.iter().chain(copies).cloned().collect(),
        };
        let with_copy: Vec<String> = with_copy.into_iter().collect();
        let with_gpu: &[String] = if vm.gpu_parts > 0 { &with_gpu } else { &[] };
        for hosts in [&*vm.usable_hosts(), &with_copy, with_gpu] {
            for host in hosts {
                let min_hosts = fewest.entry(host.clone()).or_insert(usize::MAX);
                *min_hosts = hosts.len().min(*min_hosts);
            }
        }
    }
    fewest
}

/// The hosts of `order`, with a host moved to the end if a constraint needs it once the earlier
/// ones are off.
pub(super) fn defer_needed_hosts(
    cluster: &Cluster,
    order: &[(usize, u32)],
    constraints: &Constraints,
) -> Vec<HostIndex> {
    let hosts = cluster.hosts.iter().map(|host| (host.group, host.member));
    let indices: BTreeMap<(usize, u32), HostIndex> = inserted(hosts.zip(cluster.host_indices()));
    let (mut off, mut needed) = (Vec::new(), Vec::new());
    for host in order.iter().filter_map(|host_id| indices.get(host_id)) {
        off.push(*host);
        if constraints.shortage(&off).is_some() {
            needed.extend(off.pop());
        }
    }
    off.extend(needed);
    off
}
