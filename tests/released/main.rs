//! Programs written against earlier releases still compile and work.
//!
//! There is one module per release, named after its version. The first three share the version 0.1.0, and
//! are named after their numbers. Add a module for each new release, and do not adapt an existing one to a change
//! in the API. A compile error here means that a released name needs an alias.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.
#![allow(deprecated)]

#[macro_use]
mod macros;

mod release_1;
mod release_2;
mod release_3;
mod v0_2_0;
mod v0_3_0;
mod v0_4_0;
mod v0_5_0;
mod v0_6_0;
mod v0_7_0;
mod v0_8_0;
