//! Finds the collected hosts and VMs that a table row describes.

use headroom_model::base::Lookup;
use headroom_model::model::VmGroup;

use super::{CollectedCluster, MergedCluster};
use crate::cluster::ClusterName;
use crate::inventory::{VmRecord, short_name};

/// The index of a cluster, and that of a host or VM in it.
pub(super) type Position = (usize, usize);

pub(super) struct CollectedIndex<'a> {
    clusters: &'a [MergedCluster],
    hosts: Lookup<String, Vec<Position>>,
    vm_names: Lookup<String, Vec<Position>>,
    vm_ids: Lookup<String, Vec<Position>>,
}

impl<'a> CollectedIndex<'a> {
    pub(super) fn new(clusters: &'a [MergedCluster]) -> CollectedIndex<'a> {
        let mut index = CollectedIndex {
            clusters,
            hosts: Lookup::default(),
            vm_names: Lookup::default(),
            vm_ids: Lookup::default(),
        };
        for (cluster, merged) in clusters.iter().enumerate() {
            for (member, host) in merged.cluster.plan.hosts.iter().enumerate() {
                index.hosts.entry(short_name(&host.name)).or_default().push((cluster, member));
            }
            for (member, vm) in merged.cluster.plan.vms.iter().enumerate() {
                index.vm_names.entry(vm.name.to_lowercase()).or_default().push((cluster, member));
                if let Some(id) = vm.id(0) {
                    index.vm_ids.entry(id.to_lowercase()).or_default().push((cluster, member));
                }
            }
        }
        index
    }

    /// The hosts with this name. The domain is ignored if one of the names has none.
    pub(super) fn hosts(&self, name: &str, cluster: &ClusterName) -> Vec<Position> {
        let mut matches = self.filter_by_cluster(self.hosts.get(&short_name(name)), cluster);
        matches.retain(|&(cluster, member)| {
            is_same_host(&self.clusters[cluster].cluster.plan.hosts[member].name, name)
        });
        matches
    }

    /// The VMs with the row's name, or else with its id. Each cluster has at most one match.
    pub(super) fn vms(&self, row: &VmRecord) -> Vec<Position> {
        let with_id = row.vm.id(0).and_then(|id| self.vm_ids.get(&id.to_lowercase()));
        let with_id = self.filter_by_cluster(with_id, &row.cluster);
        let mut matches =
            self.filter_by_cluster(self.vm_names.get(&row.vm.name.to_lowercase()), &row.cluster);
        if matches.is_empty() {
            matches.clone_from(&with_id);
        }
        let host = row.vm.current_host(0).unwrap_or_default();
        let hosts = self.hosts(host, &row.cluster);
        if !hosts.is_empty() {
            matches.retain(|vm| hosts.iter().any(|host| host.0 == vm.0));
        }
        // Several VMs of a cluster can have one name. The closest match comes first.
        matches.sort_by_key(|position| {
            let vm = self.vm(*position);
            (
                position.0,
                !with_id.contains(position),
                vm.name != row.vm.name,
                !vm.current_hosts.iter().any(|current| is_same_host(current, host)),
                vm.memory != row.vm.memory,
            )
        });
        matches.dedup_by_key(|position| position.0);
        matches
    }

    fn vm(&self, (cluster, member): Position) -> &VmGroup {
        &self.clusters[cluster].cluster.plan.vms[member]
    }

    fn filter_by_cluster(
        &self,
        positions: Option<&Vec<Position>>,
        name: &ClusterName,
    ) -> Vec<Position> {
        let candidates = positions.into_iter().flatten().copied();
        candidates
            .filter(|position| may_refer_to(name, &self.clusters[position.0].cluster))
            .collect()
    }
}

pub(super) fn is_same_host(left: &str, right: &str) -> bool {
    let (left, right) = (left.trim().to_lowercase(), right.trim().to_lowercase());
    left == right || short_name(&left) == right || left == short_name(&right)
}

/// Whether nothing in a row's cluster columns contradicts the cluster.
fn may_refer_to(row: &ClusterName, cluster: &CollectedCluster) -> bool {
    let (row, collected) = (row.normalized(), cluster.name.normalized());
    let are_compatible =
        |left: &str, right: &str| left.is_empty() || right.is_empty() || left == right;
    (cluster.has_default_name() || are_compatible(&row.name, &collected.name))
        && are_compatible(&row.datacenter, &collected.datacenter)
        && are_compatible(&short_name(&row.source), &short_name(&collected.source))
}
