//! The hosts that each resource needs by itself.

use super::demand::by_demand;
use super::limit::Resource;
use super::search::Found;
use crate::assess::assess_loss;
use crate::assess::checks::CheckState;
use crate::model::{CheckKind, VmGroup};
use crate::settings::Effort;

/// The hosts that one resource needs, including those that may fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Minimum {
    /// The resource.
    pub resource: Resource,
    /// The hosts, summed over all clusters.
    pub hosts: u64,
}

/// The fewest hosts that keep quorum and the storage on the hosts, where the cluster has them. They do not
/// depend on the VMs, so a single VM stands in for all.
fn by_redundancy(found: &Found) -> Vec<(Resource, u64)> {
    let mut plan = found.plan.clone();
    let memory = plan.vms.iter().map(|vm| vm.memory.assigned()).min();
    plan.vms = vec![VmGroup::new("vm", memory.unwrap_or_default(), 1)];
    plan.rules.clear();
    let has_quorum = found.answers.summary().state(CheckKind::Quorum) != CheckState::NotApplicable;
    let quorum = has_quorum.then_some((CheckKind::Quorum, Resource::Quorum));
    let is_on_hosts = plan.storage_kind().is_on_hosts();
    let storage = is_on_hosts.then_some((CheckKind::Storage, Resource::Storage));
    let (failures, total) = (found.answers.cluster.failures, plan.host_count() as u32);
    let mut passes = |check: CheckKind, hosts: u32| {
        plan.hosts.iter_mut().for_each(|group| group.count = hosts);
        let answers = assess_loss(&plan, failures, Effort::INTERACTIVE).answers;
        answers.is_some_and(|answers| answers.summary().concerns().all(|one| one.kind != check))
    };
    let fewest = |(check, resource): (CheckKind, Resource)| {
        let hosts = (failures + 1..total).find(|hosts| passes(check, *hosts));
        (resource, u64::from(hosts.unwrap_or(total)))
    };
    quorum.into_iter().chain(storage).map(fewest).collect()
}

/// The minimums of a design. Memory and CPU are always listed, quorum and storage where they apply, and any
/// other resource only if it sets the size of a cluster.
pub(super) fn minimums(clusters: &[Found]) -> Vec<Minimum> {
    let bounds_of = |found: &Found| {
        let mut bounds = by_demand(&found.plan, &found.answers.cluster);
        bounds.extend(by_redundancy(found));
        // The search may need more hosts than the sums, because a VM cannot be divided.
        bounds.push((found.limit.resource, found.plan.host_count()));
        bounds
    };
    let bounds: Vec<Vec<(Resource, u64)>> = clusters.iter().map(bounds_of).collect();
    let is_listed = |resource: &Resource| {
        let sets_size = |found: &Found| found.limit.resource == *resource;
        *resource != Resource::PlatformLimit || clusters.iter().any(sets_size)
    };
    let minimum = |resource: Resource| {
        let of_cluster = |bounds: &Vec<(Resource, u64)>| {
            let own = bounds.iter().filter(|(one, _)| *one == resource);
            own.map(|(_, hosts)| *hosts).max()
        };
        let hosts: u64 = bounds.iter().filter_map(of_cluster).sum();
        (hosts > 0).then_some(Minimum { resource, hosts })
    };
    let listed = Resource::ALL.into_iter().filter(is_listed);
    listed.filter_map(minimum).collect()
}
