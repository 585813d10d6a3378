//! The assumptions about a KVM cluster that KubeVirt or a management server runs.

use headroom_assess::assess::Assessment;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{ASSUMED_OTHER_PODS, Assumable, Plan, PlatformId};
use headroom_model::units::count;

/// The path of a setting, and the words for what is assumed about it.
type Item = (&'static str, String);

/// What is assumed about quorum.
pub(super) fn quorum(plan: &Plan, assessment: &Assessment) -> Vec<Item> {
    if plan.is_kubevirt() {
        return control_plane_hosts(plan, assessment)
            .into_iter()
            .chain(other_nodes(plan))
            .collect();
    }
    let is_assumed = plan.policy.quorum.is_none() || plan.is_assumed(Assumable::Quorum);
    let phrase = "a cluster manager that keeps running without a quorum of hosts";
    let applies = plan.platform.is_managed_kvm() && is_assumed;
    Vec::from_iter(applies.then(|| (Assumable::Quorum.path(), phrase.to_owned())))
}

/// Names the hosts of KubeVirt's control plane, unless the plan determines them.
fn control_plane_hosts(plan: &Plan, assessment: &Assessment) -> Option<Item> {
    let cluster = &assessment.cluster;
    let has_vote = |host: &_| cluster.voters.votes_of(*host) > 0;
    let (nodes, workers): (Vec<_>, Vec<_>) = cluster.host_indices().partition(has_vote);
    let number = counted(nodes.len() as u64, "control-plane node", "control-plane nodes");
    let names = list(nodes.iter().map(|host| cluster.host_label(*host)), 5);
    let control_plane = cluster.control_plane?;
    if control_plane.is_assumed {
        let phrase = if nodes.len() < control_plane.nodes as usize {
            "a control plane on these hosts (set policy.controlPlaneNodes to 0 if it runs elsewhere)".to_owned()
        } else if workers.is_empty() {
            number
        } else {
            format!("{number} ({names})")
        };
        return Some(("policy.controlPlaneNodes", phrase));
    }
    let is_open = workers.iter().any(|host| plan.hosts[cluster.host(*host).group].votes != Some(0));
    is_open.then(|| ("hosts[].votes", format!("the control plane's hosts ({names})")))
}

/// Only hosts fail in an assessment.
fn other_nodes(plan: &Plan) -> Option<Item> {
    let phrase = match plan.control_plane_nodes_elsewhere() {
        0 => return None,
        1 if plan.control_plane().is_some() => "a witness node that stays up".to_owned(),
        1 => "a separate control-plane node that stays up".to_owned(),
        nodes => format!("{} separate control-plane nodes that stay up", count(nodes.into())),
    };
    Some(("policy.controlPlaneNodesElsewhere", phrase))
}

/// The words for the assumption that HA is on.
pub(super) fn restart_phrase(plan: &Plan) -> &'static str {
    match plan.platform {
        PlatformId::KubeVirt => "automatic fencing of failed nodes",
        platform if platform.is_managed_kvm() => "automatic restart of VMs",
        _ => "HA turned on",
    }
}

/// What is assumed about the pods that a node of KubeVirt may run.
pub(super) fn pod_limit(plan: &Plan) -> Option<Item> {
    let others = ASSUMED_OTHER_PODS.value;
    let phrase = match plan.policy.vms_per_host {
        _ if !plan.is_kubevirt() => return None,
        Some(limit) if plan.is_assumed(Assumable::VmsPerHost) => format!(
            "up to {others} pods on each node that are not VMs (so its pod limit allows {} VMs)",
            count(limit.into())
        ),
        Some(_) => return None,
        None => {
            let vms = plan.platform_facts().vms_per_host.value?;
            format!(
                "at most {vms} VMs on a node (the default limit of {} pods, less {others} other pods)",
                vms + others
            )
        }
    };
    Some((Assumable::VmsPerHost.path(), phrase))
}
