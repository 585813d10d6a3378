//! Turns the label selectors of KubeVirt VMs into placement rules.
//!
//! `nodeSelector` and `nodeAffinity` select nodes, and `podAffinity` and `podAntiAffinity` select
//! other VMs. `json_cells` writes each term as `app=db&tier=a|b`, followed by its topology key. A
//! `?` marks an unsupported expression.
//!
//! A *term* matches if all its *requirements* (joined by `&`) do, and a requirement matches if the
//! label has any of its values (joined by `|`). The *topology key* is the node label that defines a
//! shared location. For example, the anti-affinity term `app=db:kubernetes.io/hostname` avoids
//! nodes that run a VM labeled `app=db`.
//!
//! All tables are read before any rule is applied, because a selector may match objects in another
//! table.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::model::RuleKind;

use crate::cells::vm_names::find_vm_index;
use crate::cluster::ClusterName;
use crate::clusters::files::find_file_clusters;
use crate::decode::sheet::Row;
use crate::inventory::{Inventory, VmLookup, VmRecord};
use crate::layout::split::Table;
use crate::transforms::rules::{RuleEffect, UNSUPPORTED, apply_to_vm};

const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

type Labels = BTreeMap<String, String>;

/// The nodes and VMs in the tables, with their labels and selectors.
#[derive(Default)]
struct KubernetesObjects {
    nodes: Vec<Node>,
    guests: Vec<Guest>,
}

struct Node {
    name: String,
    /// The node's cluster if each file is a separate cluster, or else empty.
    cluster: String,
    labels: Labels,
}

/// A `VirtualMachine` or `VirtualMachineInstance`.
struct Guest {
    vm_index: u32,
    cluster: String,
    labels: Labels,
    /// Labels that its node must all have.
    node_selector: Labels,
    /// Terms of which its node must match at least one.
    node_affinity: Vec<String>,
    anti_affinity: Vec<String>,
    affinity: Vec<String>,
    soft_anti_affinity: Vec<String>,
}

