//! The list of everything that `headroom` exports from the internal crates.
//!
//! Each item is named, so that making one `pub` for another internal crate does not publish it. An
//! item that is listed here in a release is a permanent promise. The hidden `New as Old` entries are
//! names of earlier releases, and `compat` implements the released items that were replaced.

pub mod advice;
pub mod analysis;
pub mod assess;
pub mod base;
pub mod chart;
pub mod cluster;
pub mod document;
pub mod limits;
pub mod link;
pub mod migration;
pub mod model;
pub mod outage;
pub mod overview;
pub mod packing;
pub mod placement;
pub mod plans;
pub mod proof;
pub mod readiness;
pub mod report;
pub mod rules;
pub mod scheduler;
pub mod settings;
pub mod sizing;
pub mod survival;
pub mod units;
pub mod validate;
pub mod what_if;
