//! Inputs and results of the pre-copy models of live migration.
//!
//! Pre-copy sends memory while the VM runs. Each *round*, or *pass*, sends the pages dirtied during
//! the previous one. The VM is then paused for the *final copy* of the remaining dirty memory.
//!
//! The platform selects one of two models: `textbook` copies in rounds, and `qemu_loop` simulates
//! QEMU's loop. `rising` covers platforms that raise the downtime limit of a migration that does
//! not converge.
//!
//! The size of the final copy is a sawtooth function of memory, dirty rate and link speed: a few
//! more MiB add a round and make it small. Unless the plan specifies all three, a typical fraction
//! of the allowed size is used. QEMU pauses a guest that keeps writing as soon as its limit allows,
//! so a known dirty rate sets a lower bound on the final copy.
//!
//! Invariant: the estimated final copy changes only times and volumes. Whether a migration finishes
//! is decided by the model.

mod postcopy;
mod progress;
mod qemu_loop;
mod remedy;
pub mod rising;
mod stop_and_copy;
mod textbook;
mod throttle;

use std::time::Duration;

use headroom_model::model::MigrationMethod;
use headroom_model::model::platform::{LiveOverhead, MigrationLoop, RisingLimit, StopRule};
use headroom_model::units::{ByteRate, Memory, Percent, seconds};

use crate::dirtying::Writer;
use crate::dirtying::bytes_to_memory;

pub use remedy::{Remedy, remedy};
pub use textbook::{MAX_ROUNDS, SLOWED_RATE};

/// The model inputs of one live migration.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Migration {
    /// V₀, the memory that must be sent. It excludes untouched pages and zero pages.
    pub in_use: Memory,
    /// M, the memory assigned to the VM.
    pub assigned: Memory,
    /// u(T), the memory that the guest dirties over time.
    pub writer: Writer,
    /// B, the goodput during the rounds.
    pub goodput: ByteRate,
    /// C, the goodput while the VM is paused. It exceeds B if a bandwidth cap limits B.
    pub final_goodput: ByteRate,
    /// When the platform ends the rounds.
    pub rule: StopRule,
    /// The fixed setup and resume times.
    pub fixed: LiveOverhead,
    /// The model of the platform's copy loop.
    pub passes: MigrationLoop,
    /// The method, such as pre-copy or post-copy.
    pub method: MigrationMethod,
    /// The compression ratio. Goodput counts uncompressed bytes.
    pub compression: Percent,
    /// The ratio of delta compression, which applies from the third pass on.
    pub delta_ratio: Percent,
    /// The period of the timer that drives the guest's work. `None` if the guest is always busy.
    pub tick: Option<Duration>,
    /// How the platform raises the downtime limit of a migration that does not converge.
    pub rises: Option<RisingLimit>,
    /// The assumed size of the final copy. `None` if the model calculates it.
    pub rest: Option<FinalCopyEstimate>,
    /// The time to detect one zero page.
    pub zero_page: Duration,
}

/// The assumed size of the final copy, for a VM whose inputs are too uncertain to calculate it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FinalCopyEstimate {
    /// The typical size, as a share of the largest final copy that the stop rule allows.
    pub usual: Percent,
    /// How far below its limit QEMU pauses a guest that keeps writing, as a share of one 50 ms
    /// slice. `None` if the dirty rate is not specified, so that the guest may be idle.
    pub of_slice: Option<Percent>,
}

/// How a live migration ends.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Outcome {
    /// The dirty memory became small enough without intervention.
    Converged(Times),
    /// The dirty memory became small enough because the hypervisor throttled the guest.
    Slowed {
        /// The times with the throttled guest.
        times: Times,
        /// Share of its dirty rate that the guest kept from the second round on.
        speed: Percent,
    },
    /// The platform forced the switchover before convergence, so the downtime may be long.
    Forced {
        /// The times with the forced final copy.
        times: Times,
        /// The limit that ended the rounds.
        limit: Limit,
    },
    /// The VM moved first, and its memory after it.
    PostCopy {
        /// The times. The downtime does not depend on the memory size.
        times: Times,
        /// The period during which a failure of either host or of the network destroys the running
        /// VM.
        at_risk: Duration,
    },
    /// The rounds never end.
    DoesNotConverge(Stall),
}

/// The times and transfer volumes of a migration that finishes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Times {
    /// Rounds while the VM ran.
    pub rounds: u32,
    /// The time from the migration request until the VM runs on the target.
    pub total: Duration,
    /// How long the VM was paused.
    pub downtime: Duration,
    /// The total time that the source reports. It ends when the last byte enters the socket
    /// buffers.
    pub source_total: Duration,
    /// The downtime that the source reports.
    pub source_downtime: Duration,
    /// The memory sent in all rounds and the final copy.
    pub sent: Memory,
    /// The size of the final copy, which is sent while the VM is paused.
    pub rest: Memory,
}

