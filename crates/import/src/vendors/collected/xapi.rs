//! Reads the output of `xcp-ng.sh`.
//!
//! The output (the *envelope*) has one section per `xe` list command. Hosts are read first, then
//! VMs, then the groups, disks and vGPUs that refer to VMs by UUID. A *pool* is a cluster. A
//! *control domain* (dom0) is a host's management VM, which counts as host reserve.
//!
//! Sources in xen-api: `ocaml/xapi-cli-server/records.ml` for the fields, and
//! `ocaml/xapi/agility.ml` for the conditions under which a VM can restart on another host.

use std::collections::{BTreeMap, BTreeSet};

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{
    AccessKind, CheckKind, HostGroup, HostState, ImportNote, NoteResult, PlacementRule, PlatformId,
    PlatformVersion, Power, Priority, SoftwareAge, StorageKind, VmGroup,
};
use headroom_model::settings::processors::vendor;
use headroom_model::units::{DiskSpace, Memory};
use serde_json::{Map, Value, json};

use super::CollectedCluster;
use super::cluster::{Finding, UNKNOWN_DISKS};
use super::envelope::Envelope;
use super::fields::{Fields, split_list};
use super::migration_links;
use super::networks::Networks;
use crate::decode::csv::too_many_rows;
use crate::devices::Device;
use crate::report::list_names;

pub(super) fn read(envelope: &Envelope<'_>) -> Result<CollectedCluster, Problem> {
    let section = |name: &str| parse_records(envelope.required(name)?);
    let pool = section("pool")?.into_iter().next().unwrap_or_default();
    let (hosts, vms) = (section("hosts")?, section("vms")?);
    let is_xenserver = |host: &Value| {
        map_value(host.text("software-version"), "product_brand")
            .is_some_and(|brand| brand != "XCP-ng")
    };
    let platform =
        if hosts.iter().any(is_xenserver) { PlatformId::XenServer8 } else { PlatformId::XcpNg };
    let name = Some(pool.text("name-label")).filter(|name| !name.is_empty());
    let mut cluster = CollectedCluster::new(name.unwrap_or("Pool"), platform);
    cluster.has_only_threads = true;
    let version = |host: &Value| {
        PlatformVersion::from_release(
            platform,
            map_value(host.text("software-version"), "product_version")?,
        )
    };
    // The oldest version, or `None` if any host has no known version.
    cluster.plan.platform_version = hosts.iter().map(version).min().flatten();
    cluster.plan.policy.ha_enabled = Some(pool.is_true("ha-enabled"));
    if pool.is_true("ha-enabled") && pool.is_true("ha-overcommitted") {
        cluster.note(
            CheckKind::Restart,
            NoteResult::Unread,
            "The pool reports that it is overcommitted for its configured number of host failures.",
        );
    }
    let control_domains: Vec<&Value> =
        vms.iter().filter(|vm| vm.is_true("is-control-domain")).collect();
    for record in &hosts {
        cluster.add_host(record.text("uuid"), read_host(record, &control_domains))?;
    }
    for record in
        vms.iter().filter(|vm| !vm.is_true("is-control-domain") && !vm.is_true("is-a-snapshot"))
    {
        add_vm(&mut cluster, record);
    }
    for group in
        section("groups")?.iter().filter(|group| group.text("placement") == "anti-affinity")
    {
        let members: Vec<usize> =
            split_list(group.text("vm-uuids")).filter_map(|id| cluster.vm_index(id)).collect();
        // xapi breaks these rules if a VM could not start otherwise.
        let rule = PlacementRule {
            name: group.text("name-label").to_owned(),
            hard: Some(false),
            ..PlacementRule::default()
        };
        cluster.add_rule(rule, members);
    }
    apply_storage(&mut cluster, envelope, &pool)?;
    apply_devices(&mut cluster, &vms, envelope)?;
    let interfaces = parse_records(envelope.optional("pifs").unwrap_or_default())?;
    migration_links::read_xapi(&mut cluster, &interfaces);
    let vifs = parse_records(envelope.optional("vifs").unwrap_or_default())?;
    apply_networks(&mut cluster, &interfaces, &vifs);
    bind_to_private_networks(
        &mut cluster,
        &interfaces,
        &vifs,
        envelope.optional("shared-networks"),
    );
    note_older_hosts(&mut cluster, &hosts);
    Ok(cluster)
}

/// Limits each VM to the hosts with a physical interface (PIF) on the networks of its virtual ones (VIFs).
/// Source: `xapi_network_attach_helpers.ml`.
fn apply_networks(cluster: &mut CollectedCluster, pifs: &[Value], vifs: &[Value]) {
    let mut networks = Networks::default();
    let attached = pifs.iter().map(|pif| (pif.text("host-uuid"), pif.text("network-uuid")));
    for (host, network) in BTreeSet::from_iter(attached) {
        networks.add_host(cluster, host, &json!({ "networks": [network] }));
    }
    for vif in vifs {
        if let Some(index) = cluster.vm_index(vif.text("vm-uuid")) {
            networks.name(vif.text("network-uuid"), vif.text("network-name-label"));
            networks.apply(cluster, index, &json!({ "networks": [vif.text("network-uuid")] }));
        }
    }
}

