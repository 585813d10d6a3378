//! Integration tests of `headroom-document`, through the public paths of the `headroom` facade.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod document;
mod link;

test_support::use_fast_allocator!();
