//! Models QEMU's auto-converge, which throttles a guest that dirties memory too fast.
//!
//! QEMU checks the dirty memory at intervals of at least 1 s. The second time that it exceeds half
//! of what was sent, the vCPUs sleep for 20% of the time. Each further step adds 10%, up to 99%.
//!
//! At throttle p, a busy guest keeps 1 − p of its dirty rate. A timer-driven guest keeps more,
//! because the ticks that it misses are merged into one. It runs for 10 ms of every 10 ms/(1 − p),
//! and so keeps (10 ms/tick + 1) ticks per cycle. QEMU 7.2 measured 37.7 and 28.8 s where the model
//! predicts 37.2 and 30.2 s.
//!
//! Invariant: the throttle never decreases, and the throttled dirty rate never exceeds the original
//! one.
//!
//! Source: QEMU 10.2.2, migration/ram.c, cpu-throttle.c and options.c.

use headroom_model::units::ByteRate;

use super::Migration;
use crate::dirtying::Writer;

const INITIAL_PERCENT: u32 = 20;
const STEP_PERCENT: u32 = 10;
const MAX_PERCENT: u32 = 99;
/// How long the vCPUs run between two sleeps.
const RUN_SECONDS: f64 = 0.01;

/// The state of auto-converge. Times are in seconds, and amounts in bytes.
pub(super) struct Throttle {
    /// Share of the time for which the guest's CPUs sleep, in percent.
    pub percent: u32,
    /// The guest with its throttled dirty rate.
    pub writer: Writer,
    /// The number of checks since the last step that found the dirty rate too high.
    high_dirty_count: u32,
    last_check: f64,
    sent_at_last_check: f64,
    dirtied_since_check: f64,
    /// The period of the guest's timer. Zero if the guest is always busy.
    tick_seconds: f64,
}

impl Throttle {
    /// Starts with an unthrottled guest.
    pub fn new(migration: &Migration) -> Throttle {
        Throttle {
            percent: 0,
            writer: migration.writer,
            high_dirty_count: 0,
            last_check: 0.0,
            sent_at_last_check: 0.0,
            dirtied_since_check: 0.0,
            tick_seconds: migration.tick.map_or(0.0, |tick| tick.as_secs_f64()),
        }
    }

    /// The share of its dirty rate that the guest keeps.
    pub fn speed(&self) -> f64 {
        let awake = 1.0 - f64::from(self.percent) / 100.0;
        match self.percent {
            0 => 1.0,
            _ if self.tick_seconds > 0.0 => {
                (awake * (RUN_SECONDS + self.tick_seconds) / RUN_SECONDS).min(1.0)
            }
            _ => awake,
        }
    }

    /// Whether the guest can be throttled further.
    pub(crate) fn can_increase(&self, migration: &Migration) -> bool {
        migration.rule.slows_guest && self.percent < MAX_PERCENT
    }

    /// Records the bytes dirtied in one pass, and throttles the guest if it dirties too much.
    #[inline(always)]
    pub fn update(&mut self, migration: &Migration, now: f64, dirtied: f64, total_sent: f64) {
        if !migration.rule.slows_guest {
            return;
        }
        self.dirtied_since_check += dirtied;
        if now <= self.last_check + 1.0 {
            return;
        }
        if self.dirtied_since_check > 0.5 * (total_sent - self.sent_at_last_check) {
            self.high_dirty_count += 1;
            if self.high_dirty_count >= 2 {
                self.high_dirty_count = 0;
                self.slow_down(migration);
            }
        }
        self.last_check = now;
        self.sent_at_last_check = total_sent;
        self.dirtied_since_check = 0.0;
    }

    fn slow_down(&mut self, migration: &Migration) {
        self.percent = match self.percent {
            0 => INITIAL_PERCENT,
            percent => (percent + STEP_PERCENT).min(MAX_PERCENT),
        };
        let rate = migration.writer.rate.bytes_per_second() as f64 * self.speed();
        self.writer.rate = ByteRate::from_bytes_per_second(rate as u64);
    }
}
