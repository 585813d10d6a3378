//! Builds a separate plan for each cluster of an inventory.

use crate::assemble::plan::{assemble, assemble_with};
use crate::base::problem::Problem;
use crate::cluster::Cluster;
use crate::inventory::Inventory;
use crate::options::Options;
use crate::report::Opened;

/// The result of importing each cluster of an inventory as a separate plan.
#[derive(Debug, Clone, PartialEq)]
pub struct ImportedClusters {
    /// Problems that concern every cluster. Those of a single cluster are in its own result.
    pub problems: Vec<Problem>,
    /// The clusters in the order of their names.
    pub clusters: Vec<ClusterOpened>,
}

/// The result of importing one cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct ClusterOpened {
    /// The cluster as the inventory names it.
    pub cluster: Cluster,
    /// The cluster's plan with its warnings, or the error that prevented the import.
    pub opened: Result<Opened, Problem>,
}

/// Opens each cluster of an inventory.
pub(crate) fn assemble_each(
    inventory: Inventory,
    options: &Options,
) -> Result<ImportedClusters, Problem> {
    if let Some(refusal) = inventory.problems.refusal() {
        return Err(refusal.clone());
    }
    let clusters = inventory.clusters.all.clone();
    if clusters.is_empty() {
        // No cluster was found, so report the error of a plain import.
        let opened = assemble(&inventory, options, None)?;
        return Ok(ImportedClusters {
            problems: opened.problems,
            clusters: Vec::new(),
        });
    }
    let common_problems = inventory.problems.for_clusters(&[]);
    let open_cluster = |cluster: Cluster| ClusterOpened {
        opened: assemble_with(&inventory, &options.for_cluster(&cluster), None, false),
        cluster,
    };
    Ok(ImportedClusters {
        clusters: clusters.into_iter().map(open_cluster).collect(),
        problems: common_problems.into_list(),
    })
}
