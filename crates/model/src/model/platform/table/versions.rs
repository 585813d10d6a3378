//! The versions that refine a [`PlatformId`]. A new version is one row.

use super::{PlatformId, kvm, row, xen};
use crate::model::platform::{Fact, Platform, sizes};

/// A row of [`VERSIONS`].
pub(in crate::model::platform) struct Version {
    pub key: &'static str,
    /// The first release number that this row describes. For Proxmox VE, it is the version of
    /// pve-ha-manager.
    pub first_release: &'static [u32],
    /// The plan file version that introduced it.
    pub since: u32,
    pub facts: Platform,
    /// Whether the HA manager counts guests outside HA, if that differs between versions.
    pub counts_unmanaged_guests: Option<bool>,
}

const fn named_row(id: PlatformId, name: &'static str, facts: Platform) -> Platform {
    Platform { name, ..row(id, facts) }
}

const LIKE_XENSERVER_8: &str = "assumption: same as XenServer 8";

const XENSERVER_9: Platform = Platform {
    hosts_per_cluster: Fact::unverified(xen::XEN.hosts_per_cluster.value, LIKE_XENSERVER_8),
    vms_per_host: Fact::unverified(xen::XEN.vms_per_host.value, LIKE_XENSERVER_8),
    sizes: &sizes::Sizes {
        vcpus_per_vm: Fact::unverified(sizes::XENSERVER_8.vcpus_per_vm.value, LIKE_XENSERVER_8),
        memory_per_vm: Fact::unverified(sizes::XENSERVER_8.memory_per_vm.value, LIKE_XENSERVER_8),
        ..sizes::XENSERVER_8
    },
    ..xen::XEN
};

/// The versions of each platform, oldest first.
pub(in crate::model::platform) static VERSIONS: &[Version] = &[
    Version {
        key: "xenserver-9",
        first_release: &[9],
        since: 4,
        facts: named_row(PlatformId::XenServer8, "XenServer 9", XENSERVER_9),
        counts_unmanaged_guests: None,
    },
    Version {
        key: "proxmox-ve-8",
        first_release: &[4],
        since: 4,
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 8", kvm::PROXMOX),
        counts_unmanaged_guests: Some(false),
    },
    Version {
        key: "proxmox-ve-9.0",
        first_release: &[5],
        since: 4,
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 9 (HA before 5.1.2)", kvm::PROXMOX),
        counts_unmanaged_guests: Some(false),
    },
    // Source: pve-ha-manager, debian/changelog. Proxmox VE 9.1 got this release as an update.
    Version {
        key: "proxmox-ve-9.2",
        first_release: &[5, 1, 2],
        since: 4,
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 9 (HA 5.1.2 or later)", kvm::PROXMOX),
        counts_unmanaged_guests: Some(true),
    },
    distribution("openshift", "OpenShift Virtualization", kvm::OPENSHIFT),
    distribution("harvester", "Harvester", kvm::HARVESTER),
];

/// A distribution of KubeVirt. They differ in their limit of pods and in their storage.
const fn distribution(key: &'static str, name: &'static str, facts: Platform) -> Version {
    let facts = named_row(PlatformId::KubeVirt, name, facts);
    Version { key, first_release: &[], since: 10, facts, counts_unmanaged_guests: None }
}
