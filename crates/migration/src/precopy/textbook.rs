//! The textbook model of pre-copy.
//!
//! V₀ = memory in use; round i takes Tᵢ = Vᵢ / B and leaves Vᵢ₊₁ = u(Tᵢ). The rounds end when Vᵢ₊₁
//! ≤ θ, or when the platform's limit is reached. θ, the largest allowed final copy, is the largest
//! of B·L for a downtime limit L, the allowed number of pages, and one page. [`Migration`] defines
//! the other symbols.
//!
//! total = setup + Σ Vᵢ / B + V_last / C + resume;  downtime = V_last / C + resume
//!
//! Invariant: convergence is decided analytically. u is concave and u(0) = 0, so u(T)/T never
//! grows:
//! - u(θ/B) < θ: every V ≥ θ shrinks at least by the factor u(θ/B)/θ, so the rounds end;
//! - u(θ/B) ≥ θ: every V ≥ θ leaves u(V/B) ≥ u(θ/B) ≥ θ, so only the very first round can
//!   still end at exactly θ, and the rounds of a platform without limits never end.
//!
//! Sources: Clark et al., Live Migration of Virtual Machines (NSDI 2005); Akoush et al.
//! (MASCOTS 2010); Liu et al. (HPDC 2011); notation of SpringerPlus 10.1186/s40064-016-2642-2.

use headroom_model::model::platform::Fact;
use headroom_model::units::{ByteRate, Percent, seconds};

use super::{Limit, Migration, Outcome, Pass, StallReason, Times, has_forced_stop};
use super::{
    dirtied_while_sending, dirty_rate_stall, final_goodput, goodput, limit_reached, max_final_copy,
    stall,
};
use crate::dirtying::Writer;
use crate::dirtying::bytes_to_memory;

/// The number of simulated rounds after which a migration is reported as too slow.
pub const MAX_ROUNDS: u32 = 10_000;

/// The dirty rate of a throttled guest, as a share of the goodput.
pub const SLOWED_RATE: Fact<Percent> = Fact::unverified(
    Percent::new(50),
    "assumption: throttled until the dirty rate is half the transfer rate, as in QEMU's auto-converge",
);

/// How this migration ends.
pub(super) fn outcome(migration: &Migration) -> Outcome {
    let simulation = RoundSimulation::unthrottled(migration);
    match simulation.stop_reason {
        StopReason::Converged => early_throttled_outcome(migration)
            .filter(|throttled| {
                throttled
                    .times()
                    .is_some_and(|times| times.total < simulation.times(migration).total)
            })
            .unwrap_or_else(|| Outcome::Converged(simulation.times(migration))),
        _ if migration.goodput.bytes_per_second() == 0 => stall(StallReason::NoGoodput),
        _ if migration.rule.slows_guest => throttled_outcome(migration),
        StopReason::Limit(limit) => Outcome::Forced { times: simulation.times(migration), limit },
        StopReason::Stalled => stall(dirty_rate_stall(migration)),
        StopReason::TooManyRounds => stall(StallReason::TooSlow {
            rounds: simulation.rounds,
            rest: bytes_to_memory(simulation.remaining),
        }),
    }
}

/// The first `max_rounds` rounds of this migration.
pub(super) fn passes(migration: &Migration, max_rounds: usize) -> Vec<Pass> {
    let mut passes = Vec::new();
    let on_round = |sent, time, remaining| passes.push(Pass { sent, time, remaining });
    let later_writer = match outcome(migration) {
        Outcome::Slowed { .. } => throttled_writer(migration),
        _ => migration.writer,
    };
    let round_limit = u32::try_from(max_rounds).unwrap_or(u32::MAX).min(MAX_ROUNDS);
    RoundSimulation::run(migration, &later_writer, round_limit, on_round);
    passes
}

/// Whether the migration converges without throttling, before any limit of the platform. On a
/// platform without limits, each round must also shrink by about 1%, so that it ends soon.
pub(super) fn converges_unaided(migration: &Migration) -> bool {
    if migration.goodput.bytes_per_second() == 0 {
        return false;
    }
    if has_forced_stop(migration) {
        return matches!(
            RoundSimulation::unthrottled(migration).stop_reason,
            StopReason::Converged
        );
    }
    // Shrinking by 1% per round takes fewer than `MAX_ROUNDS` from 2^64 KiB down to one page.
    let max_final_bytes = max_final_copy(migration);
    dirtied_while_sending(max_final_bytes, migration, &migration.writer) * 1.01 <= max_final_bytes
}

/// Whether dirty memory above θ always shrinks, so that the rounds end eventually.
fn keeps_up(migration: &Migration, writer: &Writer) -> bool {
    let max_final_bytes = max_final_copy(migration);
    writer.dirties_less_than(max_final_bytes / goodput(migration), max_final_bytes)
}

