//! The hosts of a KubeVirt cluster that run etcd. Without a majority of them, no VM restarts.

use super::platform::Fact;
use super::{Assumable, Plan, QuorumRule};

/// A control plane that runs on the cluster's own hosts, at least in part.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlPlane {
    /// The number of hosts that run it, if the cluster has that many.
    pub nodes: u32,
    /// The number of its nodes that are not hosts. They are assumed to stay up.
    pub elsewhere: u32,
    /// Whether the number of hosts is the default.
    pub is_assumed: bool,
}

impl ControlPlane {
    /// The default number of nodes.
    pub(crate) const DEFAULT_NODES: Fact<u32> =
        Fact::unverified(3, "assumption: three, as usual for OpenShift and Harvester");

    /// The fewest nodes of which a majority survives this many failures.
    pub fn nodes_for(failures: u32) -> u32 {
        failures.saturating_mul(2).saturating_add(1)
    }

    /// The number of hosts that must run it to survive this many host failures, if that is more
    /// than now.
    pub fn enlarged_for(self, failures: u32) -> Option<u32> {
        let needed = ControlPlane::nodes_for(failures).saturating_sub(self.elsewhere);
        (self.nodes < needed && self.elsewhere <= self.nodes).then_some(needed)
    }
}

impl Plan {
    /// Whether this is OpenShift's topology of two nodes with fencing, which is not modeled.
    pub fn has_two_fenced_nodes(&self) -> bool {
        self.policy.two_node == Some(true)
            && self.platform_key() == "openshift"
            && self.host_count() == 2
    }

    /// The entered number of control-plane nodes, if KubeVirt manages the cluster.
    pub fn control_plane_nodes(&self) -> Option<u32> {
        self.policy.control_plane_nodes.filter(|_| self.is_kubevirt())
    }

    /// The number of KubeVirt's control-plane nodes that are not hosts.
    pub fn control_plane_nodes_elsewhere(&self) -> u32 {
        self.policy.control_plane_nodes_elsewhere.filter(|_| self.is_kubevirt()).unwrap_or(0)
    }

    /// The hosts that run the control plane, if the plan describes it. By default, they complete
    /// the nodes elsewhere to three.
    fn described_control_plane(&self) -> Option<u32> {
        let elsewhere = self.control_plane_nodes_elsewhere();
        let rest = ControlPlane::DEFAULT_NODES.value.saturating_sub(elsewhere);
        self.control_plane_nodes().or((elsewhere > 0).then_some(rest))
    }

    /// The plan's own quorum rule. An entered control plane replaces an assumed one.
    pub(crate) fn specified_quorum(&self) -> Option<QuorumRule> {
        match self.described_control_plane() {
            Some(0) => Some(QuorumRule::NotNeeded),
            Some(_) if self.is_assumed(Assumable::Quorum) => None,
            _ => self.policy.quorum,
        }
    }

    /// The control plane of a KubeVirt cluster, unless it runs elsewhere or a quorum rule replaces it.
    pub fn control_plane(&self) -> Option<ControlPlane> {
        let described = self.described_control_plane();
        let applies = match self.specified_quorum() {
            None => self.is_kubevirt(),
            Some(rule) => rule == QuorumRule::Majority && described.is_some(),
        };
        applies.then(|| ControlPlane {
            nodes: described.unwrap_or(ControlPlane::DEFAULT_NODES.value),
            elsewhere: self.control_plane_nodes_elsewhere(),
            is_assumed: self.control_plane_nodes().is_none(),
        })
    }
}
