//! The outcome of a failure for each VM.
//!
//! Sentences, tables, exports, charts and outage times all read restarts from here, so they name
//! the same VMs.

use crate::cluster::{HostIndex, Vm, VmIndex};

/// The outcome for a VM that a failure affects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VmOutcome {
    /// The VM's host failed, and it restarts on this host.
    Restarts(HostIndex),
    /// The VM was already stopped when its host failed. This host has the capacity to start it.
    HasRoom(HostIndex),
    /// The VM keeps running, but migrates to this host to free capacity.
    Moves(HostIndex),
    /// The VM's host failed, and it stays down, as the policy permits.
    StaysDown,
    /// The VM's host survived, but it is shut down to free capacity, as the policy permits.
    ShutDown,
    /// The VM's host failed and it must restart, but it fits on no host.
    FindsNoRoom,
    /// The VM's host failed, and it is not configured to restart.
    NotRestarted,
    /// The cluster lost quorum or storage, so every VM stops.
    Stops,
}

/// The VMs that are sacrificed after a failure, as the policy permits.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ShedVms {
    /// VMs on failed hosts that are not restarted.
    pub stay_down: Vec<VmIndex>,
    /// VMs on surviving hosts that are shut down.
    pub shut_down: Vec<VmIndex>,
}

impl ShedVms {
    /// Iterates over both lists.
    pub fn all(&self) -> impl Iterator<Item = VmIndex> + '_ {
        self.stay_down.iter().chain(&self.shut_down).copied()
    }
}

/// The outcome for a VM in a cluster that keeps running. `target` is its new host, if any. Returns
/// `None` if the VM is unaffected.
pub(super) fn for_vm(
    vm: &Vm,
    host_failed: bool,
    is_shed: bool,
    target: Option<HostIndex>,
) -> Option<VmOutcome> {
    let outcome = for_running_vm(vm, host_failed, is_shed, target)?;
    match outcome {
        VmOutcome::Restarts(host) if vm.is_stopped => Some(VmOutcome::HasRoom(host)),
        // The VM was already down.
        VmOutcome::StaysDown | VmOutcome::ShutDown | VmOutcome::NotRestarted if vm.is_stopped => {
            None
        }
        outcome => Some(outcome),
    }
}

fn for_running_vm(
    vm: &Vm,
    host_failed: bool,
    is_shed: bool,
    target: Option<HostIndex>,
) -> Option<VmOutcome> {
    match (host_failed, target) {
        (false, _) if is_shed => Some(VmOutcome::ShutDown),
        (false, target) => target.map(VmOutcome::Moves),
        (true, _) if !vm.restarts && !vm.restarts_if_room => Some(VmOutcome::NotRestarted),
        (true, Some(host)) if !is_shed => Some(VmOutcome::Restarts(host)),
        (true, _) if vm.restarts => Some(VmOutcome::FindsNoRoom),
        (true, _) => Some(VmOutcome::StaysDown),
    }
}
