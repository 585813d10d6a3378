//! Converts the output of `vsphere-govc.sh` to the inventory that [`super::vsphere`] reads.
//!
//! Sources in govmomi: `cli/object/collect.go` and `cli/cluster/rule/info.go`.
//!
//! In the vSphere API, `das` is the name for HA. A missing text field is read as `""`.

use headroom_model::base::problem::Problem;
use headroom_model::base::{Interner, Lookup};
use serde_json::{Map, Value, json};

use super::envelope::Envelope;
use super::fields::Fields;

/// Limits the search through a host's parent folders for its datacenter.
const MAX_FOLDER_DEPTH: usize = 64;

pub(super) fn inventory(envelope: &Envelope<'_>) -> Result<Value, Problem> {
    let objects = |name: &str| {
        Ok::<Vec<Value>, Problem>(envelope.records(name)?.into_iter().map(flatten_update).collect())
    };
    let (folders, datacenters, clusters) =
        (objects("folders")?, objects("datacenters")?, objects("clusters")?);
    let parents = folders
        .iter()
        .chain(&clusters)
        .map(|record| (record.text("id"), reference(record, "parent")));
    let parents: Lookup<&str, &str> = parents.collect();
    let datacenter_names: Lookup<&str, &str> =
        datacenters.iter().map(|record| (record.text("id"), record.text("name"))).collect();
    // Follows a host's cluster and folders up to its datacenter's name, or `""` if there is none.
    let datacenter_of = |host: &Value| {
        let ancestors =
            std::iter::successors(Some(reference(host, "parent")), |id| parents.get(id).copied());
        ancestors
            .take(MAX_FOLDER_DEPTH)
            .find_map(|id| datacenter_names.get(id).copied())
            .unwrap_or_default()
            .to_owned()
    };
    let overrides =
        clusters.iter().flat_map(|cluster| cluster.field("configurationEx").list("dasVmConfig"));
    // A VM's override has the priority in two places. The one in `dasSettings` takes precedence.
    let priorities = overrides.map(|vm_config| {
        let priority = vm_config.field("dasSettings").text("restartPriority");
        (
            reference(vm_config, "key"),
            if priority.is_empty() { vm_config.text("restartPriority") } else { priority },
        )
    });
    let priorities: Lookup<&str, &str> = priorities.collect();
    // Each line has a VM's id and the property that marks a passthrough device, as in `vm-42
    // systemid`. The other properties are `alloweddevice` and `vgpu`. Lines about disks, images and
    // other devices have a value too.
    let mut devices: Lookup<&str, Vec<&str>> = Lookup::default();
    for (vm, kind) in
        envelope.required("passthrough")?.lines().filter_map(|line| line.split_once(' '))
    {
        devices.entry(vm).or_default().push(kind);
    }
    let types = rule_types(envelope.required("rule-types")?);

    let clusters: Vec<Value> =
        clusters.iter().map(|record| convert_cluster(record, &types)).collect();
    let networks =
        if envelope.optional("networks").is_some() { objects("networks")? } else { Vec::new() };
    let networks: Lookup<&str, &Value> =
        networks.iter().map(|record| (record.text("id"), record)).collect();
    let vmotion =
        Vec::from_iter(envelope.optional_records("vmotion")?.into_iter().map(flatten_update));
    let vmotion: Lookup<&str, &Value> =
        vmotion.iter().map(|host| (host.text("id"), host)).collect();
    let tiering =
        Vec::from_iter(envelope.optional_records("tiering")?.into_iter().map(flatten_update));
    let tiering: Lookup<&str, &str> = tiering
        .iter()
        .map(|host| (host.text("id"), host.text("hardware.memoryTieringType")))
        .collect();
    let hosts: Vec<Value> = objects("hosts")?
        .iter()
        .map(|record| {
            let mut host = convert_host(record, &datacenter_of(record), &networks);
            host["tiering"] = json!(tiering.get(record.text("id")));
            if let Some(config) = vmotion.get(record.text("id")) {
                let adapters = vmotion_adapters(config);
                host["vmotionAdapters"] = json!(adapters.len());
                host["vmotionMegabits"] = json!(uplink_speeds(config, &adapters));
            }
            host
        })
        .collect();
    let vms = objects("vms")?.into_iter().map(|record| {
        let priority = priorities.get(record.text("id")).copied().unwrap_or_default();
        convert_vm(&record, priority, devices.get(record.text("id")).map_or(&[], Vec::as_slice))
    });
    let vms: Vec<Value> = vms.collect();
    let datastores: Vec<Value> = objects("datastores")?.iter().map(convert_datastore).collect();
    let lists =
        [("clusters", clusters), ("hosts", hosts), ("vms", vms), ("datastores", datastores)];
    Ok(Value::Object(
        lists.into_iter().map(|(key, list)| (key.to_owned(), Value::Array(list))).collect(),
    ))
}

