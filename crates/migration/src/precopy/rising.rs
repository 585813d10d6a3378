//! Models platforms that raise the downtime limit until a migration converges.
//!
//! Proxmox VE doubles the limit every six passes. oVirt steps through a list at each stall, and
//! OpenStack Nova and KubeVirt do so on a timer. The migration keeps sending dirty memory until the
//! first sufficient limit takes effect, so it ends late and with a long downtime.
//!
//! Each limit is simulated as a separate migration whose switchover waits for that limit, and the
//! earliest finish wins.
//!
//! Invariant: the result never finishes later than it would with the initial limit.

use std::time::Duration;

use headroom_model::model::platform::{LimitSteps, MigrationLoop, RaiseCondition, RisingLimit};
use headroom_model::units::{Memory, seconds};

use super::{Limit, Migration, Outcome, Pass, PassObserver, Times};
use super::{bytes_to_memory, goodput, outcome_with_fixed_limit, qemu_loop};

/// The maximum number of doublings, enough to get from 30 ms to a week.
const MAX_DOUBLINGS: u32 = 25;
/// Management tools poll the remaining memory once per second, so a shorter pass counts as this
/// long.
const POLL_SECONDS: f64 = 1.0;

/// The outcome with the downtime limit that finishes the migration first, whether initial or
/// raised.
pub(super) fn outcome_with_rising_limit(migration: &Migration, rises: &RisingLimit) -> Outcome {
    let mut observer = PassObserver::recording();
    let initial_outcome = outcome_with_fixed_limit(migration, &mut observer);
    let total = |outcome: &Outcome| outcome.times().map(|times| times.total);
    let ends_before_raise = |times: Times| match rises.each {
        RaiseCondition::Stall => true,
        RaiseCondition::Passes(passes_per_step) => times.rounds <= passes_per_step,
        RaiseCondition::Time(_) | RaiseCondition::ForGib(..) => false,
    };
    if initial_outcome.times().is_some_and(ends_before_raise) {
        return initial_outcome;
    }
    let min_limit = match migration.passes {
        MigrationLoop::Windows => qemu_loop::min_downtime_limit(migration),
        MigrationLoop::Rounds => Duration::ZERO,
    };
    let (mut best, mut best_total) = (initial_outcome, total(&initial_outcome));
    // Reuse the recorded passes only if the migration finished. A stalled simulation stops early.
    let passes = best_total.and(observer.passes).unwrap_or_default();
    let mut schedule = RaiseSchedule::new(migration, rises.each, passes);
    for step in 0.. {
        let Some(limit) = limit_at_step(step, migration, &rises.steps) else {
            break;
        };
        let raised_at = schedule.next_raise();
        if best_total.is_some_and(|best_total| best_total <= raised_at) {
            break;
        }
        if limit < min_limit {
            continue;
        }
        let mut with_limit = *migration;
        with_limit.rule.remaining_fits = Some(limit);
        let mut bounded_observer = PassObserver::until(
            best_total.map_or(f64::INFINITY, |best_total| best_total.as_secs_f64()),
        );
        let candidate = delay_until(
            outcome_with_fixed_limit(&with_limit, &mut bounded_observer),
            raised_at,
            migration,
        );
        if let Some(total) = total(&candidate)
            && best_total.is_none_or(|best_total| total < best_total)
        {
            (best, best_total) = (mark_as_forced(candidate, limit), Some(total));
        }
        if best_total.is_some() && rises.each == RaiseCondition::Stall {
            break;
        }
    }
    best
}

/// Marks a migration that converges only with the raised `limit` as forced.
fn mark_as_forced(outcome: Outcome, limit: Duration) -> Outcome {
    match outcome {
        Outcome::Converged(times) => Outcome::Forced { times, limit: Limit::Raised(limit) },
        others => others,
    }
}

/// The times at which the downtime limit is raised, in seconds from the migration request.
struct RaiseSchedule {
    /// The time of the last raise, or the time from which the first one is counted.
    raised_at: f64,
    /// The time between raises. Zero unless a timer triggers them.
    step_seconds: f64,
    /// The passes with the initial limit.
    passes: Vec<Pass>,
    /// The number of passes between raises. Zero unless passes trigger them.
    passes_per_step: usize,
    elapsed_passes: usize,
}

