//! Reduces a plan to its sizes, rules and settings, without any names.
//!
//! Identical hosts become one group, as do identical VMs. Rules and fault domains are numbered. The current
//! placement is dropped, because the VMs of a group are interchangeable. Results for the best placement stay the
//! same.

use std::collections::BTreeMap;
use std::fmt::Debug;

use headroom_model::edit::references;
use headroom_model::model::labels::SITE;
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, NoteResult, Plan, VmGroup, member_name,
};
use headroom_model::settings::host::hosts_for_renaming;

use super::anonymous::remove_free_text;

/// Maximum number of hosts per group whose old names are mapped to new ones. No valid cluster has
/// more.
const MAX_RENAMED_HOSTS: u32 = 1_000;

/// Returns the plan with identical hosts and VMs grouped, and with numbered names such as `host1`.
pub fn without_names(plan: &Plan) -> Plan {
    let (hosts, new_names, mut domains) = group_hosts(&hosts_for_renaming(plan));
    let (mut rules, mut unknown_hosts) =
        (NameGenerator::new("rule"), NameGenerator::new("missing"));
    let (mut storage, mut pools) = (plan.storage.clone(), plan.pools.clone());
    let mut pool_names = NameGenerator::new("pool");
    let names = storage.name.iter_mut();
    for name in names.chain(pools.iter_mut().map(|pool| &mut pool.name)) {
        *name = pool_names.rename(std::mem::take(name));
    }
    let mut groups = Groups::default();
    for vm in &plan.vms {
        let mut vm = vm.clone();
        // The link has no placement, from which the site would follow.
        if plan.keeps_in_current_site(&vm) {
            let is_current = |host: &&HostGroup| {
                vm.current_host(0).is_some_and(|name| host.member(name).is_some())
            };
            let site = plan.hosts.iter().find(is_current).and_then(|host| host.site.as_ref());
            vm.labels.extend(site.map(|site| format!("{SITE}={site}")));
        }
        vm.name.clear();
        vm.current_hosts.clear();
        vm.contact = None;
        vm.cpu_load = None;
        vm.ids.clear();
        for host in references::hosts(&mut vm) {
            rename_host(host, &new_names, &mut unknown_hosts);
        }
        let disks = vm.disks.iter_mut().filter(|disk| !disk.pool.is_empty());
        for disk in disks {
            disk.pool = pool_names.rename(std::mem::take(&mut disk.pool));
        }
        for name in references::rules(&mut vm) {
            *name = rules.rename(std::mem::take(name));
        }
        let count = std::mem::take(&mut vm.count);
        groups.add(vm, count);
    }
    let name_group = |(index, (group, count)): (usize, (VmGroup, u32))| VmGroup {
        name: group_name(index, count),
        count,
        ..group
    };
    for host in pools.iter_mut().flat_map(|pool| &mut pool.hosts) {
        rename_host(host, &new_names, &mut unknown_hosts);
    }
    let mut reduced = Plan {
        name: String::new(),
        hosts,
        vms: groups.entries.into_iter().enumerate().map(name_group).collect(),
        storage,
        pools,
        services: Vec::new(),
        pacemaker: None,
        datacenter: None,
        read_as: Vec::new(),
        sizing_options: Vec::new(),
        imported_name: None,
        ..plan.clone()
    };
    reduced.clear_decisions();
    let mut labels = NameGenerator::new("label");
    reduced.rename_labels(
        |text| labels.rename(text.to_owned()),
        |site| domains.rename(site.to_owned()),
    );
    for name in references::locations(&mut reduced) {
        let is_domain = plan.hosts.iter().any(|group| group.is_in(name));
        let host = new_names.get(name).filter(|_| !is_domain).cloned();
        *name = host.unwrap_or_else(|| domains.rename(std::mem::take(name)));
    }
    // Loads per VM would keep identical VMs from forming a group, so only their total remains.
    let has_vm_loads = plan.vms.iter().any(|vm| vm.cpu_load.is_some());
    if let Some(load) = plan.running_cpu_load().filter(|_| has_vm_loads) {
        reduced.set_cpu_load(load, plan.policy.cpu_load_is_peak == Some(true));
    }
    for rule in &mut reduced.rules {
        rule.name = rules.rename(std::mem::take(&mut rule.name));
    }
    if plan.pacemaker_configuration().is_some() {
        // The Pacemaker configuration refers to single VMs, and the restart check depends on it.
        let note = ImportNote::new(CheckKind::Restart, NoteResult::NotExported, "");
        reduced.import_notes.push(note);
    }
    references::clear_subjects(&mut reduced);
    reduced.edited_hosts.clear();
    remove_free_text(&mut reduced);
    reduced
}

