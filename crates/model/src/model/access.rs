//! The networks, datastores, images and devices that keep VMs off some hosts.

use serde::{Deserialize, Serialize};

use crate::units::excerpt;

/// The objects that a VM needs and that some hosts lack.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AccessLimits {
    /// Port groups and virtual switches.
    pub networks: Vec<String>,
    /// The datastores of its disks.
    pub datastores: Vec<String>,
    /// The datastores of its attached ISO images.
    pub images: Vec<String>,
    /// Passthrough devices.
    pub devices: Vec<String>,
    /// Whether the VM's own processor compatibility mode hides the CPU features that some hosts lack.
    pub processor_compatibility: bool,
    /// The hosts that a rule avoids. Its possible or preferred owners are all others, also new ones.
    pub avoided_hosts: Vec<String>,
    /// Whether a snapshot on local storage keeps the VM from migrating live.
    pub local_snapshot: bool,
    /// Whether other hosts may lack the certificates of its virtual TPM.
    pub needs_certificates: bool,
    /// The drives and ports that must be disconnected before a live migration.
    pub connected_devices: Vec<String>,
    /// Whether the platform cannot shut the guest down cleanly.
    pub manual_shutdown: bool,
    /// Whether a container mounts a directory of its node that is not marked as shared.
    pub bind_mount: bool,
}

/// The kind of an object in [`AccessLimits`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum AccessKind {
    /// A port group or virtual switch.
    Network,
    /// A datastore, storage repository or drive.
    Datastore,
    /// An attached ISO image.
    Image,
    /// A passthrough device.
    Device,
}

impl AccessLimits {
    /// The entry of `devices` for a share of a GPU that may migrate live with its VM.
    pub const VGPU: &str = "vGPU";
    /// The entry for a whole GPU.
    pub const GPU_PASSTHROUGH: &str = "GPU passthrough";
    /// The entry for a share of a GPU on Hyper-V.
    pub const GPU_PARTITION: &str = "GPU partition";
    /// All entries that stand for a GPU.
    pub const GPUS: [&str; 3] = [Self::VGPU, Self::GPU_PASSTHROUGH, Self::GPU_PARTITION];

    /// Records an object, unless its name is unknown.
    pub fn add(&mut self, kind: AccessKind, name: &str) {
        let names = match kind {
            AccessKind::Network => &mut self.networks,
            AccessKind::Datastore => &mut self.datastores,
            AccessKind::Image => &mut self.images,
            AccessKind::Device => &mut self.devices,
        };
        let name = excerpt(name);
        if !name.is_empty() && !names.contains(&name) {
            names.push(name);
        }
    }

    /// Whether a snapshot, a device or the guest adds a step to a move.
    pub fn needs_steps(&self) -> bool {
        self.local_snapshot
            || self.needs_certificates
            || self.manual_shutdown
            || self.bind_mount
            || !self.connected_devices.is_empty()
    }

    /// Each object with its kind.
    pub fn objects(&self) -> impl Iterator<Item = (AccessKind, &String)> {
        let lists = [
            (AccessKind::Network, &self.networks),
            (AccessKind::Datastore, &self.datastores),
            (AccessKind::Image, &self.images),
            (AccessKind::Device, &self.devices),
        ];
        lists.into_iter().flat_map(|(kind, names)| names.iter().map(move |name| (kind, name)))
    }

    /// The names of all objects, for renaming.
    pub fn names_mut(&mut self) -> impl Iterator<Item = &mut String> {
        [&mut self.networks, &mut self.datastores, &mut self.images, &mut self.devices]
            .into_iter()
            .flatten()
            .chain(&mut self.connected_devices)
    }
}
