//! The fixes for a KubeVirt cluster whose control plane can lose its majority.

use headroom_assess::assess::Assessment;
use headroom_model::model::Plan;

use super::fix::Fix;

/// Whether the cluster has two hosts, and a third vote would let one of them fail.
pub(super) fn lacks_witness_node(plan: &Plan, assessment: &Assessment) -> bool {
    plan.host_count() == 2
        && assessment.target() == 1
        && plan.control_plane().is_some_and(|present| present.elsewhere == 0)
}

/// Adds a node that only votes, beside two hosts that both run the control plane.
pub(super) fn add_witness_node(plan: &mut Plan) -> Option<Fix> {
    if plan.control_plane_nodes().is_some() {
        run_on_hosts(plan, 2);
    }
    plan.policy.control_plane_nodes_elsewhere = Some(1);
    Some(Fix::AddWitnessNode)
}

/// Gives KubeVirt the control-plane nodes of which a majority survives the target failures.
pub(super) fn enlarge_control_plane(plan: &mut Plan, assessment: &Assessment) -> Option<Fix> {
    let present = plan.control_plane()?;
    let needed = present.enlarged_for(assessment.target())?;
    // An assumption is no reason to buy hosts.
    let lacks_hosts =
        present.is_assumed && assessment.cluster.failure_units.len() < needed as usize;
    (!lacks_hosts).then(|| {
        run_on_hosts(plan, needed);
        Fix::EnlargeControlPlane(needed)
    })
}

/// Runs the control plane on this many hosts, for which it promotes the first workers.
fn run_on_hosts(plan: &mut Plan, nodes: u32) {
    plan.policy.control_plane_nodes = Some(nodes);
    let (workers, others): (Vec<_>, Vec<_>) =
        plan.hosts.iter_mut().partition(|host| host.votes == Some(0));
    let mut candidates: u32 = others.iter().map(|host| host.count).sum();
    for worker in workers {
        if candidates < nodes {
            (worker.votes, candidates) = (None, candidates + worker.count);
        }
    }
}
