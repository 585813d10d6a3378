//! Small things that every room uses.

pub mod explain;
pub mod form_text;
mod interner;
pub mod problem;
pub mod sorting;
mod status;
pub mod words;

#[doc(hidden)]
pub use interner::{Interner, Lookup};
pub use status::Status;
