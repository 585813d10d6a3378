//! The saved plans and fleets in browser storage, each under its own ID. A key has the storage
//! version that introduced it, and earlier releases ignore newer keys.
//!
//! | Key | Content |
//! |---|---|
//! | `headroom.plan.v2.ID` | A plan, or the edited plan of a cluster |
//! | `headroom.proposal.v4.ID` | The proposed change of a plan or a cluster, if it has one |
//! | `headroom.fleet.v2.ID` | A fleet file with the clusters as imported |
//! | `headroom.report.v2.ID` | The latest inputs of a fleet's client report |
//! | `headroom.saved.v2.ID` | The time of the last save |
//! | `headroom.last.v2` | The IDs of the plan and the fleet that were open last |
//!
//! [`crate::versions`] defines the other keys. Writes are staged in memory and then flushed. A
//! value that cannot be written stays staged, so that it can still be opened, downloaded and saved
//! later.

mod backup;
mod listing;
mod migration;

use headroom_document::document::encode_compact;
use headroom_document::plans::FleetFile;
use headroom_model::model::Plan;

use crate::requests::fleet_file::ResumeFleet;
use crate::state::place::{Id, Place, cluster_id, split_cluster_id};
use crate::tabs::{self, MergeResult, MergeState, RemoteWrite};
use crate::versions::{
    self, KeyValueStore, PLAN_PREFIX, SaveError, VersionedPlanStore, WRITER_PREFIX, key,
};
pub use backup::Restored;
pub use listing::{LibraryEntry, SavedItem, contents, display_name};

/// The storage key of a fleet is this prefix and its ID.
pub const FLEET_PREFIX: &str = "headroom.fleet.v2.";
/// The storage key of a fleet's report inputs is this prefix and its ID.
pub const REPORT_PREFIX: &str = "headroom.report.v2.";
/// The storage key of a proposal is this prefix and the ID of its plan.
pub const PROPOSAL_PREFIX: &str = "headroom.proposal.v4.";
const SAVED_AT_PREFIX: &str = "headroom.saved.v2.";
const LAST_OPENED_KEY: &str = "headroom.last.v2";

/// The saved plans and fleets, as one tab sees them.
pub struct Library<S> {
    storage: S,
    /// The unique ID of this browser tab.
    tab_id: String,
    sessions: Vec<EditSession<S>>,
    unsaved: Vec<StagedWrite>,
    /// The ID of the plan that is still in the version 1 layout, because there was no space to move
    /// it.
    unmigrated: Option<Id>,
}

/// This tab's state for saving one plan and merging other tabs' edits to it.
struct EditSession<S> {
    id: Id,
    store: VersionedPlanStore<S>,
    merge_state: MergeState,
    /// The encoded edit timestamps of the most recently staged document.
    changes: String,
}

/// A value that has not been written to storage yet.
struct StagedWrite {
    prefix: &'static str,
    id: Id,
    text: String,
    /// The time of the save, if the value is from a backup.
    time: Option<u64>,
}

impl<S: KeyValueStore + Clone> Library<S> {
    /// Creates the library for one browser tab.
    pub fn new(storage: S, tab_id: String) -> Library<S> {
        Library { storage, tab_id, sessions: Vec::new(), unsaved: Vec::new(), unmigrated: None }
    }

    /// Reads a value, preferring a staged one to the stored one.
    fn read(&self, prefix: &str, id: &str) -> Option<String> {
        let mut unsaved = self.unsaved.iter();
        if let Some(staged) = unsaved.find(|staged| staged.prefix == prefix && &*staged.id == id) {
            return Some(staged.text.clone());
        }
        let stored = self.storage.read(&key(prefix, id));
        if stored.is_none() && prefix == PLAN_PREFIX && self.unmigrated.as_deref() == Some(id) {
            return self.storage.read(migration::V1_PLAN_KEY);
        }
        stored
    }

    /// The IDs of all plans or of all fleets.
    fn ids(&self, prefix: &str) -> Vec<Id> {
        let keys = self.storage.keys();
        let stored = keys.iter().filter_map(|key| key.strip_prefix(prefix));
        let mut ids: Vec<Id> = stored.map(Id::from).collect();
        let unsaved = self.unsaved.iter().filter(|staged| staged.prefix == prefix);
        let unmigrated = self.unmigrated.iter().filter(|_| prefix == PLAN_PREFIX);
        for id in unsaved.map(|staged| &staged.id).chain(unmigrated) {
            if !ids.contains(id) {
                ids.push(id.clone());
            }
        }
        ids
    }

    /// Returns the edit session of a plan, creating it if needed. `base` is the plan before this
    /// tab's edits, for a plan that was not read from its own key.
    fn session(&mut self, id: &Id, base: Option<&Plan>) -> &mut EditSession<S> {
        let index = self.sessions.iter().position(|session| session.id == *id);
        let index = index.unwrap_or_else(|| {
            self.sessions.push(EditSession {
                id: id.clone(),
                store: VersionedPlanStore::new(self.storage.clone(), self.tab_id.clone(), id),
                merge_state: MergeState::from_plan(&self.tab_id, base),
                changes: String::new(),
            });
            self.sessions.len() - 1
        });
        &mut self.sessions[index]
    }

