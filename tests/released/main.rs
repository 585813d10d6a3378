//! The output and the documented entry points of earlier releases still work.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod release_1;
mod release_3;
