//! The placements from which a what-if starts.

use std::collections::{BTreeMap, BTreeSet};

use headroom_assess::assess::{Assessment, tested_placement};
use headroom_model::base::sorting::inserted;
use headroom_model::edit::move_to;
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, Unit};
use headroom_solver::placement::Answer;

use crate::advice::relocation::provisional_hosts;

/// The plan with a provisional host for each VM that has none, so that moves have a start.
pub(super) fn with_provisional_hosts(plan: &Plan, assessment: &Assessment) -> Plan {
    let cluster = &assessment.cluster;
    let hosts = provisional_hosts(cluster, assessment.assumed_placement()).0;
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

/// The changed plan, in which the VMs that had no host have none again, unless they are `moved`.
pub(super) fn without_provisional_hosts(original: &Plan, changed: &Plan, moved: &[String]) -> Plan {
    let unplaced = members(original).zip(vm_labels(original));
    let unplaced = unplaced.filter(|((group, member), label)| {
        group.current_host(*member).is_none() && !moved.contains(label)
    });
    let unplaced: BTreeSet<String> = inserted(unplaced.map(|(_, label)| label));
    let (mut plan, mut labels) = (changed.clone(), vm_labels(changed).into_iter());
    for group in &mut plan.vms {
        let labels = Vec::from_iter(labels.by_ref().take(group.count as usize));
        if labels.iter().all(|label| unplaced.contains(label)) {
            group.current_hosts.clear();
        } else if labels.iter().any(|label| unplaced.contains(label))
            && !group.current_hosts.is_empty()
        {
            let host = |(member, label): (u32, &String)| {
                let host = group.current_host(member).filter(|_| !unplaced.contains(label));
                host.unwrap_or_default().to_owned()
            };
            group.current_hosts = (0..).zip(&labels).map(host).collect();
        }
    }
    plan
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
