//! Reads the nodes, VMs and pods in the tables, with the fields that decide where a VM can run.

use std::collections::BTreeMap;

use headroom_model::base::Lookup;
use serde_json::Value;

use super::selectors::{HOSTNAME, Labels, items, text};
use super::taints::Taint;
use crate::cells::vm_names::find_vm_index;
use crate::cluster::ClusterName;
use crate::clusters::files::find_file_clusters;
use crate::decode::sheet::Row;
use crate::inventory::Inventory;
use crate::layout::kubernetes_cells::EMPTY_LABEL;
use crate::layout::split::Table;
use crate::values::kubernetes::whole;

pub(super) const SCHEDULABLE: &str = "kubevirt.io/schedulable";
const CPU_FEATURE: &str = "cpu-feature.node.kubevirt.io/";

/// Amounts of extended resources, such as devices, by their names.
pub(super) type Resources = BTreeMap<String, u64>;

#[derive(Default)]
pub(super) struct Objects {
    pub(super) nodes: Vec<Node>,
    pub(super) guests: Vec<Guest>,
    /// For each cluster, the requests of all its pods.
    pub(super) requests: Lookup<String, Vec<Resources>>,
}

pub(super) struct Node {
    pub(super) name: String,
    /// The node's cluster if each file is a separate cluster, or else empty.
    pub(super) cluster: String,
    pub(super) labels: Labels,
    pub(super) taints: Vec<Taint>,
    pub(super) capacity: Resources,
    pub(super) allocatable: Resources,
    pub(super) max_pods: Option<u64>,
    /// Whether it comes from a `kubevirt.sh` that lists every launcher pod.
    pub(super) lists_launchers: bool,
    /// Whether it comes from an earlier `kubevirt.sh`, which drops all tolerations.
    pub(super) lacks_tolerations: bool,
}

/// The objects of one VM.
#[derive(Default)]
pub(super) struct Guest {
    pub(super) vm_index: usize,
    pub(super) cluster: String,
    pub(super) labels: Labels,
    pub(super) template: Option<Spec>,
    pub(super) instance: Option<Spec>,
    pub(super) pod: Option<Spec>,
}

/// The constraints in one object.
#[derive(Default)]
pub(super) struct Spec {
    pub(super) node_selector: Labels,
    /// The labels that KubeVirt requires for the VM's CPU. `false`: the label must be absent.
    pub(super) cpu_labels: Vec<(String, bool)>,
    pub(super) architecture: String,
    pub(super) affinity: Value,
    pub(super) tolerations: Vec<Value>,
    pub(super) spread: Value,
    pub(super) requests: Resources,
    pub(super) has_other_scheduler: bool,
    pub(super) has_claims: bool,
}

impl Guest {
    pub(super) fn specs(&self) -> impl Iterator<Item = &Spec> {
        [&self.template, &self.instance, &self.pod].into_iter().flatten()
    }

    /// The tolerations after a restart: those of the template, and those that the cluster adds to pods.
    pub(super) fn tolerations(&self) -> Vec<Value> {
        let of = |spec: &Option<Spec>| spec.as_ref().map(|spec| spec.tolerations.clone());
        let (running, mut added) =
            (of(&self.instance).unwrap_or_default(), of(&self.pod).unwrap_or_default());
        added.retain(|toleration| !running.contains(toleration));
        added.extend(of(&self.template).unwrap_or(running));
        added
    }
}

/// Whether a table may list Kubernetes objects.
pub(super) fn lists_objects(table: &Table<'_>) -> bool {
    table.header.has_key("kind")
}

/// Whether two cluster names are equal, or either is unknown.
pub(super) fn may_be_same_cluster(left: &str, right: &str) -> bool {
    left == right || left.is_empty() || right.is_empty()
}

impl Objects {
    pub(super) fn read(inventory: &Inventory, tables: &[Table<'_>]) -> Objects {
        let (vm_indices, file_clusters) = (inventory.index_vms(), find_file_clusters(tables));
        let (mut objects, mut guests) = (Objects::default(), BTreeMap::<usize, Guest>::new());
        for table in tables.iter().filter(|table| lists_objects(table)) {
            let cluster = file_clusters.cluster_name(table).unwrap_or_default();
            for row in &table.rows {
                let object = Object::new(table, row);
                let (kind, mut name) =
                    (object.text("kind"), object.text("metadata.name").to_owned());
                let prefix = if kind == "VirtualMachine" { "spec.template." } else { "" };
                match kind {
                    "Node" => objects.nodes.push(object.node(&cluster)),
                    "Pod" if !matches!(object.text("status.phase"), "Succeeded" | "Failed") => {
                        objects
                            .requests
                            .entry(cluster.clone())
                            .or_default()
                            .push(object.requests());
                        name = object.owning_instance();
                    }
                    "VirtualMachine" | "VirtualMachineInstance" => {}
                    _ => continue,
                }
                let id = format!("{}/{name}", object.text("metadata.namespace"));
                let index = find_vm_index(&vm_indices, &ClusterName::new(&cluster), &id, &name);
                let Some(index) = index.filter(|_| kind != "Node" && !name.is_empty()) else {
                    continue;
                };
                let guest = guests.entry(index as usize).or_default();
                guest.vm_index = index as usize;
                guest.cluster.clone_from(&cluster);
                guest.labels.extend(object.labels(&[prefix, "metadata.labels."].concat()));
                let slot = match kind {
                    "VirtualMachine" => &mut guest.template,
                    "VirtualMachineInstance" => &mut guest.instance,
                    _ => &mut guest.pod,
                };
                *slot = Some(object.spec(prefix));
            }
        }
        objects.guests = guests.into_values().collect();
        objects
    }

    pub(super) fn nodes_of<'a>(&'a self, guest: &'a Guest) -> impl Iterator<Item = &'a Node> {
        self.nodes.iter().filter(|node| may_be_same_cluster(&node.cluster, &guest.cluster))
    }
}

/// The cells of one row that are not empty, with their paths.
struct Object<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Object<'a> {
    fn new(table: &'a Table<'_>, row: &Row<'a>) -> Object<'a> {
        Object(table.header.raw().zip(row.cells()).filter(|(_, cell)| !cell.is_empty()).collect())
    }

    fn text(&self, path: &str) -> &'a str {
        self.0.iter().find(|(own, _)| *own == path).map_or("", |(_, cell)| cell)
    }

