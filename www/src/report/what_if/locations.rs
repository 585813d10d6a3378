//! View data for where VMs run after HA has reacted to a failure, before any manual steps.

use headroom::cluster::HostIndex;
use headroom::model::{Plan, Priority};
use headroom::what_if::WhatIf;
use headroom_analysis::what_if::locations::{Location, predict_locations};
use serde::{Deserialize, Serialize};

/// A VM that a failure affects.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct VmLocation {
    /// The 1-based number of the VM in the plan.
    pub vm: u32,
    pub name: String,
    /// Its memory, and its priority if that is high.
    pub detail: String,
    /// The 1-based number of its host, or `None` if the VM is down.
    pub host: Option<u32>,
}

/// Describes the predicted location of each VM that the failure affects.
pub fn affected_vms(plan: &Plan, result: &WhatIf, failed: &[HostIndex]) -> Vec<VmLocation> {
    let cluster = &result.before.cluster;
    let describe = |(index, host): Location| {
        let vm = &cluster.vms[index];
        let memory = plan.vms.get(vm.group)?.memory.assigned();
        let priority = if vm.priority == Priority::High { ", high priority" } else { "" };
        Some(VmLocation {
            vm: index.0 + 1,
            name: cluster.vm_name(index),
            detail: format!("{memory}{priority}"),
            host: host.map(|host| host.0 + 1),
        })
    };
    predict_locations(plan, result, failed).into_iter().filter_map(describe).collect()
}
