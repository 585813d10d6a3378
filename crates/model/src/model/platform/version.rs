//! Versions that refine a platform.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::table::versions::{KUBEVIRT, VERSIONS, Version};
use super::{Platform, PlatformId};

/// A version of a platform that has no [`PlatformId`] of its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlatformVersion(u16);

impl PlatformVersion {
    /// Selects KubeVirt in a request. It is not among [`PlatformVersion::all`], because a plan stores
    /// it as `policy.manager`.
    #[doc(hidden)]
    pub const KUBEVIRT: PlatformVersion = PlatformVersion(u16::MAX);

    /// The keys that select KubeVirt.
    #[doc(hidden)]
    pub const KUBEVIRT_KEYS: [&str; 4] =
        ["kubevirt", "openshift", "openshift-virtualization", "harvester"];

    /// Every version. Those of one platform are ordered from old to new.
    pub fn all() -> impl Iterator<Item = PlatformVersion> {
        (0..).take(VERSIONS.len()).map(PlatformVersion)
    }

    /// The version with this key. `kubevirt`, `openshift` and `harvester` select KubeVirt.
    pub fn from_key(key: &str) -> Option<PlatformVersion> {
        let kubevirt = Self::KUBEVIRT_KEYS.contains(&key).then_some(Self::KUBEVIRT);
        Self::all().find(|version| version.key() == key).or(kubevirt)
    }

    /// The version that covers a release number such as `5.1.2`. For Proxmox VE, pass that of pve-ha-manager.
    pub fn from_release(base: PlatformId, release: &str) -> Option<PlatformVersion> {
        let parts = release.split(|letter: char| !letter.is_ascii_digit());
        let numbers: Vec<u32> = parts.map_while(|part| part.parse().ok()).collect();
        base.versions().filter(|version| version.row().first_release <= numbers.as_slice()).last()
    }

    fn row(self) -> &'static Version {
        VERSIONS.get(usize::from(self.0)).unwrap_or(&KUBEVIRT)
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

    /// The keys and facts of this platform and its versions, for a selection list.
    #[doc(hidden)]
    pub fn choices(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        let versions = self.versions().map(|version| (version.key(), version.facts()));
        self.products().chain(versions)
    }

    /// The same without versions: this platform, and any other product that has its ID.
    #[doc(hidden)]
    pub fn products(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        let other = (self == KUBEVIRT.facts.id).then_some((KUBEVIRT.key, &KUBEVIRT.facts));
        std::iter::once((self.facts().key, self.facts())).chain(other)
    }
}
