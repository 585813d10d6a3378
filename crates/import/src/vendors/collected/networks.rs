//! Limits collected VMs to the hosts that have their port groups, virtual switches or bridges.

use std::collections::BTreeSet;

use headroom_model::base::Lookup;
use headroom_model::model::{AccessKind, CheckKind, HostState};
use serde_json::Value;

use super::CollectedCluster;
use super::cluster::Finding;
use super::fields::Fields;

const ON_ONE_HOST: Finding = Finding::failed(
    CheckKind::Rules,
    "These VMs use a network that no other host has, so they cannot restart elsewhere: {}. Add the network to all hosts.",
);

/// The hosts that have each network, from the field `networks` of their records.
#[derive(Default)]
pub(super) struct Networks {
    hosts: Lookup<String, Vec<String>>,
    /// The name of each network that the records identify by an ID.
    names: Lookup<String, String>,
}

impl Networks {
    pub(super) fn add_host(&mut self, cluster: &CollectedCluster, id: &str, record: &Value) {
        for network in record.list("networkNames") {
            self.name(network.text("id"), network.text("name"));
        }
        for network in record.texts("networks") {
            self.hosts.entry(network.to_lowercase()).or_default().extend(cluster.host_names([id]));
        }
    }

    /// Records the name of a network that the records identify by an ID.
    pub(super) fn name(&mut self, id: &str, name: &str) {
        self.names.insert(id.to_owned(), name.to_owned());
    }

    /// Applies the networks in a VM's record.
    pub(super) fn apply(&self, cluster: &mut CollectedCluster, index: usize, record: &Value) {
        for network in record.texts("networks") {
            let Some(hosts) = self.hosts.get(&network.to_lowercase()) else {
                continue;
            };
            // An offline host reports no networks.
            let mut cluster_hosts = cluster.plan.hosts.iter();
            if cluster_hosts
                .all(|host| host.state == HostState::Offline || hosts.contains(&host.name))
            {
                continue;
            }
            let name = self.names.get(network).map_or(network, String::as_str);
            let vm = &mut cluster.plan.vms[index];
            let with_access = BTreeSet::from_iter(hosts.iter().chain(&vm.current_hosts).cloned());
            vm.limit_access(AccessKind::Network, name, with_access.into_iter().collect());
            if hosts.len() == 1 {
                cluster.flag_vm(ON_ONE_HOST, index);
                cluster.plan.vms[index].bind_by_access();
            }
        }
    }
}
