//! Checkers that verify infeasibility proofs and migration schedules, independently of the solvers.

mod refutation;
pub mod schedule;

pub use refutation::{Check, refutation};
