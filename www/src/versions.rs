//! Saves a plan to browser storage without losing another tab's document.
//!
//! A *version* is a backup copy of a plan's JSON document. [`VersionedPlanStore::replace`] first
//! copies the stored document to a version, unless this tab wrote it. If the copy fails, nothing is
//! stored. The exception is the first edit of an opened plan, which undo can revert.
//!
//! Versions stay until the user deletes them, with two exceptions:
//!
//! 1. Of the versions made before an edit, the newest [`MAX_CHANGED`] are kept. So is the newest
//!    for each name of each plan, so that renaming a plan leaves a version with the old name.
//! 2. Of the documents that another tab wrote for a plan, only the newest is kept.
//!
//! Once a plan has [`MAX_PROTECTED`] versions from other tabs, saving it stops until the user
//! deletes some. Identical documents of one plan count as one version. Versions in storage format 1
//! belong to no plan, and are never dropped.

use std::collections::BTreeSet;

/// The key prefix of a plan's document. The plan ID follows it.
pub const PLAN_PREFIX: &str = "headroom.plan.v2.";
/// The key prefix of a plan's writer record. The record is written before the document, and
/// contains the tab's name, a hash of the document and the timestamps of [`crate::tabs`].
pub const WRITER_PREFIX: &str = "headroom.writer.v2.";
/// The key prefix of a version, followed by `<plan ID>.<time>.<reason>.<writer>`.
const VERSION_PREFIX: &str = "headroom.version.v2.";
/// The key prefix of a version in storage format 1, which has no plan IDs.
const VERSION_PREFIX_V1: &str = "headroom.version.v1.";
/// The key of the single version that the first release kept.
const LEGACY_VERSION_KEY: &str = "headroom.plan.earlier.v1";

/// The number of pre-edit versions that are always kept, across all plans.
pub const MAX_CHANGED: usize = 20;
/// The limit on pre-edit versions, including those kept only as the newest with their plan name.
const MAX_NAMED: usize = 100;
/// The limit per plan on protected versions, which are unreadable or were written by other tabs.
pub const MAX_PROTECTED: usize = 20;

/// String storage whose writes can fail, such as `localStorage`.
pub trait KeyValueStore {
    /// Returns the value of `key`.
    fn read(&self, key: &str) -> Option<String>;
    /// Sets `key` to `text`, or removes it for `None`. Returns whether the write succeeded.
    fn write(&self, key: &str, text: Option<&str>) -> bool;
    /// All keys.
    fn keys(&self) -> Vec<String>;
}

/// Why a document was saved as a version. If several reasons apply, the last variant takes
/// precedence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum VersionReason {
    /// It was opened here and then changed.
    Changed,
    /// Another tab had written it.
    OtherTab,
    /// Another plan was opened in its place.
    Replaced,
    /// The user saved it.
    UserSaved,
    /// It could not be read.
    Unreadable,
}

impl VersionReason {
    const ALL: [(VersionReason, &'static str); 5] = [
        (VersionReason::Changed, "changed"),
        (VersionReason::Replaced, "replaced"),
        (VersionReason::Unreadable, "unread"),
        (VersionReason::OtherTab, "foreign"),
        (VersionReason::UserSaved, "kept"),
    ];

    fn is_protected(self) -> bool {
        matches!(self, VersionReason::Unreadable | VersionReason::OtherTab)
    }

    /// The description shown to the user.
    pub fn label(self) -> &'static str {
        match self {
            VersionReason::Changed => "before it was changed",
            VersionReason::Replaced => "replaced by another plan",
            VersionReason::Unreadable => "could not be read",
            VersionReason::OtherTab => "saved by another tab",
            VersionReason::UserSaved => "saved by you",
        }
    }

    /// The reason with this name in a storage key.
    pub fn from_key(name: &str) -> Option<VersionReason> {
        VersionReason::ALL.iter().find(|(_, key)| *key == name).map(|(reason, _)| *reason)
    }

    /// The reason's name in a storage key.
    pub fn key(self) -> &'static str {
        let entry = VersionReason::ALL.iter().find(|(reason, _)| *reason == self);
        entry.map_or("", |(_, key)| key)
    }
}

/// The metadata of a version, parsed from its storage key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Version {
    /// The storage key of the document.
    pub key: String,
    /// Why the version was saved.
    pub reason: VersionReason,
    /// When the version was saved, in milliseconds since the Unix epoch, or 0 if unknown.
    pub time: u64,
    /// The ID of the plan. Empty in storage format 1.
    pub plan_id: String,
    /// The tab that wrote the document. Empty if unknown.
    writer: String,
}

impl Version {
    /// Identifies the version among those of its plan.
    pub fn id(&self) -> &str {
        let rest = self.key.strip_prefix(VERSION_PREFIX).and_then(|rest| rest.split_once('.'));
        rest.map_or(&self.key, |(_, id)| id)
    }

