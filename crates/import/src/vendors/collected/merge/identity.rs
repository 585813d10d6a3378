//! Finds the collected hosts and VMs that a table row describes.

use std::collections::BTreeMap;

use super::{Collected, Merged};
use crate::clusters::cluster::ClusterName;
use crate::inventory::{VmRecord, short_name};
use crate::model::VmGroup;

/// The index of a cluster, and that of a host or VM in it.
pub(super) type Position = (usize, usize);

pub(super) struct Index<'a> {
    clusters: &'a [Merged],
    hosts: BTreeMap<String, Vec<Position>>,
    vm_names: BTreeMap<String, Vec<Position>>,
    vm_ids: BTreeMap<String, Vec<Position>>,
}

impl<'a> Index<'a> {
    pub(super) fn new(clusters: &'a [Merged]) -> Index<'a> {
        let mut index = Index {
            clusters,
            hosts: BTreeMap::new(),
            vm_names: BTreeMap::new(),
            vm_ids: BTreeMap::new(),
        };
        for (cluster, merged) in clusters.iter().enumerate() {
            for (at, host) in merged.cluster.plan.hosts.iter().enumerate() {
                index
                    .hosts
                    .entry(short_name(&host.name))
                    .or_default()
                    .push((cluster, at));
            }
            for (at, vm) in merged.cluster.plan.vms.iter().enumerate() {
                index
                    .vm_names
                    .entry(vm.name.to_lowercase())
                    .or_default()
                    .push((cluster, at));
                if let Some(id) = vm.id(0) {
                    index
                        .vm_ids
                        .entry(id.to_lowercase())
                        .or_default()
                        .push((cluster, at));
                }
            }
        }
        index
    }

    /// The hosts with this name. The domain is ignored if one of the names has none.
    pub(super) fn hosts(&self, name: &str, cluster: &ClusterName) -> Vec<Position> {
        let mut found = self.within(self.hosts.get(&short_name(name)), cluster);
        found.retain(|&(cluster, at)| {
            is_same_host(&self.clusters[cluster].cluster.plan.hosts[at].name, name)
        });
        found
    }

    /// The VMs with the row's name, or else with its id. Each cluster has at most one match.
    pub(super) fn vms(&self, row: &VmRecord) -> Vec<Position> {
        let with_id = row
            .vm
            .id(0)
            .and_then(|id| self.vm_ids.get(&id.to_lowercase()));
        let with_id = self.within(with_id, &row.cluster);
        let mut found = self.within(self.vm_names.get(&row.vm.name.to_lowercase()), &row.cluster);
        if found.is_empty() {
            found.clone_from(&with_id);
        }
        let host = row.vm.current_host(0).unwrap_or_default();
        let hosts = self.hosts(host, &row.cluster);
        if !hosts.is_empty() {
            found.retain(|vm| hosts.iter().any(|host| host.0 == vm.0));
        }
        // Several VMs of a cluster can have one name. The closest match comes first.
        found.sort_by_key(|position| {
            let vm = self.vm(*position);
            (
                position.0,
                !with_id.contains(position),
                vm.name != row.vm.name,
                !vm.current_hosts.iter().any(|own| is_same_host(own, host)),
                vm.memory != row.vm.memory,
            )
        });
        found.dedup_by_key(|position| position.0);
        found
    }

    fn vm(&self, (cluster, at): Position) -> &VmGroup {
        &self.clusters[cluster].cluster.plan.vms[at]
    }

    fn within(&self, positions: Option<&Vec<Position>>, name: &ClusterName) -> Vec<Position> {
        let all = positions.into_iter().flatten().copied();
        all.filter(|position| may_refer_to(name, &self.clusters[position.0].cluster))
            .collect()
    }
}

pub(super) fn is_same_host(one: &str, other: &str) -> bool {
    let (one, other) = (one.trim().to_lowercase(), other.trim().to_lowercase());
    one == other || short_name(&one) == other || one == short_name(&other)
}

/// Whether nothing in a row's cluster columns contradicts the cluster.
fn may_refer_to(row: &ClusterName, cluster: &Collected) -> bool {
    let (row, own) = (row.folded(), cluster.name.folded());
    let agree = |one: &str, other: &str| one.is_empty() || other.is_empty() || one == other;
    (cluster.has_default_name() || agree(&row.name, &own.name))
        && agree(&row.datacenter, &own.datacenter)
        && agree(&short_name(&row.source), &short_name(&own.source))
}
