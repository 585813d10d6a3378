//! The outputs of an analysis: plain text, JSON, CSV, scripts and reports.
//!
//! | Module | Contents |
//! |---|---|
//! | [`text`] | The assessment as plain text |
//! | [`report`] | The assessment as JSON |
//! | [`export`] | CSV files, scripts, Markdown and SVG |
//! | [`estimate`], [`sizing`], [`what_if`] | The requests and results of those commands |
//! | [`settings`] | The form of the web app's settings dialog |
//! | [`import`] | The parts of an import that need an analysis |
//! | [`logs`] | The migrations in the logs of each platform |
//!
//! This crate is internal to Headroom.

pub mod estimate;
pub mod export;
mod form;
pub mod import;
pub mod logs;
#[cfg(feature = "schema")]
pub mod module;
pub mod report;
pub mod settings;
pub mod sizing;
pub mod text;
pub mod what_if;
