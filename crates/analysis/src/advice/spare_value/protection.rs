//! Estimates the yearly cost of each way to protect a service, for comparison with its downtime
//! cost.
//!
//! yearly cost = cost of all hosts in service with licenses · memory of its VMs / memory of all VMs
//!
//! A guest cluster has one more VM than it needs. Without failover, no spare host is needed for the
//! service.
//!
//! Invariant: every alternative is priced as a share of the current cluster's cost. The cluster is
//! not sized again.

use headroom_assess::assess::Assessment;
use headroom_model::model::{Plan, Service, Takeover, VmGroup};

use super::super::host_classes::most_common_host;
use super::fixed_amounts;
use super::peak_vms::peak_vm_counts;
use crate::outage::service::ServiceAnswer;

/// The yearly cost of all hosts in service, with licenses for all VMs that each may run after a
/// failure. Returns `None` without a host price.
pub fn cluster_cost(plan: &Plan, assessment: &Assessment) -> Option<f64> {
    let template = most_common_host(plan).filter(|template| template.price.is_some())?;
    let peaks = peak_vm_counts(assessment, assessment.cluster.failures);
    let in_service = assessment.cluster.hosts_in_service();
    let peak_vms: Vec<u64> = in_service.map(|host| peaks[host]).collect();
    fixed_amounts(plan, &template, &peak_vms).fixed_cost()
}

/// The service's share of the yearly `cluster_cost` if it is protected by `takeover`. Returns
/// `None` if the plan's VMs have no memory.
pub fn protection(
    plan: &Plan,
    assessment: &Assessment,
    cluster_cost: f64,
    (service, current): (&Service, &ServiceAnswer),
    takeover: Takeover,
) -> Option<f64> {
    let hosts = assessment.cluster.hosts_in_service().count() as u64;
    let memory = |members: &dyn Fn(&VmGroup) -> u64| -> f64 {
        let groups = plan.vms.iter();
        let per_group =
            groups.map(|group| group.memory.assigned().times(members(group)).kib() as f64);
        per_group.sum()
    };
    let total_memory = memory(&|group| group.count.into());
    let service_memory = memory(&|group| service.members(group).len() as u64);
    let nodes = match takeover {
        Takeover::GuestCluster | Takeover::LoadBalancer => {
            current.nodes.max(current.needed.saturating_add(1))
        }
        _ => current.nodes,
    };
    let unneeded_spares = match takeover {
        Takeover::Nothing => u64::from(assessment.cluster.failures).min(hosts),
        _ => 0,
    };
    let host_share = (hosts - unneeded_spares) as f64 / hosts.max(1) as f64;
    let share = service_memory / total_memory * f64::from(nodes) / f64::from(current.nodes.max(1));
    Some(cluster_cost * share * host_share).filter(|cost| cost.is_finite())
}
