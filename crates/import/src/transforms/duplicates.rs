//! Merges hosts and VMs that are listed more than once.
//!
//! VM rows are first merged within each table, which combines their disks, and then across tables
//! (see `vm_tables`). Hosts are merged after their cluster names are completed, because the cluster
//! is part of their key. A *short name* is a lowercase host name without its domain.

use std::cell::LazyCell;

use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::base::words::counted;
use headroom_model::model::{HostGroup, VmGroup};
use headroom_model::units::{Memory, excerpt};

use crate::cells::mapped_table::MappedTable;
use crate::cluster::ClusterName;
use crate::inventory::{HostRecord, Inventory, VmRecord, short_name};
use crate::report::first_few;
use crate::transforms::disk_rows::{DiskNames, add_disks};
use crate::values::states::worse;

/// Joins the parts of a cluster's name with NUL, for use as a map key.
fn cluster_key(cluster: &ClusterName) -> String {
    format!("{}\0{}\0{}", cluster.source, cluster.datacenter, cluster.name)
}

/// Whether everything that one name specifies is also in the other.
pub(super) fn is_part_of(part: &ClusterName, full: &ClusterName) -> bool {
    let pairs = [
        (&part.name, &full.name),
        (&part.datacenter, &full.datacenter),
        (&part.source, &full.source),
    ];
    pairs.iter().all(|(part, full)| part.is_empty() || part.eq_ignore_ascii_case(full))
}

/// Whether two rows with the same cluster and short name describe one host. Case and a missing
/// domain are ignored. Rows with different values are separate hosts within one table, but
/// conflicting records of one host across tables.
fn is_same_host(existing: &HostRecord, host: &HostRecord) -> bool {
    let name = |host: &HostRecord| host.host.name.trim().to_lowercase();
    let has_no_domain = |host: &HostRecord| name(host) == short_name(&host.host.name);
    let names_match =
        name(existing) == name(host) || has_no_domain(existing) || has_no_domain(host);
    let ids_match = existing.id == host.id || existing.id.is_empty() || host.id.is_empty();
    // With the same name, `==` compares only the other values.
    let renamed = HostGroup { name: existing.host.name.clone(), ..host.host.clone() };
    let are_single = existing.host.count == 1 && host.host.count == 1;
    names_match
        && ids_match
        && (renamed == existing.host || are_single && existing.table_number != host.table_number)
}

/// Merges a duplicate into `existing`, filling in missing values and keeping the smaller capacity.
/// Returns whether memory or cores conflict.
fn merge_host(existing: &mut HostGroup, host: &HostGroup) -> bool {
    // A size of zero means unknown.
    let (memory, cores) = (existing.memory, existing.cores);
    let has_conflict = memory > Memory::ZERO && host.memory > Memory::ZERO && memory != host.memory
        || cores > 0 && host.cores > 0 && cores != host.cores;
    if host.memory > Memory::ZERO && (memory == Memory::ZERO || host.memory < memory) {
        existing.memory = host.memory;
    }
    if host.cores > 0 && (cores == 0 || host.cores < cores) {
        (existing.cores, existing.threads) = (host.cores, host.threads);
    }
    existing.state = worse(existing.state, host.state);
    existing.reserve = existing.reserve.max(host.reserve);
    existing.threads = existing.threads.into_iter().chain(host.threads).min();
    existing.processor = existing.processor.take().or_else(|| host.processor.clone());
    // A host without a clock value has the default one.
    let unspecified = HostGroup::new("", Memory::ZERO, 0).clock;
    let clocks = [existing.clock, host.clock].into_iter().filter(|&clock| clock != unspecified);
    existing.clock = clocks.min().unwrap_or(unspecified);
    existing.site = existing.site.take().or_else(|| host.site.clone());
    if existing.fault_domain.is_none() {
        existing.fault_domain.clone_from(&host.fault_domain);
    }
    has_conflict
}

/// Whether two rows with the same name, ID and cluster describe one VM, which requires all values
/// except disk sizes to match. Some exports have a row per disk or per address.
fn is_same_vm(existing: &VmRecord, vm: &VmRecord) -> bool {
    let without_disks = |vm: &VmRecord| VmGroup { disk: None, disk_used: None, ..vm.vm.clone() };
    // In a generic table, identical rows are separate VMs with the same name.
    let may_have_row_per_device = vm.is_from_tool || vm.vm.disk.is_some();
    let is_identifiable =
        !vm.id.is_empty() || !vm.vm.current_hosts.is_empty() && may_have_row_per_device;
    is_identifiable && without_disks(existing) == without_disks(vm)
}

