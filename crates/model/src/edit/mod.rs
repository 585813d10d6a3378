//! The plan editor, which changes, `--set`, the web app, links and the importer share.
//!
//! Invariant: an edit keeps replicas, services and other references consistent.

pub mod assignment;
pub mod conversion;
pub mod copies;
mod defaults;
pub mod devices;
mod entries;
mod hosts;
mod moves;
pub mod names;
mod notes;
pub mod planned;
pub mod private;
pub mod references;
pub mod reserve;
pub mod rooms;
pub mod typed;
mod vms;

pub use assignment::Assignment;
pub use defaults::BuiltStorage;
pub use entries::record_entries;
pub use hosts::{admit_hosts, confirm_host_field, new_host, remove_host, resize_host, set_state};
pub use moves::{move_member, move_to};
pub use notes::resolve_note;
pub use vms::{new_vms, remove_vm, resize_vm};
