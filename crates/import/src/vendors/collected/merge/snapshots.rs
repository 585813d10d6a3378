//! Handles clusters that were collected more than once, and different clusters with one name.

use std::collections::BTreeSet;

use super::{Collected, Merged};
use crate::cells::names::Names;
use crate::inventory::Inventory;
use headroom_document::code;

/// Drops exact copies. Snapshots that differ stay separate, because a mix of them describes no real state.
pub(super) fn distinct(files: &[(String, Collected)]) -> Vec<Merged> {
    let mut clusters: Vec<Merged> = Vec::new();
    for (file, cluster) in files {
        let mut new = Merged::new(file, cluster);
        if let Some(known) = clusters.iter_mut().find(|known| known.cluster == *cluster) {
            let cause = format!(
                "The cluster in {} repeats {} and counts once.",
                new.source(),
                known.source()
            );
            known.warn(
                code::LEFT_OUT_ROWS,
                cause,
                "Import each file only once.",
                None,
            );
            continue;
        }
        if let Some(known) = clusters
            .iter()
            .find(|known| is_same_cluster(&known.cluster, cluster))
        {
            let cause = format!(
                "The same cluster is described differently in {} and {}, so each file is assessed separately.",
                known.source(),
                new.source()
            );
            new.warn(
                code::SEVERAL_CLUSTERS,
                cause,
                "Import only the newest file.",
                None,
            );
        }
        clusters.push(new);
    }
    clusters
}

pub(super) fn is_same_cluster(one: &Collected, other: &Collected) -> bool {
    let is_shared = |name: &String| other.plan.hosts.iter().any(|host| host.name == *name);
    one.name == other.name && one.plan.hosts.iter().any(|host| is_shared(&host.name))
}

/// Gives clusters their file as the source where needed, so that equal names do not pool their hosts.
pub(super) fn separate(clusters: &mut [Merged], inventory: &mut Inventory) {
    let files: BTreeSet<&String> = clusters.iter().map(|merged| &merged.file).collect();
    let has_several_files = files.len() > 1;
    let names: Vec<_> = clusters
        .iter()
        .map(|merged| merged.cluster.name.folded())
        .collect();
    let mut sources = Names::default();
    for (merged, name) in clusters.iter_mut().zip(&names) {
        let is_repeated =
            names.iter().filter(|other| *other == name).count() > 1 && !name.name.is_empty();
        let mut hosts = inventory.hosts.iter();
        let namesake =
            hosts.find(|row| !name.name.is_empty() && row.cluster.folded().name == name.name);
        let table = namesake.map(|row| inventory.source_of(row.list));
        if let Some(table) = &table {
            let hosts = inventory.hosts.iter_mut().map(|row| &mut row.cluster);
            for other in hosts.chain(inventory.vms.iter_mut().map(|row| &mut row.cluster)) {
                let folded = other.folded();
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
                sources.another(file)
            } else {
                file
            };
        } else if name.source.is_empty() && (has_several_files || table.is_some()) {
            merged.cluster.name.source = file;
        }
    }
}
