//! The HA rules as the manager applies them.
//!
//! The members of an affinity group share their node rules and anti-affinity rules, whether or not
//! they run. Source: pve-ha-manager 5.2.0, `src/PVE/HA/Rules.pm` and `Rules/ResourceAffinity.pm`.
//!
//! Anti-affinity removes nodes first. Affinity then selects the remaining node that runs the most
//! members of the group.
//!
//! Invariant: rules only narrow the candidates, so affinity never overrides a node rule or
//! anti-affinity.

use std::collections::BTreeMap;

use headroom_solver::cluster::{Claim, Dimension, FreeCapacity, HostIndex, VmIndex};

use crate::scheduler::layout::Layout;

/// The members of each rule between guests.
pub(super) struct Rules {
    affinity: BTreeMap<usize, Vec<VmIndex>>,
    anti_affinity: Vec<Vec<VmIndex>>,
}

impl Rules {
    pub(super) fn new(layout: &Layout) -> Rules {
        let cluster = layout.cluster;
        let mut rules = Rules {
            affinity: BTreeMap::new(),
            anti_affinity: vec![Vec::new(); cluster.exclusion_groups.len()],
        };
        for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
            if let Some(group) = layout.simulator.guest(vm).affinity_group {
                rules.affinity.entry(group).or_default().push(index);
            }
            for group in cluster.hard_groups(&vm.claim) {
                rules.anti_affinity[group as usize].push(index);
            }
        }
        rules
    }

    /// A guest's affinity group, or else the guest alone.
    pub(super) fn group<'a>(&'a self, layout: &Layout, vm: &'a VmIndex) -> &'a [VmIndex] {
        let group = layout.simulator.guest(&layout.cluster.vms[*vm]).affinity_group;
        group
            .and_then(|group| self.affinity.get(&group))
            .map_or(std::slice::from_ref(vm), Vec::as_slice)
    }

    /// Removes the nodes that rules between guests forbid. `node_of` locates the active HA services.
    pub(super) fn apply(
        &self,
        layout: &Layout,
        vm: VmIndex,
        node_of: &dyn Fn(VmIndex) -> Option<HostIndex>,
        nodes: &mut Vec<HostIndex>,
    ) {
        let (cluster, group) = (layout.cluster, self.group(layout, &vm));
        for member in group {
            for rule in cluster.hard_groups(&cluster.vms[*member].claim) {
                for rival in
                    self.anti_affinity[rule as usize].iter().filter(|rival| *rival != member)
                {
                    // The manager extends a rule to the group on one side at a time.
                    let avoided = if *member == vm {
                        self.group(layout, rival)
                    } else {
                        std::slice::from_ref(rival)
                    };
                    for occupied_node in avoided.iter().filter_map(|other| node_of(*other)) {
                        nodes.retain(|node| {
                            cluster.group_location(rule, *node)
                                != cluster.group_location(rule, occupied_node)
                        });
                    }
                }
            }
        }
        // The guest joins the permitted node that runs the most members of its affinity group.
        let mut partners: BTreeMap<HostIndex, i64> = BTreeMap::new();
        for node in group.iter().filter_map(|member| node_of(*member)) {
            *partners.entry(node).or_default() += 1;
        }
        let permitted = partners.into_iter().filter(|(node, _)| nodes.contains(node));
        if let Some((node, _)) =
            permitted.min_by_key(|(node, count)| (-count, layout.simulator.nodes[*node].name_rank))
        {
            *nodes = vec![node];
        }
    }
}

/// Whether every online node is a candidate for a guest.
#[inline]
pub(super) fn is_unconstrained(layout: &Layout, vm: VmIndex) -> bool {
    layout.cluster.vms[vm].claim.exclusions.is_empty() && may_use_any_node(layout, vm)
}

/// Whether nothing but anti-affinity narrows the choice of a guest's node.
pub(super) fn may_use_any_node(layout: &Layout, index: VmIndex) -> bool {
    let vm = &layout.cluster.vms[index];
    let guest = layout.simulator.guest(vm);
    vm.claim.allowed.is_none()
        && vm.claim.demand[Dimension::GpuParts] == 0
        && guest.rule_hosts.is_none()
        && guest.affinity_group.is_none()
        && layout.preferred(index).is_empty()
}

/// Whether a guest's node rule permits a node. The manager does not know where its disks are.
pub(super) fn permits(layout: &Layout, free: &FreeCapacity, vm: VmIndex, node: HostIndex) -> bool {
    match &layout.simulator.guest(&layout.cluster.vms[vm]).rule_hosts {
        Some(hosts) => hosts.is_empty() || hosts.contains(&node),
        None => can_run(layout, free, vm, node),
    }
}

/// Whether a node is permitted for a guest and has its disks.
pub(super) fn can_run(layout: &Layout, free: &FreeCapacity, vm: VmIndex, node: HostIndex) -> bool {
    let allowed = layout.cluster.vms[vm].claim.allowed;
    allowed.is_none() || free.is_legal(&Claim { allowed, ..Claim::default() }, node)
}
