//! Reads the output of `proxmox-ve.sh`.
//!
//! Sources: `PVE/API2/Cluster.pm` in pve-manager, and `src/PVE/API2/HA/` and `src/PVE/HA/Rules/` in
//! pve-ha-manager.
//!
//! A *guest* is a VM or a container, identified by its HA service id (`sid`), such as `vm:100`. The
//! section `resources` lists the nodes and guests. It is read first, because the HA sections refer
//! to them and override their states.

use super::fields::service_id;
use headroom_model::settings::processors::processors;
use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{
    CheckKind, HostGroup, HostState, ImportNote, NoteResult, PlacementRule, PlatformId,
    PlatformVersion, Power, RuleKind, Scheduler, VmGroup,
};
use headroom_model::units::{Megahertz, Memory};
use serde_json::Value;

use super::cluster::{AWAITS_RESTART, Finding, UNREAD_RULE, VM_IS_DOWN};
use super::corosync::Corosync;
use super::envelope::Envelope;
use super::fields::{Fields, of_type, split_list};
use super::migration_links;
use super::{CollectedCluster, proxmox_memory, proxmox_needs, proxmox_storage};
use crate::cells::cpu_load::set_vm_share;
use crate::report::list_names;
use crate::vendors::proxmox_config::{MAX_RULES, too_many_rules};

pub(super) fn read(envelope: &Envelope<'_>) -> Result<CollectedCluster, Problem> {
    let corosync = envelope.optional("corosync").map(Corosync::parse);
    let name = corosync.as_ref().and_then(Corosync::cluster_name);
    let mut cluster = CollectedCluster::new(name.unwrap_or("Proxmox VE"), PlatformId::Proxmox);
    let mut resources = envelope.records("resources")?;
    add_configured_values(&mut resources, envelope.optional("offline-guests").unwrap_or_default());
    let status = envelope.records("ha-status")?;
    for node in of_type(&resources, "node") {
        cluster.add_host(node.text("node"), read_host(node))?;
    }
    for guest in resources.iter().filter(|guest| !guest.is_true("template")) {
        add_guest(&mut cluster, guest);
    }
    read_processors(&mut cluster, envelope)?;
    let managed = envelope.records("ha-resources")?;
    for resource in &managed {
        if let Some(index) = cluster.vm_index(resource.text("sid")) {
            // The manager leaves a disabled resource on its failed node.
            cluster.plan.vms[index].highly_available =
                !matches!(resource.text("state"), "ignored" | "disabled");
        }
    }
    flag_ha_states(&mut cluster, &resources);
    apply_status(&mut cluster, &status);
    let rules = envelope.records("ha-rules")?;
    if rules.len() > MAX_RULES {
        return Err(too_many_rules());
    }
    for rule in rules {
        add_rule(&mut cluster, &rule);
    }
    apply_groups(&mut cluster, &managed, &envelope.records("ha-groups")?);
    if envelope.is_current() {
        set_failback(&mut cluster, &managed, &envelope.records("ha-groups")?);
    }
    set_scheduler(&mut cluster, &envelope.object("scheduler")?);
    cluster.plan.platform_version =
        envelope.optional("versions").and_then(|text| common_version(&cluster, text));
    if let Some(load) = cpu_load(&cluster, &resources) {
        cluster.plan.set_cpu_load(load, false);
    }
    proxmox_storage::read(&mut cluster, envelope, &resources)?;
    proxmox_memory::apply_host_view(&mut cluster, &resources);
    proxmox_needs::read(&mut cluster, envelope, &resources)?;
    match corosync {
        Some(corosync) => {
            let is_connected = envelope.object("qdevice")?.text("State") == "Connected";
            corosync.apply(&mut cluster, is_connected, |_| None);
        }
        None if cluster.plan.hosts.len() > 1 => cluster.note(
            CheckKind::Quorum,
            NoteResult::NotExported,
            "corosync.conf was not collected, so votes and the quorum device are unknown.",
        ),
        None => {}
    }
    migration_links::read_proxmox(&mut cluster, envelope)?;
    note_templates(&mut cluster, &resources);
    Ok(cluster)
}

