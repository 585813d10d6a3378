//! Findings of an import that affect a check of the verdict.
//!
//! They are part of the plan, so that saving or sharing it cannot change the verdict.

use serde::{Deserialize, Serialize};

/// The problem codes that have a meaning in stored notes.
const ASSUMED_PLATFORM: u32 = 3412;
const LOCAL_STORAGE: u32 = 3433;
const STOPPED_VMS: u32 = 3434;
const ASSUMED_VCPUS: u32 = 3461;
const NEEDS_INSPECTION: u32 = 3436;
const WITNESS_IS_DOWN: u32 = 3437;
const MEMORY_TIERING: u32 = 3446;
const NEW_STORAGE: u32 = 3471;
const INCOMPLETE: u32 = 3427;
const DOUBTFUL_HOST: u32 = 3428;
const ASSUMED_HARMLESS: u32 = 3479;
const HOST_USAGE: u32 = 3481;
const ASSUMED_COUNTS: u32 = 3485;
const UNREAD_HOST: u32 = 3493;
const DIFFERING_HOST: u32 = 3494;
const REMOVABLE_DEVICE: u32 = 3495;
const NO_FENCING: u32 = 3497;
const PLANNED_HOSTS: u32 = 3498;
const MERGED_DATACENTERS: u32 = 3473;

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
    /// The part of the plan that an inventory note with a text concerns. `None`: both parts.
    pub part: Option<PlanPart>,
    /// The finding in complete sentences. Links without names omit it.
    pub text: Option<String>,
    /// The VMs that the finding concerns. It ends when the last of them is removed.
    pub vms: Vec<String>,
    /// The same for hosts. A note without either concerns the cluster.
    pub hosts: Vec<String>,
    /// The placement rules that came from the cluster. An update removes them when the cluster has.
    pub rules: Vec<String>,
}

/// The hosts or the VMs of a plan, which can be imported separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PlanPart {
    /// The hosts.
    Hosts,
    /// The VMs.
    Vms,
}

impl PlanPart {
    /// The start of [`ImportNote::full_text`] for this part. Plan files store it, so it must not change.
    pub fn note_prefix(self) -> &'static str {
        match self {
            PlanPart::Hosts => "Host list: ",
            PlanPart::Vms => "VM list: ",
        }
    }

    /// Ties a note that affects the verdict to these hosts or VMs, if they are few.
    pub fn set_subjects(self, note: &mut ImportNote, names: Vec<String>) {
        const MAX_SUBJECTS: usize = 50;
        match self {
            _ if names.len() > MAX_SUBJECTS || note.result == NoteResult::Read => {}
            PlanPart::Hosts => note.hosts = names,
            PlanPart::Vms => note.vms = names,
        }
    }
}

/// The effect of an [`ImportNote`] on its check, from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
pub enum NoteResult {
    /// The input has everything that the check needs.
    Read,
    /// This kind of export cannot contain what the check needs. The check is unconfirmed.
    NotExported,
    /// The input contains something relevant that could not be used. The check is unconfirmed.
    #[default]
    Unread,
    /// The input shows that the check fails.
    Failed,
}

impl ImportNote {
    /// The text after the name of its part, as in "VM list: Each row is read as one VM."
    pub fn full_text(&self) -> Option<String> {
        Some([self.part.map_or("", PlanPart::note_prefix), self.text.as_deref()?].concat())
    }

    /// The same, or `fallback` for a note without a text.
    pub fn full_text_or(&self, fallback: &str) -> String {
        self.full_text().unwrap_or_else(|| fallback.to_owned())
    }

    /// Removes the text, which may contain names.
    pub fn clear_text(&mut self) {
        (self.part, self.text) = (None, None);
    }

    /// Whether the note only reports data that its kind of export never has.
    pub fn is_gap(&self) -> bool {
        self.result == NoteResult::NotExported && self.code.is_none()
    }

    /// Whether the note only confirms a check for which another note has a worse result.
    pub(super) fn is_contradicted_by(&self, other: &ImportNote) -> bool {
        self.result == NoteResult::Read
            && self.code.is_none()
            && self.text.is_none()
            && other.check == self.check
            && other.result > self.result
    }

    /// Whether the note has no subjects, and differs from `other` only in its text and code.
    pub(super) fn is_similar_to(&self, other: &ImportNote) -> bool {
        self.vms.is_empty()
            && self.hosts.is_empty()
            && (self.check, self.result, self.part) == (other.check, other.result, other.part)
    }

