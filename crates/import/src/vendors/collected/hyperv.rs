//! Reads the output of `hyper-v.ps1`.
//!
//! Source: Microsoft's references of the FailoverClusters and Hyper-V modules.
//!
//! Each machine appears twice, matched by short name. `nodes` has its cluster membership, and
//! `hosts` its hardware. A clustered VM belongs to a cluster *group*, which has its priority and
//! preferred owners. The group's *resources* have the possible owners.
//!
//! Hosts are read first, then VMs with their groups, and last the rules, which refer to groups.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{
    AccessKind, CheckKind, FailureUnit, HostGroup, HostState, ImportNote, NoteResult,
    PlacementRule, PlatformId, Power, Priority, QuorumRule, RuleKind, StorageKind, VmGroup,
    VmMemory, Witness,
};
use headroom_model::settings::processors::processors;
use headroom_model::units::{DiskSpace, Megahertz, Memory};
use serde_json::Value;

use super::CollectedCluster;
use super::cluster::{Finding, UNKNOWN_DISKS, UNREAD_RULE, VM_IS_DOWN};
use super::envelope::Envelope;
use super::fields::Fields;
use super::networks::Networks;
use super::{hyperv_devices, hyperv_settings, hyperv_volumes};
use crate::devices::Device;
use crate::inventory::short_name;

/// The first build number of each version of Windows Server.
///
/// The newest comes first, because the first match wins.
const BUILDS: [(u64, PlatformId); 7] = [
    (26_100, PlatformId::HyperV2025),
    (20_348, PlatformId::HyperV2022),
    (17_763, PlatformId::HyperV2019),
    (14_393, PlatformId::HyperV2016),
    (9_600, PlatformId::HyperV2012R2),
    (9_200, PlatformId::HyperV2012),
    (7_600, PlatformId::HyperV2008R2),
];

