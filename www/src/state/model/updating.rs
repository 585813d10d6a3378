//! Offers and applies the update of plans from an input.

use std::rc::Rc;

use headroom::base::words::counted;
use headroom::model::Plan;

use super::Model;
use crate::requests::update::ClusterUpdate;
use crate::shared::Shared;
use crate::state::place::{Id, split_cluster_id};
use crate::state::update::{PendingUpdate, UPDATE_ROUTE, UpdateInput};
use crate::state::{Document, Edit, FleetAction, Notice, NoticeButton, Origin, ViewState};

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
            Some(pending @ PendingUpdate { input: UpdateInput::Plan(_), clusters, .. })
                if clusters
                    .iter()
                    .all(|cluster| cluster.completes_plan && *cluster.id == *self.document.id) =>
            {
                return self.apply_update(pending);
            }
            Some(_) => self.navigate(ViewState::default().with_view(UPDATE_ROUTE)),
            None => self.navigate(ViewState::default()),
        }
        self.update = update;
    }

    pub(super) fn apply_update(&mut self, pending: &PendingUpdate) {
        self.update = None;
        let is_outdated = |cluster: &ClusterUpdate| {
            self.find_plan(&cluster.id).is_some_and(|plan| *plan != cluster.before.0)
        };
        if pending.clusters.iter().any(is_outdated) {
            return self.notify(Notice::failure(
                "The plan has changed in the meantime. Open the file or the link again.",
            ));
        }
        for cluster in &pending.clusters {
            let id = Id::from(cluster.id.as_str());
            if !self.switch_to(&id) {
                self.show(Document::from_storage(id, cluster.before.0.clone()));
            }
            self.edit(&Edit::Replace(Rc::new(cluster.result.plan.clone())));
            if let Some(warnings) = &cluster.warnings {
                self.document.history.set_import_warnings(Some(Rc::new(warnings.clone())));
            }
        }
        self.epoch += 1;
        if let Some(added) = pending.new_clusters() {
            self.reduce_fleet(FleetAction::Add(added));
        }
        let (view, notice) = match (&pending.input, &self.clusters) {
            (UpdateInput::Fleet(_), Some(_)) => (
                "clusters",
                Notice::note(format!(
                    "Updated {}.",
                    counted(pending.clusters.len() as u64, "cluster", "clusters")
                )),
            ),
            _ => (
                "overview",
                Notice::note(format!("Updated the plan from {}.", pending.source_name))
                    .with_button(NoticeButton::Undo),
            ),
        };
        self.navigate(ViewState::default().with_view(view));
        self.notify(notice);
    }
}
