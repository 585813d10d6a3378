//! Switches between the plans of a tab. Opening one plan never changes another.

use std::rc::Rc;

use headroom_model::edit::typed;
use headroom_model::model::Plan;

use super::Model;
use crate::routes::Section;
use crate::state::place::{Id, id_from, is_part_of};
use crate::state::{Document, Notice, NoticeButton, Origin, STARTER_LINK, ViewState};

impl Model {
    /// The open plan with its identity.
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// Every plan that was opened in this tab, the most recent first.
    pub fn documents(&self) -> impl Iterator<Item = &Document> {
        let others = self.other_documents.iter().rev().map(|other| &**other);
        std::iter::once(&self.document).chain(others)
    }

    /// The plan with this ID, if it was opened in this tab or belongs to the open fleet.
    pub fn find_plan(&self, id: &str) -> Option<&Rc<Plan>> {
        let opened = self.documents().find(|document| &*document.id == id);
        let from_fleet = || self.clusters.as_ref()?.entry(id)?.plan.as_ref();
        opened.map(Document::plan).or_else(from_fleet)
    }

    /// Whether a cluster is open.
    pub fn has_cluster(&self) -> bool {
        self.document.origin != Origin::Blank
    }

    /// Whether the open plan came from a link.
    pub fn is_shared(&self) -> bool {
        self.document.origin == Origin::Shared
    }

    /// The most recent plan that did not come from a link. Returns `None` instead of the example if
    /// a saved plan could not be read.
    pub fn own_plan(&self) -> Option<&Rc<Plan>> {
        let document = self.own_document()?;
        (document.origin == Origin::Own || !self.has_unreadable).then(|| document.plan())
    }

    fn own_document(&self) -> Option<&Document> {
        self.documents().find(|document| document.origin != Origin::Shared)
    }

    pub(super) fn document_mut(&mut self, id: &str) -> Option<&mut Document> {
        if &*self.document.id == id {
            return Some(&mut self.document);
        }
        let other = self.other_documents.iter_mut().find(|document| &*document.id == id);
        other.map(Rc::make_mut)
    }

    pub(super) fn new_id(&mut self) -> Id {
        self.last_id = self.last_id.wrapping_add(1);
        id_from(self.last_id)
    }

    /// Makes `document` the open plan, and keeps the previous one in memory.
    pub(super) fn show(&mut self, document: Document) {
        let mut previous = std::mem::replace(&mut self.document, document);
        previous.history.end_typing();
        self.other_documents.push(Rc::new(previous));
        (self.address_warning, self.encoded_proposal) = (None, None);
        self.reset_plan_state();
    }

    /// Shows a plan that is in memory, and returns whether there is one with this ID.
    pub(super) fn switch_to(&mut self, id: &Id) -> bool {
        if self.document.id == *id {
            return true;
        }
        let document = match self.other_documents.iter().position(|document| document.id == *id) {
            Some(index) => Some(Rc::unwrap_or_clone(self.other_documents.remove(index))),
            None => self.cluster_document(id),
        };
        document.map(|document| self.show(document)).is_some()
    }

    /// Closes the open cluster by switching to a blank document.
    pub(super) fn close(&mut self) {
        if self.has_cluster() {
            let id = self.new_id();
            self.show(Document::new(id, Origin::Blank, self.example.clone()));
        }
    }

    /// Shows a new plan under a new ID.
    pub(super) fn open(&mut self, plan: Rc<Plan>) {
        let origin = if plan == self.example { Origin::Example } else { Origin::Own };
        let document = Document {
            previous: Some(self.document.id.clone()),
            ..Document::new(self.new_id(), origin, plan)
        };
        let follows_starter =
            self.route().section == Section::Start && typed::is_typed(document.plan());
        self.show(document);
        self.earlier_overview = self.starter.clone().filter(|_| follows_starter);
        // The inputs of the view describe the previous plan.
        self.view_state.params.clear();
        if !self.route().needs_cluster {
            self.view_state = self.view_state.with_view("overview");
        }
    }