/// A network without a PIF exists only where its VMs run, unless it is among the `shared` ones.
fn bind_to_private_networks(
    cluster: &mut CollectedCluster,
    pifs: &[Value],
    vifs: &[Value],
    shared: Option<&str>,
) {
    const PRIVATE: Finding = Finding::blocking(
        CheckKind::Rules,
        "These VMs use a private network, whose VMs can only start on the same host: {}. Connect it to all hosts.",
    );
    let mut public = Interner::from_iter(pifs.iter().map(|pif| pif.text("network-uuid")));
    public.extend(shared.unwrap_or_default().split_whitespace());
    let mut users: BTreeMap<_, BTreeSet<usize>> = BTreeMap::new();
    for vif in vifs.iter().filter(|vif| !public.contains(vif.text("network-uuid"))) {
        let vm = cluster.vm_index(vif.text("vm-uuid"));
        let running = vm.filter(|vm| cluster.plan.vms[*vm].power == Power::Running);
        let network = (vif.text("network-uuid"), vif.text("network-name-label"));
        users.entry(network).or_default().extend(running);
    }
    for ((_, name), vms) in users {
        if let [vm] = Vec::from_iter(&vms)[..] {
            // Once its only VM is off, every host has the network.
            cluster.add_device(*vm, Device::Setting, "");
            continue;
        }
        let hosts = vms.iter().flat_map(|vm| cluster.plan.vms[*vm].current_hosts.clone());
        let hosts = Vec::from_iter(BTreeSet::from_iter(hosts));
        // Only a shared network gets VMs on several hosts.
        for vm in vms.into_iter().filter(|_| hosts.len() == 1) {
            cluster.flag_vm(PRIVATE, vm);
            cluster.plan.vms[vm].limit_access(AccessKind::Network, name, hosts.clone());
            cluster.plan.vms[vm].bind_by_access();
        }
    }
}

/// Records the hosts of each version but the newest, from new to old. Source: `Checks.Migration` in
/// `helpers.ml`.
fn note_older_hosts(cluster: &mut CollectedCluster, hosts: &[Value]) {
    let mut by_version: BTreeMap<[Vec<u32>; 3], Vec<String>> = BTreeMap::new();
    for host in hosts {
        let version = ["platform_version", "xapi_build", "xen"].map(|key| {
            let text = map_value(host.text("software-version"), key).unwrap_or_default();
            let parts = text.split('-').take(2).flat_map(|part| part.split('.'));
            parts.filter_map(|part| part.parse().ok()).collect()
        });
        by_version.entry(version).or_default().extend(cluster.host_names([host.text("uuid")]));
    }
    for (newer_versions, names) in (1..).zip(by_version.into_values().rev().skip(1)) {
        if !names.is_empty() {
            cluster.plan.software_ages.push(SoftwareAge { newer_versions, hosts: names.clone() });
        }
        let listed = list_names(&Vec::from_iter(names.iter().map(String::as_str)));
        let text =
            format!("No VM migrates to these hosts from those with newer software: {listed}.");
        cluster.plan.import_notes.push(ImportNote {
            code: Some(code::OLDER_SOFTWARE.into()),
            hosts: names,
            ..ImportNote::new(CheckKind::Inventory, NoteResult::Read, &text)
        });
    }
}

/// Applies the devices, and xapi's own decision on a migration, which is among a VM's allowed
/// operations. Sources: `check_operation_error` in `xapi_vm_lifecycle.ml`, and
/// `assert_usbs_available` in `xapi_vm_helpers.ml`.
fn apply_devices(
    cluster: &mut CollectedCluster,
    vms: &[Value],
    envelope: &Envelope<'_>,
) -> Result<(), Problem> {
    let users = |text: &str| -> Result<Interner<String>, Problem> {
        Ok(parse_records(text)?.iter().map(|device| device.text("vm-uuid").to_owned()).collect())
    };
    let with_vgpu = users(envelope.required("vgpus")?)?;
    let with_usb = users(envelope.optional("vusbs").unwrap_or_default())?;
    let pci_section = envelope.optional("pci-vms");
    let with_pci = Interner::from_iter(pci_section.unwrap_or_default().split_whitespace());
    if pci_section.is_some() {
        cluster.stated_fields.push("vms[].restartsToMove vms[].manualShutdown");
    }
    for record in vms {
        let id = record.text("uuid");
        let Some(index) = cluster.vm_index(id) else {
            continue;
        };
        let allows =
            |name| split_list(record.text("allowed-operations")).any(|other| other == name);
        if with_vgpu.contains(id) {
            cluster.add_device(index, Device::gpu(allows("pool_migrate")), "vGPU");
        }
        for (has_device, name) in
            [(with_usb.contains(id), "USB passthrough"), (with_pci.contains(id), "PCI passthrough")]
        {
            if has_device {
                cluster.add_device(index, Device::Fixed, name);
            }
        }
        let has_device = with_vgpu.contains(id) || with_usb.contains(id) || with_pci.contains(id);
        // A VM that is off, or busy with another operation, cannot be paused either.
        if allows("pool_migrate") || !allows("pause") {
            continue;
        }
        cluster.plan.vms[index].limited_by.manual_shutdown = !allows("clean_shutdown");
        if !has_device {
            let is_explained = pci_section.is_some() && is_refused_without_device(record);
            let device = if is_explained { Device::Setting } else { Device::Unexplained };
            cluster.add_device(index, device, "");
        }
    }
    Ok(())
}

