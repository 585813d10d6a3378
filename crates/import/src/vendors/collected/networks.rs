//! Limits collected VMs to the hosts that have their port groups or virtual switches.

use std::collections::BTreeMap;

use serde_json::Value;

use super::CollectedCluster;
use super::cluster::Finding;
use super::fields::Fields;
use crate::model::{CheckKind, HostState};

const ON_ONE_HOST: Finding = Finding::blocking(
    CheckKind::Rules,
    "These VMs use a network that no other host has, so they may be unable to restart: {}. Add the network to all hosts.",
);

/// The hosts that have each network, from the field `networks` of their records.
#[derive(Default)]
pub(super) struct Networks(BTreeMap<String, Vec<String>>);

impl Networks {
    pub(super) fn add_host(&mut self, cluster: &CollectedCluster, id: &str, record: &Value) {
        for network in record.texts("networks") {
            self.0
                .entry(network.to_lowercase())
                .or_default()
                .extend(cluster.host_names([id]));
        }
    }

    /// Applies the networks in a VM's record.
    pub(super) fn apply(&self, cluster: &mut CollectedCluster, index: usize, record: &Value) {
        for network in record.texts("networks") {
            let Some(hosts) = self.0.get(&network.to_lowercase()) else {
                continue;
            };
            // An offline host reports no networks.
            let mut cluster_hosts = cluster.plan.hosts.iter();
            if cluster_hosts
                .all(|host| host.state == HostState::Offline || hosts.contains(&host.name))
            {
                continue;
            }
            if hosts.len() > 1 {
                let hosts = [&hosts[..], &cluster.plan.vms[index].current_hosts].concat();
                cluster.restrict(index, &hosts);
            } else {
                cluster.flag_vm(ON_ONE_HOST, index);
                cluster.plan.vms[index].bind_by_access();
            }
        }
    }
}
