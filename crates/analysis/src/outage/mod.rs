//! How long is a VM away when its host dies under it?
//!
//! outage = detection + start-up of the restart + boot
//!
//! Detection is the platform's, from the death of the host to the first restart order. The
//! queue of restarts, fencing and the boots of many VMs at the same time are not counted in
//! [`Outage`]: this is the outage of a VM that is restarted at once. They are counted VM by VM
//! in a [`timeline`], from [`detection`] to the boot [`storm`]; [`availability`] adds up a year.
//!
//! Sources: the platforms' heartbeat and time-out settings, in the table of platforms.

pub mod availability;
pub mod explain;
mod interruptions;
pub mod service;
pub mod storm;
pub mod tail;
pub mod timeline;

pub use timeline::{Class, Restarted, Timeline, of_sites, timelines, worst};
