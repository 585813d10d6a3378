//! Decides how a VM gets from one host to another, and why.
//!
//! The overview, placements, drains, maintenance windows and scripts all ask this module. Whether a
//! VM can *restart* elsewhere after a failure is a separate fact, which `VmGroup::restarts` gives.
//!
//! Invariant: a VM is saved or shut down only if it cannot migrate live, or if the platform's own
//! drain saves it.

use std::time::Duration;

use headroom_model::model::{Plan, PlatformId, Power, Priority, VmGroup};
use headroom_model::settings::processors::{CpuCompatibility, cpu_compatibility};

use crate::{Obstacle, VmTimes};

/// How a VM moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveKind {
    /// By live migration: the VM keeps running.
    Live,
    /// By quick migration, which saves and restores the VM.
    Quick(QuickReason),
    /// It is stopped, and only changes its owner.
    Stopped,
    /// It does not move, and is shut down instead.
    ShutDown(ShutdownReason),
}

impl MoveKind {
    /// The total time and the downtime of such a migration on its own. `None` if it is no migration.
    pub fn total_and_downtime(self, times: &VmTimes) -> Option<(Duration, Duration)> {
        match self {
            MoveKind::Live => times.live?.times().map(|live| (live.total, live.downtime)),
            MoveKind::Quick(_) => {
                times.quick.ok().map(|quick| (quick.downtime(), quick.downtime()))
            }
            MoveKind::Stopped | MoveKind::ShutDown(_) => None,
        }
    }
}

/// Why a VM is saved and restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuickReason {
    /// The platform cannot migrate live.
    Platform,
    /// The platform drains low-priority VMs by quick migration.
    LowPriority,
    /// Live migration would not converge.
    NeverEnds,
    /// The guest, such as a container, saves no state and restarts on the target.
    Restart,
}

/// Why a VM is shut down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShutdownReason {
    /// No other host may run it, because it is bound to its host, its possible owners are down, or
    /// an anti-affinity rule excludes the others.
    Bound,
    /// Other hosts may run it, but their CPUs are incompatible with the running VM.
    Unlike,
    /// No other host has the capacity for it.
    NoRoom,
    /// Neither live nor quick migration is possible.
    CannotMove,
}

/// The properties of a VM that decide how it moves between hosts with compatible CPUs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Mobility {
    is_stopped: bool,
    restarts_to_move: bool,
    is_saved_by_drain: bool,
    lacks_saved_state: bool,
}

impl Mobility {
    /// The properties of a VM that an administrator moves.
    pub fn new(group: &VmGroup, platform: PlatformId) -> Mobility {
        Mobility {
            is_stopped: group.power == Power::Stopped,
            restarts_to_move: group.moves_by_restart(platform),
            is_saved_by_drain: false,
            lacks_saved_state: false,
        }
    }

    /// The same in a drain. Hyper-V then saves each VM whose priority is below `MoveTypeThreshold`,
    /// which includes those without automatic start.
    pub fn in_drain(group: &VmGroup, platform: PlatformId) -> Mobility {
        let saves_low = platform.failover().drains_low_by_quick.value;
        let is_saved_by_drain = saves_low && group.priority >= Priority::Low;
        Mobility { is_saved_by_drain, ..Mobility::new(group, platform) }
    }

    /// The same VM under the plan's cluster manager. KubeVirt cannot save a VM, so it restarts it.
    pub fn managed_as(self, plan: &Plan) -> Mobility {
        Mobility { lacks_saved_state: plan.is_kubevirt(), ..self }
    }

    /// The same VM if an administrator moves it before the drain.
    pub fn before_drain(self) -> Mobility {
        Mobility { is_saved_by_drain: false, ..self }
    }

    /// Whether the VM is powered off.
    pub fn is_stopped(self) -> bool {
        self.is_stopped
    }

    /// Whether the drain saves the VM although it could migrate live.
    pub fn is_saved_by_drain(self) -> bool {
        self.is_saved_by_drain
    }

    /// How the VM moves, given its times when it has the network to itself.
    pub fn kind(self, times: &VmTimes) -> MoveKind {
        self.choose(times.live.map(|live| live.times().is_some()), times.quick.err())
    }

    /// `finishes_live` is `None` without live migration, and `obstacle` keeps the VM from being saved.
    pub fn choose(self, finishes_live: Option<bool>, obstacle: Option<Obstacle>) -> MoveKind {
        let reason = match finishes_live {
            _ if self.is_stopped => return MoveKind::Stopped,
            _ if self.restarts_to_move => QuickReason::Restart,
            None => QuickReason::Platform,
            Some(_) if self.is_saved_by_drain && obstacle.is_none() => QuickReason::LowPriority,
            Some(true) => return MoveKind::Live,
            Some(false) if self.lacks_saved_state => QuickReason::Restart,
            Some(false) => QuickReason::NeverEnds,
        };
        match obstacle {
            None => MoveKind::Quick(reason),
            Some(Obstacle::Bound) => MoveKind::ShutDown(ShutdownReason::Bound),
            Some(_) => MoveKind::ShutDown(ShutdownReason::CannotMove),
        }
    }
}

/// A step without which the platform refuses a move, or may refuse it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Preparation {
    /// Eject an ISO image that the target lacks.
    EjectImage,
    /// Check that the target's CPU is of the same or a newer generation, because the VM does not use
    /// the compatibility mode with this name.
    CheckCpu(&'static str),
    /// Check that the VM uses that mode.
    CheckCpuMode(&'static str),
    /// Delete the snapshots that have a disk or an image on local storage.
    DeleteSnapshots,
    /// Update the target, whose software is older than the source's.
    UpdateTarget,
    /// Copy the certificates of a virtual TPM to the target.
    CopyCertificates,
    /// Disconnect a drive or a port that the host or a client provides.
    DisconnectDevice,
    /// Mark a container's bind mounts as shared.
    ShareMount,
}

/// The running VMs that need this step before a move to some host.
pub fn vms_to_prepare(plan: &Plan, step: Preparation) -> Vec<&VmGroup> {
    let running = plan.vms.iter().filter(|vm| vm.count > 0 && vm.power == Power::Running);
    match step {
        Preparation::EjectImage => running.filter(|vm| vm.has_local_image()).collect(),
        Preparation::DeleteSnapshots => running.filter(|vm| vm.limited_by.local_snapshot).collect(),
        Preparation::CopyCertificates => {
            running.filter(|vm| vm.limited_by.needs_certificates).collect()
        }
        Preparation::DisconnectDevice => {
            running.filter(|vm| !vm.limited_by.connected_devices.is_empty()).collect()
        }
        Preparation::ShareMount => running.filter(|vm| vm.limited_by.bind_mount).collect(),
        // It depends on the hosts alone.
        Preparation::UpdateTarget | Preparation::CheckCpuMode(_) => Vec::new(),
        Preparation::CheckCpu(_) if cpu_compatibility(plan) != CpuCompatibility::No => Vec::new(),
        Preparation::CheckCpu(_) => running
            .filter(|vm| {
                !vm.limited_by.processor_compatibility && !vm.moves_by_restart(plan.platform)
            })
            .collect(),
    }
}
