//! Host failures: the overview's worst failure, and the table of scenarios.

mod bars;
mod card;
mod notes;
mod request;
mod scenarios;

pub use bars::{load_chart, load_legend, omitted_note};
pub use card::{FailureChart, worst_failure};
pub use request::Revision;
pub use scenarios::ScenarioTable;
