//! Changes to a plan, and the only way to learn their result.
//!
//! A search only proposes changes. `Baseline::check` applies them and runs all checks, which gives a
//! [`Checked`] change. [`Checked::advise`] is the one rule for what Headroom may recommend. Both
//! results have private fields, and scripts are built from nothing else.

mod acceptance;
mod assessed;
mod change;
mod checked;
pub(crate) mod edit;
pub(crate) mod record;
pub mod wave_verdicts;

pub use acceptance::{Rejection, worsened};

pub use assessed::Assessed;
pub(crate) use assessed::{assess_current, first_error};
pub use change::Change;
pub(crate) use checked::Baseline;
pub use checked::{Advised, Checked, Route};
