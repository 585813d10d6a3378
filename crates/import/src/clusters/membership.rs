//! Assigns each host and VM of an inventory to a cluster.
//!
//! VMs restart within their own cluster only, so each cluster is a plan of its own. A cluster is
//! identified by its name, datacenter and source (the vCenter, or else its id or file), ignoring case:
//!
//! 1. A row with only some of these belongs to the one matching cluster. Where several do, a VM is in
//!    the one that has its host.
//! 2. A host without a cluster is in that of its VMs, if they name one. Otherwise, if its table has
//!    a cluster column, it is a standalone host in a cluster of its own. Hosts of tables without
//!    such a column are one cluster together.
//! 3. A VM without a cluster is in that of its host. If its host is not listed, it is in the
//!    cluster that has hosts, if there is only one.
//! 4. A table that names no cluster is one cluster, except in a tool's export with a cluster column,
//!    where its hosts are standalone.
//!
//! Invariant: no host or VM is assigned to more than one cluster.
//!
//! [`Inventory::find_clusters`] registers the named clusters, assigns the hosts, and then assigns
//! the VMs, which depend on their hosts. Finally, it drops unused clusters and sorts the others,
//! which changes the indexes. The VMs of a dropped cluster get `NO_CLUSTER`.

use std::collections::BTreeMap;
use std::hash::Hash;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::Power;

use crate::cluster::{Cluster, ClusterKind, ClusterName, Clusters, NO_CLUSTER};
use crate::inventory::{HostRecord, Inventory, VmRecord, VmRole, short_name};
use crate::problems::Problems;
use crate::report::list_names;

impl Clusters {
    pub(crate) fn has_multiple(&self) -> bool {
        self.all.len() > 1
    }
}

impl Inventory {
    /// Replaces cluster ids in host and VM records with the names from a cluster table. Clusters
    /// that share a name keep their ids, so that they remain distinct.
    pub(crate) fn resolve_cluster_ids(&mut self) {
        let records = || self.cluster_records.iter();
        let is_unique =
            |name: &str| records().filter(|record| record.cluster.name == name).count() == 1;
        let with_id =
            records().filter(|record| !record.id.is_empty() && is_unique(&record.cluster.name));
        let names = with_id.map(|record| (record.id.clone(), record.cluster.name.clone()));
        let names: Lookup<String, String> = names.collect();
        let host_clusters = self.hosts.iter_mut().chain(&mut self.unread_hosts);
        let host_clusters = host_clusters.map(|host| &mut host.cluster);
        let vm_clusters = self.vms.iter_mut().map(|vm| &mut vm.cluster);
        for cluster in host_clusters.chain(vm_clusters) {
            if let Some(name) = names.get(&cluster.name) {
                cluster.name.clone_from(name);
            }
        }
    }

    /// Clears the VMs' cluster names if they seem to name guest clusters or resource pools.
    ///
    /// That is assumed if no host names a cluster, and the VMs on some host disagree about theirs.
    /// For example, one host runs VMs of both “SQL cluster” and “Web cluster”.
    pub(crate) fn discard_guest_clusters(&mut self) {
        let has_cluster_info =
            |host: &HostRecord| host.is_from_tool || !host.cluster.name.is_empty();
        if self.hosts.is_empty() || self.hosts.iter().any(has_cluster_info) {
            return;
        }
        let mut cluster_by_host: Lookup<String, Match<String>> = Lookup::default();
        for vm in &self.vms {
            if let Some(host) = vm.vm.current_hosts.first() {
                let name = vm.cluster.name.trim().to_lowercase();
                let matched = cluster_by_host
                    .entry(short_name(host))
                    .or_insert_with(|| Match::Unique(name.clone()));
                if *matched != Match::Unique(name) {
                    *matched = Match::Ambiguous;
                }
            }
        }
        if cluster_by_host.values().any(|matched| *matched == Match::Ambiguous) {
            let vms = self.vms.iter_mut();
            vms.for_each(|vm| vm.cluster.name.clear());
        }
    }

