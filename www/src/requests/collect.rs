//! The scripts that collect an inventory. They come from a worker, which keeps them out of the first download.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Requests the text of a collection script.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Script {
    /// vSphere, with PowerCLI.
    Vsphere,
    /// Hyper-V and Azure Local.
    HyperV,
    /// Proxmox VE.
    Proxmox,
    /// XCP-ng and XenServer.
    XcpNg,
    /// KVM with Pacemaker.
    Pacemaker,
}

impl Script {
    /// The name of the script's file.
    pub fn file_name(self) -> &'static str {
        match self {
            Script::Vsphere => "vsphere-powercli.ps1",
            Script::HyperV => "hyper-v.ps1",
            Script::Proxmox => "proxmox-ve.sh",
            Script::XcpNg => "xcp-ng.sh",
            Script::Pacemaker => "pacemaker.sh",
        }
    }
}

impl WorkerRequest for Script {
    type Response = String;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        let text = match self {
            Script::Vsphere => include_str!("../../../docs/collect/vsphere-powercli.ps1"),
            Script::HyperV => include_str!("../../../docs/collect/hyper-v.ps1"),
            Script::Proxmox => include_str!("../../../docs/collect/proxmox-ve.sh"),
            Script::XcpNg => include_str!("../../../docs/collect/xcp-ng.sh"),
            Script::Pacemaker => include_str!("../../../docs/collect/pacemaker.sh"),
        };
        text.to_owned()
    }
}
