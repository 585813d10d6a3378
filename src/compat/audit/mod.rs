//! The placement checker, with the checkers for infeasibility proofs and migration schedules.
//!
//! The product does not call the latter two. They have no replacement, and the tests use them, so
//! they are not deprecated.

pub use headroom_solver::audit::{
    Claimed, Violation, completed, moves, outcome, placement, planned, restarts, withheld,
};

mod refutation;
#[doc(hidden)]
pub mod schedule;

#[doc(hidden)]
pub use self::refutation::{Check, refutation};
