//! Switches between the plans of a tab. Opening one plan never changes another.

use std::rc::Rc;

use headroom::model::Plan;

use super::Model;
use crate::state::place::{Id, id_from, split_cluster_id};
use crate::state::{Document, Look, Notice, Origin};

impl Model {
    /// The open plan with its identity.
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// Every plan that was opened in this tab, the most recent first.
    pub fn documents(&self) -> impl Iterator<Item = &Document> {
        let others = self.others.iter().rev().map(|other| &**other);
        std::iter::once(&self.document).chain(others)
    }

    /// The plan with this ID, if it was opened in this tab or belongs to the open fleet.
    pub fn find_plan(&self, id: &str) -> Option<&Rc<Plan>> {
        let opened = self.documents().find(|one| &*one.id == id);
        let listed = || self.clusters.as_ref()?.entry(id)?.plan.as_ref();
        opened.map(Document::plan).or_else(listed)
    }

    /// Whether a cluster is open.
    pub fn has_cluster(&self) -> bool {
        self.document.origin != Origin::Blank
    }

    /// Whether the open plan came from a link.
    pub fn is_shared(&self) -> bool {
        self.document.origin == Origin::Shared
    }

    /// The most recent plan that did not come from a link; `None`: it could not be read.
    pub fn own_plan(&self) -> Option<&Rc<Plan>> {
        let own = self.own()?;
        (own.origin == Origin::Own || !self.has_unreadable).then(|| own.plan())
    }

    fn own(&self) -> Option<&Document> {
        self.documents().find(|one| one.origin != Origin::Shared)
    }

    pub(super) fn document_mut(&mut self, id: &str) -> Option<&mut Document> {
        if &*self.document.id == id {
            return Some(&mut self.document);
        }
        let other = self.others.iter_mut().find(|one| &*one.id == id);
        other.map(Rc::make_mut)
    }

    pub(super) fn new_id(&mut self) -> Id {
        self.last_id = self.last_id.wrapping_add(1);
        id_from(self.last_id)
    }

    pub(super) fn show(&mut self, document: Document) {
        let mut left = std::mem::replace(&mut self.document, document);
        left.history.end_typing();
        self.others.push(Rc::new(left));
        self.warning = None;
        self.begin_afresh();
    }

    /// Shows a plan that is in memory, and returns whether there is one with this ID.
    pub(super) fn switch_to(&mut self, id: &Id) -> bool {
        if self.document.id == *id {
            return true;
        }
        let document = match self.others.iter().position(|one| one.id == *id) {
            Some(at) => Some(Rc::unwrap_or_clone(self.others.remove(at))),
            None => self.cluster_document(id),
        };
        document.map(|document| self.show(document)).is_some()
    }

    /// Shows no cluster.
    pub(super) fn close(&mut self) {
        if self.has_cluster() {
            let id = self.new_id();
            self.show(Document::new(id, Origin::Blank, self.example.clone()));
        }
    }

    /// Shows a new plan under a new ID.
    pub(super) fn open(&mut self, plan: Rc<Plan>) {
        let origin = if plan == self.example {
            Origin::Example
        } else {
            Origin::Own
        };
        let document = Document {
            previous: Some(self.document.id.clone()),
            ..Document::new(self.new_id(), origin, plan)
        };
        self.show(document);
        // The inputs of the view describe the previous plan.
        self.look.params.clear();
        if !self.route().needs_cluster {
            self.look = self.look.with_view("overview");
        }
    }

    /// Shows the plan of a link. A pasted link has no text until a worker has written it.
    pub(super) fn open_link(&mut self, plan: Rc<Plan>, link: Option<Rc<str>>) {
        let document = Document {
            loaded: link.as_ref().map(|_| plan.clone()),
            link,
            ..Document::new(self.new_id(), Origin::Shared, plan)
        };
        self.show(document);
    }

    /// Makes the shared plan one of the user's own.
    pub(super) fn keep_copy(&mut self) {
        if self.is_shared() {
            self.document.previous = self.own().map(|own| own.id.clone());
            self.document.origin = Origin::Own;
            (self.document.loaded, self.document.link) = (None, None);
        }
    }

    pub(super) fn back_to_mine(&mut self) {
        match self.own().map(|own| own.id.clone()) {
            Some(id) => drop(self.switch_to(&id)),
            None => self.close(),
        }
    }

    /// Undoes the opening of a plan. The plan stays saved.
    pub(super) fn return_to_previous(&mut self) {
        let (left, previous) = (self.document.id.clone(), self.document.previous.clone());
        if previous.is_some_and(|id| self.switch_to(&id)) {
            self.document.next = Some(left);
        }
    }

    /// Applies another tab's edits to the plan with the same ID.
    pub(super) fn merge(&mut self, id: &str, plan: Rc<Plan>) {
        let before = self.plan().clone();
        match self.document_mut(id) {
            Some(document) if *document.plan() != plan => document.history.take_over(plan),
            Some(_) => {}
            None => self
                .clusters
                .iter_mut()
                .for_each(|all| all.update(id, &plan)),
        }
        if !Rc::ptr_eq(&before, self.plan()) {
            self.follow_rows(&before);
            self.refresh_messages();
        }
    }

    /// Drops a deleted plan, or a deleted fleet with its clusters.
    pub(super) fn remove(&mut self, id: &str) {
        let is_deleted = |one: &Document| {
            &*one.id == id || split_cluster_id(&one.id).is_some_and(|(fleet, _)| fleet == id)
        };
        if is_deleted(&self.document) {
            self.close();
            self.look = Look::default();
        }
        self.others.retain(|one| !is_deleted(one));
        self.clusters.take_if(|fleet| &*fleet.id == id);
    }

    /// Returns to the state of a first visit.
    pub(super) fn forget(&mut self) {
        self.close();
        self.others.clear();
        (self.clusters, self.warning) = (None, None);
        self.has_unreadable = false;
        self.look = Look::default();
        self.inputs = Rc::default();
        self.notices = Rc::default();
        self.notify(Notice::note("Deleted all plans from this browser."));
    }
}
