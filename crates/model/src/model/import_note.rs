//! Findings of an import that affect a check of the verdict.
//!
//! They are part of the plan, so that saving or sharing it cannot change the verdict.

use serde::{Deserialize, Serialize};

/// The problem codes that have a meaning in stored notes.
const ASSUMED_PLATFORM: u32 = 3412;
const LOCAL_STORAGE: u32 = 3433;
const STOPPED_VMS: u32 = 3434;

/// A check of the verdict.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub enum CheckKind {
    /// All protected VMs fit after the failures, within the platform's limits.
    Capacity,
    /// The platform's scheduler finds a host for each of them.
    Restart,
    /// The cluster keeps quorum.
    Quorum,
    /// All disks stay available.
    Storage,
    /// The placement rules are known, and the hard ones can be kept.
    Rules,
    /// HA is enabled.
    Ha,
    /// The ratio of vCPUs to cores stays within its limit.
    Cpu,
    /// The inventory was read completely.
    #[default]
    Inventory,
}

/// A finding of an import about one check of one cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ImportNote {
    /// The check that the note affects.
    pub check: CheckKind,
    /// The effect on that check.
    pub result: NoteResult,
    /// The number of the problem that the import reported, such as 3418.
    pub code: Option<u32>,
    /// The finding in complete sentences. Links without names omit it.
    pub text: Option<String>,
}

/// The effect of an [`ImportNote`] on its check, from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
pub enum NoteResult {
    /// The input has everything that the check needs.
    Read,
    /// This kind of export cannot contain what the check needs. The check is unconfirmed.
    NotExported,
    /// The input contains something relevant that could not be used. The check is unconfirmed, and a
    /// requirement is not met.
    #[default]
    Unread,
    /// The input shows that the check fails.
    Failed,
}

impl ImportNote {
    /// Whether the note records that the import guessed the platform.
    #[doc(hidden)]
    pub fn is_platform_guess(&self) -> bool {
        self.code == Some(ASSUMED_PLATFORM)
    }

    /// Whether the note concerns only powered-off VMs. It counts as [`NoteResult::Unread`] if the plan counts them.
    #[doc(hidden)]
    pub fn is_about_stopped_vms(&self) -> bool {
        self.code == Some(STOPPED_VMS)
    }

    /// Whether the note reports disks or devices that other hosts cannot reach.
    #[doc(hidden)]
    pub fn is_about_local_storage(&self) -> bool {
        self.code == Some(LOCAL_STORAGE)
    }

    /// Creates a note with a text and no problem code.
    pub fn new(check: CheckKind, result: NoteResult, text: impl Into<String>) -> ImportNote {
        ImportNote {
            text: Some(text.into()),
            check,
            result,
            code: None,
        }
    }

    /// Creates a note that the input has everything that `check` needs.
    pub fn read(check: CheckKind) -> ImportNote {
        ImportNote {
            check,
            result: NoteResult::Read,
            ..ImportNote::default()
        }
    }
}
