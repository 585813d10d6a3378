//! Predicts where VMs run after HA has reacted to a failure, before any manual steps.

use std::collections::BTreeMap;

use headroom::cluster::{HostIndex, VmIndex};
use headroom::model::{Plan, Priority};
use headroom::what_if::WhatIf;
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

/// The predicted location of each VM that ran on a failed host or that the platform moves. Those that are down
/// come first.
pub fn predict_locations(plan: &Plan, result: &WhatIf, failed: &[u32]) -> Vec<VmLocation> {
    let (cluster, placement) = (&result.before.cluster, result.before.assumed_placement());
    let has_failed = |host: HostIndex| failed.contains(&(host.0 + 1));
    let after_restarts = match &result.steps {
        Some(steps) => Some(&steps.answers.cluster),
        None => result.is_possible().then_some(&result.after.cluster),
    };
    // If full recovery is impossible, the result lists restarts only by VM name. Names may repeat,
    // so keep a stack of hosts for each name.
    let mut restarted: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (vm, host) in result.restarted.iter().rev() {
        restarted.entry(vm).or_default().push(host);
    }
    let running = (0..)
        .map(VmIndex)
        .zip(&cluster.vms)
        .filter(|(_, vm)| !vm.is_stopped);
    let affected = running.filter_map(|(index, vm)| {
        let host_before = vm
            .home
            .or(vm.leaves)
            .or(vm.off)
            .or_else(|| placement.host_of(vm.unit?))?;
        let name = cluster.vm_name(index);
        let host_after = match after_restarts {
            Some(after) => after
                .vms
                .get(index.position())
                .and_then(|vm| vm.home.or(vm.leaves)),
            None if has_failed(host_before) => {
                let host = restarted.get_mut(name.as_str()).and_then(Vec::pop);
                host.and_then(|host| plan.host_index(host)).map(HostIndex)
            }
            None => Some(host_before),
        };
        let memory = plan.vms.get(vm.group)?.memory.assigned();
        let priority = if vm.priority == Priority::High {
            ", high priority"
        } else {
            ""
        };
        (host_after != Some(host_before)).then(|| VmLocation {
            vm: index.0 + 1,
            name,
            detail: format!("{memory}{priority}"),
            host: host_after.map(|host| host.0 + 1),
        })
    });
    let (down, up): (Vec<_>, Vec<_>) = affected.partition(|location| location.host.is_none());
    [down, up].concat()
}
