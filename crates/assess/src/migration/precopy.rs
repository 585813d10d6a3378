//! Inputs and results of the pre-copy models of live migration.
//!
//! The platform selects one of two models: `textbook` copies in rounds, and `windows` simulates
//! QEMU's loop. `rising` covers platforms that raise the downtime limit of a migration that does
//! not converge.
//!
//! The size of the final copy is a sawtooth function of memory, dirty rate and link speed: a few
//! more MiB add a round and make it small. Unless the plan specifies all three, a typical fraction
//! of the allowed size is used. QEMU pauses a guest that keeps writing as soon as its limit allows,
//! so a known dirty rate sets a lower bound on the final copy.

mod postcopy;
mod progress;
mod remedy;
pub(crate) mod rising;
mod stopped;
mod textbook;
mod throttle;
mod windows;

use std::time::Duration;

use super::dirtying::Writer;
use super::in_bytes;
use crate::model::MigrationMethod;
use crate::model::platform::{LiveFixed, MigrationLoop, Rising, StopRule};
use crate::units::{ByteRate, Memory, Percent, seconds};

pub use remedy::{Remedy, remedy};
pub use textbook::{MAX_ROUNDS, SLOWED_RATE};

/// One live migration: everything a model needs.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Migration {
    /// Memory that has to be sent: touched and not zero. V₀.
    pub in_use: Memory,
    /// Memory of the VM. M.
    pub assigned: Memory,
    /// The guest as a source of changed memory. u(T).
    pub writer: Writer,
    /// Memory sent in a second during the rounds. B.
    pub goodput: ByteRate,
    /// Memory sent in a second while the VM stands still. C. More than B if B is a cap.
    pub final_goodput: ByteRate,
    /// When the platform ends the rounds.
    pub rule: StopRule,
    /// What the platform needs before and after.
    pub fixed: LiveFixed,
    /// How the platform goes through memory.
    pub passes: MigrationLoop,
    /// Whether memory or the VM goes first.
    pub method: MigrationMethod,
    /// How many times smaller compression makes the pages: goodput counts them as they were.
    pub compression: Percent,
    /// How many times smaller pages become that are sent as changes, from the third pass on.
    pub delta_ratio: Percent,
    /// The timer at whose ticks the guest works; `None`: it is always busy.
    pub tick: Option<Duration>,
    /// How the permitted downtime grows where the migration does not end with it.
    pub rises: Option<Rising>,
    /// What is left when the VM stops; `None`: the model says it.
    pub rest: Option<Rest>,
    /// Finding that a page is zero.
    pub zero_page: Duration,
}

/// The assumed size of the final copy, for a VM whose inputs are too uncertain to calculate it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rest {
    /// The part of the permitted rest that is usual.
    pub usual: Percent,
    /// By which part of a slice QEMU stops a guest below its limit that keeps writing; `None`: the dirty rate
    /// is not entered, so nobody knows whether it does.
    pub of_slice: Option<Percent>,
}

/// How a live migration ends.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Outcome {
    /// The rest became small enough by itself.
    Converged(Times),
    /// The rest became small enough because the hypervisor slowed the guest.
    Slowed {
        /// The migration with a slowed guest.
        times: Times,
        /// Share of its dirty rate that the guest kept from the second round on.
        speed: Percent,
    },
    /// The platform ended the rounds and stopped the VM with the rest still to send: the
    /// downtime may be long.
    Forced {
        /// The migration with that rest.
        times: Times,
        /// What ended the rounds.
        limit: Limit,
    },
    /// The VM moved first, and its memory after it.
    PostCopy {
        /// The migration; its downtime does not depend on the memory.
        times: Times,
        /// How long the VM is lost if either host or the network fails.
        at_risk: Duration,
    },
    /// The rounds never end.
    DoesNotConverge(Stall),
}

/// The figures of a migration that ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Times {
    /// Rounds while the VM ran.
    pub rounds: u32,
    /// From the order to the VM running on the target.
    pub total: Duration,
    /// How long the VM stood still.
    pub downtime: Duration,
    /// What the source reports as total time: it is done when its sockets have taken all.
    pub source_total: Duration,
    /// What the source reports as downtime.
    pub source_downtime: Duration,
    /// Memory sent, all rounds and the rest.
    pub sent: Memory,
    /// Memory sent while the VM stood still.
    pub rest: Memory,
}

