//! Calculates the memory that a Ganeti node has available for instances.
//!
//! free = min(reported free, total − own − running instances). The plan expresses this as a host
//! reserve: the node's own memory plus any memory that is unaccounted for.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{HostGroup, HostState};
use headroom_model::units::{Memory, excerpt};

use super::records::{ClusterDump, Instance, Node, NodeIndices, Resources, Storage};
use crate::problems::Problems;
use crate::values::names::checked_name;

/// hcheck warns about unaccounted memory or disk space only above these amounts.
const MAX_UNACCOUNTED_MEMORY: Memory = Memory::from_mib(512);
const MAX_UNACCOUNTED_DISK: Memory = Memory::from_mib(1024);
/// The memory and disk space that instances use, by node index.
pub(super) struct NodeUsage {
    memory: Vec<Memory>,
    disk: Vec<Memory>,
}

impl NodeUsage {
    pub(super) fn new(dump: &ClusterDump<'_>, nodes: &NodeIndices) -> NodeUsage {
        let mut usage = NodeUsage {
            memory: vec![Memory::ZERO; dump.nodes.len()],
            disk: vec![Memory::ZERO; dump.nodes.len()],
        };
        for instance in dump.instances.iter().filter(|vm| !vm.forthcoming) {
            if instance.uses_memory {
                add_usage(&mut usage.memory, nodes, instance.primary, instance.memory);
            }
            for node in nodes_with_disk(instance) {
                add_usage(&mut usage.disk, nodes, node, instance.disk);
            }
        }
        usage
    }
}

fn add_usage(amounts: &mut [Memory], nodes: &NodeIndices, node: &str, amount: Memory) {
    if let Some(&index) = nodes.get(node) {
        let sum = &mut amounts[index as usize];
        *sum = sum.plus(amount);
    }
}

fn nodes_with_disk<'a>(instance: &Instance<'a>) -> impl Iterator<Item = &'a str> + use<'a> {
    let primary = (instance.storage != Storage::Shared).then_some(instance.primary);
    let secondary = match instance.storage {
        Storage::Drbd => instance.secondary,
        Storage::Local | Storage::Shared => None,
    };
    primary.into_iter().chain(secondary)
}

/// Converts the node at `index` to a host.
pub(super) fn to_host(
    node: &Node<'_>,
    index: usize,
    usage: &NodeUsage,
    problems: &mut Problems,
) -> Result<HostGroup, Problem> {
    let name = checked_name(node.name, node.line)?;
    if node.offline {
        problems.warn(
            code::GANETI_OFFLINE,
            Place::Host(index, "hosts[].state"),
            format!("Node {} is offline.", excerpt(&name)),
            "It runs no instances. Set it to in service to count its capacity.",
        );
    }
    let (memory, cores, reserve) = match &node.resources {
        Some(resources) => {
            let reserve = host_reserve(node, resources, index, usage, problems);
            (resources.memory, resources.cores, Some(reserve))
        }
        // Nothing is known about a node that cannot be reached.
        None => (Memory::ZERO, 0, None),
    };
    Ok(HostGroup {
        reserve,
        state: if node.offline { HostState::Offline } else { HostState::InService },
        ..HostGroup::new(&name, memory, cores)
    })
}

/// The node's own memory plus any that is unaccounted for. Warns if the reported amounts do not add
/// up.
fn host_reserve(
    node: &Node<'_>,
    resources: &Resources,
    index: usize,
    usage: &NodeUsage,
    problems: &mut Problems,
) -> Memory {
    let (used, disk_used) = (usage.memory[index], usage.disk[index]);
    let accounted = resources.node_memory.plus(used).plus(resources.free);
    let unaccounted = resources.memory.minus(accounted);
    let unaccounted_disk = resources.disk.minus(disk_used.plus(resources.free_disk));
    if unaccounted > MAX_UNACCOUNTED_MEMORY || unaccounted_disk > MAX_UNACCOUNTED_DISK {
        problems.warn(
            code::GANETI_UNACCOUNTED,
            Place::Host(index, "hosts[].reserveMib"),
            format!(
                "Node {} has {unaccounted} of memory and {unaccounted_disk} of disk space that \
                 are neither free nor used by a running instance.",
                excerpt(node.name)
            ),
            "That memory is counted as host reserve. Check what uses it.",
        );
    }
    if accounted > resources.memory {
        problems.warn(
            code::GANETI_FREE_TOO_LARGE,
            Place::Host(index, "hosts[].reserveMib"),
            format!(
                "Node {} reports {} of free memory, {} more than its instances leave.",
                excerpt(node.name),
                resources.free,
                accounted.minus(resources.memory)
            ),
            "As in Ganeti, the smaller value is used, because instances may grow to their full \
             size.",
        );
    }
    resources.node_memory.plus(unaccounted)
}
