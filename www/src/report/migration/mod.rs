//! View data for the Migration section, built in workers.

pub mod all_vms;
pub mod bars;
pub mod calculator;
pub mod inputs;
pub mod slowest_vm;
pub mod window;

use std::time::Duration;

use headroom_migration::ranges::Range;
use headroom_model::base::Status;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, fixed, whole_gib};
use headroom_text::report::migration::impact::{saved_move_name, storage_condition};
use headroom_text::report::migration::{rounded_time, time_cell};
use serde::{Deserialize, Serialize};

/// A card with one prominent value, its range and an explanation.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct ResultCard {
    pub title: String,
    /// A time, or a few words if there is none.
    pub value: String,
    /// The words after the time, such as "in total". Empty if the value is not a time.
    pub unit: String,
    /// Another time and its words, which are as important.
    pub second: Option<[String; 2]>,
    pub range: String,
    pub text: String,
    pub warning: Option<(Status, String)>,
    /// Whether this is the main or the best result.
    pub is_highlighted: bool,
}

impl ResultCard {
    pub(super) fn timed(
        title: &str,
        range: &Range,
        unit: &str,
        text: impl Into<String>,
    ) -> ResultCard {
        let cell = time_cell(range);
        let range = match cell.between.as_str() {
            "" => String::new(),
            bounds => format!("Likely {bounds}"),
        };
        ResultCard { unit: unit.to_owned(), range, ..ResultCard::untimed(title, &cell.text, text) }
    }

    fn untimed(title: &str, value: &str, text: impl Into<String>) -> ResultCard {
        ResultCard {
            title: title.to_owned(),
            value: value.to_owned(),
            text: text.into(),
            ..ResultCard::default()
        }
    }
}

const LIVE: &str = "Live migration";
const QUICK: &str = "Quick migration";
const FAILURE: &str = "Host failure";
/// The downtime of a VM with a GPU.
const UNKNOWN: &str = "Unknown";

/// The total time of a live migration, as the figure beside its downtime.
fn total_figure(total: Duration) -> Option<[String; 2]> {
    Some([rounded_time(total), "in total".to_owned()])
}

/// Explains a saved-state move, and states if the platform has no quick migration.
fn quick_migration_text(plan: &Plan) -> String {
    let storage = storage_condition(plan);
    match saved_move_name(plan) {
        QUICK => format!("The time to save and restore the VM {storage}. Connections drop."),
        _ if plan.is_kubevirt() => "The VM is shut down, and starts on another host.".to_owned(),
        _ => format!(
            "{} has no quick migration. This is the time to save and restore a VM {storage}.",
            plan.platform_facts().name
        ),
    }
}

/// Memory in whole GiB, or with two significant digits below 10 GiB.
fn rounded_memory(memory: Memory) -> String {
    match memory.gib() {
        gib if gib < 0.1 => memory.to_string(),
        gib if gib < 10.0 => format!("{} GiB", fixed(gib, 1)),
        _ => whole_gib(memory),
    }
}
