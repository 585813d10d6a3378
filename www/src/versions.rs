//! Overwrites a stored plan without losing another writer's text.
//!
//! [`Keep::replace`] first copies the stored text to a version, unless this tab wrote it. If the
//! copy fails, nothing is stored. The exception is the first edit of an opened plan, which undo can
//! revert. Versions stay until the user deletes them, with two exceptions:
//!
//! 1. Of the states that plans had before an edit, the newest [`MAX_CHANGED`] are kept, plus the
//!    newest of each name, so that renaming a plan leaves a version with the old name.
//! 2. For each tab and plan, only the newest text is kept.
//!
//! At [`MAX_GUARDED`] texts from other tabs, saving that plan stops until the user deletes some.
//! Identical texts of one plan count as one version. Versions of browser storage 1 belong to no
//! plan, and are never dropped.

use std::collections::BTreeSet;

/// The key of a plan's document, before its ID.
pub const PLAN: &str = "headroom.plan.v2.";
/// The key of a plan's writer, before its ID. It is written first, and contains the tab's name, a
/// hash of the document and the timestamps of [`crate::tabs`].
pub const WRITER: &str = "headroom.writer.v2.";
/// The key of a version, before the plan's ID, the time, the reason and the writer.
const VERSION: &str = "headroom.version.v2.";
/// The same in browser storage 1, which has no IDs.
const VERSION_1: &str = "headroom.version.v1.";
/// The only version of the first release.
const EARLIER: &str = "headroom.plan.earlier.v1";

/// The number of versions from before an edit that are kept.
pub const MAX_CHANGED: usize = 20;
/// The most plans that are kept for their names alone, together with those.
const MAX_NAMED: usize = 100;
/// The number of texts that are kept which could not be read or which other tabs have written.
pub const MAX_GUARDED: usize = 20;

/// A place for texts that may refuse them.
pub trait Shelf {
    /// The text of a key.
    fn read(&self, key: &str) -> Option<String>;
    /// Puts a text there, or takes it away; whether that worked.
    fn write(&self, key: &str, text: Option<&str>) -> bool;
    /// All keys.
    fn keys(&self) -> Vec<String>;
}

/// Why a text became a version. If several reasons apply, the last one in this list counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// It was opened here and then changed.
    Changed,
    /// Another tab had written it.
    Foreign,
    /// Another plan was opened in its place.
    Replaced,
    /// The user saved it.
    Kept,
    /// It could not be read.
    Unread,
}

impl Reason {
    const ALL: [(Reason, &'static str); 5] = [
        (Reason::Changed, "changed"),
        (Reason::Replaced, "replaced"),
        (Reason::Unread, "unread"),
        (Reason::Foreign, "foreign"),
        (Reason::Kept, "kept"),
    ];

    fn is_guarded(self) -> bool {
        matches!(self, Reason::Unread | Reason::Foreign)
    }

    /// In words.
    pub fn words(self) -> &'static str {
        match self {
            Reason::Changed => "before it was changed",
            Reason::Replaced => "replaced by another plan",
            Reason::Unread => "could not be read",
            Reason::Foreign => "saved by another tab",
            Reason::Kept => "saved by you",
        }
    }

    /// Its name in a key.
    pub fn key(self) -> &'static str {
        let found = Reason::ALL.iter().find(|(reason, _)| *reason == self);
        found.map_or("", |(_, key)| key)
    }
}

/// A version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Version {
    /// Where its text is.
    pub key: String,
    /// Why it is there.
    pub reason: Reason,
    /// When it became a version, in ms since 1970; 0: nobody knows.
    pub time: u64,
    /// The ID of its plan, which is empty in browser storage 1.
    pub plan: String,
    /// The tab that wrote it, if that is known.
    writer: String,
}

impl Version {
    fn of(key: String) -> Option<Version> {
        if key == EARLIER {
            return Some(Version {
                key,
                reason: Reason::Replaced,
                time: 0,
                plan: String::new(),
                writer: String::new(),
            });
        }
        let (plan, rest) = match key.strip_prefix(VERSION) {
            Some(rest) => rest.split_once('.')?,
            None => ("", key.strip_prefix(VERSION_1)?),
        };
        let (plan, mut parts) = (plan.to_owned(), rest.splitn(3, '.'));
        let time = parts.next()?.parse().ok()?;
        let reason = parts.next()?;
        let reason = Reason::ALL.iter().find(|(_, key)| *key == reason)?.0;
        let writer = parts.next()?.to_owned();
        Some(Version {
            key,
            reason,
            time,
            plan,
            writer,
        })
    }
}