/// What ended the rounds of a migration that did not converge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Limit {
    /// The number of rounds.
    Rounds(u32),
    /// The data sent, as a multiple of the VM's memory.
    SentTimesMemory(u32),
    /// The permitted downtime, which was raised to this one.
    Raised(Duration),
    /// Nothing: the VM was stopped before any memory was sent.
    StoppedFirst,
}

/// A migration that never ends. What would help is asked with [`remedy`].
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
    /// While a rest that is small enough would be sent, the guest changes as much again.
    ChangesFasterThanSent {
        /// What the guest changes in the time that the largest permitted rest takes.
        changed: Memory,
        /// The largest rest that the platform's rule permits.
        permitted: Memory,
    },
    /// Each round is smaller than the one before, but the rest after all rounds is still too large.
    TooSlow {
        /// Rounds counted.
        rounds: u32,
        /// The rest after them.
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
    /// Memory changed during the round: what remains.
    pub left: Memory,
}

/// A round as it is counted: bytes sent, seconds, and bytes left.
#[derive(Clone, Copy)]
struct Pass {
    sent: f64,
    time: f64,
    left: f64,
}

/// What is wanted of the passes of QEMU's loop, beside how they end.
struct Watch {
    /// Seconds after the order from which an end is of no interest.
    until: f64,
    /// The passes so far, if they are noted.
    passes: Option<Vec<Pass>>,
}

impl Watch {
    /// Only an end within so many seconds.
    fn until(until: f64) -> Watch {
        let passes = None;
        Watch { until, passes }
    }

    /// Each pass, however long they take.
    fn noting() -> Watch {
        Watch {
            until: f64::INFINITY,
            passes: Some(Vec::with_capacity(32)),
        }
    }
}

/// How this migration ends.
pub fn outcome(migration: &Migration) -> Outcome {
    match migration.method {
        MigrationMethod::PreCopy => {}
        MigrationMethod::PostCopy => return postcopy::outcome(migration),
        MigrationMethod::PostCopyAfterPass => return postcopy::after_pass(migration),
        MigrationMethod::StopAndCopy => return stopped::outcome(migration),
    }
    match &migration.rises {
        Some(rises) => rising::ends(migration, rises),
        None => with_one_limit(migration, &mut Watch::until(f64::INFINITY)),
    }
}

/// How it ends if the permitted downtime stays as it is.
fn with_one_limit(migration: &Migration, watch: &mut Watch) -> Outcome {
    let outcome = match migration.passes {
        MigrationLoop::Rounds => textbook::outcome(migration),
        MigrationLoop::Windows => windows::outcome(migration, watch),
    };
    match (outcome, migration.rest) {
        (Outcome::Converged(times), Some(rest)) => {
            Outcome::Converged(with_rest(migration, times, rest))
        }
        (Outcome::Slowed { times, speed }, Some(rest)) => Outcome::Slowed {
            times: with_rest(migration, times, rest),
            speed,
        },
        // More is left than is permitted, so no less than usual.
        (Outcome::Forced { times, limit }, Some(rest)) => {
            let usual = with_rest(migration, times, rest);
            let times = if usual.rest > times.rest {
                usual
            } else {
                times
            };
            Outcome::Forced { times, limit }
        }
        (outcome, _) => outcome,
    }
}

/// These times where such a rest is left when the VM stops.
fn with_rest(migration: &Migration, times: Times, rest: Rest) -> Times {
    let speed = match migration.final_goodput.bytes_per_second() {
        0 => goodput(migration),
        speed => speed as f64,
    };
    if speed <= 0.0 {
        return times;
    }
    let (in_use, permitted) = (migration.in_use.bytes(), permitted_rest(migration));
    let usual = permitted * rest.usual.factor();
    let changed = || left_of(in_use, migration, &migration.writer);
    let rest = match migration.passes {
        // A round leaves no more than the first one.
        MigrationLoop::Rounds => usual.min(changed()),
        // QEMU stops before it has sent all of a pass.
        MigrationLoop::Windows => {
            let busy = |part| windows::busy_rest(migration, permitted, part).min(changed());
            usual.max(rest.of_slice.map_or(0.0, busy)).min(in_use)
        }
    };
    let copying = seconds(rest / speed);
    let downtime = copying.saturating_add(migration.fixed.resume);
    let before = |total: Duration, downtime: Duration| total.saturating_sub(downtime);
    let rest = in_bytes(rest);
    Times {
        total: before(times.total, times.downtime).saturating_add(downtime),
        downtime,
        source_total: before(times.source_total, times.source_downtime).saturating_add(copying),
        source_downtime: copying,
        sent: times.sent.minus(times.rest).plus(rest),
        rest,
        ..times
    }
}

