//! Reads the plan and the fleet that an address names. Workers parse the texts.

use std::rc::Rc;

use headroom::format::link::inventory;
use yew::Callback;

use crate::ask::assess::Assess;
use crate::ask::fleet_file::{LINK_PREFIX, ReadFleetLink};
use crate::ask::texts::{Open, Resume};
use crate::browser::address::{self, Address, Mark};
use crate::browser::storage::{self, InTab, library};
use crate::browser::{drawn, worker};
use crate::state::open::Refusal;
use crate::state::place::{Id, Place, cluster_id};
use crate::state::{self, Action, Clusters, Model, Notice, Offer, ProposalAction, Start, Visit};

/// An address whose content is being read.
struct Opening {
    address: Address,
    visit: Visit,
    /// The actions before the visit.
    before: Vec<Action>,
    /// The actions after it.
    after: Vec<Action>,
    /// The link that is still to be read.
    link: Option<String>,
    /// Whether the plan is in memory already.
    has_plan: bool,
    /// Whether the app has no state yet.
    is_first: bool,
    done: Box<dyn FnOnce(Vec<Action>)>,
}

/// Reads and assesses what the app opens with.
pub fn begin(then: impl FnOnce(Start) + 'static) {
    open(
        None,
        Box::new(move |actions| {
            let inputs = storage::in_tab(InTab::Inputs).unwrap_or_default();
            let mut start = Start {
                seed: storage::random(),
                inputs: Rc::new(serde_json::from_str(&inputs).unwrap_or_default()),
                actions,
                ..Start::of_example(Rc::default())
            };
            let plan = state::start(&start).plan().clone();
            if Rc::ptr_eq(&plan, &start.plan)
                && let Some((example, report)) = drawn::answered_example()
            {
                (start.plan, start.report) = (Rc::new(example), Rc::new(report));
                return then(start);
            }
            worker::ask(Assess, Some(&plan.clone()), move |report| {
                let report = Rc::new(report.unwrap_or_default());
                start.actions.push(Action::Answered(plan, report));
                then(start);
            });
        }),
    );
}

/// Opens the address after the user has changed it.
pub fn follow_address(model: &Model, dispatch: &Callback<Action>) {
    let dispatch = dispatch.clone();
    let done = move |actions: Vec<Action>| actions.into_iter().for_each(|one| dispatch.emit(one));
    open(Some(model), Box::new(done));
}

/// A saved fleet, or `None` if this browser does not have it.
type ReadFleet = Option<Result<Clusters, Refusal>>;

/// Reads a saved fleet with its edits.
pub fn read_fleet(id: Id, then: Box<dyn FnOnce(ReadFleet)>) {
    let Some(request) = library(|library| library.open_fleet(&id)) else {
        return then(None);
    };
    worker::ask(request, None, move |read| {
        then(Some(answered(read).map(|read| {
            let mut fleet = Clusters::new(read.export, &read.source, None);
            (fleet.id, fleet.loaded) = (id.clone(), fleet.entries.len());
            fleet.report = library(|library| library.report(&id)).unwrap_or(fleet.report);
            for (index, plan) in read.edits {
                fleet.update(&cluster_id(&id, index), &plan.0);
            }
            fleet
        })));
    });
}

fn answered<T>(answer: Option<Result<T, Refusal>>) -> Result<T, Refusal> {
    answer.unwrap_or_else(|| Err(Refusal::unanswered()))
}

