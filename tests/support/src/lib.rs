//! Plans, generators, exhaustive oracles and independent checkers for the tests of all crates.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.
#![allow(missing_docs)] // Not an API.

pub mod advice;
pub mod arbitrary;
pub mod audit;
pub mod clusters;
pub mod corpus;
pub mod dropped_rows;
pub mod extreme_plans;
pub mod failing_checks;
pub mod fleet_steps;
pub mod full;
pub mod inventories;
pub mod json_schema;
pub mod oracle;
pub mod ordinary;
pub mod pacemaker;
#[cfg(not(target_family = "wasm"))]
pub mod powershell;
pub mod proposal;
pub mod published;
pub mod quorum_oracle;
pub mod replay;
pub mod rules;
pub mod samples;
pub mod scenarios;
pub mod sentences;
pub mod simple;
pub mod sites;
pub mod small_cluster;
pub mod start_order;
pub mod storage_oracle;
pub mod strategies;
pub mod tables;
#[cfg(not(target_family = "wasm"))]
mod tools;
pub mod valid_plans;
pub mod wording;

#[cfg(not(target_family = "wasm"))]
pub use tools::{find_tool, require, require_tool};

#[cfg(not(target_family = "wasm"))]
pub use mimalloc::MiMalloc;

/// Gives a test program the CLI's allocator, which is faster than the system's.
#[macro_export]
macro_rules! use_fast_allocator {
    () => {
        #[cfg(not(target_family = "wasm"))]
        #[global_allocator]
        static ALLOCATOR: $crate::MiMalloc = $crate::MiMalloc;
    };
}

/// The root of the repository.
pub const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Reports each named module of tests as ignored on systems that cannot compile it, because it
/// needs Unix.
#[macro_export]
macro_rules! skip_without_unix {
    ($($module:ident),+) => {$(
        #[cfg(not(unix))]
        #[test]
        #[cfg_attr(not(unix), ignore = "needs Unix")]
        fn $module() {}
    )+};
}

/// Whether this is a full run. If not, it reports that the calling test, which has a very large
/// input, is skipped.
#[must_use]
#[track_caller]
pub fn require_full() -> bool {
    let is_full = oracle::is_full();
    if !is_full {
        report_skip("it needs HEADROOM_FULL=1");
    }
    is_full
}

/// Writes to standard error directly, because the test harness hides what the print macros write
/// in a passing test.
#[track_caller]
fn report_skip(reason: &str) {
    use std::io::Write;

    let caller = std::panic::Location::caller();
    let _ = writeln!(std::io::stderr(), "Skipped at {caller}: {reason}.");
}

/// The platforms from which seeded plans draw. Snapshots depend on this list.
pub fn seeded_platforms() -> impl Iterator<Item = headroom_model::model::PlatformId> {
    headroom_model::model::PlatformId::all().filter(|platform| !platform.is_managed_kvm())
}
