//! Plan files and share links.
//!
//! The versioned formats in which a plan is stored belong here. Other tools' formats belong in
//! `headroom-import`, and those of results in `headroom`.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod document;
pub mod limits;
pub mod link;
mod link_codec;
pub mod plans;