/// Applies the selectors in all tables as placement rules, and flags VMs whose rules cannot be
/// expressed.
pub(crate) fn apply_selectors(inventory: &mut Inventory, tables: &[Table<'_>]) {
    if !tables.iter().any(lists_objects) {
        return;
    }
    let vm_indices = &inventory.index_vms();
    let vms = &mut inventory.vms;
    let mut objects = KubernetesObjects::default();
    let file_clusters = find_file_clusters(tables);
    for table in tables.iter().filter(|table| lists_objects(table)) {
        let cluster = file_clusters.cluster_name(table).unwrap_or_default();
        objects.add_table(table, &cluster, vm_indices);
    }
    let mut unsupported = BTreeSet::new();
    objects.apply_node_affinity(vms, &mut unsupported);
    let hard = |kind| RuleEffect::Rule(kind, Some(true));
    objects.apply_pod_terms(
        vms,
        |guest| &guest.anti_affinity,
        hard(RuleKind::AntiAffinity),
        &mut unsupported,
    );
    objects.apply_pod_terms(
        vms,
        |guest| &guest.affinity,
        hard(RuleKind::Affinity),
        &mut unsupported,
    );
    // A preference that cannot be expressed changes no result.
    let soft = RuleEffect::Rule(RuleKind::AntiAffinity, Some(false));
    objects.apply_pod_terms(vms, |guest| &guest.soft_anti_affinity, soft, &mut BTreeSet::new());
    for vm_index in unsupported {
        if let Some(record) = vms.get_mut(vm_index as usize) {
            record.flag(&UNSUPPORTED, "");
        }
    }
}

/// Whether a table may list Kubernetes objects.
fn lists_objects(table: &Table<'_>) -> bool {
    table.header.has_key("kind")
}

impl KubernetesObjects {
    fn add_table(&mut self, table: &Table<'_>, cluster: &str, vm_indices: &VmLookup) {
        let vm_columns =
            SelectorColumns::new(table, "spec.template.spec.", "spec.template.metadata.labels.");
        let instance_columns = SelectorColumns::new(table, "spec.", "metadata.labels.");
        // A key is a normalized header, such as `metadataname` for `metadata.name`.
        let cell = |row: &Row<'_>, key: &str| {
            let column = table.header.find_key(key);
            column.map_or("", |column| row.cell(column).trim()).to_owned()
        };
        for row in &table.rows {
            let name = cell(row, "metadataname");
            let columns = match cell(row, "kind").as_str() {
                "Node" => {
                    let mut labels = read_labels(row, &instance_columns.labels);
                    // This lets a requirement on the node's name match like one on a label.
                    labels.insert("metadata.name".to_owned(), name.clone());
                    self.nodes.push(Node { name, cluster: cluster.to_owned(), labels });
                    continue;
                }
                "VirtualMachine" => &vm_columns,
                "VirtualMachineInstance" => &instance_columns,
                _ => continue,
            };
            let id = format!("{}/{name}", cell(row, "metadatanamespace"));
            if let Some(vm_index) =
                find_vm_index(vm_indices, &ClusterName::new(cluster), &id, &name)
            {
                self.guests.push(columns.read_guest(row, vm_index, cluster));
            }
        }
    }

    /// Restricts each VM to the nodes that match its selectors. Adds it to `unsupported` if none
    /// matches or a term cannot be evaluated.
    fn apply_node_affinity(&self, vms: &mut [VmRecord], unsupported: &mut BTreeSet<u32>) {
        let guests = self.guests.iter();
        for guest in guests
            .filter(|guest| !guest.node_selector.is_empty() || !guest.node_affinity.is_empty())
        {
            let matching = self.nodes.iter().filter(|node| {
                let mut required_labels = guest.node_selector.iter();
                let mut terms = guest.node_affinity.iter();
                may_be_same_cluster(&node.cluster, &guest.cluster)
                    && required_labels.all(|(label, value)| node.labels.get(label) == Some(value))
                    && (guest.node_affinity.is_empty()
                        || terms.any(|term| matches_term(term, &node.labels)))
            });
            let mut hosts: Vec<String> = matching.map(|node| node.name.clone()).collect();
            // Without a node table, the hostname label still identifies the node.
            if self.nodes.is_empty() {
                hosts.extend(guest.node_selector.get(HOSTNAME_LABEL).cloned());
            }
            let is_supported =
                !hosts.is_empty() && !guest.node_affinity.iter().any(|term| term.contains('?'));
            if !is_supported {
                unsupported.insert(guest.vm_index);
            } else if let Some(record) = vms.get_mut(guest.vm_index as usize) {
                apply_to_vm(record, &RuleEffect::MustRunOn(hosts), "node affinity");
            }
        }
    }

    /// Creates one rule per term, for the VMs that declare the term and those that it selects.
    ///
    /// Rules are symmetric and per host. The declaring VMs are therefore added to `unsupported` if
    /// the term does not select them all or has another topology key.
    fn apply_pod_terms(
        &self,
        vms: &mut [VmRecord],
        terms: fn(&Guest) -> &Vec<String>,
        effect: RuleEffect,
        unsupported: &mut BTreeSet<u32>,
    ) {
        let mut guests_by_term: BTreeMap<(&str, &str), Vec<&Guest>> = BTreeMap::new();
        for guest in &self.guests {
            for term in terms(guest) {
                let key = (guest.cluster.as_str(), term.as_str());
                guests_by_term.entry(key).or_default().push(guest);
            }
        }
        let guests_by_label = if guests_by_term.is_empty() {
            return;
        } else {
            self.by_label()
        };
        for ((cluster, term), declaring) in guests_by_term {
            // A term without a selector gets the marker for unsupported expressions.
            let (selector, topology_key) = term.rsplit_once(':').unwrap_or(("?", term));
            let selects_itself =
                |guest: &&Guest| guest.labels.is_empty() || matches_term(selector, &guest.labels);
            let is_supported =
                topology_key == HOSTNAME_LABEL && declaring.iter().all(selects_itself);
            let mut members: BTreeSet<u32> = declaring.iter().map(|guest| guest.vm_index).collect();
            if !is_supported {
                unsupported.extend(&members);
            }
            // A one-sided term gets no rule. A term with another topology key is flagged above, but
            // still applies per host.
            if !declaring.iter().all(selects_itself) {
                continue;
            }
            // Every match meets the first requirement, so the label index yields all candidates.
            let first_requirement = selector.split('&').next().unwrap_or_default();
            let selected =
                alternatives(first_requirement).filter_map(|label| guests_by_label.get(&label));
            let selected = selected.flatten().filter(|guest| {
                may_be_same_cluster(&guest.cluster, cluster)
                    && matches_term(selector, &guest.labels)
            });
            members.extend(selected.map(|guest| guest.vm_index));
            for vm_index in members.iter().filter(|_| members.len() > 1) {
                if let Some(record) = vms.get_mut(*vm_index as usize) {
                    apply_to_vm(record, &effect, selector);
                }
            }
        }
    }

    /// Indexes the guests by (label, value).
    fn by_label(&self) -> BTreeMap<(&str, &str), Vec<&Guest>> {
        let mut guests_by_label: BTreeMap<(&str, &str), Vec<&Guest>> = BTreeMap::new();
        for guest in &self.guests {
            for (label, value) in &guest.labels {
                guests_by_label.entry((label, value)).or_default().push(guest);
            }
        }
        guests_by_label
    }
}

