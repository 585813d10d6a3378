//! Finds out whether each node can be fenced, from which nodes, and after what delay.
//!
//! An *executor* is a node that can operate a fence device. Every node on which the device is
//! enabled and not banned is one, regardless of where its resource runs.
//!
//! Sources: “Fencing” in Pacemaker Explained, and `daemons/fenced` in Pacemaker.
//!
//! A *level* of the fencing topology is a list of devices that must all succeed, so it has the
//! worst coverage of its devices and only their common executors. Levels are alternatives, so a
//! node has the best coverage of its levels and the executors of all that work. Without levels,
//! each device is an alternative. Watchdog fencing is the fallback.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::model::CheckKind::Ha;
use headroom_model::model::NoteResult::{Failed, Unread};
use headroom_model::model::pacemaker as stored;

use super::super::CollectedCluster;
use super::super::cluster::Finding;
use super::Node;
use super::graph::ResourceGraph;
use super::resources::Primitive;
use super::values::{Attributes, milliseconds};
use super::xml::Element;

/// Agents that power nothing off, and so cannot confirm that a node without power is down.
const AUXILIARY_AGENTS: [&str; 2] = ["fence_kdump", "fence_heuristics_ping"];
/// How long `fence_kdump` waits for a message by default, from fence_kdump(8).
const KDUMP_MILLISECONDS: u32 = 60_000;
/// A negative watchdog timeout means twice SBD's, which is 5 s by default.
const AUTOMATIC_WATCHDOG_MILLISECONDS: u32 = 10_000;

const NO_DEVICE: Finding = Finding::failed(
    Ha,
    "No working fence device covers {}. The VMs of a node that cannot be fenced stay down. Add, enable or repair its device, and check it with “stonith_admin --list NODE”.",
);
const UNKNOWN_DEVICE: Finding = Finding::blocking(
    Ha,
    "The inventory does not show whether a fence device covers {}. Check it with “stonith_admin --list NODE”, and set pcmk_host_list on the device.",
);
const ASSUMED_DEVICE: Finding = Finding::informational(
    Ha,
    "The inventory does not list the targets of every fence device, so coverage of {} is assumed. Check it with “stonith_admin --list NODE”.",
);

/// Whether a device can fence a node, from the worst case to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Coverage {
    No,
    /// The configuration suggests that the node may not be a target, or could not be evaluated.
    Unknown,
    /// The device lists no targets, and nothing suggests that it excludes the node.
    Assumed,
    /// The configuration covers the node explicitly, or covers all nodes.
    Listed,
}

/// Whether SBD runs without a disk, and is the only way to fence a node.
pub(super) fn has_only_watchdog(options: &Attributes<'_>, primitives: &[Primitive<'_>]) -> bool {
    let mut devices = primitives.iter().filter(|primitive| primitive.is_fence_device);
    options.is_enabled("have-watchdog") && devices.all(|device| device.agent == "fence_watchdog")
}

struct Device<'a> {
    primitive: &'a Primitive<'a>,
    /// The hosts that can use it.
    executors: BTreeSet<&'a String>,
    /// The node that the device presumably fences if it has no host list, and its coverage of all
    /// other nodes.
    presumed_target: Option<(&'a str, Coverage)>,
}

/// One way to fence a node: a device, or a level of the topology.
struct FenceMethod<'a> {
    coverage: Coverage,
    executors: BTreeSet<&'a String>,
    /// In milliseconds.
    delay: u32,
}

pub(super) struct Fencing<'a> {
    devices: BTreeMap<&'a str, Device<'a>>,
    levels: Vec<&'a Element>,
    nodes: &'a [Node<'a>],
    options: &'a Attributes<'a>,
    /// The milliseconds after which a failed node has reset itself, if watchdog fencing is on.
    watchdog: Option<u32>,
}

