//! The methods of a move script. One value determines both the label and the command of a step.

use headroom_model::model::platform::MoveTool;

use super::Mode;

/// The method that a script uses to move a VM.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::export) enum Method {
    Live,
    /// A Proxmox VE live migration that also copies local disks.
    LiveWithDisks,
    /// A libvirt live migration with auto-converge.
    Throttled,
    /// A libvirt live migration that switches to post-copy.
    PostCopy,
    /// The VM's state is written to storage and read on the target.
    Saved,
    /// The VM is paused while its memory crosses the network.
    Paused,
    /// The VM is powered off, so only its owner changes.
    Stopped,
    /// The VM is shut down, and started on the target.
    Restart,
    /// A restart that the target's CPU requires.
    RestartForCpu,
    /// The move is predicted to fail. The text gives the reason and the options.
    Refused(String),
}

const RESTART_OPTION: &str = "To move the VM by a restart instead, set its restartsToMove in the plan. \
                              Then export the script again.";

impl Method {
    /// The method with which a tool makes a move of this mode.
    pub(in crate::export) fn new(mode: Mode, tool: MoveTool) -> Method {
        match (mode, tool) {
            (Mode::Live, _) => Method::Live,
            (Mode::Quick, MoveTool::PowerCli | MoveTool::Proxmox) => Method::not_converging(),
            (Mode::Quick, MoveTool::Libvirt | MoveTool::Nutanix | MoveTool::Ganeti) => {
                Method::Paused
            }
            (Mode::Quick, _) => Method::Saved,
            (Mode::Stopped, _) => Method::Stopped,
            (Mode::Restarted, _) => Method::Restart,
            (Mode::StartedAnew, _) => Method::RestartForCpu,
        }
    }

    /// Refuses a live migration that does not converge.
    pub(in crate::export) fn not_converging() -> Method {
        Method::Refused(format!(
            "Live migration is predicted not to finish. Use a faster migration network or reduce the \
             load of the VM, and enter the new values. {RESTART_OPTION}"
        ))
    }

    /// Refuses a live migration that may time out. `comparison` is a phrase that compares its
    /// duration with the timeout.
    pub(in crate::export) fn timing_out(comparison: &str) -> Method {
        Method::Refused(format!(
            "Live migration {comparison}. Raise the timeout or use a faster migration network, and \
             enter the new values. {RESTART_OPTION}"
        ))
    }

    /// Refuses a move that would leave the VM's disks behind.
    pub(in crate::export) fn without_disks() -> Method {
        let reason = "The VM has local disks, which this script cannot copy. Move them to shared \
                      storage, or move the VM yourself. Then export a script from a new inventory.";
        Method::Refused(reason.to_owned())
    }

    /// The name of the method in the templates.
    pub(super) fn keyword(&self) -> &'static str {
        match self {
            Method::Live => "live",
            Method::LiveWithDisks => "live-with-disks",
            Method::Throttled => "live-auto-converge",
            Method::PostCopy => "live-postcopy",
            Method::Saved => "quick",
            Method::Paused => "paused",
            Method::Stopped => "stopped",
            Method::Restart | Method::RestartForCpu => "restart",
            Method::Refused(_) => "refused",
        }
    }

    pub(super) fn label(&self) -> &'static str {
        match self {
            Method::Live => "live migration",
            Method::LiveWithDisks => "live migration with local disks",
            Method::Throttled => "live migration with auto-converge",
            Method::PostCopy => "post-copy live migration",
            Method::Saved => "save and restore",
            Method::Paused => "paused during the transfer",
            Method::Stopped => "stopped VM",
            Method::Restart => "shutdown and restart",
            Method::RestartForCpu => "shutdown and restart, because the CPUs are incompatible",
            Method::Refused(_) => "refused, because the move is predicted to fail",
        }
    }

    /// The reason for a refusal, with the options.
    pub(super) fn refusal(&self) -> Option<&str> {
        match self {
            Method::Refused(reason) => Some(reason),
            _ => None,
        }
    }
}
