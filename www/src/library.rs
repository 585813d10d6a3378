//! Browser storage 2: the saved plans and fleets, each under its own ID.
//!
//! | Key | Content |
//! |---|---|
//! | `headroom.plan.v2.ID` | A plan, or the edited plan of a cluster |
//! | `headroom.fleet.v2.ID` | A fleet file with the clusters as imported |
//! | `headroom.report.v2.ID` | The latest inputs of a fleet's client report |
//! | `headroom.saved.v2.ID` | The time of the last save |
//! | `headroom.last.v2` | The IDs of the plan and the fleet that were open last |
//!
//! [`crate::versions`] defines the other keys. A text that storage refuses stays in memory, so that
//! it can still be opened, downloaded and saved later.

mod listing;
mod migration;

use headroom::model::Plan;

use crate::ask::fleet_file::{FleetFile, ResumeFleet};
use crate::state::place::{Id, Place, cluster_id, split_cluster_id};
use crate::tabs::{self, Heard, Shared, Stored};
use crate::versions::{self, Keep, PLAN, Shelf, Unkept, WRITER, key};
pub use listing::{Item, Listed};

/// The key of a fleet, before its ID.
pub const FLEET: &str = "headroom.fleet.v2.";
/// The key of a fleet's report inputs, before its ID.
pub const REPORT: &str = "headroom.report.v2.";
const SAVED: &str = "headroom.saved.v2.";
const LAST: &str = "headroom.last.v2";

/// The saved plans and fleets, as one tab sees them.
pub struct Library<S> {
    shelf: S,
    /// A name that no other tab has.
    tab: String,
    editors: Vec<Editor<S>>,
    unsaved: Vec<Unsaved>,
    /// The ID of the plan of browser storage 1, while there is no space to move it.
    unmigrated: Option<Id>,
}

/// What this tab knows about one stored plan.
struct Editor<S> {
    id: Id,
    keep: Keep<S>,
    shared: Shared,
    /// The timestamps that belong to the latest document.
    changes: String,
}

/// A text that is not in storage yet.
struct Unsaved {
    prefix: &'static str,
    id: Id,
    text: String,
}

impl<S: Shelf + Clone> Library<S> {
    /// The library for a tab with this name.
    pub fn new(shelf: S, tab: String) -> Library<S> {
        Library {
            shelf,
            tab,
            editors: Vec::new(),
            unsaved: Vec::new(),
            unmigrated: None,
        }
    }

    fn read(&self, prefix: &str, id: &str) -> Option<String> {
        let mut unsaved = self.unsaved.iter();
        if let Some(one) = unsaved.find(|one| one.prefix == prefix && &*one.id == id) {
            return Some(one.text.clone());
        }
        let stored = self.shelf.read(&key(prefix, id));
        if stored.is_none() && prefix == PLAN && self.unmigrated.as_deref() == Some(id) {
            return self.shelf.read(migration::PLAN_1);
        }
        stored
    }

    /// The IDs of all plans or of all fleets.
    fn ids(&self, prefix: &str) -> Vec<Id> {
        let keys = self.shelf.keys();
        let stored = keys.iter().filter_map(|key| key.strip_prefix(prefix));
        let mut ids: Vec<Id> = stored.map(Id::from).collect();
        let unsaved = self.unsaved.iter().filter(|one| one.prefix == prefix);
        let unmigrated = self.unmigrated.iter().filter(|_| prefix == PLAN);
        for id in unsaved.map(|one| &one.id).chain(unmigrated) {
            if !ids.contains(id) {
                ids.push(id.clone());
            }
        }
        ids
    }

    /// `base` is the plan before this tab's edits, for a plan that was not read from its own key.
    fn editor(&mut self, id: &Id, base: Option<&Plan>) -> &mut Editor<S> {
        let at = self.editors.iter().position(|one| one.id == *id);
        let at = at.unwrap_or_else(|| {
            self.editors.push(Editor {
                id: id.clone(),
                keep: Keep::new(self.shelf.clone(), self.tab.clone(), id),
                shared: Shared::from_plan(&self.tab, base),
                changes: String::new(),
            });
            self.editors.len() - 1
        });
        &mut self.editors[at]
    }

    /// Whether the plan or its fleet is saved.
    pub fn has_plan(&self, id: &Id) -> bool {
        self.ids(PLAN).contains(id) || self.fleet_of(id).is_some()
    }

    /// The saved fleet that a plan belongs to.
    fn fleet_of(&self, plan: &str) -> Option<Id> {
        let (fleet, _) = split_cluster_id(plan)?;
        self.ids(FLEET).into_iter().find(|id| &**id == fleet)
    }

    /// Reads the document of a plan, readable or not, in order to edit it.
    pub fn open_plan(&mut self, id: &Id) -> Option<String> {
        let text = self.read(PLAN, id)?;
        if !self.unsaved.iter().any(|one| one.id == *id) {
            let writer = self.read(WRITER, id).unwrap_or_default();
            let shared = Shared::new(&self.tab, &text, versions::changes_in(&text, &writer));
            let editor = self.editor(id, None);
            editor.shared = shared;
            editor.keep.has_read(text.clone());
        }
        Some(text)
    }

