//! Applies fleet actions, and keeps each cluster's row in sync with its plan.

use std::rc::Rc;

use super::Model;
use crate::requests::fleet::Rating;
use crate::shared::Shared;
use crate::state::fleet::{FixSearch, FleetAction};
use crate::state::place::{Id, cluster_id, split_cluster_id};
use crate::state::{Document, FleetState};

impl Model {
    pub(super) fn reduce_fleet(&mut self, action: FleetAction) {
        let is_result = matches!(
            action,
            FleetAction::Rated(..) | FleetAction::Advised(..) | FleetAction::Described(..)
        );
        let is_alone = is_result && self.reports_open_plan();
        match (action, if is_alone { &mut self.alone } else { &mut self.clusters }) {
            (FleetAction::Add(added), Some(clusters)) => {
                clusters.append(added);
                self.navigate(self.view_state.with_view("clusters"));
            }
            (FleetAction::Import(clusters) | FleetAction::Add(clusters), _) => {
                self.set_fleet(clusters);
                self.navigate(self.view_state.with_view("clusters"));
            }
            (FleetAction::Reloaded(stored), Some(clusters)) if stored.id == clusters.id => {
                for (entry, stored) in clusters.entries.iter_mut().zip(&stored.entries) {
                    Rc::make_mut(entry).set_imported(stored.imported.clone());
                }
                if stored.entries.len() < clusters.loaded_count {
                    // The other tab has undone the update that added them.
                    clusters.entries.truncate(stored.entries.len());
                }
                let existing_count = clusters.entries.len();
                clusters.entries.extend(stored.entries.into_iter().skip(existing_count));
                (clusters.source_name, clusters.loaded_count, clusters.source) =
                    (stored.source_name, stored.loaded_count, None);
            }
            (FleetAction::Open(index, view_state), Some(clusters)) => {
                clusters.table.shows_notes = false;
                let id = cluster_id(&clusters.id, index);
                if self.switch_to(&id) {
                    self.navigate(view_state);
                }
            }
            (FleetAction::Rated(plan, rating), Some(clusters)) => {
                self.failed_clusters.extend(rating.is_none().then(|| plan.clone()));
                if let Some(entry) = clusters.entry_for_plan_mut(&plan) {
                    let cause = "The calculation failed.";
                    let failed = || Shared::new(Rating::unassessed(&entry.name, cause));
                    entry.rating = Some(rating.unwrap_or_else(failed));
                }
            }
            (FleetAction::Advised(plan, step), Some(clusters)) => {
                if let Some(entry) = clusters.entry_for_plan_mut(&plan) {
                    entry.advice = step.map_or(FixSearch::NoFix, FixSearch::Fix);
                }
            }
            (FleetAction::Described(plan, answers), Some(clusters)) => {
                if let Some(entry) = clusters.entry_for_plan_mut(&plan) {
                    entry.answers = Some(answers);
                }
            }
            (FleetAction::Compare(baseline), Some(clusters)) => {
                // Ignore a result whose comparison was canceled or replaced.
                let is_stale = baseline.as_ref().is_some_and(|new| {
                    let mut pending = clusters.baseline.iter();
                    new.result.is_some() && !pending.any(|old| old.source_name == new.source_name)
                });
                if !is_stale {
                    clusters.baseline = baseline;
                }
            }
            (FleetAction::Table(patch), Some(clusters)) => patch.apply(&mut clusters.table),
            (FleetAction::EditReport(patch), _) => self.edit_report(&patch),
            (FleetAction::Decide(index, patch), _) => self.decide(index, &patch),
            (FleetAction::Report(report), Some(clusters)) => clusters.report_settings = report,
            _ => {}
        }
    }

    /// Opens a fleet, and closes a cluster that belongs to another one.
    pub(super) fn set_fleet(&mut self, mut clusters: FleetState) {
        if clusters.id.is_empty() {
            clusters.id = self.new_id();
        }
        if split_cluster_id(&self.document.id).is_some_and(|(fleet, _)| fleet != &*clusters.id) {
            self.close();
        }
        self.clusters = Some(clusters);
        self.address_warning = None;
        self.adopt_decisions();
    }

    /// Creates a document for the cluster with this ID in the open fleet.
    pub(super) fn cluster_document(&self, id: &Id) -> Option<Document> {
        let clusters = self.clusters.as_ref()?;
        let entry = clusters.entry(id)?;
        let mut document = Document::from_storage(id.clone(), entry.plan.clone()?);
        let warnings = [entry.warnings.as_slice(), &clusters.warnings].concat();
        document.history.set_import_warnings(Some(Rc::new(warnings)));
        Some(document)
    }

