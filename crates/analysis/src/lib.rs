//! The overview, advice, sizing, outages, vendor rules, readiness checks and proofs.
//!
//! Whatever follows from an assessment, or assesses a changed plan, belongs here. The checks that decide a
//! status belong in `headroom-assess`, and the wording of results in `headroom-text`.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod advice;
pub mod analysis;
pub mod capacity;
pub mod outage;
pub mod proof;
pub mod readiness;
pub mod rules;
pub mod sizing;
pub mod what_if;