fn open(model: Option<&Model>, done: Box<dyn FnOnce(Vec<Action>)>) {
    let (address, mark) = (Address::present(), Mark::present());
    let in_memory = |id: &Id| model.is_some_and(|model| model.find_plan(id).is_some());
    // An earlier entry may have the example or an outdated link, but Back never undoes an edit.
    let marked = mark.as_ref().and_then(|mark| mark.plan.clone());
    let marked = marked.filter(|id| in_memory(id) || library(|library| library.has_plan(id)));
    let mut link = address.plan.clone();
    let linked = model.map(Model::document);
    let linked = linked.filter(|open| link.is_some() && open.link.as_deref() == link.as_deref());
    let known = marked.or_else(|| linked.map(|open| open.id.clone()));
    link.take_if(|_| known.is_some());
    let mut place = address.place.clone();
    place.plan = place.plan.or(known);
    let is_external = model.is_none() || mark.is_none();
    let lacks_plan = is_external && place.plan.is_none();
    let lacks_fleet = is_external && place.fleet_id().is_none();
    let mut before = Vec::new();
    if model.is_none() && place == Place::default() && !mark.is_some_and(|mark| mark.is_example) {
        place = library(|library| library.last());
        if place.plan.is_some() && link.is_none() {
            let notice = Notice::note("Restored your plan from this browser.");
            before.push(Action::Notify(notice.offering(Offer::StartAfresh)));
        }
    }
    let open_fleet = model.and_then(|model| Some(&model.clusters.as_ref()?.id));
    let fleet = place.fleet_id().filter(|id| Some(id) != open_fleet);
    let mut opening = Box::new(Opening {
        has_plan: place.plan.as_ref().is_some_and(in_memory),
        visit: Visit {
            place,
            look: address.look.clone(),
            lacks_plan,
            lacks_fleet,
            ..Visit::default()
        },
        address,
        before,
        after: Vec::new(),
        link,
        is_first: model.is_none(),
        done,
    });
    let Some(id) = fleet else {
        return opening.read_plan();
    };
    read_fleet(
        id,
        Box::new(move |read| {
            match read.transpose() {
                Ok(fleet) => opening.visit.fleet = fleet,
                Err(refusal) => opening.after.push(Action::Unreadable(refusal)),
            }
            opening.read_plan();
        }),
    );
}

impl Opening {
    fn read_plan(mut self: Box<Self>) {
        let id = self.visit.place.plan.as_ref().filter(|_| !self.has_plan);
        let Some(text) = id.and_then(|id| library(|library| library.open_plan(id))) else {
            return self.read_link();
        };
        worker::ask(Resume(text), None, move |read| {
            match answered(read) {
                Ok(plan) => self.visit.plan = Some(Rc::new(plan)),
                Err(refusal) => {
                    self.visit.place.plan = self.address.place.plan.clone();
                    self.after.push(Action::Unreadable(refusal));
                }
            }
            self.read_link();
        });
    }

    fn read_link(mut self: Box<Self>) {
        let Some(text) = self.link.take() else {
            return self.finish(true);
        };
        if inventory::is_one(&text) {
            let import = Action::open_text(&format!("#{text}"), "the inventory in the link");
            self.before.push(import);
            self.finish(false);
        } else if text.starts_with(LINK_PREFIX) {
            worker::ask(ReadFleetLink(text), None, move |read| {
                match answered(read) {
                    Ok(export) => {
                        self.visit.fleet = Some(Clusters::new(export, "a link", None));
                        (self.visit.place, self.visit.lacks_fleet) = (Place::default(), false);
                        if self.visit.look.view.is_empty() {
                            self.visit.look = self.visit.look.with_view("clusters");
                        }
                        let notice = Notice::note("Opened a copy of the shared clusters.");
                        self.before.push(Action::Notify(notice));
                        self.finish(false);
                    }
                    Err(refusal) => self.refuse(&refusal),
                }
            });
        } else {
            worker::ask(Open::Link(text.clone()), None, move |read| {
                match answered(read) {
                    Ok(plan) => {
                        if self.is_first {
                            // The user's own plan stays available behind the shared one.
                            let own = Visit {
                                look: state::Look::default(),
                                ..self.visit.clone()
                            };
                            self.before.push(Action::Visit(Box::new(own)));
                        }
                        (self.visit.plan, self.visit.link) =
                            (Some(Rc::new(plan)), Some(text.into()));
                        self.visit.lacks_plan = false;
                        self.finish(true);
                    }
                    Err(refusal) => self.refuse(&refusal),
                }
            });
        }
    }

    fn refuse(mut self: Box<Self>, refusal: &Refusal) {
        self.after.push(Action::Notify(Notice::refused(refusal)));
        self.finish(false);
    }

    /// `has_proposal` is whether a proposal in the address can be about the plan that opens.
    fn finish(self, has_proposal: bool) {
        let present = Address {
            proposal: self.address.proposal.clone(),
            ..Address::present()
        };
        if !self.is_first && present != self.address {
            // The user has moved on, and that address is being opened.
            return;
        }
        address::set_followed(self.address);
        let proposal = address::new_proposal(self.is_first || self.visit.plan.is_some());
        let proposal = proposal.filter(|_| has_proposal).map(ProposalAction::Read);
        let mut actions = self.before;
        actions.push(Action::Visit(Box::new(self.visit)));
        actions.extend(self.after);
        actions.extend(proposal.map(Action::Proposal));
        (self.done)(actions);
    }
}
