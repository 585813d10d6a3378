//! Builds a separate plan for each cluster of an inventory.

use headroom_document::plans::check_count;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::update::Stated;

use crate::assemble::plan::assemble;
use crate::assemble::platform::is_about_platform;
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

/// Opens each cluster of an inventory, and describes what the inventory states about it.
pub(crate) fn assemble_each(
    inventory: Inventory,
    options: &Options,
) -> Result<(ImportedClusters, Vec<Stated>), Problem> {
    if let Some(refusal) = inventory.problems.refusal() {
        return Err(refusal.clone());
    }
    check_count(inventory.clusters.all.len())?;
    let (mut clusters, mut extents) = (Vec::new(), Vec::new());
    for cluster in inventory.clusters.all.iter().cloned() {
        let (opened, stated) =
            match assemble(&inventory, &options.for_cluster(&cluster), false, &[]) {
                Ok((opened, stated)) => (Ok(opened), stated),
                Err(problem) => (Err(problem), Stated::default()),
            };
        clusters.push(ClusterOpened { cluster, opened });
        extents.push(stated);
    }
    let plans = clusters.iter().flat_map(|entry| &entry.opened);
    let mut problems = if clusters.is_empty() {
        // No cluster was found, so report the error of a plain import.
        assemble(&inventory, options, true, &[])?.0.problems
    } else {
        let mut common = inventory.problems.for_clusters(&[]);
        for opened in plans.clone() {
            super::labels::withdraw_ignored(&opened.plan, &inventory, &mut common);
        }
        common.into_list()
    };
    if plans.flat_map(|opened| &opened.problems).any(|problem| problem.code.0 == code::CONVERTED) {
        problems.retain(|problem| !is_about_platform(problem));
    }
    Ok((ImportedClusters { problems, clusters }, extents))
}
