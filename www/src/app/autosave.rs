//! Autosaves plans and fleets, and applies changes saved by other tabs. The user's own plans go to
//! browser storage, and shared plans to the URL. A worker serializes them, unless the page is closing.
//!
//! A save to storage has three stages. The worker returns the text, the *library* (the saved items
//! of this browser) stages it, and `flush` writes it. The model can change while the worker runs.
//! Plans are compared by `Rc` pointer, so an equal copy counts as an unsaved change.
//!
//! A *fleet* is a set of imported clusters. "Report" here means the inputs of a fleet's report.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom_document::document::encode_compact;
use headroom_model::model::Plan;
use yew::prelude::*;

use super::opening::read_fleet;
use crate::browser::listen::StorageChange;
use crate::browser::storage::{self, now, with_library};
use crate::browser::worker;
use crate::dialogs::unsaved::save_failure_notice;
use crate::requests::fleet_file::ToFleetFile;
use crate::requests::plan_io::ToDocument;
use crate::requests::proposal_link::ToSharedLink;
use crate::shared::ByIdentity;
use crate::state::place::Id;
use crate::state::{
    Action, Document, FleetAction, FleetState, Model, Notice, Origin, ProposalAction,
};
use crate::tabs::{ConflictWinner, MergeResult, RemoteWrite};

/// The delay between an edit and its save. The main worker handles requests in order, so this is
/// longer than the debounce delay, which lets the verdict go first.
const SAVE_DELAY_MS: u32 = super::assessment::DEBOUNCE_MS + 200;

/// Tracks which plans and fleets have unsaved changes, and saves them.
pub struct Autosaver {
    /// The newest state.
    model: RefCell<Model>,
    /// The last saved state of each plan, with the place where it was saved.
    saved: RefCell<Vec<(Id, Origin, Rc<Plan>)>>,
    /// The open fleet, and the number of its clusters that are saved or being saved.
    saved_clusters: RefCell<(Id, usize)>,
    /// The last report inputs from another tab, which must not be written back.
    received_report: RefCell<Option<Vec<(String, String)>>>,
    /// The number of fleets that the worker is writing.
    pending_fleet_writes: Cell<usize>,
    /// The number of unsaved storage entries that the user has been notified of.
    reported_unsaved: Cell<usize>,
    /// Counts merges with other tabs and saves without the worker. A save that started in an earlier
    /// generation is redone.
    generation: Cell<u32>,
    dispatch: Callback<Action>,
}

impl Autosaver {
    /// The newest state.
    pub fn model(&self) -> Model {
        self.model.borrow().clone()
    }

    /// Saves every change without delay.
    pub fn save_now(self: &Rc<Self>) {
        let model = self.model();
        if let Some(fleet) = &model.clusters {
            self.save_clusters(fleet);
        }
        for document in model.documents().filter(|document| self.is_changed(document)) {
            if document.origin == Origin::Shared {
                self.save_link(document);
            } else {
                self.save_plan(document);
            }
        }
    }

    /// Saves the user's own plans on this thread, because a page that is closing or hidden may never
    /// receive the worker's response. Then starts the other saves.
    ///
    /// The handle has the edits that are not rendered yet.
    pub fn save_before_leaving(self: &Rc<Self>, handle: UseReducerHandle<Model>) {
        self.model.replace(Model::clone(&handle));
        self.save_own_plans();
        self.save_now();
    }

    /// Saves the user's own plans on this thread.
    pub fn save_own_plans(&self) {
        for document in self.model().documents() {
            if document.origin == Origin::Own && self.is_changed(document) {
                self.generation.set(self.generation.get() + 1);
                self.store_plan(document, encode_compact(document.plan()));
            }
        }
    }

