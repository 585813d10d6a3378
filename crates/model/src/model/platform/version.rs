//! Versions that refine a platform.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::table::versions::{MANAGERS, Managed, VERSIONS, Version};
use super::{Platform, PlatformId};
use crate::model::ClusterManager;

/// A version of a platform that has no [`PlatformId`] of its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlatformVersion(u16);

impl PlatformVersion {
    /// Selects KubeVirt in a request.
    pub const KUBEVIRT: PlatformVersion = PlatformVersion(u16::MAX);

    /// What selects each cluster manager of KVM other than Pacemaker in a request. They are not among
    /// [`PlatformVersion::all`], because a plan stores them as `policy.manager`.
    pub fn managers() -> impl Iterator<Item = PlatformVersion> {
        (0..=u16::MAX).rev().take(MANAGERS.len()).map(PlatformVersion)
    }

    /// Every version. Those of one platform are ordered from old to new.
    pub fn all() -> impl Iterator<Item = PlatformVersion> {
        (0..).take(VERSIONS.len()).map(PlatformVersion)
    }

    /// The version with this key. A key such as `kubevirt` or `ovirt` selects KVM with that manager.
    pub fn from_key(key: &str) -> Option<PlatformVersion> {
        Self::all().chain(Self::managers()).find(|version| version.keys().any(|own| own == key))
    }

    /// The version that covers a release number such as `5.1.2`. For Proxmox VE, pass that of pve-ha-manager.
    pub fn from_release(base: PlatformId, release: &str) -> Option<PlatformVersion> {
        let parts = release.split(|letter: char| !letter.is_ascii_digit());
        let numbers: Vec<u32> = parts.map_while(|part| part.parse().ok()).collect();
        base.versions().filter(|version| version.row().first_release <= numbers.as_slice()).last()
    }

    fn row(self) -> &'static Version {
        self.managed().map_or_else(|| &VERSIONS[usize::from(self.0)], |managed| &managed.row)
    }

    fn managed(self) -> Option<&'static Managed> {
        MANAGERS.get(usize::from(u16::MAX - self.0))
    }

    /// The cluster manager that it selects, if it is one of [`PlatformVersion::managers`].
    pub fn manager(self) -> Option<ClusterManager> {
        self.managed().map(|managed| managed.manager)
    }

    /// Whether it is one product with a cluster manager, as Harvester is with KubeVirt.
    pub fn is_distribution(self) -> bool {
        self.managed().is_some_and(|managed| managed.is_distribution)
    }

    /// The versions and distributions, which a plan stores as `platformVersion`.
    pub fn stored() -> impl Iterator<Item = PlatformVersion> {
        Self::all().chain(Self::managers().filter(|manager| manager.is_distribution()))
    }

    /// Its key, and the other keys that select it.
    pub fn keys(self) -> impl Iterator<Item = &'static str> {
        let aliases = self.managed().map_or(&[][..], |managed| managed.aliases);
        std::iter::once(self.key()).chain(aliases.iter().copied())
    }

    /// Its key in plan files and on the command line.
    pub fn key(self) -> &'static str {
        self.row().key
    }

    /// The platform that it refines.
    pub fn base(self) -> PlatformId {
        self.facts().id
    }

    /// Its facts. Their `id` and `key` are those of the base platform.
    pub fn facts(self) -> &'static Platform {
        &self.row().facts
    }

    /// Whether the HA manager counts guests outside HA when it chooses a host. `None`: not applicable.
    pub fn counts_unmanaged_guests(self) -> Option<bool> {
        self.row().counts_unmanaged_guests
    }
}

impl fmt::Debug for PlatformVersion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.key())
    }
}

impl Serialize for PlatformVersion {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.key())
    }
}

impl<'de> Deserialize<'de> for PlatformVersion {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let key = String::deserialize(deserializer)?;
        Self::from_key(&key).ok_or_else(|| de::Error::custom("unknown platform version"))
    }
}

impl PlatformId {
    /// The versions that refine this platform, oldest first.
    pub fn versions(self) -> impl Iterator<Item = PlatformVersion> {
        PlatformVersion::all().filter(move |version| version.base() == self)
    }

    /// The keys and facts of this platform, its cluster managers and its versions, for a selection list.
    pub fn choices(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        self.with_managers().chain(self.versions().map(|version| (version.key(), version.facts())))
    }

    /// The same without versions.
    pub fn with_managers(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        let managers = PlatformVersion::managers().filter(move |manager| manager.base() == self);
        let managers = managers.map(|manager| (manager.key(), manager.facts()));
        std::iter::once((self.facts().key, self.facts())).chain(managers)
    }

    /// The same for a comparison. It omits distributions, and the managers that size hosts and VMs as KVM does.
    pub fn products(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        let kubevirt = PlatformVersion::KUBEVIRT.key();
        self.with_managers().filter(move |(key, facts)| *key == facts.key || *key == kubevirt)
    }
}

impl Platform {
    /// Whether these are the facts of KubeVirt, which has the `id` and the `key` of KVM with Pacemaker.
    pub fn is_kubevirt(&self) -> bool {
        self.id == PlatformId::KvmPacemaker
            && self.managed().is_some_and(|managed| managed.manager == ClusterManager::KubeVirt)
    }

    /// The name in a selection list.
    pub fn choice_label(&self) -> &'static str {
        self.managed().map_or(self.name, |managed| managed.label)
    }

    fn managed(&self) -> Option<&'static Managed> {
        MANAGERS.iter().find(|managed| managed.row.facts.name == self.name)
    }
}
