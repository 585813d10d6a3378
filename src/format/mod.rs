//! The input and output formats of plans and results.
//!
//! Only these modules read and write text, and the model does not depend on them. Files, links and autosaves are all
//! decoded, upgraded to the newest version and then validated.
//!
//! | module | text |
//! |---|---|
//! | [`document`] | the plan as JSON, versioned |
//! | [`plans`] | several plans in one file, such as a backup of the browser's storage |
//! | [`link`] | the plan in the fragment of a URL |
//! | [`import`] | inventories and pasted tables, with format detection |
//! | [`export`] | exports as CSV, scripts, Markdown, SVG |
//! | [`report`] | the assessment as JSON |
//! | [`estimate`] | a migration estimate as text or JSON |
//! | [`sizing`] | the hosts for a new cluster as JSON |
//! | [`what_if`] | changes and their result as JSON |
//! | [`text`] | the assessment as plain text |
//! | [`settings`] | the form of the web app's settings dialog |
//!
//! Invariant: decoders never panic. Any input yields a plan or a [`headroom_model::base::problem::Problem`].

pub mod estimate;
pub mod export;
pub mod import;
pub mod logs;
#[cfg(feature = "schema")]
pub mod module;
pub mod report;
pub mod settings;
pub mod sizing;
pub mod text;
pub mod what_if;

#[doc(hidden)]
#[allow(deprecated)]
pub use crate::compat::format::{markup, wire};
pub use crate::facade::{document, limits, link, plans};
pub use headroom_model::base::code;
