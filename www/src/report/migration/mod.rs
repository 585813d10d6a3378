//! View data for the Migration section, built in workers.

pub mod all_vms;
pub mod bars;
pub mod calculator;
pub mod inputs;
pub mod slowest_vm;
pub mod window;

use headroom_migration::ranges::Range;
use headroom_model::base::Status;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, fixed, whole_gib};
use headroom_text::report::migration::impact::saved_move_name;
use headroom_text::report::migration::time_cell;
use serde::{Deserialize, Serialize};

/// A card with one prominent value, its range and an explanation.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct ResultCard {
    pub title: String,
    /// A time, or a few words if there is none.
    pub value: String,
    /// The words after the time, such as "in total". Empty if the value is not a time.
    pub unit: String,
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

/// Explains a saved-state move, and states if the platform has no quick migration.
fn quick_migration_text(plan: &Plan) -> String {
    match saved_move_name(plan) {
        QUICK => "The VM is saved to disk and restored. Connections drop.".to_owned(),
        _ if plan.is_kubevirt() => "The VM is shut down, and starts on another host.".to_owned(),
        _ => format!(
            "{} has no quick migration. This is the time to save a VM to disk and restore it.",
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