/// Turns an `ObjectUpdate` into an object with the field `id` and one field for each property.
fn flatten_update(update: Value) -> Value {
    let changes = update.list("changeSet").iter();
    let mut fields: Map<String, Value> = changes
        .map(|change| (change.text("name").to_owned(), change.field("val").clone()))
        .collect();
    fields.insert("id".to_owned(), reference(&update, "obj").into());
    Value::Object(fields)
}

/// The VMkernel adapters that are selected for vMotion.
fn vmotion_adapters(host: &Value) -> Vec<&Value> {
    let mut services = host.list("config.virtualNicManagerInfo.netConfig").iter();
    let Some(vmotion) = services.find(|service| service.text("nicType") == "vmotion") else {
        return Vec::new();
    };
    let selected = Interner::from_iter(vmotion.texts("selectedVnic"));
    let candidates = vmotion.list("candidateVnic").iter();
    candidates.filter(|adapter| selected.contains(adapter.text("key"))).collect()
}

/// The standard or distributed switch of a VMkernel adapter.
fn switch_of<'a>(host: &'a Value, adapter: &Value) -> Option<&'a Value> {
    match adapter.field("spec").field("distributedVirtualPort").text("switchUuid") {
        "" => {
            let key = format!("key-vim.host.PortGroup-{}", adapter.text("portgroup"));
            let mut switches = host.list("config.network.vswitch").iter();
            switches.find(|switch| switch.texts("portgroup").contains(&key.as_str()))
        }
        uuid => {
            let mut switches = host.list("config.network.proxySwitch").iter();
            switches.find(|switch| switch.text("dvsUuid") == uuid)
        }
    }
}

/// The speeds in Mbit/s of the uplinks of the switches that have these adapters.
fn uplink_speeds(host: &Value, adapters: &[&Value]) -> Vec<u64> {
    let switches = adapters.iter().filter_map(|adapter| switch_of(host, adapter));
    let keys: Interner<&str> = switches.flat_map(|switch| switch.texts("pnic")).collect();
    let uplinks =
        host.list("config.network.pnic").iter().filter(|nic| keys.contains(nic.text("key")));
    uplinks.filter_map(|nic| nic.field("linkSpeed").number("speedMb")).collect()
}

/// The id in a managed object reference.
fn reference<'a>(record: &'a Value, key: &str) -> &'a str {
    record.field(key).text("value")
}

fn references<'a>(record: &'a Value, key: &str) -> Vec<&'a str> {
    record.list(key).iter().map(|item| item.text("value")).collect()
}

/// The type of each rule, by the id of its cluster and its name.
///
/// An empty type means unknown.
fn rule_types(text: &str) -> Lookup<(&str, &str), &str> {
    let mut types = Lookup::default();
    let (mut cluster, mut rule) = ("", "");
    for line in text.lines() {
        if let Some(reference) = line.strip_prefix("Cluster: ") {
            cluster = reference.rsplit(':').next().unwrap_or_default();
        } else if let Some(name) = line.strip_prefix("Rule: ") {
            rule = name.trim();
        } else if let Some(kind) = line.strip_prefix("  Type: ") {
            // The type is unknown if rules of different types have the same name.
            let existing = types.entry((cluster, rule)).or_insert(kind);
            if *existing != kind {
                *existing = "";
            }
        }
    }
    types
}