    /// If no row names a cluster, treats each of several datacenters, or else vCenters, as one.
    pub(crate) fn name_clusters_by_location(&mut self) {
        let is_named = |name: &ClusterName| !name.name.trim().is_empty();
        let is_specified = |host: &HostRecord| host.has_cluster_column || is_named(&host.cluster);
        if self.hosts.iter().any(is_specified) || self.vms.iter().any(|vm| is_named(&vm.cluster)) {
            return;
        }
        type PartGetter = fn(&ClusterName) -> &String;
        let parts: [(&str, PartGetter); 2] =
            [("datacenter", |name| &name.datacenter), ("vCenter", |name| &name.source)];
        let has_multiple_values = |(_, part): &(&str, PartGetter)| {
            let names = self.hosts.iter().map(|host| part(&host.cluster).to_lowercase());
            names.filter(|name| !name.is_empty()).collect::<Interner<_>>().len() > 1
        };
        let Some((label, part)) = parts.into_iter().find(has_multiple_values) else {
            return;
        };
        let host_clusters = self.hosts.iter_mut().map(|host| &mut host.cluster);
        let vm_clusters = self.vms.iter_mut().map(|vm| &mut vm.cluster);
        for cluster in host_clusters.chain(vm_clusters) {
            cluster.name.clone_from(part(&cluster.clone()));
        }
        self.problems.warn_input(
            code::SEVERAL_CLUSTERS,
            format!(
                "There is no cluster column, so the hosts of each {label} are counted as one \
                 cluster."
            ),
            "Add a “Cluster” column. For a stretched cluster, name the location column “Site”.",
        );
    }

    /// Warns about clusters with the same name in two datacenters. They are imported separately, but
    /// may be one stretched cluster.
    pub(crate) fn check_stretched_clusters(&self, problems: &mut Problems) {
        let is_tool_export =
            self.hosts.iter().any(|host| host.is_from_tool) || self.platform.is_some();
        let mut counts: BTreeMap<String, u32> = BTreeMap::new();
        for cluster in self.clusters.all.iter().filter(|cluster| !cluster.datacenter.is_empty()) {
            *counts.entry(cluster.name.clone()).or_default() += 1;
        }
        let duplicates = counts.iter().filter(|(_, count)| **count > 1);
        let duplicates: Vec<&str> = duplicates.map(|(name, _)| name.as_str()).collect();
        if !(is_tool_export || duplicates.is_empty()) {
            problems.warn_input(
                code::SEVERAL_CLUSTERS,
                format!(
                    "Several datacenters have a cluster with the same name ({}). They are \
                     imported as separate clusters.",
                    list_names(&duplicates)
                ),
                "If they are one stretched cluster, rename the datacenter column to “Site”.",
            );
        }
    }

    /// Warns about stopped VMs that are skipped because they belong to none of several clusters.
    pub(crate) fn check_vms_without_cluster(&self, problems: &mut Problems) {
        let vms = self.vms.iter().zip(&self.clusters.vm_clusters);
        let unassigned =
            vms.filter(|(vm, cluster)| **cluster == NO_CLUSTER && vm.role == VmRole::Vm);
        let names: Vec<&str> = unassigned.map(|(vm, _)| vm.vm.name.as_str()).collect();
        if self.clusters.has_multiple() {
            problems.warn_names(
                code::LEFT_OUT_ROWS,
                &names,
                ("stopped VM is", "stopped VMs are"),
                "not in a cluster with hosts and left out",
                "Specify the cluster of each VM that will be started.",
            );
        }
    }

    /// Identifies the clusters and assigns the hosts and VMs to them.
    pub(crate) fn find_clusters(&self) -> Clusters {
        let mut finder = ClusterFinder::new(&self.hosts, &self.vms);
        let host_clusters = finder.assign_hosts(&self.hosts, &self.vms);
        let vm_clusters = finder.assign_vms(&self.hosts, &host_clusters, &self.vms);
        finder.finish(self, &host_clusters, &vm_clusters)
    }
}

/// The value that a key resolves to, unless it has several.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Match<T> {
    Unique(T),
    Ambiguous,
}

/// Associates `value` with `key`. A second, different value makes the key ambiguous.
fn record_match<K: Hash + Eq, T: Copy + PartialEq>(
    matches: &mut Lookup<K, Match<T>>,
    key: K,
    value: T,
) {
    let matched = matches.entry(key).or_insert(Match::Unique(value));
    if *matched != Match::Unique(value) {
        *matched = Match::Ambiguous;
    }
}

/// Collects clusters in order of discovery. All `u32` values are indexes into `clusters`.
struct ClusterFinder {
    clusters: Vec<Cluster>,
    /// The named clusters, by normalized name.
    by_name: Lookup<ClusterName, u32>,
    /// The cluster that each name refers to when its datacenter or source is omitted.
    by_partial_name: Lookup<ClusterName, Match<u32>>,
    /// The cluster of each standalone host.
    standalone: Lookup<ClusterName, u32>,
    /// The shared cluster of all hosts and VMs that specify none.
    unnamed: Option<u32>,
}

