//! The versions that refine a [`PlatformId`], which cannot gain variants. A new version is one row.

use super::{PlatformId, kvm, row, xen};
use crate::model::ClusterManager;
use crate::model::platform::{Fact, Platform, sizes};

/// A row of [`VERSIONS`].
pub(in crate::model::platform) struct Version {
    pub key: &'static str,
    /// The first release number that this row describes. For Proxmox VE, it is the version of
    /// pve-ha-manager.
    pub first_release: &'static [u32],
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
        facts: named_row(PlatformId::XenServer8, "XenServer 9", XENSERVER_9),
        counts_unmanaged_guests: None,
    },
    Version {
        key: "proxmox-ve-8",
        first_release: &[4],
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 8", kvm::PROXMOX),
        counts_unmanaged_guests: Some(false),
    },
    Version {
        key: "proxmox-ve-9.0",
        first_release: &[5],
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 9 (HA before 5.1.2)", kvm::PROXMOX),
        counts_unmanaged_guests: Some(false),
    },
    // Source: pve-ha-manager, debian/changelog. Proxmox VE 9.1 got this release as an update.
    Version {
        key: "proxmox-ve-9.2",
        first_release: &[5, 1, 2],
        facts: named_row(PlatformId::Proxmox, "Proxmox VE 9 (HA 5.1.2 or later)", kvm::PROXMOX),
        counts_unmanaged_guests: Some(true),
    },
];

/// A cluster manager of KVM. It is selected like a version, but a plan stores it as `policy.manager`.
pub(in crate::model::platform) struct Managed {
    pub manager: ClusterManager,
    /// The keys that select it beside that of its row.
    pub aliases: &'static [&'static str],
    /// Its name in a selection list.
    pub label: &'static str,
    /// Whether it is one product with this manager. A plan also stores it as `platformVersion`.
    pub is_distribution: bool,
    pub row: Version,
}

impl Managed {
    const fn new(
        manager: ClusterManager,
        key: &'static str,
        name: &'static str,
        facts: Platform,
    ) -> Managed {
        let facts = named_row(PlatformId::KvmPacemaker, name, facts);
        let row = Version { key, first_release: &[], facts, counts_unmanaged_guests: None };
        Managed { manager, aliases: &[], label: name, is_distribution: false, row }
    }

    const fn kubevirt(
        key: &'static str,
        name: &'static str,
        pod_limit: Fact<Option<u32>>,
    ) -> Managed {
        let facts = Platform { vms_per_host: pod_limit, ..kvm::KUBEVIRT };
        Managed {
            is_distribution: true,
            ..Managed::new(ClusterManager::KubeVirt, key, name, facts)
        }
    }
}

/// The managers other than Pacemaker. KubeVirt is the first, and precedes its distributions.
pub(in crate::model::platform) static MANAGERS: [Managed; 7] = [
    Managed::new(ClusterManager::KubeVirt, "kubevirt", "KubeVirt", kvm::KUBEVIRT),
    Managed {
        aliases: &["openshift-virtualization"],
        ..Managed::kubevirt("openshift", "OpenShift Virtualization", kvm::OPENSHIFT_VMS_PER_HOST)
    },
    Managed::kubevirt("harvester", "Harvester", kvm::HARVESTER_VMS_PER_HOST),
    Managed::new(ClusterManager::CloudStack, "cloudstack", "KVM with CloudStack", kvm::MANAGED),
    Managed::new(ClusterManager::OpenStack, "openstack", "KVM with OpenStack", kvm::MANAGED),
    Managed::new(ClusterManager::Ovirt, "ovirt", "KVM with oVirt", kvm::MANAGED),
    Managed {
        aliases: &["opennebula"],
        label: "KVM with OpenNebula or another cluster manager",
        ..Managed::new(
            ClusterManager::Other,
            "kvm-other",
            "KVM with another cluster manager",
            kvm::MANAGED,
        )
    },
];
