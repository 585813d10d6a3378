//! The clusters of an export, each with its current plan, its status and its next step.

pub mod table;

use std::rc::Rc;

use headroom::SummaryStatus;
use headroom::base::sorting::sort_by_key;
use headroom::model::{ImportNote, NoteResult, Plan};
use headroom::report::fleet::{Fleet, FleetCluster};
use js_sys::Array;

use super::Look;
use super::open::Refusal;
use super::place::{Id, split_cluster_id};
use crate::ask::fleet::{Export, Member, NextStep, Rating};
use crate::kit::Shared;
use table::TableState;

/// A change to the fleet.
#[derive(Debug, Clone, PartialEq)]
pub enum FleetAction {
    /// Shows a new fleet. The previous one stays saved.
    Import(Clusters),
    /// Adds clusters to the open fleet.
    Add(Clusters),
    /// Another tab has added clusters to this fleet.
    Reloaded(Clusters),
    /// Opens the cluster with this index, in this view.
    Open(usize, Look),
    /// A worker has assessed a plan. `None` means that it failed.
    Rated(Rc<Plan>, Option<Shared<Rating>>),
    /// A worker has looked for the next step of a plan.
    Advised(Rc<Plan>, Option<NextStep>),
    /// Starts, updates or ends the comparison with an earlier export.
    Compare(Option<Shared<Baseline>>),
    /// Filters, sorts or searches the table.
    Table(TableState),
    /// Replaces the settings of the client report.
    Report(Vec<(String, String)>),
}

/// Clusters that were imported together.
#[derive(Debug, Clone, PartialEq)]
pub struct Clusters {
    /// Empty until the fleet is opened for the first time.
    pub id: Id,
    /// The number of clusters that were read from storage.
    pub loaded: usize,
    /// The name of the source, for messages.
    pub what: Rc<str>,
    /// Clusters are only appended, because their indices identify them.
    pub entries: Vec<Rc<Entry>>,
    /// What the import assumed or skipped in all clusters.
    pub remarks: Shared<Vec<String>>,
    /// The imported files and the form with the import options. A reload loses them.
    pub source: Option<(Array, Rc<str>)>,
    /// The cluster that is the open plan.
    pub open: Option<usize>,
    /// The earlier export, while one is compared.
    pub baseline: Option<Shared<Baseline>>,
    /// The filter, the search and the order of the table.
    pub table: TableState,
    /// The title, the author and the sizings of the client report, as names and values.
    pub report: Vec<(String, String)>,
}

/// One cluster of the fleet.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    /// The name in the table, which follows that of the plan.
    pub name: String,
    /// The plan with the user's edits. `None` if the cluster could not be imported.
    pub plan: Option<Rc<Plan>>,
    /// The plan without edits. `None` if only the edited plan was saved.
    pub imported: Option<Rc<Plan>>,
    /// What the import assumed or skipped in this cluster.
    pub remarks: Vec<String>,
    /// `None` until the plan is assessed.
    pub rating: Option<Shared<Rating>>,
    /// The next step, if the status calls for one.
    pub advice: Advice,
}

/// The search for a cluster's next step.
#[derive(Debug, Clone, PartialEq)]
pub enum Advice {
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
    pub what: String,
    /// Its clusters and their rows. `None` while they are being read and assessed.
    pub result: Option<Result<(Vec<Member>, Fleet), Refusal>>,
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

impl Entry {
    fn new(member: Member) -> Entry {
        let unanswered = |cause: &String| Shared::new(Rating::unanswered(&member.name, cause));
        let rating = member.plan.as_ref().err().map(unanswered);
        let plan = member.plan.ok().map(|plan| plan.0);
        Entry {
            name: member.name,
            imported: plan.clone().filter(|_| !member.is_edited),
            plan,
            remarks: member.remarks,
            rating,
            advice: Advice::Pending,
        }
    }

    /// Whether this is the cluster's current plan.
    pub fn has(&self, plan: &Rc<Plan>) -> bool {
        self.plan.as_ref().is_some_and(|own| Rc::ptr_eq(own, plan))
    }

