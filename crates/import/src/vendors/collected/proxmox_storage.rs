//! Finds the Proxmox VE nodes that can reach each guest's disks and devices.
//!
//! A *guest* is a VM or a container. If the collector's output (the *envelope*) has a `devices`
//! section, each guest's disks are read from it. Otherwise access is estimated from the storage
//! list. Calls to `require_access` narrow a guest's nodes, and an empty list leaves only its
//! current node.
//!
//! Sources: qm.conf(5), pct.conf(5), and `extract_storage_stats` in pve-manager's `PVE/API2Tools.pm`.

use std::collections::BTreeMap;

use headroom_model::base::problem::Problem;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{AccessKind, CheckKind, HostState, NoteResult, StorageKind};
use headroom_model::settings::host::host_reserve;
use headroom_model::settings::storage_memory::zfs_cache;
use headroom_model::units::{DiskSpace, Memory};
use headroom_model::update::Guess;
use serde_json::Value;

use super::CollectedCluster;
use super::cluster::{Finding, UNKNOWN_DISKS};
use super::envelope::Envelope;
use super::fields::{Fields, of_type};
use super::proxmox_ceph;
use super::proxmox_needs::add_device_file;
use crate::devices::Device;
use crate::facts::FreeSpace;

#[derive(Default)]
struct Storage<'a> {
    /// The nodes on which it is enabled and active.
    nodes: Vec<String>,
    is_shared: bool,
    /// The storage type, such as `nfs`, `zfspool` or `rbd` (Ceph).
    plugin: &'a str,
    /// The content types, such as `images,rootdir`. Empty if unknown, which allows any guest.
    content: &'a str,
    free: Option<DiskSpace>,
}

impl Storage<'_> {
    fn supports_guest(&self, is_container: bool) -> bool {
        self.content.is_empty()
            || self.content.contains(if is_container { "rootdir" } else { "images" })
    }
}

fn read_storages<'a>(
    cluster: &CollectedCluster,
    resources: &'a [Value],
) -> BTreeMap<&'a str, Storage<'a>> {
    let mut storages: BTreeMap<&str, Storage<'_>> = BTreeMap::new();
    for row in of_type(resources, "storage") {
        let storage = storages.entry(row.text("storage")).or_default();
        storage.is_shared = row.is_true("shared");
        storage.plugin = row.text("plugintype");
        storage.content = row.text("content");
        if row.text("status") != "unknown" {
            if let Some((total, used)) = row.disk_space("maxdisk").zip(row.number("disk")) {
                storage.free = Some(total.minus(DiskSpace::from_bytes(used)));
            }
            storage.nodes.extend(cluster.host_names([row.text("node")]));
        }
    }
    storages
}

/// Restricts each guest to the nodes that can reach its disks and devices, and sets the plan's
/// storage type.
pub(super) fn read(
    cluster: &mut CollectedCluster,
    envelope: &Envelope<'_>,
    resources: &[Value],
) -> Result<(), Problem> {
    let Some(devices) = envelope.optional("devices") else {
        infer(cluster, resources);
        return Ok(());
    };
    let storages = read_storages(cluster, resources);
    cluster.free_space = free_space(&storages);
    // The (key, value) configuration lines of each guest, by VM index.
    let mut configs: Lookup<usize, Vec<(&str, &str)>> = Lookup::default();
    for line in devices.lines() {
        // For example, `vm:100 scsi0: san:100/vm-100-disk-0.qcow2,size=32G`.
        let (id, device) = line.split_once(' ').unwrap_or((line, ""));
        if let Some(index) = cluster.vm_index(id) {
            configs.entry(index).or_default().extend(device.split_once(':'));
        }
    }
    let replicas = read_replicas(cluster, envelope)?;
    let live_mappings = live_mappings(envelope)?;
    let mut shared_plugins = Interner::default();
    for index in 0..cluster.plan.vms.len() {
        match configs.get(&index) {
            Some(config) => {
                let replicas = replicas.get(&index).map_or(&[][..], Vec::as_slice);
                shared_plugins.extend(apply_config(
                    cluster,
                    index,
                    config,
                    &storages,
                    replicas,
                    &live_mappings,
                ));
            }
            None => cluster.flag_vm(UNKNOWN_DISKS, index),
        }
    }
    // Only nodes with a ZFS pool that some guest uses get a reserve for the ZFS cache.
    let volumes = configs
        .values()
        .flatten()
        .filter(|(_, value)| !value.contains("media=cdrom"))
        .filter_map(|(_, value)| value.trim().split_once(':'));
    let used: Interner<&str> = volumes.map(|(name, _)| name).collect();
    let pools = used
        .iter()
        .filter_map(|name| storages.get(name))
        .filter(|storage| storage.plugin == "zfspool");
    let zfs_nodes = pools.flat_map(|pool| &pool.nodes).collect();
    // This must follow `apply_config`, whose storage findings rule out external storage.
    if envelope.optional("ceph-pools").is_some()
        && (shared_plugins.contains("rbd") || shared_plugins.contains("cephfs"))
    {
        proxmox_ceph::read(cluster, envelope)?;
    } else if shared_plugins.contains("drbd") || shared_plugins.contains("glusterfs") {
        cluster.note(
            CheckKind::Storage,
            NoteResult::NotExported,
            "The inventory does not show which nodes store the DRBD or GlusterFS replicas.",
        );
    } else if !shared_plugins.is_empty()
        && replicas.is_empty()
        && !cluster.has_finding(CheckKind::Storage)
    {
        cluster.plan.storage.kind = Some(StorageKind::External);
    }
    reserve_zfs_cache(cluster, &zfs_nodes, envelope.optional("zfs-cache").unwrap_or_default());
    read_clipboards(cluster, &envelope.optional_records("clipboards")?);
    Ok(())
}

