//! The JSON form of the reports of several clusters.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_model::base::problem;
use serde::Serialize;

use super::Report;
use super::problems::{Problem, problems};
use headroom_import::{Cluster, ClusterKind};

/// The value of the `format` field.
pub const FORMAT: &str = "headroom-clusters";

/// A report for each cluster of an inventory.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Clusters {
    /// Identifies the kind of document.
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: &'static str,
    /// The version of its format.
    #[cfg_attr(feature = "schema", schemars(extend("const" = 1)))]
    pub version: u32,
    /// Assumptions and omissions of the import that apply to the whole inventory.
    pub problems: Vec<Problem>,
    pub clusters: Vec<ClusterReport>,
}

/// A cluster and its report.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ClusterReport {
    ///  `--cluster` accepts it.
    #[serde(flatten)]
    pub cluster: ClusterOfInventory,
    /// Why there is no report.
    pub problems: Vec<Problem>,
    /// `None` if the cluster could not be imported.
    pub report: Option<Report>,
}

/// Which cluster of an inventory it is.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ClusterOfInventory {
    /// The key that distinguishes it from the other clusters.
    pub cluster: String,
    pub kind: ClusterKind,
    /// The name in the inventory, if it has one.
    pub name: Option<String>,
    /// `None` if the inventory names none.
    pub datacenter: Option<String>,
    /// The vCenter, cluster ID or file.
    pub source: Option<String>,
    /// The number of hosts.
    pub hosts: u64,
    /// The number of VMs.
    pub vms: u64,
}

impl ClusterOfInventory {
    pub fn new(cluster: &Cluster) -> ClusterOfInventory {
        let nonempty = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        ClusterOfInventory {
            cluster: cluster.label.clone(),
            kind: cluster.kind,
            name: nonempty(&cluster.name),
            datacenter: nonempty(&cluster.datacenter),
            source: nonempty(&cluster.source),
            hosts: cluster.hosts,
            vms: cluster.vms,
        }
    }
}

impl Clusters {
    /// The reports of clusters, in the order in which they were opened.
    pub fn new(inventory_problems: &[problem::Problem], clusters: Vec<ClusterReport>) -> Clusters {
        Clusters {
            format: FORMAT,
            version: super::VERSION,
            problems: problems(inventory_problems, None),
            clusters,
        }
    }

    /// Renders the reports as indented JSON, with fields in a fixed order.
    pub fn to_json(&self) -> String {
        // Serialization fails only for maps with keys that are not strings, and there are none.
        super::pretty::to_string(self)
    }
}

impl ClusterReport {
    /// A cluster's report, or the reason that it has none.
    pub fn new(cluster: &Cluster, report: Result<Report, &problem::Problem>) -> ClusterReport {
        let (report, errors) = match report {
            Ok(report) => (Some(report), Vec::new()),
            Err(problem) => (None, vec![problem.clone()]),
        };
        ClusterReport {
            cluster: ClusterOfInventory::new(cluster),
            problems: problems(&errors, None),
            report,
        }
    }
}