/// Renames a host. An unknown host stays unknown.
fn rename_host(
    host: &mut String,
    new_names: &BTreeMap<String, String>,
    unknown_hosts: &mut NameGenerator,
) {
    let new = new_names.get(host).cloned();
    *host = new.unwrap_or_else(|| unknown_hosts.rename(std::mem::take(host)));
}

/// The name of a VM group. A group of several VMs ends in `-`, so that its members' numbers do not
/// collide with those of other groups.
fn group_name(index: usize, count: u32) -> String {
    match count {
        0 | 1 => format!("group{}", index + 1),
        _ => format!("group{}-", index + 1),
    }
}

/// Groups identical hosts and names them `host1`, `host2` and so on. Returns the groups, a map from
/// old to new host names, and the names of the fault domains.
fn group_hosts(hosts: &[HostGroup]) -> (Vec<HostGroup>, BTreeMap<String, String>, NameGenerator) {
    let mut domains = NameGenerator::new("domain");
    let mut groups = Groups::default();
    let mut positions = Vec::new();
    for host in hosts {
        let mut template = host.clone();
        template.name.clear();
        template.count = 0;
        template.fault_domain = template.fault_domain.map(|name| domains.rename(name));
        template.site = template.site.map(|name| domains.rename(name));
        positions.push(groups.add(template, host.count));
    }
    let mut next = 1u64;
    let mut named_groups = Vec::new();
    for (group, count) in groups.entries {
        let name = format!("host{next}");
        next += u64::from(count);
        named_groups.push(HostGroup { name, count, ..group });
    }
    let mut new_names = BTreeMap::new();
    for (host, (group, first_member)) in hosts.iter().zip(positions) {
        let Some(group) = named_groups.get(group) else {
            continue;
        };
        for index in 0..host.count.min(MAX_RENAMED_HOSTS) {
            let old = member_name(&host.name, host.count, index);
            let new = member_name(&group.name, group.count, first_member.saturating_add(index));
            new_names.insert(old, new);
        }
    }
    (named_groups, new_names, domains)
}

/// Distinct items, each with its count.
struct Groups<T> {
    entries: Vec<(T, u32)>,
    /// The index in `entries` for each item's `Debug` output.
    index_by_key: BTreeMap<String, usize>,
}

impl<T> Default for Groups<T> {
    fn default() -> Self {
        Groups { entries: Vec::new(), index_by_key: BTreeMap::new() }
    }
}

impl<T: Debug> Groups<T> {
    /// Adds `added` copies of `item`. Returns the index of its group and the group's previous
    /// count. Starts a new group if the count would overflow.
    fn add(&mut self, item: T, added: u32) -> (usize, u32) {
        let key = format!("{item:?}");
        let existing = self.index_by_key.get(&key).copied();
        if let Some(index) = existing
            && let Some((_, count)) = self.entries.get_mut(index)
            && let Some(sum) = count.checked_add(added)
        {
            return (index, std::mem::replace(count, sum));
        }
        let index = self.entries.len();
        self.entries.push((item, added));
        self.index_by_key.insert(key, index);
        (index, 0)
    }
}

/// Replaces names with a prefix and a number, in order of first appearance.
struct NameGenerator {
    prefix: &'static str,
    numbers: BTreeMap<String, usize>,
}

impl NameGenerator {
    fn new(prefix: &'static str) -> NameGenerator {
        NameGenerator { prefix, numbers: BTreeMap::new() }
    }

    fn rename(&mut self, name: String) -> String {
        let next = self.numbers.len() + 1;
        let number = *self.numbers.entry(name).or_insert(next);
        format!("{}{number}", self.prefix)
    }
}