impl<'a> Fencing<'a> {
    pub(super) fn new(
        cib: &'a Element,
        options: &'a Attributes<'a>,
        nodes: &'a [Node<'a>],
        primitives: &'a [Primitive<'a>],
        graph: &ResourceGraph<'_>,
    ) -> Self {
        let fence_devices: Vec<&Primitive<'_>> =
            primitives.iter().filter(|primitive| primitive.is_fence_device).collect();
        let mut levels = cib.select("configuration/fencing-topology/fencing-level");
        levels.sort_by_key(|level| level.get("index").parse::<u32>().ok());
        let timeout =
            ["fencing-watchdog-timeout", "stonith-watchdog-timeout"].map(|name| options.text(name));
        let watchdog = timeout.into_iter().find_map(|text| {
            if text.starts_with('-') {
                Some(AUTOMATIC_WATCHDOG_MILLISECONDS)
            } else {
                milliseconds(text)
            }
        });
        Fencing {
            devices: fence_devices
                .iter()
                .map(|primitive| {
                    (primitive.id, Device::new(primitive, nodes, graph, fence_devices.len() > 1))
                })
                .collect(),
            levels,
            nodes,
            options,
            watchdog: watchdog.filter(|time| *time > 0 && options.is_enabled("have-watchdog")),
        }
    }

    /// Reports the nodes that cannot be fenced, and stores the delays and executors of the others.
    pub(super) fn apply(&self, cluster: &mut CollectedCluster, stored: &mut [stored::Node]) {
        if self.options.flag("fencing-enabled").or(self.options.flag("stonith-enabled"))
            == Some(false)
        {
            return cluster.note(
                Ha,
                Unread,
                "Fencing is disabled, so a VM can be started twice on the same disks. Add a \
                 fence device for each node, then enable fencing. Check with “crm_mon -1” first \
                 that all nodes are online, because Pacemaker fences a lost node at once.",
            );
        }
        if self.devices.is_empty() && self.watchdog.is_none() {
            return cluster.note(
                Ha,
                Failed,
                "The cluster has no fence device, so Pacemaker cannot recover a failed node's VMs.",
            );
        }
        let online_count = self.nodes.iter().filter(|node| node.is_online).count();
        for (node, stored) in
            self.nodes.iter().zip(stored).filter(|(node, _)| node.is_online && online_count > 1)
        {
            let method = self.combined_method(node);
            match method.coverage {
                Coverage::No => cluster.flag(NO_DEVICE.about_hosts(), node.name),
                Coverage::Unknown => cluster.flag(UNKNOWN_DEVICE.about_hosts(), node.name),
                Coverage::Assumed => cluster.flag(ASSUMED_DEVICE, node.name),
                Coverage::Listed => {}
            }
            // This delay applies only if the survivors are not a majority.
            let priority_delay = milliseconds(self.options.text("priority-fencing-delay"))
                .filter(|_| online_count == 2);
            stored.fencing_delay_milliseconds =
                method.delay.saturating_add(priority_delay.unwrap_or(0));
            // `fenced_by` stays empty if every other online node is an executor.
            if method.executors.len() + 1 < online_count {
                stored.fenced_by = method.executors.into_iter().cloned().collect();
            }
        }
    }

    /// All ways to fence a node, combined. A node with fencing levels uses only those.
    fn combined_method(&self, node: &Node<'_>) -> FenceMethod<'a> {
        let applies = |level: &&&Element| match level.get("target-attribute") {
            "" => {
                level.get("target").eq_ignore_ascii_case(node.name)
                    || level.get("target-pattern") == ".*"
            }
            name => node.attributes.text(name) == level.get("target-value"),
        };
        let levels: Vec<&&Element> = self.levels.iter().filter(applies).collect();
        let mut methods: Vec<FenceMethod<'_>> = if levels.is_empty() {
            self.devices.keys().map(|id| self.level_method(id, node)).collect()
        } else {
            levels.iter().map(|level| self.level_method(level.get("devices"), node)).collect()
        };
        let works = |method: &FenceMethod<'_>| method.coverage >= Coverage::Assumed;
        // Levels are tried in order until one works, so their delays add up. Without levels, assume
        // the slowest working device.
        let attempted =
            methods.iter().take(methods.iter().position(works).map_or(0, |index| index + 1));
        let delay = if levels.is_empty() {
            methods
                .iter()
                .filter(|method| works(method))
                .map(|method| method.delay)
                .max()
                .unwrap_or(0)
        } else {
            attempted.map(|method| method.delay).fold(0, u32::saturating_add)
        };
        let mut coverage =
            methods.iter().map(|method| method.coverage).max().unwrap_or(Coverage::No);
        if self.levels.iter().any(|level| !matches!(level.get("target-pattern"), "" | ".*")) {
            // Patterns other than `.*` are not evaluated, so such a level may apply to this node.
            coverage = coverage.min(Coverage::Unknown);
        }
        // A `fence_watchdog` device limits watchdog fencing to its own targets.
        let is_limited =
            self.devices.values().any(|device| device.primitive.agent == "fence_watchdog");
        if let Some(timeout) = self.watchdog.filter(|_| !is_limited) {
            return FenceMethod {
                delay: if coverage >= Coverage::Assumed { delay } else { timeout },
                coverage: Coverage::Listed,
                // The node resets itself, so it needs no particular executor.
                executors: BTreeSet::new(),
            };
        }
        methods.retain(works);
        let executors = methods.into_iter().flat_map(|method| method.executors).collect();
        FenceMethod { coverage, executors, delay }
    }

    /// The method in which all devices of a comma-separated list must succeed.
    fn level_method(&self, ids: &str, node: &Node<'_>) -> FenceMethod<'a> {
        let others = self.nodes.iter().filter(|other| other.name != node.name);
        let mut method = FenceMethod {
            coverage: Coverage::Listed,
            executors: others.map(|other| &other.host).collect(),
            delay: 0,
        };
        let mut powers_off = false;
        for id in ids.split(',') {
            let Some(device) = self.devices.get(id.trim()) else {
                method.executors.clear();
                break;
            };
            let (coverage, wait) = match (device.primitive.agent, self.watchdog) {
                ("fence_kdump", _) => (Coverage::No, KDUMP_MILLISECONDS),
                ("fence_watchdog", None) => (Coverage::No, 0),
                ("fence_watchdog", Some(timeout)) => (device.coverage(node.name), timeout),
                _ => (device.coverage(node.name), device.delay(node.name)),
            };
            powers_off |= !AUXILIARY_AGENTS.contains(&device.primitive.agent);
            method.coverage = method.coverage.min(coverage);
            method.executors.retain(|host| device.executors.contains(host));
            method.delay = method.delay.saturating_add(wait);
        }
        if method.executors.is_empty() || !powers_off {
            method.coverage = Coverage::No;
        }
        method
    }
}