impl ClusterFinder {
    /// Registers all clusters that the records name, starting with the most specific names.
    fn new(hosts: &[HostRecord], vms: &[VmRecord]) -> ClusterFinder {
        let mut finder = ClusterFinder {
            clusters: Vec::new(),
            by_name: Lookup::default(),
            by_partial_name: Lookup::default(),
            standalone: Lookup::default(),
            unnamed: None,
        };
        let references = hosts.iter().map(|host| &host.cluster);
        let references = references.chain(vms.iter().map(|vm| &vm.cluster));
        let mut names: BTreeMap<ClusterName, &ClusterName> = BTreeMap::new();
        let named = references.filter(|named| !named.name.trim().is_empty());
        for name in named.collect::<Interner<_>>() {
            names.entry(name.normalized()).or_insert(name);
        }
        let specificity = |name: &ClusterName| {
            usize::from(!name.datacenter.is_empty()) + usize::from(!name.source.is_empty())
        };
        // “Prod” in datacenter “A” must exist before a plain “Prod” can resolve to it.
        for level in [2, 1, 0] {
            for (normalized, name) in names.iter().filter(|(name, _)| specificity(name) == level) {
                finder.add(normalized, name);
            }
        }
        finder
    }

    /// Adds a cluster, unless a more specific name already covers it.
    fn add(&mut self, normalized: &ClusterName, name: &ClusterName) {
        if let Some(matched) = self.by_partial_name.get(normalized) {
            if let Match::Unique(index) = *matched {
                self.by_name.insert(normalized.clone(), index);
            }
            return;
        }
        let index = self.clusters.len() as u32;
        self.clusters.push(Cluster::new(ClusterKind::Named, name));
        self.by_name.insert(normalized.clone(), index);
        for partial_name in normalized.partial_names() {
            if partial_name != *normalized {
                record_match(&mut self.by_partial_name, partial_name, index);
            }
        }
    }

    /// The cluster that a row names. Returns `None` if the name is empty or ambiguous.
    fn find_named(&self, name: &ClusterName) -> Option<u32> {
        self.by_name.get(&name.normalized()).copied()
    }

    fn standalone_cluster(&mut self, host: &HostRecord) -> u32 {
        let name = ClusterName { name: host.host.name.clone(), ..host.cluster.clone() };
        let index = self.clusters.len() as u32;
        *self.standalone.entry(name.normalized()).or_insert_with(|| {
            self.clusters.push(Cluster::new(ClusterKind::StandAlone, &name));
            index
        })
    }

    fn unnamed_cluster(&mut self) -> u32 {
        let index = self.clusters.len() as u32;
        *self.unnamed.get_or_insert_with(|| {
            let empty_name = ClusterName::default();
            self.clusters.push(Cluster::new(ClusterKind::Unnamed, &empty_name));
            index
        })
    }

    /// Returns the cluster index of each host.
    fn assign_hosts(&mut self, hosts: &[HostRecord], vms: &[VmRecord]) -> Vec<u32> {
        let mut cluster_by_host: Lookup<String, Match<u32>> = Lookup::default();
        let references = vms.iter();
        let references = references.map(|vm| (&vm.cluster, vm.vm.current_hosts.first()));
        for (cluster, host) in references.collect::<Interner<_>>() {
            if let (Some(cluster), Some(host)) = (self.find_named(cluster), host) {
                record_match(&mut cluster_by_host, short_name(host), cluster);
            }
        }
        let is_named = |host: &HostRecord| !host.cluster.name.trim().is_empty();
        let some_are_named = hosts.iter().any(is_named);
        let vms_name_one_cluster = !some_are_named && self.clusters.len() == 1;
        let cluster_from_vms =
            |host: &HostRecord| match cluster_by_host.get(&short_name(&host.host.name)) {
                Some(Match::Unique(cluster)) => Some(*cluster),
                _ => None,
            };
        let is_standalone = |host: &HostRecord| {
            // Called only for hosts without a cluster name. A row of several hosts is never
            // standalone.
            let is_single_with_blank_cell = host.has_cluster_column && host.host.count == 1;
            is_single_with_blank_cell && (host.is_from_tool || some_are_named)
        };
        let mut indexes = Vec::new();
        for host in hosts {
            let resolved = self.find_named(&host.cluster).or_else(|| cluster_from_vms(host));
            indexes.push(match resolved {
                Some(cluster) => cluster,
                None if is_named(host) => self.add_ambiguous(&host.cluster),
                None if is_standalone(host) => self.standalone_cluster(host),
                // The cluster that the VMs name was registered first.
                None if vms_name_one_cluster => 0,
                None => self.unnamed_cluster(),
            });
        }
        indexes
    }

