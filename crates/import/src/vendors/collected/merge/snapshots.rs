//! Handles clusters that were collected more than once, and different clusters with one name.

use headroom_model::base::Interner;
use headroom_model::base::code;

use super::{CollectedCluster, MergedCluster};
use crate::inventory::Inventory;
use crate::values::names::UniqueNames;

/// Drops exact copies. Snapshots that differ stay separate, because a mix of them describes no real state.
pub(super) fn distinct(files: &[(String, CollectedCluster)]) -> Vec<MergedCluster> {
    let mut clusters: Vec<MergedCluster> = Vec::new();
    for (file, cluster) in files {
        let mut candidate = MergedCluster::new(file, cluster);
        if let Some(existing) =
            clusters.iter_mut().find(|existing| is_copy(&existing.cluster, cluster))
        {
            let cause = format!(
                "The cluster in {} repeats {} and counts once.",
                candidate.source(),
                existing.source()
            );
            existing.warn(code::LEFT_OUT_ROWS, cause, "Import each file only once.", None);
            continue;
        }
        if let Some(existing) =
            clusters.iter().find(|existing| is_same_cluster(&existing.cluster, cluster))
        {
            let cause = format!(
                "The same cluster is described differently in {} and {}, so each file is assessed separately.",
                existing.source(),
                candidate.source()
            );
            candidate.warn(code::SEVERAL_CLUSTERS, cause, "Import only the newest file.", None);
        }
        clusters.push(candidate);
    }
    clusters
}

/// Whether two snapshots differ at most in their dates.
fn is_copy(left: &CollectedCluster, right: &CollectedCluster) -> bool {
    is_same_cluster(left, right) && {
        let mut redated = right.clone();
        redated.plan.inventory_date = left.plan.inventory_date;
        *left == redated
    }
}

pub(super) fn is_same_cluster(left: &CollectedCluster, right: &CollectedCluster) -> bool {
    let is_shared = |name: &String| right.plan.hosts.iter().any(|host| host.name == *name);
    left.name == right.name && left.plan.hosts.iter().any(|host| is_shared(&host.name))
}

/// Qualifies cluster names with their file where needed, so that different clusters with the same
/// name are not combined.
pub(super) fn disambiguate(clusters: &mut [MergedCluster], inventory: &mut Inventory) {
    let files: Interner<&String> = clusters.iter().map(|merged| &merged.file).collect();
    let has_several_files = files.len() > 1;
    let names: Vec<_> = clusters.iter().map(|merged| merged.cluster.name.normalized()).collect();

    // Pasted texts have no file name, so they are numbered.
    let mut pasted_sources = UniqueNames::default();
    for (merged, name) in clusters.iter_mut().zip(&names) {
        let has_name = !name.name.is_empty();
        let is_repeated = has_name && names.iter().filter(|other| *other == name).count() > 1;
        let is_in_table = has_name && qualify_table_rows(inventory, &name.name, &name.source);
        let lacks_source = name.source.is_empty() && (has_several_files || is_in_table);
        if !is_repeated && !lacks_source {
            continue;
        }

        merged.cluster.name.source = if !merged.file.is_empty() {
            merged.file.clone()
        } else if is_repeated {
            pasted_sources.register(merged.source())
        } else {
            merged.source()
        };
    }
}

/// If a host table has a cluster of this normalized name, qualifies that cluster's rows with the
/// table's location. Rows that name another source keep it. Returns whether there is such a table.
fn qualify_table_rows(inventory: &mut Inventory, name: &str, source: &str) -> bool {
    let Some(namesake) = inventory.hosts.iter().find(|row| row.cluster.normalized().name == name)
    else {
        return false;
    };
    let table = inventory.table_location(namesake.table_number);

    let hosts = inventory.hosts.iter_mut().map(|row| &mut row.cluster);
    for cluster in hosts.chain(inventory.vms.iter_mut().map(|row| &mut row.cluster)) {
        let normalized = cluster.normalized();
        if normalized.name == name && (normalized.source.is_empty() || normalized.source == source)
        {
            cluster.source.clone_from(&table);
        }
    }
    true
}