fn convert_cluster(record: &Value, types: &Lookup<(&str, &str), &str>) -> Value {
    let config = record.field("configurationEx");
    let ha_config = config.field("dasConfig");
    let groups: Lookup<&str, &Value> =
        config.list("group").iter().map(|group| (group.text("name"), group)).collect();
    let rules = config.list("rule").iter().map(|rule| {
        // A VM-to-VM rule lists its VMs itself. A VM-to-host rule names a VM group and either an
        // affine or an anti-affine host group.
        let has_no_affine_hosts = rule.text("affineHostGroupName").is_empty();
        let hosts = groups.get(rule.text(if has_no_affine_hosts {
            "antiAffineHostGroupName"
        } else {
            "affineHostGroupName"
        }));
        let vms = groups.get(rule.text("vmGroupName")).copied();
        let kind = match types.get(&(record.text("id"), rule.text("name"))).copied() {
            Some("ClusterAffinityRuleSpec") => "Affinity",
            Some("ClusterAntiAffinityRuleSpec") => "AntiAffinity",
            _ if !rule.text("dependsOnVmGroup").is_empty() => "Dependency",
            // An empty type means unknown.
            _ if hosts.is_none() || vms.is_none() => "",
            _ => match (rule.is_true("mandatory"), has_no_affine_hosts) {
                (true, false) => "MustRunOn",
                (true, true) => "MustNotRunOn",
                (false, false) => "ShouldRunOn",
                (false, true) => "ShouldNotRunOn",
            },
        };
        json!({
            "name": rule.text("name"),
            "enabled": rule.is_true("enabled"),
            "type": kind,
            // From the VM group if there is one, and otherwise from the rule itself.
            "vms": references(vms.unwrap_or(rule), "vm"),
            "hosts": hosts.map(|group| references(group, "host")),
        })
    });
    json!({
        "id": record.text("id"),
        "name": record.text("name"),
        "haEnabled": ha_config.is_true("enabled"),
        "drsEnabled": config.field("drsConfig").flag("enabled"),
        "drsLevel": config.field("drsConfig").text("defaultVmBehavior"),
        "admissionControl": ha_config.is_true("admissionControlEnabled"),
        "failoverHosts": references(ha_config.field("admissionControlPolicy"), "failoverHosts"),
        "hostMonitoring": ha_config.text("hostMonitoring"),
        "priority": ha_config.field("defaultVmSettings").text("restartPriority"),
        "options": ha_config.list("option"),
        "vsanEsa": config.field("vsanConfigInfo").is_true("vsanEsaEnabled"),
        "effectiveMemoryMB": record.field("summary").number("effectiveMemory"),
        "rules": rules.collect::<Vec<_>>(),
    })
}

fn convert_host(record: &Value, datacenter: &str, networks: &Lookup<&str, &Value>) -> Value {
    let named: Vec<_> =
        references(record, "network").iter().filter_map(|id| networks.get(id)).collect();
    let hardware = record.field("summary.hardware");
    let state = match (record.text("runtime.connectionState"), record.text("runtime.powerState")) {
        ("connected", "poweredOn") if record.is_true("runtime.inMaintenanceMode") => "maintenance",
        ("connected", "poweredOn") => "connected",
        _ => "offline",
    };
    json!({
        "id": record.text("id"),
        "name": record.text("name"),
        "cluster": reference(record, "parent"),
        "datacenter": datacenter,
        "version": record.field("summary.config.product").text("version"),
        "state": state,
        "usedMhz": record.number("summary.quickStats.overallCpuUsage"),
        "networks": references(record, "network"),
        "networkNames": named,
        "haState": record.field("runtime.dasHostState").text("state"),
        "vsanMembers": record.field("runtime.vsanRuntimeInfo").list("membershipList").len(),
        "vsanDiskIssues": record.field("runtime.vsanRuntimeInfo").list("diskIssues").len(),
        "memory": hardware.number("memorySize"),
        "cores": hardware.number("numCpuCores"),
        "threads": hardware.number("numCpuThreads"),
        "mhz": hardware.number("cpuMhz"),
        "processor": hardware.text("cpuModel"),
        "maxEvc": record.text("summary.maxEVCModeKey"),
        "evc": record.text("summary.currentEVCModeKey"),
    })
}

