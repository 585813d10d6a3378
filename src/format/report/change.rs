//! The JSON form of a change to a cluster.

use serde::{Deserialize, Serialize};

use crate::what_if::Change;

/// Defines `ClusterChange` as a serializable mirror of [`Change`], with conversions in both
/// directions.
macro_rules! cluster_changes {
    ($($variant:ident { $($field:ident: $kind:ty),* })*) => {
        /// A change to a cluster; `docs/reference/changes.md` describes each type.
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(tag = "type", rename_all = "kebab-case", rename_all_fields = "camelCase", deny_unknown_fields)]
        #[non_exhaustive]
        pub enum ClusterChange {
            $($variant { $($field: $kind),* }),*
        }

        impl ClusterChange {
            pub(crate) fn into_change(self) -> Change {
                match self {
                    $(ClusterChange::$variant { $($field),* } => Change::$variant { $($field),* }),*
                }
            }

            pub(crate) fn list(changes: &[Change]) -> Vec<ClusterChange> {
                let converted = changes.iter().cloned().filter_map(|change| match change {
                    $(Change::$variant { $($field),* } => Some(ClusterChange::$variant { $($field),* }),)*
                    _ => None,
                });
                converted.collect()
            }
        }
    };
}

cluster_changes! {
    AddVms { count: u32, memory_mib: u32, vcpus: u32 }
    RemoveVm { vm: String }
    ResizeVm { vm: String, memory_mib: u32, vcpus: u32 }
    MoveVm { vm: String, host: String }
    AddHosts { count: u32, memory_mib: u32, cores: u32 }
    ResizeHost { host: String, memory_mib: u32, cores: u32 }
    Drain { host: String }
    Retire { host: String }
    Fail { host: String }
    PowerOff { host: String }
    Set { key: String, value: String }
    SetPriority { vm: String, priority: String }
    PreferHosts { vm: String, hosts: Vec<String> }
    RestrictHosts { vm: String, hosts: Vec<String> }
    RemoveRule { rule: String }
    Grow { months: u32 }
}
