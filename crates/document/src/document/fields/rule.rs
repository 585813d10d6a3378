//! The plan file fields of a placement rule.

use serde::{Deserialize, Serialize};

use super::keywords::{FailureUnit, RuleKind};

/// An affinity or anti-affinity rule.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PlacementRule {
    /// The name that VMs list in their `rules`.
    pub name: String,
    /// Whether its VMs run together or separately.
    pub kind: RuleKind,
    /// Whether it applies even if a VM must stay down. Default: true for affinity, otherwise `policy.antiAffinityIsHard`.
    pub hard: Option<bool>,
    /// What its VMs share, or must not share. Default: a host.
    pub by: Option<FailureUnit>,
}
