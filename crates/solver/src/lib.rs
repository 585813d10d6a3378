//! Bin packing, failure analysis, placement and the independent placement checker.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod audit;
pub mod cluster;
mod compat;
pub mod packing;
pub mod placement;
pub mod survival;
pub mod validate;

use headroom_model::{base, model, settings, units};
