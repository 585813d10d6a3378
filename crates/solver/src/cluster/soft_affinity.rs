//! Soft affinity rules, which take no part in packing because they never keep a VM down.

use headroom_model::model::{FailureUnit, RuleKind};

use super::{Cluster, HostIndex, Placement, PlanRules, Vm, VmIndex};

/// VMs that should share a host, a fault domain or a site.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SoftAffinity {
    /// The rule's name.
    pub name: String,
    /// The scope that its VMs should share.
    pub by: FailureUnit,
    /// Its counted VMs, of which there are at least two.
    pub vms: Vec<VmIndex>,
}

impl SoftAffinity {
    /// Whether all members that have a host in this placement are in the same location.
    pub fn is_satisfied(&self, cluster: &Cluster, placement: &Placement) -> bool {
        let hosts = self.hosts(cluster, placement);
        let mut locations = hosts.map(|host| cluster.location_of(self.by, host));
        let first = locations.next();
        locations.all(|location| Some(location) == first)
    }

    /// The host of each member that has one in this placement.
    pub fn hosts<'a>(
        &'a self,
        cluster: &'a Cluster,
        placement: &'a Placement,
    ) -> impl Iterator<Item = HostIndex> + 'a {
        let vms = self.vms.iter();
        vms.filter_map(|vm| placement.host_of(cluster.vms[*vm].unit?))
    }
}

/// The soft affinity rules with at least two counted VMs.
pub(super) fn soft_affinity(rules: &PlanRules, vms: &[Vm]) -> Vec<SoftAffinity> {
    let members = |group: &usize| {
        let group = *group;
        let first = vms.partition_point(|vm| vm.group < group);
        (first..vms.len()).take_while(move |index| vms[*index].group == group)
    };
    let all_rules = rules.all.iter();
    all_rules
        .filter(|rule| rule.kind == RuleKind::Affinity && !rule.is_hard)
        .map(|rule| SoftAffinity {
            name: rule.name.to_owned(),
            by: rule.by,
            vms: (rule.groups.iter().flat_map(members))
                .filter(|index| vms[*index].unit.is_some())
                .map(|index| VmIndex(index as u32))
                .collect(),
        })
        .filter(|rule| rule.vms.len() > 1)
        .collect()
}
