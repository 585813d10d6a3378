//! Merges files that describe the same collected cluster.
//!
//! The collected file decides membership, names, placement and rules. Tables supply the values that it lacks.

mod identity;
mod missing;
mod rows;
mod snapshots;
mod values;

use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{CheckKind, NoteResult};
use headroom_model::units::excerpt;

use super::CollectedCluster;
use crate::inventory::{Inventory, VmRecord};

/// A collected cluster, and the warnings from merging other files into it.
pub(super) struct MergedCluster {
    pub(super) file: String,
    pub(super) cluster: CollectedCluster,
    /// For each host, whether its logical processors count as cores.
    pub(super) cores_assumed: Vec<bool>,
    /// VMs of the cluster that only a table lists.
    pub(super) additional_vms: Vec<VmRecord>,
    /// Each warning, with the note that the plan gets for it.
    pub(super) warnings: Vec<(Problem, Option<(CheckKind, NoteResult)>)>,
}

impl MergedCluster {
    fn new(file: &str, cluster: &CollectedCluster) -> MergedCluster {
        let hosts = cluster.plan.hosts.iter();
        MergedCluster {
            file: file.to_owned(),
            cluster: cluster.clone(),
            cores_assumed: hosts.map(|host| cluster.has_only_threads && host.cores > 0).collect(),
            additional_vms: Vec::new(),
            warnings: Vec::new(),
        }
    }

    /// The file's name in messages.
    fn source(&self) -> String {
        match self.file.as_str() {
            "" => "the collected inventory".to_owned(),
            file => excerpt(file),
        }
    }

    fn warn(&mut self, code: u16, cause: String, action: &str, unconfirmed: Option<CheckKind>) {
        self.warnings.push((
            Problem::warning(code, Place::Text, cause, action),
            unconfirmed.map(|check| (check, NoteResult::Unread)),
        ));
    }
}

/// Completes the clusters, and removes the rows that describe their hosts and VMs from the inventory.
pub(super) fn merge(
    inventory: &mut Inventory,
    files: &[(String, CollectedCluster)],
) -> Vec<MergedCluster> {
    let mut clusters = snapshots::distinct(files);
    let rows = rows::take_by_cluster(inventory, &clusters);
    for (merged, rows) in clusters.iter_mut().zip(&rows) {
        values::apply(merged, rows, inventory);
        rows.add_unmatched(merged, inventory);
    }
    snapshots::disambiguate(&mut clusters, inventory);
    missing::handle_missing_sizes(&mut clusters, inventory);
    clusters
}