/// The totals of the simulated rounds. Amounts are in bytes.
struct RoundSimulation {
    rounds: u32,
    sent: f64,
    remaining: f64,
    stop_reason: StopReason,
}

/// Why the rounds ended.
enum StopReason {
    /// The dirty memory fits the final copy.
    Converged,
    /// The platform's limit is reached.
    Limit(Limit),
    /// The rounds never end.
    Stalled,
    /// The simulation reached its maximum number of rounds.
    TooManyRounds,
}

impl RoundSimulation {
    fn unthrottled(migration: &Migration) -> RoundSimulation {
        RoundSimulation::run(migration, &migration.writer, MAX_ROUNDS, |_, _, _| {})
    }

    /// Simulates at most `max_rounds` rounds. `later_writer` is the guest from the second round on.
    /// `on_round` receives the bytes sent, the seconds taken and the bytes remaining.
    fn run(
        migration: &Migration,
        later_writer: &Writer,
        max_rounds: u32,
        mut on_round: impl FnMut(f64, f64, f64),
    ) -> RoundSimulation {
        let (goodput, max_final_bytes) = (goodput(migration), max_final_copy(migration));
        let terminates = has_forced_stop(migration) || keeps_up(migration, later_writer);
        let mut simulation = RoundSimulation {
            rounds: 0,
            sent: 0.0,
            remaining: migration.in_use.bytes(),
            stop_reason: StopReason::TooManyRounds,
        };
        if simulation.remaining <= 0.0 {
            simulation.stop_reason = StopReason::Converged;
            return simulation;
        }
        if goodput <= 0.0 {
            simulation.stop_reason = StopReason::Stalled;
            return simulation;
        }
        while simulation.rounds < max_rounds {
            let writer = if simulation.rounds == 0 { &migration.writer } else { later_writer };
            let (bytes, time) = (simulation.remaining, simulation.remaining / goodput);
            simulation.rounds += 1;
            simulation.sent += bytes;
            simulation.remaining = writer.distinct_bytes(time);
            on_round(bytes, time, simulation.remaining);
            let stop_reason = match limit_reached(migration, simulation.rounds, simulation.sent) {
                _ if simulation.remaining <= max_final_bytes => Some(StopReason::Converged),
                Some(limit) => Some(StopReason::Limit(limit)),
                None => (!terminates).then_some(StopReason::Stalled),
            };
            if let Some(stop_reason) = stop_reason {
                simulation.stop_reason = stop_reason;
                break;
            }
        }
        simulation
    }

    fn times(&self, migration: &Migration) -> Times {
        let fixed = migration.fixed;
        let resume = fixed.resume.as_secs_f64();
        let (rounds_seconds, final_seconds) = match goodput(migration) {
            goodput if goodput > 0.0 => (self.sent / goodput, self.final_copy_seconds(migration)),
            _ => (0.0, 0.0),
        };
        Times {
            rounds: self.rounds,
            total: seconds(fixed.setup.as_secs_f64() + rounds_seconds + (final_seconds + resume)),
            downtime: seconds(final_seconds + resume),
            source_total: seconds(
                fixed.setup.as_secs_f64() + rounds_seconds + (final_seconds + resume),
            ),
            source_downtime: seconds(final_seconds + resume),
            sent: bytes_to_memory(self.sent + self.remaining),
            rest: bytes_to_memory(self.remaining),
        }
    }

    fn final_copy_seconds(&self, migration: &Migration) -> f64 {
        self.remaining / final_goodput(migration)
    }
}

/// The outcome with throttling, if the guest dirties memory faster than it is sent. Platforms that
/// throttle do so then, even if the rounds would eventually end without it.
fn early_throttled_outcome(migration: &Migration) -> Option<Outcome> {
    let outpaces_link = migration.writer.rate > migration.goodput;
    (migration.rule.slows_guest && outpaces_link).then(|| throttled_outcome(migration))
}

fn throttled_outcome(migration: &Migration) -> Outcome {
    let writer = throttled_writer(migration);
    let simulation = RoundSimulation::run(migration, &writer, MAX_ROUNDS, |_, _, _| {});
    let rate_fraction = writer.rate.bytes_per_second() as f64
        / (migration.writer.rate.bytes_per_second() as f64).max(1.0);
    let times = simulation.times(migration);
    match simulation.stop_reason {
        StopReason::Limit(limit) => Outcome::Forced { times, limit },
        _ => Outcome::Slowed {
            times,
            speed: Percent::from_hundredths((rate_fraction * 10_000.0 + 0.5) as u64),
        },
    }
}

fn throttled_writer(migration: &Migration) -> Writer {
    let throttled_rate = goodput(migration) * SLOWED_RATE.value.factor();
    Writer {
        rate: migration.writer.rate.min(ByteRate::from_bytes_per_second(throttled_rate as u64)),
        ..migration.writer
    }
}
