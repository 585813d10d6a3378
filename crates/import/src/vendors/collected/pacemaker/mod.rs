//! Reads Pacemaker's Cluster Information Base (CIB), as printed by `cibadmin --query`.
//!
//! Sizes come from utilization attributes. Sources: Pacemaker Explained, and the agents `VirtualDomain` and
//! `NodeUtilization` in resource-agents.
//!
//! A *primitive* is a single resource, such as a VM or a fence device. *Utilization* is a node's
//! capacity or a resource's demand, with memory in MiB. A missing size is stored as zero. The
//! *envelope* is the output of the collector script, which a bare CIB lacks.
//!
//! Hosts are added first, because scores use their names in the plan. VMs follow, and then the
//! constraints that refer to both.

mod constraints;
mod fencing;
mod graph;
mod health;
mod locations;
mod migration;
mod owners;
mod resources;
mod status;
mod values;
mod xml;

use std::collections::BTreeSet;

use headroom_model::base::problem::Problem;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::CheckKind::{Ha, Inventory, Quorum, Restart};
use headroom_model::model::NoteResult::{Failed, NotExported, Read, Unread};
use headroom_model::model::pacemaker as stored;
use headroom_model::model::pacemaker::{
    CPU_ATTRIBUTE, Configuration, MAX_NAMES, MEMORY_ATTRIBUTES,
};
use headroom_model::model::{
    HostGroup, HostState, PlatformId, Power, QuorumRule, Scheduler, VmGroup, VmOverhead, Witness,
};
use headroom_model::units::{CpuRatio, Memory};

use super::CollectedCluster;
use super::cluster::{AWAITS_RESTART, Finding, VM_IS_DOWN};
use super::corosync::Corosync;
use super::envelope::Envelope;
use fencing::Fencing;
use graph::ResourceGraph;
use resources::Primitive;
use status::Status;
use values::{Attributes, milliseconds};
use xml::Element;

/// Pacemaker's timeout for an operation that has none configured.
const DEFAULT_TIMEOUT_MILLISECONDS: u32 = 20_000;

