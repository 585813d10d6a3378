//! The views. [`routes`] lists them with their addresses.
//!
//! Immediate results come with the report. Everything else is a [`topic`] or another worker
//! request, calculated when its view opens.

mod carry;
pub mod checks;
mod clusters;
mod code;
mod compare;
mod failure;
mod fixes;
mod growth;
mod hosts;
mod matrix;
mod migration;
mod overview;
mod paper;
mod placement;
mod present;
mod problems;
pub mod readiness;
pub mod routes;
mod sizing;
mod start;
mod topic;
mod under_pointer;
pub mod verdict;

use crate::page::{Page, to_input};
pub use fixes::proposal_banner;
pub use problems::problems;
use routes::PRESENT;
