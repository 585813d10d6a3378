//! Estimates the outage of a VM after its host fails.
//!
//! outage = detection + start-up of the restart + boot
//!
//! Detection is the platform's time from the failure to the first restart order. [`headroom_migration::Outage`] is for
//! a VM that restarts immediately, and excludes the restart queue and concurrent boots. A
//! [`timeline`] includes these for each VM, from [`headroom_migration::Detection`] to the boot [`storm`].
//! [`availability`] sums a year.
//!
//! The heartbeat and timeout settings, with their sources, are in the platform table.

pub mod availability;
pub mod binomial_tail;
mod boot_times;
pub mod explain;
mod interruptions;
pub mod service;
pub mod storm;
pub mod timeline;

pub use timeline::{PriorityRecovery, Restarted, Timeline, site_timelines, timelines, worst};
