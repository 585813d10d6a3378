//! The datastores that a cluster shares with others.
//!
//! A plan identifies each by a hash, so it contains no name from another cluster.

use super::Plan;
use crate::units::DiskSpace;

/// The last part of an entry for a datastore that only some hosts of the cluster mount.
const SOME_HOSTS: &str = ":some";

/// A datastore that hosts of other clusters mount too.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SharedDatastore {
    /// The same in every cluster that mounts it.
    pub id: String,
    /// The space that the VMs of this cluster use on it.
    pub used: DiskSpace,
    /// Whether every host of this cluster mounts it.
    pub is_on_all_hosts: bool,
}

impl SharedDatastore {
    fn parse(entry: &str) -> Option<SharedDatastore> {
        let partial = entry.strip_suffix(SOME_HOSTS);
        let (id, gigabytes) = partial.unwrap_or(entry).split_once(':')?;
        let used = DiskSpace::from_gigabytes(gigabytes.parse::<u32>().ok()?.into());
        Some(SharedDatastore { id: id.to_owned(), used, is_on_all_hosts: partial.is_none() })
    }

    fn entry(&self) -> String {
        let suffix = if self.is_on_all_hosts { "" } else { SOME_HOSTS };
        format!("{}:{}{suffix}", self.id, self.used.bytes().div_ceil(1_000_000_000))
    }
}

impl Plan {
    /// The datastores that other clusters mount too. `None` if the plan lists none, or if an entry is invalid.
    pub fn shared_datastores(&self) -> Option<Vec<SharedDatastore>> {
        let entries =
            Some(&self.storage.space_by_datastore).filter(|entries| !entries.is_empty())?;
        entries.iter().map(|entry| SharedDatastore::parse(entry)).collect()
    }

    /// Replaces that list.
    pub fn set_shared_datastores(&mut self, datastores: &[SharedDatastore]) {
        self.storage.space_by_datastore = datastores.iter().map(SharedDatastore::entry).collect();
    }
}
