//! The placements from which a what-if starts.

use std::collections::BTreeMap;

use headroom_assess::assess::{Answers, tested_placement};
use headroom_model::edit::move_to;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, Unit};
use headroom_solver::placement::Answer;

use crate::advice::relocation::provisional_hosts;

/// The plan with a provisional host for each VM that has none, so that moves have a start.
pub(super) fn with_provisional_hosts(plan: &Plan, answers: &Answers) -> Plan {
    let cluster = &answers.cluster;
    let hosts = provisional_hosts(cluster, answers.assumed_placement()).0;
    let mut completed = plan.clone();
    let mut hosts_by_group = vec![Vec::new(); plan.vms.len()];

    for vm in &cluster.vms {
        let host = vm.home.or(vm.leaves).or(vm.off).or(vm.unit.and_then(|unit| hosts[unit]));
        hosts_by_group[vm.group].push(host.map(|host| cluster.host_name(host)).unwrap_or_default());
    }
    for (group, host_names) in completed.vms.iter_mut().zip(hosts_by_group) {
        move_to(group, &host_names);
    }
    completed
}

/// Moves only the VMs that are requested to move or that must leave their hosts.
pub(super) fn requested_placement(
    plan: &Plan,
    cluster: &Cluster,
    targets: &BTreeMap<String, String>,
) -> Option<Placement> {
    let mut requested = cluster
        .restricted_to_compatible_cpus(&Placement(
            cluster.units.iter().map(Unit::current_host).collect(),
        ))
        .into_owned();
    for (label, vm) in vm_labels(plan).iter().zip(&cluster.vms) {
        if let Some(host) = targets.get(label) {
            let host = HostIndex(plan.host_index(host)?);
            requested.units[vm.unit?].home =
                Some(cluster.hosts_in_service().find(|candidate| *candidate == host)?);
        }
    }
    Some(tested_placement(&requested, &Answer::Undecided).placement)
}
