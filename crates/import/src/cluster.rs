//! The identity and display name of a cluster in an inventory.

use headroom_document::limits;
use headroom_model::base::Interner;
use headroom_model::base::words::{counted, vms};
use headroom_model::model::Plan;
use serde::Serialize;

use crate::fingerprint::fingerprint;

/// A cluster as one row names it. Empty parts are not specified.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ClusterName {
    pub(crate) name: String,
    pub(crate) datacenter: String,
    /// The vCenter, or else the cluster's id or file, which distinguishes clusters with the same name.
    pub(crate) source: String,
}

impl ClusterName {
    pub(crate) fn new(name: &str) -> ClusterName {
        ClusterName { name: name.to_owned(), ..ClusterName::default() }
    }

    /// The name with all parts trimmed and lowercased, for comparison.
    pub(crate) fn normalized(&self) -> ClusterName {
        ClusterName {
            name: self.name.trim().to_lowercase(),
            datacenter: self.datacenter.trim().to_lowercase(),
            source: self.source.trim().to_lowercase(),
        }
    }

    /// The shorter forms by which a row may refer to this cluster: without its datacenter, without
    /// its source, and without both.
    pub(crate) fn partial_names(&self) -> [ClusterName; 3] {
        let qualified = |datacenter: &str, source: &str| ClusterName {
            name: self.name.clone(),
            datacenter: datacenter.to_owned(),
            source: source.to_owned(),
        };
        [qualified("", &self.source), qualified(&self.datacenter, ""), qualified("", "")]
    }
}

/// The kind of a cluster in an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum ClusterKind {
    /// A named cluster.
    #[serde(rename = "cluster")]
    Named,
    /// A standalone host. Its VMs cannot restart elsewhere.
    #[serde(rename = "standAloneHost")]
    StandAlone,
    /// The hosts and VMs for which no cluster is specified.
    #[serde(rename = "noCluster")]
    Unnamed,
}

/// A cluster of an inventory, which the user can select for import.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cluster {
    /// A unique label: the name, with the datacenter and vCenter if another cluster has the same name.
    pub label: String,
    /// Whether this is a named cluster, a standalone host, or the rows without a cluster.
    pub kind: ClusterKind,
    /// The name of the cluster or standalone host; empty if there is none.
    pub name: String,
    /// The datacenter; empty if not specified.
    pub datacenter: String,
    /// The vCenter, or else the cluster's id or file; empty if unknown.
    pub source: String,
    /// The number of hosts.
    pub hosts: u64,
    /// The number of VMs, including stopped VMs but not templates or agents.
    pub vms: u64,
    /// A stable hash of the kind, name, datacenter and source.
    pub key: String,
}

impl Cluster {
    pub(crate) fn new(kind: ClusterKind, reference: &ClusterName) -> Cluster {
        let normalized = reference.normalized();
        Cluster {
            label: String::new(),
            kind,
            name: reference.name.clone(),
            datacenter: reference.datacenter.clone(),
            source: reference.source.clone(),
            hosts: 0,
            vms: 0,
            key: fingerprint(
                [
                    (kind as u8).to_string().as_str(),
                    &normalized.name,
                    &normalized.datacenter,
                    &normalized.source,
                ],
                0,
            ),
        }
    }

    /// Describes a whole plan as a single cluster.
    pub fn from_plan(plan: &Plan) -> Cluster {
        Cluster {
            label: plan.name.clone(),
            hosts: plan.host_count(),
            vms: plan.vm_count(),
            ..Cluster::new(ClusterKind::Named, &ClusterName::new(&plan.name))
        }
    }

    /// The name alone (`depth` 0), prefixed with its datacenter (1), or also with its vCenter (2).
    pub(crate) fn qualified_name(&self, depth: usize) -> String {
        let parts = [&self.source, &self.datacenter];
        let parts = parts.into_iter().skip(2usize.saturating_sub(depth));
        let mut segments: Vec<&str> = parts.map(String::as_str).collect();
        segments.retain(|segment| !segment.is_empty());
        segments.push(&self.name);
        let name = segments.join("/");
        match self.kind {
            ClusterKind::Named => name,
            ClusterKind::StandAlone => format!("host {name}"),
            ClusterKind::Unnamed => "no cluster".to_owned(),
        }
    }

    /// Whether the label is one of these file names, or is qualified with one.
    pub(crate) fn is_named_after(&self, file_names: &Interner<String>) -> bool {
        file_names.contains(&self.name)
            || file_names.contains(&self.source) && self.label == self.qualified_name(2)
    }

    /// The label, up to the longest name that a plan can have.
    pub fn display_label(&self) -> String {
        self.label.trim().chars().take(limits::NAME_CHARACTERS).collect()
    }

    /// The label with the host and VM counts.
    pub fn summary(&self) -> String {
        format!(
            "{}: {}, {}",
            self.display_label(),
            counted(self.hosts, "host", "hosts"),
            vms(self.vms)
        )
    }

    /// Whether a row's cluster name may refer to this cluster. An empty datacenter or source
    /// matches any.
    pub(crate) fn matches_reference(&self, reference: &ClusterName) -> bool {
        let reference = reference.normalized();
        let matches = |expected: &String, actual: &str| {
            expected.is_empty() || actual.is_empty() || *expected == actual.trim().to_lowercase()
        };
        self.kind == ClusterKind::Named
            && reference.name == self.name.trim().to_lowercase()
            && matches(&reference.datacenter, &self.datacenter)
            && matches(&reference.source, &self.source)
    }

    /// Whether a name that the user entered refers to this cluster.
    pub fn matches_name(&self, name: &str) -> bool {
        let name = name.trim().to_lowercase();
        let matches = |candidate: &str| candidate.to_lowercase() == name;
        let is_named = self.kind != ClusterKind::Unnamed && matches(&self.name);
        is_named || matches(&self.label) || (0..3).any(|depth| matches(&self.qualified_name(depth)))
    }
}

/// The clusters of an inventory.
#[derive(Debug, Default)]
pub(crate) struct Clusters {
    /// The clusters sorted by kind and name, so that standalone hosts follow the named clusters.
    pub(crate) all: Vec<Cluster>,
    /// The index in `all` of each host record's cluster.
    pub(crate) host_clusters: Vec<u32>,
    /// The index in `all` of each VM record's cluster. It is [`NO_CLUSTER`] if the cluster was dropped
    /// for having only templates or stopped VMs.
    pub(crate) vm_clusters: Vec<u32>,
}

/// The cluster index of a record whose cluster was dropped.
pub(crate) const NO_CLUSTER: u32 = u32::MAX;
