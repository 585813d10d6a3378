//! Limits VMs to the hosts that have their datastores and networks.

use std::collections::BTreeMap;

use headroom_model::base::Interner;
use headroom_model::model::{AccessKind, HostState};

use crate::cells::mapped_table::Entry;
use crate::cluster::ClusterName;
use crate::facts::{Issue, Origin};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord, short_name};
use crate::values::states;

/// Whether a device is connected now or when its VM starts. One without a state counts as connected.
pub(super) fn is_connected(entry: &Entry<'_>) -> bool {
    entry.text(Column::Enabled).is_none()
        || entry.texts(Column::Enabled).any(|cell| states::parse_bool(cell) != Ok(false))
}

/// The hosts that can access a datastore or a network.
#[derive(Default)]
pub(super) struct HostAccess {
    pub(super) vcenter: String,
    /// Short names. Empty if the export does not name the hosts.
    pub(super) hosts: Interner<String>,
}

impl HostAccess {
    /// Whether it belongs to this vCenter, as far as both are known.
    pub(super) fn is_in(&self, vcenter: &str) -> bool {
        self.vcenter.is_empty() || vcenter.is_empty() || self.vcenter == vcenter
    }

    /// Whether this resource matches the VM's vCenter and current host. The name alone does not
    /// identify a resource, because names repeat across datacenters and vCenters.
    pub(super) fn applies_to(&self, record: &VmRecord) -> bool {
        self.is_in(&record.cluster.source)
            && (self.hosts.is_empty()
                || record
                    .vm
                    .current_host(0)
                    .is_some_and(|host| self.hosts.contains(&short_name(host))))
    }
}

/// Each cluster's hosts as `(short name, full name)`. Omits standalone hosts, and offline hosts
/// because an export has no details about them.
pub(super) struct ClusterHosts(BTreeMap<ClusterName, Vec<(String, String)>>);

impl ClusterHosts {
    pub(super) fn new(inventory: &Inventory) -> ClusterHosts {
        let mut hosts_by_cluster: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for row in &inventory.hosts {
            let is_standalone = row.has_cluster_column && row.cluster.name.is_empty();
            if row.host.state != HostState::Offline && !is_standalone {
                hosts_by_cluster
                    .entry(row.cluster.clone())
                    .or_default()
                    .push((short_name(&row.host.name), row.host.name.clone()));
            }
        }
        ClusterHosts(hosts_by_cluster)
    }

    /// The clusters in which several hosts can access a resource, each with its first host.
    pub(super) fn sharing(&self, access: &HostAccess) -> Vec<Origin> {
        let mut origins = Vec::new();
        for (cluster, hosts) in &self.0 {
            if access.is_in(&cluster.source)
                && hosts.iter().filter(|(short, _)| access.hosts.contains(short)).count() > 1
            {
                origins.push(Origin {
                    cluster: cluster.clone(),
                    host: hosts[0].1.clone(),
                    file: String::new(),
                });
            }
        }
        origins
    }

    /// Whether the VM's cluster has several hosts, of which only one can access a resource.
    pub(super) fn has_one_with(&self, record: &VmRecord, access: &HostAccess) -> bool {
        let hosts = self.0.get(&record.cluster).map_or(&[][..], Vec::as_slice);
        hosts.len() > 1 && hosts.iter().filter(|host| access.hosts.contains(&host.0)).count() == 1
    }

    /// Restricts a VM to the hosts of its cluster that can access a resource that it needs.
    ///
    /// Reports `one_host_issue` if that leaves a single host for an HA-protected VM, and otherwise
    /// `some_hosts_issue`. Does nothing if all hosts or none have access.
    pub(super) fn restrict_vm(
        &self,
        record: &mut VmRecord,
        kind: AccessKind,
        resource: &str,
        access: &HostAccess,
        [one_host_issue, some_hosts_issue]: [&'static Issue; 2],
    ) {
        let cluster_hosts = self.0.get(&record.cluster).map_or(&[][..], Vec::as_slice);
        let hosts_with_access =
            cluster_hosts.iter().filter(|(short, _)| access.hosts.contains(short));
        let count = hosts_with_access.clone().count();
        if count == 0 || count == cluster_hosts.len() || record.is_bound_by_design() {
            return;
        }
        if count == 1 && record.vm.highly_available && record.is_protected != Some(false) {
            record.bind_to_host(one_host_issue, kind, resource);
        } else {
            let hosts = hosts_with_access.map(|(_, full)| full.clone());
            record.vm.limit_access(kind, resource, hosts.collect());
            record.flag(some_hosts_issue, resource);
        }
    }
}
