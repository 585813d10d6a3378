//! Restricts each VM to the nodes whose labels, taints and devices let its pod start.

use headroom_model::base::Lookup;
use headroom_model::model::HostState;
use serde_json::Value;

use super::objects::{Guest, Node, Objects, Resources, SCHEDULABLE, Spec, may_be_same_cluster};
use super::selectors::{HOSTNAME, REQUIRED, matches_node};
use crate::inventory::{Inventory, VmRecord};
use crate::transforms::rules::{RuleEffect, UNSUPPORTED, apply_to_vm};
use crate::values::states;

const ARCHITECTURE: &str = "kubernetes.io/arch";

/// A node on which KubeVirt runs.
struct Candidate<'a> {
    node: &'a Node,
    is_in_service: bool,
}

/// Sets the state of tainted nodes, and the possible owners of the VMs.
pub(super) fn apply(inventory: &mut Inventory, objects: &Objects) {
    let tolerations = objects
        .guests
        .iter()
        .map(|guest| tolerations(objects, guest, &inventory.vms[guest.vm_index]));
    let tolerations = Vec::from_iter(tolerations);
    let has_labels = objects.nodes.iter().any(|node| node.labels.contains_key(SCHEDULABLE));
    let mut candidates = Vec::new();
    for node in &objects.nodes {
        let mut guests = objects.guests.iter().zip(&tolerations);
        let takes_vms = node.taints.is_empty()
            || guests.any(|(guest, tolerations)| {
                may_be_same_cluster(&node.cluster, &guest.cluster) && admits(node, tolerations)
            });
        let own = if takes_vms { HostState::InService } else { HostState::Maintenance };
        let mut state =
            node.taints.iter().filter_map(|taint| taint.state()).fold(own, states::worse);
        let hosts = inventory.hosts.iter_mut().filter(|record| record.host.name == node.name);
        for record in
            hosts.filter(|record| may_be_same_cluster(&record.cluster.name, &node.cluster))
        {
            state = states::worse(record.host.state, state);
            record.host.state = state;
        }
        if !has_labels || node.labels.contains_key(SCHEDULABLE) {
            candidates.push(Candidate { node, is_in_service: state == HostState::InService });
        }
    }
    let mut scarce_by_cluster = Lookup::default();
    for (guest, tolerations) in objects.guests.iter().zip(&tolerations) {
        let candidates = candidates
            .iter()
            .filter(|host| may_be_same_cluster(&host.node.cluster, &guest.cluster));
        let (candidates, record) = (Vec::from_iter(candidates), &mut inventory.vms[guest.vm_index]);
        restrict(record, guest, tolerations, &candidates);
        let scarce = scarce_by_cluster.entry(&guest.cluster).or_insert_with(|| {
            scarce_resources(
                objects.requests.get(&guest.cluster).map_or(&[], Vec::as_slice),
                &candidates,
            )
        });
        for name in guest.specs().flat_map(|spec| spec.requests.keys()) {
            if scarce.contains(&name.as_str()) {
                record.flag(&UNSUPPORTED, &format!("a node may run out of {name}"));
            }
        }
    }
}

/// The tolerations of a VM. If the collector has dropped them, they cover the node on which it runs.
fn tolerations(objects: &Objects, guest: &Guest, record: &VmRecord) -> Vec<Value> {
    let own =
        objects.nodes_of(guest).filter(|node| node.lacks_tolerations && runs_on(record, node));
    let inferred = own.flat_map(|node| &node.taints).filter(|taint| taint.state().is_none());
    inferred.map(|taint| taint.toleration()).chain(guest.tolerations()).collect()
}

fn runs_on(record: &VmRecord, node: &Node) -> bool {
    record.vm.current_host(0) == Some(&node.name)
}

/// Whether the tolerations cover the taints that reserve a node.
fn admits(node: &Node, tolerations: &[Value]) -> bool {
    node.taints.iter().all(|taint| taint.state().is_some() || taint.is_tolerated(tolerations))
}

/// Sets the possible owners of a VM. A VM that selects no nodes, and can run on all, needs none.
fn restrict(
    record: &mut VmRecord,
    guest: &Guest,
    tolerations: &[Value],
    candidates: &[&Candidate<'_>],
) {
    let mut own_specs = [&guest.template, &guest.instance].into_iter().flatten();
    let mut hosts = Vec::new();
    if candidates.is_empty() {
        // Without a table of nodes, the hostname label still identifies the node.
        hosts.extend(own_specs.clone().find_map(|spec| spec.node_selector.get(HOSTNAME)).cloned());
    }
    for Candidate { node, is_in_service } in candidates {
        // A node that is down reports no allocatable devices.
        let offered = if *is_in_service { &node.allocatable } else { &node.capacity };
        // A later taint does not evict a VM, and the taints of a node in maintenance may end with it.
        let is_admitted = !is_in_service || runs_on(record, node) || admits(node, tolerations);
        if is_admitted && guest.specs().all(|spec| suits(spec, node, offered)) {
            hosts.push(node.name.clone());
        }
    }
    let selects_nodes = own_specs.any(|spec| {
        !spec.node_selector.is_empty() || spec.affinity["nodeAffinity"].get(REQUIRED).is_some()
    });
    if selects_nodes || hosts.len() < candidates.len() {
        apply_to_vm(record, &RuleEffect::MustRunOn(hosts), "no node meets its requirements");
    }
}

/// Whether a node has the labels and the resources that an object requires.
fn suits(spec: &Spec, node: &Node, offered: &Resources) -> bool {
    let label = |key: &str| node.labels.get(key);
    spec.node_selector.iter().all(|(key, value)| label(key) == Some(value))
        && spec.cpu_labels.iter().all(|(key, is_required)| label(key).is_some() == *is_required)
        && (spec.architecture.is_empty()
            || label(ARCHITECTURE).is_none_or(|own| *own == spec.architecture))
        && matches_node(&spec.affinity, &node.name, &node.labels) != Some(false)
        && spec.requests.iter().all(|(name, amount)| offered.get(name).unwrap_or(&0) >= amount)
}

/// The resources of which the pods could request more than a node offers. A plan does not count them.
fn scarce_resources<'a>(pods: &'a [Resources], candidates: &[&Candidate<'_>]) -> Vec<&'a str> {
    let mut demands: Lookup<&str, (u64, u64)> = Lookup::default();
    for (name, amount) in pods.iter().flatten() {
        let (total, largest) = demands.entry(name).or_default();
        (*total, *largest) = (total.saturating_add(*amount), (*largest).max(*amount));
    }
    demands.retain(|name, (total, largest)| {
        candidates.iter().filter(|host| host.is_in_service).any(|Candidate { node, .. }| {
            let most =
                node.max_pods.map_or(*total, |pods| largest.saturating_mul(pods).min(*total));
            node.allocatable.get(*name).is_some_and(|offered| (1..most).contains(offered))
        })
    });
    demands.into_keys().collect()
}
