//! Groups identical VMs and anonymizes plans.
//!
//! VMs with the same size and rules become one group without individual names, which keeps links short
//! and suits sharing.

use headroom_model::base::{Interner, Lookup};
use headroom_model::edit::references;
use headroom_model::model::bounds::MAX_VMS;
use headroom_model::model::{Plan, VmGroup, VmMemory};
use headroom_model::units::{DiskSpace, Megahertz, Memory};

use crate::values::vm_ids::is_proxmox_id;

/// Merges identical VMs into groups, in the order of their first members.
pub(crate) fn group_identical(vms: Vec<VmGroup>) -> Vec<VmGroup> {
    let mut keys: Interner<VmGroup> = Interner::default();
    let mut groups: Vec<GroupBuilder> = Vec::new();
    for vm in vms {
        let (index, is_new) = keys.insert_full(grouping_key(&vm));
        if is_new {
            groups.push(GroupBuilder::default());
        }
        if let Some(group) = groups.get_mut(index) {
            group.add(vm);
        }
    }
    let mut name_counts = Lookup::default();
    groups.into_iter().filter_map(|group| group.finish(&mut name_counts)).collect()
}

/// Accumulates the members of one group. Memory and disk values are sums over all members.
#[derive(Default)]
struct GroupBuilder {
    /// The first member, which supplies the settings that all members share.
    first: Option<VmGroup>,
    count: u32,
    hosts: Vec<String>,
    ids: Vec<String>,
    memory_in_use: Memory,
    has_memory_in_use: bool,
    disk: Option<DiskSpace>,
    disk_used: Option<DiskSpace>,
    /// The CPU load in MHz of the members that have one, and their number.
    cpu_load: (u64, u64),
}

impl GroupBuilder {
    fn add(&mut self, vm: VmGroup) {
        self.count = self.count.saturating_add(vm.count);
        // A larger plan is refused anyway, so its placement is not needed.
        if u64::from(self.count) <= MAX_VMS {
            self.hosts.extend(member_hosts(&vm));
            let ids = (0..vm.count).map(|index| vm.id(index).filter(|id| is_proxmox_id(id)));
            self.ids.extend(ids.map(|id| id.unwrap_or_default().to_owned()));
        } else {
            self.ids.clear();
            self.hosts.clear();
        }
        self.has_memory_in_use |= vm.memory_in_use.is_some();
        let memory_in_use = vm.memory_in_use.unwrap_or(memory_size(&vm));
        self.memory_in_use = self.memory_in_use.plus(memory_in_use.times(vm.count.into()));
        let count = u64::from(vm.count);
        let add_space = |total: &mut Option<DiskSpace>, space: Option<DiskSpace>| {
            let before = total.unwrap_or_default();
            *total = space.map(|space| before.plus(space.times(count))).or(*total);
        };
        add_space(&mut self.disk, vm.disk);
        add_space(&mut self.disk_used, vm.disk_used.or(vm.disk));
        if let Some(load) = vm.cpu_load {
            let (sum, measured_count) = self.cpu_load;
            self.cpu_load = (sum.saturating_add(load.times(count).mhz()), measured_count + count);
        }
        self.first.get_or_insert(vm);
    }

    /// Builds the group, with the average usage of its members. Returns `None` if it has no
    /// members.
    fn finish(mut self, name_counts: &mut Lookup<String, u32>) -> Option<VmGroup> {
        let mut vm = self.first?;
        vm.name = group_name(&vm, self.count, name_counts);
        vm.memory_in_use = self.has_memory_in_use.then(|| {
            Memory::from_kib(self.memory_in_use.kib().div_ceil(u64::from(self.count.max(1))))
        });
        let count = u64::from(self.count.max(1));
        let average = |total: DiskSpace| DiskSpace::from_bytes(total.bytes().div_ceil(count));
        let (load, measured_count) = self.cpu_load;
        vm.cpu_load = (measured_count > 0).then(|| Megahertz::new(load.div_ceil(measured_count)));
        vm.disk = self.disk.map(average);
        vm.disk_used = self.disk_used.filter(|_| self.disk_used != self.disk).map(average);
        if self.hosts.iter().all(String::is_empty) {
            self.hosts.clear();
        }
        vm.current_hosts = self.hosts;
        if self.ids.iter().all(String::is_empty) {
            self.ids.clear();
        }
        vm.ids = self.ids;
        vm.count = self.count;
        vm.contact = vm.contact.filter(|_| self.count == 1);
        Some(vm)
    }
}

