//! The assessment of a plan, the restart schedulers, and the schedules of drains and rolling updates.
//!
//! Whatever decides the status of one plan belongs here, as do the schedules of a cluster's migrations. The
//! times of a single migration belong in `headroom-migration`, and changes to the plan in `headroom-analysis`.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.

pub mod assess;
pub mod migration;
pub mod scheduler;
