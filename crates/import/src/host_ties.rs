//! Records what may tie a VM to its host, for all readers.
//!
//! Invariant: a tie that limits a move also leaves the restart unconfirmed. If an inventory shows
//! which hosts have a device, its reader limits the VM to those hosts instead.

use headroom_model::base::code;
use headroom_model::model::{CheckKind, NoteResult, VmGroup};

use crate::facts::Issue;
use crate::inventory::VmRecord;

/// Something that a VM needs, and that other hosts may lack.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HostTie<'a> {
    /// A device with which the platform migrates the VM live.
    Migratable,
    /// The device of this name, with which the platform refuses a live migration.
    Blocking(&'a str),
    /// The platform refuses a live migration, and the inventory does not show why.
    Unexplained,
}

/// A VM as a reader stores it.
pub(crate) trait TiedVm {
    fn vm(&mut self) -> &mut VmGroup;

    /// Reports that the VM may be unable to restart on another host.
    fn question_restart(&mut self, tie: HostTie<'_>);

    /// Records a tie, for both the restart and the moves.
    fn tie_to_host(&mut self, tie: HostTie<'_>) {
        self.question_restart(tie);
        match tie {
            HostTie::Migratable => {}
            HostTie::Blocking(device) => self.vm().forbid_live_migration(device),
            HostTie::Unexplained => self.vm().forbid_live_migration(""),
        }
    }
}

pub(crate) const HOST_DEVICES: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM uses host devices and can run only on hosts that have them",
        "VMs use host devices and can run only on hosts that have them",
    ),
    action: "Enter the possible owners of each VM, or mark it as bound to its host.",
};

const NOT_MIGRATABLE: Issue = Issue {
    code: code::LOST_MEANING,
    note: Some((CheckKind::Storage, NoteResult::NotExported)),
    text: (
        "VM cannot migrate live, and the export does not show whether other nodes reach its volumes",
        "VMs cannot migrate live, and the export does not show whether other nodes reach their volumes",
    ),
    action: "Mark a VM as bound to its host if it has a local volume or device.",
};

impl TiedVm for VmRecord {
    fn vm(&mut self) -> &mut VmGroup {
        &mut self.vm
    }

    fn question_restart(&mut self, tie: HostTie<'_>) {
        if tie != HostTie::Unexplained {
            self.flag(&HOST_DEVICES, "");
        } else if self.vm.highly_available {
            self.flag(&NOT_MIGRATABLE, "");
        }
    }
}
