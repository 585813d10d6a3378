//! The application state, a pure function of the actions so far.
//!
//! A plan changes only through an [`Edit`]. Workers do all calculations, and their results arrive
//! as actions.

mod action;
mod document;
mod edit;
mod fields;
pub mod fleet;
mod form_draft;
mod groups;
mod history;
pub mod import_warnings;
pub mod json_merge;
mod messages;
mod model;
mod notice;
pub(crate) mod panels;
mod paste;
mod patch;
pub mod place;
mod proposal;
mod proposal_slot;
mod rebase;
mod rows;
pub mod rules;
pub mod sizing;
mod start;
pub(crate) mod update;
mod view_state;
mod visit;

pub use action::Action;
pub use document::{Document, Origin, STARTER_LINK};
pub use edit::Edit;
pub use fields::{
    DisplayValue, Field, IS_DYNAMIC, Path, VM_MEMORY, input_paths, is_dynamic, rule_inputs,
};
pub use fleet::{FleetAction, FleetState};
pub use form_draft::FormDraft;
pub use groups::{TableKind, parse_cells};
pub use messages::{InvalidInput, Message, Messages};
pub use model::{Freshness, Model};
pub use notice::{Notice, NoticeButton, Tone};
pub use paste::{Paste, is_table_with_headers, keep_counts};
pub use patch::Patch;
pub use proposal::{PREVIEW_ROUTE, Proposal, ProposalAction, ProposedChange};
pub use proposal_slot::ProposalSlot;
pub use rebase::RebaseError;
pub use start::{StartupInputs, start};
pub use view_state::{LastInputs, ViewState, ViewSubject};
pub use visit::{AddressWarning, Visit};
