//! Named affinity and anti-affinity rules.

use serde::{Deserialize, Serialize};

use super::FailureUnit;

/// A rule for all VMs that list its name in [`super::VmGroup::rules`].
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PlacementRule {
    /// The name by which VMs refer to the rule.
    pub name: String,
    /// Whether its VMs run together or separately.
    pub kind: RuleKind,
    /// Whether the rule applies even if a VM must stay down for it. `None` means hard for affinity, and
    /// [`super::FailoverPolicy::anti_affinity_is_hard`] for anti-affinity.
    pub hard: Option<bool>,
    /// The rule's scope, which is the kind of location that its VMs must or must not share.
    pub by: FailureUnit,
}

/// Whether the VMs of a rule run together or separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub enum RuleKind {
    /// The VMs run together.
    Affinity,
    /// No two of the VMs run together.
    #[default]
    AntiAffinity,
}

impl RuleKind {
    /// Whether a rule of this kind is hard unless it specifies otherwise.
    pub fn is_hard_by_default(self, anti_affinity_is_hard: bool) -> bool {
        self == RuleKind::Affinity || anti_affinity_is_hard
    }
}