/// Why a plan was not stored. What was stored before is still there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unkept {
    /// The storage took no more, or nothing at all.
    Refused,
    /// There are too many versions that must not be dropped.
    TooMany,
}

/// The stored plan and its versions, as one tab sees them.
pub struct Keep<S> {
    shelf: S,
    /// The name of this tab.
    tab: String,
    /// The ID of the plan.
    id: String,
    /// The stored text that this tab has written, or has opened.
    known: Option<String>,
    /// Whether this tab has written it.
    is_written: bool,
}

impl<S: Shelf> Keep<S> {
    /// What a tab of this name knows in the beginning: nothing.
    pub fn new(shelf: S, tab: String, id: &str) -> Keep<S> {
        Keep {
            shelf,
            tab,
            id: id.to_owned(),
            known: None,
            is_written: false,
        }
    }

    /// The stored plan, readable or not.
    pub fn stored(&self) -> Option<String> {
        self.shelf.read(&key(PLAN, &self.id))
    }

    /// Whether the stored plan is the one that this tab works on.
    pub fn is_known(&self, text: &str) -> bool {
        self.known.as_deref() == Some(text)
    }

    /// Records that this tab has opened the stored text.
    pub fn has_read(&mut self, text: String) {
        self.is_written = false;
        self.known = Some(text);
    }

    /// Stores a document with the timestamps of its fields.
    pub fn replace(&mut self, document: &str, changes: &str, now: u64) -> Result<(), Unkept> {
        if let Some(stored) = self.stored().filter(|stored| stored != document) {
            if !self.is_known(&stored) {
                self.keep(&stored, Reason::Foreign, now)?;
            } else if !self.is_written {
                // It is in this tab's history as well: no reason to refuse the change.
                let _ = self.keep(&stored, Reason::Changed, now);
            }
        }
        let writer = format!("{} {:016x} {changes}", self.tab, sum(document));
        self.shelf.write(&key(WRITER, &self.id), Some(&writer));
        if !self.shelf.write(&key(PLAN, &self.id), Some(document)) {
            return Err(Unkept::Refused);
        }
        self.known = Some(document.to_owned());
        self.is_written = true;
        Ok(())
    }

    /// Makes a document a version that stays until somebody deletes it.
    pub fn shelve(&self, document: &str, now: u64) -> Result<(), Unkept> {
        self.keep(document, Reason::Kept, now)
    }

    /// Whether this tab has written over that text without having seen it: both wrote at once.
    fn is_over(&self, text: &str) -> bool {
        self.is_written && self.stored() == self.known && !self.is_known(text)
    }

    /// Another tab has stored a text, whose changes are part of this tab's plan now.
    pub fn join(&mut self, text: &str) {
        if !self.is_over(text) {
            self.known = Some(text.to_owned());
            self.is_written = true;
        }
    }

    /// Another tab has stored a text. Where this tab has written over it, it becomes a version.
    pub fn heard(&mut self, text: &str, now: u64) -> Result<(), Unkept> {
        if self.is_over(text) {
            self.keep(text, Reason::Foreign, now)
        } else {
            Ok(())
        }
    }

    /// The versions of the plan, newest first.
    pub fn versions(&self) -> Vec<Version> {
        let mut versions = all_versions(&self.shelf);
        versions.retain(|version| version.plan == self.id);
        versions
    }

    /// Every text: the stored plan, then the versions, newest first.
    #[cfg(test)]
    pub fn all(&self) -> Vec<String> {
        let versions = self.versions();
        let versions = versions
            .iter()
            .filter_map(|version| self.text(&version.key));
        self.stored().into_iter().chain(versions).collect()
    }

    /// The text of a version.
    pub fn text(&self, key: &str) -> Option<String> {
        self.shelf.read(key)
    }

    /// Deletes a version; whether that worked.
    pub fn discard(&self, key: &str) -> bool {
        self.shelf.write(key, None)
    }