pub(super) fn read(envelope: &Envelope<'_>) -> Result<CollectedCluster, Problem> {
    let inventory = envelope.object("inventory")?;
    let name = Some(inventory.field("quorum").text("cluster")).filter(|name| !name.is_empty());
    let platform = detect_platform(&inventory);
    let mut cluster = CollectedCluster::new(
        name.unwrap_or("Failover cluster"),
        platform.unwrap_or(PlatformId::HyperV2022),
    );
    cluster.is_version_known = platform.is_some();
    let settings = inventory.field("cluster");
    cluster.plan.policy.ha_enabled = Some(true);

    if settings.is_true("autoBalancer") {
        cluster.plan.policy.auto_balance = Some(true);
    }
    let mut networks = Networks::default();
    for node in inventory.list("nodes") {
        let id = short_name(node.text("name"));
        let record =
            inventory.list("hosts").iter().find(|host| short_name(host.text("name")) == id);
        let record = record.unwrap_or(&Value::Null);
        cluster.add_host(&id, read_host(node, record))?;
        networks.add_host(&cluster, &id, record);
    }
    match settings.flag("s2d") {
        Some(true) => hyperv_volumes::read(&mut cluster, inventory.list("volumes")),
        Some(false) if platform == Some(PlatformId::AzureLocal) => {
            cluster.plan.storage.kind = Some(StorageKind::External)
        }
        _ => {}
    }
    hyperv_settings::read(&mut cluster, &inventory);
    hyperv_devices::read_hosts(&mut cluster, &inventory);
    for free in inventory.list("sharedVolumes").iter().filter_map(|volume| volume.number("free")) {
        cluster.free_space.get_or_insert_default().add_external(DiskSpace::from_bytes(free));
    }
    hyperv_volumes::read_faults(&mut cluster, inventory.list("sharedVolumes"));
    set_reserves(&mut cluster, &inventory);
    set_quorum(&mut cluster, &inventory);
    let groups = Groups::new(&inventory);
    // Otherwise the cluster's setting says all, and the plan needs no newer file version.
    let has_mixed_modes =
        cluster.hides_processor == Some(false) && processors(&cluster.plan).len() > 1;
    // VM indices, by group name and by anti-affinity class.
    let mut members: Lookup<&str, Vec<usize>> = Lookup::default();
    let mut anti_affinity_classes: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for record in inventory.list("vms") {
        let id = record.text("id").to_ascii_lowercase();
        let Some(index) = cluster.add_vm(&id, &short_name(record.text("host")), read_vm(record))
        else {
            continue;
        };
        cluster.plan.vms[index].limited_by.processor_compatibility =
            has_mixed_modes && record.is_true("compatible");
        set_cpu_reservation(&mut cluster, index, record);
        let group = groups.find(&id, record.text("name")).filter(|_| record.is_true("clustered"));
        let resources = group.map_or(&[][..], |group| groups.resources(group));
        if let Some(group) = group {
            apply_group(&mut cluster, index, group, resources);
            members.entry(group.text("name")).or_default().push(index);
            for class in group.texts("antiAffinity") {
                anti_affinity_classes.entry(class).or_default().push(index);
            }
        } else {
            const NO_GROUP: &str = "No cluster group was found for these VMs, so their owners and rules are unknown: {}.";
            cluster.flag_vm(Finding::blocking(CheckKind::Rules, NO_GROUP), index);
        }
        networks.apply(&mut cluster, index, record);
        hyperv_devices::apply(&mut cluster, index, record, inventory.list("hosts"));
        apply_storage(&mut cluster, index, record, resources);
    }
    for (name, vms) in anti_affinity_classes {
        let hard = settings.flag("enforcedAntiAffinity");
        cluster.add_rule(
            PlacementRule { name: name.to_owned(), hard, ..PlacementRule::default() },
            vms,
        );
    }
    for rule in inventory.list("rules").iter().filter(|rule| rule.flag("enabled") != Some(false)) {
        add_rule(&mut cluster, rule, &members);
    }
    // `Get-VM` cannot list the VMs of a node that is down.
    for (id, group) in &groups.by_vm {
        if cluster.vm_index(id).is_none() {
            const UNLISTED: &str =
                "The VMs of these cluster groups could not be read and are left out: {}.";
            cluster.flag(Finding::blocking(CheckKind::Inventory, UNLISTED), group);
        }
    }
    set_cpu_load(&mut cluster, &inventory);
    Ok(cluster)
}

/// Records the sum of the hosts' CPU usage as a current load, not a peak.
fn set_cpu_load(cluster: &mut CollectedCluster, inventory: &Value) {
    let loads = inventory.list("hosts").iter().filter_map(|record| {
        let host = &cluster.plan.hosts[cluster.host_index(&short_name(record.text("name")))?];
        Some(host.clock.times(host.cores.into()).times(record.number("cpuPercent")?).mhz() / 100)
    });
    let load = loads.fold(0, u64::saturating_add);
    if load > 0 {
        cluster.plan.set_cpu_load(Megahertz::new(load), false);
    }
}

/// Hyper-V starts a VM only if all reserves fit the logical processors (Microsoft, "CPU Reserve"). A plan
/// counts the clock of the cores instead, so a reserve gets the largest share that a processor has on any host.
fn set_cpu_reservation(cluster: &mut CollectedCluster, index: usize, record: &Value) {
    let Some(percent) = record.number("cpuReserve") else { return };
    let vcpus = u64::from(cluster.plan.vms[index].vcpus);
    let reserved = cluster.plan.hosts.iter().filter_map(|host| {
        let total = host.clock.times(host.cores.into()).times(vcpus).times(percent.min(100));
        total.mhz().checked_div(100 * u64::from(host.threads?))
    });
    cluster.plan.vms[index].cpu_reservation = Megahertz::new(reserved.max().unwrap_or(0));
    if index == 0 {
        cluster.stated_fields.push("vms[].cpuReservationMhz");
    }
}