    /// Updates the fleet's rows from the plans that were opened in this tab.
    pub(super) fn sync_fleet(&mut self) {
        let plan = self.plan().clone();
        let Some(clusters) = &mut self.clusters else {
            return;
        };
        for other in &self.other_documents {
            clusters.update(&other.id, other.plan());
        }
        clusters.update(&self.document.id, &plan);
        clusters.open_index = clusters.index_of(&self.document.id);
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use headroom_model::model::Plan;
    use yew::Reducible;

    use super::Model;
    use crate::example;
    use crate::requests::fleet::RateCluster;
    use crate::requests::fleet::two_cluster_export;
    use crate::requests::run_sync;
    use crate::shared::Shared;
    use crate::state::{Action, Edit, FleetAction, FleetState, ViewState};

    impl Model {
        pub(in crate::state::model) fn apply(&mut self, action: Action) {
            *self = Rc::unwrap_or_clone(Rc::new(self.clone()).reduce(action));
        }
    }

    fn model_with_fleet() -> Model {
        let mut model = Model::new(Rc::new(example::plan()), Rc::default(), 0);
        let clusters = FleetState::new(two_cluster_export(), "the test", None);
        model.apply(Action::Fleet(FleetAction::Import(clusters)));
        model
    }

    fn open(model: &mut Model, index: usize) {
        model.apply(Action::Fleet(FleetAction::Open(index, ViewState::default())));
    }

    fn rename(model: &mut Model, name: &str) {
        let plan = Plan { name: name.to_owned(), ..Plan::clone(model.plan()) };
        model.apply(Action::Edit(Edit::Replace(Rc::new(plan))));
    }

    /// `(name, is_edited)` for each cluster.
    fn rows(model: &Model) -> Vec<(&str, bool)> {
        let entries = model.clusters.iter().flat_map(|fleet| &fleet.entries);
        entries.map(|entry| (&*entry.name, entry.is_edited())).collect()
    }

    #[test]
    fn edits_stay_with_their_cluster_through_switches_and_undo() {
        let mut model = model_with_fleet();
        open(&mut model, 0);
        rename(&mut model, "A2");
        open(&mut model, 1);
        assert_eq!(rows(&model), [("A2", true), ("B", false)]);
        open(&mut model, 0);
        assert_eq!(model.plan().name, "A2");
        for _ in 0..4 {
            model.apply(Action::Undo);
        }
        assert_eq!(model.plan().name, "A");
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
        model.apply(Action::Redo);
        model.apply(Action::Redo);
        assert_eq!(rows(&model), [("A2", true), ("B", false)]);
    }

    #[test]
    fn another_plan_never_replaces_a_cluster() {
        let mut model = model_with_fleet();
        open(&mut model, 0);
        model.apply(Action::open(Plan::clone(model.plan()), "a copy"));
        rename(&mut model, "Mine");
        open(&mut model, 1);
        model.apply(Action::OpenLink(Ok(Rc::new(example::plan()))));
        rename(&mut model, "Shared");
        model.apply(Action::KeepCopy("Shared".to_owned()));
        model.apply(Action::open(example::plan(), "the example"));
        rename(&mut model, "Other");
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
    }

    #[test]
    fn another_tab_changes_only_the_cluster_with_the_same_id() {
        let mut model = model_with_fleet();
        open(&mut model, 0);
        let plan_named = |name| Rc::new(Plan::empty(name, example::plan().platform));
        model.apply(Action::Merge("other".into(), plan_named("A")));
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
        let second = super::cluster_id(&model.place().fleet_id().unwrap(), 1);
        model.apply(Action::Merge(second, plan_named("B2")));
        assert_eq!(rows(&model), [("A", false), ("B2", true)]);
        assert_eq!(model.plan().name, "A");
    }

    #[test]
    fn added_clusters_get_unused_names() {
        let mut model = model_with_fleet();
        model.apply(Action::Fleet(FleetAction::Add(FleetState::new(
            two_cluster_export(),
            "again",
            None,
        ))));
        assert_eq!(rows(&model), ["A", "B", "A 2", "B 2"].map(|name| (name, false)));
    }

    #[test]
    fn undoing_into_an_invalid_plan_drops_the_status_of_the_other_plan() {
        let mut model = model_with_fleet();
        let invalid = Plan::empty("Invalid", model.plan().platform);
        let assess = |model: &mut Model| {
            let report = Rc::new(run_sync(crate::requests::assess::Assess, model.plan()));
            model.apply(Action::Assessed(model.plan().clone(), report));
        };
        model.apply(Action::open(invalid, "a plan"));
        model.apply(Action::open(example::plan(), "the example"));
        assess(&mut model);
        assert!(model.answers().is_some());
        model.apply(Action::UndoNotice);
        assess(&mut model);
        assert!(model.answers().is_none());
    }

    #[test]
    fn an_edit_discards_the_rating_and_late_results() {
        let mut model = model_with_fleet();
        open(&mut model, 0);
        let plan = model.plan().clone();
        let rating = Some(Shared::new(run_sync(RateCluster, &plan)));
        let rated = Action::Fleet(FleetAction::Rated(plan, rating));
        let pending = |model: &Model| model.clusters.as_ref().map(FleetState::pending_count);
        model.apply(rated.clone());
        assert_eq!(pending(&model), Some(1));
        rename(&mut model, "A2");
        model.apply(rated);
        assert_eq!(pending(&model), Some(2));
    }
}
