//! Merges hosts and VMs that are listed more than once.

use std::collections::BTreeMap;

use crate::base::words::counted;
use crate::cells::list::List;
use crate::cells::states::worse;
use crate::clusters::cluster::ClusterName;
use crate::inventory::{HostRecord, Inventory, VmRecord, short_name};
use crate::model::{HostGroup, VmGroup};
use crate::report::first_few;
use crate::units::{DiskSpace, Memory, shown};
use headroom_document::code;

fn place_of(cluster: &ClusterName) -> String {
    format!(
        "{}\0{}\0{}",
        cluster.source, cluster.datacenter, cluster.name
    )
}

/// Whether everything that one name specifies is also in the other.
pub(super) fn is_part_of(part: &ClusterName, full: &ClusterName) -> bool {
    let pairs = [
        (&part.name, &full.name),
        (&part.datacenter, &full.datacenter),
        (&part.source, &full.source),
    ];
    pairs
        .iter()
        .all(|(part, full)| part.is_empty() || part.eq_ignore_ascii_case(full))
}

/// Whether two rows of one place are about one host: its name may be written in capitals, and with its
/// domain or without. Rows of one list with different figures are two hosts; those of two lists are
/// one, about which the lists do not agree.
fn is_same(known: &HostRecord, host: &HostRecord) -> bool {
    let name = |host: &HostRecord| host.host.name.trim().to_lowercase();
    let has_no_domain = |host: &HostRecord| name(host) == short_name(&host.host.name);
    let is_one_name = name(known) == name(host) || has_no_domain(known) || has_no_domain(host);
    let is_one_id = known.id == host.id || known.id.is_empty() || host.id.is_empty();
    let renamed = HostGroup {
        name: known.host.name.clone(),
        ..host.host.clone()
    };
    let are_single = known.host.count == 1 && host.host.count == 1;
    is_one_name && is_one_id && (renamed == known.host || are_single && known.list != host.list)
}

/// Takes over what another list says of a host: what is not known yet, or is less. True: they say
/// different things.
fn agree(known: &mut HostGroup, host: &HostGroup) -> bool {
    let (memory, cores) = (known.memory, known.cores);
    let is_unlike = memory > Memory::ZERO && host.memory > Memory::ZERO && memory != host.memory
        || cores > 0 && host.cores > 0 && cores != host.cores;
    if host.memory > Memory::ZERO && (memory == Memory::ZERO || host.memory < memory) {
        known.memory = host.memory;
    }
    if host.cores > 0 && (cores == 0 || host.cores < cores) {
        (known.cores, known.threads) = (host.cores, host.threads);
    }
    known.state = worse(known.state, host.state);
    known.reserve = known.reserve.max(host.reserve);
    known.threads = known.threads.into_iter().chain(host.threads).min();
    known.processor = known.processor.take().or_else(|| host.processor.clone());
    let unspecified = HostGroup::new("", Memory::ZERO, 0).clock;
    let clocks = [known.clock, host.clock]
        .into_iter()
        .filter(|&clock| clock != unspecified);
    known.clock = clocks.min().unwrap_or(unspecified);
    if known.fault_domain.is_none() {
        known.fault_domain.clone_from(&host.fault_domain);
    }
    is_unlike
}

/// Whether two rows about VMs of one name, reference and cluster are about one: as far as they say it,
/// the same runs on the same host. Exports have a row for each disk, or for each address.
fn is_same_vm(known: &VmRecord, vm: &VmRecord) -> bool {
    let without_disks = |vm: &VmRecord| VmGroup {
        disk: None,
        disk_used: None,
        ..vm.vm.clone()
    };
    // In a generic table, identical rows are separate VMs with the same name.
    let has_row_for_each = vm.is_of_tool || vm.vm.disk.is_some();
    let is_specified = !vm.id.is_empty() || !vm.vm.current_hosts.is_empty() && has_row_for_each;
    is_specified && without_disks(known) == without_disks(vm)
}

/// The disks of a VM that has a row for each.
fn add_disks(known: &mut VmGroup, vm: &VmGroup) {
    if known.disk != vm.disk {
        let sum = |one: Option<DiskSpace>, other: Option<DiskSpace>| {
            let sum = one.unwrap_or_default().plus(other.unwrap_or_default());
            (one.is_some() || other.is_some()).then_some(sum)
        };
        known.disk_used = sum(known.disk_used, vm.disk_used);
        known.disk = sum(known.disk, vm.disk);
    }
}

