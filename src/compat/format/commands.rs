//! Former names in `format::export::commands`.

pub use super::Mode as Way;

/// One move of a script.
#[deprecated = "use `headroom::format::export::commands::VmMove`"]
pub type Step = super::VmMove;
