//! Handles clusters that were collected more than once, and different clusters with one name.

use std::collections::BTreeSet;

use super::{CollectedCluster, MergedCluster};
use crate::inventory::Inventory;
use crate::values::names::UniqueNames;
use headroom_document::code;

/// Drops exact copies. Snapshots that differ stay separate, because a mix of them describes no real state.
pub(super) fn distinct(files: &[(String, CollectedCluster)]) -> Vec<MergedCluster> {
    let mut clusters: Vec<MergedCluster> = Vec::new();
    for (file, cluster) in files {
        let mut candidate = MergedCluster::new(file, cluster);
        if let Some(existing) = clusters
            .iter_mut()
            .find(|existing| existing.cluster == *cluster)
        {
            let cause = format!(
                "The cluster in {} repeats {} and counts once.",
                candidate.source(),
                existing.source()
            );
            existing.warn(
                code::LEFT_OUT_ROWS,
                cause,
                "Import each file only once.",
                None,
            );
            continue;
        }
        if let Some(existing) = clusters
            .iter()
            .find(|existing| is_same_cluster(&existing.cluster, cluster))
        {
            let cause = format!(
                "The same cluster is described differently in {} and {}, so each file is assessed separately.",
                existing.source(),
                candidate.source()
            );
            candidate.warn(
                code::SEVERAL_CLUSTERS,
                cause,
                "Import only the newest file.",
                None,
            );
        }
        clusters.push(candidate);
    }
    clusters
}

pub(super) fn is_same_cluster(left: &CollectedCluster, right: &CollectedCluster) -> bool {
    let is_shared = |name: &String| right.plan.hosts.iter().any(|host| host.name == *name);
    left.name == right.name && left.plan.hosts.iter().any(|host| is_shared(&host.name))
}

/// Qualifies cluster names with their file where needed, so that different clusters with the same
/// name are not combined.
pub(super) fn disambiguate(clusters: &mut [MergedCluster], inventory: &mut Inventory) {
    let files: BTreeSet<&String> = clusters.iter().map(|merged| &merged.file).collect();
    let has_several_files = files.len() > 1;
    let names: Vec<_> = clusters
        .iter()
        .map(|merged| merged.cluster.name.normalized())
        .collect();
    let mut sources = UniqueNames::default();
    for (merged, name) in clusters.iter_mut().zip(&names) {
        let is_repeated =
            names.iter().filter(|other| *other == name).count() > 1 && !name.name.is_empty();
        let mut hosts = inventory.hosts.iter();
        let namesake =
            hosts.find(|row| !name.name.is_empty() && row.cluster.normalized().name == name.name);
        let table = namesake.map(|row| inventory.table_location(row.table_number));
        if let Some(table) = &table {
            let hosts = inventory.hosts.iter_mut().map(|row| &mut row.cluster);
            for other in hosts.chain(inventory.vms.iter_mut().map(|row| &mut row.cluster)) {
                let folded = other.normalized();
                if folded.name == name.name
                    && (folded.source.is_empty() || folded.source == name.source)
                {
                    other.source.clone_from(table);
                }
            }
        }
        let file = if merged.file.is_empty() {
            merged.source()
        } else {
            merged.file.clone()
        };
        if is_repeated {
            merged.cluster.name.source = if merged.file.is_empty() {
                sources.register(file)
            } else {
                file
            };
        } else if name.source.is_empty() && (has_several_files || table.is_some()) {
            merged.cluster.name.source = file;
        }
    }
}
