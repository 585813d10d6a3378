//! Replaces every name in a plan, and keeps everything that the verdict depends on.
//!
//! Hosts and VMs keep their positions. Hosts are numbered in the byte order of their names,
//! because schedulers break ties by that order.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::sorting::sort_by;
use crate::model::bounds::{MAX_HOSTS, MAX_VMS};
use crate::model::pacemaker::{CPU_ATTRIBUTE, Configuration, MEMORY_ATTRIBUTES};
use crate::model::{HostGroup, Plan, PlatformId, WitnessPlace, accepted, member_name};
use crate::settings::host::hosts_for_renaming;

/// The plan with numbers for names, and without contacts or other free text. Its status and the states
/// of its checks are those of the original.
pub fn anonymized(plan: &Plan) -> Plan {
    let mut new = plan.clone();
    new.name.clear();
    new.hosts = hosts_for_renaming(plan);
    let hosts = rename_hosts(&mut new);
    rename_vms(&mut new);
    let domains = plan
        .hosts
        .iter()
        .flat_map(|host| [&host.fault_domain, &host.site]);
    let domains = Numbers::new("domain", domains.flatten());
    let pools = plan.pools.iter().map(|pool| &pool.name);
    let pools = Numbers::new("pool", pools.chain(&plan.storage.name));
    let of_vms = plan
        .vms
        .iter()
        .flat_map(|vm| vm.anti_affinity.iter().chain(&vm.affinity).chain(&vm.rules));
    let rules = Numbers::new(
        "rule",
        of_vms.chain(plan.rules.iter().map(|rule| &rule.name)),
    );

    for host in &mut new.hosts {
        domains.rename(host.fault_domain.iter_mut().chain(&mut host.site));
    }
    for vm in &mut new.vms {
        vm.contact = None;
        hosts.rename(vm.current_hosts.iter_mut().chain(&mut vm.copies_on));
        hosts.rename(
            vm.possible_owners
                .iter_mut()
                .chain(&mut vm.preferred_owners)
                .chain(&mut vm.storage_hosts),
        );
        rules.rename(
            vm.anti_affinity
                .iter_mut()
                .chain(&mut vm.affinity)
                .chain(&mut vm.rules),
        );
        pools.rename(vm.disks.iter_mut().map(|disk| &mut disk.pool));
        keep_numeric_ids(plan.platform, &mut vm.ids);
    }
    rules.rename(new.rules.iter_mut().map(|rule| &mut rule.name));
    pools.rename(new.storage.name.iter_mut());
    for pool in &mut new.pools {
        pools.rename([&mut pool.name].into_iter());
        hosts.rename(pool.hosts.iter_mut());
    }
    let of_pools = new.pools.iter_mut().map(|pool| &mut pool.place);
    for place in [&mut new.policy.witness_place, &mut new.storage.place]
        .into_iter()
        .chain(of_pools)
    {
        if let Some(WitnessPlace::FaultDomain(name)) = place {
            let names = if domains.0.contains_key(name) {
                &domains
            } else {
                &hosts
            };
            names.rename([name].into_iter());
        }
    }
    if let Some(configuration) = &mut new.pacemaker {
        let mut resources = Numbers::new(
            "resource",
            configuration.resources.iter().map(|one| &one.name),
        );
        for (old, new) in plan.vms.iter().zip(&new.vms) {
            let names = old.ids.first().into_iter().chain([&old.name]);
            resources
                .0
                .extend(names.map(|name| (name.clone(), new.name.clone())));
        }
        configuration.rename_resources(&|name| resources.get(name));
        configuration.rename_nodes(&|name| hosts.get(name));
        rules.rename(
            configuration
                .colocations
                .iter_mut()
                .flat_map(|one| &mut one.rule),
        );
        rename_attributes(configuration);
    }
    remove_free_text(&mut new);
    new
}

/// Numbers the utilization attributes that administrators have named.
fn rename_attributes(configuration: &mut Configuration) {
    let mut names = Numbers::new("attribute", configuration.attributes().into_iter());
    let standard = MEMORY_ATTRIBUTES.into_iter().chain([CPU_ATTRIBUTE]);
    names
        .0
        .extend(standard.map(|name| (name.to_owned(), name.to_owned())));
    names.rename([&mut configuration.memory_attribute].into_iter());
    let of_nodes = configuration
        .nodes
        .iter_mut()
        .map(|node| &mut node.utilization);
    let of_resources = configuration
        .resources
        .iter_mut()
        .map(|one| &mut one.utilization);
    for amounts in of_nodes.chain(of_resources) {
        *amounts = amounts
            .iter()
            .map(|(name, amount)| (names.get(name), *amount))
            .collect();
    }
}

