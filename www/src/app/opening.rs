//! Loads the plan and the fleet that the URL refers to.
//!
//! Loading is a chain of callbacks, because a worker parses each text. It reads the saved fleet,
//! the saved plan and the link payload, in that order, and ends with a list of actions to dispatch.
//!
//! The *payload* is data encoded in the URL itself. A *place* has the IDs of a plan and a fleet (a
//! set of imported clusters). A *proposal* is a change that is previewed but not yet applied.
//!
//! A URL with a link opens the plan in that link, and its ID only if the saved plan is the same. The
//! exception is a URL that this tab wrote, which opens the latest state of its plan. Without a link,
//! the plan ID comes from the URL, the history entry, or at startup the last session.

use std::rc::Rc;

use crate::dialogs::import::matching::UpdateSearch;
use crate::requests::fleet::Export;
use crate::state::update::UpdateInput;
use headroom_document::link::{FLEET_PREFIX, inventory};
use headroom_model::model::Plan;
use yew::Callback;

use crate::browser::address::{self, Address, HistoryState};
use crate::browser::storage::{self, SessionItem, with_library};
use crate::browser::{prerendered, worker};
use crate::requests::assess::Assess;
use crate::requests::fleet_file::ReadFleetLink;
use crate::requests::open::OpenError;
use crate::requests::plan_io::{OpenPlan, ResumePlan};
use crate::state::place::{Id, Place, cluster_id};
use crate::state::{
    self, Action, FleetState, Model, Notice, NoticeButton, ProposalAction, StartupInputs, Visit,
};
use crate::views::starter_visit;

/// The state of loading one URL, passed from step to step.
struct Loader {
    address: Address,
    visit: Visit,
    /// The actions to dispatch before [`Action::Visit`].
    actions_before: Vec<Action>,
    /// The actions to dispatch after it.
    actions_after: Vec<Action>,
    /// The link payload that has yet to be decoded.
    link: Option<String>,
    /// The plan with the ID to open, if it is in memory already.
    plan_in_memory: Option<Rc<Plan>>,
    /// Whether the URL was typed, pasted or loaded, and not written by the running app.
    is_external: bool,
    /// Whether the app has no state yet.
    is_startup: bool,
    /// The fleet that was open before the URL changed.
    open_fleet: Option<FleetState>,
    on_done: Box<dyn FnOnce(Vec<Action>)>,
}

/// Loads and assesses the initial plan. A first visit has none, and waits for no worker.
pub fn load_initial_state(on_done: impl FnOnce(StartupInputs) + 'static) {
    load_address(
        None,
        Box::new(move |actions| {
            let inputs = storage::read_session(SessionItem::Inputs).unwrap_or_default();
            let mut start = StartupInputs {
                seed: storage::random(),
                inputs: Rc::new(serde_json::from_str(&inputs).unwrap_or_default()),
                actions,
                ..StartupInputs::for_example(Rc::default())
            };
            start.starter = prerendered::starter_report().map(Rc::new);
            // Apply the actions to find out which plan opens.
            let model = state::start(&start);
            if !model.has_cluster() {
                return on_done(start);
            }
            let plan = model.plan().clone();
            worker::send(Assess, Some(&plan.clone()), move |report| {
                start.actions.push(match report {
                    Some(report) => Action::Assessed(plan, Rc::new(report)),
                    None => Action::AssessmentFailed(plan),
                });
                on_done(start);
            });
        }),
    );
}

/// Loads the current URL after the user has changed it.
pub fn follow_address(model: &Model, dispatch: &Callback<Action>) {
    let dispatch = dispatch.clone();
    let on_done =
        move |actions: Vec<Action>| actions.into_iter().for_each(|action| dispatch.emit(action));
    load_address(Some(model), Box::new(on_done));
}

/// A saved fleet, or `None` if this browser does not have it.
type LoadedFleet = Option<Result<FleetState, OpenError>>;

/// Reads a saved fleet with its edits.
pub fn read_fleet(id: Id, on_done: Box<dyn FnOnce(LoadedFleet)>) {
    let Some(request) = with_library(|library| library.open_fleet(&id)) else {
        return on_done(None);
    };
    worker::send(request, None, move |response| {
        on_done(Some(flatten_response(response).map(|saved| {
            let mut fleet = FleetState::new(saved.export, &saved.source, None);
            (fleet.id, fleet.loaded_count) = (id.clone(), fleet.entries.len());
            fleet.report_settings =
                with_library(|library| library.report_inputs(&id)).unwrap_or(fleet.report_settings);
            for (index, plan) in saved.edits {
                fleet.update(&cluster_id(&id, index), &plan.0);
            }
            fleet
        })));
    });
}