/// Azure Local if any host runs it, and otherwise the version of the oldest node.
fn detect_platform(inventory: &Value) -> Option<PlatformId> {
    let mut systems = inventory.list("hosts").iter().map(|host| host.text("system"));
    if systems.any(|system| system.contains("Azure") && !system.contains("Azure Edition")) {
        return Some(PlatformId::AzureLocal);
    }
    let build = inventory.list("nodes").iter().filter_map(|node| node.number("build")).min()?;
    BUILDS.iter().find(|(first_build, _)| build >= *first_build).map(|(_, platform)| *platform)
}

fn read_host(node: &Value, record: &Value) -> HostGroup {
    let memory = Memory::from_kib(record.number("memory").unwrap_or(0) / 1024);
    let cores = record.count("cores").filter(|&cores| cores > 0).or(record.count("threads"));
    let mut host = HostGroup::new(node.text("name"), memory, cores.unwrap_or(0));
    host.threads = record.count("threads");
    host.processor = Some(record.text("processor").to_owned()).filter(|name| !name.is_empty());
    host.clock = record.number("mhz").filter(|&mhz| mhz > 0).map_or(host.clock, Megahertz::new);
    host.state = match node.text("state") {
        "Up" => HostState::InService,
        "Paused" => HostState::Maintenance,
        _ => HostState::Offline,
    };
    let domains = node.texts("faultDomains");
    let domain_at = |level: &str| {
        let mut names = domains.iter().filter_map(|domain| domain.strip_prefix(level));
        names.find(|name| !name.is_empty()).map(str::to_owned)
    };
    // Use the smallest fault domain.
    host.fault_domain = domain_at("Chassis:").or(domain_at("Rack:")).or(domain_at("Site:"));
    host.site = domain_at("Site:");
    host
}

/// A host's reserve is the memory that is neither available nor assigned to a VM. Free memory gives only
/// a lower bound, because Hyper-V withholds some of it.
fn set_reserves(cluster: &mut CollectedCluster, inventory: &Value) {
    let mut assigned: Lookup<String, Memory> = Lookup::default();
    for vm in inventory.list("vms") {
        let sum = assigned.entry(short_name(vm.text("host"))).or_default();
        *sum = sum.plus(Memory::from_bytes_up(vm.number("assigned").unwrap_or(0)));
    }
    for record in inventory.list("hosts") {
        let id = short_name(record.text("name"));
        let Some(index) = cluster.host_index(&id) else {
            continue;
        };
        let host = &mut cluster.plan.hosts[index];
        let unassigned = host.memory.minus(assigned.get(&id).copied().unwrap_or_default());
        let available = record.count("availableMiB").map(|mib| Memory::from_mib(mib.into()));
        // A counter that does not work reads zero.
        if let Some(available) =
            available.filter(|memory| *memory > Memory::ZERO && *memory < unassigned)
        {
            host.reserve = Some(unassigned.minus(available));
        } else if let Some(free) = record.number("freeKiB") {
            cluster.raise_reserve(index, unassigned.minus(Memory::from_kib(free)));
        }
    }
}

fn set_quorum(cluster: &mut CollectedCluster, inventory: &Value) {
    let quorum = inventory.field("quorum");
    let policy = &mut cluster.plan.policy;
    policy.witness = Some(match quorum.text("witness") {
        "" => Witness::None,
        "Cloud Witness" => Witness::Cloud,
        kind if kind.starts_with("File Share") => Witness::FileShare,
        _ => Witness::Disk,
    });
    // A witness that is not online provides no vote.
    let is_witness_down = !matches!(quorum.text("state"), "" | "Online");
    if is_witness_down {
        policy.witness = Some(Witness::None);
    }
    if quorum.text("type") == "DiskOnly" {
        policy.quorum = Some(QuorumRule::DiskOnly);
    } else if inventory.field("cluster").flag("dynamicQuorum") == Some(false) {
        policy.quorum = Some(QuorumRule::Majority);
    }
    if is_witness_down {
        const WITNESS_IS_DOWN: &str = "The cluster's witness is not online, so it has no vote.";
        cluster.plan.import_notes.push(ImportNote {
            code: Some(code::WITNESS_IS_DOWN.into()),
            ..ImportNote::new(CheckKind::Quorum, NoteResult::Read, WITNESS_IS_DOWN)
        });
        cluster.warnings.push(Problem::warning(
            code::WITNESS_IS_DOWN,
            Place::Text,
            WITNESS_IS_DOWN.to_owned(),
            "Repair the witness, then collect the inventory again.",
        ));
    }
    for node in inventory.list("nodes").iter().filter(|node| node.number("weight") == Some(0)) {
        const NO_VOTE: &str =
            "These nodes have no vote, but are counted with one: {}. Check quorum by hand.";
        cluster
            .flag(Finding::blocking(CheckKind::Quorum, NO_VOTE).about_hosts(), node.text("name"));
    }
}

