//! Autosaves the plan shortly after each edit: the user's own to local storage, a shared one to the
//! URL. A worker serializes it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::model::Plan;
use yew::prelude::*;

use crate::ask::proposal_link::ToSharedLink;
use crate::ask::texts::ToDocument;
use crate::browser::{address, storage, worker};
use crate::state::{Action, FleetAction, Model, Notice, Offer};
use crate::tabs::{Decided, Heard, Stored};
use crate::versions::{MAX_GUARDED, Unkept};

/// So long the plan must stand still, in milliseconds. One worker answers in turn, so this is a little longer than
/// the pause before the verdict is asked for.
const MOMENT: u32 = super::answering::PAUSE + 50;

/// Keeps the plan.
pub struct Keeper {
    /// The newest state.
    model: RefCell<Model>,
    /// The user's own plan that was kept last.
    own: RefCell<Rc<Plan>>,
    /// The shared plan that was kept last.
    shared: RefCell<Option<Rc<Plan>>>,
    /// How often another plan had been opened when the user's own was last kept.
    opened: Cell<u32>,
    /// Whether the user was told that nothing can be kept.
    told: Cell<bool>,
    /// How often another tab has stored a plan.
    heard: Cell<u32>,
    dispatch: Callback<Action>,
}

impl Keeper {
    /// Keeps what has changed since the plan was opened.
    pub fn keep_now(self: &Rc<Self>) {
        let opened = self.model.borrow().opened;
        if let Some(plan) = self.unsaved_own() {
            let (keeper, asked, heard) = (self.clone(), plan.clone(), self.heard.get());
            worker::ask(ToDocument::Compact, Some(&asked), move |text| {
                if keeper.heard.get() == heard {
                    keeper.keep_own(plan, opened, text.as_deref());
                } else {
                    // The text lacks what another tab has stored meanwhile.
                    keeper.keep_now();
                }
            });
        }
        if let Some(plan) = self.unsaved_shared() {
            let (keeper, asked) = (self.clone(), plan.clone());
            let question = ToSharedLink {
                with_names: true,
                proposed: None,
            };
            worker::ask(question, Some(&asked), move |text| match text {
                Some(link) => keeper.keep_shared(plan, &link),
                None => keeper.tell_unavailable(),
            });
        }
    }

    /// Whether something differs from what is kept.
    pub fn has_unsaved(&self) -> bool {
        self.unsaved_own().is_some() || self.unsaved_shared().is_some()
    }

    /// Another tab has stored a plan: its changes are taken over, beside those of this tab.
    pub fn heard(&self, theirs: &Stored) {
        self.heard.set(self.heard.get() + 1);
        let model = self.model.borrow().clone();
        let is_own = model.has_cluster() && model.own_plan().is_some() && !model.is_shared();
        let mine = is_own.then(|| &**model.plan());
        let notice = match storage::hear(mine, theirs) {
            Err(unkept) => Some(not_kept(unkept).offering(Offer::Versions)),
            Ok(Heard::Nothing) => None,
            Ok(Heard::Another) => Some(Notice::foreign()),
            Ok(Heard::Joined(joined)) => {
                if joined.is_theirs {
                    self.own.replace(joined.plan.clone());
                }
                if storage::is_replaced_by_other_tab() {
                    self.dispatch.emit(Action::Fleet(FleetAction::Detach));
                }
                self.dispatch.emit(Action::Merge(joined.plan));
                joined.conflict.map(|decided| match decided {
                    Decided::Here => Notice::conflict(),
                    Decided::There => Notice::overruled(),
                })
            }
        };
        if let Some(notice) = notice {
            self.dispatch.emit(Action::Notify(notice));
        }
    }

    fn unsaved_own(&self) -> Option<Rc<Plan>> {
        let model = self.model.borrow();
        let (plan, touched) = model.own();
        let is_kept = Rc::ptr_eq(plan, &self.own.borrow());
        (touched && !is_kept).then(|| plan.clone())
    }