/// The nodes with a replica of each guest. A job that has never run to its end has made none. Source:
/// `extract_job_status` in pve-manager's `PVE/API2/Replication.pm`.
fn read_replicas(
    cluster: &mut CollectedCluster,
    envelope: &Envelope<'_>,
) -> Result<Lookup<usize, Vec<String>>, Problem> {
    const FAILING: Finding = Finding::unconfirmed(
        CheckKind::Storage,
        "The replication of these guests fails, so HA would start them with old data: {}. Repair their jobs.",
    );
    let states = envelope.optional_records("replication-states")?;
    let states = Lookup::from_iter(states.iter().map(|state| (state.text("id"), state)));
    let mut replicas: Lookup<usize, Vec<String>> = Lookup::default();
    for job in envelope.records("replication")? {
        // A job ID such as `100-0` has the guest's number, but not whether it is a container.
        let guest = job.text("id").split('-').next().unwrap_or_default();
        let index =
            ["vm", "ct"].iter().find_map(|kind| cluster.vm_index(&format!("{kind}:{guest}")));
        let state = states.get(job.text("id"));
        let has_replica = state.is_none_or(|state| state.number("last_sync") > Some(0));
        let is_active = !job.is_true("disable") && job.field("remove_job").is_null();
        if let Some(index) = index.filter(|_| is_active && has_replica) {
            replicas.entry(index).or_default().extend(cluster.host_names([job.text("target")]));
            if state.is_some_and(|state| state.number("fail_count") > Some(0)) {
                cluster.flag_vm(FAILING, index);
            }
        }
    }
    Ok(replicas)
}

/// A VM with a VNC clipboard migrates live only from machine version 10.1, but needs no particular
/// node. Source: `prepare` in qemu-server's `QemuMigrate.pm`.
fn read_clipboards(cluster: &mut CollectedCluster, records: &[Value]) {
    // For example, `pc-q35-9.2+pve1`.
    let version = |machine: &str| {
        let (major, rest) = machine.rsplit('-').next()?.split_once('.')?;
        Some((major.parse::<u32>().ok()?, rest.split(['+', '.']).next()?.parse::<u32>().ok()?))
    };
    for record in records {
        if let Some(index) = cluster.vm_index(record.text("id"))
            && version(record.field("status").text("running-machine")) < Some((10, 1))
        {
            cluster.add_device(index, Device::Setting, "");
        }
    }
}

/// The names of the PCI mappings whose devices can migrate live.
fn live_mappings(envelope: &Envelope<'_>) -> Result<Interner<String>, Problem> {
    let mappings = envelope.optional_records("pci-mappings")?;
    let capable = mappings.iter().filter(|mapping| mapping.is_true("live-migration-capable"));
    Ok(capable.map(|mapping| mapping.text("id").to_owned()).collect())
}