fn read_vm(record: &Value) -> VmGroup {
    let memory = |key| record.number(key).filter(|&bytes| bytes > 0).map(Memory::from_bytes_up);
    let size = memory("startup").max(memory("assigned")).unwrap_or_default();
    let mut vm = VmGroup::new(record.text("name"), size, record.count("vcpus").unwrap_or(1));
    if let (true, Some(startup), Some(minimum), Some(maximum)) =
        (record.is_true("dynamic"), memory("startup"), memory("minimum"), memory("maximum"))
    {
        vm.memory = VmMemory::Dynamic { startup, minimum, maximum, assigned: memory("assigned") };
    }

    vm.highly_available = record.is_true("clustered");
    vm.disk = record.disk_space("disk");
    vm.disk_used = record.disk_space("diskUsed").min(vm.disk);
    if ["Off", "Saved", "FastSaved", "Hibernated"]
        .iter()
        .any(|state| record.text("state").starts_with(state))
    {
        vm.power = Power::Stopped;
    }
    vm
}

/// The cluster groups and their resources.
struct Groups<'a> {
    by_name: Lookup<&'a str, &'a Value>,
    /// The name of each VM's group, by the VM's id.
    by_vm: BTreeMap<String, &'a str>,
    resources: Lookup<&'a str, Vec<&'a Value>>,
}

impl<'a> Groups<'a> {
    fn new(inventory: &'a Value) -> Groups<'a> {
        let by_name = inventory.list("groups").iter().map(|group| (group.text("name"), group));
        let mut groups = Groups {
            by_name: by_name.collect(),
            by_vm: BTreeMap::new(),
            resources: Lookup::default(),
        };
        for resource in inventory.list("resources") {
            groups.resources.entry(resource.text("group")).or_default().push(resource);
            if !resource.text("vmId").is_empty() {
                groups
                    .by_vm
                    .insert(resource.text("vmId").to_ascii_lowercase(), resource.text("group"));
            }
        }
        groups
    }

    /// Finds a VM's group by its id, or else by the names that Windows and SCVMM give to groups.
    fn find(&self, id: &str, name: &str) -> Option<&'a Value> {
        let group_named = |name: &str| self.by_name.get(name).copied();
        match self.by_vm.get(id) {
            Some(group) => group_named(group),
            None => group_named(name)
                .or_else(|| group_named(&format!("SCVMM {name} Resources")))
                .or_else(|| group_named(&format!("SCVMM {name}"))),
        }
    }

    fn resources(&self, group: &Value) -> &[&'a Value] {
        self.resources.get(group.text("name")).map_or(&[], Vec::as_slice)
    }
}

fn apply_group(cluster: &mut CollectedCluster, index: usize, group: &Value, resources: &[&Value]) {
    let hosts = |cluster: &CollectedCluster, names: Vec<&str>| {
        cluster.host_names(names.into_iter().map(short_name))
    };
    let preferred = hosts(cluster, group.texts("preferredOwners"));
    let vm = &mut cluster.plan.vms[index];
    vm.preferred_owners = preferred;
    // Windows uses 1000 for low, 2000 for medium and 3000 for high.
    vm.priority = match group.number("priority") {
        Some(0) => Priority::NoAutoStart,
        Some(1..2000) => Priority::Low,
        Some(3000..) => Priority::High,
        _ => Priority::Medium,
    };
    if group.text("state") == "Failed" {
        let name = vm.name.clone();
        cluster.flag(VM_IS_DOWN, &name);
    }
    // A group can run only where all of its resources can.
    for owners in resources.iter().map(|resource| resource.texts("possibleOwners")) {
        if !owners.is_empty() {
            let owners = hosts(cluster, owners);
            cluster.restrict(index, &owners);
        }
    }
}