    fn unsaved_shared(&self) -> Option<Rc<Plan>> {
        let model = self.model.borrow();
        let plan = model.shared().filter(|_| model.touched)?;
        let kept = self.shared.borrow();
        let is_kept = kept.as_ref().is_some_and(|kept| Rc::ptr_eq(plan, kept));
        (!is_kept).then(|| plan.clone())
    }

    fn keep_shared(&self, plan: Rc<Plan>, link: &str) {
        // The user may have gone back to the own plan meanwhile.
        if self.model.borrow().is_shared() {
            address::keep_plan(Some(link));
            self.shared.replace(Some(plan));
        }
    }

    fn keep_own(&self, plan: Rc<Plan>, opened: u32, document: Option<&str>) {
        let Some(document) = document else {
            return self.tell_unavailable();
        };
        let is_another = self.opened.get() != opened;
        if let Err(unkept) = storage::keep_plan(&plan, document, is_another) {
            return self.tell(not_kept(unkept).offering(Offer::Versions));
        }
        if self.is_unedited_cluster(&plan) {
            storage::mark_only_viewed();
        }
        self.opened.set(opened);
        self.own.replace(plan);
        self.told.set(false);
        if !self.model.borrow().is_shared() {
            address::keep_plan(None);
        }
    }

    fn is_unedited_cluster(&self, plan: &Rc<Plan>) -> bool {
        let model = self.model.borrow();
        let mut entries = model.clusters.iter().flat_map(|fleet| &fleet.entries);
        entries.any(|entry| entry.has(plan) && !entry.is_edited())
    }

    fn tell_unavailable(&self) {
        self.tell(Notice::failure(
            "Changes are not being saved. Save the plan as a file, then reload the page.",
        ));
    }

    fn tell(&self, notice: Notice) {
        if !self.told.replace(true) {
            self.dispatch.emit(Action::Notify(notice));
        }
    }
}

/// What it means that a plan was not stored.
fn not_kept(unkept: Unkept) -> Notice {
    let what_to_do = match unkept {
        Unkept::Refused => {
            "Browser storage is full or blocked. Save the plan as a file before you leave, or \
             delete old versions."
                .to_owned()
        }
        Unkept::TooMany => format!(
            "Browser storage contains {MAX_GUARDED} versions that are unreadable or from other \
             tabs. These are never deleted automatically, so delete the ones you do not need."
        ),
    };
    Notice {
        details: vec![
            what_to_do,
            "Plans saved earlier are not affected.".to_owned(),
        ],
        ..Notice::failure("The plan could not be saved in this browser.")
    }
}

/// Keeps the plan a moment after each change.
#[hook]
pub fn use_keeping(model: &Model, dispatch: &Callback<Action>) -> Rc<Keeper> {
    let keeper = use_memo((), |()| Keeper {
        model: RefCell::new(model.clone()),
        own: RefCell::new(model.own().0.clone()),
        shared: RefCell::default(),
        opened: Cell::new(model.opened),
        told: Cell::new(false),
        heard: Cell::new(0),
        dispatch: dispatch.clone(),
    });
    // What another plan takes the place of is kept first, with its last change.
    if keeper.model.borrow().opened != model.opened {
        keeper.keep_now();
    }
    keeper.model.replace(model.clone());
    let pointer = |plan: &Rc<Plan>| Rc::as_ptr(plan);
    let (own, own_touched) = model.own();
    let state = (
        pointer(own),
        own_touched,
        model.shared().map(pointer),
        model.touched,
        model.importing.is_some(),
    );
    {
        let keeper = keeper.clone();
        use_effect_with(state, move |_| {
            let timer = if keeper.has_unsaved() {
                Some(Timeout::new(MOMENT, move || keeper.keep_now()))
            } else {
                // The user went back to the own plan, or the link was refused. An inventory stays in the
                // address while it is looked at.
                let model = keeper.model.borrow();
                if !model.is_shared() && model.importing.is_none() {
                    address::keep_plan(None);
                }
                None
            };
            move || drop(timer)
        });
    }
    keeper
}
