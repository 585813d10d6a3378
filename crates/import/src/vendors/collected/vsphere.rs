//! Reads the inventory that `vsphere-powercli.ps1` writes, and that [`super::govc`] converts its input to.
//!
//! Source: the vSphere Web Services API reference (`ClusterConfigInfoEx`, `ComputeResourceSummary`,
//! `HostListSummary`, `VirtualMachineSummary`).

use std::collections::BTreeMap;

use serde_json::Value;

use super::Collected;
use super::cluster::{POOLED_DEVICE, UNKNOWN_DISKS, UNREAD_RULE};
use super::fields::Fields;
use super::networks::Networks;
use crate::base::problem::Problem;
use crate::model::{
    CheckKind, HostGroup, HostState, NoteResult, PlacementRule, PlatformId, Power, Priority,
    RuleKind, StorageKind, VmGroup,
};
use crate::settings::processors::vendor;
use crate::units::{DiskSpace, Megahertz, Memory};

/// A cluster or a standalone host, with the records that belong to it.
#[derive(Default)]
struct Part<'a> {
    config: Option<&'a Value>,
    hosts: Vec<&'a Value>,
    vms: Vec<&'a Value>,
}

pub(super) fn read(inventory: &Value) -> Result<Vec<Collected>, Problem> {
    let by_id = |key: &str| -> BTreeMap<&str, &Value> {
        inventory
            .list(key)
            .iter()
            .map(|record| (record.text("id"), record))
            .collect()
    };
    let (configs, datastores) = (by_id("clusters"), by_id("datastores"));
    let mut parts: BTreeMap<&str, Part<'_>> = BTreeMap::new();
    let mut part_of_host = BTreeMap::new();
    for host in inventory.list("hosts") {
        let config = configs.get(host.text("cluster")).copied();
        let key = config.unwrap_or(host).text("id");
        let part = parts.entry(key).or_default();
        part.config = config;
        part.hosts.push(host);
        part_of_host.insert(host.text("id"), key);
    }
    let mut orphans = Vec::new();
    for vm in inventory.list("vms").iter().filter(|vm| !vm.is("template")) {
        match part_of_host
            .get(vm.text("host"))
            .and_then(|key| parts.get_mut(key))
        {
            Some(part) => part.vms.push(vm),
            None if is_running(vm) => orphans.push(vm.text("name")),
            None => {}
        }
    }
    let mut clusters = Vec::new();
    for part in parts.values() {
        let mut cluster = read_part(part, &datastores)?;
        // Any cluster may be theirs. A few names are enough to show that.
        for name in orphans.iter().take(5) {
            const ORPHANS: &str =
                "Running VMs on hosts that are not in the inventory are left out, such as {}.";
            cluster.flag((CheckKind::Inventory, NoteResult::Unread, ORPHANS), name);
        }
        clusters.push(cluster);
    }
    Ok(clusters)
}

fn is_running(vm: &Value) -> bool {
    !["poweredoff", "suspended"].contains(&vm.text("power").to_ascii_lowercase().as_str())
}