/// The limit that ended the rounds of a migration that did not converge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Limit {
    /// The number of rounds.
    Rounds(u32),
    /// The data sent, as a multiple of the VM's memory.
    SentTimesMemory(u32),
    /// The downtime limit, which was raised to this value.
    Raised(Duration),
    /// There were no rounds, because the VM was paused before any memory was sent.
    StoppedFirst,
}

/// A migration that never finishes. [`remedy()`] finds settings with which it would.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stall {
    /// Why the migration never ends.
    pub reason: StallReason,
}

/// Why a migration never ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StallReason {
    /// Nothing can be sent: link speed, links, share or MTU leave no goodput.
    NoGoodput,
    /// The guest dirties memory at least as fast as it is sent.
    ChangesFasterThanSent {
        /// The memory dirtied while the largest allowed final copy is sent.
        changed: Memory,
        /// The largest final copy that the stop rule allows.
        permitted: Memory,
    },
    /// The rounds shrink, but too much memory is still dirty after all simulated rounds.
    TooSlow {
        /// The number of rounds simulated.
        rounds: u32,
        /// The memory that is still dirty after them.
        rest: Memory,
    },
}

/// One round of a migration, for a table or a chart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Round {
    /// Memory sent.
    pub sent: Memory,
    /// How long the round took.
    pub time: Duration,
    /// The memory that is dirty at the end of the round.
    pub left: Memory,
}

/// A [`Round`] in the units of the simulation, which are bytes and seconds.
#[derive(Clone, Copy)]
struct Pass {
    sent: f64,
    time: f64,
    remaining: f64,
}

/// Limits a simulation of QEMU's loop, and optionally records its passes.
struct PassObserver {
    /// The simulation gives up this many seconds after the migration request.
    deadline: f64,
    /// The passes so far. `None` if they are not recorded.
    passes: Option<Vec<Pass>>,
}

impl PassObserver {
    /// Gives up after this many seconds, and records nothing.
    fn until(deadline: f64) -> PassObserver {
        PassObserver { deadline, passes: None }
    }

    /// Records every pass, without a deadline.
    fn recording() -> PassObserver {
        PassObserver { deadline: f64::INFINITY, passes: Some(Vec::with_capacity(32)) }
    }
}

/// How this migration ends.
pub fn outcome(migration: &Migration) -> Outcome {
    match migration.method {
        MigrationMethod::PreCopy => {}
        MigrationMethod::PostCopy => return postcopy::outcome(migration),
        MigrationMethod::PostCopyAfterPass => return postcopy::after_pass(migration),
        MigrationMethod::StopAndCopy => return stop_and_copy::outcome(migration),
    }
    match &migration.rises {
        Some(rises) => rising::outcome_with_rising_limit(migration, rises),
        None => outcome_with_fixed_limit(migration, &mut PassObserver::until(f64::INFINITY)),
    }
}

/// The outcome if the downtime limit is never raised.
fn outcome_with_fixed_limit(migration: &Migration, observer: &mut PassObserver) -> Outcome {
    let outcome = match migration.passes {
        MigrationLoop::Rounds => textbook::outcome(migration),
        MigrationLoop::Windows => qemu_loop::outcome(migration, observer),
    };
    match (outcome, migration.rest) {
        (Outcome::Converged(times), Some(estimate)) => {
            Outcome::Converged(with_estimated_final_copy(migration, times, estimate))
        }
        (Outcome::Slowed { times, speed }, Some(estimate)) => {
            Outcome::Slowed { times: with_estimated_final_copy(migration, times, estimate), speed }
        }
        // A forced final copy exceeds the allowed size, so it is at least as large as the typical
        // one.
        (Outcome::Forced { times, limit }, Some(estimate)) => {
            let estimated_times = with_estimated_final_copy(migration, times, estimate);
            let times = if estimated_times.rest > times.rest { estimated_times } else { times };
            Outcome::Forced { times, limit }
        }
        (outcome, _) => outcome,
    }
}

/// Replaces the calculated final copy in `times` with the estimated one.
fn with_estimated_final_copy(
    migration: &Migration,
    times: Times,
    estimate: FinalCopyEstimate,
) -> Times {
    let speed = final_goodput(migration);
    if speed <= 0.0 {
        return times;
    }
    let (in_use, max_bytes) = (migration.in_use.bytes(), max_final_copy(migration));
    let typical_bytes = max_bytes * estimate.usual.factor();
    let first_round_dirty = || dirtied_while_sending(in_use, migration, &migration.writer);
    let final_bytes = match migration.passes {
        // No round leaves more dirty memory than the first.
        MigrationLoop::Rounds => typical_bytes.min(first_round_dirty()),
        // QEMU can pause the VM partway through a pass.
        MigrationLoop::Windows => {
            let busy_guest_bytes = |slice_fraction| {
                qemu_loop::busy_final_copy(migration, max_bytes, slice_fraction)
                    .min(first_round_dirty())
            };
            typical_bytes.max(estimate.of_slice.map_or(0.0, busy_guest_bytes)).min(in_use)
        }
    };
    let copy_time = seconds(final_bytes / speed);
    let downtime = copy_time.saturating_add(migration.fixed.resume);
    let precopy_time = |total: Duration, downtime: Duration| total.saturating_sub(downtime);
    let final_copy = bytes_to_memory(final_bytes);
    Times {
        total: precopy_time(times.total, times.downtime).saturating_add(downtime),
        downtime,
        source_total: precopy_time(times.source_total, times.source_downtime)
            .saturating_add(copy_time),
        source_downtime: copy_time,
        sent: times.sent.minus(times.rest).plus(final_copy),
        rest: final_copy,
        ..times
    }
}

