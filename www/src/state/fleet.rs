//! The state of a fleet, which is the set of clusters from an export. Each cluster has a plan, a
//! status and a recommended next step.

pub mod table;

use std::rc::Rc;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::plans::take_decision;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Decision, ImportNote, NoteResult, Plan};
use headroom_text::report::fleet::{Fleet, FleetCluster};
use js_sys::Array;

use super::ViewState;
use super::patch::Patch;
use super::place::{Id, split_cluster_id};
use crate::report::ReportAnswers;
use crate::report::decisions;
use crate::requests::fleet::{Export, Member, NextStep, Rating};
use crate::requests::open::OpenError;
use crate::shared::Shared;
use table::TableState;

/// A change to the fleet.
#[derive(Debug, Clone, PartialEq)]
pub enum FleetAction {
    /// Shows a new fleet. The previous one stays saved.
    Import(FleetState),
    /// Adds clusters to the open fleet.
    Add(FleetState),
    /// Another tab has added clusters to this fleet, or updated it.
    Reloaded(FleetState),
    /// Opens the cluster with this index, in this view.
    Open(usize, ViewState),
    /// A worker has assessed a plan. `None` means that it failed.
    Rated(Rc<Plan>, Option<Shared<Rating>>),
    /// A worker has looked for the next step of a plan.
    Advised(Rc<Plan>, Option<NextStep>),
    /// A worker has calculated the overview of a plan.
    Described(Rc<Plan>, Shared<ReportAnswers>),
    /// Starts, updates or ends the comparison with an earlier export.
    Compare(Option<Shared<Baseline>>),
    /// Filters, sorts or searches the table.
    Table(Patch<TableState>),
    /// Changes one setting of the client report.
    EditReport(Patch<Vec<(String, String)>>),
    /// Changes the decision for the cluster with this index in the client report.
    Decide(usize, Patch<Decision>),
    /// Replaces the settings of the client report.
    Report(Vec<(String, String)>),
}

/// Clusters that were imported together.
#[derive(Debug, Clone, PartialEq)]
pub struct FleetState {
    /// Empty until the fleet is opened for the first time.
    pub id: Id,
    /// The number of clusters that were read from storage.
    pub loaded_count: usize,
    /// The name of the source, for messages.
    pub source_name: Rc<str>,
    /// How often this tab has updated the clusters from a later export.
    pub update_count: u32,
    /// Clusters are only appended, because their indices identify them.
    pub entries: Vec<Rc<ClusterEntry>>,
    /// The import warnings that apply to all clusters.
    pub warnings: Shared<Vec<String>>,
    /// The imported files and the form with the import options. A reload loses them.
    pub source: Option<(Array, Rc<str>)>,
    /// The index of the cluster whose plan is open.
    pub open_index: Option<usize>,
    /// The earlier export, while one is compared.
    pub baseline: Option<Shared<Baseline>>,
    /// The filter, the search and the order of the table.
    pub table: TableState,
    /// The title, the author, the sizings and the prices of the client report, as names and values.
    pub report_settings: Vec<(String, String)>,
}

/// One cluster of the fleet.
#[derive(Debug, Clone, PartialEq)]
pub struct ClusterEntry {
    /// The name in the table, kept in sync with the plan's name.
    pub name: String,
    /// The plan with the user's edits. `None` if the cluster could not be imported.
    pub plan: Option<Rc<Plan>>,
    /// The plan without edits. `None` if only the edited plan was saved.
    pub imported: Option<Rc<Plan>>,
    /// The import warnings for this cluster.
    pub warnings: Vec<String>,
    /// `None` until the plan is assessed.
    pub rating: Option<Shared<Rating>>,
    /// The next step, if the status calls for one.
    pub advice: FixSearch,
    /// The answers of its overview. They are calculated only for the client report.
    pub answers: Option<Shared<ReportAnswers>>,
}

/// The search for a cluster's next step.
#[derive(Debug, Clone, PartialEq)]
pub enum FixSearch {
    /// The search has not finished.
    Pending,
    /// No complete fix was found.
    NoFix,
    /// The best fix.
    Fix(NextStep),
}

/// An earlier export that the fleet is compared with.
#[derive(Debug, Clone, PartialEq)]
pub struct Baseline {
    /// The name of its source.
    pub source_name: String,
    /// Its clusters and their rows. `None` while they are being read and assessed.
    pub result: Option<Result<(Vec<Member>, Fleet), OpenError>>,
}

impl Baseline {
    /// The rows of the earlier export.
    pub fn fleet(&self) -> Option<&Fleet> {
        Some(&self.result.as_ref()?.as_ref().ok()?.1)
    }

    /// The earlier plan of the cluster with this name.
    pub fn plan(&self, name: &str) -> Option<&Rc<Plan>> {
        let (members, _) = self.result.as_ref()?.as_ref().ok()?;
        let member = members.iter().find(|member| member.name == name)?;
        member.plan.as_ref().ok().map(|plan| &plan.0)
    }
}