    /// Whether closing the tab would lose something.
    pub fn has_unsaved(&self) -> bool {
        let model = self.model.borrow();
        let has_new_clusters =
            |fleet: &FleetState| self.first_unsaved_cluster(fleet) < fleet.entries.len();
        model.documents().any(|document| self.is_changed(document))
            || model.documents().any(Document::has_unsaved_proposal)
            || model.documents().any(Document::is_edited_link)
            || model.clusters.as_ref().is_some_and(has_new_clusters)
            || self.pending_fleet_writes.get() > 0
            || with_library(|library| library.unsaved_count()) > 0
    }

    /// The plan as it was last saved or loaded, or `None` if it is new.
    fn last_saved(&self, document: &Document) -> Option<Rc<Plan>> {
        let saved = self.saved.borrow();
        let entry =
            saved.iter().find(|(id, origin, _)| *id == document.id && *origin == document.origin);
        entry.map(|(.., plan)| plan).or(document.loaded.as_ref()).cloned()
    }

    fn is_changed(&self, document: &Document) -> bool {
        let is_current = |saved: Rc<Plan>| Rc::ptr_eq(&saved, document.plan());
        matches!(document.origin, Origin::Own | Origin::Shared)
            && !self.last_saved(document).is_some_and(is_current)
    }

    fn set_saved(&self, id: &Id, origin: Origin, plan: Rc<Plan>) {
        let mut saved = self.saved.borrow_mut();
        saved.retain(|(saved_id, ..)| saved_id != id);
        saved.push((id.clone(), origin, plan));
    }

    fn save_plan(self: &Rc<Self>, document: &Document) {
        let (autosaver, generation, sent) = (self.clone(), self.generation.get(), document.clone());
        worker::send(ToDocument, Some(document.plan()), move |text| {
            let is_deleted = autosaver.model.borrow().find_plan(&sent.id).is_none();
            if is_deleted || autosaver.generation.get() != generation {
                // The text is outdated.
                return autosaver.save_now();
            }
            let Some(text) = text else {
                return autosaver.report_failed_worker();
            };
            autosaver.store_plan(&sent, text);
        });
    }

    /// Writes the serialized plan of a document to storage.
    fn store_plan(&self, document: &Document, text: String) {
        let (id, plan, base) = (&document.id, document.plan(), document.loaded.as_deref());
        with_library(|library| library.stage_plan(id, base, plan, text, now()));
        self.set_saved(id, Origin::Own, plan.clone());
        self.flush();
    }

    fn save_link(self: &Rc<Self>, document: &Document) {
        let (autosaver, id, plan) = (self.clone(), document.id.clone(), document.plan().clone());
        let request = ToSharedLink { with_names: true, proposed: None };
        worker::send(request, Some(document.plan()), move |link| {
            let Some(link) = link else {
                return autosaver.report_failed_worker();
            };
            autosaver.set_saved(&id, Origin::Shared, plan);
            autosaver.dispatch.emit(Action::LinkEncoded(id, link.into()));
        });
    }

    /// Encodes the open plan for the address bar, if it was typed into the form.
    fn link_typed_plan(&self) {
        let model = self.model();
        let Some(document) = Some(model.document()).filter(|document| document.is_typed()) else {
            return;
        };
        let (dispatch, id) = (self.dispatch.clone(), document.id.clone());
        let request = ToSharedLink { with_names: true, proposed: None };
        worker::send(request, Some(document.plan()), move |link| {
            if let Some(link) = link {
                dispatch.emit(Action::LinkEncoded(id, link.into()));
            }
        });
    }

    /// The index of the first cluster that is neither saved nor being saved.
    fn first_unsaved_cluster(&self, fleet: &FleetState) -> usize {
        let (id, count) = &*self.saved_clusters.borrow();
        fleet.loaded_count.max(if *id == fleet.id { *count } else { 0 })
    }

