//! The table of devices, with the effect of each on a restart and on a move, and its remedy.
//!
//! Invariant: a reader only recognizes the kind of a device. If its inventory shows which hosts
//! have the device, it limits the VM to those hosts instead.

use headroom_model::base::code;
use headroom_model::model::{AccessKind, AccessLimits, CheckKind, NoteResult, VmGroup};
use headroom_model::units::excerpt;

use crate::facts::Issue;

/// Something that a VM uses, and that other hosts may lack.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Device {
    /// A device with an address on one host.
    Fixed,
    /// A device that other hosts may have too.
    Passthrough,
    /// The same, if the platform migrates the VM live with it.
    Migratable,
    /// A share of a GPU, with which the platform migrates the VM live.
    MigratableGpu,
    /// A GPU partition without live migration. The capacity check counts the free ones.
    CountedPartition,
    /// An ISO image at a local path, at which other hosts may have a copy.
    ImageAtPath,
    /// An ISO image on a datastore that only the VM's host mounts.
    ImageOnHost,
    /// A connected drive of a host or a client. The VM is assumed to start without it.
    Drive,
    /// A connected serial or parallel port of a vSphere host.
    Port,
    /// A virtual TPM whose certificates are not on all hosts.
    Tpm,
    /// A directory of its node that a container mounts without `shared=1`. HA starts the container
    /// on any node, but a migration is refused.
    BindMount,
    /// A setting that prevents a live migration, such as nested virtualization.
    Setting,
    /// An unknown cause for which the platform refuses a live migration.
    Unexplained,
    /// The same, if the cause may also be a local volume.
    UnexplainedVolume,
}

/// Where a VM with a device can restart. An issue has the remedy.
#[derive(Clone, Copy)]
pub(crate) enum Restart {
    Anywhere,
    Unconfirmed(&'static Issue),
    /// It is unconfirmed, and counts as staying down.
    Unlikely(&'static Issue),
    /// The reader limits the VM to its host, which also decides its moves.
    OwnHost,
}

/// How a VM with a device moves.
enum Move {
    Unchanged,
    WithGpuMemory,
    AfterEjecting,
    AfterDisconnecting,
    AfterCopyingCertificates,
    AfterSharingMount,
    ByRestart,
    /// Nothing shows that a VM without HA can run elsewhere, so it stays.
    ByRestartIfProtected,
}

impl Device {
    fn effects(self) -> (Restart, Move) {
        use Move::*;
        use Restart::*;
        match self {
            Device::Fixed => (OwnHost, Unchanged),
            Device::Passthrough => (Unconfirmed(&HOST_DEVICES), ByRestartIfProtected),
            Device::Migratable => (Unconfirmed(&HOST_DEVICES), Unchanged),
            Device::MigratableGpu => (Unconfirmed(&HOST_DEVICES), WithGpuMemory),
            Device::CountedPartition | Device::Setting => (Anywhere, ByRestart),
            Device::ImageAtPath => (Unconfirmed(&LOCAL_IMAGE), AfterEjecting),
            Device::ImageOnHost => (Unlikely(&LOCAL_IMAGE), AfterEjecting),
            Device::Drive => (Anywhere, AfterDisconnecting),
            Device::Port => (Unconfirmed(&PORTS), AfterDisconnecting),
            Device::BindMount => (Unconfirmed(&BIND_MOUNTS), AfterSharingMount),
            Device::Tpm => (Unconfirmed(&CERTIFICATES), AfterCopyingCertificates),
            Device::Unexplained => (Unconfirmed(&UNKNOWN_DEVICE), ByRestartIfProtected),
            Device::UnexplainedVolume => (Unconfirmed(&UNKNOWN_VOLUME), ByRestartIfProtected),
        }
    }

    pub(crate) fn passthrough(migrates_live: bool) -> Device {
        if migrates_live { Device::Migratable } else { Device::Passthrough }
    }

    pub(crate) fn gpu(migrates_live: bool) -> Device {
        if migrates_live { Device::MigratableGpu } else { Device::Passthrough }
    }

    /// Records the device in a VM, and returns what the reader reports. An image has the name of its storage.
    #[must_use]
    pub(crate) fn apply(self, vm: &mut VmGroup, name: &str) -> Restart {
        let (restart, movement) = self.effects();
        match movement {
            Move::Unchanged => {}
            Move::WithGpuMemory => vm.limited_by.add(AccessKind::Device, AccessLimits::VGPU),
            Move::AfterEjecting => vm.limited_by.add(AccessKind::Image, name),
            Move::AfterDisconnecting => vm.limited_by.connected_devices.push(excerpt(name)),
            Move::AfterCopyingCertificates => vm.limited_by.needs_certificates = true,
            Move::AfterSharingMount => vm.limited_by.bind_mount = true,
            Move::ByRestart => {
                vm.restarts_to_move = true;
                vm.limited_by.add(AccessKind::Device, name);
            }
            Move::ByRestartIfProtected => vm.forbid_live_migration(name),
        }
        if matches!(restart, Restart::Unlikely(_)) && vm.highly_available {
            vm.bind_by_access();
        }
        restart
    }
}

pub(crate) const HOST_DEVICES: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM uses host devices and can run only on hosts that have them",
        "VMs use host devices and can run only on hosts that have them",
    ),
    action: "Enter the possible owners of each VM, then mark the import note as resolved.",
};

pub(crate) const LOCAL_IMAGE: Issue = Issue {
    code: code::LOCAL_STORAGE,
    note: None,
    text: (
        "VM has an ISO image attached that other hosts cannot reach",
        "VMs have an ISO image attached that other hosts cannot reach",
    ),
    action: "Eject the image.",
};

const PORTS: Issue = Issue {
    code: code::REMOVABLE_DEVICE,
    note: Some((CheckKind::Rules, NoteResult::Unread)),
    text: (
        "VM is connected to a port of its host, and can run only on hosts that have it",
        "VMs are connected to a port of their host, and can run only on hosts that have it",
    ),
    action: "Disconnect the port, or check that every host has it.",
};

const BIND_MOUNTS: Issue = Issue {
    code: code::REMOVABLE_DEVICE,
    note: Some((CheckKind::Storage, NoteResult::NotExported)),
    text: (
        "container has a bind mount, and restarts only on nodes that have its directory",
        "containers have a bind mount, and restart only on nodes that have its directory",
    ),
    action: "If every node has the directory, add shared=1 to the mount point.",
};

const CERTIFICATES: Issue = Issue {
    code: code::REMOVABLE_DEVICE,
    note: Some((CheckKind::Rules, NoteResult::NotExported)),
    text: (
        "VM has a virtual TPM, and runs only on nodes with its certificates",
        "VMs have a virtual TPM, and run only on nodes with its certificates",
    ),
    action: "Copy the “Shielded VM Local Certificates” of each node to all others.",
};

const UNKNOWN_DEVICE: Issue = Issue {
    text: (
        "VM cannot migrate live, and may have a device that other hosts lack",
        "VMs cannot migrate live, and may have a device that other hosts lack",
    ),
    ..HOST_DEVICES
};

const UNKNOWN_VOLUME: Issue = Issue {
    code: code::LOST_MEANING,
    note: Some((CheckKind::Storage, NoteResult::NotExported)),
    text: (
        "VM cannot migrate live, and the export does not show whether other nodes reach its volumes",
        "VMs cannot migrate live, and the export does not show whether other nodes reach their volumes",
    ),
    action: "Mark a VM as bound to its host if it has a local volume or device.",
};
