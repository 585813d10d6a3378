//! Programs written against earlier releases still compile and work.
//!
//! There is one module per release, named after its commit. The test runner reads these names to find
//! the latest release. Add a module for each new release, and do not adapt an existing one to a change
//! in the API. A compile error here means that a released name needs an alias.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.
#![allow(deprecated)]

#[macro_use]
mod macros;

mod v2b050f4d;
mod v343ecd58;
mod v6b20559e;
mod vc3877343;
mod ve9c5a737;