/// The label and selector columns of a table, each as (column index, header without its path
/// prefix).
struct SelectorColumns<'t> {
    labels: Vec<(usize, &'t str)>,
    node_selector: Vec<(usize, &'t str)>,
    node_affinity: Vec<(usize, &'t str)>,
    anti_affinity: Vec<(usize, &'t str)>,
    affinity: Vec<(usize, &'t str)>,
    soft_anti_affinity: Vec<(usize, &'t str)>,
}

impl<'t> SelectorColumns<'t> {
    fn new(table: &'t Table<'_>, spec_path: &str, labels_path: &str) -> SelectorColumns<'t> {
        let columns_under = |path: &str| -> Vec<(usize, &'t str)> {
            let headers = table.header.raw().enumerate();
            let columns =
                headers.map(|(column, header)| Some((column, header.strip_prefix(path)?)));
            columns.flatten().collect()
        };
        let required =
            |kind: &str| columns_under(&format!("{spec_path}affinity.{kind}.{REQUIRED}"));
        SelectorColumns {
            labels: columns_under(labels_path),
            node_selector: columns_under(&format!("{spec_path}nodeSelector.")),
            node_affinity: required("nodeAffinity"),
            anti_affinity: required("podAntiAffinity"),
            affinity: required("podAffinity"),
            soft_anti_affinity: columns_under(&format!(
                "{spec_path}affinity.podAntiAffinity.{PREFERRED}"
            )),
        }
    }

    fn read_guest(&self, row: &Row<'_>, vm_index: u32, cluster: &str) -> Guest {
        let terms = |columns: &[(usize, &str)]| {
            let terms = columns.iter().flat_map(|&(index, _)| row.cell(index).split(", "));
            let terms = terms.filter(|term| !term.is_empty());
            terms.map(str::to_owned).collect()
        };
        Guest {
            vm_index,
            cluster: cluster.to_owned(),
            labels: read_labels(row, &self.labels),
            node_selector: read_labels(row, &self.node_selector),
            node_affinity: terms(&self.node_affinity),
            anti_affinity: terms(&self.anti_affinity),
            affinity: terms(&self.affinity),
            soft_anti_affinity: terms(&self.soft_anti_affinity),
        }
    }
}

/// Whether two cluster names are equal, or either is unknown.
fn may_be_same_cluster(left: &str, right: &str) -> bool {
    left == right || left.is_empty() || right.is_empty()
}

fn read_labels(row: &Row<'_>, columns: &[(usize, &str)]) -> Labels {
    let cells = columns.iter().map(|&(index, label)| (label, row.cell(index)));
    let cells = cells.filter(|(_, cell)| !cell.is_empty());
    cells.map(|(label, cell)| (label.to_owned(), cell.to_owned())).collect()
}

/// Expands a requirement such as `tier=a|b` to its (label, value) pairs.
fn alternatives(requirement: &str) -> impl Iterator<Item = (&str, &str)> {
    let (label, values) = requirement.split_once('=').unwrap_or((requirement, "?"));
    values.split('|').map(move |value| (label, value))
}

/// Whether `labels` meet every requirement of a term. In a node term, `:` separates the label
/// requirements from the name requirements.
fn matches_term(term: &str, labels: &Labels) -> bool {
    let has_label =
        |(label, value): (&str, &str)| labels.get(label).is_some_and(|actual| actual == value);
    let mut requirements = term.split(['&', ':']);
    requirements.all(|requirement| alternatives(requirement).any(has_label))
}
