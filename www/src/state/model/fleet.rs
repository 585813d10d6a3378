//! Applies fleet actions, and keeps the open cluster's row in step with the user's own plan.

use std::rc::Rc;

use yew::Reducible;

use super::{Age, Model};
use crate::ask::fleet::{Export, Rating};
use crate::kit::Shared;
use crate::state::fleet::{Advice, FleetAction};
use crate::state::{Action, Clusters, Look, Notice};

impl Model {
    pub(super) fn change_fleet(&mut self, action: FleetAction) {
        match (action, &mut self.clusters) {
            (FleetAction::Import(clusters), _) => {
                self.clusters = Some(clusters);
                self.look = self.look.with_view("clusters");
            }
            (FleetAction::Resuming(what), None) => {
                self.clusters = Some(Clusters::new(Export::default(), &what, None));
            }
            (FleetAction::Resumed(clusters), Some(waiting)) if waiting.entries.is_empty() => {
                self.resume_fleet(clusters);
            }
            (FleetAction::Open(index, look), _) => self.open_cluster(index, look),
            (FleetAction::Detach, Some(clusters)) => clusters.discard_from(0),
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

    /// The saved plan is newer than the stored fleet, so it replaces the cluster that was open.
    fn resume_fleet(&mut self, mut clusters: Clusters) {
        let own = self.own_plan().filter(|_| !self.is_first_visit).cloned();
        let history = self.aside.as_ref().map_or(&self.history, |(own, _)| own);
        let open = clusters.open.take().zip(own);
        if let Some((index, own)) = open
            && let Some(entry) = clusters.entries.get_mut(index).map(Rc::make_mut)
            && entry.plan.as_ref().is_some_and(|old| old.name == own.name)
        {
            if entry.imported.as_ref() == Some(&own) {
                entry.imported = Some(own.clone());
            }
            clusters.switch(history.steps(), Some(index));
            clusters.follow(history.steps(), &own);
        }
        self.clusters = Some(clusters).filter(|clusters| !clusters.entries.is_empty());
    }

    fn open_cluster(&mut self, index: usize, look: Look) {
        let Some(clusters) = &mut self.clusters else {
            return;
        };
        clusters.table.shows_notes = false;
        let Some(entry) = clusters.entries.get(index).cloned() else {
            return;
        };
        let Some(plan) = entry.plan.clone() else {
            return;
        };
        let is_open = clusters.open == Some(index);
        let remarks = [entry.remarks.as_slice(), &clusters.remarks].concat();
        if self.is_shared() {
            self.apply(Action::BackToMine);
        }
        if !is_open {
            let notice = Notice::opened(&format!("the cluster “{}”", entry.name), remarks);
            self.apply(Action::Open(plan, notice));
            if let Some(clusters) = &mut self.clusters {
                clusters.switch(self.history.steps(), Some(index));
            }
        }
        self.apply(Action::Look(look));
    }

    fn apply(&mut self, action: Action) {
        *self = Rc::unwrap_or_clone(Rc::new(self.clone()).reduce(action));
    }

    /// Copies the user's own plan into its cluster. `is_new_step` is false if an action only moves
    /// within the undo history, or has recorded its own switch.
    pub(super) fn follow_cluster(&mut self, before: &Model, is_new_step: bool) {
        let is_final = self.age() == Age::Current && !self.report().is_open;
        let (plan, report) = (self.plan().clone(), self.report().clone());
        let Some(clusters) = self.clusters.as_mut().filter(|_| self.aside.is_none()) else {
            return;
        };
        let step = self.history.steps();
        if is_new_step && self.opened != before.opened {
            clusters.switch(step, None);
        } else if is_new_step && !before.is_shared() && step > before.history.steps() {
            clusters.discard_from(step);
        }
        clusters.follow(step, &plan);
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

    use super::Model;
    use crate::ask::at_once;
    use crate::ask::fleet::Judge;
    use crate::ask::fleet::export;
    use crate::kit::Shared;
    use crate::state::{Action, Clusters, Edit, FleetAction, Look, example};

    fn with_fleet() -> Model {
        let mut model = Model::of(Rc::new(example::plan()), Rc::default());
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
        assert_eq!(**model.plan(), example::plan());
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
        model.apply(Action::Redo);
        model.apply(Action::Redo);
        assert_eq!(rows(&model), [("A2", true), ("B", false)]);
    }

    #[test]
    fn another_plan_never_replaces_a_cluster() {
        let mut model = with_fleet();
        open(&mut model, 0);
        model.apply(Action::Undo);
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
    fn a_plan_from_another_tab_never_replaces_a_cluster() {
        let mut model = with_fleet();
        open(&mut model, 0);
        model.apply(Action::Merge(Rc::new(example::plan())));
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
    }

    #[test]
    fn a_plan_with_the_same_name_does_not_replace_a_detached_cluster() {
        let mut model = with_fleet();
        open(&mut model, 0);
        let namesake = Plan::empty("A", model.plan().platform);
        model.apply(Action::Fleet(FleetAction::Detach));
        model.apply(Action::Merge(Rc::new(namesake)));
        assert_eq!(rows(&model), [("A", false), ("B", false)]);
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
        open(&mut model, 1);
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