/// Completes guests from lines such as `vm:103 memory: 4096`. Five minutes after a node fails, the
/// API has no name or size for its guests. Source: `extract_vm_stats` in pve-manager.
fn add_configured_values(resources: &mut [Value], text: &str) {
    /// The default of qm.conf(5) and pct.conf(5).
    const DEFAULT_MIB: u64 = 512;
    let mut configs: Lookup<&str, Lookup<&str, &str>> = Lookup::default();
    for (id, setting) in text.lines().filter_map(|line| line.split_once(' ')) {
        configs.entry(id).or_default().extend(setting.split_once(": "));
    }
    for guest in resources.iter_mut().filter(|guest| guest.number("maxmem").is_none()) {
        let id = service_id(guest.text("id")).unwrap_or_default();
        let Some(config) = configs.get(id.as_str()) else {
            continue;
        };
        let number = |key: &str| {
            let value = config.get(key)?.split(',').next()?;
            value.trim_start_matches("current=").parse::<u32>().ok().map(u64::from)
        };
        guest["maxmem"] = (number("memory").unwrap_or(DEFAULT_MIB) << 20).into();
        guest["maxcpu"] = (number("cores").unwrap_or(1) * number("sockets").unwrap_or(1)).into();
        guest["template"] = number("template").unwrap_or(0).into();
        if let Some(name) = config.get("name").or(config.get("hostname")) {
            guest["name"] = (*name).into();
        }
    }
}

/// Reads the physical cores, because a node's `maxcpu` counts logical processors, and which VMs can
/// migrate between CPU generations. Sources: `read_cpuinfo` in pve-common, and qm(1), "CPU Type".
fn read_processors(cluster: &mut CollectedCluster, envelope: &Envelope<'_>) -> Result<(), Problem> {
    /// The virtual types, of which the first is the default. The newest needs a CPU from 2013.
    const PORTABLE_TYPES: [&str; 5] =
        ["kvm64", "qemu64", "x86-64-v2", "x86-64-v2-AES", "x86-64-v3"];
    let records = envelope.optional_records("processors")?;
    for host in &mut cluster.plan.hosts {
        let record = records.iter().find(|record| record.text("node") == host.name);
        let record = record.unwrap_or(&Value::Null);
        match record.count("cores").filter(|cores| (1..=host.cores).contains(cores)) {
            Some(cores) => host.cores = cores,
            None => cluster.has_only_threads |= host.state != HostState::Offline,
        }
        host.processor = Some(record.text("model").to_owned()).filter(|model| !model.is_empty());
    }
    if processors(&cluster.plan).len() < 2 {
        return Ok(());
    }
    cluster.hides_processor = Some(false);
    cluster.stated_fields.push("vms[].processorCompatibility");
    cluster.plan.vms.iter_mut().for_each(|vm| vm.limited_by.processor_compatibility = true);
    for line in envelope.optional("needs").unwrap_or_default().lines() {
        if let Some((id, kind)) = line.split_once(" cpu ")
            && let Some(index) = cluster.vm_index(id)
        {
            let limits = &mut cluster.plan.vms[index].limited_by;
            limits.processor_compatibility = PORTABLE_TYPES.contains(&kind);
        }
    }
    Ok(())
}

/// Records each node's templates, which a retirement must move.
fn note_templates(cluster: &mut CollectedCluster, resources: &[Value]) {
    let mut by_host: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for template in resources.iter().filter(|guest| guest.is_true("template")) {
        if let Some(host) = cluster.host_name(template.text("node")) {
            let name = [template.text("name"), template.text("id")];
            let names = by_host.entry(host.to_owned()).or_default();
            names.extend(name.into_iter().find(|name| !name.is_empty()));
        }
    }
    for (host, names) in by_host {
        let text = format!("These templates are on {host}: {}.", list_names(&names));
        cluster.plan.import_notes.push(ImportNote {
            code: Some(code::HOST_HAS_TEMPLATES.into()),
            hosts: vec![host],
            ..ImportNote::new(CheckKind::Inventory, NoteResult::Read, &text)
        });
    }
}

/// Reads lines such as `pve1 5.0.8`. Any online node can become the manager, so all must agree.
fn common_version(cluster: &CollectedCluster, text: &str) -> Option<PlatformVersion> {
    let releases: Lookup<&str, &str> =
        text.lines().filter_map(|line| line.split_once(' ')).collect();
    let online = cluster.plan.hosts.iter().filter(|host| host.state != HostState::Offline);
    let mut versions = online.map(|host| {
        PlatformVersion::from_release(PlatformId::Proxmox, releases.get(host.name.as_str())?)
    });
    let first = versions.next()?;
    first.filter(|_| versions.all(|other| other == first))
}

/// The load of all online nodes, if each reports the share of its CPUs that is in use.
pub(crate) fn cpu_load(cluster: &CollectedCluster, resources: &[Value]) -> Option<Megahertz> {
    let mut loads = BTreeMap::new();
    for node in of_type(resources, "node").filter(|node| node.text("status") == "online") {
        let index = cluster.host_index(node.text("node"))?;
        let share = node.field("cpu").as_f64().or_else(|| node.text("cpu").parse().ok());
        let share = share.filter(|share| *share >= 0.0)?.min(1.0);
        let host = &cluster.plan.hosts[index];
        loads.insert(index, share * host.clock.times(host.cores.into()).mhz() as f64);
    }
    let total = libm::round(loads.values().sum()) as u64;
    (total > 0).then(|| Megahertz::new(total))
}

