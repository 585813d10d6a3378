//! The hosts to which Proxmox VE moves a guest by itself.
//!
//! With failback, a guest stays only on a usable node of the highest priority. Source:
//! pve-ha-manager 5.2.0, `select_service_node` in `src/PVE/HA/Manager.pm`.

use std::sync::Arc;

use headroom_model::model::{Plan, PlatformId, VmGroup};

use super::{Cluster, HostIndex, VmIndex};

/// The preferred hosts and their priorities, for each VM group that may fail back, by position.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Failback(Arc<[(usize, Priorities)]>);

type Priorities = Vec<(String, i64)>;

impl Failback {
    pub(super) fn new(plan: &Plan) -> Failback {
        let may_fail_back = |vm: &VmGroup| {
            plan.platform == PlatformId::Proxmox
                && !vm.preferred_owners.is_empty()
                && vm.failback != Some(false)
                && vm.restarts()
        };
        let groups = plan.vms.iter().enumerate().filter(|(_, vm)| may_fail_back(vm));
        Failback(groups.map(|(group, vm)| (group, priorities(vm))).collect())
    }
}

/// Without stated priorities, the list is taken as a ranking.
fn priorities(vm: &VmGroup) -> Priorities {
    let owners =
        vm.ranked_owners().unwrap_or_else(|| vm.preferred_owners.iter().rev().zip(0..).collect());
    owners.into_iter().map(|(host, priority)| (host.clone(), priority)).collect()
}

impl Cluster {
    /// Whether the cluster manager would refuse or reverse a move, while its source is still usable.
    pub fn fails_back(&self, vm: VmIndex, from: HostIndex, to: HostIndex) -> bool {
        let groups = &self.failback.0;
        let Ok(position) = groups.binary_search_by_key(&self.vms[vm].group, |(group, _)| *group)
        else {
            return false;
        };
        let priority = |host| {
            let name = self.host_name(host);
            groups[position]
                .1
                .iter()
                .find(|(owner, _)| *owner == name)
                .map(|(_, priority)| *priority)
        };
        priority(to) < self.hosts_in_service().chain([from]).filter_map(priority).max()
    }
}
