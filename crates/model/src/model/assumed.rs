//! The record of which values in a plan are assumed, and were neither entered nor read.
//!
//! Invariant: a mark includes its value, and holds only while the field has that value.

use serde::{Deserialize, Serialize};

/// A field that can contain an assumed value. Any other field is blank while its value is assumed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Assumable {
    /// The platform of a typed cluster.
    Platform,
    /// The reserves of hosts. Each assumed amount is recorded once, for all hosts that have it.
    HostReserve,
    /// The limit of vCPUs for each core.
    VcpusPerCore,
    /// The quorum rule.
    Quorum,
    /// The speed of the migration link.
    LinkSpeed,
    /// The type of the first storage pool.
    StorageKind,
    /// The data protection of that pool.
    Protection,
    /// The limit of VMs on a host.
    VmsPerHost,
}

impl Assumable {
    /// All such fields.
    pub const ALL: [Assumable; 8] = [
        Assumable::Platform,
        Assumable::HostReserve,
        Assumable::VcpusPerCore,
        Assumable::Quorum,
        Assumable::LinkSpeed,
        Assumable::StorageKind,
        Assumable::Protection,
        Assumable::VmsPerHost,
    ];

    /// Its path in a plan file.
    pub fn path(self) -> &'static str {
        match self {
            Assumable::Platform => "platform",
            Assumable::HostReserve => "hosts[].reserveMib",
            Assumable::VcpusPerCore => "policy.vcpusPerCore",
            Assumable::Quorum => "policy.quorum",
            Assumable::LinkSpeed => "network.linkGigabitsPerSecond",
            Assumable::StorageKind => "storage.kind",
            Assumable::Protection => "storage.protection",
            Assumable::VmsPerHost => "policy.vmsPerHost",
        }
    }

    /// The field with this path.
    pub fn from_path(path: &str) -> Option<Assumable> {
        Assumable::ALL.into_iter().find(|field| field.path() == path)
    }
}

/// The marks of a plan's assumed values. [`Plan::is_assumed`](super::Plan::is_assumed) reads them.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Assumed {
    /// Each field with its [`Assumable::value`], or with a reserve in KiB. The list is sorted.
    pub(super) marks: Vec<(Assumable, u64)>,
    /// Whether the hosts with the default clock really have it.
    pub(super) is_clock_known: bool,
}

impl Assumed {
    /// These marks, with the changes from `before` to `after`.
    pub fn rebased(&self, before: &Assumed, after: &Assumed) -> Assumed {
        let mut merged = self.clone();
        merged.marks.retain(|mark| after.marks.contains(mark) || !before.marks.contains(mark));
        for &(field, value) in after.marks.iter().filter(|mark| !before.marks.contains(mark)) {
            merged.insert(field, value);
        }
        if before.is_clock_known != after.is_clock_known {
            merged.is_clock_known = after.is_clock_known;
        }
        merged
    }

    pub(super) fn contains(&self, field: Assumable, value: u64) -> bool {
        self.marks.contains(&(field, value))
    }

    pub(super) fn insert(&mut self, field: Assumable, value: u64) {
        if let Err(position) = self.marks.binary_search(&(field, value)) {
            self.marks.insert(position, (field, value));
        }
    }
}
