//! Records the datastores that several clusters mount, with the space that each cluster uses there.

use std::collections::BTreeMap;

use headroom_model::base::{Interner, Lookup};
use headroom_model::model::HostState;
use headroom_model::model::shared_datastore::SharedDatastore;
use headroom_model::units::DiskSpace;

use super::datastores::{Datastore, Datastores, datastore_of, mebibytes};
use crate::cells::mapped_table::MappedTable;
use crate::cluster::ClusterName;
use crate::facts::Origin;
use crate::fingerprint::fingerprint;
use crate::formats::rvtools::DISKS;
use crate::inventory::{Inventory, short_name};
use crate::vendors::rows;

/// A cluster, or the short name of a standalone host.
type Owner = (ClusterName, String);

/// The hosts of one owner, and the space that its VMs use.
#[derive(Default)]
struct Usage {
    origin: Origin,
    /// Each short name, and whether the export has the host's datastores.
    hosts: Lookup<String, bool>,
    /// By the id of the datastore.
    used: Lookup<String, DiskSpace>,
}

pub(super) fn record(inventory: &mut Inventory, tables: &[MappedTable<'_>], all: &Datastores) {
    if inventory.vms.iter().all(|record| record.datastore.is_empty()) {
        return;
    }
    let mut owners: BTreeMap<Owner, Usage> = BTreeMap::new();
    for row in &inventory.hosts {
        let usage = owners.entry(owner(&row.cluster, &row.host.name)).or_default();
        usage.origin = row.origin();
        usage.hosts.insert(short_name(&row.host.name), row.host.state != HostState::Offline);
    }
    if owners.len() < 2 {
        return;
    }
    add_used_space(inventory, tables, all, &mut owners);
    for ((cluster, _), usage) in owners {
        let named = all.iter().flat_map(|(name, stores)| stores.iter().map(move |one| (name, one)));
        let shared = named.filter_map(|(name, store)| shared(name, store, &cluster, &usage));
        let shared = Vec::from_iter(shared);
        if !shared.is_empty() {
            inventory.add_fact(usage.origin, move |plan| plan.set_shared_datastores(&shared));
        }
    }
}

fn owner(cluster: &ClusterName, host: &str) -> Owner {
    (cluster.clone(), if cluster.name.is_empty() { short_name(host) } else { String::new() })
}

/// A name can repeat in another datacenter, where other hosts mount it.
fn id(name: &str, datastore: &Datastore) -> String {
    let first_host = datastore.access.hosts.iter().min().map_or("", String::as_str);
    fingerprint([datastore.access.vcenter.as_str(), name, first_host], 0)[8..].to_owned()
}

/// Divides the used space of each VM among its datastores, by the capacity of its disks.
fn add_used_space(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    all: &Datastores,
    owners: &mut BTreeMap<Owner, Usage>,
) {
    let mut disks: Lookup<_, Vec<(String, u64)>> = Lookup::default();
    inventory.edit_vms(rows(tables, DISKS), |entry, record| {
        let name = datastore_of(entry).unwrap_or_else(|| record.datastore.clone());
        let bytes = mebibytes(entry, "capacity").map_or(0, DiskSpace::bytes);
        disks.entry((record.table_number, record.line)).or_default().push((name, bytes.max(1)));
    });
    for record in &inventory.vms {
        let host = record.vm.current_host(0).unwrap_or_default();
        let usage = owners.get_mut(&owner(&record.cluster, host));
        let Some((usage, used)) = usage.zip(record.vm.used_disk_space()) else { continue };
        let home = [(record.datastore.clone(), 1)];
        let parts = disks.get(&(record.table_number, record.line)).map_or(&home[..], Vec::as_slice);
        let total = parts.iter().map(|(_, bytes)| *bytes).fold(0, u64::saturating_add);
        for (name, bytes) in parts {
            let mut candidates = all.get(name).into_iter().flatten();
            if let Some(datastore) = candidates.find(|one| one.access.applies_to(record)) {
                let sum = usage.used.entry(id(name, datastore)).or_default();
                *sum = sum.plus(used.mul_div(*bytes, total));
            }
        }
    }
}

/// The entry for a datastore that both this owner and another one mount.
fn shared(
    name: &str,
    datastore: &Datastore,
    cluster: &ClusterName,
    usage: &Usage,
) -> Option<SharedDatastore> {
    let mounting: &Interner<String> = &datastore.access.hosts;
    let own = usage.hosts.keys().filter(|host| mounting.contains(*host)).count();
    let is_shared = datastore.is_accessible
        && datastore.access.is_in(&cluster.source)
        && (1..mounting.len()).contains(&own);
    is_shared.then(|| {
        let id = id(name, datastore);
        SharedDatastore {
            used: usage.used.get(&id).copied().unwrap_or_default(),
            is_on_all_hosts: usage
                .hosts
                .iter()
                .all(|(host, is_known)| !is_known || mounting.contains(host)),
            id,
        }
    })
}
