//! The application state, a pure function of the actions so far.
//!
//! A plan changes only through an [`Edit`]. Workers do all calculations, and their results arrive
//! as actions.

mod action;
mod document;
mod edit;
pub mod example;
mod fields;
pub mod fleet;
mod groups;
mod history;
mod look;
mod messages;
mod model;
mod notice;
pub mod open;
pub mod parts;
pub mod place;
mod proposal;
pub mod remarks;
mod rows;
pub mod rules;
mod start;
mod visit;

pub use action::Action;
pub use document::{Document, Origin};
pub use edit::Edit;
pub use fields::{Field, IS_DYNAMIC, Path, Shown, VM_MEMORY, inputs, is_dynamic, rule_inputs};
pub use fleet::{Clusters, FleetAction};
pub use groups::{Groups, cells, has_titles};
pub use look::{LastInputs, Look, Subject, escape, unescape};
pub use messages::{Message, Messages, Typed};
pub use model::{Age, Model};
pub use notice::{Notice, Offer, Tone};
pub use proposal::{PREVIEW_ROUTE, Proposal, ProposalAction};
pub use start::{Start, start};
pub use visit::{AddressWarning, Visit};
