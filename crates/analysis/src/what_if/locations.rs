//! Predicts where VMs run after HA has reacted to a failure, and applies their actual locations.

use std::collections::BTreeMap;

use headroom_model::base::problem::Problem;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};

use crate::advice::recommendation::edit::EditedPlan;
use crate::what_if::{Change, WhatIf, from_plan};

/// A VM with its host, which is `None` if the VM is down.
pub type Location = (VmIndex, Option<HostIndex>);

/// The predicted location of each VM that ran on a failed host or that the platform moves. Those that are down
/// come first.
pub fn predict_locations(plan: &Plan, result: &WhatIf, failed: &[HostIndex]) -> Vec<Location> {
    let (cluster, placement) = (&result.before.cluster, result.before.assumed_placement());
    let has_failed = |host: HostIndex| failed.contains(&host);
    let after_restarts = match &result.steps {
        Some(steps) => Some(&steps.assessment.cluster),
        None => result.is_possible().then_some(&result.after.cluster),
    };
    // If full recovery is impossible, the result lists restarts only by VM name. Names may repeat,
    // so keep a stack of hosts for each name.
    let mut restarted: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (vm, host) in result.restarted.iter().rev() {
        restarted.entry(vm).or_default().push(host);
    }
    let running = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| !vm.is_stopped);
    let affected = running.filter_map(|(index, vm)| {
        let host_before =
            vm.home.or(vm.leaves).or(vm.off).or_else(|| placement.host_of(vm.unit?))?;
        let name = cluster.vm_name(index);
        let host_after = match after_restarts {
            Some(after) => after.vms.get(index.position()).and_then(|vm| vm.home.or(vm.leaves)),
            None if has_failed(host_before) => {
                let host = restarted.get_mut(name.as_str()).and_then(Vec::pop);
                host.and_then(|host| plan.host_index(host)).map(HostIndex)
            }
            None => Some(host_before),
        };
        (host_after != Some(host_before)).then_some((index, host_after))
    });
    let (down, up): (Vec<_>, Vec<_>) = affected.partition(|(_, host)| host.is_none());
    [down, up].concat()
}

/// Repeats the what-if of a failure, with VMs in the locations that the user has reported.
/// `cluster` is the cluster of `plan`.
pub fn recover_from(
    plan: &Plan,
    cluster: &Cluster,
    failed: &[HostIndex],
    locations: &[Location],
) -> Result<WhatIf, Problem> {
    let labels = vm_labels(plan);
    let moves = locations.iter().filter_map(|&(index, host)| {
        let vm = &cluster.vms[index];
        // A VM that is down belongs to a failed host, preferably its own.
        let own_host = vm.home.or(vm.leaves).or(vm.off);
        let failed_host = own_host.filter(|host| failed.contains(host)).or(failed.first().copied());
        Some(Change::MoveVm {
            vm: labels[index.position()].clone(),
            host: cluster.host_name(host.or(failed_host)?),
        })
    });
    let fail = |host: &HostIndex| Change::Fail { host: cluster.host_name(*host) };
    let failures: Vec<Change> = failed.iter().map(fail).collect();
    let changes: Vec<Change> = moves.chain(failures.clone()).collect();
    from_plan(&EditedPlan::new(plan.clone(), &changes)?.finish(), &failures, Effort::thorough(plan))
}
