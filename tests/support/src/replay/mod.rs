//! Does a proof or a schedule hold, recomputed from nothing but what it says?
//!
//! Shares no code with what it checks. Other tests ask it about all that they have calculated.

pub mod night;

pub use headroom::audit::{Check, refutation, schedule};
