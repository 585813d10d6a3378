//! The parts of an imported Pacemaker configuration that hosts, VMs and rules cannot express.
//!
//! They refine the plan and never override an edit: `docs/reference/model.md` states how the two combine. An entry that
//! names no host, VM or resource is ignored.

use crate::sorting::inserted;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Priority;

/// Pacemaker's highest score.
pub const INFINITY: i32 = 1_000_000;
/// The utilization attributes that hold memory in MiB. The resource agents set the first two.
pub const MEMORY_ATTRIBUTES: [&str; 5] = ["hv_memory", "host_memory", "memory", "ram", "mem"];
/// The utilization attribute that holds CPUs.
pub const CPU_ATTRIBUTE: &str = "cpu";
/// The maximum number of nodes, and of utilization attributes. The share link format limits the
/// number of keys in an object.
pub const MAX_NAMES: usize = 200;

/// Adds two scores. Minus infinity outweighs infinity.
pub fn add_scores(a: i32, b: i32) -> i32 {
    if a.min(b) <= -INFINITY {
        -INFINITY
    } else if a.max(b) >= INFINITY {
        INFINITY
    } else {
        (a + b).clamp(-INFINITY, INFINITY)
    }
}

/// The resources, constraints and timers of an imported Pacemaker cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Configuration {
    /// The utilization attribute from which the memory of hosts and VMs was read.
    pub memory_attribute: String,
    /// The default `resource-stickiness`, which applies to VMs that are added to the plan.
    pub stickiness: i32,
    /// Corosync's effective token timeout, or `None` for the default.
    pub token_milliseconds: Option<u32>,
    /// Corosync's effective consensus timeout, or `None` for the default.
    pub consensus_milliseconds: Option<u32>,
    /// The cluster's nodes.
    pub nodes: Vec<Node>,
    /// All resources in the order of the CIB. A group precedes its members.
    pub resources: Vec<Resource>,
    /// The colocation constraints, with resource sets expanded to pairs.
    pub colocations: Vec<Colocation>,
    /// The order constraints, with resource sets expanded to pairs.
    pub orders: Vec<Order>,
}

/// A Pacemaker node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    /// The name of its host.
    pub name: String,
    /// Its capacity by attribute. A missing attribute counts as 0.
    pub utilization: BTreeMap<String, u32>,
    /// The longest configured wait before it counts as fenced.
    pub fencing_delay_milliseconds: u32,
    /// The only nodes that can fence it. Empty means any other node.
    pub fenced_by: Vec<String>,
}

/// The type of a Pacemaker resource.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResourceKind {
    /// A primitive that runs a VM of the plan.
    #[default]
    Vm,
    /// Any other primitive, such as a fence device.
    Primitive,
    /// Primitives that share a node and start one after another.
    Group,
    /// A primitive or group that runs once on each of several nodes.
    Clone,
}

/// A Pacemaker resource.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resource {
    /// Its id. For a VM, the VM's name or id in the plan.
    pub name: String,
    /// The resource type.
    pub kind: ResourceKind,
    /// Its position among the ids sorted as text, which orders colocations.
    pub rank: u32,
    /// The group that contains it.
    pub group: Option<String>,
    /// The meta-attribute `priority`.
    pub priority: i32,
    /// The meta-attribute `resource-stickiness`.
    pub stickiness: i32,
    /// Whether its target role is Stopped.
    pub disabled: bool,
    /// Whether it is unmanaged, so that Pacemaker neither starts nor stops it.
    pub unmanaged: bool,
    /// Whether `critical` is false, so that it does not affect where earlier members of its group run.
    pub noncritical: bool,
    /// The nodes that it ran on when the cluster was collected.
    pub hosts: Vec<String>,
    /// Its demand by utilization attribute. For a clone, the demand of one instance.
    pub utilization: BTreeMap<String, u32>,
    /// Its score by node from location constraints, node health and failures. A missing node scores 0.
    pub scores: BTreeMap<String, i32>,
    /// The nodes that are not possible owners only because a resource that it needs cannot run there.
    pub indirect_bans: Vec<String>,
    /// For a clone, the number of primitives in an instance. `None` means 1.
    pub primitives: Option<u32>,
    /// For a clone, the meta-attribute `clone-max`. `None` means the number of nodes.
    pub clone_max: Option<u32>,
    /// For a promotable clone, the meta-attribute `promoted-max`.
    pub promoted_max: u32,
    /// For a promotable clone, the nodes that it was promoted on.
    pub promoted_hosts: Vec<String>,
    /// For a promotable clone, the promotion score by node. It is not promoted on a missing node.
    pub promotion_scores: BTreeMap<String, i32>,
}

