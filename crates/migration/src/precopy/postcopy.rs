//! Models post-copy migration, in which the VM moves first and its memory follows.
//!
//! - downtime = device state + handover, independent of memory size
//! - total = setup + downtime + V₀ / B
//!
//! Each page is sent once. The VM depends on both hosts until the last page arrives, so the risk
//! window is V₀ / B. Delays from page faults are not modeled.
//!
//! libvirt and OpenStack make one pre-copy pass first. Only the memory dirtied during that pass
//! follows the VM, and the risk window is u(V₀ / B) / B.
//!
//! Invariant: with any positive goodput, the migration finishes, whatever the dirty rate.
//!
//! Source: measurements of QEMU 7.2. Each remaining page was sent once, and the VM was paused for
//! 51 ms at 50 MB/s, mostly to drain the socket buffers.

use std::time::Duration;

use headroom_model::units::{Memory, seconds};

use super::{
    Migration, Outcome, StallReason, Times, bytes_to_memory, dirtied_while_sending, goodput, stall,
};

/// The bytes in the socket buffers at the switchover.
const IN_FLIGHT: f64 = 2.4e6;

/// The outcome of post-copy after one full pre-copy pass.
pub(super) fn after_pass(migration: &Migration) -> Outcome {
    if migration.in_use > Memory::ZERO && migration.goodput.bytes_per_second() == 0 {
        return stall(StallReason::NoGoodput);
    }
    let dirtied = bytes_to_memory(dirtied_while_sending(
        migration.in_use.bytes(),
        migration,
        &migration.writer,
    ));
    let postcopy_phase = Migration { in_use: dirtied.min(migration.in_use), ..*migration };
    match outcome(&postcopy_phase) {
        Outcome::PostCopy { times, at_risk } => {
            let pass_seconds = migration.in_use.bytes() / goodput(migration).max(1.0);
            let plus_pass = |time: Duration| seconds(pass_seconds + time.as_secs_f64());
            let times = Times {
                rounds: 1,
                total: plus_pass(times.total),
                source_total: plus_pass(times.source_total),
                sent: times.sent.plus(migration.in_use),
                ..times
            };
            Outcome::PostCopy { times, at_risk }
        }
        stalled => stalled,
    }
}

/// The outcome of post-copy without a pre-copy pass.
pub(super) fn outcome(migration: &Migration) -> Outcome {
    let speed = goodput(migration);
    let bytes = migration.in_use.bytes();
    if speed <= 0.0 && bytes > 0.0 {
        return stall(StallReason::NoGoodput);
    }
    let at_risk = if speed > 0.0 { seconds(bytes / speed) } else { Duration::ZERO };
    let handover = seconds(IN_FLIGHT.min(bytes) / speed.max(1.0));
    let downtime = seconds(migration.fixed.resume.as_secs_f64() + handover.as_secs_f64());
    let fixed = migration.fixed.setup.as_secs_f64() + downtime.as_secs_f64();
    let total = seconds(fixed + at_risk.as_secs_f64());
    let times = Times {
        rounds: 0,
        total,
        downtime,
        source_total: total,
        source_downtime: migration.fixed.resume,
        sent: migration.in_use,
        rest: migration.in_use,
    };
    Outcome::PostCopy { times, at_risk }
}
