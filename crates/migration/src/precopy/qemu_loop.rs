//! Simulates QEMU's migration loop.
//!
//! QEMU sends dirty pages in *slices* of 50 ms. After each slice it checks whether *pending*
//! memory, which is still to be sent, is below the threshold θ = B·L, for goodput B and downtime
//! limit L. If so, it synchronizes the dirty bitmap. If pending memory still fits, it pauses the VM
//! for the final copy. A pass therefore ends when pending < θ, and a converging migration ends just
//! below θ. With a bandwidth cap, data is sent in *windows* of 100 ms, and the final copy ignores
//! the cap.
//!
//! Invariant: convergence is reported only if pending < θ after a synchronization.
//!
//! The model also includes these effects:
//! - A page costs 4096 + 8 bytes. A zero page costs 9, but counts as 4096 while pending.
//! - Scanning for zero pages overlaps with sending, so only the excess time counts.
//! - Firmware and devices have some memory of their own.
//! - Socket buffers contain Q bytes, so the source finishes Q/B before the target. A sender that
//!   has filled them sleeps until a third is free.
//! - A page that is still pending is not counted twice. Suppose that the guest dirties u bytes of
//!   its working set W, while P of the N bytes from the last synchronization are still pending. A
//!   random writer hits P·u/W of them again. A sequential writer does so only when it wraps around,
//!   and hits P·max(0, N + u − W)/W on average.
//!
//! The model assumes that dirtied pages are sent first and zero pages last. The number of slices
//! until pending < θ follows from a division, so a pass takes constant time. Ranges simulate
//! millions of passes, so the code of a pass is inlined, even in the size-optimized browser build.
//!
//! Sources: QEMU 10.2.2, migration/migration.c and ram.c; Linux, tcp_wmem and
//! sk_stream_is_writeable for Q; 9 and 8 bytes and firmware measured with QEMU 7.2.

use std::time::Duration;

use headroom_model::units::{Percent, seconds};

use super::progress::{LoopState, StallDetector};
use super::throttle::Throttle;
use super::{Limit, Migration, Outcome, Pass, PassObserver, StallReason, Times, has_forced_stop};
use super::{
    PAGE_BYTES, bytes_to_memory, dirty_rate_stall, final_goodput, goodput, limit_reached,
    max_final_copy, stall,
};
use crate::dirtying::Pattern;

/// The number of simulated passes after which a migration is reported as too slow.
const MAX_PASSES: u32 = 1_000;
/// The pass limit for a guest that dirties more during the shortest pass than is sent. Such a
/// migration finishes only if its working set happens to fit, which shows within a few passes.
const MAX_STALLED_PASSES: u32 = 40;
/// Bytes on the wire per byte of a page. Each page has an 8-byte header.
const WIRE_FACTOR: f64 = (PAGE_BYTES + 8.0) / PAGE_BYTES;
/// Bytes on the wire for a page of zeros.
const ZERO_PAGE_BYTES: f64 = 9.0;
/// Pages of firmware and devices.
const DEVICE_PAGES: f64 = 114.0;
/// The largest send buffer of a socket in Linux.
const SEND_BUFFER: f64 = 4_194_304.0;
/// The bytes that must be free in the send buffer before the sender wakes.
const WAKE_THRESHOLD: f64 = SEND_BUFFER / 3.0;
/// The bytes in the socket buffers at each check of pending memory, which follows a wakeup.
const IN_FLIGHT: f64 = SEND_BUFFER - WAKE_THRESHOLD;
/// The bytes in the socket buffers after the last page is written. They are then between two thirds
/// full and full.
const IN_FLIGHT_AT_END: f64 = SEND_BUFFER * 5.0 / 6.0;
/// The minimum time between two checks of pending memory. QEMU waits for more than 50 whole
/// milliseconds.
const SLICE_SECONDS: f64 = 0.051;
/// The period after which a bandwidth cap renews its quota.
const WINDOW_SECONDS: f64 = 0.1;

/// How this migration ends.
pub(super) fn outcome(migration: &Migration, observer: &mut PassObserver) -> Outcome {
    let mut simulation = LoopSimulation::new(migration);
    // Skip the simulation only if the dirty rate explains the stall. `TooSlow` needs its passes.
    if simulation.cannot_converge()
        && let reason = dirty_rate_stall(migration)
        && let StallReason::ChangesFasterThanSent { changed, permitted } = reason
        && changed >= permitted
    {
        return stall(reason);
    }
    match simulation.run(pass_limit(migration), observer) {
        StopReason::Converged if simulation.throttle.percent > 0 => Outcome::Slowed {
            times: simulation.times(),
            // Round the fraction to hundredths of a percent.
            speed: Percent::from_hundredths((simulation.throttle.speed() * 10_000.0 + 0.5) as u64),
        },
        StopReason::Converged => Outcome::Converged(simulation.times()),
        StopReason::Limit(limit) => Outcome::Forced { times: simulation.times(), limit },
        StopReason::NoGoodput => stall(StallReason::NoGoodput),
        StopReason::Stalled => stall(simulation.stall_reason()),
    }
}

