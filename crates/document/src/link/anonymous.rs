//! Replaces every name in a plan, and keeps everything that the verdict depends on.
//!
//! Hosts and VMs keep their positions. Hosts are numbered in the byte order of their names,
//! because schedulers break ties by that order. VMs are numbered by [`NameKey`], which is one of the
//! simulated start orders.
//! Numbers are padded with zeros, so that `host02` sorts before `host10`.
//!
//! Hosts and VMs are renamed first. Each other kind of name gets a `NameMap` from the original
//! plan, and then all references are updated. A new field that contains a name must be added to
//! [`anonymized`] or to `references`, because any other field is copied unchanged.

use headroom_model::edit::planned;
use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::Interner;
use headroom_model::base::sorting::{inserted, sort_by_key};
use headroom_model::edit::rooms::ROOMS;
use headroom_model::edit::{private, references};
use headroom_model::model::bounds::{MAX_HOSTS, MAX_VMS};
use headroom_model::model::pacemaker::{CPU_ATTRIBUTE, Configuration, MEMORY_ATTRIBUTES};
use headroom_model::model::{HostGroup, NameKey, Plan, PlatformId, host_key, member_name};
use headroom_model::settings::host::hosts_for_renaming;
use headroom_model::update::groups;

pub(super) const VM_PREFIX: &str = "vm";

/// Returns the plan with numbered names such as `host1`, and without contacts or other free text.
/// Its status and the states of its checks are those of the original.
pub fn anonymized(plan: &Plan) -> Plan {
    anonymized_with_prefix(plan, VM_PREFIX)
}

/// Returns the plan without contacts and the user's own notes, as a link for sharing has it. Every
/// answer is that of the original.
pub fn without_contacts(plan: &Plan) -> Plan {
    let mut result = plan.clone();
    private::remove(&mut result);
    result
}

/// Like [`anonymized`], with a prefix that distinguishes the VMs of several clusters.
pub fn anonymized_with_prefix(plan: &Plan, vm_prefix: &str) -> Plan {
    let singles = has_interleaved_vms(plan).then(|| groups::split(plan));
    let plan = singles.as_ref().unwrap_or(plan);
    let mut result = plan.clone();
    result.name.clear();
    result.datacenter = None;
    result.imported_name = None;
    result.read_as.clear();
    result.clear_decisions();
    result.sizing_options.retain(|option| !option.has_names());
    result.hosts = hosts_for_renaming(plan);
    let hosts = rename_hosts(&mut result);
    rename_vms(&mut result, vm_prefix);
    let domains = plan.hosts.iter().flat_map(|host| [&host.fault_domain, &host.site]);
    let mut domains = NameMap::new("domain", domains.flatten());
    // The form's own names for two rooms reveal nothing, and it needs them to show the rooms.
    for (name, hidden) in domains.0.iter_mut().filter(|(name, _)| ROOMS.contains(&name.as_str())) {
        hidden.clone_from(name);
    }
    let pools = plan.pools.iter().map(|pool| &pool.name);
    let pools = NameMap::new("pool", pools.chain(&plan.storage.name));
    let vm_rules = plan.vms.iter().flat_map(|vm| vm.rule_names());
    let rules = NameMap::new("rule", vm_rules.chain(plan.rules.iter().map(|rule| &rule.name)));

    for host in &mut result.hosts {
        domains.rename(host.fault_domain.iter_mut().chain(&mut host.site));
    }
    let mut labels = Interner::default();
    let number_label = |text: &str| format!("label{}", labels.insert_full(text.to_owned()).0 + 1);
    result.rename_labels(number_label, |site| domains.get(site));
    for vm in &mut result.vms {
        hosts.rename(references::hosts(vm));
        rules.rename(references::rules(vm));
        pools.rename(vm.disks.iter_mut().map(|disk| &mut disk.pool));
        keep_numeric_ids(plan.platform, &mut vm.ids);
    }
    rules.rename(result.rules.iter_mut().map(|rule| &mut rule.name));
    pools.rename(result.storage.name.iter_mut());
    for pool in &mut result.pools {
        pools.rename([&mut pool.name].into_iter());
        hosts.rename(pool.hosts.iter_mut());
    }
    // The location of a witness or storage names a fault domain or a host. The domain has
    // precedence.
    for name in references::locations(&mut result) {
        let names = if domains.0.contains_key(name) { &domains } else { &hosts };
        names.rename([name].into_iter());
    }
    if let Some(configuration) = &mut result.pacemaker {
        let mut resources =
            NameMap::new("resource", configuration.resources.iter().map(|resource| &resource.name));
        // A resource that runs a VM is named by the VM's id or name, and gets the VM's new name.
        for (old, new) in plan.vms.iter().zip(&result.vms) {
            let names = old.ids.first().into_iter().chain([&old.name]);
            resources.0.extend(names.map(|name| (name.clone(), new.name.clone())));
        }
        configuration.rename_resources(&|name| resources.get(name));
        configuration.rename_nodes(&|name| hosts.get(name));
        rules.rename(
            configuration.colocations.iter_mut().flat_map(|colocation| &mut colocation.rule),
        );
        rename_attributes(configuration);
    }
    let vms = plan.vms.iter().zip(&result.vms);
    let vms = NameMap(inserted(vms.map(|(old, new)| (old.name.clone(), new.name.clone()))));
    for note in &mut result.import_notes {
        vms.rename(note.vms.iter_mut());
        rules.rename(note.rules.iter_mut());
        hosts.rename(note.hosts.iter_mut());
    }
    hosts.rename(result.software_ages.iter_mut().flat_map(|age| &mut age.hosts));
    result.edited_hosts = planned::hosts(plan).into_iter().map(str::to_owned).collect();
    hosts.rename(result.edited_hosts.iter_mut());
    remove_free_text(&mut result);
    result
}