impl Inventory {
    /// Merges duplicate VMs and hosts, and warns about them. Duplicates occur if an export is
    /// opened twice or two exports overlap. Hosts match by name within the same cluster, or if no
    /// cluster is named.
    pub(crate) fn merge_duplicates(&mut self, tables: &[MappedTable<'_>]) {
        let initial_count = self.hosts.len() + self.vms.len();
        self.merge_duplicate_vms(tables);
        self.merge_vm_tables(tables);
        let conflicts = self.merge_duplicate_hosts();
        self.warn_about_conflicts(&conflicts);
        let duplicate_count = initial_count - self.hosts.len() - self.vms.len();
        if duplicate_count > 0 {
            self.problems.warn_input(
                code::LEFT_OUT_ROWS,
                format!(
                    "{} left out.",
                    counted(
                        duplicate_count as u64,
                        "row duplicates an earlier VM or host and is",
                        "rows duplicate earlier VMs or hosts and are"
                    )
                ),
                "Import each export only once.",
            );
        }
    }

    /// Names a host and the two tables that have conflicting values for it.
    fn describe_conflict(&self, name: &str, tables: [usize; 2]) -> String {
        let [first, second] = tables.map(|table| self.table_location(table));
        format!("{} ({first} and {second})", excerpt(name))
    }

    fn warn_about_conflicts(&mut self, names: &[String]) {
        if !names.is_empty() {
            self.problems.warn_input(
                code::DUPLICATE_NAME,
                format!(
                    "The tables have conflicting values for {}. The smaller values are used.",
                    first_few(names.iter().cloned())
                ),
                "Import only the newest table.",
            );
        }
    }

    /// Merges the rows that one table has for the same VM.
    fn merge_duplicate_vms(&mut self, tables: &[MappedTable<'_>]) {
        // The duplicates of each VM, by its index in `vms`.
        let mut later_rows: Lookup<usize, Vec<VmRecord>> = Lookup::default();
        let mut first_index_by_key: Lookup<(usize, String), usize> = Lookup::default();
        let mut vms: Vec<VmRecord> = Vec::with_capacity(self.vms.len());
        for vm in std::mem::take(&mut self.vms) {
            let key = (
                vm.table_number,
                format!("{}\0{}\0{}", vm.id, vm.vm.name, cluster_key(&vm.cluster)),
            );
            match first_index_by_key.get(&key) {
                Some(&index) if vms.get(index).is_some_and(|first| is_same_vm(first, &vm)) => {
                    later_rows.entry(index).or_default().push(vm);
                }
                _ => {
                    first_index_by_key.entry(key).or_insert(vms.len());
                    vms.push(vm);
                }
            }
        }
        let disk_names = LazyCell::new(|| DiskNames::new(tables));
        for (index, later) in later_rows {
            if let Some(first) = vms.get_mut(index) {
                add_disks(first, &later, &disk_names);
            }
        }
        self.vms = vms;
    }

    /// Completes the cluster of a host from another table that names it more fully.
    fn complete_cluster_names(&mut self) {
        // The most specific cluster names that occur with each short host name.
        let mut clusters: Lookup<String, Vec<ClusterName>> = Lookup::default();
        for host in self.hosts.iter().filter(|host| !host.cluster.name.is_empty()) {
            let existing = clusters.entry(short_name(&host.host.name)).or_default();
            if !existing.iter().any(|full| is_part_of(&host.cluster, full)) {
                existing.retain(|part| !is_part_of(part, &host.cluster));
                existing.push(host.cluster.clone());
            }
        }
        for host in &mut self.hosts {
            // An empty cluster cell, unlike a missing column, is taken to mean no cluster.
            if host.cluster.name.is_empty() && host.has_cluster_column {
                continue;
            }
            let candidates = clusters.get(&short_name(&host.host.name)).into_iter().flatten();
            let mut more_specific = candidates
                .filter(|full| !is_part_of(full, &host.cluster) && is_part_of(&host.cluster, full));
            if let (Some(only), None) = (more_specific.next(), more_specific.next()) {
                host.cluster.clone_from(only);
            }
        }
    }

    /// Merges duplicate hosts, and returns a description of each conflict.
    fn merge_duplicate_hosts(&mut self) -> Vec<String> {
        let mut indices_by_key: Lookup<String, Vec<usize>> = Lookup::default();
        let mut hosts: Vec<HostRecord> = Vec::with_capacity(self.hosts.len());
        let mut conflicts = Vec::new();
        self.complete_cluster_names();
        for mut host in std::mem::take(&mut self.hosts) {
            let cluster = cluster_key(&host.cluster.normalized());
            let indices =
                indices_by_key.entry(format!("{}\0{cluster}", short_name(&host.host.name)));
            let indices = indices.or_default();
            let is_duplicate = |&&index: &&usize| {
                hosts.get(index).is_some_and(|existing| is_same_host(existing, &host))
            };
            let existing = indices.iter().find(is_duplicate).copied();
            match existing.and_then(|index| hosts.get_mut(index)) {
                Some(existing) => {
                    // A tool's row has the id and the details that other tables refer to.
                    if host.is_from_tool && !existing.is_from_tool {
                        std::mem::swap(existing, &mut host);
                    }
                    existing.totals.merge(host.totals);
                    existing.cpu_load = existing.cpu_load.max(host.cpu_load);
                    existing.platform.merge(host.platform);
                    for finding in &host.findings {
                        finding.clone().add_to(&mut existing.findings);
                    }
                    if merge_host(&mut existing.host, &host.host) {
                        conflicts.push(self.describe_conflict(
                            &existing.host.name,
                            [existing.table_number, host.table_number],
                        ));
                    }
                }
                None => {
                    indices.push(hosts.len());
                    hosts.push(host);
                }
            }
        }
        self.hosts = hosts;
        conflicts
    }
}