/// A lower bound on the downtime limit at which the migration converges. It needs no simulation.
pub(super) fn min_downtime_limit(migration: &Migration) -> Duration {
    let min_bytes =
        LoopSimulation::new(migration).min_threshold() * migration.compression.factor().max(1.0);
    // A little less, so that rounding excludes nothing.
    seconds(min_bytes / goodput(migration).max(1.0) * 0.999)
}

/// The bytes still to arrive when a guest that dirties more than `threshold` is paused. Pending
/// memory is then `slice_fraction` of a slice below the threshold, and the socket buffers are full.
pub(super) fn busy_final_copy(
    migration: &Migration,
    threshold: f64,
    slice_fraction: Percent,
) -> f64 {
    threshold - shortest_pass_bytes(migration) * slice_fraction.factor() + IN_FLIGHT
}

fn pass_limit(migration: &Migration) -> u32 {
    if migration.rule.slows_guest || must_converge(migration, 1.0) {
        MAX_PASSES
    } else {
        MAX_STALLED_PASSES
    }
}

/// The first `max_passes` passes of this migration.
pub(super) fn passes(migration: &Migration, max_passes: usize) -> Vec<Pass> {
    let mut observer = PassObserver::recording();
    let max_passes = u32::try_from(max_passes).unwrap_or(u32::MAX).min(MAX_PASSES);
    LoopSimulation::new(migration).run(max_passes, &mut observer);
    observer.passes.unwrap_or_default()
}

/// A sufficient test for convergence that needs no simulation. It passes if the working set fits θ,
/// or if the shortest pass sends more than the guest dirties meanwhile. `factor` is the safety
/// margin for both.
///
/// A longer pass dirties even less per byte sent, because u(T)/T never grows. With a factor of 1 +
/// f, pending memory above θ therefore shrinks by the fraction f in each pass, and by at least f of
/// a slice.
pub(super) fn must_converge(migration: &Migration, factor: f64) -> bool {
    let threshold = max_final_copy(migration);
    let sent = shortest_pass_bytes(migration).min(threshold);
    migration.writer.working_set.bytes() * factor < threshold
        || migration.writer.dirties_less_than(sent / goodput(migration), sent / factor)
}

fn shortest_pass_bytes(migration: &Migration) -> f64 {
    goodput(migration) * SLICE_SECONDS
}

/// Why the simulation stopped.
enum StopReason {
    /// Pending memory fits the final copy.
    Converged,
    /// The platform's limit is reached.
    Limit(Limit),
    /// Nothing can be sent.
    NoGoodput,
    /// The passes form a cycle, or cannot finish within the pass limit or the deadline.
    Stalled,
}

/// The state of the loop. Times are in seconds. Amounts are bytes of guest memory unless documented
/// otherwise.
struct LoopSimulation<'a> {
    migration: &'a Migration,
    /// Wire bytes per second while the VM runs.
    rate: f64,
    /// Wire bytes per second without the bandwidth cap, as in the final copy.
    uncapped_rate: f64,
    /// The amount sent between two checks. It is rounded up to whole wakeups, because a blocked
    /// sender reads the clock only when it wakes.
    slice_bytes: f64,
    /// θ, the largest allowed final copy.
    threshold: f64,
    /// The ratio of delta compression for pages that are sent again.
    delta_ratio: f64,
    working_set: f64,
    /// The memory in use outside the working set.
    cold_memory: f64,
    /// The memory that has never been sent.
    unsent: f64,
    /// The number of zero pages that have not been scanned.
    zero_pages: f64,
    /// The time to scan one zero page.
    zero_page_seconds: f64,
    /// The time spent scanning zero pages so far, in parallel with sending.
    scan_seconds: f64,
    /// The memory that was dirtied after it was sent, and must be sent again.
    dirty: f64,
    dirty_at_last_sync: f64,
    /// The total of wire bytes written to the sockets.
    wire_bytes: f64,
    /// The total time for which the link was idle.
    idle_seconds: f64,
    now: f64,
    /// The time of the last synchronization of the dirty bitmap.
    last_sync: f64,
    /// The start of the current window of a bandwidth cap.
    window_start: f64,
    /// The amount that the cap still allows in that window.
    remaining_quota: f64,
    passes: u32,
    throttle: Throttle,
}

