//! Reads the migration parameters of `VirtualDomain`, and the devices in libvirt's definitions.
//!
//! A plan has one set of migration settings, so the slowest VM's counts.
//!
//! Sources: ocf_heartbeat_VirtualDomain(7), and `qemuMigrationSrcIsAllowedHostdev` in libvirt.

use headroom_model::model::{CheckKind, Transport};
use headroom_model::units::ByteRate;

use super::super::CollectedCluster;
use super::super::cluster::Finding;
use super::resources::Primitive;
use crate::devices::Device;

/// QEMU's default for `multifd-channels`.
const DEFAULT_CHANNELS: u32 = 2;
const UNDEFINED: Finding = Finding::unconfirmed(
    CheckKind::Storage,
    "The node that ran the collector lacks the libvirt definition of these VMs: {}. Copy it to every node that may run them.",
);

pub(super) fn read_settings(cluster: &mut CollectedCluster, vms: &[&Primitive<'_>]) {
    let live = || vms.iter().filter(|vm| vm.meta.is_enabled("allow-migrate"));
    let options = || live().map(|vm| vm.parameters.text("migrate_options"));
    let network = &mut cluster.plan.network;
    network.streams = options().map(connections).min().filter(|count| *count > 1);
    if options().any(|text| text.contains("--tunnelled")) {
        network.transport = Some(Transport::Tunnel);
    } else if options().map(|text| text.contains("rdma:")).min() == Some(true) {
        network.transport = Some(Transport::Rdma);
    }
    let limits = live().filter_map(|vm| vm.parameters.text("migration_speed").parse::<u32>().ok());
    let mib = limits.filter(|mib| *mib > 0).min();
    network.bandwidth_cap = mib.map(|mib| ByteRate::from_bytes_per_second(u64::from(mib) << 20));
}

/// The connections of `virsh migrate` with these options.
fn connections(options: &str) -> u32 {
    let words = || options.split([' ', '=']).filter(|word| !word.is_empty());
    if !words().any(|word| word == "--parallel") {
        return 1;
    }
    let count = words().skip_while(|word| *word != "--parallel-connections").nth(1);
    count.and_then(|count| count.parse().ok()).unwrap_or(DEFAULT_CHANNELS)
}

/// Reads lines such as `vm_db hostdev`. The collector that writes them also keeps the parameters.
pub(super) fn read_devices(cluster: &mut CollectedCluster, text: &str) {
    for (id, kind) in text.lines().filter_map(|line| line.trim().split_once(' ')) {
        let Some(index) = cluster.vm_index(id) else { continue };
        match kind {
            "undefined" => cluster.flag_vm(UNDEFINED, index),
            "usb" | "teamed" | "port" => cluster.add_device(index, Device::Migratable, kind),
            _ => cluster.add_device(index, Device::Passthrough, kind),
        }
    }
    cluster.stated_fields.push(
        "vms[].limitedBy.devices network.streams network.transport network.bandwidthCapMegabytesPerSecond",
    );
}
