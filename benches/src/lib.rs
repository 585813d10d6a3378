//! Benchmark operations and clusters, shared by the native program and the browser.
//!
//! `cargo xtask bench` runs both. The callers do the timing, and nothing here reads a clock.

#[cfg(target_family = "wasm")]
mod browser;
pub mod clusters;
pub mod operations;
pub mod random;