fn convert_vm(record: &Value, priority: &str, devices: &[&str]) -> Value {
    let storage = record.field("summary.storage");
    let used = storage.number("committed").unwrap_or(0);
    // A device with a system id belongs to one host. Other devices may exist on several.
    let has_fixed_device = devices.contains(&"systemid");
    let capacities = device_values(devices, "capacityinkb").filter_map(|kib| kib.parse().ok());
    let images: Vec<&str> = device_values(devices, "image")
        .filter(|id| device_values(devices, "disk").all(|other| other != *id))
        .collect();
    let count = |key, id: &str| device_values(devices, key).filter(|other| *other == id).count();
    let idle = images.iter().filter(|id| count("idle", id) == count("image", id));
    let host_devices = ["blocking", "migratable"].into_iter().flat_map(|key| {
        device_values(devices, key)
            .map(move |name| json!({"name": name, "live": key == "migratable"}))
    });
    json!({
        "id": record.text("id"),
        "name": record.text("name"),
        "host": reference(record, "runtime.host"),
        "power": record.text("runtime.powerState"),
        "template": record.is_true("summary.config.template"),
        "memoryMB": record.number("summary.config.memorySizeMB"),
        "vcpus": record.number("summary.config.numCpu"),
        "priority": priority,
        "protected": record.field("runtime.dasVmProtection").flag("dasProtected"),
        "ftRole": record.field("summary.config.ftInfo").number("role"),
        "memoryReservationMB": record.number("summary.config.memoryReservation"),
        "cpuReservationMhz": record.number("summary.config.cpuReservation"),
        "consumedMB": record.number("summary.quickStats.hostMemoryUsage"),
        "balloonedMB": record.number("summary.quickStats.balloonedMemory"),
        "swappedMB": record.number("summary.quickStats.swappedMemory"),
        "disk": used.saturating_add(storage.number("uncommitted").unwrap_or(0)),
        "diskUsed": used,
        "networks": references(record, "network"),
        "datastores": references(record, "datastore"),
        "fixedDevice": has_fixed_device,
        "pooledDevice": devices.contains(&"alloweddevice") || devices.contains(&"vgpu"),
        "onlyVgpu": !devices.contains(&"alloweddevice"),
        "hostDevices": host_devices.collect::<Vec<_>>(),
        "capacityKiB": capacities.fold(0, u64::saturating_add),
        "imageDatastores": images,
        "idleDatastores": Vec::from_iter(idle),
        "path": record.text("summary.config.vmPathName"),
    })
}

fn convert_datastore(record: &Value) -> Value {
    let mounts = record.list("host").iter().filter(|mount| {
        let info = mount.field("mountInfo");
        info.flag("mounted") != Some(false) && info.flag("accessible") != Some(false)
    });
    let hosts: Vec<&str> = mounts.map(|mount| reference(mount, "key")).collect();
    json!({
        "id": record.text("id"),
        "name": record.text("name"),
        "type": record.text("summary.type"),
        "free": record.number("summary.freeSpace"),
        "hosts": hosts,
    })
}

/// The values of one key in lines such as `disk datastore-12`.
fn device_values<'a>(devices: &[&'a str], key: &str) -> impl Iterator<Item = &'a str> {
    devices.iter().filter_map(move |line| line.strip_prefix(key)).map(str::trim)
}