impl<'a> Device<'a> {
    fn new(
        primitive: &'a Primitive<'a>,
        nodes: &'a [Node<'a>],
        graph: &ResourceGraph<'_>,
        has_other_devices: bool,
    ) -> Self {
        // A ban on the first member of the device's group also applies to the device.
        let mut ids = vec![primitive.id];
        ids.extend(
            primitive.top_level.children_named("primitive").next().map(|first| first.get("id")),
        );
        let is_banned = |node: &Node<'_>| {
            let mut resources = ids.iter().flat_map(|id| graph.find(id));
            resources.any(|resource| {
                graph.resources[*resource].scores.get(&node.host).is_some_and(|score| *score < 0)
            })
        };
        let unique_node = |test: &dyn Fn(&Node<'_>) -> bool| match nodes
            .iter()
            .filter(|node| test(node))
            .collect::<Vec<_>>()[..]
        {
            [node] => Some(node.name),
            _ => None,
        };
        // Infer the target from a node name in the device's ID, or from the only node that the
        // device is banned from.
        let named_in_id = unique_node(&|node| contains_name(primitive.id, node.name))
            .map(|node| (node, Coverage::No));
        let only_banned = unique_node(&is_banned)
            .filter(|_| has_other_devices)
            .map(|node| (node, Coverage::Unknown));
        let usable = nodes
            .iter()
            .filter(|node| node.is_online && !is_banned(node) && !primitive.is_disabled());
        Device {
            primitive,
            executors: usable.map(|node| &node.host).collect(),
            presumed_target: named_in_id.or(only_banned),
        }
    }

    /// Whether the device can fence a node. Listed targets take precedence over the presumed one.
    fn coverage(&self, node: &str) -> Coverage {
        let parameters = &self.primitive.parameters;
        let listed = |name: &str| parameters.text(name).split([' ', '\t', ',', ';']);
        let mapped = entries(parameters.text("pcmk_host_map")).map(|(name, _)| name);
        let mut targets: Vec<&str> = listed("pcmk_host_list").chain(mapped).collect();
        // Agents from Linux-HA report this parameter as their targets.
        if targets.iter().all(|name| name.is_empty()) {
            targets = listed("hostlist").filter(|name| *name != "all").collect();
        }
        targets.retain(|name| !name.is_empty());
        match (parameters.text("pcmk_host_check"), self.presumed_target) {
            // Some parameters depend on rules or references, and were not read.
            _ if parameters.is_partial => Coverage::Unknown,
            // Without a host check, the device is used for any node.
            ("none", _) => Coverage::Listed,
            _ if targets.iter().any(|name| name.eq_ignore_ascii_case(node)) => Coverage::Listed,
            ("static-list", _) => Coverage::No,
            // By default, a list of targets is complete. Other checks may find more at run time.
            ("", _) if !targets.is_empty() => Coverage::No,
            _ if !targets.is_empty() => Coverage::Unknown,
            (_, Some((target, other_coverage))) if target != node => other_coverage,
            _ => Coverage::Assumed,
        }
    }

    /// The longest delay. `pcmk_delay_max` includes the base, and the agent's own delay comes on top.
    fn delay(&self, node: &str) -> u32 {
        let text = |name: &str| self.primitive.parameters.text(name);
        let base = text("pcmk_delay_base");
        let node_entry = entries(base).find(|(name, _)| name.eq_ignore_ascii_case(node));
        let base = milliseconds(node_entry.map_or(base, |(_, time)| time));
        let longest = milliseconds(text("pcmk_delay_max")).filter(|time| *time > 0).or(base);
        longest.unwrap_or(0).saturating_add(milliseconds(text("delay")).unwrap_or(0))
    }
}

/// The entries of a map such as `node1:1;node2:2,3`.
fn entries(map: &str) -> impl Iterator<Item = (&str, &str)> {
    map.split([' ', '\t', ';']).filter_map(|entry| entry.split_once([':', '=']))
}

/// Whether an id contains a node's short name as a whole word.
fn contains_name(id: &str, node: &str) -> bool {
    let short = node.split('.').next().unwrap_or(node);
    id.match_indices(short).any(|(index, _)| {
        !id[..index].ends_with(char::is_alphanumeric)
            && !id[index + short.len()..].starts_with(char::is_alphanumeric)
    })
}