fn read_host(node: &Value) -> HostGroup {
    let memory = Memory::from_kib(node.number("maxmem").unwrap_or(0) / 1024);
    let mut host = HostGroup::new(node.text("node"), memory, node.count("maxcpu").unwrap_or(0));
    host.threads = node.count("maxcpu");
    host.state = match (node.text("status"), node.text("hastate")) {
        ("online", "maintenance") => HostState::Maintenance,
        ("online", "online" | "") => HostState::InService,
        _ => HostState::Offline,
    };
    host
}

fn add_guest(cluster: &mut CollectedCluster, guest: &Value) {
    let Some(id) = service_id(guest.text("id")) else {
        return;
    };
    let memory = |key| guest.number(key).filter(|&bytes| bytes > 0).map(Memory::from_bytes_up);
    // A container's CPU limit can be a fraction.
    let vcpus =
        guest.count("maxcpu").or_else(|| Some(libm::ceil(guest.field("maxcpu").as_f64()?) as u32));
    let mut vm = VmGroup::new(
        guest.text("name"),
        memory("maxmem").unwrap_or_default(),
        vcpus.unwrap_or(1).max(1),
    );
    vm.memory_in_use = memory("mem").min(memory("maxmem"));
    vm.disk = guest.disk_space("maxdisk");
    // Containers cannot migrate live.
    vm.restarts_to_move = id.starts_with("ct:");
    vm.highly_available = !matches!(guest.text("hastate"), "" | "ignored");
    if guest.text("status") == "stopped" {
        vm.power = Power::Stopped;
    }
    set_vm_share(&mut vm, guest.field("cpu").as_f64());
    cluster.add_vm(&id, guest.text("node"), vm);
}

/// Reports guests in HA states in which the manager does not recover them.
///
/// A stopped guest that HA is to start counts as running, because it needs capacity.
pub(crate) fn flag_ha_states(cluster: &mut CollectedCluster, resources: &[Value]) {
    const FROZEN: Finding = Finding::blocking(
        CheckKind::Ha,
        "HA does not recover guests in the state “freeze”: {}. Check whether HA is disarmed or a node is restarting.",
    );

    const NOT_STARTED: Finding = Finding::blocking(
        CheckKind::Ha,
        "These guests are stopped although HA should run them, and they count as running: {}. Check why they do not start.",
    );
    for guest in resources {
        let finding = match guest.text("hastate") {
            "started" | "starting" | "request_start" | "request_start_balance"
                if guest.text("status") == "stopped" =>
            {
                NOT_STARTED
            }
            "error" => VM_IS_DOWN,
            "freeze" => FROZEN,
            "fence" | "recovery" => AWAITS_RESTART,
            _ => continue,
        };
        if let Some(id) = service_id(guest.text("id")) {
            if let Some(index) = cluster.vm_index(&id).filter(|_| finding == NOT_STARTED) {
                cluster.plan.vms[index].power = Power::Running;
            }
            let name = guest.text("name");
            cluster.flag(finding.about_vms(), if name.is_empty() { &id } else { name });
        }
    }
}

/// Reads whether HA is armed, whether the cluster has quorum, and the state of each node's local
/// resource manager (`lrm`).
fn apply_status(cluster: &mut CollectedCluster, status: &[Value]) {
    let is_disarmed =
        of_type(status, "fencing").any(|fencing| fencing.text("armed-state").starts_with("disarm"));
    cluster.plan.policy.ha_enabled = Some(!is_disarmed);
    if of_type(status, "quorum").any(|quorum| quorum.flag("quorate") == Some(false)) {
        cluster.note(
            CheckKind::Quorum,
            NoteResult::Failed,
            "The cluster had no quorum when it was collected.",
        );
    }
    for manager in of_type(status, "lrm") {
        let Some(index) = cluster.host_index(manager.text("node")) else {
            continue;
        };
        let (host, text) = (&mut cluster.plan.hosts[index], manager.text("status"));
        if host.state == HostState::InService && text.contains("maintenance mode") {
            host.state = HostState::Maintenance;
        } else if host.state == HostState::InService
            && (text.contains("dead") || text.contains("unable to read"))
        {
            cluster.flag(
                Finding::blocking(
                    CheckKind::Ha,
                    "The HA service does not respond on these nodes: {}.",
                )
                .about_hosts(),
                manager.text("node"),
            );
        }
    }
}