/// The VM without its identity, placement, disk size and usage. VMs with equal keys form a group.
fn grouping_key(vm: &VmGroup) -> VmGroup {
    VmGroup {
        name: String::new(),
        count: 1,
        memory_in_use: None,
        cpu_load: None,
        disk: None,
        disk_used: None,
        current_hosts: Vec::new(),
        contact: None,
        ids: Vec::new(),
        ..vm.clone()
    }
}

fn memory_size(vm: &VmGroup) -> Memory {
    match vm.memory {
        VmMemory::Static(memory) => memory,
        VmMemory::Dynamic { startup, assigned, .. } => assigned.unwrap_or(startup),
    }
}

/// Names a group after its size, as in `4 vCPU, 16 GiB #`. Member numbers follow the `#`.
/// `name_counts` keeps the names of groups with the same size distinct.
fn group_name(vm: &VmGroup, count: u32, name_counts: &mut Lookup<String, u32>) -> String {
    let size = format!("{} vCPU, {}", vm.vcpus, memory_size(vm));
    let occurrences = name_counts.entry(size.clone()).or_default();
    *occurrences += 1;
    let name = match *occurrences {
        1 => size,
        number => format!("{size} ({number})"),
    };
    match count {
        1 => name,
        _ => name + " #",
    }
}

/// Replaces names with numbered placeholders, such as `host1`.
pub(crate) fn anonymize(plan: &mut Plan) {
    if plan.pacemaker.is_some() {
        // Pacemaker breaks ties by name, and this renaming keeps their order.
        *plan = headroom_document::link::anonymized(plan);
        plan.name = "Imported cluster".to_owned();
        return;
    }
    let mut hosts = Aliases::new("host");
    let mut domains = Aliases::new("domain");
    let mut groups = Aliases::new("group");
    plan.name = "Imported cluster".to_owned();
    for host in &mut plan.hosts {
        host.name = hosts.alias_group(&host.name, host.count);
        for domain in [&mut host.fault_domain, &mut host.site].into_iter().flatten() {
            *domain = domains.alias(domain);
        }
    }
    for (number, vm) in (1..).zip(&mut plan.vms) {
        // A generated group name reveals only the VM size, so it can stay.
        if vm.count == 1 || !vm.name.ends_with('#') {
            vm.name = match vm.count {
                1 => format!("vm{number}"),
                _ => format!("vm{number}-"),
            };
        }
        vm.contact = None;
        // A Proxmox VE ID decides the restart order, and reveals no name.
        if !vm.ids.iter().all(|id| id.is_empty() || is_proxmox_id(id)) {
            vm.ids.clear();
        }
        for host in references::hosts(vm) {
            if !host.is_empty() {
                *host = hosts.alias(host);
            }
        }
        let rules = [&mut vm.anti_affinity, &mut vm.affinity];
        for rule in rules.into_iter().flatten().chain(&mut vm.rules) {
            *rule = groups.alias(rule);
        }
    }
    for rule in &mut plan.rules {
        rule.name = groups.alias(&rule.name);
    }
    references::number_objects(plan);
    references::clear_subjects(plan);
    for note in &mut plan.import_notes {
        note.clear_text();
    }
}

/// Assigns numbered aliases to names, in order of first use.
struct Aliases {
    prefix: &'static str,
    originals: Interner<String>,
}

impl Aliases {
    fn new(prefix: &'static str) -> Aliases {
        Aliases { prefix, originals: Interner::default() }
    }

    fn alias(&mut self, name: &str) -> String {
        let (number, _) = self.originals.insert_full(name.to_owned());
        format!("{}{}", self.prefix, number + 1)
    }

    /// Assigns consecutive aliases to the members of a host group, and returns the first.
    fn alias_group(&mut self, name: &str, count: u32) -> String {
        let first = self.alias(&headroom_model::model::member_name(name, count, 0));
        for index in 1..count.min(1_000) {
            self.alias(&headroom_model::model::member_name(name, count, index));
        }
        first
    }
}

/// The current host of each member of a group, or an empty string if it is unknown.
pub(crate) fn member_hosts(vm: &VmGroup) -> impl Iterator<Item = String> {
    (0..vm.count).map(|index| vm.current_host(index).unwrap_or_default().to_owned())
}
