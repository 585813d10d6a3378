//! Reads the protection and health of Storage Spaces Direct volumes, and the faults of shared volumes.
//!
//! The inventory does not map disks to volumes, so all disks count as being on the weakest one. Each
//! other protection becomes a pool without disks, which still needs its minimum of hosts.
//!
//! Sources: Microsoft, `MSFT_VirtualDisk` and "Nested resiliency for Storage Spaces Direct".

use headroom_model::base::words::list;
use headroom_model::model::{CheckKind, NoteResult, Pool, Protection, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;
use serde_json::Value;

use super::CollectedCluster;
use super::cluster::Finding;
use super::fields::Fields;

const UNPROTECTED: Finding = Finding::blocking(
    CheckKind::Storage,
    "These volumes have no known redundancy: {}. Check that no VM uses them.",
);
const NOT_COLLECTED: &str =
    "The inventory lists no volumes. The current collector adds their protection and health.";

const WEAKEST_FIRST: [Protection; 7] = [
    Protection::TwoCopies,
    Protection::SingleParity,
    Protection::NestedMirror,
    Protection::NestedParity,
    Protection::ThreeCopies,
    Protection::DualParity,
    Protection::FourCopies,
];

pub(super) fn read(cluster: &mut CollectedCluster, volumes: &[Value]) {
    cluster.plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    if volumes.is_empty() {
        return cluster.note(CheckKind::Storage, NoteResult::Read, NOT_COLLECTED);
    }
    let (hosts, mut found) = (cluster.plan.hosts.len(), Vec::new());
    // Windows creates this volume for its own metrics.
    for volume in volumes.iter().filter(|volume| volume.text("name") != "ClusterPerformanceHistory")
    {
        if !matches!(volume.text("health"), "Healthy" | "0") {
            cluster.plan.storage.degraded_volumes.push(excerpt(volume.text("name")));
        }
        let tiers: Vec<_> =
            volume.list("tiers").iter().map(|tier| protection(tier, hosts)).collect();
        if tiers.is_empty() || tiers.contains(&None) {
            cluster.flag(UNPROTECTED, volume.text("name"));
        }
        found.extend(
            tiers.into_iter().flatten().map(|protection| (protection, volume.text("name"))),
        );
    }
    for protection in WEAKEST_FIRST {
        let volumes = found.iter().filter(|(other, _)| *other == protection);
        let names = list(volumes.map(|(_, name)| excerpt(name)), 3);
        if names.is_empty() {
            continue;
        }
        let (name, plan) = (format!("{names} ({})", protection.word().phrase), &mut cluster.plan);
        if plan.storage.protection.is_none() {
            (plan.storage.name, plan.storage.protection) = (Some(name), Some(protection));
        } else {
            plan.pools.push(Pool { name, protection: Some(protection), ..Pool::default() });
        }
    }
}

/// A Cluster Shared Volume with a fault, such as redirected access, may depend on a single node.
///
/// Source: Microsoft, `CLUSTER_CSV_VOLUME_FAULT_STATE`.
pub(super) fn read_faults(cluster: &mut CollectedCluster, volumes: &[Value]) {
    for volume in volumes.iter().filter(|volume| !volume.text("fault").is_empty()) {
        cluster.stated_fields.push("storage.degradedVolumes");
        if !matches!(volume.text("fault"), "NoFaults" | "0") {
            cluster.plan.storage.degraded_volumes.push(excerpt(volume.text("name")));
        }
    }
}

fn protection(tier: &Value, hosts: usize) -> Option<Protection> {
    Some(match (tier.text("type"), tier.number("copies")?, tier.number("redundancy")) {
        ("Mirror", 2, _) => Protection::TwoCopies,
        ("Mirror", 3, _) => Protection::ThreeCopies,
        ("Mirror", 4, _) if hosts == 2 => Protection::NestedMirror,
        ("Mirror", 4, _) => Protection::FourCopies,
        ("Parity", 2, _) => Protection::NestedParity,
        ("Parity", 1, Some(1)) => Protection::SingleParity,
        ("Parity", 1, Some(2)) => Protection::DualParity,
        _ => return None,
    })
}
