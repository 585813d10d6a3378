//! Separates clusters by file when they have no name or the same name.
//!
//! The output of Proxmox VE or of the failover clustering cmdlets describes one cluster. If several
//! such files are imported, each is a cluster named after its file.
//!
//! Exports from different vCenters may each contain a cluster named “Prod”. They are separated by
//! using the file name as the cluster's `source`, which otherwise names the vCenter.
//!
//! The module also fills the host and cluster cells that merged spreadsheet cells leave empty.
//! `first_host` and `first_vm` are the inventory indexes from which records are affected. A table's
//! *location* is its file and sheet.

use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::Power;

use crate::cluster::ClusterName;
use crate::clusters::sections::TableSpan;
use crate::formats;
use crate::headers::header_row::RowKind;
use crate::inventory::{ClusterRecord, HostRecord, Inventory, VmRecord, short_name};
use crate::layout::split::{Table, rows_for_format};
use crate::report::list_names;

/// The tables and files that each describe one whole cluster.
pub(crate) struct FileClusters {
    /// Maps the location of each table that lists a whole cluster to that of the first table with
    /// the same rows.
    tables: Lookup<String, String>,
    /// The number of such tables, not counting copies.
    distinct_tables: usize,
    /// Files with a table of cluster nodes. Their other tables belong to the same cluster.
    files: Interner<String>,
}

/// Finds the tables whose format lists exactly one whole cluster.
pub(crate) fn find_file_clusters(tables: &[Table<'_>]) -> FileClusters {
    let cluster_tables = |kind: RowKind| {
        tables.iter().filter(move |table| {
            let formats = formats::matching_formats(&table.header);
            let mut cluster_formats = formats.iter().filter(|format| format.is_whole_cluster());
            cluster_formats
                .any(|format| format.rows == kind && !rows_for_format(table, format).is_empty())
        })
    };
    let mut originals: Vec<&Table<'_>> = Vec::new();
    let mut original_locations = Lookup::default();
    for table in cluster_tables(RowKind::Hosts) {
        let original = originals.iter().copied().find(|original| is_copy(original, table));
        original_locations
            .insert(table.source.location(), original.unwrap_or(table).source.location());
        if original.is_none() {
            originals.push(table);
        }
    }
    FileClusters {
        distinct_tables: original_locations.values().collect::<Interner<_>>().len(),
        tables: original_locations,
        files: cluster_tables(RowKind::HostFacts).map(|table| table.source.file.clone()).collect(),
    }
}

/// Whether the sheets of two tables have the same cells.
fn is_copy(a: &Table<'_>, b: &Table<'_>) -> bool {
    let (a, b) = (&a.source.sheet, &b.source.sheet);
    a.row_count() == b.row_count() && a.rows().zip(b.rows()).all(|(a, b)| a.cells().eq(b.cells()))
}

impl FileClusters {
    /// The cluster name for a table's rows. Returns `None` if there are fewer than two such
    /// clusters, or the table belongs to none.
    pub(crate) fn cluster_name(&self, table: &Table<'_>) -> Option<String> {
        if self.distinct_tables + self.files.len() < 2 {
            return None;
        }
        let (location, file) = (table.source.location(), &table.source.file);
        if let Some(original) = self.tables.get(&location) {
            Some(original.clone())
        } else {
            self.files.contains(file).then(|| file.clone())
        }
    }
}

/// The files that list hosts under one cluster name.
struct ClusterFiles<'t> {
    /// The name as it was first written.
    name: String,
    files: Interner<&'t str>,
    host_count: u64,
}