    /// Makes a text a version. Equal texts are one, and of one tab's texts only the newest.
    pub fn keep(&self, text: &str, reason: Reason, now: u64) -> Result<(), Unkept> {
        let versions = self.versions();
        let is_same = |version: &&Version| self.text(&version.key).as_deref() == Some(text);
        let mut outdated: Vec<&Version> = versions.iter().filter(is_same).collect();
        let is_there = !outdated.is_empty();
        let reasons = outdated.iter().map(|version| version.reason);
        let reason = reasons.fold(reason, Reason::max);
        let writer = self.writer_of(text);
        if reason == Reason::Foreign && !writer.is_empty() {
            let is_earlier =
                |version: &&Version| version.reason == reason && version.writer == writer;
            outdated.extend(versions.iter().filter(is_earlier));
        }
        let stays = |version: &&Version| !outdated.contains(version);
        let is_guarded = |version: &&Version| version.reason.is_guarded() && stays(version);
        if reason.is_guarded() && versions.iter().filter(is_guarded).count() >= MAX_GUARDED {
            return Err(Unkept::TooMany);
        }
        let key = self.free_key(now, reason, &writer);
        if !self.shelf.write(&key, Some(text)) {
            // An equal text is a version already: that is all that is needed.
            return if is_there {
                Ok(())
            } else {
                Err(Unkept::Refused)
            };
        }
        for version in outdated {
            self.discard(&version.key);
        }
        self.drop_oldest();
        Ok(())
    }

    fn free_key(&self, now: u64, reason: Reason, writer: &str) -> String {
        let key = |time: u64| format!("{VERSION}{}.{time:013}.{}.{writer}", self.id, reason.key());
        let mut time = now;
        while self.text(&key(time)).is_some() {
            time += 1;
        }
        key(time)
    }

    fn drop_oldest(&self) {
        let versions = all_versions(&self.shelf);
        let changed = versions
            .iter()
            .filter(|version| version.reason == Reason::Changed && !version.plan.is_empty());
        let mut names = BTreeSet::new();
        for (at, version) in changed.enumerate() {
            let text = self.text(&version.key).unwrap_or_default();
            let is_newest = name_in(&text).is_some_and(|name| names.insert(name));
            if at >= MAX_CHANGED && !(is_newest && at < MAX_NAMED) {
                self.discard(&version.key);
            }
        }
    }

    /// Which tab has written the stored text, working on which plan.
    fn writer_of(&self, text: &str) -> String {
        let written = self.shelf.read(&key(WRITER, &self.id)).unwrap_or_default();
        signed(text, &written).map_or_else(String::new, |[writer, _]| writer.replace('.', ""))
    }
}

/// What is said of the changes in this text, by who has written it.
pub fn changes_in<'a>(text: &str, writer: &'a str) -> Option<&'a str> {
    signed(text, writer).map(|[_, changes]| changes)
}

/// Which tab has written this text, and what it says of the changes.
fn signed<'a>(text: &str, written: &'a str) -> Option<[&'a str; 2]> {
    let mut parts = written.splitn(3, ' ');
    let (writer, of) = (parts.next()?, parts.next()?);
    (of == format!("{:016x}", sum(text))).then(|| [writer, parts.next().unwrap_or_default()])
}

/// The key of one kind for a plan or a fleet.
pub fn key(prefix: &str, id: &str) -> String {
    [prefix, id].concat()
}

/// The versions of all plans, newest first.
pub fn all_versions(shelf: &impl Shelf) -> Vec<Version> {
    let mut versions: Vec<Version> = Vec::new();
    for version in shelf.keys().into_iter().filter_map(Version::of) {
        let is_newer = |known: &Version| (known.time, &known.key) > (version.time, &version.key);
        versions.insert(versions.partition_point(is_newer), version);
    }
    versions
}

/// The name of the plan in a document: it stands near the beginning.
pub fn name_in(document: &str) -> Option<String> {
    let (_, name) = document.split_once("\"name\":")?;
    let name = serde_json::Deserializer::from_str(name)
        .into_iter::<String>()
        .next();
    name?.ok().filter(|name| !name.trim().is_empty())
}

/// A sum over a text that another text is very unlikely to have (FNV-1a).
pub fn sum(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |sum, byte| {
        (sum ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests;