    /// Keeps the open plan out of browser storage until it is edited. `link` opens it after a reload.
    pub(super) fn mark_as_example(&mut self, link: Rc<str>) {
        (self.document.origin, self.document.link) = (Origin::Example, Some(link));
    }

    /// Shows the plan from a link. For a pasted link, `link` is `None` until a worker has encoded
    /// it.
    pub(super) fn open_link(&mut self, plan: Rc<Plan>, link: Option<Rc<str>>) {
        let mut document = Document {
            loaded: link.as_ref().map(|_| plan.clone()),
            link,
            ..Document::new(self.new_id(), Origin::Shared, plan)
        };
        if document.link.as_ref().is_some_and(|link| link.starts_with(STARTER_LINK)) {
            (document.origin, document.loaded) = (Origin::Example, None);
        }
        self.show(document);
    }

    /// Makes the shared plan one of the user's own.
    pub(super) fn keep_copy(&mut self, name: String) {
        if self.is_shared() {
            if name != self.plan().name {
                // The name is no edit, so Undo keeps it.
                let renamed = Plan { name, ..Plan::clone(self.plan()) };
                self.document.history.apply_remote_edit(Rc::new(renamed));
            }
            self.document.origin = Origin::Own;
            (self.document.loaded, self.document.link, self.document.newer) = (None, None, None);
        }
    }

    pub(super) fn close_shared(&mut self) {
        match self.own_document().map(|document| document.id.clone()) {
            Some(id) => drop(self.switch_to(&id)),
            None => self.close(),
        }
    }

    /// Undoes the opening of a plan. The plan stays saved.
    pub(super) fn return_to_previous(&mut self) {
        let (previous, was_blank) = (self.document.previous.clone(), !self.has_cluster());
        if previous.is_some_and(|id| self.switch_to(&id)) {
            // Without a cluster, this view would show an example that the user has never opened.
            if was_blank || !self.has_cluster() && self.route().needs_cluster {
                self.view_state = ViewState::default();
            }
        }
    }

    /// Applies another tab's edits to the plan with the same ID.
    pub(super) fn merge(&mut self, id: &str, plan: Rc<Plan>) {
        let before = self.plan().clone();
        match self.document_mut(id) {
            Some(document) if *document.plan() != plan => document.history.apply_remote_edit(plan),
            Some(_) => {}
            None => self.clusters.iter_mut().for_each(|fleet| fleet.update(id, &plan)),
        }
        if !Rc::ptr_eq(&before, self.plan()) {
            self.remap_invalid_inputs(&before);
            self.refresh_messages();
        }
    }

    /// Drops a deleted plan, or a deleted fleet with its clusters.
    pub(super) fn remove(&mut self, id: &str) {
        let is_deleted = |document: &Document| is_part_of(&document.id, id);
        if is_deleted(&self.document) {
            self.close();
            self.view_state = ViewState::default();
        }
        self.other_documents.retain(|document| !is_deleted(document));
        let others = self.other_documents.iter_mut().map(Rc::make_mut);
        for document in others.chain([&mut self.document]) {
            for other in [&mut document.newer, &mut document.previous] {
                other.take_if(|other| is_part_of(other, id));
            }
        }
        self.clusters.take_if(|fleet| &*fleet.id == id);
    }

    pub(super) fn start_over(&mut self) {
        let id = self.document.id.clone();
        self.close();
        self.document.previous = Some(id);
        self.navigate(ViewState::new_cluster(Vec::new()));
        let notice = Notice::note("Your plan stays saved in this browser.");
        self.notify(notice.with_button(NoticeButton::Undo));
    }

    /// Returns to the state of a first visit.
    pub(super) fn reset(&mut self) {
        self.close();
        self.other_documents.clear();
        (self.clusters, self.address_warning) = (None, None);
        self.has_unreadable = false;
        self.view_state = ViewState::default();
        self.last_inputs = Rc::default();
        self.notices = Rc::default();
        self.notify(Notice::note("Deleted all plans from this browser."));
    }
}