    /// Appends the unsaved clusters to the stored fleet.
    fn save_clusters(self: &Rc<Self>, fleet: &FleetState) {
        let first = self.first_unsaved_cluster(fleet);
        if first >= fleet.entries.len() {
            return;
        }
        let (autosaver, id, mut export) = (self.clone(), fleet.id.clone(), fleet.export());
        export.members.drain(..first);
        self.saved_clusters.replace((id.clone(), fleet.entries.len()));
        self.pending_fleet_writes.set(self.pending_fleet_writes.get() + 1);
        worker::send(ToFleetFile(export, fleet.source_name.to_string()), None, move |text| {
            autosaver.pending_fleet_writes.set(autosaver.pending_fleet_writes.get() - 1);
            let Some(text) = text else {
                // Reset the count, so that the next save retries these clusters.
                autosaver.saved_clusters.replace((id, first));
                return autosaver.report_failed_worker();
            };
            with_library(|library| library.stage_clusters(&id, text));
            autosaver.flush();
        });
    }

    /// Replaces the stored fleet, after an update has changed its source and its imported plans.
    fn save_updated_fleet(self: &Rc<Self>) {
        let Some(fleet) = self.model().clusters.filter(|fleet| fleet.update_count > 0) else {
            return;
        };
        // Clusters that the update has added are appended first, so that none is stored twice.
        self.save_now();
        self.saved_clusters.replace((fleet.id.clone(), fleet.entries.len()));
        let request = ToFleetFile(fleet.export_as_imported(), fleet.source_name.to_string());
        let autosaver = self.clone();
        self.pending_fleet_writes.set(self.pending_fleet_writes.get() + 1);
        worker::send(request, None, move |text| {
            autosaver.pending_fleet_writes.set(autosaver.pending_fleet_writes.get() - 1);
            let Some(text) = text else {
                return autosaver.report_failed_worker();
            };
            with_library(|library| library.stage_fleet(&fleet.id, text));
            autosaver.flush();
        });
    }

    fn save_report(&self, fleet: &Id, report: &[(String, String)]) {
        let is_local_edit = self.received_report.take().as_deref() != Some(report);
        if is_local_edit
            && with_library(|library| library.report_inputs(fleet)).unwrap_or_default() != report
        {
            with_library(|library| library.stage_report(fleet, report));
        }
        self.flush();
    }

    /// Writes staged changes to storage. A failure is reported once for each plan, and the notice
    /// is withdrawn after a successful write.
    pub fn flush(&self) {
        let result = storage::flush();
        let unsaved = with_library(|library| library.unsaved_count());
        match (result, self.reported_unsaved.replace(unsaved)) {
            (Err(cause), already_reported) if already_reported < unsaved => {
                self.notify(save_failure_notice(cause))
            }
            (Ok(()), 1..) => self.dispatch.emit(Action::Saved),
            _ => {}
        }
    }

    /// Applies another tab's change, if this tab has the plan or the fleet with that ID.
    pub fn apply_storage_change(self: &Rc<Self>, id: Id, change: StorageChange) {
        let model = self.model();
        let is_open_fleet = model.clusters.as_ref().is_some_and(|fleet| fleet.id == id);
        let dispatch = self.dispatch.reform(Action::Fleet);
        match change {
            StorageChange::Plan(theirs) => self.merge(model, id, &theirs),
            StorageChange::Fleet if is_open_fleet => read_fleet(
                id,
                Box::new(move |result| {
                    if let Some(Ok(fleet)) = result {
                        dispatch.emit(FleetAction::Reloaded(fleet));
                    }
                }),
            ),
            StorageChange::Report if is_open_fleet => {
                let report = with_library(|library| library.report_inputs(&id));
                self.received_report.replace(report.clone());
                dispatch.emit(FleetAction::Report(report.unwrap_or_default()));
            }
            StorageChange::Proposal => {
                self.dispatch.emit(Action::Proposal(ProposalAction::StorageChanged(id)))
            }
            StorageChange::Deleted => {
                if is_open_fleet || model.document().id == id {
                    self.notify(Notice::note("The open plan or fleet was deleted in another tab."));
                }
                self.dispatch.emit(Action::Deleted(id));
                self.flush();
            }
            StorageChange::Fleet | StorageChange::Report => {}
        }
    }

