//! The platforms that write each kind of log.

use headroom_model::model::Plan;
use headroom_model::model::platform::MoveTool;

/// The software that has written a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogOrigin {
    /// Hyper-V's event log.
    HyperV,
    /// vCenter or ESXi.
    Vsphere,
    /// A task of Proxmox VE.
    Proxmox,
    /// libvirt or OpenStack.
    Libvirt,
}

impl LogOrigin {
    /// Its name in a sentence.
    pub fn name(self) -> &'static str {
        match self {
            LogOrigin::HyperV => "Hyper-V",
            LogOrigin::Vsphere => "vSphere",
            LogOrigin::Proxmox => "Proxmox VE",
            LogOrigin::Libvirt => "libvirt",
        }
    }

    /// Whether the platform of a plan migrates with this software.
    pub(super) fn is_used_by(self, plan: &Plan) -> bool {
        let own = match plan.platform_facts().move_tool {
            MoveTool::ClusterExe | MoveTool::FirstPowerShell | MoveTool::PowerShell => {
                LogOrigin::HyperV
            }
            MoveTool::PowerCli => LogOrigin::Vsphere,
            MoveTool::Proxmox => LogOrigin::Proxmox,
            MoveTool::Libvirt | MoveTool::Nutanix => LogOrigin::Libvirt,
            MoveTool::Xe | MoveTool::Ganeti => return false,
        };
        self == own
    }
}
