//! Handles navigation by URL, and remembers the last inputs of each view.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use super::Model;
use crate::state::place::Place;
use crate::state::{AddressWarning, Document, Origin, ViewState, ViewSubject, Visit};

/// The view “Host down or drained”.
const INCIDENT: &str = "down";

impl Model {
    /// The plan and fleet IDs to put in the URL.
    pub fn place(&self) -> Place {
        if let Some(AddressWarning::Unknown(place)) = &self.address_warning {
            return place.clone();
        }
        let plan = (self.document.origin == Origin::Own).then(|| self.document.id.clone());
        let plan = plan.or_else(|| self.document.newer.clone());
        let includes_fleet = !self.is_shared() || self.subject() == ViewSubject::Fleet;
        let fleet = self.clusters.as_ref();
        let fleet = fleet.filter(|fleet| includes_fleet && fleet.open_index.is_none());
        let fleet = fleet.map(|fleet| fleet.id.clone());
        Place { plan, fleet }
    }

    /// Whether the URL refers to a plan or a fleet that this browser does not have.
    pub fn is_unknown_address(&self) -> bool {
        matches!(self.address_warning, Some(AddressWarning::Unknown(_)))
    }

    /// Opens the fleet, plan and view of a URL. Sets a warning if the view needs data that the URL
    /// does not identify or this browser does not have.
    pub(super) fn visit(&mut self, visit: Visit) {
        self.visit_count += 1;
        if let Some(fleet) = visit.fleet {
            self.set_fleet(fleet);
        }
        let has_link = visit.link.is_some();
        let has_plan = match (&visit.place.plan, visit.plan) {
            (_, Some(plan)) if has_link => {
                self.open_link(plan, visit.link);
                self.document.newer = visit.newer;
                true
            }
            (Some(id), Some(plan)) if self.find_plan(id).is_none() => {
                self.show(Document::from_storage(id.clone(), plan));
                true
            }
            (Some(id), _) => self.switch_to(id),
            (None, _) => true,
        };
        let open_fleet = self.clusters.as_ref().map(|fleet| fleet.id.clone());
        let requested_fleet = visit.place.fleet_id();
        let has_fleet = requested_fleet.is_none() || requested_fleet == open_fleet;
        let is_home = visit.view_state == ViewState::default();
        // Back leads from a view of the form's example to the first screen.
        let is_first_screen = is_home || visit.view_state.view == "new";
        if is_first_screen && !has_link && visit.place.plan.is_none() && self.document.is_starter()
        {
            self.close();
        }
        self.navigate(visit.view_state);
        let subject = self.subject();
        let is_found = match subject {
            ViewSubject::Plan if visit.place.plan.is_none() && !has_link => has_fleet,
            ViewSubject::Plan => has_plan,
            ViewSubject::Fleet => has_fleet,
            ViewSubject::Inputs => true,
        };
        if !is_found {
            self.close();
            self.address_warning = Some(AddressWarning::Unknown(visit.place));
            return;
        }
        self.reveal_example();
        if subject == ViewSubject::Plan && visit.lacks_plan && !is_home && self.has_cluster() {
            self.address_warning = Some(AddressWarning::NoPlan(self.document.origin));
        } else if subject == ViewSubject::Fleet && visit.lacks_fleet && open_fleet.is_some() {
            self.address_warning = Some(AddressWarning::NoFleet);
        }
    }

    pub(super) fn navigate(&mut self, view_state: ViewState) {
        // A field that leaves with its view may report no loss of focus.
        if view_state.view != self.view_state.view {
            self.document.history.end_typing();
        }
        // The warning about the example applies to all of its views.
        let leaves_view =
            view_state.view != self.view_state.view && self.document.origin != Origin::Example;
        if leaves_view || self.is_unknown_address() {
            self.address_warning = None;
        }
        self.view_state.view = view_state.view;
        self.view_state.params = view_state.params;
        self.focus_target = None;
        self.set_failed_hosts(view_state.failed);
    }

    /// Restores the last inputs of a view that was opened without any, and otherwise records them.
    pub(super) fn sync_view_inputs(&mut self, before: &Model) {
        if self.is_unknown_address() {
            return;
        }
        // The inputs of an incident return only with its hosts, and only the latest one is kept.
        let is_incident = self.view_state.view == INCIDENT;
        let may_restore = !is_incident
            || before.view_state.view != INCIDENT
                && before.view_state.failed == self.view_state.failed;
        let key = self.inputs_key();
        let last_params = self.last_inputs.iter().find(|(entry_key, _)| *entry_key == key);
        let last_params = last_params.map_or(&[][..], |(_, params)| params);
        if last_params == self.view_state.params {
            return;
        }
        if self.view_state.params.is_empty() && may_restore && key != before.inputs_key() {
            self.view_state.params = last_params.to_vec();
        } else {
            let inputs = Rc::make_mut(&mut self.last_inputs);
            inputs.retain(|(other, _)| {
                *other != key && !(is_incident && other.starts_with(INCIDENT))
            });
            inputs.push((key, self.view_state.params.clone()));
        }
    }

    /// The key under which the view's inputs are remembered. It includes the plan and fleet IDs,
    /// because inputs may refer to hosts and clusters.
    fn inputs_key(&self) -> String {
        let view = match self.route().key {
            // The short and the detailed report share their selection of parts.
            "short" => "short",
            _ => &self.view_state.view,
        };
        if view == "new" {
            return view.to_owned();
        }
        let is_saved = matches!(self.document.origin, Origin::Own | Origin::Shared);
        let plan = if is_saved { &self.document.id } else { "" };
        let fleet = self.clusters.as_ref().map_or("", |fleet| &fleet.id);
        if view == INCIDENT {
            // Its inputs refer to hosts and VMs by their numbers.
            let (mut rows, own) = (DefaultHasher::new(), self.plan());
            own.hosts.iter().for_each(|host| (&host.name, host.count).hash(&mut rows));
            own.vms.iter().for_each(|vm| (&vm.name, vm.count).hash(&mut rows));
            return format!("{view} {plan} {:?} {}", self.view_state.failed, rows.finish());
        }
        format!("{view} {plan} {fleet}")
    }
}
