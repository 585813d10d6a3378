//! The model of one migration, which gives its total time and its downtime.
//!
//! Whatever needs only a plan belongs here. Whatever needs a `Cluster`, such as a schedule or a
//! timeout, belongs in `headroom-assess`.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.
//!
//! - [`mobility`]: how a VM gets to another host;
//! - [`goodput`]: the throughput of the links;
//! - [`dirtying`]: the memory that the guest dirties;
//! - [`precopy`]: live migration; [`quick`]: saved-state migration;
//! - [`disks`]: the copy of local disks;
//! - [`estimate`]: all times of one VM, without a cluster;
//! - [`sweep`](fn@sweep): the data of a chart;
//! - [`ranges`]: ranges of times; [`convergence`]: changes that lead to convergence;
//! - [`speedup`]: the link or transport that would shorten a migration;
//! - [`basis`]: the evidence behind an estimate; [`narrowing`]: the input to measure next;
//! - [`calibration`]: calibration from logs;
//! - [`stop_rules`]: the stop rules of other platforms;
//! - [`explain`]: the derivation of each number.
//!
//! Times are estimates of the stated models, not bounds.

pub mod basis;
pub mod calibration;
pub mod convergence;
mod detection;
pub mod dirtying;
pub mod disks;
pub mod estimate;
pub mod explain;
pub mod goodput;
pub mod impact;
pub mod mobility;
pub mod narrowing;
pub mod precopy;
pub mod quick;
pub mod ranges;
pub mod speedup;
pub mod stop_rules;
mod sweep;
mod threshold;
mod times;
mod transport;
mod tunables;
mod unplanned;
mod vm;

pub use detection::{Detection, GuestFailover};
pub use precopy::Outcome;
pub use quick::{Obstacle, Quick};
pub use sweep::{Point, sweep};
pub use times::{StaysDown, VmTimes, migration_times};
pub use unplanned::{Outage, START_UP, boot, range, restart};
pub use vm::{Environment, VmInputs};
