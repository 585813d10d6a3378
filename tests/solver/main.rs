//! Integration tests of `headroom-solver`, through the public paths of the `headroom` facade.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod internals;
mod placement;
mod survival;
mod validate;

test_support::use_fast_allocator!();
