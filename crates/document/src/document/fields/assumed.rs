//! The plan file fields that mark values as assumed.

use serde::{Deserialize, Serialize};

use super::super::number::{Gigabits, Mib, Ratio, Whole};
use super::{Protection, QuorumRule, StorageKind};

/// The values that Headroom has assumed. Each applies only while the field of the same name has that value.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Assumed {
    /// The platform of a cluster that was typed without one.
    pub platform: Option<String>,
    /// The host reserves that an import has estimated, in MiB.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reserve_mib: Vec<Mib>,
    /// The limit of vCPUs for each core, for VMs that are sized by their peak load.
    pub vcpus_per_core: Option<Ratio>,
    /// The quorum rule that an inventory suggests.
    pub quorum: Option<QuorumRule>,
    /// The link speed that the hosts' adapters suggest, in Gbit/s (10^9 bits).
    pub link_gigabits_per_second: Option<Gigabits>,
    /// The storage type that an inventory or a change of platform suggests.
    pub kind: Option<StorageKind>,
    /// The default data protection from before hosts were added or removed.
    pub protection: Option<Protection>,
    /// The limit of VMs on a host, from a pod limit and an assumed number of other pods.
    #[cfg_attr(feature = "schema", schemars(extend("since9" = true)))]
    pub vms_per_host: Option<Whole>,
}
