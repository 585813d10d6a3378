//! The JSON form of an opened plan, link or inventory.

use headroom_document::document;
use serde::Serialize;

use super::clusters::ClusterOfInventory;
use super::problems::{Problem, problems};
use headroom_import::{ImportedClusters, Kind};

/// A plan opened from a text.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "OpenedText"))]
#[serde(rename_all = "camelCase")]
pub struct Opened<Document> {
    /// The detected format.
    pub kind: Kind,
    /// The plan as a document.
    pub plan: Document,
    /// What was assumed or left out.
    pub problems: Vec<Problem>,
}

/// Every cluster of an inventory, opened.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "OpenedClusters"))]
#[serde(rename_all = "camelCase")]
pub struct OpenedClusters<Document> {
    /// Assumptions and omissions of the import that apply to the whole inventory.
    pub problems: Vec<Problem>,
    /// In the order of their names.
    pub clusters: Vec<OpenedCluster<Document>>,
}

/// A cluster and its plan.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "OpenedCluster"))]
#[serde(rename_all = "camelCase")]
pub struct OpenedCluster<Document> {
    /// Which one it is.
    #[serde(flatten)]
    pub cluster: ClusterOfInventory,
    /// `None` if the cluster could not be imported.
    pub plan: Option<Document>,
    /// What was assumed or left out, or why there is no plan.
    pub problems: Vec<Problem>,
}

/// Converts imported clusters to their JSON form, with each plan as a document.
pub fn opened_clusters(imported: &ImportedClusters) -> OpenedClusters<impl Serialize> {
    let clusters = imported.clusters.iter().map(|entry| {
        let (plan, cluster_problems) = match &entry.opened {
            Ok(opened) => (Some(&opened.plan), opened.problems.clone()),
            Err(problem) => (None, vec![problem.clone()]),
        };
        OpenedCluster {
            cluster: ClusterOfInventory::new(&entry.cluster),
            problems: problems(&cluster_problems, plan),
            plan: plan.map(document::serializable),
        }
    });
    OpenedClusters { problems: problems(&imported.problems, None), clusters: clusters.collect() }
}

/// Converts the result of an import to its JSON form, with the plan as a document.
pub fn opened(opened: &headroom_import::Opened) -> Opened<impl Serialize> {
    Opened {
        kind: opened.kind,
        plan: document::serializable(&opened.plan),
        problems: problems(&opened.problems, Some(&opened.plan)),
    }
}