/// Whether a setting or missing guest tools explain why a VM cannot migrate. Only the priority
/// `restart` rules out an SR-IOV adapter too (`agility.ml`).
fn is_refused_without_device(record: &Value) -> bool {
    let lacks_tools = !matches!(record.text("PV-drivers-detected"), "" | "true");
    let platform = record.text("platform").to_lowercase();
    let is_set = |key| matches!(map_value(&platform, key), Some("true" | "1"));
    record.text("ha-restart-priority") == "restart"
        && (lacks_tools || is_set("nomigrate") || is_set("nested-virt"))
}

/// Parses lines such as `name-label ( RW): web`. Each record starts with its `uuid`.
fn parse_records(text: &str) -> Result<Vec<Value>, Problem> {
    let mut records: Vec<Map<String, Value>> = Vec::new();
    for (label, value) in text.lines().filter_map(|line| line.split_once(':')) {
        let Some((name, _access)) = label.split_once('(') else {
            continue;
        };
        if name.trim() == "uuid" {
            if records.len() >= limits::ROWS {
                return Err(too_many_rows());
            }
            records.push(Map::new());
        }
        if let Some(record) = records.last_mut().filter(|record| record.len() < limits::COLUMNS) {
            record.insert(name.trim().to_owned(), value.trim().into());
        }
    }
    Ok(records.into_iter().map(Value::Object).collect())
}

/// An entry of a map such as `cpu_count: 32; socket_count: 2`.
fn map_value<'a>(map: &'a str, key: &str) -> Option<&'a str> {
    let mut entries = map.split(';').filter_map(|entry| entry.split_once(':'));
    entries.find(|(name, _)| name.trim() == key).map(|(_, value)| value.trim())
}

fn memory(record: &Value, key: &str) -> Memory {
    Memory::from_bytes_up(record.number(key).unwrap_or(0))
}

fn read_host(record: &Value, control_domains: &[&Value]) -> HostGroup {
    let cpu = record.text("cpu_info");
    // `cpu_count` is the number of logical processors. It also serves as the core count.
    let threads: Option<u32> = map_value(cpu, "cpu_count").and_then(|count| count.parse().ok());
    let mut host = HostGroup::new(
        record.text("name-label"),
        memory(record, "memory-total"),
        threads.unwrap_or(0),
    );
    host.threads = threads;
    host.processor =
        map_value(cpu, "modelname").filter(|name| vendor(name).is_some()).map(str::to_owned);
    host.state = match (record.flag("host-metrics-live"), record.is_true("enabled")) {
        (Some(false), _) => HostState::Offline,
        (_, false) => HostState::Maintenance,
        (_, true) => HostState::InService,
    };
    let resident =
        control_domains.iter().filter(|domain| domain.text("resident-on") == record.text("uuid"));
    let sizes = resident.map(|domain| {
        let size = memory(domain, "memory-actual").max(memory(domain, "memory-static-max"));
        size.plus(memory(domain, "memory-overhead"))
    });
    // The reserve is dom0 plus the host's own overhead. It stays unspecified if no dom0 is listed.
    host.reserve =
        sizes.reduce(Memory::plus).map(|dom0| dom0.plus(memory(record, "memory-overhead")));
    host
}

fn add_vm(cluster: &mut CollectedCluster, record: &Value) {
    // HA plans with the static maximum, whatever a VM has now.
    let size = memory(record, "memory-static-max");
    let mut vm =
        VmGroup::new(record.text("name-label"), size, record.count("VCPUs-max").unwrap_or(1));
    // A paused VM keeps its memory.
    if !matches!(record.text("power-state"), "running" | "paused") {
        vm.power = Power::Stopped;
    }
    // The priority is `restart`, `best-effort`, or empty for an unprotected VM.
    vm.highly_available = !record.text("ha-restart-priority").is_empty();
    if record.text("ha-restart-priority") == "best-effort" {
        vm.priority = Priority::Low;
    }
    vm.preferred_owners = cluster.host_names([record.text("affinity")]);
    cluster.add_vm(record.text("uuid"), record.text("resident-on"), vm);
}