/// Numbers the utilization attributes that administrators have named.
fn rename_attributes(configuration: &mut Configuration) {
    let mut names = NameMap::new("attribute", configuration.attributes().into_iter());
    // The standard attributes map to themselves, so that they keep their meaning.
    let standard = MEMORY_ATTRIBUTES.into_iter().chain([CPU_ATTRIBUTE]);
    names.0.extend(standard.map(|name| (name.to_owned(), name.to_owned())));
    names.rename([&mut configuration.memory_attribute].into_iter());
    let node_amounts = configuration.nodes.iter_mut().map(|node| &mut node.utilization);
    let resource_amounts =
        configuration.resources.iter_mut().map(|resource| &mut resource.utilization);
    for amounts in node_amounts.chain(resource_amounts) {
        *amounts = inserted(amounts.iter().map(|(name, amount)| (names.get(name), *amount)));
    }
}

/// Removes the texts of import notes, the contacts, and all else that may contain names.
pub(super) fn remove_free_text(plan: &mut Plan) {
    references::number_objects(plan);
    for note in &mut plan.import_notes {
        note.clear_text();
    }
    private::remove(plan);
    plan.edited_vms.clear();
}

/// Clears the ids, which may contain names, unless they are numeric Proxmox VE ids such as
/// `vm:101`. Those determine the restart order.
fn keep_numeric_ids(platform: PlatformId, ids: &mut Vec<String>) {
    let is_numeric = |id: &String| {
        let number = id.strip_prefix("vm:").or(id.strip_prefix("ct:")).unwrap_or(id);
        number.bytes().all(|byte| byte.is_ascii_digit())
    };
    if platform != PlatformId::Proxmox || !ids.iter().all(is_numeric) {
        ids.clear();
    }
}

/// The new name for each old one.
struct NameMap(BTreeMap<String, String>);

impl NameMap {
    /// Numbers the distinct names in their alphabetical order.
    fn new<'a>(prefix: &str, names: impl Iterator<Item = &'a String>) -> NameMap {
        let names: BTreeSet<&String> = inserted(names);
        let width = digit_count(names.len() as u64);
        let numbered = (1..).zip(names);
        let numbered = numbered
            .map(|(number, name): (u32, _)| (name.clone(), format!("{prefix}{number:0width$}")));
        NameMap(inserted(numbered))
    }

    /// Renames in place. Empty names stay empty, and dangling references become `unknown`.
    fn rename<'a>(&self, names: impl Iterator<Item = &'a mut String>) {
        for name in names.filter(|name| !name.is_empty()) {
            *name = self.get(name);
        }
    }

    fn get(&self, name: &str) -> String {
        self.0.get(name).map_or("unknown", String::as_str).to_owned()
    }
}

