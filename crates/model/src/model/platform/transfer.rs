//! Commands that move a VM from one platform to another.
//!
//! Only commands that the target's vendor documents are listed. Each moves one VM, which must be shut down. Words
//! in capitals are placeholders.

use super::PlatformId;

/// A documented command that transfers a VM to another platform.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TransferCommand {
    /// The command to run for each VM.
    pub command: &'static str,
    /// The document that describes the command.
    pub source: &'static str,
}

const VMM_CONVERSION: TransferCommand = TransferCommand {
    command: "New-SCV2V -VM (Get-SCVirtualMachine VM) -VMHost (Get-SCVMHost HOST) -Path FOLDER",
    source: "Microsoft, Virtual Machine Manager: convert a VMware VM to Hyper-V",
};
const HYPERV_EXPORT: TransferCommand = TransferCommand {
    command: "Export-VM -Name VM -Path FOLDER, then on the target Import-VM -Path FILE -Copy",
    source: "Microsoft, export and import virtual machines",
};
const VIRT_V2V: TransferCommand = TransferCommand {
    command: "virt-v2v -ic vpx://USER@VCENTER/DATACENTER/ESXI VM -os POOL",
    source: "virt-v2v(1)",
};
const PROXMOX_OVF_IMPORT: TransferCommand =
    TransferCommand { command: "qm importovf ID VM.ovf STORAGE", source: "Proxmox VE, qm(1)" };
const PROXMOX_DISK_IMPORT: TransferCommand = TransferCommand {
    command: "qm disk import ID DISK STORAGE, after creating the target VM",
    source: "Proxmox VE, qm(1)",
};

impl PlatformId {
    /// Returns the command that transfers a VM from this platform to `target`, if a documented one
    /// is known.
    pub fn transfer_command(self, target: PlatformId) -> Option<TransferCommand> {
        let is_vsphere = (PlatformId::Vsphere6..=PlatformId::Vsphere9).contains(&self);
        // The cmdlets were introduced in Windows Server 2012.
        let has_cmdlets = |id: PlatformId| id.is_windows() && id >= PlatformId::HyperV2012;
        match target {
            _ if target == self || self == PlatformId::KubeVirt => None,
            PlatformId::Proxmox if is_vsphere => Some(PROXMOX_OVF_IMPORT),
            PlatformId::Proxmox => Some(PROXMOX_DISK_IMPORT),
            PlatformId::KvmPacemaker if is_vsphere => Some(VIRT_V2V),
            _ if is_vsphere && has_cmdlets(target) => Some(VMM_CONVERSION),
            _ if has_cmdlets(self) && has_cmdlets(target) && self < target => Some(HYPERV_EXPORT),
            _ => None,
        }
    }

    /// Whether the hypervisor is part of Windows Server and shares its per-core license.
    pub fn is_licensed_as_windows(self) -> bool {
        (PlatformId::HyperV2016..=PlatformId::HyperV2025).contains(&self)
    }

    /// Whether the platform has affinity rules. `New-ClusterAffinityRule` was introduced in Windows Server 2022.
    pub fn has_affinity_rules(self) -> bool {
        !(PlatformId::HyperV2008..=PlatformId::HyperV2019).contains(&self)
    }

    /// Whether subscriptions are per CPU socket, regardless of the number of cores.
    pub fn is_licensed_by_processor(self) -> bool {
        self == PlatformId::Proxmox
    }
}
