//! Lists, restores and deletes saved plans, fleets and versions.

use headroom::base::sorting::sort_by;
use headroom::base::words::counted;
use serde::de::IgnoredAny;

use super::{FLEET_PREFIX, Library, PROPOSAL_PREFIX, REPORT_PREFIX, SAVED_AT_PREFIX, migration};
use crate::state::place::{Id, cluster_id, id_from, split_cluster_id};
use crate::versions::{
    KeyValueStore, PLAN_PREFIX, WRITER_PREFIX, all_versions, extract_plan_name, key,
};
use headroom_document::plans::FleetFile;

/// Identifies a saved plan, fleet or version.
#[derive(Debug, Clone, PartialEq)]
pub enum SavedItem {
    Plan(Id),
    Fleet(Id),
    /// A version, by its storage key.
    Version(String),
}

/// A row in the list of saved plans.
#[derive(Debug, Clone, PartialEq)]
pub struct LibraryEntry {
    pub item: SavedItem,
    /// The ID of the plan or the fleet. A version has that of its plan.
    pub id: Id,
    pub name: String,
    /// The kind or size of the item, or the reason why a version was saved.
    pub description: String,
    /// When it was saved, in ms since 1970, or 0 if that is unknown.
    pub time: u64,
    /// Whether its latest state is only in memory.
    pub is_unsaved: bool,
    /// The content as a file, even if it is damaged.
    pub text: String,
}

impl<S: KeyValueStore + Clone> Library<S> {
    /// The plans and fleets, and then the versions, each newest first.
    pub fn list(&self) -> Vec<LibraryEntry> {
        let mut entries = Vec::new();
        entries.extend(self.ids(FLEET_PREFIX).iter().filter_map(|id| self.fleet_entry(id)));
        entries.extend(self.ids(PLAN_PREFIX).iter().filter_map(|id| self.plan_entry(id)));
        sort_by(&mut entries, |a, b| b.time.cmp(&a.time));
        for version in all_versions(&self.storage) {
            let text = self.storage.read(&version.key).unwrap_or_default();
            entries.push(LibraryEntry {
                item: SavedItem::Version(version.key),
                id: version.plan_id.into(),
                name: plan_name(&text).unwrap_or_else(|| DAMAGED.to_owned()),
                description: version.reason.label().to_owned(),
                time: version.time,
                is_unsaved: false,
                text,
            });
        }
        entries
    }

    fn plan_entry(&self, id: &Id) -> Option<LibraryEntry> {
        // An edited cluster is listed by itself only if its fleet is gone.
        let text = self.read(PLAN_PREFIX, id).filter(|_| self.fleet_of(id).is_none())?;
        let labels = plan_name(&text).map(|name| (name, "plan".to_owned()));
        Some(self.new_entry(SavedItem::Plan(id.clone()), id, labels, text))
    }

    /// The entry of a fleet, whose file includes the edited plans and the latest report inputs.
    fn fleet_entry(&self, id: &Id) -> Option<LibraryEntry> {
        let (item, text) = (SavedItem::Fleet(id.clone()), self.read(FLEET_PREFIX, id)?);
        let Some(mut file) = FleetFile::parse(&text) else {
            return Some(self.new_entry(item, id, None, text));
        };
        for index in self.edited_clusters(id) {
            file.set_plan(index, self.read(PLAN_PREFIX, &cluster_id(id, index))?);
        }
        file.report = self.report_inputs(id).unwrap_or(file.report);
        let name = format!("Clusters from {}", file.source);
        let size = counted(file.clusters.len() as u64, "cluster", "clusters");
        Some(self.new_entry(item, id, Some((name, size)), file.to_json()))
    }

    /// `labels` is `(name, description)`, or `None` if the text is damaged.
    fn new_entry(
        &self,
        item: SavedItem,
        id: &Id,
        labels: Option<(String, String)>,
        text: String,
    ) -> LibraryEntry {
        let damaged = || (DAMAGED.to_owned(), "could not be read".to_owned());
        let (name, description) = labels.unwrap_or_else(damaged);
        let time = self.read(SAVED_AT_PREFIX, id).and_then(|time| time.parse().ok());
        LibraryEntry {
            item,
            id: id.clone(),
            name,
            description,
            time: time.unwrap_or_default(),
            is_unsaved: self.unsaved.iter().any(|staged| staged.id.starts_with(&**id)),
            text,
        }
    }

    /// Stages the texts of a backup that are not saved already, and returns their number. Their IDs
    /// count up from `seed`.
    pub fn restore(&mut self, texts: &[String], seed: u64) -> usize {
        let existing = self.list();
        let is_new = |text: &&String| existing.iter().all(|entry| entry.text != **text);
        let mut count = 0;
        for text in texts.iter().filter(is_new) {
            let is_fleet = FleetFile::parse(text).is_some();
            let prefix = if is_fleet { FLEET_PREFIX } else { PLAN_PREFIX };
            self.stage(prefix, &id_from(seed + count as u64), text.clone());
            count += 1;
        }
        count
    }

    /// Deletes a version, a plan, or a fleet with its clusters. Returns whether it is gone.
    pub fn delete(&mut self, item: &SavedItem) -> bool {
        let id = match item {
            SavedItem::Version(key) => return self.storage.write(key, None),
            SavedItem::Plan(id) | SavedItem::Fleet(id) => id,
        };
        for index in self.edited_clusters(id) {
            self.delete(&SavedItem::Plan(cluster_id(id, index)));
        }
        for plan in self.ids(PROPOSAL_PREFIX) {
            if plan == *id || split_cluster_id(&plan).is_some_and(|(fleet, _)| fleet == &**id) {
                self.delete_proposal(&plan);
            }
        }
        if self.unmigrated.take_if(|old| old == id).is_some() {
            self.storage.write(migration::V1_PLAN_KEY, None);
        }
        self.unsaved.retain(|staged| staged.id != *id);
        self.sessions.retain(|session| session.id != *id);
        for prefix in [PLAN_PREFIX, WRITER_PREFIX, FLEET_PREFIX, REPORT_PREFIX, SAVED_AT_PREFIX] {
            self.storage.write(&key(prefix, id), None);
        }
        self.read(PLAN_PREFIX, id).is_none() && self.read(FLEET_PREFIX, id).is_none()
    }
}

const DAMAGED: &str = "Damaged plan";

/// The name in a document, or `None` if the text is not JSON.
fn plan_name(text: &str) -> Option<String> {
    serde_json::from_str::<IgnoredAny>(text).ok()?;
    Some(extract_plan_name(text).unwrap_or_else(|| "Untitled plan".to_owned()))
}

impl SavedItem {
    /// The URL fragment that opens the item. An earlier version has none.
    pub fn fragment(&self) -> Option<String> {
        match self {
            SavedItem::Plan(id) => Some(format!("id={id}&/overview")),
            SavedItem::Fleet(id) => Some(format!("fleet={id}&/clusters")),
            SavedItem::Version(_) => None,
        }
    }
}
