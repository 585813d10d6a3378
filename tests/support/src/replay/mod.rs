//! Independent checkers that verify a proof or a schedule from its contents alone.
//!
//! They share no code with what they check. Other tests pass all their results through them.

pub mod rolling_update;

pub use crate::audit::{Check, refutation, schedule};