    /// Adds a separate cluster for rows whose cluster name matches several.
    fn add_ambiguous(&mut self, name: &ClusterName) -> u32 {
        let index = self.clusters.len() as u32;
        self.clusters.push(Cluster::new(ClusterKind::Named, name));
        self.by_name.insert(name.normalized(), index);
        index
    }

    /// Returns the cluster index of each VM.
    fn assign_vms(
        &mut self,
        hosts: &[HostRecord],
        host_clusters: &[u32],
        vms: &[VmRecord],
    ) -> Vec<u32> {
        let host_index = HostClusterIndex::new(hosts, host_clusters);
        let with_hosts: Interner<u32> = host_clusters.iter().copied().collect();
        let only_cluster = match with_hosts.len() {
            1 => with_hosts.first().copied(),
            _ => None,
        };
        let aliases = self.find_aliases(&host_index, &with_hosts, vms);
        let mut indexes = Vec::new();
        for vm in vms {
            let cluster_from_host = || host_index.find(vm);
            let cluster = if vm.cluster.name.trim().is_empty() {
                cluster_from_host().or(only_cluster).unwrap_or_else(|| self.unnamed_cluster())
            } else {
                match self.find_named(&vm.cluster).or_else(cluster_from_host) {
                    Some(cluster) => aliases.get(&cluster).copied().unwrap_or(cluster),
                    None => self.add_ambiguous(&vm.cluster),
                }
            };
            indexes.push(cluster);
        }
        indexes
    }

    /// Maps each cluster without hosts to the one cluster that has the hosts of all its VMs.
    ///
    /// This occurs if hosts refer to their cluster by id and VMs by name, or vice versa.
    fn find_aliases(
        &mut self,
        host_index: &HostClusterIndex,
        with_hosts: &Interner<u32>,
        vms: &[VmRecord],
    ) -> Lookup<u32, u32> {
        let mut matches: Lookup<u32, Match<u32>> = Lookup::default();
        for vm in vms {
            let named = self.find_named(&vm.cluster);
            let without_hosts = named.filter(|cluster| !with_hosts.contains(cluster));
            if let Some(cluster) = without_hosts
                && let Some(host_cluster) = host_index.find(vm)
            {
                record_match(&mut matches, cluster, host_cluster);
            }
        }
        // A cluster takes the name of its first alias, whatever the order of the VMs.
        matches.sort_unstable_keys();
        let mut aliases = Lookup::default();
        for (cluster, matched) in matches {
            if let Match::Unique(host_cluster) = matched {
                self.prefer_name(cluster, host_cluster);
                aliases.insert(cluster, host_cluster);
            }
        }
        aliases
    }

    /// Gives cluster `to` the name of its alias `from` if its own name is a UUID.
    fn prefer_name(&mut self, from: u32, to: u32) {
        let is_uuid = |name: &str| name.len() == 36 && name.matches('-').count() == 4;
        let name = self.clusters.get(from as usize).map(|cluster| cluster.name.clone());
        if let (Some(name), Some(to)) = (name, self.clusters.get_mut(to as usize))
            && is_uuid(&to.name)
        {
            to.name = name;
        }
    }

