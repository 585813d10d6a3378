//! Reads Pacemaker's CIB, as printed by `cibadmin --query`.
//!
//! Sizes come from utilization attributes. Sources: Pacemaker Explained, and the agents `VirtualDomain` and
//! `NodeUtilization` in resource-agents.

mod constraints;
mod dependencies;
mod health;
mod resources;
mod status;
mod values;
mod xml;

use std::collections::{BTreeMap, BTreeSet};

use super::Collected;
use super::cluster::VM_IS_DOWN;
use super::corosync::Corosync;
use super::envelope::Envelope;
use crate::base::problem::Problem;
use crate::model::CheckKind::{Capacity, Ha, Inventory, Quorum, Restart};
use crate::model::NoteResult::{Failed, NotExported, Unread};
use crate::model::{
    HostGroup, HostState, PlatformId, Power, Priority, QuorumRule, Scheduler, VmGroup, VmOverhead,
};
use crate::units::{CpuRatio, Memory};
use resources::Primitive;
use status::Status;
use values::Values;
use xml::Element;

/// Utilization attributes for memory in MiB. The agents set the first two.
const MEMORY: [&str; 5] = ["hv_memory", "host_memory", "memory", "ram", "mem"];
const CPU: &str = "cpu";

/// Whether a text is XML with the root element `cib`.
pub(super) fn detect(text: &str) -> bool {
    let mut rest = text.trim_start();
    for (start, end) in [("<?xml", "?>"), ("<!--", "-->")] {
        if let Some((_, after)) = rest
            .strip_prefix(start)
            .and_then(|inside| inside.split_once(end))
        {
            rest = after.trim_start();
        }
    }
    rest.strip_prefix("<cib")
        .is_some_and(|after| after.starts_with(|next: char| next.is_whitespace() || next == '>'))
}

struct Node<'a> {
    name: &'a str,
    id: &'a str,
    attributes: Values<'a>,
    utilization: Values<'a>,
}

/// Reads a CIB. The collector's envelope adds Corosync's settings.
pub(super) fn read(text: &str, envelope: Option<&Envelope<'_>>) -> Result<Collected, Problem> {
    let cib = xml::parse(text)?;
    let options = Values::new(cib.at("configuration/crm_config/cluster_property_set"));
    let name = Some(options.text("cluster-name")).filter(|name| !name.is_empty());
    let mut cluster = Collected::new(name.unwrap_or("Pacemaker"), PlatformId::KvmPacemaker);
    let nodes = cib
        .at("configuration/nodes/node")
        .into_iter()
        .map(|node| Node {
            name: node.get("uname"),
            id: node.get("id"),
            attributes: Values::new(node.at("instance_attributes")),
            utilization: Values::new(node.at("utilization")),
        });
    let nodes: Vec<Node<'_>> = nodes.collect();
    let primitives = resources::primitives(&cib);
    let vms: Vec<&Primitive<'_>> = primitives
        .iter()
        .filter(|one| one.is_vm && one.is_single())
        .collect();
    let memory = memory_attribute(&nodes, &vms);
    let status = status::read(&cib);
    if status.is_none() {
        cluster.note(
            Inventory,
            NotExported,
            "The CIB has no status section, so node states and current hosts are unknown.",
        );
    }
    add_hosts(&mut cluster, &nodes, memory, status.as_ref())?;
    add_vms(&mut cluster, &nodes, &vms, memory, status.as_ref());
    let status = status.unwrap_or_default();
    let unhealthy = health::banned_hosts(&mut cluster, &options, &nodes, &status);
    constraints::apply(
        &mut cluster,
        &cib,
        &primitives,
        &status,
        &unhealthy,
        options.flag("symmetric-cluster") == Some(false),
    );
    set_scheduler(&mut cluster, &options, &nodes, &primitives, memory);
    set_ha(&mut cluster, &options, &primitives);
    set_quorum(&mut cluster, &cib, &options, &nodes, envelope)?;
    for primitive in primitives
        .iter()
        .filter(|one| one.is_vm && !one.is_single())
    {
        cluster.flag(
            (
                Inventory,
                Unread,
                "These VMs are in clones or bundles and are left out: {}.",
            ),
            primitive.id,
        );
    }
    for name in &status.remote {
        // A guest node is one of the VMs.
        if !vms.iter().any(|vm| vm.meta.text("remote-node") == *name) {
            cluster.flag(
                (
                    Inventory,
                    Unread,
                    "Pacemaker Remote nodes are not modeled: {}.",
                ),
                name,
            );
        }
    }
    let conditional = vms
        .iter()
        .filter(|vm| vm.meta.is_partial || vm.utilization.is_partial)
        .map(|vm| vm.id);
    let of_nodes = nodes
        .iter()
        .filter(|node| node.attributes.is_partial || node.utilization.is_partial);
    let conditional = conditional.chain(of_nodes.map(|node| node.name));
    for name in conditional.chain(options.is_partial.then_some("crm_config")) {
        cluster.flag(
            (
                Inventory,
                Unread,
                "Attributes that depend on rules or references were not read: {}.",
            ),
            name,
        );
    }
    Ok(cluster)
}