/// A colocation of two Pacemaker resources.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Colocation {
    /// The resource that is placed second.
    pub dependent: String,
    /// The resource that is placed first.
    pub primary: String,
    /// Positive for affinity and negative for anti-affinity. 1000000 is `INFINITY`.
    pub score: i32,
    /// Whether only the promoted instances of the primary count.
    pub promoted: bool,
    /// Whether `influence` is false, so that the dependent does not affect a running primary.
    pub noncritical: bool,
    /// The plan's rule that represents this colocation. If the rule is edited, it applies instead.
    pub rule: Option<String>,
}

/// A start order of two Pacemaker resources.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// The resource that starts first.
    pub first: String,
    /// The resource that waits for it.
    pub then: String,
    /// Whether it waits for a promotion.
    pub promoted: bool,
    /// Whether the order applies only when both start anyway.
    pub optional: bool,
    /// Whether `symmetrical` is false, so that a running resource is not stopped with the first.
    pub asymmetrical: bool,
}

impl Configuration {
    /// The resources that are VMs.
    pub fn vms(&self) -> impl Iterator<Item = &Resource> + Clone {
        self.resources.iter().filter(|resource| resource.kind == ResourceKind::Vm)
    }

    /// The clones without stickiness that other resources start after. Pacemaker may swap their instances between
    /// nodes, which restarts those resources.
    pub fn unstable_clones(&self) -> impl Iterator<Item = &Resource> {
        self.resources.iter().filter(|resource| {
            let is_needed = |order: &Order| !order.optional && order.first == resource.name;
            resource.kind == ResourceKind::Clone
                && resource.stickiness <= 0
                && self.orders.iter().any(is_needed)
        })
    }

    /// Maps each numeric VM priority to a [`Priority`]. The highest of two or more values is high,
    /// the lowest of three or more is low, and all others are medium.
    pub fn priority_levels(&self) -> BTreeMap<i32, Priority> {
        let priorities: BTreeSet<i32> = inserted(self.vms().map(|vm| vm.priority));
        let level = |position: usize| match priorities.len() {
            count @ 2.. if position + 1 == count => Priority::High,
            3.. if position == 0 => Priority::Low,
            _ => Priority::Medium,
        };
        let numbered = priorities.iter().enumerate();
        numbered.map(|(position, number)| (*number, level(position))).collect()
    }

    /// The longest fencing delay among the nodes whose names are selected.
    pub fn fencing_delay(&self, is_selected: impl Fn(&str) -> bool) -> Duration {
        let nodes = self.nodes.iter().filter(|node| is_selected(&node.name));
        let longest = nodes.map(|node| node.fencing_delay_milliseconds).max();
        Duration::from_millis(longest.unwrap_or(0).into())
    }

    /// The names of all utilization attributes.
    pub fn attributes(&self) -> BTreeSet<&String> {
        let node_capacities = self.nodes.iter().map(|node| &node.utilization);
        let resource_demands = self.resources.iter().map(|resource| &resource.utilization);
        node_capacities.chain(resource_demands).flat_map(BTreeMap::keys).collect()
    }

    /// Whether the numbers of scored nodes and of attributes are both within [`MAX_NAMES`].
    pub fn is_within_limits(&self) -> bool {
        let scores = self
            .resources
            .iter()
            .flat_map(|resource| [&resource.scores, &resource.promotion_scores]);
        let nodes: BTreeSet<&String> = inserted(scores.flat_map(BTreeMap::keys));
        nodes.len().max(self.attributes().len()) <= MAX_NAMES
    }

    /// Replaces every name of a node.
    pub fn rename_nodes(&mut self, rename: &dyn Fn(&str) -> String) {
        let mut names: Vec<&mut String> = Vec::new();
        for node in &mut self.nodes {
            names.push(&mut node.name);
            names.extend(&mut node.fenced_by);
        }
        for resource in &mut self.resources {
            names.extend(&mut resource.hosts);
            names.extend(&mut resource.indirect_bans);
            names.extend(&mut resource.promoted_hosts);
            for scores in [&mut resource.scores, &mut resource.promotion_scores] {
                for (node, score) in std::mem::take(scores) {
                    scores.insert(rename(&node), score);
                }
            }
        }
        for name in names {
            *name = rename(name);
        }
    }

    /// Replaces every name of a resource.
    pub fn rename_resources(&mut self, rename: &dyn Fn(&str) -> String) {
        let mut names: Vec<&mut String> = Vec::new();
        for resource in &mut self.resources {
            names.push(&mut resource.name);
            names.extend(&mut resource.group);
        }
        for colocation in &mut self.colocations {
            names.extend([&mut colocation.dependent, &mut colocation.primary]);
        }
        for order in &mut self.orders {
            names.extend([&mut order.first, &mut order.then]);
        }
        for name in names {
            *name = rename(name);
        }
    }
}
