//! Sentences, tables and charts for results.
//!
//! The wording and the layout that several front ends share belong here. New figures do not: they come from
//! `headroom-analysis`. File formats belong in `headroom`.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod chart;
pub mod report;