    /// Whether any plan or fleet is saved.
    pub fn has_items(&self) -> bool {
        [PLAN_PREFIX, FLEET_PREFIX].iter().any(|prefix| !self.ids(prefix).is_empty())
    }

    /// Whether the plan or its fleet is saved.
    pub fn has_plan(&self, id: &Id) -> bool {
        self.ids(PLAN_PREFIX).contains(id) || self.fleet_of(id).is_some()
    }

    /// The saved fleet that a plan belongs to.
    fn fleet_of(&self, plan: &str) -> Option<Id> {
        let (fleet, _) = split_cluster_id(plan)?;
        self.ids(FLEET_PREFIX).into_iter().find(|id| &**id == fleet)
    }

    /// Reads the document of a plan, even a damaged one, and starts an edit session for it.
    pub fn open_plan(&mut self, id: &Id) -> Option<String> {
        let text = self.read(PLAN_PREFIX, id)?;
        if !self.unsaved.iter().any(|staged| staged.prefix == PLAN_PREFIX && staged.id == *id) {
            let writer = self.read(WRITER_PREFIX, id).unwrap_or_default();
            let merge_state =
                MergeState::new(&self.tab_id, &text, versions::timestamps_for(&text, &writer));
            let session = self.session(id, None);
            session.merge_state = merge_state;
            session.store.mark_opened(text.clone());
        }
        Some(text)
    }

    /// Reads a fleet and its edited clusters.
    pub fn open_fleet(&mut self, id: &str) -> Option<ResumeFleet> {
        let text = self.read(FLEET_PREFIX, id)?;
        let edited = self.edited_clusters(id).into_iter();
        let edits =
            edited.filter_map(|index| Some((index, self.open_plan(&cluster_id(id, index))?)));
        Some(ResumeFleet { text, edits: edits.collect() })
    }

    /// The indices of the fleet's clusters that have an edited plan.
    fn edited_clusters(&self, fleet: &str) -> Vec<usize> {
        let ids = self.ids(PLAN_PREFIX);
        let clusters = ids.iter().filter_map(|id| split_cluster_id(id));
        let clusters = clusters.filter(|(owner, _)| *owner == fleet);
        clusters.map(|(_, index)| index).collect()
    }

    /// The report inputs of a fleet, if they have changed since its import.
    pub fn report_inputs(&self, fleet: &str) -> Option<Vec<(String, String)>> {
        serde_json::from_str(&self.read(REPORT_PREFIX, fleet)?).ok()
    }

    /// The saved proposal of a plan.
    pub fn proposal(&self, id: &str) -> Option<String> {
        self.read(PROPOSAL_PREFIX, id)
    }

    /// Stages the proposal of a plan.
    pub fn stage_proposal(&mut self, id: &Id, text: String) {
        self.stage(PROPOSAL_PREFIX, id, text);
    }

    /// Deletes the proposal of a plan.
    pub fn delete_proposal(&mut self, id: &Id) {
        self.unstage(PROPOSAL_PREFIX, id);
        self.storage.write(&key(PROPOSAL_PREFIX, id), None);
    }

    /// Whether a proposal exists only in memory.
    pub fn has_unsaved_proposal(&self) -> bool {
        self.unsaved.iter().any(|staged| staged.prefix == PROPOSAL_PREFIX)
    }

    fn unstage(&mut self, prefix: &str, id: &Id) {
        self.unsaved.retain(|staged| staged.prefix != prefix || staged.id != *id);
    }

    fn stage(&mut self, prefix: &'static str, id: &Id, text: String) {
        self.unstage(prefix, id);
        let id = id.clone();
        self.unsaved.push(StagedWrite { prefix, id, text, time: None });
    }

    /// Stages a plan, which was `base` when it was opened, for [`Library::flush`].
    pub fn stage_plan(
        &mut self,
        id: &Id,
        base: Option<&Plan>,
        plan: &Plan,
        document: String,
        now: u64,
    ) {
        let session = self.session(id, base);
        session.changes = session.merge_state.record_edits(plan, now);
        self.stage(PLAN_PREFIX, id, document);
    }

    /// Stages a new fleet, or appends the clusters of a fleet file to a saved one.
    pub fn stage_clusters(&mut self, id: &Id, mut text: String) {
        if let Some(mut fleet) = self.read(FLEET_PREFIX, id).as_deref().and_then(FleetFile::parse)
            && let Some(added) = FleetFile::parse(&text)
        {
            fleet.source = added.source;
            fleet.clusters.extend(added.clusters);
            fleet.plans.extend(added.plans);
            text = fleet.to_json();
        }
        self.stage(FLEET_PREFIX, id, text);
    }

