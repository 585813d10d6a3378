//! Bin packing, failure analysis, placement and the independent placement checker.
//!
//! Whatever decides if VMs fit, in integers, belongs here. What a platform's scheduler would do belongs in
//! `headroom-assess`, as does anything that takes time.
//!
//! This crate is internal to Headroom. Programs should depend on `headroom`, which re-exports it.
//!
//! [`validate`] turns a plan into a [`cluster`], whose documentation defines the solver's terms.
//! [`packing`] decides whether VMs fit on hosts. [`survival`] asks that for each failure of a given
//! placement, and [`placement`] searches for a placement that survives. [`audit`] checks their
//! results.

pub mod audit;
pub mod bisect;
pub mod cluster;
pub mod packing;
pub mod placement;
pub mod survival;
pub mod validate;
