//! The file with everything that a browser has saved.
//!
//! It extends the format of [`headroom_document::plans`], so the CLI reads its plans and fleets as
//! clusters. Files of earlier releases have only `plans`, among which are their versions.

use headroom_document::plans::Kind;
use serde::{Deserialize, Serialize};

use super::open::OpenError;

/// The content of a backup.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Backup {
    format: Kind,
    version: u32,
    /// The stored text of each plan and fleet, even if it is unreadable.
    pub plans: Vec<String>,
    /// The identity of each of those, in the same order.
    pub saved: Vec<SavedRecord>,
    pub versions: Vec<VersionRecord>,
    /// The ID of a plan, and the stored text of its proposal.
    pub proposals: Vec<(String, String)>,
}

/// The identity of a plan or a fleet.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SavedRecord {
    pub id: String,
    /// When it was saved, in ms since 1970.
    pub time: u64,
}

/// An earlier state of a plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct VersionRecord {
    /// The ID of its plan, which may be a cluster of a fleet.
    pub plan: String,
    /// When it was saved, in ms since 1970.
    pub time: u64,
    /// Why it was saved, as in its storage key.
    pub reason: String,
    pub text: String,
}

impl Default for Backup {
    fn default() -> Backup {
        Backup {
            format: Kind::Stored,
            version: 1,
            plans: Vec::new(),
            saved: Vec::new(),
            versions: Vec::new(),
            proposals: Vec::new(),
        }
    }
}

impl Backup {
    /// Reads a file that is known to be a backup. It opens whole or not at all.
    pub fn parse(text: &str) -> Result<Backup, OpenError> {
        serde_json::from_str(text).map_err(|cause| OpenError {
            cause: format!("The backup is damaged: {cause}."),
            action: "Save it again.".to_owned(),
        })
    }

    /// The file as JSON.
    pub fn to_json(&self) -> String {
        // Strings and numbers can always be written.
        serde_json::to_string(self).unwrap_or_default()
    }
}