    /// Stages a fleet file in place of the saved one.
    pub fn stage_fleet(&mut self, id: &Id, text: String) {
        self.stage(FLEET_PREFIX, id, text);
    }

    /// Stages the report inputs of a fleet.
    pub fn stage_report(&mut self, fleet: &Id, report: &[(String, String)]) {
        self.stage(REPORT_PREFIX, fleet, serde_json::to_string(report).unwrap_or_default());
    }

    /// Writes all staged values. Those that fail stay staged.
    pub fn flush(&mut self, now: u64) -> Result<(), SaveError> {
        let mut result = Ok(());
        for staged in std::mem::take(&mut self.unsaved) {
            let written = if staged.prefix == PLAN_PREFIX {
                let session = self.session(&staged.id, None);
                session.store.replace(&staged.text, &session.changes, now)
            } else {
                let is_written =
                    self.storage.write(&key(staged.prefix, &staged.id), Some(&staged.text));
                is_written.then_some(()).ok_or(SaveError::WriteFailed)
            };
            if written.is_ok() {
                let id = self.fleet_of(&staged.id).unwrap_or(staged.id);
                self.set_saved_at(&id, staged.time.unwrap_or(now));
            } else {
                result = written;
                self.unsaved.push(staged);
            }
        }
        result
    }

    fn set_saved_at(&self, id: &str, time: u64) {
        // A failure is harmless, because an entry without a time is merely listed last.
        self.storage.write(&key(SAVED_AT_PREFIX, id), Some(&time.to_string()));
    }

    /// The number of staged values, which exist only in memory.
    pub fn unsaved_count(&self) -> usize {
        self.unsaved.len()
    }

    /// Saves a version of a plan, which stays until the user deletes it.
    pub fn save_version(&self, id: &str, document: &str, now: u64) -> Result<(), SaveError> {
        VersionedPlanStore::new(self.storage.clone(), self.tab_id.clone(), id)
            .save_user_version(document, now)
    }

    /// Keeps the plan that an update replaces, as far as there is space. The undo history has it too.
    pub fn save_replaced(&self, id: &str, document: &str, now: u64) {
        let store = VersionedPlanStore::new(self.storage.clone(), self.tab_id.clone(), id);
        let _ = store.save_version(document, versions::VersionReason::Changed, now);
    }

    /// Reads a plan as it is stored now, and starts its edit session there.
    pub fn current_plan(&mut self, id: &Id) -> Option<Plan> {
        headroom_document::document::decode(&self.open_plan(id)?).ok()
    }

    /// Stages a plan under another name. `plan` is its present state.
    pub fn rename(&mut self, id: &Id, plan: &Plan, renamed: &Plan, now: u64) {
        self.stage_plan(id, Some(plan), renamed, encode_compact(renamed), now);
    }

    /// The ID and the document of every plan that is in no fleet.
    pub fn single_plans(&self) -> Vec<(String, String)> {
        let ids = self.ids(PLAN_PREFIX).into_iter().filter(|id| split_cluster_id(id).is_none());
        ids.filter_map(|id| Some((id.to_string(), self.read(PLAN_PREFIX, &id)?))).collect()
    }

    /// Merges another tab's stored plan into `mine`, which was `base` when it was opened.
    pub fn merge(
        &mut self,
        id: &Id,
        base: &Plan,
        mine: &Plan,
        theirs: &RemoteWrite,
        now: u64,
    ) -> Result<MergeResult, SaveError> {
        let EditSession { store, merge_state, .. } = self.session(id, Some(base));
        let result = tabs::merge_remote_write(store, merge_state, Some(mine), theirs, now)?;
        if matches!(result, MergeResult::Merged(_)) {
            // The merged plan supersedes a staged write that has failed.
            self.unstage(PLAN_PREFIX, id);
        }
        Ok(result)
    }

    /// The IDs of the most recently opened plan and fleet, if they still exist.
    pub fn last_opened(&self) -> Place {
        let text = self.storage.read(LAST_OPENED_KEY).unwrap_or_default();
        let (plan, fleet) = text.split_once(' ').unwrap_or_default();
        let plan = Some(plan.into()).filter(|id| self.has_plan(id));
        let fleet = Some(fleet.into()).filter(|id| self.ids(FLEET_PREFIX).contains(id));
        let unsaved = self.unsaved.iter().find(|staged| staged.prefix == FLEET_PREFIX);
        Place {
            plan: plan.or_else(|| self.unmigrated.clone()),
            fleet: unsaved.map(|staged| staged.id.clone()).or(fleet),
        }
    }

    /// Records the plan and fleet for a new tab to open, and returns whether that succeeded.
    pub fn set_last_opened(&self, place: &Place) -> bool {
        let ids = [&place.plan, &place.fleet].map(|id| id.as_deref().unwrap_or_default());
        self.storage.write(LAST_OPENED_KEY, Some(&ids.join(" ")))
    }
}

#[cfg(test)]
mod tests;