impl Inventory {
    /// Separates clusters that have the same name in several files, if each file lists its own
    /// hosts and the VMs on them.
    pub(crate) fn separate_files(&mut self, tables: &[TableSpan]) {
        let shared_names = self.names_in_several_files(tables);
        let files = shared_names.iter().flat_map(|cluster| &cluster.files);
        let files: Interner<&str> = files.copied().collect();
        let affected_tables = tables.iter().filter(|table| files.contains(&*table.file));
        for table in affected_tables {
            let hosts = self.hosts.get_mut(table.hosts.clone());
            let hosts = hosts.unwrap_or_default().iter_mut();
            let vms = self.vms.get_mut(table.vms.clone());
            let vms = vms.unwrap_or_default().iter_mut();
            let clusters = hosts.map(|host| &mut host.cluster);
            let clusters = clusters.chain(vms.map(|vm| &mut vm.cluster));
            clusters
                .filter(|cluster| cluster.source.is_empty())
                .for_each(|cluster| cluster.source.clone_from(&table.file));
        }
        let names: Vec<&str> = shared_names.iter().map(|cluster| cluster.name.as_str()).collect();
        if !names.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_CLUSTERS,
                format!(
                    "Several files contain a cluster with the same name ({}) but different \
                     hosts and VMs. They are imported as separate clusters.",
                    list_names(&names)
                ),
                "If they are one cluster, put its hosts into one table.",
            );
        }
    }

    /// The cluster names to separate, each with the files that use it.
    fn names_in_several_files<'t>(&self, tables: &'t [TableSpan]) -> Vec<ClusterFiles<'t>> {
        let files: Interner<&str> = tables.iter().map(|table| &*table.file).collect();
        if files.len() < 2 {
            return Vec::new();
        }
        let files_by_host = self.files_by_host(tables);
        let host_files = |name: &String| files_by_host.get(&short_name(name));
        // A file is self-contained if its VMs run on its own hosts, and on none from other files.
        let is_self_contained = |file: &str| {
            let vms = tables.iter().filter(|table| table.file == file);
            let vms = vms.flat_map(|table| self.vms.get(table.vms.clone()).unwrap_or_default());
            let hosts = vms.flat_map(|vm| &vm.vm.current_hosts);
            let mut hosts = hosts.filter_map(host_files).peekable();
            hosts.peek().is_some() && hosts.all(|files| files.contains(file))
        };
        let self_contained = files.into_iter().filter(|file| is_self_contained(file));
        let self_contained: Interner<&str> = self_contained.collect();
        // A host that several files list is no evidence of separate clusters, and a cluster with a
        // source is already distinct.
        let is_in_one_file = |host: &&HostRecord| {
            let is_named_without_source =
                !host.cluster.name.is_empty() && host.cluster.source.is_empty();
            is_named_without_source
                && host_files(&host.host.name).is_some_and(|files| files.len() == 1)
        };
        let mut clusters: BTreeMap<ClusterName, ClusterFiles<'t>> = BTreeMap::new();
        for table in tables.iter().filter(|table| self_contained.contains(&*table.file)) {
            let hosts = self.hosts.get(table.hosts.clone()).unwrap_or_default();
            for host in hosts.iter().filter(is_in_one_file) {
                let new_entry = || ClusterFiles {
                    name: host.cluster.name.clone(),
                    files: Interner::default(),
                    host_count: 0,
                };
                let cluster = clusters.entry(host.cluster.normalized());
                let cluster = cluster.or_insert_with(new_entry);
                cluster.files.insert(&table.file);
                cluster.host_count += u64::from(host.host.count);
            }
        }
        // With one file per host, the hosts were exported individually and form one cluster.
        let to_separate = clusters.into_values().filter(|cluster| {
            let file_count = cluster.files.len() as u64;
            file_count > 1 && cluster.host_count > file_count
        });
        to_separate.collect()
    }

    /// The files that list each host, keyed by its short name and by its id.
    fn files_by_host<'t>(&self, tables: &'t [TableSpan]) -> Lookup<String, Interner<&'t str>> {
        let mut files: Lookup<String, Interner<&str>> = Lookup::default();
        for table in tables {
            let hosts = self.hosts.get(table.hosts.clone()).unwrap_or_default();
            for name in hosts.iter().flat_map(|host| [&host.host.name, &host.id]) {
                let files = files.entry(short_name(name)).or_default();
                files.insert(&table.file);
            }
        }
        files
    }

    /// Fills empty host cells from the row above. With merged cells, only a host's first VM has its
    /// name, so each name occurs once. Unless the rows lead with the host, gaps after a single host
    /// are VMs whose host is unknown.
    pub(crate) fn fill_hosts_down(&mut self, first_vm: usize, leads_with_host: bool) {
        let vms = self.vms.get_mut(first_vm..).unwrap_or_default();
        let values = vms.iter().filter_map(|vm| vm.vm.current_hosts.first());
        let values: Vec<&String> = values.collect();
        let distinct: Interner<&&String> = values.iter().collect();
        let first_has_value = vms.first().is_some_and(|vm| !vm.vm.current_hosts.is_empty());
        // A stopped VM may have no host.
        let is_gap = |vm: &VmRecord| {
            vm.vm.current_hosts.is_empty()
                && vm.vm.power == Power::Running
                && vm.cluster.name.is_empty()
        };
        let are_merged = first_has_value && distinct.len() > 1 && distinct.len() == values.len();
        let starts_block = |pair: &&[VmRecord]| {
            !pair[0].vm.current_hosts.is_empty() && pair[1].vm.current_hosts.is_empty()
        };
        let blocks = vms.windows(2).filter(starts_block).count();
        if !are_merged || blocks < 2 && !leads_with_host || !vms.iter().any(is_gap) {
            return;
        }
        let mut above = Vec::new();
        for vm in vms {
            if vm.vm.current_hosts.is_empty() {
                vm.vm.current_hosts.clone_from(&above);
            } else {
                above.clone_from(&vm.vm.current_hosts);
            }
        }
        self.problems.warn_input(
            code::SEVERAL_CLUSTERS,
            "Some VMs have an empty host cell and are assumed to run on the host in the row \
             above."
                .to_owned(),
            "Fill in the host in each row.",
        );
    }

    /// Fills the empty cluster cells of hosts or VMs from the row above.
    pub(crate) fn fill_clusters_down(&mut self, first_host: usize, first_vm: usize) {
        let hosts = self.hosts.get_mut(first_host..).unwrap_or_default();
        let hosts = hosts.iter_mut().map(|host| (&mut host.cluster, &host.host.name));
        let vms = self.vms.get_mut(first_vm..).unwrap_or_default();
        let vms = vms.iter_mut().map(|vm| (&mut vm.cluster, &vm.vm.name));
        let filled = [fill_down(hosts.collect()), fill_down(vms.collect())];
        let filled: Vec<&str> = filled.iter().flatten().map(String::as_str).collect();
        if !filled.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_CLUSTERS,
                format!(
                    "The cluster cell is empty for {}, so the cluster in the row above is \
                     assumed.",
                    list_names(&filled)
                ),
                "Fill in the cluster in each row.",
            );
        }
    }

    /// Assigns the records from these indexes onward to the cluster `name`, unless they specify a
    /// cluster.
    pub(crate) fn assign_cluster(&mut self, first_host: usize, first_vm: usize, name: &str) {
        let hosts = self.hosts.iter_mut().skip(first_host);
        let vms = self.vms.iter_mut().skip(first_vm);
        let clusters = hosts.map(|host| &mut host.cluster);
        for cluster in clusters.chain(vms.map(|vm| &mut vm.cluster)) {
            if cluster.name.is_empty() {
                *cluster = ClusterName::new(name);
            }
        }
    }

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

/// Fills empty clusters from the row above if the cells look merged, with each name only in the
/// first row of its block.
///
/// `rows` are (cluster, host or VM name). Returns the names of the rows that were filled.
fn fill_down(rows: Vec<(&mut ClusterName, &String)>) -> Vec<String> {
    let values = rows.iter().map(|(cluster, _)| cluster.name.as_str());
    let values: Vec<&str> = values.filter(|name| !name.is_empty()).collect();
    let distinct: Interner<&str> = values.iter().copied().collect();
    let first_has_value = rows.first().is_some_and(|(cluster, _)| !cluster.name.is_empty());
    let are_merged = first_has_value && distinct.len() == values.len() && values.len() < rows.len();
    if !are_merged {
        return Vec::new();
    }
    let (mut above, mut filled) = (ClusterName::default(), Vec::new());
    for (cluster, name) in rows {
        if cluster.name.is_empty() {
            cluster.clone_from(&above);
            filled.push(name.clone());
        } else {
            above.clone_from(cluster);
        }
    }
    filled
}