    /// Merges a plan that another tab has saved into this tab's copy, and reports conflicts.
    fn merge(&self, model: Model, id: Id, theirs: &RemoteWrite) {
        let Some(mine) = model.find_plan(&id) else {
            return;
        };
        self.generation.set(self.generation.get() + 1);
        let document = model.documents().find(|document| document.id == id);
        let base = document.and_then(|document| document.loaded.as_ref()).unwrap_or(mine);
        match with_library(|library| library.merge(&id, base, mine, theirs, now())) {
            Err(cause) => self.notify(save_failure_notice(cause)),
            Ok(MergeResult::AlreadyKnown) => {}
            Ok(MergeResult::Unmergeable) => self.notify(Notice::merge_failed()),
            Ok(MergeResult::Merged(outcome)) => {
                // Even an unchanged plan is saved again if the other tab's text lacks its edits.
                let saved = if outcome.equals_remote {
                    outcome.plan.clone()
                } else {
                    // A new `Rc` matches no plan, so `is_changed` becomes true.
                    Rc::new(Plan::clone(base))
                };
                self.set_saved(&id, Origin::Own, saved);
                // The next change may arrive before the next render.
                let merge = Action::Merge(id, outcome.plan);
                let merged = Rc::new(model).reduce(merge.clone());
                self.model.replace(Rc::unwrap_or_clone(merged));
                self.dispatch.emit(merge);
                match outcome.conflict {
                    Some(ConflictWinner::Local) => self.notify(Notice::conflict()),
                    Some(ConflictWinner::Remote) => self.notify(Notice::overwritten()),
                    None => {}
                }
            }
        }
    }

    /// Reports that a worker could not serialize a change.
    pub fn report_failed_worker(&self) {
        self.notify(Notice::failure(
            "Changes are not being saved. Save the plan as a file, then reload the page.",
        ));
    }

    fn notify(&self, notice: Notice) {
        self.dispatch.emit(Action::Notify(notice));
    }
}

/// Saves an edit after a short delay, and a new plan or fleet immediately.
#[hook]
pub fn use_autosave(model: &Model, dispatch: &Callback<Action>) -> Rc<Autosaver> {
    let autosaver = use_memo((), |()| Autosaver {
        model: RefCell::new(model.clone()),
        saved: RefCell::default(),
        saved_clusters: RefCell::default(),
        received_report: RefCell::default(),
        pending_fleet_writes: Cell::new(0),
        reported_unsaved: Cell::new(0),
        generation: Cell::new(0),
        dispatch: dispatch.clone(),
    });
    autosaver.model.replace(model.clone());
    let (document, fleet) = (model.document(), model.clusters.as_ref());
    {
        let autosaver = autosaver.clone();
        let clusters = fleet.map(|fleet| (fleet.id.clone(), fleet.entries.len()));
        use_effect_with((document.id.clone(), document.origin, clusters), move |_| {
            autosaver.save_now()
        });
    }
    {
        let autosaver = autosaver.clone();
        let plans = Vec::from_iter(model.documents().map(|own| ByIdentity(own.plan().clone())));
        use_effect_with((plans, document.origin, autosaver.generation.get()), move |_| {
            // The next edit or merge drops the timer, which cancels it.
            let timer = Timeout::new(SAVE_DELAY_MS, move || {
                autosaver.save_now();
                autosaver.link_typed_plan();
            });
            move || drop(timer)
        });
    }
    {
        let autosaver = autosaver.clone();
        let report = fleet.map(|fleet| (fleet.id.clone(), fleet.report_settings.clone()));
        use_effect_with(report, move |report| {
            if let Some((id, report)) = report {
                autosaver.save_report(id, report);
            }
        });
    }
    {
        let autosaver = autosaver.clone();
        let updates = fleet.map(|fleet| (fleet.id.clone(), fleet.update_count));
        use_effect_with(updates, move |_| autosaver.save_updated_fleet());
    }
    autosaver
}