    /// Counts the members of each cluster, then sorts and labels the clusters.
    fn finish(self, inventory: &Inventory, host_clusters: &[u32], vm_clusters: &[u32]) -> Clusters {
        let mut clusters = self.clusters;
        for (host, &cluster) in inventory.hosts.iter().zip(host_clusters) {
            if let Some(cluster) = clusters.get_mut(cluster as usize) {
                cluster.hosts += u64::from(host.host.count);
            }
        }
        for (record, &cluster) in inventory.vms.iter().zip(vm_clusters) {
            if let (Some(cluster), VmRole::Vm) = (clusters.get_mut(cluster as usize), record.role)
                && !record.is_agent()
            {
                cluster.vms += u64::from(record.vm.count);
            }
        }
        let running = inventory.vms.iter().zip(vm_clusters);
        let running = running.filter(|(record, _)| record.vm.power == Power::Running);
        let with_running_vms: Interner<u32> = running.map(|(_, &cluster)| cluster).collect();
        let have_hosts = clusters.iter().any(|cluster| cluster.hosts > 0);
        // Drop clusters without hosts that have only templates or, if other clusters have hosts,
        // only stopped VMs.
        let mut order: Vec<u32> = (0..)
            .zip(&clusters)
            .filter(|(index, cluster)| {
                let is_idle = have_hosts && !with_running_vms.contains(index);
                cluster.hosts > 0 || cluster.vms > 0 && !is_idle
            })
            .map(|(index, _)| index)
            .collect();
        order.sort_by_cached_key(|&index| {
            let cluster = clusters.get(index as usize);
            cluster.map(|cluster| {
                (
                    cluster.kind,
                    cluster.name.clone(),
                    cluster.datacenter.clone(),
                    cluster.source.clone(),
                )
            })
        });
        let mut new_indexes = Lookup::default();
        for (new, &old) in (0..).zip(&order) {
            new_indexes.insert(old, new);
        }
        let remap = |old: &u32| new_indexes.get(old).copied().unwrap_or(NO_CLUSTER);
        let sorted = order.iter().filter_map(|&old| clusters.get(old as usize));
        Clusters {
            all: assign_labels(sorted.cloned().collect()),
            host_clusters: host_clusters.iter().map(remap).collect(),
            vm_clusters: vm_clusters.iter().map(remap).collect(),
        }
    }
}

/// Labels each cluster with its shortest unique qualified name.
fn assign_labels(mut clusters: Vec<Cluster>) -> Vec<Cluster> {
    // Depth 0 is the name, 1 adds the datacenter, and 2 the source. Depth 2 is used even if it is
    // not unique.
    for depth in 0..3 {
        let mut counts: Lookup<String, u32> = Lookup::default();
        for cluster in &clusters {
            *counts.entry(cluster.qualified_name(depth).to_lowercase()).or_default() += 1;
        }
        for cluster in clusters.iter_mut().filter(|cluster| cluster.label.is_empty()) {
            let label = cluster.qualified_name(depth);
            if depth == 2 || counts.get(&label.to_lowercase()) == Some(&1) {
                cluster.label = label;
            }
        }
    }
    clusters
}

/// The cluster of each host, keyed by a scope (see [`scope_keys`]) and its short name or id.
struct HostClusterIndex {
    clusters: Lookup<String, Match<u32>>,
}

impl HostClusterIndex {
    fn new(hosts: &[HostRecord], host_clusters: &[u32]) -> HostClusterIndex {
        let mut clusters = Lookup::default();
        for (host, &cluster) in hosts.iter().zip(host_clusters) {
            let names = [short_name(&host.host.name), short_name(&host.id)];
            for name in names.iter().filter(|name| !name.is_empty()) {
                for scope in scope_keys(&host.cluster) {
                    record_match(&mut clusters, format!("{scope}\0{name}"), cluster);
                }
            }
        }
        HostClusterIndex { clusters }
    }

    /// The cluster of a VM's host, looked up in the most specific scope that has it. Returns `None`
    /// if it is unknown or ambiguous.
    fn find(&self, vm: &VmRecord) -> Option<u32> {
        let host = short_name(vm.vm.current_hosts.first()?);
        let matched = scope_keys(&vm.cluster)
            .into_iter()
            .find_map(|scope| self.clusters.get(&format!("{scope}\0{host}")));
        match matched {
            Some(Match::Unique(cluster)) => Some(*cluster),
            _ => None,
        }
    }
}

/// Lookup keys for each subset of the cluster's name, datacenter and source, from all three to
/// none.
///
/// A key is `name\0datacenter\0source`, in which omitted parts are empty.
pub(crate) fn scope_keys(name: &ClusterName) -> Vec<String> {
    let name = name.normalized();
    let mut scopes = Vec::new();
    for part in std::iter::once(&name).chain(&name.partial_names()) {
        scopes.push(format!("{}\0{}\0{}", part.name, part.datacenter, part.source));
    }
    let (datacenter, source) = (&name.datacenter, &name.source);
    scopes.push(format!("\0{datacenter}\0{source}"));
    scopes.push(format!("\0{datacenter}\0"));
    scopes.push(format!("\0\0{source}"));
    scopes.push("\0\0".to_owned());
    scopes.dedup();
    scopes
}
