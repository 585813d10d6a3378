//! The list of platforms. Each value is defined once, with its source.

use serde::{Deserialize, Serialize};

mod common;
mod hyperv;
mod kvm;
pub(super) mod versions;
mod vsphere;
mod xen;

use super::Platform;
use super::curve::Curve;

/// Hypervisor and version.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PlatformId {
    /// Windows Server 2008 Hyper-V: quick migration only.
    HyperV2008,
    /// Windows Server 2008 R2 Hyper-V.
    HyperV2008R2,
    /// Windows Server 2012 Hyper-V.
    HyperV2012,
    /// Windows Server 2012 R2 Hyper-V.
    HyperV2012R2,
    /// Windows Server 2016 Hyper-V.
    HyperV2016,
    /// Windows Server 2019 Hyper-V.
    HyperV2019,
    /// Windows Server 2022 Hyper-V.
    HyperV2022,
    /// Windows Server 2025 Hyper-V.
    HyperV2025,
    /// Azure Local (formerly Azure Stack HCI).
    AzureLocal,
    /// VMware vSphere 6.x.
    Vsphere6,
    /// VMware vSphere 7.
    Vsphere7,
    /// VMware vSphere 8.
    Vsphere8,
    /// VMware vSphere 9, a part of VMware Cloud Foundation 9.
    Vsphere9,
    /// XenServer 8.
    XenServer8,
    /// XCP-ng 8.
    XcpNg,
    /// Proxmox VE.
    Proxmox,
    /// KVM with Pacemaker and Corosync.
    KvmPacemaker,
    /// KubeVirt, including OpenShift Virtualization and Harvester.
    KubeVirt,
    /// KVM with Apache CloudStack.
    CloudStack,
    /// KVM with OpenStack Nova.
    OpenStack,
    /// KVM with oVirt or one of its derivatives.
    Ovirt,
    /// KVM with any other cluster manager, such as OpenNebula.
    KvmOther,
    /// Nutanix AHV.
    NutanixAhv,
    /// Ganeti.
    Ganeti,
}

/// One row per platform, in the order of [`PlatformId`].
pub(super) static PLATFORMS: [Platform; 24] = [
    row(PlatformId::HyperV2008, hyperv::WINDOWS_2008),
    row(PlatformId::HyperV2008R2, hyperv::WINDOWS_2008_R2),
    row(PlatformId::HyperV2012, hyperv::WINDOWS_2012),
    row(PlatformId::HyperV2012R2, hyperv::WINDOWS_2012_R2),
    row(PlatformId::HyperV2016, hyperv::HYPERV),
    row(PlatformId::HyperV2019, hyperv::HYPERV),
    row(PlatformId::HyperV2022, hyperv::WINDOWS_2022),
    row(PlatformId::HyperV2025, hyperv::WINDOWS_2025),
    row(PlatformId::AzureLocal, hyperv::AZURE_LOCAL),
    row(PlatformId::Vsphere6, vsphere::VSPHERE_6),
    row(PlatformId::Vsphere7, vsphere::VSPHERE),
    row(PlatformId::Vsphere8, vsphere::VSPHERE_8),
    row(PlatformId::Vsphere9, vsphere::VSPHERE_9),
    row(PlatformId::XenServer8, xen::XEN),
    row(PlatformId::XcpNg, xen::XCP_NG),
    row(PlatformId::Proxmox, kvm::PROXMOX),
    row(PlatformId::KvmPacemaker, kvm::KVM_PACEMAKER),
    row(PlatformId::KubeVirt, kvm::KUBEVIRT),
    row(PlatformId::CloudStack, kvm::MANAGED),
    row(PlatformId::OpenStack, kvm::MANAGED),
    row(PlatformId::Ovirt, kvm::MANAGED),
    row(PlatformId::KvmOther, kvm::MANAGED),
    row(PlatformId::NutanixAhv, kvm::NUTANIX_AHV),
    row(PlatformId::Ganeti, kvm::GANETI),
];

/// The curve that leads up to a platform's reserve formula, if that is too high for small hosts.
pub(super) fn small_host_reserves(platform: &Platform) -> Curve {
    use PlatformId::*;
    match platform.id {
        Vsphere6 | Vsphere7 | Vsphere8 | Vsphere9 => vsphere::SMALL_HOSTS,
        KubeVirt => kvm::SMALL_KUBEVIRT_HOSTS,
        _ => &[],
    }
}

/// Completes `facts` with the platform's id, key and display name.
const fn row(id: PlatformId, facts: Platform) -> Platform {
    let [key, name] = names(id);
    Platform { id, key, name, ..facts }
}

/// The key and the display name of a platform.
const fn names(id: PlatformId) -> [&'static str; 2] {
    match id {
        PlatformId::HyperV2008 => ["hyper-v-2008", "Hyper-V, Windows Server 2008"],
        PlatformId::HyperV2008R2 => ["hyper-v-2008-r2", "Hyper-V, Windows Server 2008 R2"],
        PlatformId::HyperV2012 => ["hyper-v-2012", "Hyper-V, Windows Server 2012"],
        PlatformId::HyperV2012R2 => ["hyper-v-2012-r2", "Hyper-V, Windows Server 2012 R2"],
        PlatformId::HyperV2016 => ["hyper-v-2016", "Hyper-V, Windows Server 2016"],
        PlatformId::HyperV2019 => ["hyper-v-2019", "Hyper-V, Windows Server 2019"],
        PlatformId::HyperV2022 => ["hyper-v-2022", "Hyper-V, Windows Server 2022"],
        PlatformId::HyperV2025 => ["hyper-v-2025", "Hyper-V, Windows Server 2025"],
        PlatformId::AzureLocal => ["azure-local", "Azure Local"],
        PlatformId::Vsphere6 => ["vsphere-6", "VMware vSphere 6.x"],
        PlatformId::Vsphere7 => ["vsphere-7", "VMware vSphere 7"],
        PlatformId::Vsphere8 => ["vsphere-8", "VMware vSphere 8"],
        PlatformId::Vsphere9 => ["vsphere-9", "VMware vSphere 9"],
        PlatformId::XenServer8 => ["xenserver-8", "XenServer 8"],
        PlatformId::XcpNg => ["xcp-ng", "XCP-ng 8"],
        PlatformId::Proxmox => ["proxmox-ve", "Proxmox VE"],
        PlatformId::KvmPacemaker => ["kvm-pacemaker", "KVM with Pacemaker"],
        PlatformId::KubeVirt => ["kubevirt", "KubeVirt"],
        PlatformId::CloudStack => ["cloudstack", "KVM with CloudStack"],
        PlatformId::OpenStack => ["openstack", "KVM with OpenStack"],
        PlatformId::Ovirt => ["ovirt", "KVM with oVirt"],
        PlatformId::KvmOther => ["kvm-other", "KVM with another cluster manager"],
        PlatformId::NutanixAhv => ["nutanix-ahv", "Nutanix AHV"],
        PlatformId::Ganeti => ["ganeti", "Ganeti"],
    }
}