/// Adds the limit of the ZFS cache to the reserve. `statistics` has that of the collecting node, whose
/// share of memory counts for all. Without them, it is the default.
fn reserve_zfs_cache(cluster: &mut CollectedCluster, nodes: &Interner<&String>, statistics: &str) {
    const READ_CACHE: Finding = Finding::informational(
        CheckKind::Capacity,
        "The reserve of {} includes the limit of the ZFS cache, as set on the node that ran the script. Lower zfs_arc_max to free that memory.",
    );
    let value = |name: &str| {
        let bytes = statistics.lines().find_map(|line| line.strip_prefix(name))?;
        bytes.trim().parse::<u64>().ok().map(|bytes| u128::from(bytes / 1024))
    };
    let share = value("c_max ").zip(value("memory_all_bytes ").filter(|kib| *kib > 0));
    const ASSUMED_CACHE: Finding = Finding::informational(
        CheckKind::Capacity,
        "The reserve of {} includes an assumed ZFS cache of 10% of memory, at most 16 GiB. Nodes installed before Proxmox VE 8.1 use up to 50%, or 62.5% from ZFS 2.3.",
    );
    for index in 0..cluster.plan.hosts.len() {
        let host = &cluster.plan.hosts[index];
        if nodes.contains(&host.name) {
            let (name, reserve) = (host.name.clone(), host_reserve(&cluster.plan, host).value);
            let cache = share.map_or(zfs_cache(host.memory).value, |(limit, total)| {
                Memory::from_kib((u128::from(host.memory.kib()) * limit.min(total) / total) as u64)
            });
            // OpenZFS can default to nearly all memory, which it could not keep beside any guest.
            let amount = reserve.plus(cache.min(Memory::from_kib(host.memory.kib() / 8 * 5)));
            if amount < host.memory {
                cluster.guesses.push(Guess::Reserve {
                    host: name.clone(),
                    amount,
                    read: Memory::ZERO,
                });
            }
            cluster.flag(if share.is_some() { READ_CACHE } else { ASSUMED_CACHE }, &name);
        }
    }
}

/// Applies a guest's disks and devices, and returns the types of its shared storage.
fn apply_config<'a>(
    cluster: &mut CollectedCluster,
    index: usize,
    config: &[(&str, &str)],
    storages: &BTreeMap<&str, Storage<'a>>,
    replicas: &[String],
    live_mappings: &Interner<String>,
) -> Vec<&'a str> {
    let (mut plugins, mut total) = (Vec::new(), DiskSpace::from_bytes(0));
    for &(key, value) in config {
        let parts = || value.trim().split(',');
        let option =
            |name: &str| parts().find_map(|part| part.strip_prefix(name)?.strip_prefix('='));
        // The volume is either unnamed, as in `san:disk-0,size=32G`, or the value of an option.
        let positional = parts().find(|part| !part.contains('='));
        let volume = positional
            .or(option("file"))
            .or(option("volume"))
            .or(option("host"))
            .unwrap_or_default();
        let kind = key.trim_end_matches(|next: char| next.is_ascii_digit());
        if kind == "dev" {
            add_device_file(cluster, index, option("path").unwrap_or(volume));
            continue;
        }
        // The kinds of device are those of `check_local_resources` in qemu-server.
        let is_device = matches!(kind, "hostpci" | "hostusb" | "usb" | "serial" | "parallel");
        // An empty drive, a SPICE port, a socket and a volume marked as shared need no particular node.
        if matches!(&*volume.to_ascii_lowercase(), "none" | "spice" | "socket")
            || option("shared") == Some("1")
        {
            continue;
        }
        let mapping = option("mapping");
        if mapping.is_some() || matches!(kind, "virtiofs" | "ivshmem" | "amd-sev" | "intel-tdx") {
            let is_live =
                kind == "hostpci" && mapping.is_some_and(|name| live_mappings.contains(name));
            cluster.add_device(index, Device::passthrough(is_live), key);
            continue;
        }
        let storage_and_image =
            volume.split_once(':').filter(|_| !is_device && !volume.starts_with('/'));
        let Some((name, image)) = storage_and_image else {
            // qemu-server starts a VM without a drive that the node lacks (`get_cdrom_path`). HA only
            // moves a container's configuration (`steal_service`), so its directory may be there.
            let device = match kind {
                "mp" | "rootfs" if !volume.starts_with("/dev/") => Device::BindMount,
                _ if volume == "cdrom" => Device::Drive,
                _ => Device::Fixed,
            };
            cluster.add_device(index, device, key);
            continue;
        };
        let Some(storage) = storages.get(name) else {
            cluster.flag_vm(UNKNOWN_DISKS, index);
            continue;
        };
        let is_cdrom = option("media") == Some("cdrom");
        if !is_cdrom {
            total = total.plus(option("size").and_then(parse_size).unwrap_or_default());
        }
        if storage.is_shared {
            plugins.push(storage.plugin);
            let kind = if is_cdrom && !image.contains("cloudinit") {
                AccessKind::Image
            } else {
                AccessKind::Datastore
            };
            cluster.require_access(index, kind, name, &storage.nodes);
        } else if image.contains("cloudinit") {
            // Proxmox VE generates this image when the VM starts.
            cluster.require_access(index, AccessKind::Datastore, name, &storage.nodes);
        } else if is_cdrom {
            cluster.add_device(index, Device::ImageAtPath, name);
        } else if replicas.is_empty()
            || storage.plugin != "zfspool"
            || option("replicate") == Some("0")
        {
            // A local disk exists on other nodes only if ZFS replicates it.
            cluster.add_local_disk(index, name, &storage.nodes);
        } else {
            cluster.plan.vms[index].copies_on = replicas.to_vec();
        }
    }
    if total.bytes() > 0 {
        cluster.plan.vms[index].disk = Some(total);
    }
    plugins
}