    /// Reads a fleet and its edited clusters.
    pub fn open_fleet(&mut self, id: &str) -> Option<ResumeFleet> {
        let text = self.read(FLEET, id)?;
        let edited = self.edited_clusters(id).into_iter();
        let edits = edited.filter_map(|at| Some((at, self.open_plan(&cluster_id(id, at))?)));
        Some(ResumeFleet {
            text,
            edits: edits.collect(),
        })
    }

    fn edited_clusters(&self, fleet: &str) -> Vec<usize> {
        let ids = self.ids(PLAN);
        let clusters = ids.iter().filter_map(|id| split_cluster_id(id));
        let clusters = clusters.filter(|(owner, _)| *owner == fleet);
        clusters.map(|(_, index)| index).collect()
    }

    /// The report inputs of a fleet, if they have changed since its import.
    pub fn report(&self, fleet: &str) -> Option<Vec<(String, String)>> {
        serde_json::from_str(&self.read(REPORT, fleet)?).ok()
    }

    fn stage(&mut self, prefix: &'static str, id: &Id, text: String) {
        self.unsaved
            .retain(|one| one.prefix != prefix || one.id != *id);
        let id = id.clone();
        self.unsaved.push(Unsaved { prefix, id, text });
    }

    /// Stages a plan, which was `base` when it was opened, for [`Library::flush`].
    pub fn put_plan(
        &mut self,
        id: &Id,
        base: Option<&Plan>,
        plan: &Plan,
        document: String,
        now: u64,
    ) {
        let editor = self.editor(id, base);
        editor.changes = editor.shared.note(plan, now);
        self.stage(PLAN, id, document);
    }

    /// Stages a new fleet, or appends the clusters of a fleet file to a saved one.
    pub fn put_clusters(&mut self, id: &Id, mut text: String) {
        if let Some(mut fleet) = self.read(FLEET, id).as_deref().and_then(FleetFile::parse)
            && let Some(added) = FleetFile::parse(&text)
        {
            fleet.source = added.source;
            fleet.clusters.extend(added.clusters);
            fleet.plans.extend(added.plans);
            text = fleet.text();
        }
        self.stage(FLEET, id, text);
    }

    /// Stages the report inputs of a fleet.
    pub fn put_report(&mut self, fleet: &Id, report: &[(String, String)]) {
        self.stage(
            REPORT,
            fleet,
            serde_json::to_string(report).unwrap_or_default(),
        );
    }

    /// Writes everything that is staged. What storage refuses stays staged.
    pub fn flush(&mut self, now: u64) -> Result<(), Unkept> {
        let mut result = Ok(());
        for one in std::mem::take(&mut self.unsaved) {
            let written = if one.prefix == PLAN {
                let editor = self.editor(&one.id, None);
                editor.keep.replace(&one.text, &editor.changes, now)
            } else {
                let is_written = self.shelf.write(&key(one.prefix, &one.id), Some(&one.text));
                is_written.then_some(()).ok_or(Unkept::Refused)
            };
            if written.is_ok() {
                self.set_saved(&self.fleet_of(&one.id).unwrap_or(one.id), now);
            } else {
                result = written;
                self.unsaved.push(one);
            }
        }
        result
    }

    fn set_saved(&self, id: &str, time: u64) {
        // Without a time, the entry is only listed last.
        self.shelf.write(&key(SAVED, id), Some(&time.to_string()));
    }

    /// The number of texts that are only in memory.
    pub fn unsaved_count(&self) -> usize {
        self.unsaved.len()
    }

    /// Saves a version of a plan, which stays until the user deletes it.
    pub fn save_version(&self, id: &str, document: &str, now: u64) -> Result<(), Unkept> {
        Keep::new(self.shelf.clone(), self.tab.clone(), id).shelve(document, now)
    }

    /// Merges what another tab has stored into `mine`, which was `base` when it was opened.
    pub fn merge(
        &mut self,
        id: &Id,
        base: &Plan,
        mine: &Plan,
        theirs: &Stored,
        now: u64,
    ) -> Result<Heard, Unkept> {
        let Editor { keep, shared, .. } = self.editor(id, Some(base));
        let heard = tabs::hear(keep, shared, Some(mine), theirs, now)?;
        if matches!(heard, Heard::Joined(_)) {
            // The merged plan supersedes a text that storage has refused.
            self.unsaved.retain(|one| one.id != *id);
        }
        Ok(heard)
    }

    /// The plan and the fleet that were open last, as far as they still exist.
    pub fn last(&self) -> Place {
        let text = self.shelf.read(LAST).unwrap_or_default();
        let (plan, fleet) = text.split_once(' ').unwrap_or_default();
        let plan = Some(plan.into()).filter(|id| self.has_plan(id));
        let fleet = Some(fleet.into()).filter(|id| self.ids(FLEET).contains(id));
        let unsaved = self.unsaved.iter().find(|one| one.prefix == FLEET);
        Place {
            plan: plan.or_else(|| self.unmigrated.clone()),
            fleet: unsaved.map(|one| one.id.clone()).or(fleet),
        }
    }

    /// Records what a new tab opens, and returns whether that worked.
    pub fn set_last(&self, place: &Place) -> bool {
        let ids = [&place.plan, &place.fleet].map(|id| id.as_deref().unwrap_or_default());
        self.shelf.write(LAST, Some(&ids.join(" ")))
    }
}

#[cfg(test)]
mod tests;
