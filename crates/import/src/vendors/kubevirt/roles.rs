//! Reads which nodes run etcd, and removes the nodes that only serve the control plane from the hosts.
//!
//! A role is a label `node-role.kubernetes.io/ROLE`. Collectors up to 0.7.0 omit those labels, but
//! keep the taints of the same name.
//!
//! Sources: Kubernetes, "Well-Known Labels, Annotations and Taints"; Harvester's enhancement
//! `20231113-witness-node-support`; OpenShift's enhancement `arbiter-clusters`.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{CheckKind, HostState, NoteResult};

use super::SCHEDULABLE;
use crate::cells::mapped_table::Entry;
use crate::facts::Origin;
use crate::headers::columns::Column;
use crate::inventory::{HostRecord, Inventory, short_name};
use crate::report::list_names;
use crate::vendors::kubernetes::taints::Taint;

const ROLE: &str = "node-role.kubernetes.io/";
const ETCD: &str = "etcd";
/// The roles of a node with the API server. It also runs etcd, unless some node has that role.
const API_ROLES: [&str; 3] = ["control-plane", "controlplane", "master"];
const ARBITER: &str = "arbiter";
/// The taint with which RKE2 and K3s keep workloads off their servers.
const SERVER_TAINT: &str = "CriticalAddonsOnly";

/// A node's part in the control plane.
struct Node<'a> {
    name: String,
    labels: Vec<&'a str>,
    /// The roles that its taints name.
    taints: Vec<&'a str>,
    /// Whether it is set up to get no VMs, which a drained node is not.
    refuses_vms: bool,
}

impl<'a> Node<'a> {
    fn new(entry: &Entry<'a>) -> Node<'a> {
        let labels = entry.fields_with_prefix("metadata.labels.");
        let labels = labels.filter(|(_, value)| *value != "false").map(|(key, _)| key);
        let taints = Taint::read_all(entry.field("spectaints").unwrap_or_default());
        let role = |key: &str| {
            let role = key.strip_prefix(ROLE)?;
            API_ROLES.into_iter().chain([ETCD, ARBITER]).find(|known| *known == role)
        };
        let role_taints = Vec::from_iter(taints.iter().map(Taint::key).filter_map(role));
        // KubeVirt labels every node on which it runs.
        let lacks_kubevirt =
            entry.table().header.has_key(SCHEDULABLE) && entry.field(SCHEDULABLE).is_none();
        Node {
            name: entry.text_or_empty(Column::Name),
            labels: labels.filter_map(role).collect(),
            refuses_vms: !role_taints.is_empty()
                || lacks_kubevirt
                || taints.iter().any(|taint| taint.key() == SERVER_TAINT),
            taints: role_taints,
        }
    }

    fn roles(&self) -> impl Iterator<Item = &&'a str> {
        self.labels.iter().chain(&self.taints)
    }
}

/// Applies the roles of one cluster's nodes. Without any, the plan gets the default control plane.
pub(super) fn apply(inventory: &mut Inventory, origin: &Origin, rows: &[Entry<'_>]) {
    let nodes = Vec::from_iter(rows.iter().map(Node::new));
    let has_etcd_labels = nodes.iter().any(|node| node.labels.contains(&ETCD));
    let names = |is_selected: &dyn Fn(&Node<'_>) -> bool| -> Interner<&str> {
        nodes.iter().filter(|node| is_selected(node)).map(|node| &*node.name).collect()
    };
    let voters = names(&|node| node.roles().any(|role| !has_etcd_labels || *role == ETCD));
    // The taint of a witness alone does not show which other nodes vote.
    let shows_all_voters =
        has_etcd_labels || nodes.iter().flat_map(Node::roles).any(|role| API_ROLES.contains(role));
    let is_in_cluster = |name: &str| origin.file.is_empty() || name == origin.file;
    let vms = inventory.vms.iter().filter(|record| is_in_cluster(&record.cluster.name));
    let mut busy = inventory.current_hosts_of(vms);
    // A tainted node is in service only if a VM tolerates its taints.
    let hosts = inventory.hosts.iter().filter(|record| is_in_cluster(&record.cluster.name));
    let in_service = hosts.filter(|record| record.host.state == HostState::InService);
    busy.extend(in_service.map(|record| short_name(&record.host.name)));
    let dedicated = names(&|node| {
        node.roles().next().is_some() && node.refuses_vms && !busy.contains(&short_name(&node.name))
    });
    let tables = Interner::from_iter(rows.iter().map(|row| row.table().number));
    let is_node = |record: &HostRecord| {
        tables.contains(&record.table_number) && is_in_cluster(&record.cluster.name)
    };

    let is_dedicated =
        |record: &mut HostRecord| is_node(record) && dedicated.contains(&*record.host.name);
    let removed = Vec::from_iter(inventory.hosts.extract_if(.., is_dedicated));
    let removed = removed.iter().map(|record| &record.host);
    let (down, up): (Vec<_>, Vec<_>) = removed
        .filter(|host| voters.contains(&*host.name))
        .partition(|host| host.state == HostState::Offline);
    let on_hosts = voters.difference(&dedicated).count();
    if shows_all_voters && on_hosts > 0 {
        let hosts = inventory.hosts.iter_mut().filter(|record| is_node(record));
        for worker in hosts.filter(|record| !voters.contains(&*record.host.name)) {
            worker.host.votes = Some(0);
        }
    }
    // A default would replace the vote of a witness that is down.
    let on_hosts =
        Some(on_hosts as u32).filter(|_| shows_all_voters).or((!down.is_empty()).then_some(2));
    let elsewhere = Some(up.len() as u32).filter(|nodes| *nodes > 0);
    inventory.add_fact(origin.clone(), move |plan| {
        if plan.is_kubevirt() {
            plan.policy.control_plane_nodes = on_hosts;
            plan.policy.control_plane_nodes_elsewhere = elsewhere;
        }
    });
    if !down.is_empty() {
        let names = list_names(&Vec::from_iter(down.iter().map(|host| &*host.name)));
        let problem = Problem::warning(
            code::CONTROL_PLANE_NODE_DOWN,
            Place::Text,
            format!(
                "These control-plane nodes are not ready, so their votes are not counted: {names}."
            ),
            "Repair them, then collect the cluster again.",
        );
        // Of an odd number of votes, one that is left out needs the same majority as one that is lost.
        let is_exact = on_hosts == Some(0) || down.len() == 1 && !voters.len().is_multiple_of(2);
        let note = (!is_exact).then_some((CheckKind::Quorum, NoteResult::Unread));
        inventory.problems.push_for(origin.clone(), problem, note);
    }
    // A selector may match a node that gets no VMs.
    for record in inventory.vms.iter_mut().filter(|record| is_in_cluster(&record.cluster.name)) {
        let owners = &mut record.vm.possible_owners;
        if owners.iter().any(|owner| !dedicated.contains(&**owner)) {
            owners.retain(|owner| !dedicated.contains(&**owner));
        }
    }
}
