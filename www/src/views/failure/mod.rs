//! Host failures: the boards that show one, and the table of scenarios.

mod boards;
mod notes;
mod request;
mod scenarios;

pub use boards::{FailureBoard, SimulationBoard};
pub use notes::{outcome, restore_button};
pub use request::{Revision, use_reply};
pub use scenarios::ScenarioTable;
