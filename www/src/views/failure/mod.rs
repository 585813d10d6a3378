//! Host failures: the overview's worst failure, and the parts of the Simulate view.

mod bars;
mod card;
mod combinations;
mod notes;
mod outage;
mod request;
mod scenarios;

pub use bars::{axis, bar_cells, chart_class, load_chart, load_legend, unplaced_row};
pub use card::{FailureChart, worst_failure};
pub use combinations::combinations;
pub use notes::{SIMULATION_ID, beyond_target_pill, failure_link, restore_button};
pub use outage::outage;
pub use request::Revision;
pub use scenarios::ScenarioTable;