    fn from_key(key: String) -> Option<Version> {
        if key == LEGACY_VERSION_KEY {
            return Some(Version {
                key,
                reason: VersionReason::Replaced,
                time: 0,
                plan_id: String::new(),
                writer: String::new(),
            });
        }
        let (plan_id, rest) = match key.strip_prefix(VERSION_PREFIX) {
            Some(rest) => rest.split_once('.')?,
            None => ("", key.strip_prefix(VERSION_PREFIX_V1)?),
        };
        let (plan_id, mut parts) = (plan_id.to_owned(), rest.splitn(3, '.'));
        let time = parts.next()?.parse().ok()?;
        let reason = VersionReason::from_key(parts.next()?)?;
        let writer = parts.next()?.to_owned();
        Some(Version { key, reason, time, plan_id, writer })
    }
}

/// Why a plan was not saved. The previously stored document is intact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaveError {
    /// The storage is full or unavailable.
    WriteFailed,
    /// There are too many versions that must not be dropped.
    TooManyVersions,
}

/// The stored plan and its versions, as one tab sees them.
pub struct VersionedPlanStore<S> {
    storage: S,
    /// The name of this tab.
    tab: String,
    /// The ID of the plan.
    id: String,
    /// The stored document that this tab last opened, wrote or merged.
    known_document: Option<String>,
    /// Whether this tab wrote or merged `known_document`, as opposed to only opening it.
    is_written: bool,
}

impl<S: KeyValueStore> VersionedPlanStore<S> {
    /// Creates the store for plan `id` in the named tab, without reading anything.
    pub fn new(storage: S, tab: String, id: &str) -> VersionedPlanStore<S> {
        VersionedPlanStore {
            storage,
            tab,
            id: id.to_owned(),
            known_document: None,
            is_written: false,
        }
    }

    /// The stored plan, readable or not.
    pub fn stored(&self) -> Option<String> {
        self.storage.read(&key(PLAN_PREFIX, &self.id))
    }

    /// Whether `text` is the document that this tab last opened, wrote or merged.
    pub fn is_known(&self, text: &str) -> bool {
        self.known_document.as_deref() == Some(text)
    }

    /// Records that this tab has opened the stored text.
    pub fn mark_opened(&mut self, text: String) {
        self.is_written = false;
        self.known_document = Some(text);
    }

    /// Stores a document with the timestamps of its fields.
    pub fn replace(&mut self, document: &str, timestamps: &str, now: u64) -> Result<(), SaveError> {
        if let Some(stored) = self.stored().filter(|stored| stored != document) {
            if !self.is_known(&stored) {
                self.save_version(&stored, VersionReason::OtherTab, now)?;
            } else if !self.is_written {
                // The undo history has this document too, so a failed backup need not block the
                // save.
                let _ = self.save_version(&stored, VersionReason::Changed, now);
            }
        }
        let record = format!("{} {:016x} {timestamps}", self.tab, hash(document));
        self.storage.write(&key(WRITER_PREFIX, &self.id), Some(&record));
        if !self.storage.write(&key(PLAN_PREFIX, &self.id), Some(document)) {
            return Err(SaveError::WriteFailed);
        }
        self.known_document = Some(document.to_owned());
        self.is_written = true;
        Ok(())
    }

    /// Saves a version that stays until the user deletes it.
    pub fn save_user_version(&self, document: &str, now: u64) -> Result<(), SaveError> {
        self.save_version(document, VersionReason::UserSaved, now)
    }

    /// Whether this tab overwrote another tab's `text` without seeing it, because both wrote
    /// concurrently.
    fn has_overwritten(&self, text: &str) -> bool {
        self.is_written && self.stored() == self.known_document && !self.is_known(text)
    }

    /// Records that another tab's document was merged into this tab's plan, so it can be replaced
    /// without a backup.
    pub fn mark_merged(&mut self, text: &str) {
        if !self.has_overwritten(text) {
            self.known_document = Some(text.to_owned());
            self.is_written = true;
        }
    }

    /// Saves another tab's unmerged document as a version if this tab has overwritten it.
    pub fn preserve_if_overwritten(&mut self, text: &str, now: u64) -> Result<(), SaveError> {
        if self.has_overwritten(text) {
            self.save_version(text, VersionReason::OtherTab, now)
        } else {
            Ok(())
        }
    }

    /// The versions of the plan, newest first.
    pub fn versions(&self) -> Vec<Version> {
        let mut versions = all_versions(&self.storage);
        versions.retain(|version| version.plan_id == self.id);
        versions
    }

    /// The stored document, followed by those of the versions, newest first.
    #[cfg(test)]
    pub fn all_documents(&self) -> Vec<String> {
        let versions = self.versions();
        let versions = versions.iter().filter_map(|version| self.text(&version.key));
        self.stored().into_iter().chain(versions).collect()
    }

    /// The text of a version.
    pub fn text(&self, key: &str) -> Option<String> {
        self.storage.read(key)
    }

    /// Deletes a version, and returns whether that succeeded.
    pub fn discard(&self, key: &str) -> bool {
        self.storage.write(key, None)
    }

