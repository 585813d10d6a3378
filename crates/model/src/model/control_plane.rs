//! The hosts of a KubeVirt cluster that run etcd. Without a majority of them, no VM restarts.

use super::extras::CONTROL_PLANE_NODES;
use super::platform::Fact;
use super::{Assumable, Plan, QuorumRule};

/// A control plane that runs on the cluster's own hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ControlPlane {
    /// The number of its nodes, if the cluster has that many hosts.
    pub nodes: u32,
    /// Whether that number is the default.
    pub is_assumed: bool,
}

impl ControlPlane {
    /// The default number of nodes.
    pub const DEFAULT_NODES: Fact<u32> =
        Fact::unverified(3, "assumption: three, as usual for OpenShift and Harvester");

    /// The fewest nodes of which a majority survives this many failures.
    pub fn nodes_for(failures: u32) -> u32 {
        failures.saturating_mul(2).saturating_add(1)
    }
}

impl Plan {
    /// The entered number of control-plane nodes, if KubeVirt manages the cluster.
    #[doc(hidden)]
    pub fn control_plane_nodes(&self) -> Option<u32> {
        let nodes = self.is_kubevirt().then(|| self.extras().number(CONTROL_PLANE_NODES))??;
        u32::try_from(nodes).ok()
    }

    /// The plan's own quorum rule. An entered control plane replaces an assumed one.
    pub(crate) fn specified_quorum(&self) -> Option<QuorumRule> {
        match self.control_plane_nodes() {
            Some(0) => Some(QuorumRule::NotNeeded),
            Some(_) if self.extras().is_assumed(Assumable::Quorum) => None,
            _ => self.policy.quorum,
        }
    }

    /// The control plane of a KubeVirt cluster, unless it runs elsewhere or a quorum rule replaces it.
    #[doc(hidden)]
    pub fn control_plane(&self) -> Option<ControlPlane> {
        let entered = self.control_plane_nodes();
        let applies = match self.specified_quorum() {
            None => self.is_kubevirt(),
            Some(rule) => rule == QuorumRule::Majority && entered.is_some(),
        };
        let nodes = entered.unwrap_or(ControlPlane::DEFAULT_NODES.value);
        applies.then_some(ControlPlane { nodes, is_assumed: entered.is_none() })
    }
}
