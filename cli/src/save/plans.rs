//! Encodes the plans that a command saves, and records what they were made from.

use std::path::Path;

use headroom_document::document;
use headroom_document::plans::{ClusterRecord, FleetFile};
use headroom_import::ClusterOrigin;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::update::{ChangeKind, Stated};

use super::write::is_same_file;
use crate::answer::Message;
use crate::assess::clusters::{Input, Selection};
use crate::assess::history::History;
use crate::output_files::SavedPlans;

/// The clusters of a sizing result, which continue no stored plan.
pub fn new_clusters(plans: &[&Plan]) -> SavedPlans {
    let text = match plans {
        [plan] => document::encode(plan),
        _ => headroom_document::plans::encode(
            headroom_document::plans::Kind::Fleet,
            plans.iter().map(|plan| document::encode_compact(plan)).collect(),
        ),
    };
    let plans = plans.iter().map(|plan| ((*plan).clone(), extent_of_plan())).collect();
    SavedPlans { text, plans, predecessors: Vec::new(), is_design: true, reports: Vec::new() }
}

/// A cluster to save.
#[derive(Clone, Copy)]
struct Entry<'a> {
    name: &'a str,
    plan: Result<&'a Plan, &'a Problem>,
    origin: &'a ClusterOrigin,
}

/// The next version of the only selected cluster. If `path` is its fleet file, it stays in that fleet.
pub fn changed(plan: &Plan, history: &History, path: &Path) -> Result<SavedPlans, Message> {
    let origin = &history.origins[0];
    if is_fleet_file(history, path) {
        return fleet(&[Entry { name: &plan.name, plan: Ok(plan), origin }], history, path);
    }
    let plan = history.saved_form(plan, origin);
    Ok(SavedPlans {
        text: document::encode(&plan),
        plans: vec![(plan, extent(origin))],
        predecessors: history.predecessors(),
        is_design: false,
        reports: Vec::new(),
    })
}

/// The selected clusters. A whole fleet keeps its client report, even if it has one cluster.
pub fn selected(input: &Input, path: &Path) -> Result<SavedPlans, Message> {
    let history = &input.history;
    let has_report =
        history.is_whole && history.fleet.is_some() && !history.stored.report.is_empty();
    let mut entries = Vec::new();
    match &input.selection {
        Selection::One(opened) if !has_report => return changed(&opened.plan, history, path),
        Selection::One(opened) => {
            let plan = &opened.plan;
            entries.push(Entry { name: &plan.name, plan: Ok(plan), origin: &history.origins[0] });
        }
        Selection::Several(imported) => {
            for (entry, origin) in imported.clusters.iter().zip(&history.origins) {
                let plan = entry.opened.as_ref().map(|opened| &opened.plan);
                entries.push(Entry { name: &entry.cluster.label, plan, origin });
            }
        }
    }
    fleet(&entries, history, path)
}

fn is_fleet_file(history: &History, path: &Path) -> bool {
    history.fleet.as_ref().is_some_and(|(file, _)| is_same_file(file, path))
}

/// A fleet file. If it replaces that of the input, the clusters that are not selected stay unchanged.
fn fleet(entries: &[Entry<'_>], history: &History, path: &Path) -> Result<SavedPlans, Message> {
    let mut builder = FleetBuilder { history, file: FleetFile::default(), plans: Vec::new() };
    if history.is_whole || !is_fleet_file(history, path) {
        for entry in entries {
            builder.add(*entry);
        }
        return Ok(builder.finish(history.is_whole.then_some(&history.report[..])));
    }
    if let Some(entry) = entries.iter().find(|entry| has_transfers(entry.origin)) {
        return Err(Message::error(format!(
            "Nothing was saved, because hosts or VMs have moved between {} and another cluster. \
             Update the whole fleet first, without --cluster.",
            entry.name
        )));
    }
    for (position, stored) in history.stored.clusters.iter().enumerate() {
        let origin = ClusterOrigin { stored: Some(position), ..ClusterOrigin::default() };
        let unchanged = Entry { name: &stored.name, plan: stored.plan.as_ref(), origin: &origin };
        let selected = entries.iter().find(|entry| entry.origin.stored == origin.stored);
        builder.add(selected.copied().unwrap_or(unchanged));
    }
    for entry in entries.iter().filter(|entry| entry.origin.stored.is_none()) {
        builder.add(*entry);
    }
    Ok(builder.finish(Some(&history.stored.report)))
}

fn has_transfers(origin: &ClusterOrigin) -> bool {
    let mut changes = origin.update.iter().flat_map(|update| &update.changes);
    changes.any(|change| matches!(change.kind, ChangeKind::Left | ChangeKind::Joined))
}

struct FleetBuilder<'a> {
    history: &'a History,
    file: FleetFile,
    plans: Vec<(Plan, Stated)>,
}

impl FleetBuilder<'_> {
    fn add(&mut self, Entry { name, plan, origin }: Entry<'_>) {
        if origin.stated.is_none() {
            self.file.remarks.clone_from(&self.history.stored.remarks);
        }
        match plan {
            Ok(plan) => self.add_plan(plan, origin),
            Err(problem) => {
                let error = Some((name.to_owned(), problem.cause.clone()));
                self.file.clusters.push(ClusterRecord { error, ..ClusterRecord::default() });
            }
        }
    }

    fn add_plan(&mut self, plan: &Plan, origin: &ClusterOrigin) {
        let mut record = ClusterRecord::default();
        if let Some(stored) = origin.stored.map(|position| &self.history.stored.clusters[position])
        {
            record.edited = stored.is_edited;
            // The warnings of an earlier import end with the next one.
            if origin.stated.is_none() {
                record.remarks.clone_from(&stored.remarks);
            }
        }
        self.file.clusters.push(record);
        let plan = self.history.saved_form(plan, origin);
        self.file.plans.push(document::encode_compact(&plan));
        self.plans.push((plan, extent(origin)));
    }

    /// `report` is the client report, if the file has the whole fleet.
    fn finish(self, report: Option<&[(String, String)]>) -> SavedPlans {
        let FleetBuilder { history, mut file, plans } = self;
        let mut reports = Vec::new();
        if let Some(report) = report {
            file.source = history.fleet.clone().map(|(_, source)| source).unwrap_or_default();
            file.report = report.to_vec();
            reports = vec![history.stored.report.clone(), file.report.clone()];
        }
        SavedPlans {
            text: file.to_json(),
            plans,
            predecessors: history.predecessors(),
            is_design: false,
            reports,
        }
    }
}

fn extent(origin: &ClusterOrigin) -> Stated {
    origin.stated.clone().unwrap_or_else(extent_of_plan)
}

/// A plan states its values, and lacks the settings that it leaves blank.
fn extent_of_plan() -> Stated {
    let mut stated = Stated::whole_plan();
    stated.is_whole_plan = false;
    stated
}
