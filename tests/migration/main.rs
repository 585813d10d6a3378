//! Tests migration times and outages against published values, measurements and general properties.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod disks;
mod estimate;
mod explain;
mod goodput;
mod likely;
mod measured;
mod measured_grid;
mod platforms;
mod precopy;
mod properties;
mod published;
mod published_data;
mod quick;
mod ranges;
mod unplanned;

use std::time::Duration;

use headroom_migration::dirtying::{Pattern, Writer};
use headroom_migration::precopy::Migration;
use headroom_model::model::platform::{LiveOverhead, MigrationLoop, StopRule};
use headroom_model::model::{MigrationMethod, Plan, PlatformId, VmGroup};
use headroom_model::units::{ByteRate, Memory, Percent};

/// QEMU's default rule, which pauses the VM once the remaining memory can be sent in 300 ms.
const QEMU: StopRule = StopRule {
    remaining_fits: Some(Duration::from_millis(300)),
    remaining_pages: None,
    rounds: None,
    sent_times_memory: None,
    slows_guest: false,
};
const NO_OVERHEAD: LiveOverhead = LiveOverhead { setup: Duration::ZERO, resume: Duration::ZERO };

/// A pre-copy migration at 100 MB/s. The guest rewrites all its memory sequentially, at
/// `dirty_megabytes` MB/s.
fn migration(in_use: Memory, dirty_megabytes: u64, rule: StopRule) -> Migration {
    Migration {
        in_use,
        assigned: in_use,
        writer: Writer {
            pattern: Pattern::Sequential,
            rate: ByteRate::from_megabytes(dirty_megabytes),
            working_set: in_use,
        },
        goodput: ByteRate::from_megabytes(100),
        final_goodput: ByteRate::from_megabytes(100),
        rule,
        fixed: NO_OVERHEAD,
        passes: MigrationLoop::Rounds,
        method: MigrationMethod::PreCopy,
        compression: Percent::HUNDRED,
        delta_ratio: Percent::HUNDRED,
        tick: None,
        rises: None,
        rest: None,
        zero_page: Duration::from_nanos(200),
    }
}

/// A plan with these VMs and every setting at its default.
fn plan(platform: PlatformId, vms: &[VmGroup]) -> Plan {
    Plan { vms: vms.to_vec(), ..Plan::empty("test", platform) }
}

/// Asserts that the relative error is at most `tolerance`.
#[track_caller]
fn assert_near(actual: f64, expected: f64, tolerance: f64) {
    assert!(
        (actual - expected).abs() <= tolerance * expected.abs(),
        "found {actual}, expected {expected} to within {tolerance}"
    );
}

test_support::use_fast_allocator!();
