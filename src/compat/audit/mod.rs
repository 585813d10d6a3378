//! Checkers that verify results independently of the solvers.
//!
//! Each of these functions is named after what it checks, and returns the violations:
//!
//! | Function | Checks |
//! |---|---|
//! | [`placement`] | a placement of all VMs |
//! | [`planned`] | a proposed placement, including its affinity rules and spare hosts |
//! | [`completed`] | the completion of a partial placement |
//! | [`outcome`], [`restarts`] | the claimed result of a failure |
//! | [`moves`] | a sequence of live migrations |
//!
//! [`withheld`] builds the warning that replaces a result with a violation.
//!
//! The checkers for infeasibility proofs (`refutation`) and migration schedules (`schedule`) are
//! defined here to keep their released paths in `headroom::audit`. Only tests call them. They are
//! not deprecated, because no other function does their job.

pub use headroom_solver::audit::{
    Claimed, Violation, completed, moves, outcome, placement, planned, restarts, withheld,
};

mod refutation;
#[doc(hidden)]
pub mod schedule;

#[doc(hidden)]
pub use self::refutation::{Check, refutation};