/// Parses a size such as `32G`.
fn parse_size(text: &str) -> Option<DiskSpace> {
    let digits = text.trim_end_matches(['K', 'M', 'G', 'T']);
    let shift =
        ["", "K", "M", "G", "T"].iter().position(|unit| Some(*unit) == text.get(digits.len()..))?;
    let number: u64 = digits.parse().ok()?;
    Some(DiskSpace::from_bytes(number.saturating_mul(1 << (10 * shift))))
}

const UNEVEN: Finding = Finding::blocking(
    CheckKind::Storage,
    "Some nodes lack shared storage that these guests may use: {}. Collect the cluster with proxmox-ve.sh.",
);
const MAYBE_LOCAL: Finding = Finding::unconfirmed(
    CheckKind::Storage,
    "The export does not show whether these guests use local disks: {}. Collect the cluster with proxmox-ve.sh.",
);

/// The findings that [`infer`] reports whenever they apply.
pub(crate) const INFERRED: [Finding; 2] = [UNEVEN, MAYBE_LOCAL];

/// Estimates storage access from the storage rows of `/cluster/resources`, which does not list each
/// guest's disks. Returns the indexes of the guests whose disks every node in service reaches.
pub(crate) fn infer(cluster: &mut CollectedCluster, resources: &[Value]) -> Interner<usize> {
    let mut unlimited = Interner::default();
    let storages = read_storages(cluster, resources);
    cluster.free_space = free_space(&storages);
    let in_service = cluster.plan.hosts.iter().filter(|host| host.state == HostState::InService);
    let in_service: Vec<String> = in_service.map(|host| host.name.clone()).collect();
    for index in 0..cluster.plan.vms.len() {
        let vm = &cluster.plan.vms[index];
        let usable = storages.values().filter(|storage| {
            // Containers are the only guests that restart to move.
            storage.supports_guest(vm.restarts_to_move)
                && vm.current_hosts.iter().all(|host| storage.nodes.contains(host))
        });
        let (shared, local): (Vec<_>, Vec<_>) = usable.partition(|storage| storage.is_shared);
        let is_everywhere =
            |storage: &&Storage<'_>| in_service.iter().all(|host| storage.nodes.contains(host));
        let have_same_nodes = shared.windows(2).all(|pair| pair[0].nodes == pair[1].nodes);
        if !shared.is_empty() && local.is_empty() {
            // The disks must be on some of these storages. Their combined nodes are exact only if
            // all storages have the same ones.
            let nodes: Vec<String> =
                shared.iter().flat_map(|storage| storage.nodes.iter().cloned()).collect();
            cluster.require_access(index, AccessKind::Datastore, "", &nodes);
            unlimited.extend(shared.iter().all(is_everywhere).then_some(index));
            if !have_same_nodes {
                cluster.flag_vm(UNEVEN, index);
            }
        } else if !shared.iter().all(is_everywhere) {
            cluster.flag_vm(UNEVEN, index);
        } else if in_service.len() > 1 {
            cluster.flag_vm(MAYBE_LOCAL, index);
        }
    }
    unlimited
}

/// The free space of the shared storage for guest disks. Ceph reports it without copies.
fn free_space(storages: &BTreeMap<&str, Storage<'_>>) -> Option<FreeSpace> {
    let mut space: Option<FreeSpace> = None;
    for storage in storages.values().filter(|storage| {
        storage.is_shared && (storage.supports_guest(false) || storage.supports_guest(true))
    }) {
        match (storage.free, storage.plugin) {
            (Some(free), "rbd") => space.get_or_insert_default().add_on_hosts(free),
            (Some(free), _) => space.get_or_insert_default().add_external(free),
            (None, _) => {}
        }
    }
    space
}
