//! Autosaves plans and fleets, and applies what other tabs save. The user's own plans go to browser
//! storage, and shared ones to the address. A worker serializes them.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::model::Plan;
use yew::prelude::*;

use super::answering::Same;
use super::opening::read_fleet;
use crate::ask::fleet_file::ToFleetFile;
use crate::ask::proposal_link::ToSharedLink;
use crate::ask::texts::ToDocument;
use crate::browser::listen::StorageChange;
use crate::browser::storage::{self, library, now};
use crate::browser::worker;
use crate::dialogs::unsaved::not_saved;
use crate::state::place::Id;
use crate::state::{Action, Clusters, Document, FleetAction, Model, Notice, Origin};
use crate::tabs::{Decided, Heard, Stored};

/// The delay after an edit, in milliseconds. One worker answers in turn, so this is a little longer
/// than the pause before the verdict is requested.
const DELAY: u32 = super::answering::PAUSE + 50;

/// Saves what has changed.
pub struct Keeper {
    /// The newest state.
    model: RefCell<Model>,
    /// The last saved state of each plan, with the place where it was saved.
    saved: RefCell<Vec<(Id, Origin, Rc<Plan>)>>,
    /// The open fleet, and the number of its clusters that are saved or being saved.
    saved_clusters: RefCell<(Id, usize)>,
    /// The last report inputs from another tab, which must not be written back.
    heard_report: RefCell<Option<Vec<(String, String)>>>,
    /// The number of fleets that the worker is writing.
    writing: Cell<usize>,
    /// The number of unsaved texts that the user knows of.
    reported: Cell<usize>,
    /// The number of merges with other tabs.
    merges: Cell<u32>,
    dispatch: Callback<Action>,
}

impl Keeper {
    /// The newest state.
    pub fn model(&self) -> Model {
        self.model.borrow().clone()
    }

    /// Saves every change without delay.
    pub fn keep_now(self: &Rc<Self>) {
        let model = self.model();
        if let Some(fleet) = &model.clusters {
            self.save_clusters(fleet);
        }
        for document in model.documents().filter(|one| self.is_changed(one)) {
            if document.origin == Origin::Shared {
                self.save_link(document);
            } else {
                self.save_plan(document);
            }
        }
    }

    /// Whether closing the tab would lose something.
    pub fn has_unsaved(&self) -> bool {
        let model = self.model.borrow();
        let has_new_clusters = |fleet: &Clusters| self.first_unsaved(fleet) < fleet.entries.len();
        model.documents().any(|one| self.is_changed(one))
            || model.clusters.as_ref().is_some_and(has_new_clusters)
            || self.writing.get() > 0
            || library(|library| library.unsaved_count()) > 0
    }

    fn last_saved(&self, document: &Document) -> Option<Rc<Plan>> {
        let saved = self.saved.borrow();
        let found = saved
            .iter()
            .find(|(id, origin, _)| *id == document.id && *origin == document.origin);
        found
            .map(|(.., plan)| plan)
            .or(document.loaded.as_ref())
            .cloned()
    }

    fn is_changed(&self, document: &Document) -> bool {
        let is_current = |saved: Rc<Plan>| Rc::ptr_eq(&saved, document.plan());
        matches!(document.origin, Origin::Own | Origin::Shared)
            && !self.last_saved(document).is_some_and(is_current)
    }

    fn set_saved(&self, id: &Id, origin: Origin, plan: Rc<Plan>) {
        let mut saved = self.saved.borrow_mut();
        saved.retain(|(known, ..)| known != id);
        saved.push((id.clone(), origin, plan));
    }

    fn save_plan(self: &Rc<Self>, document: &Document) {
        let (id, plan, base) = (
            document.id.clone(),
            document.plan().clone(),
            document.loaded.clone(),
        );
        let (keeper, merges) = (self.clone(), self.merges.get());
        worker::ask(ToDocument::Compact, Some(document.plan()), move |text| {
            let is_deleted = keeper.model.borrow().find_plan(&id).is_none();
            if is_deleted || keeper.merges.get() != merges {
                // The text is outdated.
                return keeper.keep_now();
            }
            let Some(text) = text else {
                return keeper.report_failed_worker();
            };
            library(|library| library.put_plan(&id, base.as_deref(), &plan, text, now()));
            keeper.set_saved(&id, Origin::Own, plan);
            keeper.flush();
        });
    }

    fn save_link(self: &Rc<Self>, document: &Document) {
        let (keeper, id, plan) = (self.clone(), document.id.clone(), document.plan().clone());
        let request = ToSharedLink {
            with_names: true,
            proposed: None,
        };
        worker::ask(request, Some(document.plan()), move |link| {
            let Some(link) = link else {
                return keeper.report_failed_worker();
            };
            keeper.set_saved(&id, Origin::Shared, plan);
            keeper.dispatch.emit(Action::Linked(id, link.into()));
        });
    }

    fn first_unsaved(&self, fleet: &Clusters) -> usize {
        let (id, count) = &*self.saved_clusters.borrow();
        fleet.loaded.max(if *id == fleet.id { *count } else { 0 })
    }