/// The first rounds of this migration while the VM runs, at most `most`.
pub fn rounds(migration: &Migration, most: usize) -> Vec<Round> {
    let round = |pass: &Pass| Round {
        sent: in_bytes(pass.sent),
        time: seconds(pass.time),
        left: in_bytes(pass.left),
    };
    passes(migration, most).iter().map(round).collect()
}

fn passes(migration: &Migration, most: usize) -> Vec<Pass> {
    match migration.passes {
        MigrationLoop::Rounds => textbook::passes(migration, most),
        MigrationLoop::Windows => windows::passes(migration, most),
    }
}

impl Outcome {
    /// The figures, if the migration ends.
    pub fn times(&self) -> Option<Times> {
        match *self {
            Outcome::Converged(times)
            | Outcome::Slowed { times, .. }
            | Outcome::Forced { times, .. }
            | Outcome::PostCopy { times, .. } => Some(times),
            Outcome::DoesNotConverge(_) => None,
        }
    }

    /// Whether the rest becomes small enough without slowing or stopping the guest for it.
    ///
    /// With post-copy there is nothing to wait for.
    pub fn converges(&self) -> bool {
        matches!(self, Outcome::Converged(_) | Outcome::PostCopy { .. })
    }
}

impl Migration {
    /// This migration with another goodput, in the rounds and at the end.
    pub fn with_goodput(self, goodput: ByteRate) -> Migration {
        Migration {
            goodput,
            final_goodput: goodput,
            ..self
        }
    }
}

const PAGE: f64 = 4096.0;

fn stall(reason: StallReason) -> Outcome {
    Outcome::DoesNotConverge(Stall { reason })
}

fn changes_faster(migration: &Migration) -> StallReason {
    let permitted = permitted_rest(migration);
    StallReason::ChangesFasterThanSent {
        changed: in_bytes(left_of(permitted, migration, &migration.writer)),
        permitted: in_bytes(permitted),
    }
}

/// θ, the largest rest with which the platform stops the VM, in bytes.
fn permitted_rest(migration: &Migration) -> f64 {
    let rule = &migration.rule;
    // QEMU measures what leaves the host, so compressed pages permit less to be left.
    let measured = match migration.passes {
        MigrationLoop::Rounds => goodput(migration),
        MigrationLoop::Windows => goodput(migration) / migration.compression.factor().max(1.0),
    };
    let fits = rule
        .remaining_fits
        .map_or(0.0, |limit| measured * limit.as_secs_f64());
    let pages = f64::from(rule.remaining_pages.unwrap_or(0)) * PAGE;
    fits.max(pages).max(PAGE)
}

fn has_limit(migration: &Migration) -> bool {
    migration.rule.rounds.is_some() || migration.rule.sent_times_memory.is_some()
}

fn limit_reached(migration: &Migration, rounds: u32, sent: f64) -> Option<Limit> {
    let rule = &migration.rule;
    let most_rounds = rule.rounds.filter(|most| rounds >= *most);
    let times = rule
        .sent_times_memory
        .filter(|most| sent > f64::from(*most) * migration.assigned.bytes());
    most_rounds
        .map(Limit::Rounds)
        .or(times.map(Limit::SentTimesMemory))
}

fn goodput(migration: &Migration) -> f64 {
    migration.goodput.bytes_per_second() as f64
}

/// Bytes that the guest changes while `bytes` are sent.
fn left_of(bytes: f64, migration: &Migration, writer: &Writer) -> f64 {
    writer.distinct_bytes(bytes / goodput(migration))
}
