//! The hosts of a KubeVirt cluster that run etcd. Without a majority of them, no VM restarts.

use std::collections::BTreeMap;

use super::extras::CONTROL_PLANE_NODES;
use super::platform::Fact;
use super::{Assumable, Plan, QuorumRule};
use crate::base::sorting::sort_by_key;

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

    /// The vote of each host. The nodes are the first hosts that may vote, spread over the sites and
    /// fault domains.
    pub fn votes(self, plan: &Plan) -> Vec<u32> {
        let hosts =
            plan.hosts.iter().flat_map(|group| std::iter::repeat_n(group, group.count as usize));
        let mut candidates: Vec<_> =
            hosts.enumerate().map(|(index, host)| (0, index, host)).collect();
        let mut votes = vec![0; candidates.len()];
        candidates.retain(|(.., host)| host.votes != Some(0));
        // Each pass takes turns among the locations, and keeps the order within one.
        for by_site in [false, true] {
            let mut turns = BTreeMap::new();
            for (turn, _, host) in &mut candidates {
                let location = if by_site { &host.site } else { &host.fault_domain };
                *turn = *turns.entry(location).and_modify(|turn| *turn += 1).or_insert(0u32);
            }
            sort_by_key(&mut candidates, |(turn, ..)| *turn);
        }
        for (_, index, _) in candidates.into_iter().take(self.nodes as usize) {
            votes[index] = 1;
        }
        votes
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
