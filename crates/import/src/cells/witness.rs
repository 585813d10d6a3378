//! Reads the witness of a failover cluster from the output of `Get-ClusterQuorum`.

use crate::assemble::selection::Selection;
use crate::cells::mapped_table::Entry;
use crate::cluster::ClusterName;
use crate::headers::columns::Column;
use crate::inventory::{ClusterRecord, Inventory};
use crate::layout::json_cells::NONE;
use crate::model::Witness;

/// Infers the witness type from the quorum resource's name or type, and defaults to a disk. Returns
/// `None` if the cells are empty.
pub(crate) fn read_witness(entry: &Entry<'_>) -> Option<Witness> {
    let cells: Vec<&str> = entry.texts(Column::Witness).collect();
    let text = cells.join(" ").to_lowercase();
    let contains_any = |keywords: &[&str]| keywords.iter().any(|keyword| text.contains(keyword));
    Some(match text.as_str() {
        "" => return None,
        NONE => Witness::None,
        _ if contains_any(&["cloud"]) => Witness::Cloud,
        _ if contains_any(&["share", "freigabe", "partage"]) => Witness::FileShare,
        _ => Witness::Disk,
    })
}

impl Inventory {
    /// Copies the cluster records from `first_record` on under `name`, so that they also match a
    /// cluster named after its file.
    pub(crate) fn add_cluster_alias(&mut self, first_record: usize, name: &str) {
        let aliases = self.cluster_records.iter().skip(first_record);
        let aliases = aliases.map(|record| ClusterRecord {
            cluster: ClusterName::new(name),
            summary: String::new(),
            ..record.clone()
        });
        let aliases: Vec<ClusterRecord> = aliases.collect();
        self.cluster_records.extend(aliases);
    }
}

impl Selection<'_> {
    /// The witness of the selected clusters, or `None` if it is not specified or they have
    /// different ones.
    pub(crate) fn witness(&self, inventory: &Inventory) -> Option<Witness> {
        let selected = self.named_clusters();
        let is_only_cluster = inventory.clusters.all.len() < 2;
        let is_selected = |record: &&ClusterRecord| {
            is_only_cluster
                || selected
                    .iter()
                    .any(|cluster| cluster.matches_reference(&record.cluster))
        };
        let records = inventory.cluster_records.iter().filter(is_selected);
        let mut witnesses = records.filter_map(|record| record.witness);
        let first = witnesses.next()?;
        witnesses.all(|witness| witness == first).then_some(first)
    }
}
