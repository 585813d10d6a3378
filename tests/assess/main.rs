//! Integration tests of `headroom-assess`, through the public paths of the `headroom` facade.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod assess;
mod internals;
mod schedule;
mod scheduler;

test_support::use_fast_allocator!();
