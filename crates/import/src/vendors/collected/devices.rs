//! Records what a passthrough device means for the restart and the moves of its VM.

use super::CollectedCluster;
use super::cluster::Finding;
use crate::model::CheckKind;

const POOLED_DEVICE: Finding = Finding::blocking(
    CheckKind::Rules,
    "These VMs need a passthrough device that other hosts may lack: {}. Enter their possible owners.",
);

/// A device of a kind that several hosts may have.
#[derive(Clone, Copy)]
pub(super) enum PooledDevice<'a> {
    /// The platform migrates its state with the VM.
    Migratable,
    /// The platform refuses a live migration with the device of this name.
    Blocking(&'a str),
}

impl CollectedCluster {
    pub(super) fn add_pooled_device(&mut self, index: usize, device: PooledDevice<'_>) {
        self.flag_vm(POOLED_DEVICE, index);
        if let PooledDevice::Blocking(name) = device {
            self.plan.vms[index].forbid_live_migration(name);
        }
    }
}
