//! Versions that refine a platform.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::table::versions::{VERSIONS, Version};
use super::{Platform, PlatformId, canonical_key};

/// A version or distribution of a platform that has no [`PlatformId`] of its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlatformVersion(u16);

impl PlatformVersion {
    /// Every version. Those of one platform are ordered from old to new.
    pub fn all() -> impl Iterator<Item = PlatformVersion> {
        (0..).take(VERSIONS.len()).map(PlatformVersion)
    }

    /// The version with this key.
    pub fn from_key(key: &str) -> Option<PlatformVersion> {
        Self::all().find(|version| version.key() == canonical_key(key))
    }

    /// The version that covers a release number such as `5.1.2`. For Proxmox VE, pass that of pve-ha-manager.
    pub fn from_release(base: PlatformId, release: &str) -> Option<PlatformVersion> {
        let parts = release.split(|letter: char| !letter.is_ascii_digit());
        let numbers: Vec<u32> = parts.map_while(|part| part.parse().ok()).collect();
        base.versions().filter(|version| version.row().first_release <= numbers.as_slice()).last()
    }

    fn row(self) -> &'static Version {
        &VERSIONS[usize::from(self.0)]
    }

    /// The plan file version that introduced it.
    pub fn since(self) -> u32 {
        self.row().since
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
    pub fn choices(self) -> impl Iterator<Item = (&'static str, &'static Platform)> {
        let versions = self.versions().map(|version| (version.key(), version.facts()));
        std::iter::once((self.facts().key, self.facts())).chain(versions)
    }
}
