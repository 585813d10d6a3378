//! Separates clusters by file when they have no name or the same name.
//!
//! The output of Proxmox VE or of the failover clustering cmdlets describes one cluster. If several
//! such files are imported, each is a cluster named after its file.
//!
//! Exports from different vCenters may each contain a cluster named “Prod”.

use std::collections::{BTreeMap, BTreeSet};

use crate::clusters::cluster::ClusterName;
use crate::headers::header::RowKind;
use crate::inventory::{HostRecord, Inventory, VmRecord, short_name};
use crate::layout::sections::Read;
use crate::layout::split::{Table, rows_of};
use crate::model::Power;
use crate::report::listed;
use crate::vendors;
use headroom_document::code;

/// Names of clusters that follow from the files in which they are listed.
pub(crate) struct ClustersOfFiles {
    /// Tables that list a whole cluster, each with the first table that has the same rows.
    tables: BTreeMap<String, String>,
    /// The number of different ones.
    distinct: usize,
    /// Files in which a table lists the nodes of the cluster that the others are about.
    files: BTreeSet<String>,
}

/// Looks for tables that list all of a cluster.
pub(crate) fn clusters_of_files(tables: &[Table<'_>]) -> ClustersOfFiles {
    let lists_nodes = |rows: RowKind| {
        tables.iter().filter(move |table| {
            let formats = vendors::recognised(&table.header);
            let mut whole = formats.iter().filter(|format| format.is_whole_cluster());
            whole.any(|format| format.rows == rows && !rows_of(table, format).is_empty())
        })
    };
    let mut originals: Vec<&Table<'_>> = Vec::new();
    let mut names = BTreeMap::new();
    for table in lists_nodes(RowKind::Hosts) {
        let original = originals
            .iter()
            .copied()
            .find(|known| is_copy(known, table));
        names.insert(
            table.source.place(),
            original.unwrap_or(table).source.place(),
        );
        originals.extend(original.is_none().then_some(table));
    }
    ClustersOfFiles {
        distinct: names.values().collect::<BTreeSet<_>>().len(),
        tables: names,
        files: lists_nodes(RowKind::HostFacts)
            .map(|table| table.source.file.clone())
            .collect(),
    }
}

/// Whether the sheets of two tables have the same cells.
fn is_copy(one: &Table<'_>, other: &Table<'_>) -> bool {
    let (one, other) = (&one.source.sheet, &other.source.sheet);
    one.row_count() == other.row_count()
        && one
            .rows()
            .zip(other.rows())
            .all(|(one, other)| one.cells().eq(other.cells()))
}

impl ClustersOfFiles {
    /// The cluster that the rows of a table are in; `None`: there is no more than one, or the
    /// table does not belong to any.
    pub(crate) fn name_of(&self, table: &Table<'_>) -> Option<String> {
        if self.distinct + self.files.len() < 2 {
            return None;
        }
        let (place, file) = (table.source.place(), &table.source.file);
        if let Some(original) = self.tables.get(&place) {
            Some(original.clone())
        } else {
            self.files.contains(file).then(|| file.clone())
        }
    }
}

impl Inventory {
    /// Clusters of one name in several files are several if each file lists hosts of its own and where its VMs
    /// run on them.
    pub(crate) fn separate_files(&mut self, tables: &[Read]) {
        let shared = self.names_in_several_files(tables);
        let files = shared.iter().flat_map(|(_, files)| files);
        let files: BTreeSet<&str> = files.copied().collect();
        let apart = tables.iter().filter(|table| files.contains(&*table.file));
        for table in apart {
            let hosts = self.hosts.get_mut(table.hosts.clone());
            let hosts = hosts.unwrap_or_default().iter_mut();
            let vms = self.vms.get_mut(table.vms.clone());
            let vms = vms.unwrap_or_default().iter_mut();
            let said = hosts.map(|host| &mut host.cluster);
            let said = said.chain(vms.map(|vm| &mut vm.cluster));
            said.filter(|said| said.source.is_empty())
                .for_each(|said| said.source.clone_from(&table.file));
        }
        let names: Vec<&str> = shared.iter().map(|(name, _)| name.as_str()).collect();
        if !names.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_CLUSTERS,
                format!(
                    "Several files contain a cluster with the same name ({}) but different \
                     hosts and VMs. They are imported as separate clusters.",
                    listed(&names)
                ),
                "If they are one cluster, put its hosts into one table.",
            );
        }
    }

    /// Names of clusters that several files have, with these files.
    fn names_in_several_files<'t>(&self, tables: &'t [Read]) -> Vec<(String, BTreeSet<&'t str>)> {
        let files: BTreeSet<&str> = tables.iter().map(|table| &*table.file).collect();
        if files.len() < 2 {
            return Vec::new();
        }
        let files_of = self.files_of_hosts(tables);
        let files_of = |name: &String| files_of.get(&short_name(name));
        let is_whole = |file: &str| {
            let vms = tables.iter().filter(|table| table.file == file);
            let vms = vms.flat_map(|table| self.vms.get(table.vms.clone()).unwrap_or_default());
            let hosts = vms.flat_map(|vm| &vm.vm.current_hosts);
            let mut hosts = hosts.filter_map(files_of).peekable();
            hosts.peek().is_some() && hosts.all(|files| files.contains(file))
        };
        let whole = files.into_iter().filter(|file| is_whole(file));
        let whole: BTreeSet<&str> = whole.collect();
        let is_own = |host: &&HostRecord| {
            let is_named = !host.cluster.name.is_empty() && host.cluster.source.is_empty();
            is_named && files_of(&host.host.name).is_some_and(|files| files.len() == 1)
        };
        let mut clusters: BTreeMap<ClusterName, (String, BTreeSet<&str>, u64)> = BTreeMap::new();
        for table in tables.iter().filter(|table| whole.contains(&*table.file)) {
            let hosts = self.hosts.get(table.hosts.clone()).unwrap_or_default();
            for host in hosts.iter().filter(is_own) {
                let named = || (host.cluster.name.clone(), BTreeSet::new(), 0);
                let cluster = clusters.entry(host.cluster.folded());
                let (_, files, number) = cluster.or_insert_with(named);
                files.insert(&table.file);
                *number += u64::from(host.host.count);
            }
        }
        // Hosts that are read one by one are one cluster.
        let several = clusters.into_values().filter(|(_, files, number)| {
            let files = files.len() as u64;
            files > 1 && *number > files
        });
        several.map(|(name, files, _)| (name, files)).collect()
    }

    /// The files that list each host, by what VMs call it.
    fn files_of_hosts<'t>(&self, tables: &'t [Read]) -> BTreeMap<String, BTreeSet<&'t str>> {
        let mut files: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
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
    /// name, so each name occurs once.
    pub(crate) fn fill_hosts_down(&mut self, first: usize) {
        let vms = self.vms.get_mut(first..).unwrap_or_default();
        let named = vms.iter().filter_map(|vm| vm.vm.current_hosts.first());
        let named: Vec<&String> = named.collect();
        let names: BTreeSet<&&String> = named.iter().collect();
        let begins = vms
            .first()
            .is_some_and(|vm| !vm.vm.current_hosts.is_empty());
        // A VM that is stopped may run nowhere.
        let is_gap = |vm: &VmRecord| {
            vm.vm.current_hosts.is_empty()
                && vm.vm.power == Power::Running
                && vm.cluster.name.is_empty()
        };
        let are_merged = begins && names.len() > 1 && names.len() == named.len();
        if !are_merged || !vms.iter().any(is_gap) {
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
    pub(crate) fn fill_clusters_down(&mut self, (first_host, first_vm): (usize, usize)) {
        let hosts = self.hosts.get_mut(first_host..).unwrap_or_default();
        let hosts = hosts
            .iter_mut()
            .map(|host| (&mut host.cluster, &host.host.name));
        let vms = self.vms.get_mut(first_vm..).unwrap_or_default();
        let vms = vms.iter_mut().map(|vm| (&mut vm.cluster, &vm.vm.name));
        let filled = [filled_down(hosts.collect()), filled_down(vms.collect())];
        let filled: Vec<&str> = filled.iter().flatten().map(String::as_str).collect();
        if !filled.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_CLUSTERS,
                format!(
                    "The cluster cell is empty for {}, so the cluster in the row above is \
                     assumed.",
                    listed(&filled)
                ),
                "Fill in the cluster in each row.",
            );
        }
    }

    /// Hosts and VMs that were read last are in this cluster, unless they say another.
    pub(crate) fn put_into_cluster(&mut self, (hosts, vms): (usize, usize), name: &str) {
        let hosts = self.hosts.iter_mut().skip(hosts);
        let vms = self.vms.iter_mut().skip(vms);
        let said = hosts.map(|host| &mut host.cluster);
        for said in said.chain(vms.map(|vm| &mut vm.cluster)) {
            if said.name.is_empty() {
                *said = ClusterName::new(name);
            }
        }
    }
}

/// Enters the cluster above where each name stands once, beside the first row of several; the names of those rows.
fn filled_down(rows: Vec<(&mut ClusterName, &String)>) -> Vec<String> {
    let named = rows.iter().map(|(cluster, _)| cluster.name.as_str());
    let named: Vec<&str> = named.filter(|name| !name.is_empty()).collect();
    let names: BTreeSet<&str> = named.iter().copied().collect();
    let begins = rows
        .first()
        .is_some_and(|(cluster, _)| !cluster.name.is_empty());
    let are_merged = begins && names.len() == named.len() && named.len() < rows.len();
    let (mut above, mut filled) = (ClusterName::default(), Vec::new());
    for (cluster, name) in rows.into_iter().filter(|_| are_merged) {
        if cluster.name.is_empty() {
            cluster.clone_from(&above);
            filled.push(name.clone());
        } else {
            above.clone_from(cluster);
        }
    }
    filled
}