/// The first `max_rounds` rounds of this migration, without the final copy.
pub fn rounds(migration: &Migration, max_rounds: usize) -> Vec<Round> {
    let round = |pass: &Pass| Round {
        sent: bytes_to_memory(pass.sent),
        time: seconds(pass.time),
        left: bytes_to_memory(pass.remaining),
    };
    passes(migration, max_rounds).iter().map(round).collect()
}

fn passes(migration: &Migration, max_rounds: usize) -> Vec<Pass> {
    match migration.passes {
        MigrationLoop::Rounds => textbook::passes(migration, max_rounds),
        MigrationLoop::Windows => qemu_loop::passes(migration, max_rounds),
    }
}

impl Outcome {
    /// The times, or `None` if the migration never finishes.
    pub fn times(&self) -> Option<Times> {
        match *self {
            Outcome::Converged(times)
            | Outcome::Slowed { times, .. }
            | Outcome::Forced { times, .. }
            | Outcome::PostCopy { times, .. } => Some(times),
            Outcome::DoesNotConverge(_) => None,
        }
    }

    /// Whether the migration finishes without throttling or a forced switchover.
    ///
    /// Post-copy always counts as converging.
    pub fn converges(&self) -> bool {
        matches!(self, Outcome::Converged(_) | Outcome::PostCopy { .. })
    }
}

impl Migration {
    /// This migration with another goodput, for both the rounds and the final copy.
    pub fn with_goodput(self, goodput: ByteRate) -> Migration {
        Migration { goodput, final_goodput: goodput, ..self }
    }
}

const PAGE_BYTES: f64 = 4096.0;

fn stall(reason: StallReason) -> Outcome {
    Outcome::DoesNotConverge(Stall { reason })
}

fn dirty_rate_stall(migration: &Migration) -> StallReason {
    let max_bytes = max_final_copy(migration);
    StallReason::ChangesFasterThanSent {
        changed: bytes_to_memory(dirtied_while_sending(max_bytes, migration, &migration.writer)),
        permitted: bytes_to_memory(max_bytes),
    }
}

/// θ, the largest final copy that the stop rule allows, in bytes.
fn max_final_copy(migration: &Migration) -> f64 {
    let rule = &migration.rule;
    // QEMU measures the compressed rate on the wire, which allows a smaller final copy.
    let measured_rate = match migration.passes {
        MigrationLoop::Rounds => goodput(migration),
        MigrationLoop::Windows => goodput(migration) / migration.compression.factor().max(1.0),
    };
    let bytes_by_time =
        rule.remaining_fits.map_or(0.0, |limit| measured_rate * limit.as_secs_f64());
    let bytes_by_pages = f64::from(rule.remaining_pages.unwrap_or(0)) * PAGE_BYTES;
    bytes_by_time.max(bytes_by_pages).max(PAGE_BYTES)
}

/// Whether the stop rule limits the number of rounds or the data sent.
fn has_forced_stop(migration: &Migration) -> bool {
    migration.rule.rounds.is_some() || migration.rule.sent_times_memory.is_some()
}

/// The limit that forces the switchover after `rounds` rounds and `sent` bytes, if any.
fn limit_reached(migration: &Migration, rounds: u32, sent: f64) -> Option<Limit> {
    let rule = &migration.rule;
    let round_limit = rule.rounds.filter(|max_rounds| rounds >= *max_rounds);
    let transfer_limit = rule
        .sent_times_memory
        .filter(|multiple| sent > f64::from(*multiple) * migration.assigned.bytes());
    round_limit.map(Limit::Rounds).or(transfer_limit.map(Limit::SentTimesMemory))
}

fn goodput(migration: &Migration) -> f64 {
    migration.goodput.bytes_per_second() as f64
}

/// The bytes per second while the VM is paused. The goodput of the rounds applies if none is set.
fn final_goodput(migration: &Migration) -> f64 {
    match migration.final_goodput.bytes_per_second() {
        0 => goodput(migration),
        speed => speed as f64,
    }
}

/// The bytes that the guest dirties while `bytes` are sent.
fn dirtied_while_sending(bytes: f64, migration: &Migration, writer: &Writer) -> f64 {
    writer.distinct_bytes(bytes / goodput(migration))
}
