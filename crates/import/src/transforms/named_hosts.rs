//! Adds hosts that VMs or cluster records name but no host table describes.
//!
//! Without a host table, these are the plan's hosts, and the user enters their size. With a host table,
//! they are added only on request. An offline node is always added, because it keeps its quorum vote.

use headroom_document::limits;
use headroom_model::base::Interner;
use headroom_model::model::{HostGroup, HostState};
use headroom_model::units::Memory;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::records;
use crate::cluster::ClusterName;
use crate::clusters::membership::scope_keys;
use crate::headers::columns::Column;
use crate::inventory::{HostRecord, Inventory, short_name};
use crate::options::{HostsFrom, Options};
use crate::problems::Problems;

/// A host that a VM or a node table refers to.
struct ReferencedHost {
    name: String,
    cluster: ClusterName,
    is_offline: bool,
}

impl Inventory {
    /// Identifies the clusters. Skipped hosts are included temporarily, so that their VMs still get
    /// the right cluster.
    pub(crate) fn resolve_clusters(&mut self) {
        let host_count = self.hosts.len();
        let names = self.hosts.iter().map(|host| short_name(&host.host.name));
        let names: Interner<String> = names.collect();
        let skipped = std::mem::take(&mut self.unread_hosts).into_iter();
        let skipped = skipped.filter(|host| !names.contains(&short_name(&host.host.name)));
        self.hosts.extend(skipped);
        self.clusters = self.find_clusters();
        self.hosts.truncate(host_count);
        self.clusters.host_clusters.truncate(host_count);
    }

    /// Adds the hosts that only VMs or `node_tables` refer to.
    pub(crate) fn add_referenced_hosts<'l, 'a: 'l>(
        &mut self,
        node_tables: impl Iterator<Item = &'l MappedTable<'a>>,
        options: &Options,
    ) {
        let mut known_hosts = KnownHosts::new(&self.hosts);
        let mut referenced = Vec::new();
        for table in node_tables.filter(|table| table.has_node_states()) {
            for entry in table.entries() {
                // Unreadable cells are reported when the table is joined to its hosts.
                let state = records::host_state(&entry, &mut Problems::default());
                known_hosts.add_if_new(
                    ReferencedHost {
                        name: entry.text_or_empty(Column::Name),
                        cluster: records::cluster_name(&entry),
                        is_offline: state == Some(HostState::Offline),
                    },
                    &mut referenced,
                );
            }
        }
        // Process VMs with a cluster first, so that a host gets its cluster even if other VMs omit
        // it.
        let (with_cluster, without_cluster): (Vec<_>, Vec<_>) =
            (self.vms.iter()).partition(|record| !record.cluster.name.is_empty());
        let records = with_cluster.into_iter().chain(without_cluster);
        let references = records.flat_map(|record| {
            let hosts = record.vm.current_hosts.iter();
            hosts.map(|name| (name, &record.cluster))
        });
        for (name, cluster) in references.collect::<Interner<_>>() {
            known_hosts.add_if_new(ReferencedHost::from_vm(name, cluster), &mut referenced);
        }
        let add_all = self.hosts.is_empty() || options.hosts == Some(HostsFrom::Named);
        for host in referenced {
            if add_all || host.is_offline {
                self.hosts.push(host.into())
            } else {
                self.unlisted_hosts.push(host.name)
            }
        }
    }
}

/// A record with count 0 that preserves the cluster of a skipped host row. Returns `None` if the
/// row has no name, or if neither it nor the caption names a cluster.
pub(crate) fn skipped_host_placeholder(
    entry: &Entry<'_>,
    caption_cluster: &str,
) -> Option<HostRecord> {
    let mut cluster = records::cluster_name(entry);
    if cluster.name.is_empty() {
        caption_cluster.clone_into(&mut cluster.name);
    }
    let placeholder =
        HostGroup { count: 0, ..HostGroup::new(entry.text(Column::Name)?, Memory::ZERO, 0) };
    (!cluster.name.is_empty()).then(|| HostRecord {
        cluster,
        id: entry.text_or_empty(Column::Id),
        ..HostRecord::from(placeholder)
    })
}

impl ReferencedHost {
    fn from_vm(name: &str, cluster: &ClusterName) -> ReferencedHost {
        ReferencedHost { name: name.to_owned(), cluster: cluster.clone(), is_offline: false }
    }
}

impl From<ReferencedHost> for HostRecord {
    fn from(referenced: ReferencedHost) -> HostRecord {
        HostRecord {
            cluster: referenced.cluster,
            // If its VMs name no cluster, the host is standalone rather than a member of the other
            // hosts' cluster.
            has_cluster_column: true,
            is_from_tool: false,
            is_name_only: true,
            ..HostRecord::from(HostGroup::new(referenced.name.trim(), Memory::ZERO, 0))
        }
    }
}

/// The host names seen so far, as `scope\0name` keys. A scope is a fully or partly qualified
/// cluster name.
struct KnownHosts {
    /// Keys with the most specific scope of each host.
    by_full_scope: Interner<String>,
    /// Keys with every scope of each host.
    by_any_scope: Interner<String>,
}

impl KnownHosts {
    fn new(hosts: &[HostRecord]) -> KnownHosts {
        let mut known_hosts =
            KnownHosts { by_full_scope: Interner::default(), by_any_scope: Interner::default() };
        for record in hosts {
            for name in [&record.host.name, &record.id] {
                known_hosts.add(&name.trim().to_lowercase(), &record.cluster);
            }
        }
        known_hosts
    }

    fn add(&mut self, name: &str, cluster: &ClusterName) {
        for alias in [name.to_owned(), short_name_key(name)] {
            let mut scopes = scope_keys(cluster).into_iter();
            let full_scope = scopes.next().unwrap_or_default();
            self.by_any_scope.insert(format!("{full_scope}\0{alias}"));
            self.by_full_scope.insert(format!("{full_scope}\0{alias}"));
            self.by_any_scope.extend(scopes.map(|scope| format!("{scope}\0{alias}")));
        }
    }

    /// Whether a host in that cluster has this name. Unspecified parts of a cluster name match
    /// anything.
    fn contains(&self, alias: &str, cluster: &ClusterName) -> bool {
        let scopes = scope_keys(cluster);
        let full_key = scopes.first().map(|scope| format!("{scope}\0{alias}"));
        let mut keys = scopes.iter().map(|scope| format!("{scope}\0{alias}"));
        full_key.is_some_and(|full_key| self.by_any_scope.contains(&full_key))
            || keys.any(|key| self.by_full_scope.contains(&key))
    }

    /// Appends a host to `referenced` unless it is known. Names match if they are equal, or if one
    /// has no domain and equals the other's short name.
    fn add_if_new(&mut self, host: ReferencedHost, referenced: &mut Vec<ReferencedHost>) {
        let name = host.name.trim().to_lowercase();
        let length = name.chars().count();
        if length == 0 || length > limits::NAME_CHARACTERS {
            return;
        }
        let short = short_name(&name);
        let is_known = if short == name {
            self.contains(&name, &host.cluster)
                || self.contains(&short_name_key(&name), &host.cluster)
        } else {
            self.contains(&name, &host.cluster) || self.contains(&short, &host.cluster)
        };
        if !is_known {
            self.add(&name, &host.cluster);
            referenced.push(host);
        }
    }
}

/// The key for a host's short name in any domain. The trailing NUL distinguishes it from a real
/// name.
fn short_name_key(name: &str) -> String {
    format!("{}\0", short_name(name))
}