/// Limits each VM to the hosts that can reach its disks. A VM's block device (VBD) refers to a disk
/// image (VDI) in a storage repository (SR), which a physical block device (PBD) attaches to a
/// host.
fn apply_storage(
    cluster: &mut CollectedCluster,
    envelope: &Envelope<'_>,
    pool: &Value,
) -> Result<(), Problem> {
    let section = |name: &str| parse_records(envelope.required(name)?);
    let (vdis, srs, pbds) = (section("vdis")?, section("srs")?, section("pbds")?);
    let vdis: Lookup<&str, &Value> = vdis.iter().map(|vdi| (vdi.text("uuid"), vdi)).collect();
    let srs: Lookup<&str, &Value> = srs.iter().map(|sr| (sr.text("uuid"), sr)).collect();
    let mut hosts_by_sr: Lookup<&str, Vec<String>> = Lookup::default();
    for pbd in pbds.iter().filter(|pbd| pbd.is_true("currently-attached")) {
        hosts_by_sr
            .entry(pbd.text("sr-uuid"))
            .or_default()
            .extend(cluster.host_names([pbd.text("host-uuid")]));
    }
    for vdi in split_list(pool.text("ha-statefiles")).filter_map(|id| vdis.get(id)) {
        check_state_file(cluster, hosts_by_sr.get(vdi.text("sr-uuid")).map_or(&[], Vec::as_slice));
    }
    for (id, sr) in &srs {
        let is_shared = hosts_by_sr.get(id).is_some_and(|hosts| hosts.len() > 1);
        if let Some((size, used)) =
            sr.disk_space("physical-size").zip(sr.number("physical-utilisation"))
            && is_shared
            && sr.text("type") != "iso"
        {
            cluster
                .free_space
                .get_or_insert_default()
                .add_external(size.minus(DiskSpace::from_bytes(used)));
        }
    }
    let mut has_shared = false;
    for vbd in section("vbds")?.iter().filter(|vbd| !vbd.is_true("empty")) {
        let Some(index) = cluster.vm_index(vbd.text("vm-uuid")) else {
            continue;
        };
        let Some(vdi) = vdis.get(vbd.text("vdi-uuid")) else {
            cluster.flag_vm(UNKNOWN_DISKS, index);
            continue;
        };
        // The guest tools CD does not restrict where a VM restarts.
        if vdi.is_true("is-tools-iso") {
            continue;
        }
        let hosts = hosts_by_sr.get(vdi.text("sr-uuid")).map_or(&[][..], Vec::as_slice);
        has_shared |= hosts.len() > 1;
        let sr = srs.get(vdi.text("sr-uuid")).copied().unwrap_or(&Value::Null);
        let name = match sr.text("name-label") {
            "" => vdi.text("sr-uuid"),
            name => name,
        };
        if matches!(sr.text("type"), "iso" | "udev") && vbd.text("type") != "Disk" {
            cluster.require_access(index, AccessKind::Image, name, hosts);
        } else {
            cluster.require_access(index, AccessKind::Datastore, name, hosts);
            let vm = &mut cluster.plan.vms[index];
            vm.disk =
                vm.disk.into_iter().chain(vdi.disk_space("virtual-size")).reduce(DiskSpace::plus);
        }
        // These repositories are on the hosts' own drives.
        if matches!(sr.text("type"), "linstor" | "xosan") {
            cluster.flag_vm(
                Finding::unconfirmed(
                    CheckKind::Storage,
                    "The inventory does not show which hosts store the replicas of these VMs: {}.",
                ),
                index,
            );
        }
    }
    if has_shared && !cluster.has_finding(CheckKind::Storage) {
        cluster.plan.storage.kind = Some(StorageKind::External);
    }
    Ok(())
}

/// Reports the running hosts that are not among those that reach HA's state file. Such a host keeps
/// running only while it reaches all others. Source: xen-api, "High-Availability", survival rule 2.
fn check_state_file(cluster: &mut CollectedCluster, attached: &[String]) {
    const DETACHED: Finding = Finding::blocking(
        CheckKind::Quorum,
        "These hosts do not reach the state file of HA, so they may fence themselves if another host fails: {}. Repair its storage repository.",
    );
    let hosts = cluster.plan.hosts.iter().filter(|host| host.state != HostState::Offline);
    let detached =
        Vec::from_iter(hosts.map(|host| host.name.clone()).filter(|name| !attached.contains(name)));
    for name in detached {
        cluster.flag(DETACHED.about_hosts(), &name);
    }
}