    fn save_clusters(self: &Rc<Self>, fleet: &Clusters) {
        let first = self.first_unsaved(fleet);
        if first >= fleet.entries.len() {
            return;
        }
        let (keeper, id, mut export) = (self.clone(), fleet.id.clone(), fleet.export());
        export.members.drain(..first);
        self.saved_clusters
            .replace((id.clone(), fleet.entries.len()));
        self.writing.set(self.writing.get() + 1);
        worker::ask(
            ToFleetFile(export, fleet.what.to_string()),
            None,
            move |text| {
                keeper.writing.set(keeper.writing.get() - 1);
                let Some(text) = text else {
                    keeper.saved_clusters.replace((id, first));
                    return keeper.report_failed_worker();
                };
                library(|library| library.put_clusters(&id, text));
                keeper.flush();
            },
        );
    }

    fn save_report(&self, fleet: &Id, report: &[(String, String)]) {
        let is_own = self.heard_report.take().as_deref() != Some(report);
        if is_own && library(|library| library.report(fleet)).unwrap_or_default() != report {
            library(|library| library.put_report(fleet, report));
        }
        self.flush();
    }

    /// Writes to storage. A refusal is reported once for each plan, and withdrawn after a success.
    fn flush(&self) {
        let result = storage::flush();
        let unsaved = library(|library| library.unsaved_count());
        match (result, self.reported.replace(unsaved)) {
            (Err(cause), reported) if reported < unsaved => self.notify(not_saved(cause)),
            (Ok(()), 1..) => self.dispatch.emit(Action::Saved),
            _ => {}
        }
    }

    /// Applies another tab's change, if this tab has the plan or the fleet with that ID.
    pub fn heard(self: &Rc<Self>, id: Id, change: StorageChange) {
        let model = self.model();
        let is_open_fleet = model.clusters.as_ref().is_some_and(|fleet| fleet.id == id);
        let dispatch = self.dispatch.reform(Action::Fleet);
        match change {
            StorageChange::Plan(theirs) => self.merge(model, id, &theirs),
            StorageChange::Fleet if is_open_fleet => read_fleet(
                id,
                Box::new(move |read| {
                    if let Some(Ok(fleet)) = read {
                        dispatch.emit(FleetAction::Reloaded(fleet));
                    }
                }),
            ),
            StorageChange::Report if is_open_fleet => {
                let report = library(|library| library.report(&id));
                self.heard_report.replace(report.clone());
                dispatch.emit(FleetAction::Report(report.unwrap_or_default()));
            }
            StorageChange::Deleted => {
                if is_open_fleet || model.document().id == id {
                    self.notify(Notice::note(
                        "The open plan or fleet was deleted in another tab.",
                    ));
                }
                self.dispatch.emit(Action::Deleted(id));
                self.flush();
            }
            StorageChange::Fleet | StorageChange::Report => {}
        }
    }

    fn merge(&self, model: Model, id: Id, theirs: &Stored) {
        let Some(mine) = model.find_plan(&id) else {
            return;
        };
        self.merges.set(self.merges.get() + 1);
        let document = model.documents().find(|one| one.id == id);
        let base = document.and_then(|one| one.loaded.as_ref()).unwrap_or(mine);
        match library(|library| library.merge(&id, base, mine, theirs, now())) {
            Err(cause) => self.notify(not_saved(cause)),
            Ok(Heard::Nothing) => {}
            Ok(Heard::Another) => self.notify(Notice::foreign()),
            Ok(Heard::Joined(joined)) => {
                // Even an unchanged plan is saved again if the other tab's text lacks its edits.
                let saved = if joined.is_theirs {
                    joined.plan.clone()
                } else {
                    Rc::new(Plan::clone(base))
                };
                self.set_saved(&id, Origin::Own, saved);
                // The next change may arrive before the next render.
                let merge = Action::Merge(id, joined.plan);
                let merged = Rc::new(model).reduce(merge.clone());
                self.model.replace(Rc::unwrap_or_clone(merged));
                self.dispatch.emit(merge);
                match joined.conflict {
                    Some(Decided::Here) => self.notify(Notice::conflict()),
                    Some(Decided::There) => self.notify(Notice::overruled()),
                    None => {}
                }
            }
        }
    }

    fn report_failed_worker(&self) {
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
pub fn use_keeping(model: &Model, dispatch: &Callback<Action>) -> Rc<Keeper> {
    let keeper = use_memo((), |()| Keeper {
        model: RefCell::new(model.clone()),
        saved: RefCell::default(),
        saved_clusters: RefCell::default(),
        heard_report: RefCell::default(),
        writing: Cell::new(0),
        reported: Cell::new(0),
        merges: Cell::new(0),
        dispatch: dispatch.clone(),
    });
    keeper.model.replace(model.clone());
    let (document, fleet) = (model.document(), model.clusters.as_ref());
    {
        let keeper = keeper.clone();
        let clusters = fleet.map(|fleet| (fleet.id.clone(), fleet.entries.len()));
        use_effect_with(
            (document.id.clone(), document.origin, clusters),
            move |_| keeper.keep_now(),
        );
    }
    {
        let keeper = keeper.clone();
        use_effect_with(
            (Same(model.plan().clone()), keeper.merges.get()),
            move |_| {
                let timer = Timeout::new(DELAY, move || keeper.keep_now());
                move || drop(timer)
            },
        );
    }
    {
        let keeper = keeper.clone();
        let report = fleet.map(|fleet| (fleet.id.clone(), fleet.report.clone()));
        use_effect_with(report, move |report| {
            if let Some((id, report)) = report {
                keeper.save_report(id, report);
            }
        });
    }
    keeper
}