/// Treats a missing response, which means that the worker failed, as an error.
fn flatten_response<T>(response: Option<Result<T, OpenError>>) -> Result<T, OpenError> {
    response.unwrap_or_else(|| Err(OpenError::worker_failed()))
}

/// Determines what the current URL refers to, and starts loading it. `model` is `None` at startup.
fn load_address(model: Option<&Model>, on_done: Box<dyn FnOnce(Vec<Action>)>) {
    let (address, mut history_state) = (Address::current(), HistoryState::current());
    if model.is_none() && history_state.is_none() {
        history_state = HistoryState::lost_in_reload(&address);
    }
    let in_memory = |id: &Id| model.is_some_and(|model| model.find_plan(id).is_some());
    // Prefer the plan ID in the history entry to the link. The URL of an earlier entry may have the
    // example or an outdated link, and Back must never undo an edit.
    let history_plan_id = history_state.as_ref().and_then(|entry| entry.plan.clone());
    let history_plan_id =
        history_plan_id.filter(|id| in_memory(id) || with_library(|library| library.has_plan(id)));
    let mut link = address.payload.clone();
    // The user may have edited only the view of the URL, whose link lags behind the latest edit.
    let keeps_link = link.is_some() && !address::has_other_plan();
    let linked_document =
        model.map(Model::document).filter(|document| keeps_link && document.link.is_some());
    let known_plan_id =
        history_plan_id.or_else(|| linked_document.map(|document| document.id.clone()));
    let mut place = address.place.clone();
    // The address of a typed cluster has its ID for this browser, and its link for all others.
    if link.is_some() {
        place.plan.take_if(|id| !in_memory(id) && !with_library(|library| library.has_plan(id)));
    }
    // A plan that is already known does not need its link decoded.
    if link.take_if(|_| known_plan_id.is_some()).is_some() || place.plan.is_none() {
        place.plan = known_plan_id;
    }
    let is_external = model.is_none() || history_state.is_none();
    let lacks_plan = is_external && place.plan.is_none();
    let lacks_fleet = is_external && place.fleet_id().is_none();
    let mut actions_before = Vec::new();
    // At startup, a URL without IDs resumes the last session.
    if model.is_none()
        && place == Place::default()
        && !history_state.is_some_and(|entry| entry.is_example)
    {
        place = with_library(|library| library.last_opened());
        if place.plan.is_some() && link.is_none() {
            let notice = Notice::note(match place.fleet {
                Some(_) => {
                    "Restored your plan from this browser. Your imported clusters are under All clusters."
                }
                None => "Restored your plan from this browser.",
            });
            actions_before.push(Action::Notify(notice.with_button(NoticeButton::StartOver)));
        }
    }
    let open_fleet = model.and_then(|model| Some(&model.clusters.as_ref()?.id));
    let fleet_to_load = place.fleet_id().filter(|id| Some(id) != open_fleet);
    let mut loader = Box::new(Loader {
        plan_in_memory: place.plan.as_ref().and_then(|id| model?.find_plan(id).cloned()),
        is_external,
        visit: Visit {
            place,
            view_state: address.view_state.clone(),
            lacks_plan,
            lacks_fleet,
            ..Visit::default()
        },
        address,
        actions_before,
        actions_after: Vec::new(),
        link,
        is_startup: model.is_none(),
        open_fleet: model.and_then(|model| model.clusters.clone()),
        on_done,
    });
    let Some(id) = fleet_to_load else {
        return loader.read_plan();
    };
    read_fleet(
        id,
        Box::new(move |result| {
            match result.transpose() {
                Ok(fleet) => loader.visit.fleet = fleet,
                Err(refusal) => loader.actions_after.push(Action::Unreadable(refusal)),
            }
            loader.read_plan();
        }),
    );
}

impl Loader {
    /// Reads the saved plan unless it is in memory, then continues with the link.
    fn read_plan(mut self: Box<Self>) {
        let id = self.visit.place.plan.as_ref().filter(|_| self.plan_in_memory.is_none());
        let Some(text) = id.and_then(|id| with_library(|library| library.open_plan(id))) else {
            return self.read_link();
        };
        worker::send(ResumePlan(text), None, move |response| {
            match flatten_response(response) {
                Ok(plan) => self.visit.plan = Some(Rc::new(plan)),
                Err(refusal) => {
                    // Keep the ID of an unreadable plan only if the URL itself contains it.
                    self.visit.place.plan = self.address.place.plan.clone();
                    self.actions_after.push(Action::Unreadable(refusal));
                }
            }
            self.read_link();
        });
    }