fn read_part(part: &Part<'_>, datastores: &BTreeMap<&str, &Value>) -> Result<Collected, Problem> {
    let config = part.config.unwrap_or(&Value::Null);
    let platform = platform(&part.hosts);
    let name = part.config.map(|config| config.text("name"));
    let name = name.map_or("", |name| if name.is_empty() { "Cluster" } else { name });
    let mut cluster = Collected::new(name, platform.unwrap_or(PlatformId::Vsphere8));
    cluster.is_version_known = platform.is_some();
    cluster.hides_processor = Some(part.hosts.iter().all(|host| !host.text("evc").is_empty()));
    let is_ha_enabled = config.is("haEnabled") && config.text("hostMonitoring") != "disabled";
    cluster.plan.policy.ha_enabled = part.config.map(|_| is_ha_enabled);
    let mut networks = Networks::default();
    for record in &part.hosts {
        record
            .text("datacenter")
            .clone_into(&mut cluster.name.datacenter);
        record.text("vCenter").clone_into(&mut cluster.name.source);
        let host = host(record);
        let has_agent = ["", "master", "connectedToMaster"].contains(&record.text("haState"));
        if is_ha_enabled && host.state == HostState::InService && !has_agent {
            const NO_AGENT: &str = "The HA agent is not ready on these hosts: {}.";
            cluster.flag((CheckKind::Ha, NoteResult::Unread, NO_AGENT), &host.name);
        }
        cluster.add_host(record.text("id"), host)?;
        networks.add_host(&cluster, record.text("id"), record);
    }
    let mut has_vsan = false;
    for record in &part.vms {
        let Some(index) =
            cluster.add_vm(record.text("id"), record.text("host"), vm(record, config))
        else {
            continue;
        };
        if is_ha_enabled && record.flag("protected") == Some(false) {
            const UNPROTECTED: &str = "vSphere HA reports these VMs as unprotected: {}.";
            cluster.flag_vm((CheckKind::Ha, NoteResult::Unread, UNPROTECTED), index);
        }
        networks.apply(&mut cluster, index, record);
        has_vsan |= apply_storage(&mut cluster, index, record, datastores);
    }
    if has_vsan {
        let is_express = config.is("vsanEsa");
        cluster.plan.storage.kind = Some(if is_express {
            StorageKind::VsanExpress
        } else {
            StorageKind::VsanOriginal
        });
    }
    let rules = config
        .list("rules")
        .iter()
        .filter(|rule| rule.is("enabled"));
    // Preferences apply within the hosts that the mandatory rules leave.
    let (soft, hard): (Vec<_>, Vec<_>) =
        rules.partition(|rule| rule.text("type").starts_with("Should"));
    for rule in hard.into_iter().chain(soft) {
        add_rule(&mut cluster, rule, config);
    }
    set_reserves(&mut cluster, config);
    if let Some(load) = part
        .hosts
        .iter()
        .filter_map(|host| host.number("usedMhz"))
        .reduce(u64::saturating_add)
        .filter(|&load| load > 0)
    {
        cluster.plan.set_cpu_load(Megahertz::new(load), false);
    }
    Ok(cluster)
}

fn platform(hosts: &[&Value]) -> Option<PlatformId> {
    let major = |host: &&Value| host.text("version").split('.').next()?.parse::<u32>().ok();
    Some(match hosts.iter().filter_map(major).min()? {
        ..=6 => PlatformId::Vsphere6,
        7 => PlatformId::Vsphere7,
        8 => PlatformId::Vsphere8,
        _ => PlatformId::Vsphere9,
    })
}

fn host(record: &Value) -> HostGroup {
    let memory = Memory::from_kib(record.number("memory").unwrap_or(0) / 1024);
    let mut host = HostGroup::new(
        record.text("name"),
        memory,
        record.count("cores").unwrap_or(0),
    );
    host.threads = record.count("threads");
    let of_total = || record.number("totalMhz")?.checked_div(host.cores.into());
    host.clock = record
        .number("mhz")
        .or_else(of_total)
        .filter(|&mhz| mhz > 0)
        .map_or(host.clock, Megahertz::new);
    let names = [record.text("maxEvc"), record.text("processor")];
    host.processor = names
        .into_iter()
        .find(|name| vendor(name).is_some())
        .map(str::to_owned);
    host.state = match record.text("state").to_ascii_lowercase().as_str() {
        "connected" => HostState::InService,
        "maintenance" => HostState::Maintenance,
        _ => HostState::Offline,
    };
    host
}

fn vm(record: &Value, config: &Value) -> VmGroup {
    let memory = |key| Memory::from_mib(record.number(key).unwrap_or(0));
    let disk = |key| {
        record
            .number(key)
            .filter(|&bytes| bytes > 0)
            .map(DiskSpace::from_bytes)
    };
    let name = record.text("name");
    let mut vm = VmGroup::new(name, memory("memoryMB"), record.count("vcpus").unwrap_or(1));
    // PowerCLI's keys start with the vCenter.
    vm.ids = record
        .text("id")
        .rsplit('/')
        .take(1)
        .map(str::to_owned)
        .collect();
    vm.memory_reservation = memory("memoryReservationMB").min(memory("memoryMB"));
    vm.cpu_reservation = Megahertz::new(record.number("cpuReservationMhz").unwrap_or(0));
    vm.memory_in_use =
        Some(memory("consumedMB").min(memory("memoryMB"))).filter(|&used| used > Memory::ZERO);
    vm.disk = disk("disk");
    vm.disk_used = disk("diskUsed").min(vm.disk);
    if !is_running(record) {
        vm.power = Power::Stopped;
    }
    let own = record.text("priority").to_ascii_lowercase();
    let is_inherited = own.is_empty() || own == "clusterrestartpriority";
    let priority = if is_inherited {
        config.text("priority").to_ascii_lowercase()
    } else {
        own
    };
    match priority.as_str() {
        "disabled" => vm.highly_available = false,
        "lowest" | "low" => vm.priority = Priority::Low,
        "highest" | "high" => vm.priority = Priority::High,
        _ => {}
    }
    // Cluster services agents and Nutanix controllers belong to their hosts.
    let is_controller = name.starts_with("NTNX-") && name.ends_with("-CVM");
    if is_controller || name.starts_with("vCLS-") || name.starts_with("vCLS (") {
        vm.highly_available = false;
        vm.host_bound = true;
    }
    vm
}