impl Inventory {
    /// An export that is opened twice, or two that overlap, list the same things twice: rows about the
    /// same VM with the same figures, or about a host of one name in the same cluster, or in none that
    /// is named.
    pub(crate) fn forget_repeated(&mut self, lists: &[List<'_>]) {
        let before = self.hosts.len() + self.vms.len();
        self.forget_repeated_vms();
        self.merge_vm_tables(lists);
        let unlike = self.forget_repeated_hosts();
        self.warn_about_conflicts(&unlike);
        let repeated = before - self.hosts.len() - self.vms.len();
        if repeated > 0 {
            self.problems.warn_input(
                code::LEFT_OUT_ROWS,
                format!(
                    "{} left out.",
                    counted(
                        repeated as u64,
                        "row duplicates an earlier VM or host and is",
                        "rows duplicate earlier VMs or hosts and are"
                    )
                ),
                "Import each export only once.",
            );
        }
    }

    /// A host with the two tables that disagree about it.
    fn conflict(&self, name: &str, lists: [usize; 2]) -> String {
        let [one, other] = lists.map(|list| self.source_of(list));
        format!("{} ({one} and {other})", shown(name))
    }

    fn warn_about_conflicts(&mut self, names: &[String]) {
        if !names.is_empty() {
            self.problems.warn_input(
                code::DUPLICATE_NAME,
                format!(
                    "The tables have conflicting values for {}. The smaller values are used.",
                    first_few(names)
                ),
                "Import only the newest table.",
            );
        }
    }

    /// Merges the rows that one table has for the same VM.
    fn forget_repeated_vms(&mut self) {
        let mut first: BTreeMap<(usize, String), usize> = BTreeMap::new();
        let mut vms: Vec<VmRecord> = Vec::with_capacity(self.vms.len());
        for vm in std::mem::take(&mut self.vms) {
            let key = (
                vm.list,
                format!("{}\0{}\0{}", vm.id, vm.vm.name, place_of(&vm.cluster)),
            );
            match first.get(&key).and_then(|&known| vms.get_mut(known)) {
                Some(known) if is_same_vm(known, &vm) => add_disks(&mut known.vm, &vm.vm),
                _ => {
                    first.entry(key).or_insert(vms.len());
                    vms.push(vm);
                }
            }
        }
        self.vms = vms;
    }

    /// Completes the cluster of a host from another table that names it more fully.
    fn take_clusters_from_other_lists(&mut self) {
        let mut clusters: BTreeMap<String, Vec<ClusterName>> = BTreeMap::new();
        for host in self
            .hosts
            .iter()
            .filter(|host| !host.cluster.name.is_empty())
        {
            let known = clusters.entry(short_name(&host.host.name)).or_default();
            if !known.iter().any(|full| is_part_of(&host.cluster, full)) {
                known.retain(|part| !is_part_of(part, &host.cluster));
                known.push(host.cluster.clone());
            }
        }
        for host in &mut self.hosts {
            if host.cluster.name.is_empty() && host.has_cluster_column {
                continue;
            }
            let named = clusters
                .get(&short_name(&host.host.name))
                .into_iter()
                .flatten();
            let mut fuller = named
                .filter(|full| !is_part_of(full, &host.cluster) && is_part_of(&host.cluster, full));
            if let (Some(only), None) = (fuller.next(), fuller.next()) {
                host.cluster.clone_from(only);
            }
        }
    }

    /// The names of those about which lists do not agree.
    fn forget_repeated_hosts(&mut self) -> Vec<String> {
        let mut places: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        let mut hosts: Vec<HostRecord> = Vec::with_capacity(self.hosts.len());
        let mut unlike = Vec::new();
        self.take_clusters_from_other_lists();
        for mut host in std::mem::take(&mut self.hosts) {
            let place = place_of(&host.cluster.folded());
            let places = places.entry(format!("{}\0{place}", short_name(&host.host.name)));
            let places = places.or_default();
            let is_it = |&&at: &&usize| hosts.get(at).is_some_and(|known| is_same(known, &host));
            let known = places.iter().find(is_it).copied();
            match known.and_then(|at| hosts.get_mut(at)) {
                Some(known) => {
                    // A tool's row has the id and the details that other tables refer to.
                    if host.is_of_tool && !known.is_of_tool {
                        std::mem::swap(known, &mut host);
                    }
                    known.totals.merge(host.totals);
                    known.cpu_load = known.cpu_load.max(host.cpu_load);
                    known.platform.merge(host.platform);
                    if agree(&mut known.host, &host.host) {
                        unlike.push(self.conflict(&known.host.name, [known.list, host.list]));
                    }
                }
                None => {
                    places.push(hosts.len());
                    hosts.push(host);
                }
            }
        }
        self.hosts = hosts;
        unlike
    }
}
