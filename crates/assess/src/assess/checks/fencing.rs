//! Checks whether KubeVirt's node health check would fence the failed hosts.
//!
//! Source: `getMinHealthy` in the node-healthcheck-operator of medik8s.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, HostState, Plan};
use headroom_solver::cluster::Cluster;

use super::words::failures_clause;
use super::{Check, CheckState};

/// The numbers of hosts that are up and down after the worst failures within the target, if the
/// health check would then fence none.
pub fn unfenced(plan: &Plan, cluster: &Cluster) -> Option<[u32; 2]> {
    let policy = &plan.policy;
    policy.fencing_min_healthy.or(policy.fencing_max_unhealthy).filter(|_| plan.is_kubevirt())?;
    let mut sizes =
        Vec::from_iter(cluster.failure_units.iter().map(|unit| unit.hosts.len() as u32));
    sort_by_key(&mut sizes, |size| Reverse(*size));
    let failed: u32 = sizes.iter().take(cluster.failures as usize).sum();
    let offline = plan.hosts.iter().filter(|host| host.state == HostState::Offline);
    let down = failed + offline.map(|host| host.count).sum::<u32>();
    let up = (cluster.hosts.len() as u32).saturating_sub(down);
    let is_refused = policy.fencing_min_healthy.is_some_and(|min| up < min)
        || policy.fencing_max_unhealthy.is_some_and(|max| down > max);
    (failed > 0 && is_refused).then_some([up, down])
}

/// The failed result if it would not.
pub(super) fn check(plan: &Plan, cluster: &Cluster) -> Option<Check> {
    let [up, _] = unfenced(plan, cluster)?;
    let clause = failures_clause(cluster, cluster.target());
    let finding = format!("If {clause}, the node health check fences nothing, so VMs stay down.");
    let hosts = counted(up.into(), "host", "hosts");
    let detail = format!("Its minHealthy or maxUnhealthy requires more than the {hosts} left.");
    Some(Check::new(CheckKind::Ha, CheckState::Fail, finding).and(detail))
}