/// Limits a VM to the hosts that mount its datastores, and returns whether one of them is vSAN.
fn apply_storage(
    cluster: &mut Collected,
    index: usize,
    record: &Value,
    datastores: &BTreeMap<&str, &Value>,
) -> bool {
    let ids = record.texts("datastores");
    let found: Vec<&Value> = ids
        .iter()
        .filter_map(|id| datastores.get(id).copied())
        .collect();
    if found.is_empty() || found.len() < ids.len() {
        cluster.flag_vm(UNKNOWN_DISKS, index);
    }
    for datastore in &found {
        let hosts = cluster.host_names(datastore.texts("hosts"));
        cluster.require_access(index, &hosts);
    }
    if record.is("fixedDevice") {
        cluster.require_access(index, &[]);
    } else if record.is("pooledDevice") {
        cluster.flag_vm(POOLED_DEVICE, index);
    }
    if record.number("ftRole").is_some() {
        const FAULT_TOLERANT: &str =
            "Fault Tolerance is not modeled. These VMs count as ordinary VMs: {}.";
        cluster.flag_vm(
            (CheckKind::Rules, NoteResult::NotExported, FAULT_TOLERANT),
            index,
        );
    }
    found
        .iter()
        .any(|datastore| datastore.text("type").eq_ignore_ascii_case("vsan"))
}

fn add_rule(cluster: &mut Collected, rule: &Value, config: &Value) {
    let members: Vec<usize> = rule
        .texts("vms")
        .into_iter()
        .filter_map(|id| cluster.vm(id))
        .collect();
    let kind = rule.text("type");
    let mut hosts = cluster.host_names(rule.texts("hosts"));
    if kind.ends_with("NotRunOn") {
        hosts = cluster.other_hosts(&hosts);
    }
    let named = PlacementRule {
        name: rule.text("name").to_owned(),
        ..PlacementRule::default()
    };
    match kind {
        "Affinity" => cluster.add_rule(
            PlacementRule {
                kind: RuleKind::Affinity,
                ..named
            },
            members,
        ),
        "AntiAffinity" => {
            let mut options = config.list("options").iter();
            let option = options.find(|option| {
                option
                    .text("key")
                    .eq_ignore_ascii_case("das.respectVmVmAntiAffinityRules")
            });
            let hard = option.and_then(|option| option.flag("value"));
            cluster.add_rule(PlacementRule { hard, ..named }, members);
        }
        "MustRunOn" | "MustNotRunOn" => members
            .into_iter()
            .for_each(|index| cluster.restrict(index, &hosts)),
        "ShouldRunOn" | "ShouldNotRunOn" => {
            for index in members {
                let vm = &mut cluster.plan.vms[index];
                let mut preferred = hosts.clone();
                preferred.retain(|host| {
                    vm.possible_owners.is_empty() || vm.possible_owners.contains(host)
                });
                preferred.sort_by_key(|host| !vm.current_hosts.contains(host));
                vm.preferred_owners = preferred;
            }
        }
        // It orders restarts, and does not restrict placement.
        "Dependency" => {}
        _ => cluster.flag(UNREAD_RULE, &named.name),
    }
}

/// Divides the memory that vCenter does not offer to VMs among the hosts in service.
fn set_reserves(cluster: &mut Collected, config: &Value) {
    let hosts = &cluster.plan.hosts;
    let in_service: Vec<usize> = (0..hosts.len())
        .filter(|&index| hosts[index].state == HostState::InService)
        .collect();
    let total = in_service
        .iter()
        .fold(Memory::ZERO, |sum, &index| sum.plus(hosts[index].memory));
    let Some(effective) = config
        .number("effectiveMemoryMB")
        .filter(|&effective| effective > 0)
    else {
        return;
    };
    let kept = total.minus(Memory::from_mib(effective)).kib();
    let each = Memory::from_kib(kept.checked_div(in_service.len() as u64).unwrap_or(0));
    for index in in_service {
        cluster.raise_reserve(index, each);
    }
}