    fn json(&self, path: &str) -> Value {
        serde_json::from_str(self.text(path)).unwrap_or_default()
    }

    fn under(&self, prefix: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.0.iter().filter_map(move |(path, cell)| Some((path.strip_prefix(prefix)?, *cell)))
    }

    fn labels(&self, prefix: &str) -> Labels {
        let value = |cell| if cell == EMPTY_LABEL { "" } else { cell };
        self.under(prefix).map(|(key, cell)| (key.to_owned(), value(cell).to_owned())).collect()
    }

    fn node(&self, cluster: &str) -> Node {
        let lists_launchers = ["fences", "fencing"].iter().any(|key| !self.text(key).is_empty());
        Node {
            name: self.text("metadata.name").to_owned(),
            cluster: cluster.to_owned(),
            labels: self.labels("metadata.labels."),
            taints: Taint::read_all(self.text("spec.taints")),
            capacity: extended(self.under("status.capacity.")),
            allocatable: extended(self.under("status.allocatable.")),
            max_pods: whole(self.text("status.allocatable.pods")),
            lists_launchers,
            lacks_tolerations: !lists_launchers && !self.text("otherPodRequests.memory").is_empty(),
        }
    }

    /// The name of the instance whose launcher this pod is. It is empty for other pods.
    fn owning_instance(&self) -> String {
        let owners = self.json("metadata.ownerReferences");
        let instance = items(&owners).find(|owner| owner["kind"] == "VirtualMachineInstance");
        instance.map_or("", |owner| text(&owner["name"])).to_owned()
    }

    fn requests(&self) -> Resources {
        let containers = self.json("spec.containers");
        let requests = items(&containers).filter_map(Value::as_object).flatten();
        extended(requests.map(|(name, amount)| (name.as_str(), text(amount))))
    }

    fn spec(&self, prefix: &str) -> Spec {
        let path = |field: &str| format!("{prefix}spec.{field}");
        let mut node_selector = self.labels(&path("nodeSelector."));
        // The node's state covers this label.
        node_selector.swap_remove(SCHEDULABLE);
        if self.text("kind") == "Pod"
            && !self.text("metadata.labels.kubevirt.io/migrationJobUID").is_empty()
        {
            // The pod got these for its migration, and a restart does not need them. Source:
            // `createTargetPod` in KubeVirt.
            let prefixes = [HOSTNAME, CPU_FEATURE, "cpu-vendor.node.", "cpu-model-migration.node."];
            node_selector
                .retain(|label, _| !prefixes.iter().any(|prefix| label.starts_with(prefix)));
        }
        Spec {
            node_selector,
            cpu_labels: cpu_labels(
                self.text(&path("domain.cpu.model")),
                &self.json(&path("domain.cpu.features")),
            ),
            architecture: self.text(&path("architecture")).to_lowercase(),
            affinity: self.json(&path("affinity")),
            tolerations: items(&self.json(&path("tolerations"))).cloned().collect(),
            spread: self.json(&path("topologySpreadConstraints")),
            requests: self.requests(),
            has_other_scheduler: !matches!(
                self.text(&path("schedulerName")),
                "" | "default-scheduler"
            ),
            has_claims: !self.text(&path("resourceClaims")).is_empty(),
        }
    }
}

/// Adds up the extended resources. Only their names have a domain.
fn extended<'a>(amounts: impl Iterator<Item = (&'a str, &'a str)>) -> Resources {
    let mut resources = Resources::new();
    for (name, amount) in amounts.filter(|(name, _)| name.contains('/')) {
        let total = resources.entry(name.to_owned()).or_default();
        *total = total.saturating_add(whole(amount).unwrap_or(0));
    }
    resources
}

/// Source: `nodeselectorrenderer.go` and `setNodeAffinityForPod` in KubeVirt.
fn cpu_labels(model: &str, features: &Value) -> Vec<(String, bool)> {
    let is_named = !matches!(model, "" | "host-model" | "host-passthrough");
    let model = is_named.then(|| (format!("cpu-model.node.kubevirt.io/{model}"), true));
    let features = items(features).filter_map(|feature| {
        let label = [CPU_FEATURE, text(&feature["name"])].concat();
        match text(&feature["policy"]) {
            "" | "require" => Some((label, true)),
            "forbid" => Some((label, false)),
            _ => None,
        }
    });
    model.into_iter().chain(features).collect()
}
