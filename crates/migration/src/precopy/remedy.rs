//! Finds the goodput and the downtime limit at which a live migration converges, by bisection.
//!
//! Convergence is monotonic in both: a faster link leaves less after every round, and a higher
//! limit allows a larger final copy. On a platform without a round limit, each round must be at
//! least 1% smaller than the previous one, so that the migration ends in a reasonable time.
//!
//! The goodput search does not simulate QEMU's loop. That loop ends soon if the guest dirties at
//! least 3% less during the shortest pass than is sent. The first downtime limit tried for it
//! covers all memory that the guest dirties, and the second covers its whole memory.
//!
//! Invariant: each result has passed a sufficient test for convergence, but need not be the
//! minimum.

use std::time::Duration;

use headroom_model::model::platform::MigrationLoop;
use headroom_model::units::{ByteRate, Memory, seconds};

use super::textbook::converges_unaided;
use super::{Migration, goodput, outcome, qemu_loop};
use crate::threshold::find_threshold;

/// QEMU's loop ends soon if it sends this many times what the guest dirties.
const SAFETY_FACTOR: f64 = 1.03;

/// Two settings, either of which would make a live migration converge.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Remedy {
    /// The goodput from which it converges. `None` if no goodput is sufficient.
    pub goodput: Option<ByteRate>,
    /// The downtime limit from which it converges. `None` if the platform has no such limit, or if
    /// raising it would not help.
    pub downtime_limit: Option<Duration>,
}

/// Finds the settings that would make this migration converge without throttling.
///
/// For a migration that already converges, these are thresholds that it meets.
pub fn remedy(migration: &Migration) -> Remedy {
    Remedy { goodput: min_goodput(migration), downtime_limit: min_downtime_limit(migration) }
}

fn min_goodput(migration: &Migration) -> Option<ByteRate> {
    let with_speed = |speed| migration.with_goodput(ByteRate::from_bytes_per_second(speed));
    let min_speed = match migration.passes {
        MigrationLoop::Rounds => {
            find_threshold(0, u64::MAX, |speed| converges_unaided(&with_speed(speed)))
        }
        MigrationLoop::Windows => approximate_threshold(goodput(migration) as u64, |speed| {
            qemu_loop::must_converge(&with_speed(speed), SAFETY_FACTOR)
        }),
    };
    min_speed.map(ByteRate::from_bytes_per_second)
}

/// Finds the smallest value from `low` on that satisfies a monotonic predicate, by doubling and
/// then bisection. The result is at most 0.1% too high.
fn approximate_threshold(low: u64, predicate: impl Fn(u64) -> bool) -> Option<u64> {
    let (mut low, mut high) = (low.max(1), low.max(1));
    while !predicate(high) {
        if high == u64::MAX {
            return None;
        }
        (low, high) = (high, high.saturating_mul(2));
    }
    while high - low > (high / 1000).max(1) {
        let middle = low + (high - low) / 2;
        if predicate(middle) {
            high = middle;
        } else {
            low = middle;
        }
    }
    Some(high)
}

fn min_downtime_limit(migration: &Migration) -> Option<Duration> {
    /// One day. A longer downtime does not count as live migration.
    const MAX_LIMIT_MILLIS: u64 = 86_400_000;
    migration.rule.remaining_fits?;
    let with_limit = |limit| {
        let mut changed = *migration;
        changed.rule.remaining_fits = Some(Duration::from_millis(limit));
        changed
    };
    let min_millis = match migration.passes {
        MigrationLoop::Rounds => {
            find_threshold(0, MAX_LIMIT_MILLIS, |limit| converges_unaided(&with_limit(limit)))
        }
        MigrationLoop::Windows => {
            let speed = goodput(migration) / migration.compression.factor().max(1.0);
            let limit_for = |memory: Memory| {
                let limit = seconds(memory.bytes() * SAFETY_FACTOR / speed);
                u64::try_from(limit.as_millis()).unwrap_or(MAX_LIMIT_MILLIS) + 1
            };
            // Rewritten pages may keep the other pages from being sent. All memory in use must then
            // fit the limit.
            let candidates = [migration.writer.working_set, migration.in_use].map(limit_for);
            let mut candidates =
                candidates.into_iter().filter(|limit| speed > 0.0 && *limit <= MAX_LIMIT_MILLIS);
            candidates.find(|limit| outcome(&with_limit(*limit)).converges())
        }
    };
    min_millis.map(Duration::from_millis)
}