/// Removes the texts of import notes and the reasons of accepted risks, which may contain names.
pub(super) fn remove_free_text(plan: &mut Plan) {
    for note in &mut plan.import_notes {
        note.text = None;
    }
    let risks = plan
        .readiness
        .accepted
        .iter()
        .filter_map(|risk| accepted(risk));
    plan.readiness.accepted = risks
        .map(|(code, _)| format!("{code}: reason not shared"))
        .collect();
}

/// Proxmox VE restarts guests in the order of ids such as `vm:101`. Other ids may contain names.
fn keep_numeric_ids(platform: PlatformId, ids: &mut Vec<String>) {
    let is_numeric = |id: &String| {
        let number = id
            .strip_prefix("vm:")
            .or(id.strip_prefix("ct:"))
            .unwrap_or(id);
        number.bytes().all(|byte| byte.is_ascii_digit())
    };
    if platform != PlatformId::Proxmox || !ids.iter().all(is_numeric) {
        ids.clear();
    }
}

/// The new name for each old one.
struct Numbers(BTreeMap<String, String>);

impl Numbers {
    /// Numbers the distinct names in their alphabetical order.
    fn new<'a>(prefix: &str, names: impl Iterator<Item = &'a String>) -> Numbers {
        let names: BTreeSet<&String> = names.collect();
        let width = digits(names.len() as u64);
        let numbered = (1..).zip(names);
        let numbered = numbered
            .map(|(number, name): (u32, _)| (name.clone(), format!("{prefix}{number:0width$}")));
        Numbers(numbered.collect())
    }

    /// An empty name stays empty, and one that refers to nothing still refers to nothing.
    fn rename<'a>(&self, names: impl Iterator<Item = &'a mut String>) {
        for name in names.filter(|name| !name.is_empty()) {
            *name = self.get(name);
        }
    }

    fn get(&self, name: &str) -> String {
        self.0
            .get(name)
            .map_or("unknown", String::as_str)
            .to_owned()
    }
}

fn digits(number: u64) -> usize {
    number.checked_ilog10().unwrap_or(0) as usize + 1
}

/// Renames the hosts. A group whose members do not sort consecutively becomes single hosts.
fn rename_hosts(plan: &mut Plan) -> Numbers {
    // A larger plan is refused anyway, so its members are not listed.
    let is_listable = plan.host_count() <= MAX_HOSTS;
    let members = |group: &HostGroup| -> Vec<String> {
        let listed = if is_listable { group.count.max(1) } else { 1 };
        (0..listed)
            .map(|member| member_name(&group.name, group.count, member))
            .collect()
    };
    let mut sorted: Vec<String> = plan.hosts.iter().flat_map(members).collect();
    sort_by(&mut sorted, Ord::cmp);
    sorted.dedup();
    let width = digits(sorted.len() as u64);
    let numbered = (1..).zip(sorted);
    let numbered = numbered.map(|(number, name): (u32, _)| (name, format!("host{number:0width$}")));
    let numbers = Numbers(numbered.collect());
    for mut group in std::mem::take(&mut plan.hosts) {
        let mut names = members(&group);
        numbers.rename(names.iter_mut());
        group.name = names.first().cloned().unwrap_or_default();
        if !is_listable || members(&group) == names {
            plan.hosts.push(group);
        } else {
            let single = |name| HostGroup {
                name,
                count: 1,
                ..group.clone()
            };
            plan.hosts.extend(names.into_iter().map(single));
        }
    }
    numbers
}

/// Numbers the VMs by position, and updates the services that name them.
fn rename_vms(plan: &mut Plan) {
    let old = plan.vms.clone();
    let width = digits(plan.vm_count());
    let mut next = 1u64;
    for vm in &mut plan.vms {
        vm.name = format!("vm{next:0width$}");
        next += u64::from(vm.count.max(1));
    }
    let is_listable = plan.vm_count() <= MAX_VMS;
    for (number, service) in (1u32..).zip(&mut plan.services) {
        let groups = old.iter().zip(&plan.vms).filter(|_| is_listable);
        let members = groups.flat_map(|(old, new)| {
            let members = service.members(old).into_iter();
            members.map(|member| member_name(&new.name, new.count, member))
        });
        service.vms = members.collect();
        service.name = format!("service{number}");
    }
}