impl RaiseSchedule {
    /// Creates the schedule. `passes` are those with the initial limit. If it is empty, they are
    /// simulated when needed.
    fn new(migration: &Migration, condition: RaiseCondition, passes: Vec<Pass>) -> RaiseSchedule {
        let mut schedule = RaiseSchedule {
            raised_at: migration.fixed.setup.as_secs_f64(),
            step_seconds: 0.0,
            passes,
            passes_per_step: 0,
            elapsed_passes: 0,
        };
        match condition {
            RaiseCondition::Stall => {}
            RaiseCondition::Time(interval) => {
                schedule.raised_at += migration.in_use.bytes() / goodput(migration).max(1.0);
                schedule.step_seconds = interval.as_secs_f64();
            }
            RaiseCondition::ForGib(per_gib, min_gib) => {
                schedule.raised_at = 0.0;
                schedule.step_seconds = for_memory(per_gib, min_gib, migration).as_secs_f64();
            }
            RaiseCondition::Passes(passes_per_step) => {
                schedule.passes_per_step = passes_per_step as usize;
                if schedule.passes.is_empty() {
                    let max_passes = MAX_DOUBLINGS.saturating_mul(passes_per_step);
                    schedule.passes = super::passes(migration, max_passes as usize);
                }
            }
        }
        schedule
    }

    /// Advances to the next raise, and returns its time.
    fn next_raise(&mut self) -> Duration {
        let end = self.elapsed_passes.saturating_add(self.passes_per_step);
        while self.elapsed_passes < end.min(self.passes.len()) {
            self.raised_at += self.passes[self.elapsed_passes].time.max(POLL_SECONDS);
            self.elapsed_passes += 1;
        }
        // Passes beyond the simulated ones take as long as the last one.
        let last_pass_seconds = self.passes.last().map_or(0.0, |pass| pass.time.max(POLL_SECONDS));
        self.raised_at +=
            last_pass_seconds * (end - self.elapsed_passes) as f64 + self.step_seconds;
        self.elapsed_passes = end;
        seconds(self.raised_at)
    }
}

/// [`for_size`] for the assigned memory of a migrating VM.
pub(crate) fn for_memory(per_gib: Duration, min_gib: u64, migration: &Migration) -> Duration {
    for_size(per_gib, min_gib, migration.assigned)
}

/// Multiplies `per_gib` by the memory in GiB, rounded up, but by at least `min_gib`.
pub fn for_size(per_gib: Duration, min_gib: u64, memory: Memory) -> Duration {
    let gib = memory.kib().div_ceil(1 << 20);
    let counted_gib = u32::try_from(gib.max(min_gib)).unwrap_or(u32::MAX);
    per_gib.saturating_mul(counted_gib)
}

/// The downtime limit after a step, counted from 0. `None` if there are no more steps.
fn limit_at_step(step: u32, migration: &Migration, steps: &LimitSteps) -> Option<Duration> {
    match steps {
        LimitSteps::Listed(steps) => steps.get(step as usize).copied().map(Duration::from_millis),
        LimitSteps::Doubled => {
            let initial_limit = migration.rule.remaining_fits.unwrap_or_default();
            (step < MAX_DOUBLINGS).then(|| initial_limit.saturating_mul(2 << step))
        }
    }
}

/// Delays the switchover until at least `raised_at`. The migration keeps sending meanwhile.
fn delay_until(mut outcome: Outcome, raised_at: Duration, migration: &Migration) -> Outcome {
    if let Outcome::Converged(times)
    | Outcome::Slowed { times, .. }
    | Outcome::Forced { times, .. }
    | Outcome::PostCopy { times, .. } = &mut outcome
        && !raised_at.is_zero()
    {
        let end = raised_at.saturating_add(times.downtime);
        let delay = end.saturating_sub(times.total);
        *times = Times {
            total: times.total.saturating_add(delay),
            source_total: times.source_total.saturating_add(delay),
            sent: times.sent.plus(bytes_to_memory(delay.as_secs_f64() * goodput(migration))),
            ..*times
        };
    }
    outcome
}
