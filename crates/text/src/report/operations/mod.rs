//! Renders the maintenance window, the outage after a host failure, and the yearly downtime.

mod drain_chart;
pub mod drains;
mod methods;
mod outage;
mod ranges;
mod safety;
mod steps;
mod tolerance;
pub(super) mod update;
mod window;
mod year;

use headroom_analysis::analysis::Analysis;
use headroom_model::base::explain::Explanation;

use super::blocks::{Block, Details, Table};
use crate::report::blocks::TextSection;

pub use methods::compare_methods;
pub use outage::describe_outage;
pub use update::{
    COLUMNS, RollingUpdateText, cluster_stop_rows, describe_maintenance_window, rolling_update,
    rows,
};
pub use year::describe_year;

/// The key and the title of each topic.
pub const TOPICS: [(&str, &str); 3] = [
    ("night", "Maintenance window"),
    ("outage", "Outage after a host failure"),
    ("year", "Yearly downtime"),
];

/// Describes one of the [`TOPICS`]. `None` for another topic, or if the plan has errors.
pub(super) fn describe(analysis: &Analysis, topic: &str) -> Option<TextSection> {
    match topic {
        "night" => describe_maintenance_window(analysis),
        "outage" => describe_outage(analysis),
        "year" => describe_year(analysis),
        _ => None,
    }
}

/// A collapsible section that shows a formula, its inputs and its source.
pub(super) fn derivation(summary: &str, explanation: &Explanation) -> Details {
    let inputs = explanation.inputs.iter();
    let rows = inputs.map(|input| {
        let texts = [&input.name, &input.value, &input.origin];
        texts.map(String::clone).to_vec()
    });
    let caption = format!("{} = {}", explanation.formula, explanation.result);
    Details {
        summary: summary.to_owned(),
        blocks: vec![
            Block::Table(Table::new(caption, ["Input", "Value", "Origin"], rows)),
            Block::Note(format!("Source: {}.", explanation.source)),
        ],
    }
}