/// Restricts or flags a VM whose disks or images may be unavailable on other nodes.
fn apply_storage(
    cluster: &mut CollectedCluster,
    index: usize,
    record: &Value,
    resources: &[&Value],
) {
    const LOCAL_PARENT: Finding = Finding::blocking(
        CheckKind::Storage,
        "These VMs have a parent disk on local storage, and start only on nodes with that file: {}.",
    );
    let drives_of = |key: &str| -> BTreeSet<String> {
        record.texts(key).into_iter().filter_map(|path| local_drive(cluster, path)).collect()
    };
    let [drives, parent_drives, image_drives] = ["paths", "parents", "images"].map(drives_of);
    let disks =
        resources.iter().filter(|resource| resource.text("type") == "Physical Disk").count();
    // A drive letter can fail over only if it is a cluster disk in the VM's group.
    if disks == 0 || drives.contains("C:") {
        for drive in drives.iter().filter(|drive| disks == 0 || *drive == "C:") {
            cluster.require_access(index, AccessKind::Datastore, drive, &[]);
        }
    }
    if record.texts("paths").is_empty()
        || disks > 0 && !drives.contains("C:") && drives.len() > disks
    {
        cluster.flag_vm(UNKNOWN_DISKS, index);
    }
    if !parent_drives.is_subset(&drives) {
        cluster.flag_vm(LOCAL_PARENT, index);
    }
    for drive in image_drives {
        cluster.add_device(index, Device::ImageAtPath, &drive);
    }
}

/// The drive, volume or node that has a file, such as `D:`. `None` on a Cluster Shared Volume, or on
/// a share outside the nodes. A pass-through disk has a description instead of a path.
fn local_drive(cluster: &CollectedCluster, path: &str) -> Option<String> {
    let first_part = |path: &str| path.split('\\').next().unwrap_or(path).to_uppercase();
    if path.to_ascii_lowercase().contains(r":\clusterstorage\") {
        return None;
    }
    match path.strip_prefix(r"\\") {
        Some(volume) if volume.starts_with(r"?\") => Some(first_part(&volume[2..])),
        Some(share) => {
            let server = cluster.host_name(&short_name(&first_part(share)))?;
            Some(format!(r"\\{server}"))
        }
        None if path.contains('\\') => Some(first_part(path)),
        None => Some(path.to_owned()),
    }
}

fn add_rule(cluster: &mut CollectedCluster, rule: &Value, members: &Lookup<&str, Vec<usize>>) {
    let name = rule.text("name");
    // The numbers are the values of CLUS_AFFINITY_RULE_TYPE in clusapi.h.
    let (kind, by) = match rule.text("type") {
        "SameFaultDomain" | "1" => (RuleKind::Affinity, FailureUnit::Site),
        "SameNode" | "2" => (RuleKind::Affinity, FailureUnit::Host),
        "DifferentFaultDomain" | "3" => (RuleKind::AntiAffinity, FailureUnit::Site),
        "DifferentNode" | "4" => (RuleKind::AntiAffinity, FailureUnit::Host),
        _ => return cluster.flag(UNREAD_RULE, name),
    };
    if by == FailureUnit::Site && cluster.plan.hosts.iter().any(|host| host.site.is_none()) {
        return cluster.flag(UNREAD_RULE, name);
    }
    // `soft` applies only to anti-affinity.
    let hard = Some(kind == RuleKind::Affinity || !rule.is_true("soft"));
    let vms =
        rule.texts("groups").into_iter().filter_map(|group| members.get(group)).flatten().copied();
    cluster.add_rule(PlacementRule { name: name.to_owned(), kind, hard, by }, vms);
}