    /// Whether the note records that the import guessed the platform.
    pub fn is_platform_guess(&self) -> bool {
        self.code == Some(ASSUMED_PLATFORM)
    }

    /// Whether the note concerns only powered-off VMs. It counts as [`NoteResult::Unread`] if the plan counts them.
    pub fn is_about_stopped_vms(&self) -> bool {
        self.code == Some(STOPPED_VMS)
    }

    /// Whether the note reports disks or devices that other hosts cannot reach.
    pub fn is_about_local_storage(&self) -> bool {
        self.code == Some(LOCAL_STORAGE)
    }

    /// Whether the note reports VMs without a vCPU count.
    pub fn is_about_vcpus(&self) -> bool {
        self.code == Some(ASSUMED_VCPUS)
    }

    /// Whether the note reports memory tiering, and is not resolved. It affects its check only if the
    /// VMs do not fit in DRAM.
    pub fn limits_to_dram(&self) -> bool {
        self.code == Some(MEMORY_TIERING) && self.result != NoteResult::Read
    }

    /// Whether importing the same cluster again would give the same note.
    pub fn needs_inspection(&self) -> bool {
        matches!(self.code, Some(NEEDS_INSPECTION | NO_FENCING | MERGED_DATACENTERS))
            || self.is_about_removable_device()
    }

    /// Whether the note reports ports, TPM certificates or bind mounts, which a step before a move
    /// deals with.
    pub(crate) fn is_about_removable_device(&self) -> bool {
        self.code == Some(REMOVABLE_DEVICE)
    }

    /// Whether the note asks for the capacity of storage that has replaced the imported one.
    pub fn is_about_new_storage(&self) -> bool {
        self.code == Some(NEW_STORAGE)
    }

    /// Whether the note reports the memory in use on the hosts. It matters only while VMs are missing.
    pub fn is_about_host_usage(&self) -> bool {
        self.code == Some(HOST_USAGE)
    }

    /// Whether the changes of a fix have assumed that a doubt is harmless.
    pub fn is_assumed_harmless(&self) -> bool {
        self.code == Some(ASSUMED_HARMLESS)
    }

    /// Whether the note records that each row of a table is assumed to be one VM.
    pub fn assumes_single_vms(&self) -> bool {
        self.code == Some(ASSUMED_COUNTS)
    }

    /// Whether the note reports that the inventory lacks VMs, and is not resolved.
    pub fn reports_missing_vms(&self) -> bool {
        self.code == Some(INCOMPLETE)
            && self.result != NoteResult::Read
            && self.part != Some(PlanPart::Hosts)
    }

    /// Whether the note asks if its hosts belong to the cluster, and is not resolved.
    pub fn questions_hosts(&self) -> bool {
        matches!(self.code, Some(DOUBTFUL_HOST | DIFFERING_HOST))
            && self.result == NoteResult::Unread
            && !self.hosts.is_empty()
    }

    /// Whether it asks that only because they are empty and differ from the others. It then affects
    /// its check only if the result depends on them.
    pub fn questions_differing_hosts(&self) -> bool {
        self.code == Some(DIFFERING_HOST) && self.questions_hosts()
    }

    /// Whether the note reports that the row of a host is left out, and is not resolved.
    pub fn reports_unread_host(&self) -> bool {
        self.code == Some(UNREAD_HOST) && self.result != NoteResult::Read
    }

    /// Whether the note reports planned hosts that an update has not confirmed.
    pub fn is_about_planned_hosts(&self) -> bool {
        self.code == Some(PLANNED_HOSTS)
    }

    /// Whether the note reports a witness that exists, but is not online.
    pub fn is_about_failed_witness(&self) -> bool {
        self.code == Some(WITNESS_IS_DOWN)
    }

    /// Creates a note with a text and no problem code.
    pub fn new(check: CheckKind, result: NoteResult, text: impl Into<String>) -> ImportNote {
        ImportNote { text: Some(text.into()), check, result, ..ImportNote::default() }
    }

    /// Creates an inventory note that the hosts or the VMs could not be read completely.
    pub fn unread_part(part: PlanPart, code: u16, text: impl Into<String>) -> ImportNote {
        let note = ImportNote::new(CheckKind::Inventory, NoteResult::Unread, text);
        ImportNote { part: Some(part), code: Some(code.into()), ..note }
    }

    /// Creates a note that the input has everything that `check` needs.
    pub fn read(check: CheckKind) -> ImportNote {
        ImportNote { check, result: NoteResult::Read, ..ImportNote::default() }
    }
}
