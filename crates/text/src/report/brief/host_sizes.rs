//! The sizes of the VMs on each host of a placement.

use headroom_assess::assess::Assessment;
use headroom_model::model::Plan;
use headroom_solver::cluster::{Cluster, HostIndex};

use crate::report::words::size_counts;

/// The hosts and the sizes of their VMs in the tested placement. Hosts with the same VMs share a row.
pub fn hosts_by_size(plan: &Plan, assessment: &Assessment) -> Vec<[String; 2]> {
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    // The protected VMs of each host, and the others.
    let mut sizes = vec![[Vec::new(), Vec::new()]; cluster.hosts.len()];
    for vm in &cluster.vms {
        if let Some(host) = vm.unit.and_then(|unit| placement.host_of(unit)) {
            sizes[host][usize::from(!vm.restarts)].push(plan.vms[vm.group].memory.assigned());
        }
    }
    let mut rows: Vec<(Vec<HostIndex>, String)> = Vec::new();
    for host in cluster.hosts_in_service() {
        let [protected, others] = sizes[host].clone().map(|sizes| size_counts(sizes, usize::MAX));
        let vms = match sizes[host].each_ref().map(Vec::is_empty) {
            [true, true] => "empty, as a spare".to_owned(),
            [false, true] => protected,
            [true, false] => format!("{others} outside HA"),
            [false, false] => format!("{protected}; outside HA {others}"),
        };
        match rows.iter_mut().find(|(_, other)| *other == vms) {
            Some((hosts, _)) => hosts.push(host),
            None => rows.push((vec![host], vms)),
        }
    }
    let row = |(hosts, vms): (Vec<HostIndex>, String)| {
        let each = if hosts.len() > 1 { "each " } else { "" };
        [host_ranges(cluster, &hosts), format!("{each}{vms}")]
    };
    rows.into_iter().map(row).collect()
}

/// The same rows as sentences.
pub(crate) fn host_sentences(plan: &Plan, assessment: &Assessment) -> Vec<String> {
    hosts_by_size(plan, assessment).iter().map(|[hosts, vms]| format!("{hosts}: {vms}.")).collect()
}

/// For example, `host01 to host03, host05`. A range spans the numbered hosts of one group.
fn host_ranges(cluster: &Cluster, hosts: &[HostIndex]) -> String {
    let follows = |a: &HostIndex, b: &HostIndex| {
        a.0 + 1 == b.0 && cluster.host(*a).group == cluster.host(*b).group
    };
    let range = |run: &[HostIndex]| match run {
        [first, _, .., last] => {
            format!("{} to {}", cluster.host_label(*first), cluster.host_label(*last))
        }
        _ => Vec::from_iter(run.iter().map(|host| cluster.host_label(*host))).join(", "),
    };
    Vec::from_iter(hosts.chunk_by(follows).map(range)).join(", ")
}
