//! Follows addresses, and remembers the last inputs of each view.

use std::rc::Rc;

use super::Model;
use crate::state::place::Place;
use crate::state::{AddressWarning, Document, Look, Origin, Subject, Visit};

impl Model {
    /// The IDs that belong in the address.
    pub fn place(&self) -> Place {
        if let Some(AddressWarning::Unknown(place)) = &self.warning {
            return place.clone();
        }
        let plan = (self.document.origin == Origin::Own).then(|| self.document.id.clone());
        let is_named = !self.is_shared() || self.subject() == Subject::Fleet;
        let fleet = self.clusters.as_ref();
        let fleet = fleet.filter(|fleet| is_named && fleet.open.is_none());
        let fleet = fleet.map(|fleet| fleet.id.clone());
        Place { plan, fleet }
    }

    /// Whether the address names a plan or a fleet that this browser does not have.
    pub fn is_unknown_address(&self) -> bool {
        matches!(self.warning, Some(AddressWarning::Unknown(_)))
    }

    pub(super) fn visit(&mut self, visit: Visit) {
        self.visits += 1;
        if let Some(fleet) = visit.fleet {
            self.set_fleet(fleet);
        }
        let has_link = visit.link.is_some();
        let has_plan = match (&visit.place.plan, visit.plan) {
            (_, Some(plan)) if has_link => {
                self.open_link(plan, visit.link);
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
        let wanted_fleet = visit.place.fleet_id();
        let has_fleet = wanted_fleet.is_none() || wanted_fleet == open_fleet;
        let is_home = visit.look == Look::default();
        self.look_at(visit.look);
        let subject = self.subject();
        let is_found = match subject {
            Subject::Plan if visit.place.plan.is_none() && !has_link => has_fleet,
            Subject::Plan => has_plan,
            Subject::Fleet => has_fleet,
            Subject::Inputs => true,
        };
        if !is_found {
            self.close();
            self.warning = Some(AddressWarning::Unknown(visit.place));
            return;
        }
        self.reveal_example();
        if subject == Subject::Plan && visit.lacks_plan && !is_home && self.has_cluster() {
            self.warning = Some(AddressWarning::NoPlan(self.document.origin));
        } else if subject == Subject::Fleet && visit.lacks_fleet && open_fleet.is_some() {
            self.warning = Some(AddressWarning::NoFleet);
        }
    }

    pub(super) fn look_at(&mut self, look: Look) {
        // The warning about the example applies to all of its views.
        let is_left = look.view != self.look.view && self.document.origin != Origin::Example;
        if is_left || self.is_unknown_address() {
            self.warning = None;
        }
        self.look.view = look.view;
        self.look.params = look.params;
        self.aim = None;
        self.fail(look.failed);
    }

    /// Restores the last inputs of a view that was opened without any, and otherwise records them.
    pub(super) fn follow_inputs(&mut self, before: &Model) {
        // The inputs of “A host is down” describe one incident.
        if self.is_unknown_address() || self.look.view == "down" {
            return;
        }
        let key = self.inputs_key();
        let last = self.inputs.iter().find(|(known, _)| *known == key);
        let last = last.map_or(&[][..], |(_, params)| params);
        if last == self.look.params {
            return;
        }
        if self.look.params.is_empty() && key != before.inputs_key() {
            self.look.params = last.to_vec();
        } else {
            let inputs = Rc::make_mut(&mut self.inputs);
            inputs.retain(|(known, _)| *known != key);
            inputs.push((key, self.look.params.clone()));
        }
    }

    /// Inputs may refer to hosts and clusters, so each plan and fleet has its own.
    fn inputs_key(&self) -> String {
        let view = match self.route().key {
            // The report keeps its parts with and without details.
            "short" => "short",
            _ => &self.look.view,
        };
        if view == "new" {
            return view.to_owned();
        }
        let is_saved = matches!(self.document.origin, Origin::Own | Origin::Shared);
        let plan = if is_saved { &self.document.id } else { "" };
        let fleet = self.clusters.as_ref().map_or("", |fleet| &fleet.id);
        format!("{view} {plan} {fleet}")
    }
}
