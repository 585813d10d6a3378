//! The settings of a placement rule.

use super::fields::{Field, always, optional};
use crate::model::PlacementRule;

/// The settings of a placement rule.
pub static RULE: &[Field<PlacementRule>] = &[
    always!(PlacementRule, name: "rules[].name", "Rule name").required().since(3),
    always!(PlacementRule, kind: "rules[].kind", "Rule type").required().since(3),
    optional!(PlacementRule, hard: "rules[].hard", "Hard rule")
        .placeholder("default")
        .help("A hard rule applies even if a VM must stay down for it.")
        .since(3),
    always!(PlacementRule, by: "rules[].by", "Scope")
        .help("What the VMs share, or must not share.")
        .since(3),
];
