//! Models stop-and-copy migration, in which the VM is paused throughout.
//!
//! downtime = V₀ / C + resume; total = setup + downtime
//!
//! Each page is sent once and none is dirtied, which gives the shortest total time and the longest
//! downtime. Tools call it non-live, cold or paused migration.
//!
//! Invariant: the result does not depend on the dirty rate or the stop rule.

use headroom_model::units::seconds;

use super::{Limit, Migration, Outcome, StallReason, Times, final_goodput, stall};

pub(super) fn outcome(migration: &Migration) -> Outcome {
    let speed = final_goodput(migration);
    let bytes = migration.in_use.bytes();
    if speed <= 0.0 && bytes > 0.0 {
        return stall(StallReason::NoGoodput);
    }
    let copy_seconds = bytes / speed.max(1.0);
    let (setup, resume) =
        (migration.fixed.setup.as_secs_f64(), migration.fixed.resume.as_secs_f64());
    Outcome::Forced {
        times: Times {
            rounds: 0,
            total: seconds(setup + (copy_seconds + resume)),
            downtime: seconds(copy_seconds + resume),
            source_total: seconds(setup + copy_seconds),
            source_downtime: seconds(copy_seconds),
            sent: migration.in_use,
            rest: migration.in_use,
        },
        limit: Limit::StoppedFirst,
    }
}
