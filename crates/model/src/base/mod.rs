//! Utilities that every layer uses.

pub mod access_gap;
pub mod catalog;
pub mod explain;
pub mod form_text;
mod interner;
pub mod name_count;
pub mod problem;
pub mod random;
pub mod size_table;
mod status;
pub mod words;

pub use catalog::code;
pub use interner::{Interner, Lookup};
pub use status::Status;

pub use crate::sorting;
