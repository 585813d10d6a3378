//! Encodes the plans that a command saves, and records what they were made from.

use headroom::format::document;
use headroom::format::import::ClusterOpened;
use headroom::{Opened, Plan};
use headroom_document::plans::{ClusterRecord, FleetFile};
use headroom_import::ClusterOrigin;
use headroom_model::update::Stated;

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

/// The next version of the only selected cluster.
pub fn changed(plan: &Plan, history: &History) -> SavedPlans {
    let plans = history.origins.iter().map(|origin| (plan.clone(), extent(origin))).collect();
    let predecessors = history.predecessors();
    SavedPlans {
        text: document::encode(plan),
        plans,
        predecessors,
        is_design: false,
        reports: Vec::new(),
    }
}

/// The selected clusters. A whole fleet keeps its client report. If it has one cluster and no
/// report, it stays a fleet file only with `replaces_input`.
pub fn selected(input: &Input, replaces_input: bool) -> SavedPlans {
    let history = &input.history;
    let stays_fleet = history.is_whole
        && history.fleet_source.is_some()
        && (replaces_input || !history.stored.report.is_empty());
    let mut builder = FleetBuilder { history, file: FleetFile::default(), plans: Vec::new() };
    match &input.selection {
        Selection::One(opened) if !stays_fleet => {
            return changed(&opened.plan, history);
        }
        Selection::One(opened) => builder.add(opened, &history.origins[0]),
        Selection::Several(imported) => {
            for (entry, origin) in imported.clusters.iter().zip(&history.origins) {
                builder.add_entry(entry, origin);
            }
        }
    }
    builder.finish()
}

struct FleetBuilder<'a> {
    history: &'a History,
    file: FleetFile,
    plans: Vec<(Plan, Stated)>,
}

impl FleetBuilder<'_> {
    fn add_entry(&mut self, entry: &ClusterOpened, origin: &ClusterOrigin) {
        match &entry.opened {
            Ok(opened) => self.add(opened, origin),
            Err(problem) => {
                let error = Some((entry.cluster.label.clone(), problem.cause.clone()));
                self.file.clusters.push(ClusterRecord { error, ..ClusterRecord::default() });
            }
        }
    }

    fn add(&mut self, opened: &Opened, origin: &ClusterOrigin) {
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
        self.file.plans.push(document::encode_compact(&opened.plan));
        self.plans.push((opened.plan.clone(), extent(origin)));
    }

    fn finish(self) -> SavedPlans {
        let FleetBuilder { history, mut file, plans } = self;
        let mut reports = Vec::new();
        if history.is_whole {
            file.source = history.fleet_source.clone().unwrap_or_default();
            file.report.clone_from(&history.report);
            reports = vec![history.stored.report.clone(), file.report.clone()];
        }
        if history.origins.iter().any(|origin| origin.stated.is_none()) {
            file.remarks.clone_from(&history.stored.remarks);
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