fn digit_count(number: u64) -> usize {
    number.checked_ilog10().unwrap_or(0) as usize + 1
}

/// Renames the hosts. A group whose members do not sort consecutively becomes single hosts.
fn rename_hosts(plan: &mut Plan) -> NameMap {
    // Validation rejects a larger plan anyway, so its groups are not expanded.
    let is_within_limit = plan.host_count() <= MAX_HOSTS;
    let members = |group: &HostGroup| -> Vec<String> {
        let member_count = if is_within_limit { group.count.max(1) } else { 1 };
        (0..member_count).map(|member| member_name(&group.name, group.count, member)).collect()
    };
    let mut sorted: Vec<String> = plan.hosts.iter().flat_map(members).collect();
    sort_by_key(&mut sorted, |name| host_key(name.clone()));
    sorted.dedup();
    let width = digit_count(sorted.len() as u64);
    let numbered = (1..).zip(sorted);
    let numbered = numbered.map(|(number, name): (u32, _)| (name, format!("host{number:0width$}")));
    let name_map = NameMap(inserted(numbered));
    for mut group in std::mem::take(&mut plan.hosts) {
        let mut names = members(&group);
        name_map.rename(names.iter_mut());
        group.name = names.first().cloned().unwrap_or_default();
        // The group remains if expanding its new name gives exactly the new member names.
        if !is_within_limit || members(&group) == names {
            plan.hosts.push(group);
        } else {
            let single = |name| HostGroup { name, count: 1, ..group.clone() };
            plan.hosts.extend(names.into_iter().map(single));
        }
    }
    name_map
}

fn vm_key(plan: &Plan, row: usize, member: u32) -> NameKey {
    let vm = &plan.vms[row];
    NameKey::new(member_name(&vm.name, vm.count, member))
}

/// The rows of the VMs, by the name of their first member.
fn rows_by_name(plan: &Plan) -> Vec<usize> {
    let mut rows = Vec::from_iter(0..plan.vms.len());
    let keys = Vec::from_iter(rows.iter().map(|row| vm_key(plan, *row, 0)));
    sort_by_key(&mut rows, |row| &keys[*row]);
    rows
}

/// Whether a VM sorts between the members of a group, as `web02` does between `web1` and `web3`.
fn has_interleaved_vms(plan: &Plan) -> bool {
    rows_by_name(plan).windows(2).any(|rows| {
        let count = plan.vms[rows[0]].count;
        count > 1 && vm_key(plan, rows[0], count - 1) >= vm_key(plan, rows[1], 0)
    })
}

/// The name of each row of VMs, if the rows are numbered in this order.
pub(super) fn numbered_vm_names(plan: &Plan, prefix: &str, order: &[usize]) -> Vec<String> {
    let width = digit_count(plan.vm_count());
    let mut names = vec![String::new(); plan.vms.len()];
    let mut next = 1u64;
    for row in order {
        names[*row] = format!("{prefix}{next:0width$}");
        // A group is named after its first member and uses one number per member.
        next += u64::from(plan.vms[*row].count.max(1));
    }
    names
}

/// Numbers the VMs in the order of their names, and updates the services that name them.
fn rename_vms(plan: &mut Plan, prefix: &str) {
    let old_vms = plan.vms.clone();
    let names = numbered_vm_names(plan, prefix, &rows_by_name(plan));
    for (vm, name) in plan.vms.iter_mut().zip(names) {
        vm.name = name;
    }
    let is_within_limit = plan.vm_count() <= MAX_VMS;
    for (number, service) in (1u32..).zip(&mut plan.services) {
        let groups = old_vms.iter().zip(&plan.vms).filter(|_| is_within_limit);
        let members = groups.flat_map(|(old, new)| {
            let members = service.members(old).into_iter();
            members.map(|member| member_name(&new.name, new.count, member))
        });
        service.vms = members.collect();
        service.name = format!("service{number}");
    }
}
