//! Host failures: the boards that show one, and the table of scenarios.

mod boards;
mod notes;
mod request;
mod scenarios;

pub use boards::FailureBoard;
pub use notes::{beyond_target_pill, causes, failure_link, outcome, restore_button};
pub use request::{Revision, use_reply};
pub use scenarios::ScenarioTable;