impl ClusterEntry {
    fn new(member: Member) -> ClusterEntry {
        let error_rating = |cause: &String| Shared::new(Rating::unassessed(&member.name, cause));
        let rating = member.plan.as_ref().err().map(error_rating);
        let plan = member.plan.ok().map(|plan| plan.0);
        ClusterEntry {
            name: member.name,
            imported: plan.clone().filter(|_| !member.is_edited),
            plan,
            warnings: member.warnings,
            rating,
            advice: FixSearch::Pending,
            answers: None,
        }
    }

    /// Whether `plan` is the cluster's current plan, by pointer identity.
    pub fn has_plan(&self, plan: &Rc<Plan>) -> bool {
        self.plan.as_ref().is_some_and(|current| Rc::ptr_eq(current, plan))
    }

    /// Whether the plan differs from the imported one.
    pub fn is_edited(&self) -> bool {
        self.plan.is_some() && !self.imported.as_ref().is_some_and(|plan| self.has_plan(plan))
    }

    /// Replaces the plan without edits. An equal plan shares its pointer, for [`Self::is_edited`].
    pub(super) fn set_imported(&mut self, imported: Option<Rc<Plan>>) {
        self.imported = if imported == self.plan { self.plan.clone() } else { imported };
    }

    /// The result of the assessment.
    pub fn row(&self) -> Option<&FleetCluster> {
        self.rating.as_ref().map(|rating| &rating.row)
    }

    /// The status. `None` if the cluster is not assessed yet, or cannot be.
    pub fn status(&self) -> Option<SummaryStatus> {
        self.row()?.summary_status()
    }

    /// Whether the next step comes from a search for fixes.
    pub fn needs_fix(&self) -> bool {
        let status = self.status();
        status.is_some_and(|status| status <= SummaryStatus::Unconfirmed)
    }

    /// The import notes that make a check fail or leave it unconfirmed.
    pub fn findings(&self) -> impl Iterator<Item = &ImportNote> {
        let summary = self.row().and_then(|row| row.summary.as_ref());
        let summary = summary.filter(|summary| summary.status != SummaryStatus::NotApplicable);
        let notes = self.plan.iter().flat_map(|plan| &plan.import_notes);
        notes.filter(move |note| {
            note.result != NoteResult::Read
                && summary.is_some_and(|summary| !summary.state(note.check).is_acceptable())
        })
    }
}

impl FleetState {
    /// The clusters of an export, none of them assessed.
    pub fn new(export: Export, source_name: &str, source: Option<(Array, Rc<str>)>) -> FleetState {
        let mut report_settings = export.report;
        if report_settings.is_empty() {
            for plan in export.members.iter().flat_map(|member| &member.plan) {
                decisions::add_prices(&mut report_settings, &plan.report);
            }
        }
        let entries = export.members.into_iter().map(ClusterEntry::new);
        FleetState {
            source_name: source_name.into(),
            entries: entries.map(Rc::new).collect(),
            warnings: Shared::new(export.warnings),
            source,
            open_index: None,
            id: Id::default(),
            loaded_count: 0,
            update_count: 0,
            baseline: None,
            table: TableState::default(),
            report_settings,
        }
    }

    /// The number of clusters that are not assessed yet.
    pub fn pending_count(&self) -> usize {
        let entries = self.entries.iter();
        entries.filter(|entry| entry.rating.is_none()).count()
    }

    /// The rows of all clusters, highest risk first. `None` while some are pending.
    pub fn fleet(&self) -> Option<Fleet> {
        let rows = self.entries.iter().map(|entry| {
            let row = entry.row()?.clone();
            let name = entry.name.clone();
            Some(FleetCluster { name, ..row })
        });
        rows.collect::<Option<Vec<_>>>().map(Fleet::new)
    }

    /// The plans that are not assessed yet.
    pub fn unrated_plans(&self) -> Vec<Rc<Plan>> {
        let entries = self.entries.iter().filter(|entry| entry.rating.is_none());
        entries.filter_map(|entry| entry.plan.clone()).collect()
    }

    /// The plans whose next step is still to be found, highest risk first.
    pub fn plans_awaiting_advice(&self) -> Vec<Rc<Plan>> {
        let awaits_advice =
            |entry: &&Rc<ClusterEntry>| entry.needs_fix() && entry.advice == FixSearch::Pending;
        let mut entries: Vec<_> = self.entries.iter().filter(awaits_advice).collect();
        sort_by_key(&mut entries, |entry| table::risk_key(entry));
        let plans = entries.into_iter().filter_map(|entry| entry.plan.clone());
        plans.collect()
    }

    /// The rated plans whose overview the client report still lacks.
    pub fn undescribed_plans(&self) -> Vec<Rc<Plan>> {
        let is_awaited = |entry: &&Rc<ClusterEntry>| {
            entry.answers.is_none()
                && entry.status().is_some_and(|status| status != SummaryStatus::NotApplicable)
        };
        self.entries.iter().filter(is_awaited).filter_map(|entry| entry.plan.clone()).collect()
    }