/// Whether a text is XML with the root element `cib`.
pub(super) fn detect(text: &str) -> bool {
    let mut rest = text.trim_start();
    for (start, end) in [("<?xml", "?>"), ("<!--", "-->")] {
        if let Some((_, after)) = rest.strip_prefix(start).and_then(|inside| inside.split_once(end))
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
    /// Its name in the plan, which [`add_host`] returns. It is empty until then.
    host: String,
    is_online: bool,
    /// Its transient and permanent attributes.
    attributes: Attributes<'a>,
    utilization: Attributes<'a>,
}

impl Node<'_> {
    /// Whether it is in standby or maintenance, or about to leave the cluster.
    fn takes_no_resources(&self, primitives: &[Primitive<'_>]) -> bool {
        ["standby", "maintenance", "terminate"].iter().any(|name| self.attributes.is_enabled(name))
            || !matches!(self.attributes.text("shutdown"), "" | "0")
            || primitives.iter().any(|primitive| {
                primitive.causes_standby && locations::fail_count(primitive, self) > 0
            })
    }
}

/// Reads a CIB. The collector's envelope adds Corosync's settings.
pub(super) fn read(
    text: &str,
    envelope: Option<&Envelope<'_>>,
) -> Result<CollectedCluster, Problem> {
    let cib = xml::parse(text)?;
    let options = Attributes::new(cib.select("configuration/crm_config/cluster_property_set"));
    let name = Some(options.text("cluster-name")).filter(|name| !name.is_empty());
    let mut cluster = CollectedCluster::new(name.unwrap_or("Pacemaker"), PlatformId::KvmPacemaker);
    let status = status::read(&cib);
    let mut nodes = read_nodes(&cib, status.as_ref());
    let primitives = resources::primitives(&cib);
    let vms: Vec<&Primitive<'_>> =
        primitives.iter().filter(|primitive| primitive.is_vm && primitive.is_single()).collect();
    let memory_key = memory_attribute(&nodes, &vms);
    if status.is_none() {
        cluster.note(
            Inventory,
            NotExported,
            "The CIB has no status section, so node states and current hosts are unknown.",
        );
    }
    for node in &mut nodes {
        node.host = add_host(&mut cluster, node, &primitives, memory_key)?;
    }
    clear_vm_overhead(&mut cluster);
    let scheduler = read_scheduler(&options);
    set_policy(&mut cluster, scheduler, &options, &vms);
    add_vms(&mut cluster, &cib, &nodes, &vms, memory_key, status.as_ref(), scheduler);
    let status = status.unwrap_or_default();
    let mut configuration =
        read_configuration(&mut cluster, &cib, &options, &nodes, &primitives, &status);
    migration::read_settings(&mut cluster, &vms);
    if let Some(text) = envelope.and_then(|envelope| envelope.optional("devices")) {
        migration::read_devices(&mut cluster, text);
    }
    memory_key.clone_into(&mut configuration.memory_attribute);
    if let Some(text) = envelope.and_then(|envelope| envelope.optional("corosync")) {
        [configuration.token_milliseconds, configuration.consensus_milliseconds] =
            Corosync::parse(text).timeouts();
    }
    if configuration.is_within_limits() {
        cluster.plan.pacemaker = Some(Box::new(configuration));
    } else {
        let text = format!(
            "The CIB has more than {MAX_NAMES} nodes or utilization attributes, so it is not simulated in full."
        );
        cluster.note(Restart, Unread, &text);
    }
    set_quorum(&mut cluster, &cib, &options, &nodes, envelope)?;
    // Source: `sbd_cpg_membership_health_update` in SBD, which then requires both nodes.
    if fencing::has_only_watchdog(&options, &primitives)
        && cluster.plan.policy.two_node.take().is_some()
    {
        const TEXT: &str =
            "SBD without a disk resets the survivor of two nodes, so two_node does not count.";
        cluster.plan.policy.witness = Some(Witness::None);
        cluster.note(Quorum, Read, TEXT);
    }
    flag_unsupported_resources(&mut cluster, &primitives, &vms, &status);
    flag_conditional_attributes(&mut cluster, &primitives, &nodes, &options);
    Ok(cluster)
}

/// Reports the VMs and nodes that the plan cannot represent.
fn flag_unsupported_resources(
    cluster: &mut CollectedCluster,
    primitives: &[Primitive<'_>],
    vms: &[&Primitive<'_>],
    status: &Status<'_>,
) {
    for primitive in primitives.iter().filter(|primitive| primitive.is_vm && !primitive.is_single())
    {
        cluster.flag(
            Finding::blocking(
                Inventory,
                "These VMs are in clones or bundles and are left out: {}.",
            ),
            primitive.id,
        );
    }
    for name in &status.remote {
        // A guest node is one of the VMs.
        if !vms.iter().any(|vm| vm.meta.text("remote-node") == *name) {
            cluster.flag(
                Finding::blocking(Inventory, "Pacemaker Remote nodes are not modeled: {}."),
                name,
            );
        }
    }
}

/// Reports the resources, nodes and cluster options whose attributes were read only in part.
fn flag_conditional_attributes(
    cluster: &mut CollectedCluster,
    primitives: &[Primitive<'_>],
    nodes: &[Node<'_>],
    options: &Attributes<'_>,
) {
    let conditional = primitives
        .iter()
        .filter(|primitive| primitive.meta.is_partial || primitive.utilization.is_partial)
        .map(|primitive| primitive.id);
    let conditional_nodes =
        nodes.iter().filter(|node| node.attributes.is_partial || node.utilization.is_partial);
    let conditional = conditional.chain(conditional_nodes.map(|node| node.name));
    for name in conditional.chain(options.is_partial.then_some("crm_config")) {
        cluster.flag(
            Finding::blocking(
                Inventory,
                "Attributes that depend on rules or references were not read: {}.",
            ),
            name,
        );
    }
}

/// Reads the configured nodes. Without a status section, all count as online.
fn read_nodes<'a>(cib: &'a Element, status: Option<&Status<'a>>) -> Vec<Node<'a>> {
    let read = |node: &'a Element| {
        let transient = status.and_then(|status| status.online.get(node.get("uname")));
        Node {
            name: node.get("uname"),
            id: node.get("id"),
            host: String::new(),
            is_online: status.is_none() || transient.is_some(),
            attributes: transient
                .cloned()
                .unwrap_or_default()
                .or(&Attributes::new(node.select("instance_attributes"))),
            utilization: Attributes::new(node.select("utilization")),
        }
    };
    cib.select("configuration/nodes/node").into_iter().map(read).collect()
}

/// Reads the resources, constraints and fencing, and derives the VMs' owners, rules and priorities from them.
fn read_configuration(
    cluster: &mut CollectedCluster,
    cib: &Element,
    options: &Attributes<'_>,
    nodes: &[Node<'_>],
    primitives: &[Primitive<'_>],
    status: &Status<'_>,
) -> Configuration {
    let mut configuration = Configuration::default();
    let defaults = Attributes::new(cib.select("configuration/rsc_defaults/meta_attributes"));
    configuration.stickiness = defaults.score("resource-stickiness").unwrap_or(0);
    for node in nodes {
        let mut stored = stored::Node::default();
        (stored.name, stored.utilization) = (node.host.clone(), node.utilization.amounts());
        configuration.nodes.push(stored);
    }
    let mut graph = ResourceGraph::new(cluster, cib, primitives, status);
    let is_opt_in = options.flag("symmetric-cluster") == Some(false);
    locations::apply_constraints(cluster, &mut graph, cib, nodes, is_opt_in);
    let unhealthy = health::banned_hosts(cluster, options, nodes);
    locations::apply_status(&mut graph, primitives, nodes, status, &unhealthy);
    constraints::read(cluster, &graph, cib, &mut configuration);
    // Owners and fencing read the scores, so they must follow the steps above.
    owners::apply(cluster, &mut graph, &mut configuration);
    if !is_opt_in && locations::name_their_nodes(cib) {
        owners::record_avoided_hosts(cluster, &graph);
    }
    Fencing::new(cib, options, nodes, primitives, &graph).apply(cluster, &mut configuration.nodes);
    configuration.resources = graph.resources;
    for clone in configuration.unstable_clones() {
        const UNSTABLE: &str = "These clones have no stickiness: {}. Pacemaker may swap their instances after any change, which reboots the VMs that need them. Set their resource-stickiness to 1.";
        cluster.flag(Finding::informational(Restart, UNSTABLE), &clone.name);
    }
    let levels = configuration.priority_levels();
    for (resource, vm) in graph.vms {
        cluster.plan.vms[vm].priority = levels[&configuration.resources[resource].priority];
    }
    configuration
}

/// Chooses the utilization attribute for memory among those that VMs have, preferring one that
/// nodes have too.
fn memory_attribute(nodes: &[Node<'_>], vms: &[&Primitive<'_>]) -> &'static str {
    let on_nodes = |name: &&str| nodes.iter().any(|node| node.utilization.amount(name).is_some());
    let on_vms =
        |name: &&str| vms.is_empty() || vms.iter().any(|vm| vm.utilization.amount(name).is_some());
    let mut names = MEMORY_ATTRIBUTES.into_iter().filter(on_vms);
    names.clone().find(on_nodes).or(names.next()).unwrap_or(MEMORY_ATTRIBUTES[0])
}

/// Adds a node as a host, and returns its unique name in the plan.
fn add_host(
    cluster: &mut CollectedCluster,
    node: &Node<'_>,
    primitives: &[Primitive<'_>],
    memory_key: &str,
) -> Result<String, Problem> {
    let size = Memory::from_mib(node.utilization.amount(memory_key).unwrap_or(0).into());
    let cores = node.utilization.amount(CPU_ATTRIBUTE);
    let mut host = HostGroup::new(node.name, size, cores.unwrap_or(0));
    // A node's utilization is the capacity available to resources, so no reserve applies.
    host.reserve = (size > Memory::ZERO).then_some(Memory::ZERO);
    if !node.is_online {
        host.state = HostState::Offline;
    } else if node.takes_no_resources(primitives) {
        host.state = HostState::Maintenance;
    }
    cluster.add_host(node.name, host)?;
    Ok(cluster.host_name(node.name).unwrap_or_default().to_owned())
}

/// Sets the VM overhead to zero if the CIB has node sizes, because Pacemaker adds none to utilization.
///
/// Otherwise, the sizes must come from a host table that is imported with the CIB. That memory is
/// physical, so the platform's default overhead still applies.
fn clear_vm_overhead(cluster: &mut CollectedCluster) {
    if cluster.plan.hosts.iter().any(|host| host.memory > Memory::ZERO) {
        cluster.plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    }
}

/// Adds the VMs, and reports those that are down, unmanaged or active on several nodes.
fn add_vms(
    cluster: &mut CollectedCluster,
    cib: &Element,
    nodes: &[Node<'_>],
    vms: &[&Primitive<'_>],
    memory_key: &str,
    status: Option<&Status<'_>>,
    scheduler: Scheduler,
) {
    let defaults = Attributes::new(cib.select("configuration/op_defaults/meta_attributes"));
    let timeout = milliseconds(defaults.text("timeout")).unwrap_or(DEFAULT_TIMEOUT_MILLISECONDS);
    let enforces_utilization = scheduler != Scheduler::PacemakerDefault;
    // The node capacities that are too small for a VM that is down.
    let mut exhausted = BTreeSet::new();
    let nodes_in_maintenance: Interner<&str> = nodes
        .iter()
        .filter(|node| node.attributes.is_enabled("maintenance"))
        .map(|node| node.name)
        .collect();
    for primitive in vms {
        let size = Memory::from_mib(primitive.utilization.amount(memory_key).unwrap_or(0).into());
        let mut vm = VmGroup::new(
            primitive.id,
            size,
            primitive.utilization.amount(CPU_ATTRIBUTE).unwrap_or(0),
        );
        vm.restarts_to_move = !primitive.meta.is_enabled("allow-migrate");
        vm.migration_timeout_seconds = Some(primitive.migration_timeout.unwrap_or(timeout) / 1_000);
        let active = status.map_or(&[][..], |status| status.active(primitive.id));
        if active.len() > 1 {
            const MULTIPLY_ACTIVE: &str = "These VMs are recorded as active on several nodes: {}. Collect the inventory again.";
            cluster.flag(Finding::blocking(Ha, MULTIPLY_ACTIVE).about_vms(), primitive.id);
        }
        let mut host = active.last().copied();
        let (is_managed, should_run) = (!primitive.is_unmanaged(), !primitive.is_disabled());
        let may_start = || {
            !(enforces_utilization && exceeded_attributes(primitive, nodes).next().is_some())
                && status.is_some_and(|status| {
                    nodes.iter().any(|node| {
                        node.is_online && !status.has_hard_error(primitive.id, node.name)
                    })
                })
        };
        let failed_node = nodes.iter().find(|node| !node.is_online);
        if let Some(node) =
            failed_node.filter(|_| host.is_none() && should_run && is_managed && may_start())
        {
            // Fencing erases a node's history, so the VM's last host is unknown.
            host = Some(node.name);
            cluster.flag(AWAITS_RESTART, primitive.id);
        }
        // Without a status section, no VM has a host, and only disabled ones count as stopped.
        if host.is_none() && (status.is_some() || !should_run) {
            vm.power = Power::Stopped;
            if should_run && is_managed {
                cluster.flag(VM_IS_DOWN, primitive.id);
                if enforces_utilization {
                    exhausted.extend(exceeded_attributes(primitive, nodes));
                }
            }
        } else if !is_managed || host.is_some_and(|host| nodes_in_maintenance.contains(host)) {
            cluster.flag(
                Finding::blocking(
                    Ha,
                    "Pacemaker does not recover these VMs while they are unmanaged: {}.",
                ),
                primitive.id,
            );
        }
        cluster.add_vm(primitive.id, host.unwrap_or_default(), vm);
    }
    if !exhausted.is_empty() {
        let limits = Vec::from_iter(exhausted).join(" and ");
        let text = format!(
            "VMs are down because the placement strategy enforces utilization, and no node has more than {limits}. Raise that on the nodes, or set placement-strategy to default. Either starts the VMs at once."
        );
        cluster.note(Ha, Failed, &text);
    }
}

/// The utilization attributes for which a VM's demand exceeds every node's capacity. Each is
/// formatted with the largest capacity, as in `hv_memory=0`.
fn exceeded_attributes(vm: &Primitive<'_>, nodes: &[Node<'_>]) -> impl Iterator<Item = String> {
    vm.utilization.amounts().into_iter().filter_map(|(name, needed)| {
        let largest =
            nodes.iter().filter_map(|node| node.utilization.amount(&name)).max().unwrap_or(0);
        (needed > largest).then(|| format!("{name}={largest}"))
    })
}

fn read_scheduler(options: &Attributes<'_>) -> Scheduler {
    match options.text("placement-strategy").to_ascii_lowercase().as_str() {
        "balanced" => Scheduler::PacemakerBalanced,
        "utilization" => Scheduler::PacemakerUtilization,
        "minimal" => Scheduler::PacemakerMinimal,
        _ => Scheduler::PacemakerDefault,
    }
}

fn set_policy(
    cluster: &mut CollectedCluster,
    scheduler: Scheduler,
    options: &Attributes<'_>,
    vms: &[&Primitive<'_>],
) {
    let policy = &mut cluster.plan.policy;
    policy.scheduler = Some(scheduler);
    policy.ha_enabled =
        Some(!options.is_enabled("maintenance-mode") && !options.is_enabled("stop-all-resources"));
    // These strategies do not overcommit any attribute.
    if scheduler != Scheduler::PacemakerDefault
        && vms.iter().any(|vm| vm.utilization.amount(CPU_ATTRIBUTE).is_some())
    {
        policy.vcpus_per_core = Some(CpuRatio::new(1));
    }
}

fn set_quorum(
    cluster: &mut CollectedCluster,
    cib: &Element,
    options: &Attributes<'_>,
    nodes: &[Node<'_>],
    envelope: Option<&Envelope<'_>>,
) -> Result<(), Problem> {
    if options.text("no-quorum-policy") == "ignore" {
        cluster.plan.policy.quorum = Some(QuorumRule::NotNeeded);
        return Ok(());
    }
    if cib.get("have-quorum") == "0" {
        cluster.note(Quorum, Failed, "The cluster had no quorum when it was collected.");
    }
    if let Some(envelope) = envelope {
        let names: Lookup<&str, &str> = nodes.iter().map(|node| (node.id, node.name)).collect();
        let state = envelope.optional("qdevice").and_then(|text| text.split_once(':'));
        let is_connected = state.is_some_and(|(_, state)| state.trim() == "Connected");
        let name_of = |id: &str| names.get(id).map(|name| (*name).to_owned());
        Corosync::parse(envelope.required("corosync")?).apply(cluster, is_connected, name_of);
    } else if nodes.len() == 2 {
        cluster.plan.policy.two_node = Some(true);
        cluster.note(
            Quorum,
            Unread,
            "Two nodes need Corosync's two_node option or a quorum device, and the CIB shows \
             neither. Collect the cluster with pacemaker.sh.",
        );
    }
    Ok(())
}