    /// Decodes the link payload, if any, which contains an inventory, a fleet or a plan.
    fn read_link(mut self: Box<Self>) {
        let Some(text) = self.link.take() else {
            return self.finish(true);
        };
        if text == state::STARTER_LINK {
            self.visit = Visit { view_state: self.address.view_state.clone(), ..starter_visit() };
            self.finish(true);
        } else if inventory::is_inventory(&text) {
            let import = Action::open_text(&format!("#{text}"), "the inventory in the link");
            self.actions_before.push(import);
            self.finish(false);
        } else if text.starts_with(FLEET_PREFIX) {
            worker::send(ReadFleetLink(text), None, move |response| {
                match flatten_response(response) {
                    Ok(export) => self.open_linked_fleet(export),
                    Err(refusal) => self.fail(&refusal),
                }
            });
        } else {
            worker::send(OpenPlan(text.clone()), None, move |response| {
                match flatten_response(response) {
                    Ok(plan) => self.open_linked_plan(plan, &text),
                    Err(refusal) => self.fail(&refusal),
                }
            });
        }
    }

    /// Opens the plan of a link as a shared plan, unless it equals the saved plan with the URL's ID.
    fn open_linked_plan(mut self: Box<Self>, plan: Plan, link: &str) {
        let saved = self.visit.plan.as_ref().or(self.plan_in_memory.as_ref());
        let saved = saved.filter(|_| self.visit.place.plan == self.address.place.plan);
        if saved.is_some_and(|saved| **saved == plan) {
            return self.finish(true);
        }
        self.visit.newer = saved.and(self.visit.place.plan.clone());
        if self.is_startup {
            // The user's own plan stays available behind the shared one.
            let own_visit = Visit { view_state: state::ViewState::default(), ..self.visit.clone() };
            self.actions_before.push(Action::Visit(Box::new(own_visit)));
        }
        (self.visit.plan, self.visit.link) = (Some(Rc::new(plan)), Some(link.into()));
        self.visit.lacks_plan = false;
        self.finish(true);
    }

    /// Offers to update the user's clusters from a link, or else opens a copy of its fleet.
    fn open_linked_fleet(mut self: Box<Self>, export: Export) {
        let own_fleet = self.open_fleet.iter().chain(&self.visit.fleet);
        let search = UpdateSearch {
            source_name: "the link".to_owned(),
            own_clusters: own_fleet.flat_map(FleetState::plans_by_id).collect(),
            is_requested: false,
        };
        let fleet = FleetState::new(export.clone(), "a link", None);
        search.run(export, UpdateInput::Fleet(Box::new(fleet.clone())), move |offer| {
            self.visit.lacks_fleet = false;
            if self.visit.view_state.view.is_empty() {
                self.visit.view_state = self.visit.view_state.with_view("clusters");
            }
            if offer.is_none() {
                (self.visit.fleet, self.visit.place) = (Some(fleet), Place::default());
                self.actions_before
                    .push(Action::Notify(Notice::note("Opened a copy of the shared clusters.")));
            }
            self.actions_after.extend(offer);
            self.finish(false);
        });
    }

    /// Finishes without the link's content, and reports why it could not be opened.
    fn fail(mut self: Box<Self>, refusal: &OpenError) {
        self.actions_after.push(Action::Notify(Notice::open_failed(refusal)));
        self.finish(false);
    }

    /// Passes the collected actions to `on_done`. A proposal in the URL is ignored unless
    /// `allow_proposal` is set, which means that it can belong to the loaded plan.
    fn finish(self, allow_proposal: bool) {
        // Copy the proposal, so that the comparison ignores it.
        let current = Address { proposal: self.address.proposal.clone(), ..Address::current() };
        if !self.is_startup && current != self.address {
            // The URL has changed again, and another loader is handling it.
            return;
        }
        // Back and Forward never change a proposal, unless they open its plan from a link.
        let is_new = self.visit.link.is_some()
            || self.is_external && (address::has_other_plan() || address::has_other_proposal());
        let proposal = Address::current().proposal.filter(|_| allow_proposal && is_new);
        let proposal = proposal.map(ProposalAction::FromUrl);
        address::set_handled(self.address);
        let mut actions = self.actions_before;
        actions.push(Action::Visit(Box::new(self.visit)));
        actions.extend(self.actions_after);
        actions.extend(proposal.map(Action::Proposal));
        (self.on_done)(actions);
    }
}