    /// The cluster that is open as the user's own plan.
    pub fn open_entry(&self) -> Option<&ClusterEntry> {
        self.entries.get(self.open_index?).map(|entry| &**entry)
    }

    /// Finds the cluster whose current plan is `plan`. Returns `None` if it has been edited since,
    /// so that stale results are ignored.
    pub(super) fn entry_for_plan_mut(&mut self, plan: &Rc<Plan>) -> Option<&mut ClusterEntry> {
        let entry = self.entries.iter_mut().find(|entry| entry.has_plan(plan));
        entry.map(Rc::make_mut)
    }

    /// The clusters with their current plans.
    pub fn export(&self) -> Export {
        let member = |entry: &Rc<ClusterEntry>| {
            let cause = || entry.row().map(|row| row.verdict.clone()).unwrap_or_default();
            Member {
                name: entry.name.clone(),
                plan: entry.plan.clone().map(Shared).ok_or_else(cause),
                warnings: entry.warnings.clone(),
                is_edited: entry.is_edited(),
            }
        };
        Export {
            members: self.entries.iter().map(member).collect(),
            warnings: self.warnings.to_vec(),
            report: self.report_settings.clone(),
            stated: Vec::new(),
        }
    }

    /// The clusters without their edits, as far as those can be told apart.
    pub fn export_as_imported(&self) -> Export {
        let mut export = self.export();
        for (member, entry) in export.members.iter_mut().zip(&self.entries) {
            if let Some(plan) = &entry.imported {
                (member.plan, member.is_edited) = (Ok(Shared(plan.clone())), false);
            }
        }
        export
    }

    /// Appends the clusters of another export, and numbers those whose name is taken.
    pub(super) fn append(&mut self, mut other: FleetState) {
        decisions::add_prices(&mut self.report_settings, &other.report_settings);
        self.source_name = format!("{}, {}", self.source_name, other.source_name).into();
        // Importing either export again would drop the clusters of the other.
        self.source = None;
        for mut member in other.export().members {
            let names = Vec::from_iter(self.entries.iter().map(|entry| entry.name.clone()));
            let decision = take_decision(&mut other.report_settings, &member.name);
            member.name = super::place::unused_name(&member.name, &names);
            if let Ok(Shared(plan)) = &mut member.plan {
                let plan = Rc::make_mut(plan);
                plan.name.clone_from(&member.name);
                plan.decision = decision.unwrap_or_else(|| plan.decision.clone());
            }
            member.warnings.extend_from_slice(&other.warnings);
            self.entries.push(Rc::new(ClusterEntry::new(member)));
        }
    }

    /// The ID and the current plan of each cluster.
    pub fn plans_by_id(&self) -> impl Iterator<Item = (String, Shared<Plan>)> {
        self.entries.iter().enumerate().filter_map(|(index, entry)| {
            Some((
                super::place::cluster_id(&self.id, index).to_string(),
                Shared(entry.plan.clone()?),
            ))
        })
    }

    /// The ID and the plan of the cluster at the highest risk.
    pub fn at_highest_risk(&self) -> Option<(String, Shared<Plan>)> {
        self.plans_by_id().min_by_key(|(id, _)| self.entry(id).map(table::risk_key))
    }

    /// The index of the cluster with this ID.
    pub(super) fn index_of(&self, id: &str) -> Option<usize> {
        let (fleet, index) = split_cluster_id(id)?;
        (fleet == &*self.id && index < self.entries.len()).then_some(index)
    }

    /// The cluster with this ID.
    pub(super) fn entry(&self, id: &str) -> Option<&ClusterEntry> {
        self.entries.get(self.index_of(id)?).map(|entry| &**entry)
    }

    /// Sets the current plan of the cluster with this ID.
    pub fn update(&mut self, id: &str, plan: &Rc<Plan>) {
        if let Some(index) = self.index_of(id) {
            self.set_plan(index, plan);
        }
    }

    /// Sets the current plan of a cluster. Its results stay if only its decisions differ.
    pub(super) fn set_plan(&mut self, index: usize, plan: &Rc<Plan>) {
        let Some(entry) = self.entries.get_mut(index).filter(|entry| !entry.has_plan(plan)) else {
            return;
        };
        let entry = Rc::make_mut(entry);
        let is_same = |other: &Rc<Plan>| other.equals_without_decisions(plan);
        if !plan.name.trim().is_empty() {
            entry.name.clone_from(&plan.name);
        }
        // `is_edited` compares pointers, so share the pointer if the plan equals the imported one again.
        if entry.imported.as_ref().is_some_and(is_same) {
            entry.imported = Some(plan.clone());
        }
        let is_decided = |old: &Rc<Plan>| old != plan && is_same(old);
        if !entry.plan.replace(plan.clone()).as_ref().is_some_and(is_decided) {
            (entry.rating, entry.advice, entry.answers) = (None, FixSearch::Pending, None);
        }
    }
}
