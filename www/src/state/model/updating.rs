//! Offers and applies the update of plans from an input.

use std::rc::Rc;

use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::update::Match;

use super::Model;
use crate::requests::update::ClusterUpdate;
use crate::shared::Shared;
use crate::state::place::{Id, split_cluster_id};
use crate::state::update::{PendingUpdate, UPDATE_ROUTE, UpdateInput};
use crate::state::{
    Document, Edit, FleetAction, FleetState, Notice, NoticeButton, Origin, ViewState,
};

/// What it takes to undo an update of several clusters.
#[derive(Debug)]
pub(super) struct BeforeUpdate {
    fleet: Option<FleetState>,
    /// The plans in which the update is an undo step.
    changed: Vec<Id>,
}

impl Model {
    /// The ID and the plan of the user's clusters in this tab, the most recently shown first.
    pub fn own_clusters(&self) -> Vec<(String, Shared<Plan>)> {
        let in_fleet = self.clusters.iter().flat_map(|fleet| fleet.plans_by_id());
        let is_single = |document: &&Document| {
            document.origin == Origin::Own && split_cluster_id(&document.id).is_none()
        };
        let single = self
            .documents()
            .filter(is_single)
            .map(|document| (document.id.to_string(), Shared(document.plan().clone())));
        let mut clusters: Vec<_> = single.chain(in_fleet).collect();
        if let Some(position) = clusters.iter().position(|(id, _)| **id == *self.document.id) {
            clusters[..=position].rotate_right(1);
        }
        clusters
    }

    pub(super) fn offer_update(&mut self, update: Option<Rc<PendingUpdate>>) {
        match update.as_deref() {
            Some(pending @ PendingUpdate { input: UpdateInput::Plan(_), updates, .. })
                if updates.clusters.iter().all(|cluster| self.is_completed_by(cluster)) =>
            {
                return self.apply_update(pending);
            }
            Some(_) => self.navigate(ViewState::default().with_view(UPDATE_ROUTE)),
            None => self.navigate(ViewState::default()),
        }
        self.update = update;
    }

    /// Whether an update only supplies the hosts or the VMs that the open plan lacks.
    fn is_completed_by(&self, cluster: &ClusterUpdate) -> bool {
        *cluster.id == *self.document.id && cluster.evidence.is_some_and(Match::completes_plan)
    }

    pub(super) fn apply_update(&mut self, pending: &PendingUpdate) {
        self.update = None;
        let clusters = &pending.updates.clusters;
        let is_outdated = |cluster: &ClusterUpdate| {
            cluster.ids().filter_map(|id| self.find_plan(id)).any(|plan| *plan != cluster.before.0)
        };
        if clusters.iter().any(is_outdated) {
            return self.notify(Notice::failure(
                "The plan has changed in the meantime. Open the file or the link again.",
            ));
        }
        let (fleet_before, mut changed) = (self.clusters.clone(), Vec::new());
        let fleet = self.clusters.as_ref().filter(|_| pending.has_merger());
        let merged_fleet = fleet.map(|fleet| pending.merged_fleet(fleet));
        // The cluster that the input describes comes last, so that it stays open.
        let (described, others): (Vec<_>, Vec<_>) =
            clusters.iter().partition(|cluster| cluster.member.is_some());
        for cluster in others.into_iter().chain(described) {
            for id in
                cluster.ids().filter(|id| merged_fleet.is_none() || split_cluster_id(id).is_none())
            {
                self.replace_plan(id.as_str().into(), cluster);
                changed.extend((*self.plan() != cluster.before.0).then(|| id.as_str().into()));
            }
        }
        self.epoch += 1;
        if let Some(fleet) = merged_fleet {
            self.set_fleet(fleet);
        }
        if let Some(added) = pending.new_clusters() {
            self.reduce_fleet(FleetAction::Add(added));
            // Later edits belong in the fleet's version of a single plan.
            if split_cluster_id(&self.document.id).is_none() {
                self.close();
            }
        }
        self.sync_fleet();
        if let Some((before, fleet)) = fleet_before.as_ref().zip(self.clusters.as_mut()) {
            pending.record_source(before, fleet);
        }
        let shows_fleet = matches!(pending.input, UpdateInput::Fleet(_))
            || clusters.iter().any(|cluster| cluster.member.is_none());
        let (view, subject) = match &self.clusters {
            Some(_) if shows_fleet => {
                ("clusters", counted(clusters.len() as u64, "cluster", "clusters"))
            }
            _ => ("overview", format!("the plan from {}", pending.source_name)),
        };
        self.navigate(ViewState::default().with_view(view));
        self.notify(Notice::note(format!("Updated {subject}.")).with_button(NoticeButton::Undo));
        if view == "clusters" {
            self.before_update = Some(Rc::new(BeforeUpdate { fleet: fleet_before, changed }));
        }
    }

    /// Undoes the update in each plan, and restores the fleet. A fleet that it has made stays saved.
    pub(super) fn undo_update(&mut self, before: &BeforeUpdate) {
        for id in &before.changed {
            if let Some(document) = self.document_mut(id) {
                document.history.undo();
            }
        }
        let (Some(now), Some(fleet)) = (self.clusters.take(), before.fleet.clone()) else {
            self.close();
            before.changed.last().map(|id| self.switch_to(id));
            return self.navigate(ViewState::default());
        };
        let is_same = now.id == fleet.id;
        self.set_fleet(FleetState {
            // Both make the stored fleet follow.
            update_count: if is_same { now.update_count + 1 } else { 0 },
            loaded_count: fleet.entries.len(),
            ..fleet
        });
        self.refresh_messages();
    }

    fn replace_plan(&mut self, id: Id, cluster: &ClusterUpdate) {
        if !self.switch_to(&id) {
            self.show(Document::from_storage(id, cluster.before.0.clone()));
        }
        self.edit(&Edit::Replace(Rc::new(cluster.result.plan.clone())));
        if let Some(warnings) = &cluster.warnings {
            self.document.history.set_import_warnings(Some(Rc::new(warnings.clone())));
        }
    }
}

#[cfg(test)]
mod tests;
