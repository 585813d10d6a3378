//! Indexes VMs by cluster and by the names that other tables may use for them.

use crate::cells::mapped_table::Entry;
use crate::cluster::ClusterName;
use crate::headers::columns::Column;
use crate::inventory::VmLookup;

/// The lookup key for a VM's ID, qualified by the vCenter that assigned it.
pub(crate) fn source_key(cluster: &ClusterName, id: &str) -> String {
    [&cluster.source, "\0id ", id].concat()
}

/// The lookup key for a VM's name or ID, qualified by vCenter, datacenter and cluster.
pub(crate) fn cluster_key(cluster: &ClusterName, name: &str) -> String {
    let ClusterName { name: cluster, datacenter, source } = cluster;
    [source, datacenter, cluster, name].join("\0")
}

/// Finds a VM's index, trying the most specific key first. Names and IDs can repeat across
/// clusters.
pub(crate) fn find_vm_index(
    vm_indices: &VmLookup,
    cluster: &ClusterName,
    id: &str,
    name: &str,
) -> Option<u32> {
    let reference = ["id ", id].concat();
    let index = vm_indices
        .get(&cluster_key(cluster, &reference))
        .or_else(|| vm_indices.get(&source_key(cluster, id)))
        .or_else(|| vm_indices.get(&reference))
        .or_else(|| vm_indices.get(&cluster_key(cluster, name)))
        .or_else(|| vm_indices.get(name));
    index.copied()
}

/// The key by which other tables refer to a row's VM: its reference, or its qualified name.
pub(crate) fn vm_id(entry: &Entry<'_>) -> String {
    match entry.text(Column::Namespace) {
        Some(namespace) => format!("{namespace}/{}", entry.text_or_empty(Column::Name)),
        // Proxmox VE prefixes guest IDs, as in `qemu/100`, in tables that also list nodes.
        None => {
            let id = entry.text_or_empty(Column::Id);
            let prefixes = ["qemu/", "lxc/"];
            let number = prefixes.iter().find_map(|prefix| id.strip_prefix(prefix));
            number.map_or(id.clone(), str::to_owned)
        }
    }
}
