//! Applies fleet actions, and keeps each cluster's row in step with its plan.

use std::rc::Rc;

use super::{Age, Model};
use crate::ask::fleet::Rating;
use crate::kit::Shared;
use crate::state::fleet::{Advice, FleetAction};
use crate::state::place::{Id, cluster_id, split_cluster_id};
use crate::state::{Clusters, Document};

impl Model {
    pub(super) fn change_fleet(&mut self, action: FleetAction) {
        match (action, &mut self.clusters) {
            (FleetAction::Add(added), Some(clusters)) => {
                clusters.append(added);
                self.look_at(self.look.with_view("clusters"));
            }
            (FleetAction::Import(clusters) | FleetAction::Add(clusters), _) => {
                self.set_fleet(clusters);
                self.look_at(self.look.with_view("clusters"));
            }
            (FleetAction::Reloaded(stored), Some(clusters)) if stored.id == clusters.id => {
                let known = clusters.entries.len();
                clusters
                    .entries
                    .extend(stored.entries.into_iter().skip(known));
                (clusters.what, clusters.loaded, clusters.source) =
                    (stored.what, stored.loaded, None);
            }
            (FleetAction::Open(index, look), Some(clusters)) => {
                clusters.table.shows_notes = false;
                let id = cluster_id(&clusters.id, index);
                if self.switch_to(&id) {
                    self.look_at(look);
                }
            }
            (FleetAction::Rated(plan, rating), Some(clusters)) => {
                if let Some(entry) = clusters.with_plan(&plan) {
                    let cause = "The calculation failed. Reload the page.";
                    let failed = || Shared::new(Rating::unanswered(&entry.name, cause));
                    entry.rating = Some(rating.unwrap_or_else(failed));
                }
            }
            (FleetAction::Advised(plan, step), Some(clusters)) => {
                if let Some(entry) = clusters.with_plan(&plan) {
                    entry.advice = step.map_or(Advice::NoFix, Advice::Fix);
                }
            }
            (FleetAction::Compare(baseline), Some(clusters)) => {
                // A result counts only while its comparison is still awaited.
                let is_stale = baseline.as_ref().is_some_and(|new| {
                    let mut awaited = clusters.baseline.iter();
                    new.result.is_some() && !awaited.any(|old| old.what == new.what)
                });
                if !is_stale {
                    clusters.baseline = baseline;
                }
            }
            (FleetAction::Table(table), Some(clusters)) => clusters.table = table,
            (FleetAction::Report(report), Some(clusters)) => clusters.report = report,
            _ => {}
        }
    }

    /// Opens a fleet, and closes a cluster that belongs to another one.
    pub(super) fn set_fleet(&mut self, mut clusters: Clusters) {
        if clusters.id.is_empty() {
            clusters.id = self.new_id();
        }
        if split_cluster_id(&self.document.id).is_some_and(|(fleet, _)| fleet != &*clusters.id) {
            self.close();
        }
        self.clusters = Some(clusters);
        self.warning = None;
    }

    /// A cluster of the open fleet as a plan.
    pub(super) fn cluster_document(&self, id: &Id) -> Option<Document> {
        let clusters = self.clusters.as_ref()?;
        let entry = clusters.entry(id)?;
        let mut document = Document::from_storage(id.clone(), entry.plan.clone()?);
        let remarks = [entry.remarks.as_slice(), &clusters.remarks].concat();
        document.history.set_remarks(Some(Rc::new(remarks)));
        Some(document)
    }

