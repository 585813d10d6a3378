//! Plan files and share links.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod document;
pub mod limits;
pub mod link;
mod link_codec;
pub mod plans;

pub use headroom_model::base::code;
use headroom_model::{base, edit, model, settings, units};