/// Chooses the attribute that VMs have, preferring one that nodes have too.
fn memory_attribute(nodes: &[Node<'_>], vms: &[&Primitive<'_>]) -> &'static str {
    let on_nodes = |name: &&str| {
        nodes
            .iter()
            .any(|node| node.utilization.amount(name).is_some())
    };
    let on_vms =
        |name: &&str| vms.is_empty() || vms.iter().any(|vm| vm.utilization.amount(name).is_some());
    let mut names = MEMORY.into_iter().filter(on_vms);
    names
        .clone()
        .find(on_nodes)
        .or(names.next())
        .unwrap_or(MEMORY[0])
}

fn add_hosts(
    cluster: &mut Collected,
    nodes: &[Node<'_>],
    memory: &str,
    status: Option<&Status<'_>>,
) -> Result<(), Problem> {
    for node in nodes {
        let size = Memory::from_mib(node.utilization.amount(memory).unwrap_or(0).into());
        let cores = node.utilization.amount(CPU);
        let mut host = HostGroup::new(node.name, size, cores.unwrap_or(0));
        // Utilization is what is left for resources.
        host.reserve = (size > Memory::ZERO).then_some(Memory::ZERO);
        let transient = status.and_then(|status| status.online.get(node.name));
        let is = |name: &str| {
            node.attributes.is(name) || transient.is_some_and(|values| values.is(name))
        };
        if status.is_some() && transient.is_none() {
            host.state = HostState::Offline;
        } else if is("standby") || is("maintenance") {
            host.state = HostState::Maintenance;
        }
        cluster.add_host(node.name, host)?;
    }
    // Memory from a table is physical, so the platform's reserve and overhead apply to it.
    if cluster
        .plan
        .hosts
        .iter()
        .any(|host| host.memory > Memory::ZERO)
    {
        cluster.plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    }
    Ok(())
}

fn add_vms(
    cluster: &mut Collected,
    nodes: &[Node<'_>],
    vms: &[&Primitive<'_>],
    memory: &str,
    status: Option<&Status<'_>>,
) {
    let priority = |vm: &Primitive<'_>| vm.meta.score("priority").unwrap_or(0);
    let levels: Vec<i64> = vms
        .iter()
        .map(|vm| priority(vm))
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect();
    if levels.len() > 3 {
        cluster.note(
            Restart,
            NotExported,
            "The VMs have more than three priorities, and only three are simulated.",
        );
    }
    let unmanaged: BTreeSet<&str> = nodes
        .iter()
        .filter(|node| node.attributes.is("maintenance"))
        .map(|node| node.name)
        .collect();
    for primitive in vms {
        let size = Memory::from_mib(primitive.utilization.amount(memory).unwrap_or(0).into());
        let mut vm = VmGroup::new(
            primitive.id,
            size,
            primitive.utilization.amount(CPU).unwrap_or(0),
        );
        let own = priority(primitive);
        vm.priority = match levels.as_slice() {
            [_, .., highest] if own == *highest => Priority::High,
            [lowest, _, _, ..] if own == *lowest => Priority::Low,
            _ => Priority::Medium,
        };
        vm.restarts_to_move = !primitive.meta.is("allow-migrate");
        let host = status.and_then(|status| status.active.get(primitive.id).copied());
        let is_managed =
            primitive.meta.flag("is-managed") != Some(false) && !primitive.meta.is("maintenance");
        let should_run = !primitive
            .meta
            .text("target-role")
            .eq_ignore_ascii_case("stopped");
        if host.is_none() && (status.is_some() || !should_run) {
            vm.power = Power::Stopped;
            if should_run && is_managed {
                cluster.flag(VM_IS_DOWN, primitive.id);
            }
        } else if !is_managed || host.is_some_and(|host| unmanaged.contains(host)) {
            cluster.flag(
                (
                    Ha,
                    Unread,
                    "Pacemaker does not recover these VMs while they are unmanaged: {}.",
                ),
                primitive.id,
            );
        }
        cluster.add_vm(primitive.id, host.unwrap_or_default(), vm);
    }
}

fn set_scheduler(
    cluster: &mut Collected,
    options: &Values<'_>,
    nodes: &[Node<'_>],
    primitives: &[Primitive<'_>],
    memory: &str,
) {
    let scheduler = match options.text("placement-strategy") {
        "balanced" => Scheduler::PacemakerBalanced,
        "utilization" => Scheduler::PacemakerUtilization,
        "minimal" => Scheduler::PacemakerMinimal,
        _ => Scheduler::PacemakerDefault,
    };
    cluster.plan.policy.scheduler = Some(scheduler);
    let counts_resources = matches!(
        scheduler,
        Scheduler::PacemakerDefault | Scheduler::PacemakerUtilization
    );
    for primitive in primitives {
        if primitive.is_vm && primitive.meta.score("resource-stickiness").unwrap_or(0) <= 0 {
            const NOT_STICKY: &str = "These VMs have no resource-stickiness, so Pacemaker may move them after any failure: {}.";
            cluster.flag((Restart, NotExported, NOT_STICKY), primitive.id);
        } else if !primitive.is_vm && primitive.is_single() && counts_resources {
            const COUNTED: &str = "This placement strategy also counts resources that are not VMs, which is not simulated: {}.";
            cluster.flag((Restart, NotExported, COUNTED), primitive.id);
        }
    }
    if scheduler == Scheduler::PacemakerDefault {
        return;
    }
    let mut used = BTreeSet::new();
    for primitive in primitives {
        for &name in primitive
            .utilization
            .pairs
            .keys()
            .filter(|name| primitive.utilization.amount(name).is_some())
        {
            // A second attribute for memory adds no limit if it equals the first on every VM and is as large on nodes.
            let is_copy = primitive.utilization.amount(name)
                == primitive.utilization.amount(memory)
                && nodes
                    .iter()
                    .all(|node| node.utilization.amount(name) >= node.utilization.amount(memory));
            if !primitive.is_vm {
                cluster.flag(
                    (
                        Capacity,
                        Unread,
                        "The utilization of these other resources is not counted: {}.",
                    ),
                    primitive.id,
                );
            } else if name == CPU || !is_copy {
                used.insert(name);
            }
        }
    }
    if used.remove(CPU) {
        // Pacemaker does not overcommit any attribute.
        cluster.plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
        if scheduler == Scheduler::PacemakerBalanced {
            cluster.note(
                Restart,
                NotExported,
                "The strategy “balanced” also compares free CPUs, and only memory is simulated.",
            );
        }
    }
    for name in used {
        cluster.flag(
            (
                Capacity,
                Unread,
                "Pacemaker also enforces these utilization attributes, which are not counted: {}.",
            ),
            name,
        );
    }
}

fn set_ha(cluster: &mut Collected, options: &Values<'_>, primitives: &[Primitive<'_>]) {
    cluster.plan.policy.ha_enabled =
        Some(!options.is("maintenance-mode") && !options.is("stop-all-resources"));
    let is_enabled = |device: &Primitive<'_>| {
        device.is_fence_device
            && !device
                .meta
                .text("target-role")
                .eq_ignore_ascii_case("stopped")
    };
    if options
        .flag("fencing-enabled")
        .or(options.flag("stonith-enabled"))
        == Some(false)
    {
        cluster.note(
            Ha,
            Unread,
            "Fencing is disabled, so a VM can be started twice on the same disks. Enable fencing.",
        );
    } else if !options.is("have-watchdog") && !primitives.iter().any(is_enabled) {
        cluster.note(
            Ha,
            Failed,
            "The cluster has no fence device, so Pacemaker cannot recover a failed node's VMs.",
        );
    }
}

fn set_quorum(
    cluster: &mut Collected,
    cib: &Element,
    options: &Values<'_>,
    nodes: &[Node<'_>],
    envelope: Option<&Envelope<'_>>,
) -> Result<(), Problem> {
    if options.text("no-quorum-policy") == "ignore" {
        cluster.plan.policy.quorum = Some(QuorumRule::NotNeeded);
        return Ok(());
    }
    if cib.get("have-quorum") == "0" {
        cluster.note(
            Quorum,
            Failed,
            "The cluster had no quorum when it was collected.",
        );
    }
    if let Some(envelope) = envelope {
        let names: BTreeMap<&str, &str> = nodes.iter().map(|node| (node.id, node.name)).collect();
        let state = envelope
            .optional("qdevice")
            .and_then(|text| text.split_once(':'));
        let is_connected = state.is_some_and(|(_, state)| state.trim() == "Connected");
        let name_of = |id: &str| names.get(id).map(|name| (*name).to_owned());
        Corosync::parse(envelope.required("corosync")?).apply(cluster, is_connected, name_of);
    } else if nodes.len() == 2 {
        cluster.plan.policy.two_node = Some(true);
        cluster.note(
            Quorum,
            Unread,
            "Two nodes need Corosync's two_node option or a quorum device, and the CIB shows neither. Collect the cluster with pacemaker.sh.",
        );
    }
    Ok(())
}