    /// Saves `text` as a version. It supersedes identical versions and, if another tab wrote it,
    /// earlier versions from that tab.
    pub fn save_version(
        &self,
        text: &str,
        reason: VersionReason,
        now: u64,
    ) -> Result<(), SaveError> {
        let versions = self.versions();
        let is_same = |version: &&Version| self.text(&version.key).as_deref() == Some(text);
        let mut superseded: Vec<&Version> = versions.iter().filter(is_same).collect();
        // A version that the user has saved keeps its date.
        if reason < VersionReason::UserSaved
            && superseded.iter().any(|version| version.reason == VersionReason::UserSaved)
        {
            return Ok(());
        }
        let already_saved = !superseded.is_empty();
        let reasons = superseded.iter().map(|version| version.reason);
        let reason = reasons.fold(reason, VersionReason::max);
        let writer = self.writer_of(text);
        if reason == VersionReason::OtherTab && !writer.is_empty() {
            let is_from_same_tab =
                |version: &&Version| version.reason == reason && version.writer == writer;
            superseded.extend(versions.iter().filter(is_from_same_tab));
        }
        let is_retained = |version: &&Version| !superseded.contains(version);
        let is_protected =
            |version: &&Version| version.reason.is_protected() && is_retained(version);
        if reason.is_protected() && versions.iter().filter(is_protected).count() >= MAX_PROTECTED {
            return Err(SaveError::TooManyVersions);
        }
        let key = self.unused_key(now, reason, &writer);
        if !self.storage.write(&key, Some(text)) {
            // The failed write is harmless if an identical version already exists.
            return if already_saved { Ok(()) } else { Err(SaveError::WriteFailed) };
        }
        for version in superseded {
            self.discard(&version.key);
        }
        self.prune_versions();
        Ok(())
    }

    /// Adds a version from a backup, and returns whether it was written. It supersedes no other.
    pub fn add_version(&self, text: &str, reason: VersionReason, time: u64) -> bool {
        self.storage.write(&self.unused_key(time, reason, ""), Some(text))
    }

    fn unused_key(&self, now: u64, reason: VersionReason, writer: &str) -> String {
        let prefix = match self.id.as_str() {
            "" => VERSION_PREFIX_V1.to_owned(),
            id => format!("{VERSION_PREFIX}{id}."),
        };
        let key = |time: u64| format!("{prefix}{time:013}.{}.{writer}", reason.key());
        let mut time = now;
        while self.text(&key(time)).is_some() {
            time += 1;
        }
        key(time)
    }

    /// Deletes the pre-edit versions that exceed [`MAX_CHANGED`] and [`MAX_NAMED`].
    fn prune_versions(&self) {
        let versions = all_versions(&self.storage);
        let changed = versions.iter().filter(|version| {
            version.reason == VersionReason::Changed && !version.plan_id.is_empty()
        });
        let mut names = BTreeSet::new();
        for (index, version) in changed.enumerate() {
            let text = self.text(&version.key).unwrap_or_default();
            let is_newest_with_name = extract_plan_name(&text)
                .is_some_and(|name| names.insert(key(&version.plan_id, &name)));
            if index >= MAX_CHANGED && !(is_newest_with_name && index < MAX_NAMED) {
                self.discard(&version.key);
            }
        }
    }

    /// The name of the tab that wrote `text`, or an empty string if the writer record does not
    /// match it.
    fn writer_of(&self, text: &str) -> String {
        let record = self.storage.read(&key(WRITER_PREFIX, &self.id)).unwrap_or_default();
        parse_writer_record(text, &record)
            .map_or_else(String::new, |[writer, _]| writer.replace('.', ""))
    }
}

/// The serialized field timestamps in a writer record, if the record belongs to `text`.
pub fn timestamps_for<'a>(text: &str, record: &'a str) -> Option<&'a str> {
    parse_writer_record(text, record).map(|[_, timestamps]| timestamps)
}

/// Parses a writer record into `[tab name, timestamps]`. Returns `None` if its hash does not match
/// `text`.
fn parse_writer_record<'a>(text: &str, record: &'a str) -> Option<[&'a str; 2]> {
    let mut parts = record.splitn(3, ' ');
    let (writer, stored_hash) = (parts.next()?, parts.next()?);
    (stored_hash == format!("{:016x}", hash(text)))
        .then(|| [writer, parts.next().unwrap_or_default()])
}

/// Builds the storage key for a plan or fleet ID.
pub fn key(prefix: &str, id: &str) -> String {
    [prefix, id].concat()
}

/// The versions of all plans, newest first.
pub fn all_versions(storage: &impl KeyValueStore) -> Vec<Version> {
    let mut versions: Vec<Version> = Vec::new();
    for version in storage.keys().into_iter().filter_map(Version::from_key) {
        let is_newer =
            |existing: &Version| (existing.time, &existing.key) > (version.time, &version.key);
        versions.insert(versions.partition_point(is_newer), version);
    }
    versions
}

/// Extracts the plan name without parsing the whole document. It is the first `name` field.
pub fn extract_plan_name(document: &str) -> Option<String> {
    let (_, name) = document.split_once("\"name\":")?;
    let name = serde_json::Deserializer::from_str(name).into_iter::<String>().next();
    name?.ok().filter(|name| !name.trim().is_empty())
}

/// The 64-bit FNV-1a hash of `text`.
pub fn hash(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |state, byte| {
        (state ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests;
