//! The plan file fields of an import note.

use serde::{Deserialize, Serialize};

use super::super::number::Whole;
use super::keywords::{CheckKind, NoteResult};

/// A finding of the import that affects a check of the verdict.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ImportNote {
    /// The check that it affects.
    pub check: CheckKind,
    /// The effect on that check. With `read`, the input has what the check needs. With `not-exported`, this kind of
    /// export cannot contain it, so the check is unconfirmed. With `unread`, relevant input could not be used, which
    /// also fails `--require`. With `failed`, the check fails.
    pub result: NoteResult,
    /// The number of the problem that the import reported, such as 3418.
    pub code: Option<Whole>,
    /// The finding, shown as the reason of the check.
    pub text: Option<String>,
    /// The VMs that it concerns. It ends when the last of them is removed. An import lists at most 50. Empty: the
    /// cluster.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vms: Vec<String>,
    /// The hosts that it concerns. It ends when the last of them is removed. An import lists at most 50. Empty: the
    /// cluster.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hosts: Vec<String>,
    /// The placement rules that came from the cluster. An update keeps all others.
    #[cfg_attr(feature = "schema", schemars(extend("since5" = true)))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<String>,
}
