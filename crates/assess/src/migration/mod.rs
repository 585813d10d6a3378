//! Migrations in a cluster. `headroom-migration` has the times of a single one.
//!
//! - [`passage`]: how a VM gets from one host to another;
//! - [`schedule`]: drains and rolling updates;
//! - [`timeout`]: migrations that the cluster manager would abort.

pub mod passage;
pub mod schedule;
pub mod timeout;
