//! Integration tests of `headroom-model`, through the public paths of the `headroom` facade.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod internals;
mod missing_hosts;
mod model;
mod reserves;
mod settings;
mod sizing_option;
mod units;
