//! Finds the changes that would make a live migration converge, and their thresholds.
//!
//! Each change is tried alone: faster links, a higher downtime limit, compression, throttling or
//! post-copy. Thresholds of monotonic changes are found by bisection. Convergence does not apply to
//! stop-and-copy.
//!
//! Invariant: each threshold is verified with the model before it is returned.

use std::time::Duration;

use headroom_model::model::MigrationMethod;
use headroom_model::model::platform::MoveTool;
use headroom_model::settings::network::STANDARD_SPEEDS;
use headroom_model::units::{BitRate, ByteRate, Percent};

use crate::precopy::{Outcome, outcome, remedy};
use crate::threshold::find_threshold;
use crate::tunables;
use crate::vm::{Environment, VmInputs};

/// A change that makes a live migration converge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    /// Links of this speed.
    FasterLinks(BitRate),
    /// A downtime limit of this length.
    LongerDowntime(Duration),
    /// This compression ratio. 200% halves the size of the pages.
    Compression(Percent),
    /// Throttling of the guest to this share of its dirty rate.
    SlowerGuest(Percent),
    /// Post-copy, in which the VM moves before its memory.
    PostCopy {
        /// How long the VM is paused.
        downtime: Duration,
        /// How long the VM needs both hosts.
        at_risk: Duration,
    },
}

/// The changes that would make this VM converge. Empty if it already does, or if none is known.
pub fn changes(environment: &Environment, vm: &VmInputs) -> Vec<Change> {
    let Some(migration) = environment.live(vm) else {
        return Vec::new();
    };
    if outcome(&migration).converges() || migration.method == MigrationMethod::StopAndCopy {
        return Vec::new();
    }
    let remedy = remedy(&migration);
    let links = remedy
        .goodput
        .and_then(|goodput| environment.link_speed_for(goodput))
        .filter(|speed| *speed > environment.network.link_speed.value)
        .filter(|speed| converges(&environment.with_links(*speed), vm))
        .or_else(|| links_for_disks(environment, vm));
    let mut changes = Vec::new();
    changes.extend(links.map(Change::FasterLinks));
    if tunables::has_downtime_limit(environment.platform) {
        changes.extend(remedy.downtime_limit.map(Change::LongerDowntime));
    }
    if tunables::has_compression(environment.platform) {
        changes.extend(compression(environment, vm));
    }
    changes.extend(slower_guest(environment, vm));
    changes.extend(post_copy(environment, vm));
    changes
}

/// The slowest standard speed that suffices for both memory and mirrored disk writes.
fn links_for_disks(environment: &Environment, vm: &VmInputs) -> Option<BitRate> {
    environment.disk_copy(vm, 1)?;
    let mut speeds = STANDARD_SPEEDS.map(BitRate::from_gigabits).into_iter();
    speeds.find(|speed| converges(&environment.with_links(*speed), vm))
}

/// The lowest compression ratio at which the migration converges.
fn compression(environment: &Environment, vm: &VmInputs) -> Option<Change> {
    let current_steps = environment.network.compression_ratio.value.hundredths() / 500;
    // Search from 100% to 1000% in steps of 5%. Pages do not compress to less than a tenth.
    let min_steps = find_threshold(current_steps.max(20), 200, |steps| {
        let mut changed = *environment;
        changed.network.compression_ratio.value = Percent::new(steps * 5);
        converges(&changed, vm)
    })?;
    Some(Change::Compression(Percent::new(min_steps * 5)))
}

/// The mildest throttling, in whole percent, at which the migration converges.
fn slower_guest(environment: &Environment, vm: &VmInputs) -> Option<Change> {
    let slower_by = find_threshold(1, 99, |percent| {
        let mut throttled_vm = *vm;
        let scaled_rate =
            u128::from(throttled_vm.writer.rate.bytes_per_second()) * u128::from(100 - percent);
        throttled_vm.writer.rate =
            ByteRate::from_bytes_per_second(u64::try_from(scaled_rate / 100).unwrap_or(u64::MAX));
        converges(environment, &throttled_vm)
    })?;
    Some(Change::SlowerGuest(Percent::new(100 - slower_by)))
}

fn post_copy(environment: &Environment, vm: &VmInputs) -> Option<Change> {
    // libvirt makes one pre-copy pass first.
    let method = match environment.platform.move_tool {
        MoveTool::Libvirt => MigrationMethod::PostCopyAfterPass,
        _ => MigrationMethod::PostCopy,
    };
    if !tunables::has_post_copy(environment.platform) {
        return None;
    }
    let mut migration = environment.live(vm)?;
    migration.method = method;
    match outcome(&migration) {
        Outcome::PostCopy { times, at_risk } => {
            Some(Change::PostCopy { downtime: times.downtime, at_risk })
        }
        _ => None,
    }
}

fn converges(environment: &Environment, vm: &VmInputs) -> bool {
    environment.live(vm).is_some_and(|migration| outcome(&migration).converges())
}
