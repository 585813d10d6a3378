//! Saves the clusters that `assess` has read.

use std::path::Path;

use headroom::format::document;
use headroom_document::plans::{ClusterRecord, FleetFile};

use super::Arguments;
use super::clusters::Selection;
use crate::answer::Message;
use crate::save;

/// Writes a plan file or a fleet file. An input is replaced only by a file of its own kind with all of its clusters.
pub fn save(selection: &Selection, path: &Path, arguments: &Arguments) -> Result<(), Message> {
    let is_whole_input = arguments.cluster.is_none() && save::is_input(path, &arguments.files);
    let fleet = is_whole_input.then(|| FleetFile::parse(&save::read_text(path)?)).flatten();
    // A plan that this release cannot read would be lost.
    let fleet = fleet.filter(|fleet| fleet.plans.iter().all(|text| document::decode(text).is_ok()));
    let text = match (selection, fleet) {
        (_, Some(fleet)) => fleet_text(fleet, selection),
        (Selection::One(opened), None) => {
            save::protect_inputs_except_plan(path, &arguments.files)?;
            document::encode(&opened.plan)
        }
        (Selection::Several(_), None) if is_whole_input => {
            return Err(Message::error(format!(
                "“{}” is an input, and cannot be replaced with several clusters. Choose another file, or one cluster with --cluster.",
                path.display()
            )));
        }
        (Selection::Several(_), None) => fleet_text(FleetFile::default(), selection),
    };
    save::write(path, &text)
}

/// Replaces the clusters of a fleet, and keeps the inputs of its report.
fn fleet_text(mut fleet: FleetFile, selection: &Selection) -> String {
    (fleet.plans, fleet.clusters, fleet.remarks) = Default::default();
    match selection {
        Selection::One(opened) => fleet.plans.push(document::encode_compact(&opened.plan)),
        Selection::Several(imported) => {
            for entry in &imported.clusters {
                fleet.plans.extend(
                    entry.opened.iter().map(|opened| document::encode_compact(&opened.plan)),
                );
                let error = entry
                    .opened
                    .as_ref()
                    .err()
                    .map(|problem| (entry.cluster.label.clone(), problem.cause.clone()));
                fleet.clusters.push(ClusterRecord { error, ..ClusterRecord::default() });
            }
        }
    }
    fleet.to_json()
}
