//! Changes the decisions and the inputs of the client report, for a fleet or for the open plan alone.
//!
//! Invariant: a decision is no undo step, so undoing an edit of the cluster keeps it.

use std::rc::Rc;

use headroom_document::limits::DOCUMENT_TEXT_BYTES;
use headroom_document::plans::take_decision;
use headroom_model::model::{Decision, Plan};

use super::Model;
use crate::report::decisions::Settings;
use crate::requests::fleet::{Export, Member};
use crate::routes::CLUSTER_DECISION;
use crate::state::place::{Id, cluster_id};
use crate::state::{FleetState, Notice, Patch};

impl Model {
    /// The clusters of the client report: the open plan alone, or else the fleet.
    pub fn reported_clusters(&self) -> Option<&FleetState> {
        if self.reports_open_plan() { self.alone.as_ref() } else { self.clusters.as_ref() }
    }

    /// Whether the view is the client report of the open plan.
    pub fn reports_open_plan(&self) -> bool {
        self.view_state.view == CLUSTER_DECISION
    }

    /// Keeps the results for that report in step with the open plan.
    pub(super) fn sync_alone(&mut self) {
        if !self.reports_open_plan() {
            self.alone = None;
            return;
        }
        let plan = self.plan().clone();
        let alone = self.alone.get_or_insert_with(|| {
            let members = vec![Member::new(Plan::clone(&plan), &[])];
            FleetState::new(Export { members, ..Export::default() }, "", None)
        });
        alone.set_plan(0, &plan);
        alone.source_name = format!("“{}”", plan.name).into();
        alone.report_settings.clone_from(&plan.report);
    }

    pub(super) fn edit_report(&mut self, patch: &Patch<Settings>) {
        if self.reports_open_plan() {
            self.annotate(self.document.id.clone(), &|plan| patch.apply(&mut plan.report));
        } else if let Some(fleet) = &mut self.clusters {
            patch.apply(&mut fleet.report_settings);
        }
    }

    pub(super) fn decide(&mut self, index: usize, patch: &Patch<Decision>) {
        let id = match &self.clusters {
            Some(fleet) if !self.reports_open_plan() => cluster_id(&fleet.id, index),
            _ => self.document.id.clone(),
        };
        self.annotate(id, &|plan| patch.apply(&mut plan.decision));
    }

    /// Moves the decisions that release 0.9.0 kept beside the plans of a fleet into them.
    pub(super) fn adopt_decisions(&mut self) {
        let Some(fleet) = &mut self.clusters else { return };
        let mut adopted = Vec::new();
        for (index, entry) in fleet.entries.iter().enumerate().filter(|(_, own)| own.plan.is_some())
        {
            let decision = take_decision(&mut fleet.report_settings, &entry.name);
            adopted.extend(decision.map(|decision| (cluster_id(&fleet.id, index), decision)));
        }
        // The stored fleet file may have them too, and must not bring them back.
        fleet.update_count += u32::from(!adopted.is_empty());
        for (id, decision) in adopted {
            self.annotate(id, &|plan| plan.decision = decision.clone());
        }
    }

    /// Changes a plan that need not be open.
    fn annotate(&mut self, id: Id, change: &dyn Fn(&mut Plan)) {
        if self.document_mut(&id).is_none() {
            let unopened = self.cluster_document(&id).map(Rc::new);
            self.other_documents.splice(..0, unopened);
        }
        let Some(document) = self.document_mut(&id) else { return };
        let mut plan = Plan::clone(document.plan());
        change(&mut plan);
        let texts = plan.report.iter().map(|(_, text)| text).chain([&plan.decision.note]);
        // A file may need two bytes for one.
        if texts.map(String::len).max() > Some(DOCUMENT_TEXT_BYTES / 2) {
            return self.notify(Notice::unchanged("The text is too long for a plan."));
        }
        if plan != **document.plan() {
            document.history.apply_remote_edit(Rc::new(plan));
            if id == self.document.id {
                self.mark_edited();
            }
        }
    }
}