    /// Whether the plan differs from the imported one.
    pub fn is_edited(&self) -> bool {
        self.plan.is_some() && !self.imported.as_ref().is_some_and(|plan| self.has(plan))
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

impl Clusters {
    /// The clusters of an export, none of them assessed.
    pub fn new(export: Export, what: &str, source: Option<(Array, Rc<str>)>) -> Clusters {
        let entries = export.members.into_iter().map(Entry::new);
        Clusters {
            what: what.into(),
            entries: entries.map(Rc::new).collect(),
            remarks: Shared::new(export.remarks),
            source,
            open: None,
            id: Id::default(),
            loaded: 0,
            baseline: None,
            table: TableState::default(),
            report: export.report,
        }
    }

    /// The number of clusters that are not assessed yet.
    pub fn pending(&self) -> usize {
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
    pub fn unrated(&self) -> Vec<Rc<Plan>> {
        let entries = self.entries.iter().filter(|entry| entry.rating.is_none());
        entries.filter_map(|entry| entry.plan.clone()).collect()
    }

    /// The plans whose next step is still to be found, highest risk first.
    pub fn unadvised(&self) -> Vec<Rc<Plan>> {
        let is_wanted = |entry: &&Rc<Entry>| entry.needs_fix() && entry.advice == Advice::Pending;
        let mut entries: Vec<_> = self.entries.iter().filter(is_wanted).collect();
        sort_by_key(&mut entries, |entry| table::risk(entry));
        let plans = entries.into_iter().filter_map(|entry| entry.plan.clone());
        plans.collect()
    }

    /// The cluster that is open as the user's own plan.
    pub fn open_entry(&self) -> Option<&Entry> {
        self.entries.get(self.open?).map(|entry| &**entry)
    }

    /// The cluster with this plan. Results for a replaced plan find none.
    pub(super) fn with_plan(&mut self, plan: &Rc<Plan>) -> Option<&mut Entry> {
        let entry = self.entries.iter_mut().find(|entry| entry.has(plan));
        entry.map(Rc::make_mut)
    }

    /// The clusters with their current plans.
    pub fn export(&self) -> Export {
        let member = |entry: &Rc<Entry>| {
            let cause = || {
                entry
                    .row()
                    .map(|row| row.verdict.clone())
                    .unwrap_or_default()
            };
            Member {
                name: entry.name.clone(),
                plan: entry.plan.clone().map(Shared).ok_or_else(cause),
                remarks: entry.remarks.clone(),
                is_edited: entry.is_edited(),
            }
        };
        Export {
            members: self.entries.iter().map(member).collect(),
            remarks: self.remarks.to_vec(),
            report: self.report.clone(),
        }
    }

    /// Appends the clusters of another export, and numbers those whose name is taken.
    pub(super) fn append(&mut self, other: Clusters) {
        self.what = format!("{}, {}", self.what, other.what).into();
        // Importing either export again would drop the clusters of the other.
        self.source = None;
        for mut member in other.export().members {
            let names = Vec::from_iter(self.entries.iter().map(|entry| entry.name.clone()));
            member.name = super::place::unused_name(&member.name, &names);
            if let Ok(Shared(plan)) = &mut member.plan {
                Rc::make_mut(plan).name.clone_from(&member.name);
            }
            member.remarks.extend_from_slice(&other.remarks);
            self.entries.push(Rc::new(Entry::new(member)));
        }
    }

    /// The index of the cluster with this ID.
    pub(super) fn index_of(&self, id: &str) -> Option<usize> {
        let (fleet, index) = split_cluster_id(id)?;
        (fleet == &*self.id && index < self.entries.len()).then_some(index)
    }

    /// The cluster with this ID.
    pub(super) fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries.get(self.index_of(id)?).map(|entry| &**entry)
    }

    /// Sets the current plan of the cluster with this ID.
    pub fn update(&mut self, id: &str, plan: &Rc<Plan>) {
        let entry = self.index_of(id).and_then(|at| self.entries.get_mut(at));
        if let Some(entry) = entry.filter(|entry| !entry.has(plan)).map(Rc::make_mut) {
            if !plan.name.trim().is_empty() {
                entry.name.clone_from(&plan.name);
            }
            if entry.imported.as_ref() == Some(plan) {
                entry.imported = Some(plan.clone());
            }
            entry.plan = Some(plan.clone());
            (entry.rating, entry.advice) = (None, Advice::Pending);
        }
    }
}