impl<'a> LoopSimulation<'a> {
    fn new(migration: &'a Migration) -> LoopSimulation<'a> {
        let unused = migration.assigned.bytes() - migration.in_use.bytes();
        let rate = migration.goodput.bytes_per_second() as f64;
        let uncapped_rate = final_goodput(migration);
        let working_set = migration.writer.working_set.bytes();
        LoopSimulation {
            migration,
            rate,
            uncapped_rate,
            slice_bytes: (rate * SLICE_SECONDS / WAKE_THRESHOLD).ceil() * WAKE_THRESHOLD
                / WIRE_FACTOR,
            threshold: max_final_copy(migration),
            delta_ratio: migration.delta_ratio.factor().max(1.0),
            working_set,
            cold_memory: (migration.in_use.bytes() - working_set).max(0.0),
            unsent: migration.in_use.bytes() + DEVICE_PAGES * PAGE_BYTES,
            zero_pages: unused.max(0.0) / PAGE_BYTES,
            zero_page_seconds: migration.zero_page.as_secs_f64(),
            scan_seconds: 0.0,
            dirty: 0.0,
            dirty_at_last_sync: 0.0,
            wire_bytes: 0.0,
            idle_seconds: 0.0,
            now: 0.0,
            last_sync: 0.0,
            window_start: 0.0,
            remaining_quota: rate * WINDOW_SECONDS / WIRE_FACTOR,
            passes: 0,
            throttle: Throttle::new(migration),
        }
    }

    /// Whether convergence can be ruled out without a simulation.
    fn cannot_converge(&self) -> bool {
        self.min_threshold() > self.threshold
    }

    /// A lower bound on the θ at which the migration converges. A pass leaves pending memory at
    /// most one slice below θ. With a smaller θ, the guest dirties more than a slice of other pages
    /// meanwhile.
    ///
    /// Returns 0 if the argument does not apply, as with a sequential writer, throttling, a
    /// bandwidth cap or a forced stop.
    fn min_threshold(&self) -> f64 {
        let (writer, rule) = (&self.migration.writer, &self.migration.rule);
        let is_forced = has_forced_stop(self.migration);
        let is_sequential = writer.pattern == Pattern::Sequential;
        if self.rate <= 0.0 || self.is_capped() || is_forced || rule.slows_guest || is_sequential {
            return 0.0;
        }
        let slice_bytes = self.slice_bytes * self.delta_ratio;
        if writer.dirties_less_than(SLICE_SECONDS, slice_bytes) {
            return 0.0;
        }
        writer.working_set.bytes() * (1.0 - slice_bytes / writer.distinct_bytes(SLICE_SECONDS))
    }

    /// Simulates at most `max_passes` passes.
    fn run(&mut self, max_passes: u32, observer: &mut PassObserver) -> StopReason {
        if self.rate <= 0.0 {
            return StopReason::NoGoodput;
        }
        let migration = self.migration;
        let (is_limited, mut detector) = (has_forced_stop(migration), StallDetector::INITIAL);
        let deadline = observer.deadline - migration.fixed.setup.as_secs_f64();
        while self.passes < max_passes && self.now <= deadline {
            let (wire_bytes_before, started_at) = (self.wire_bytes, self.now);
            self.send();
            self.sync_dirty_bitmap();
            let remaining = self.pending();
            if let Some(passes) = &mut observer.passes {
                let (sent, time) = (self.wire_bytes - wire_bytes_before, self.now - started_at);
                passes.push(Pass { sent, time, remaining });
            }
            if remaining < self.threshold {
                return StopReason::Converged;
            }
            if is_limited
                && let Some(limit) = limit_reached(migration, self.passes, self.wire_bytes)
            {
                return StopReason::Limit(limit);
            }
            // The state includes the delta ratio, which changes with the third pass. No cycle can
            // begin earlier.
            let state = LoopState {
                pending: remaining,
                quota: self.remaining_quota,
                throttle_percent: self.throttle.percent,
                delta_ratio: self.current_delta_ratio(),
            };
            if detector.detects_cycle(state, self.passes) && !self.throttle.can_increase(migration)
            {
                break;
            }
            // Give up if the remaining passes cannot bring pending memory below θ. Under a cap, progress
            // depends on the quota that is left, so one pass does not predict the next.
            if !migration.rule.slows_guest
                && !self.is_capped()
                && detector.max_shrink_per_pass(remaining) * f64::from(max_passes - self.passes)
                    < remaining - self.threshold
            {
                break;
            }
        }
        StopReason::Stalled
    }

    #[inline(always)]
    fn pending(&self) -> f64 {
        self.unsent + self.zero_pages * PAGE_BYTES + self.dirty
    }

    #[inline(always)]
    fn is_capped(&self) -> bool {
        self.uncapped_rate > self.rate
    }

    /// The delta compression ratio of the current pass. The first two passes send whole pages.
    #[inline(always)]
    fn current_delta_ratio(&self) -> f64 {
        match self.passes {
            0 | 1 => 1.0,
            _ => self.delta_ratio,
        }
    }

    /// Sends one pass, until a check finds pending < θ or nothing remains.
    /// Unsent memory goes first, then zero pages, then pages that must be sent again.
    #[inline(always)]
    fn send(&mut self) {
        if self.unsent > 0.0 {
            self.unsent -= self.send_pages(self.unsent, 1.0);
        }
        if self.unsent > 0.0 || self.passes > 0 && self.pending() < self.threshold {
            return;
        }
        if self.zero_pages > 0.0 {
            // Scan whole slices, at least one, until pending < θ.
            let slice_pages = SLICE_SECONDS / self.zero_page_seconds;
            let excess = (self.pending() - self.threshold) / PAGE_BYTES;
            let slices = (excess / slice_pages).floor() + 1.0;
            self.skip_zeros(self.zero_pages.min(slices.max(1.0) * slice_pages));
        }
        if self.zero_pages <= 0.0 && self.dirty > 0.0 && self.pending() >= self.threshold {
            let sent = self.send_pages(self.dirty, self.current_delta_ratio());
            self.dirty -= sent;
        }
    }

    /// Scans this many zero pages, and sends their markers.
    fn skip_zeros(&mut self, pages: f64) {
        self.zero_pages -= pages;
        self.scan_seconds += pages * self.zero_page_seconds;
        self.now = self.now.max(self.scan_seconds);
        self.write_to_socket(pages * ZERO_PAGE_BYTES);
        self.remaining_quota = (self.remaining_quota - pages * ZERO_PAGE_BYTES).max(0.0);
    }

    /// Sends up to `queued` bytes, compressed by `ratio`, until a check finds pending < θ. Returns
    /// the bytes sent.
    #[inline(always)]
    fn send_pages(&mut self, queued: f64, ratio: f64) -> f64 {
        let excess = self.pending() - self.threshold;
        if self.is_capped() {
            return self.send_capped(queued, excess, ratio);
        }
        // Multiplying by the reciprocal lets the CPU divide without waiting for the result of the
        // previous pass.
        let slice_bytes = self.slice_bytes * ratio;
        let slices = (excess * (1.0 / slice_bytes)).floor() + 1.0;
        let sent = fast_min(queued, slice_bytes * fast_max(slices, 1.0));
        self.write_to_socket(sent * (WIRE_FACTOR / ratio));
        sent
    }

    /// [`Self::send_pages`] under a bandwidth cap. `excess` is the pending memory above θ.
    fn send_capped(&mut self, queued: f64, excess: f64, ratio: f64) -> f64 {
        // Both quotas are scaled to bytes before compression, like `queued` and `excess`.
        let quota = self.rate * WINDOW_SECONDS * ratio / WIRE_FACTOR;
        let seconds_per_byte = WIRE_FACTOR / ratio / self.uncapped_rate;
        let remaining_quota = self.remaining_quota * ratio;
        if queued <= remaining_quota {
            return self.send_within_window(queued, seconds_per_byte, ratio);
        }
        // Use up the current window, then skip whole windows until pending < θ or the remainder
        // fits into one.
        let (queued_after, excess_after) = (queued - remaining_quota, excess - remaining_quota);
        self.wire_bytes += remaining_quota * WIRE_FACTOR / ratio;
        let windows_until_below = ((excess_after / quota).floor() + 1.0).max(0.0);
        let windows_until_empty = (queued_after / quota).ceil() - 1.0;
        let windows = windows_until_below.min(windows_until_empty);
        self.window_start += WINDOW_SECONDS * (windows + 1.0);
        self.now = self.now.max(self.window_start);
        self.remaining_quota = quota / ratio;
        self.wire_bytes += windows * quota * WIRE_FACTOR / ratio;
        let sent = remaining_quota + windows * quota;
        if windows_until_below <= windows_until_empty {
            return sent;
        }
        sent + self.send_within_window(queued - sent, seconds_per_byte, ratio)
    }

    /// Sends `bytes` that fit the quota of the current window, and returns that amount.
    fn send_within_window(&mut self, bytes: f64, seconds_per_byte: f64, ratio: f64) -> f64 {
        self.now += bytes * seconds_per_byte;
        self.wire_bytes += bytes * WIRE_FACTOR / ratio;
        self.remaining_quota = (self.remaining_quota - bytes / ratio).max(0.0);
        bytes
    }

    /// Writes wire bytes to the sockets. Without a cap, this advances the clock until at most Q
    /// bytes are buffered.
    #[inline(always)]
    fn write_to_socket(&mut self, bytes: f64) {
        self.wire_bytes += bytes;
        if self.is_capped() {
            return;
        }
        let seconds_per_byte = 1.0 / self.rate;
        let drained_at = self.idle_seconds + self.wire_bytes * seconds_per_byte;
        self.now = fast_max(self.now, drained_at - IN_FLIGHT * seconds_per_byte);
        if self.now > drained_at {
            self.idle_seconds += self.now - drained_at;
        }
    }

    /// Ends a pass by adding the pages dirtied since the last synchronization, except those that
    /// are already pending.
    #[inline(always)]
    fn sync_dirty_bitmap(&mut self) {
        let (writer, working_set) = (&self.throttle.writer, self.working_set);
        let dirtied = writer.distinct_bytes(self.now - self.last_sync);
        self.last_sync = self.now;
        self.passes += 1;
        let mut newly_pending = 0.0;
        if working_set > 0.0 && dirtied > 0.0 {
            // The module comment derives the overlap with pages that are still pending.
            let overlap = match writer.pattern {
                Pattern::Sequential => {
                    fast_max(self.dirty_at_last_sync + dirtied - working_set, 0.0)
                }
                Pattern::Random | Pattern::Skewed => dirtied,
            };
            let unsent_working_set =
                fast_max(self.unsent - DEVICE_PAGES * PAGE_BYTES - self.cold_memory, 0.0);
            let already_pending =
                self.dirty / working_set * overlap + unsent_working_set / working_set * dirtied;
            newly_pending = fast_min(
                fast_max(dirtied - already_pending, 0.0),
                working_set - fast_min(self.dirty, working_set),
            );
        }
        self.dirty += newly_pending;
        self.dirty_at_last_sync = self.dirty;
        self.throttle.update(self.migration, self.now, newly_pending, self.wire_bytes);
    }

    /// Blames the dirty rate, unless the guest dirties less than the final copy allows.
    fn stall_reason(&self) -> StallReason {
        match dirty_rate_stall(self.migration) {
            StallReason::ChangesFasterThanSent { changed, permitted } if changed < permitted => {
                StallReason::TooSlow { rounds: self.passes, rest: bytes_to_memory(self.pending()) }
            }
            reason => reason,
        }
    }

    /// The times if the VM is paused now.
    fn times(&self) -> Times {
        let fixed = self.migration.fixed;
        let scan_seconds = self.zero_pages * self.zero_page_seconds;
        let final_bytes = (self.unsent + self.dirty / self.current_delta_ratio()) * WIRE_FACTOR
            + self.zero_pages * ZERO_PAGE_BYTES;
        let wire_bytes = self.wire_bytes + final_bytes;
        // The source finishes when the last byte is buffered, and the target when it has arrived.
        let (buffered_at, arrived_at) = if self.is_capped() {
            (
                self.now + final_bytes / self.uncapped_rate,
                self.now + final_bytes / self.uncapped_rate,
            )
        } else {
            let drained_at = self.idle_seconds + wire_bytes / self.rate;
            (drained_at - IN_FLIGHT_AT_END / self.rate, drained_at)
        };
        let scanned_at = self.now + scan_seconds;
        let source_downtime = buffered_at.max(scanned_at) - self.now;
        let downtime = arrived_at.max(scanned_at) - self.now + fixed.resume.as_secs_f64();
        let setup = fixed.setup.as_secs_f64();
        Times {
            rounds: self.passes,
            total: seconds(setup + self.now + downtime),
            downtime: seconds(downtime),
            source_total: seconds(setup + self.now + source_downtime),
            source_downtime: seconds(source_downtime),
            sent: bytes_to_memory(wire_bytes),
            rest: bytes_to_memory(final_bytes),
        }
    }
}

/// The maximum of two numbers. `f64::max` also handles NaN, which costs a function call in
/// WebAssembly.
#[inline(always)]
fn fast_max(a: f64, b: f64) -> f64 {
    if a > b { a } else { b }
}

/// The minimum of two numbers, without handling NaN.
#[inline(always)]
fn fast_min(a: f64, b: f64) -> f64 {
    if a < b { a } else { b }
}