    /// Copies the plans that were opened into their rows.
    pub(super) fn follow_cluster(&mut self) {
        let is_final = self.age() == Age::Current && !self.report().is_open;
        let (plan, report) = (self.plan().clone(), self.report().clone());
        let Some(clusters) = &mut self.clusters else {
            return;
        };
        for other in &self.others {
            clusters.update(&other.id, other.plan());
        }
        clusters.update(&self.document.id, &plan);
        clusters.open = clusters.index_of(&self.document.id);
        // The overview searches longer than the table, so its result takes precedence.
        let shown = report.answers.as_ref().filter(|_| is_final);
        let shown = shown.map(|answers| &answers.verdict.summary);
        let listed = clusters.open_entry().and_then(|entry| entry.status());
        if let Some(summary) = shown.filter(|shown| listed.is_some_and(|one| one != shown.status))
            && let Some(entry) = clusters.with_plan(&plan)
            && let Some(Shared(rating)) = &mut entry.rating
        {
            let row = &mut Rc::make_mut(rating).row;
            row.status = summary.status.tone();
            row.verdict.clone_from(&summary.headline);
            row.summary = Some(summary.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use headroom::model::Plan;
    use yew::Reducible;

    use super::Model;
    use crate::ask::at_once;
    use crate::ask::fleet::Judge;
    use crate::ask::fleet::export;
    use crate::kit::Shared;
    use crate::state::{Action, Clusters, Edit, FleetAction, Look, example};

    impl Model {
        fn apply(&mut self, action: Action) {
            *self = Rc::unwrap_or_clone(Rc::new(self.clone()).reduce(action));
        }
    }

    fn with_fleet() -> Model {
        let mut model = Model::new(Rc::new(example::plan()), Rc::default(), 0);
        let clusters = Clusters::new(export(), "the test", None);
        model.apply(Action::Fleet(FleetAction::Import(clusters)));
        model
    }

    fn open(model: &mut Model, index: usize) {
        model.apply(Action::Fleet(FleetAction::Open(index, Look::default())));
    }

    fn rename(model: &mut Model, name: &str) {
        let plan = Plan {
            name: name.to_owned(),
            ..Plan::clone(model.plan())
        };
        model.apply(Action::Edit(Edit::Replace(Rc::new(plan))));
    }

    /// The name and the edit mark of each cluster.
    fn rows(model: &Model) -> Vec<(&str, bool)> {
        let entries = model.clusters.iter().flat_map(|all| &all.entries);
        entries.map(|one| (&*one.name, one.is_edited())).collect()
    }

    #[test]
    fn edits_stay_with_their_cluster_through_switches_and_undo() {
        let mut model = with_fleet();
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
        let mut model = with_fleet();
        open(&mut model, 0);
        model.apply(Action::open(Plan::clone(model.plan()), "a copy"));
        rename(&mut model, "Mine");
        open(&mut model, 1);
        model.apply(Action::OpenLink(Ok(Rc::new(example::plan()))));
        rename(&mut model, "Shared");
        model.apply(Action::KeepCopy);
        model.apply(Action::open(example::plan(), "the example"));
        rename(&mut model, "Other");
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
    }

    #[test]
    fn another_tab_changes_only_the_cluster_with_the_same_id() {
        let mut model = with_fleet();
        open(&mut model, 0);
        let named = |name| Rc::new(Plan::empty(name, example::plan().platform));
        model.apply(Action::Merge("other".into(), named("A")));
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
        let second = super::cluster_id(&model.place().fleet_id().unwrap(), 1);
        model.apply(Action::Merge(second, named("B2")));
        assert_eq!(rows(&model), [("A", false), ("B2", true)]);
        assert_eq!(model.plan().name, "A");
    }

    #[test]
    fn added_clusters_get_unused_names() {
        let mut model = with_fleet();
        model.apply(Action::Fleet(FleetAction::Add(Clusters::new(
            export(),
            "again",
            None,
        ))));
        assert_eq!(
            rows(&model),
            ["A", "B", "A 2", "B 2"].map(|name| (name, false))
        );
    }

    #[test]
    fn undoing_into_an_invalid_plan_drops_the_status_of_the_other_plan() {
        let mut model = with_fleet();
        let invalid = Plan::empty("Invalid", model.plan().platform);
        let assess = |model: &mut Model| {
            let report = Rc::new(at_once(crate::ask::assess::Assess, model.plan()));
            model.apply(Action::Answered(model.plan().clone(), report));
        };
        model.apply(Action::open(invalid, "a plan"));
        model.apply(Action::open(example::plan(), "the example"));
        assess(&mut model);
        assert!(model.answers().is_some());
        model.apply(Action::Undo);
        assess(&mut model);
        assert!(model.answers().is_none());
    }

    #[test]
    fn an_edit_discards_the_rating_and_late_results() {
        let mut model = with_fleet();
        open(&mut model, 0);
        let plan = model.plan().clone();
        let rating = Some(Shared::new(at_once(Judge, &plan)));
        let rated = Action::Fleet(FleetAction::Rated(plan, rating));
        let pending = |model: &Model| model.clusters.as_ref().map(Clusters::pending);
        model.apply(rated.clone());
        assert_eq!(pending(&model), Some(1));
        rename(&mut model, "A2");
        model.apply(rated);
        assert_eq!(pending(&model), Some(2));
    }
}