/// Imports an HA rule. Resource affinity becomes a hard rule, and node affinity sets owners.
pub(crate) fn add_rule(cluster: &mut CollectedCluster, rule: &Value) {
    if rule.is_true("disable") {
        return;
    }
    let name = rule.text("rule");
    if rule.field("errors").as_object().is_some_and(|errors| !errors.is_empty()) {
        const CONFLICT: Finding = Finding::blocking(
            CheckKind::Rules,
            "HA ignores these rules, because they conflict: {}. Correct them in Proxmox VE.",
        );
        return cluster.flag(CONFLICT, name);
    }
    let members: Vec<usize> =
        split_list(rule.text("resources")).filter_map(|id| cluster.vm_index(id)).collect();
    let kind = match (rule.text("type"), rule.text("affinity")) {
        ("resource-affinity", "positive") => RuleKind::Affinity,
        ("resource-affinity", "negative") => RuleKind::AntiAffinity,
        ("node-affinity", "" | "positive") => {
            for index in members {
                apply_nodes(cluster, index, rule.text("nodes"), rule.is_true("strict"));
            }
            return;
        }
        // A rule that avoids some nodes is one for all others.
        ("node-affinity", "negative") => {
            let avoided = split_list(rule.text("nodes")).filter_map(|item| item.split(':').next());
            let avoided = Vec::from_iter(avoided.map(str::to_owned));
            let nodes = cluster.other_hosts(&cluster.host_names(&avoided)).join(",");
            if nodes.is_empty() {
                return cluster.flag(UNREAD_RULE, name);
            }
            for index in members {
                apply_nodes(cluster, index, &nodes, rule.is_true("strict"));
                cluster.plan.vms[index].limited_by.avoided_hosts.clone_from(&avoided);
            }
            return;
        }
        _ => return cluster.flag(UNREAD_RULE, name),
    };
    let rule =
        PlacementRule { name: name.to_owned(), kind, hard: Some(true), ..PlacementRule::default() };
    cluster.add_rule(rule, members);
}

/// Applies the HA groups of Proxmox VE 8 and earlier.
pub(crate) fn apply_groups(cluster: &mut CollectedCluster, managed: &[Value], groups: &[Value]) {
    let groups: Lookup<&str, &Value> =
        groups.iter().map(|group| (group.text("group"), group)).collect();
    // After the migration to rules, resources may still name groups that no longer exist.
    for resource in managed {
        if let (Some(group), Some(index)) =
            (groups.get(resource.text("group")), cluster.vm_index(resource.text("sid")))
        {
            apply_nodes(cluster, index, group.text("nodes"), group.is_true("restricted"));
        }
    }
}

/// Applies a list of nodes with priorities, such as `pve1:2,pve2`.
///
/// Higher priorities are preferred, and the default is 0. A strict list excludes all other nodes.
fn apply_nodes(cluster: &mut CollectedCluster, index: usize, nodes: &str, is_strict: bool) {
    let mut ranks = BTreeMap::new();
    for item in split_list(nodes) {
        let (node, priority) = item.split_once(':').unwrap_or((item, "0"));
        let priority: i64 = priority.parse().unwrap_or(0);
        ranks.extend(cluster.host_names([node]).into_iter().map(|name| (name, priority)));
    }
    if is_strict {
        cluster.restrict(index, &ranks.keys().cloned().collect::<Vec<_>>());
    }
    cluster.prefer(index, ranks.into_iter().collect());
}

/// Applies the Cluster Resource Scheduling setting `crs`, which is an object or a property string
/// such as `ha=static`.
fn set_scheduler(cluster: &mut CollectedCluster, crs: &Value) {
    if crs.is_true("ha-auto-rebalance")
        || split_list(crs.as_str().unwrap_or_default()).any(|item| item == "ha-auto-rebalance=1")
    {
        cluster.plan.policy.auto_balance = Some(true);
    }
    let in_string =
        crs.as_str().and_then(|text| split_list(text).find_map(|item| item.strip_prefix("ha=")));
    cluster.plan.policy.scheduler = Some(match in_string.unwrap_or(crs.text("ha")) {
        "" | "basic" => Scheduler::ProxmoxBasic,
        "static" => Scheduler::ProxmoxStatic,
        "dynamic" => Scheduler::ProxmoxDynamic,
        other => {
            return cluster.flag(
                Finding::unconfirmed(CheckKind::Restart, "The scheduler mode {} is not simulated."),
                other,
            );
        }
    });
}

/// Failback is on unless the resource or, before Proxmox VE 9, its group turns it off.
fn set_failback(cluster: &mut CollectedCluster, managed: &[Value], groups: &[Value]) {
    let without_failback: Interner<&str> = groups
        .iter()
        .filter(|group| group.is_true("nofailback"))
        .map(|group| group.text("group"))
        .collect();
    for resource in managed {
        let Some(index) = cluster.vm_index(resource.text("sid")) else {
            continue;
        };
        let vm = &mut cluster.plan.vms[index];
        if !vm.preferred_owners.is_empty() {
            vm.failback = Some(
                resource.flag("failback") != Some(false)
                    && !without_failback.contains(resource.text("group")),
            );
        }
    }
}
