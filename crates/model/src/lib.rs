//! Units, the plan model, platform data and settings.
//!
//! What a plan contains, its defaults and its edits belong here, with the types that all other crates share.
//! Results do not, nor does the format of any file.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod base;
pub mod edit;
pub mod form;
pub mod model;
pub mod presentation;
pub mod settings;
pub mod sorting;
pub mod units;
pub mod update;
