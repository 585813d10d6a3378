//! Reads what a Proxmox VE guest needs besides its disks and devices.
//!
//! The section `needs` has lines such as `vm:100 bridge vmbr0`. Sources in qemu-server:
//! `vm_start_nolock` in `QemuServer.pm`, and `scan_local_volumes` in `QemuMigrate.pm`.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::{CheckKind, HostState, ImportNote, NoteResult, Power, VmMemory};
use headroom_model::units::Memory;
use serde_json::{Value, json};

use super::CollectedCluster;
use super::cluster::Finding;
use super::envelope::Envelope;
use super::fields::{Fields, of_type};
use super::networks::Networks;
use crate::devices::Device;
use crate::report::list_names;

const LOCAL_SNIPPET: Finding = Finding::unconfirmed(
    CheckKind::Storage,
    "These guests start only on nodes with their hook script or cloud-init snippet, which is on local storage: {}. Check that every node has a copy.",
);
const PENDING_MEMORY: Finding = Finding::informational(
    CheckKind::Capacity,
    "These VMs count with their pending memory, which a restart applies: {}.",
);

pub(super) fn read(
    cluster: &mut CollectedCluster,
    envelope: &Envelope<'_>,
    resources: &[Value],
) -> Result<(), Problem> {
    let networks = bridges(cluster, &envelope.optional_records("bridges")?);
    let storages = |is_selected: fn(&Value) -> bool| -> Interner<&str> {
        let rows = of_type(resources, "storage").filter(|row| is_selected(row));
        rows.map(|row| row.text("storage")).collect()
    };
    let local = storages(|row| !row.is_true("shared"));
    let zfs = storages(|row| row.text("plugintype") == "zfspool");
    let mut with_snapshots = BTreeSet::new();
    for line in envelope.optional("needs").unwrap_or_default().lines() {
        let mut words = line.split(' ');
        let [id, need, value] = [(); 3].map(|()| words.next().unwrap_or_default());
        let Some(index) = cluster.vm_index(id) else {
            continue;
        };
        let vm = &cluster.plan.vms[index];
        let is_replicated = zfs.contains(value) && !vm.copies_on.is_empty();
        let migrates_live = id.starts_with("vm:") && vm.power == Power::Running;
        match need {
            "bridge" => networks.apply(cluster, index, &json!({ "networks": [value] })),
            "device" => add_device_file(cluster, index, value),
            "pending-memory" => raise_memory(cluster, index, value),
            "snippet" if local.contains(value) => cluster.flag_vm(LOCAL_SNIPPET, index),
            "snapshot-disk" if is_replicated => {}
            "snapshot-disk" | "snapshot-image" if migrates_live && local.contains(value) => {
                with_snapshots.insert(vm.name.clone());
                cluster.plan.vms[index].limited_by.local_snapshot = true;
            }
            _ => {}
        }
    }
    if !with_snapshots.is_empty() {
        let names = list_names(&Vec::from_iter(with_snapshots.iter().map(String::as_str)));
        let text =
            format!("A snapshot on local storage keeps these VMs from migrating live: {names}.");
        cluster.plan.import_notes.push(ImportNote {
            code: Some(code::LOCAL_SNAPSHOT.into()),
            vms: with_snapshots.into_iter().collect(),
            ..ImportNote::new(CheckKind::Inventory, NoteResult::Read, &text)
        });
    }
    Ok(())
}

/// Applies a container's device file, unless every node has it. Earlier collectors omit its path.
pub(super) fn add_device_file(cluster: &mut CollectedCluster, index: usize, path: &str) {
    const COMMON: &str = "net fuse kvm kmsg loop random urandom null zero";
    let file = path.strip_prefix("/dev/").unwrap_or_default();
    if !COMMON.split(' ').any(|name| file.starts_with(name)) {
        cluster.add_device(index, Device::Passthrough, if path.is_empty() { "/dev" } else { path });
    }
}

/// The nodes that have each bridge. A node that has not responded counts as having all. The virtual
/// networks of SDN are not listed, and so limit no guest.
fn bridges(cluster: &CollectedCluster, records: &[Value]) -> Networks {
    fn names(record: &Value) -> impl Iterator<Item = &str> {
        let interfaces = record.list("interfaces").iter();
        let bridges = interfaces.filter(|item| matches!(item.text("type"), "bridge" | "OVSBridge"));
        bridges.map(|bridge| bridge.text("iface"))
    }
    let mut networks = Networks::default();
    for host in cluster.plan.hosts.iter().filter(|host| host.state != HostState::Offline) {
        let own = records.iter().position(|record| record.text("node") == host.name);
        let sources = own.map_or(records, |own| &records[own..=own]);
        let names = BTreeSet::from_iter(sources.iter().flat_map(names));
        networks.add_host(cluster, &host.name, &json!({ "networks": names }));
    }
    networks
}

/// Applies a pending size in MiB, such as `65536` or `current=65536`, if it is larger.
fn raise_memory(cluster: &mut CollectedCluster, index: usize, value: &str) {
    let mib =
        value.split(',').find_map(|part| part.trim_start_matches("current=").parse::<u32>().ok());
    let (vm, pending) = (&mut cluster.plan.vms[index], Memory::from_mib(mib.unwrap_or(0).into()));
    if pending > vm.memory.assigned() && vm.highly_available {
        vm.memory = VmMemory::Static(pending);
        cluster.flag_vm(PENDING_MEMORY, index);
    }
}
