//! Sentences, tables and charts for results.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

#![cfg_attr(not(test), deny(clippy::disallowed_methods))]

pub mod chart;
mod compat;
pub mod report;

use headroom_analysis::{advice, analysis, capacity, outage, readiness, rules, sizing, what_if};
use headroom_assess::{assess, migration, scheduler};
use headroom_model::{base, edit, model, settings, units};
use headroom_solver::{cluster, packing, placement, survival, validate};
