//! Models platforms that raise the downtime limit until a migration converges.
//!
//! Proxmox VE doubles the limit every six passes. oVirt steps through a list at each stall, and
//! OpenStack Nova and KubeVirt do so on a timer. The migration keeps sending dirty memory until the
//! first sufficient limit takes effect, so it ends late and with a long downtime.

use std::time::Duration;

use super::{Limit, Migration, Outcome, Pass, Times, Watch};
use super::{goodput, in_bytes, windows, with_one_limit};
use crate::model::platform::{Each, MigrationLoop, Rising, Steps};
use crate::units::{Memory, seconds};

/// Doublings that are tried: from 30 ms to a week.
const MAX_DOUBLINGS: u32 = 25;
/// Tools look once in a second whether more is left than before, so a shorter pass is not seen.
const LOOK: f64 = 1.0;

/// How the migration ends, with its own permitted downtime or a later one.
pub(super) fn ends(migration: &Migration, rises: &Rising) -> Outcome {
    let mut watch = Watch::noting();
    let first = with_one_limit(migration, &mut watch);
    let total = |outcome: &Outcome| outcome.times().map(|times| times.total);
    let is_before = |times: Times| match rises.each {
        Each::Stall => true,
        Each::Passes(number) => times.rounds <= number,
        Each::Time(_) | Each::ForGib(..) => false,
    };
    if first.times().is_some_and(is_before) {
        return first;
    }
    let least = match migration.passes {
        MigrationLoop::Windows => windows::least_limit(migration),
        MigrationLoop::Rounds => Duration::ZERO,
    };
    let (mut best, mut known) = (first, total(&first));
    let passes = known.and(watch.passes).unwrap_or_default();
    let mut turns = Turns::of(migration, rises.each, passes);
    for turn in 0.. {
        let Some(limit) = limit_of(turn, migration, &rises.steps) else {
            break;
        };
        let begin = turns.next();
        if known.is_some_and(|known| known <= begin) {
            break;
        }
        if limit < least {
            continue;
        }
        let mut permitted = *migration;
        permitted.rule.remaining_fits = Some(limit);
        let mut sooner = Watch::until(known.map_or(f64::INFINITY, |known| known.as_secs_f64()));
        let found = no_sooner(with_one_limit(&permitted, &mut sooner), begin, migration);
        if let Some(total) = total(&found)
            && known.is_none_or(|known| total < known)
        {
            (best, known) = (raised(found, limit), Some(total));
        }
        if known.is_some() && rises.each == Each::Stall {
            break;
        }
    }
    best
}

/// A migration that ends by itself, but only with this permitted downtime.
fn raised(outcome: Outcome, limit: Duration) -> Outcome {
    match outcome {
        Outcome::Converged(times) => Outcome::Forced {
            times,
            limit: Limit::Raised(limit),
        },
        others => others,
    }
}

/// When each permitted downtime begins to hold, in seconds from the order.
struct Turns {
    /// When the last turn began, or from when the first one is counted.
    begin: f64,
    /// What a turn takes by the clock.
    each: f64,
    /// The passes with the first limit, how many of them belong to a turn, and how many are past.
    passes: Vec<Pass>,
    number: usize,
    past: usize,
}

impl Turns {
    /// Of a migration that ends after these passes with its first limit; none: they are not known.
    fn of(migration: &Migration, each: Each, passes: Vec<Pass>) -> Turns {
        let mut turns = Turns {
            begin: migration.fixed.setup.as_secs_f64(),
            each: 0.0,
            passes,
            number: 0,
            past: 0,
        };
        match each {
            Each::Stall => {}
            Each::Time(each) => {
                turns.begin += migration.in_use.bytes() / goodput(migration).max(1.0);
                turns.each = each.as_secs_f64();
            }
            Each::ForGib(each, least) => {
                turns.begin = 0.0;
                turns.each = for_memory(each, least, migration).as_secs_f64();
            }
            Each::Passes(number) => {
                turns.number = number as usize;
                if turns.passes.is_empty() {
                    let most = MAX_DOUBLINGS.saturating_mul(number);
                    turns.passes = super::passes(migration, most as usize);
                }
            }
        }
        turns
    }

    /// When the next limit holds.
    fn next(&mut self) -> Duration {
        let end = self.past.saturating_add(self.number);
        while self.past < end.min(self.passes.len()) {
            self.begin += self.passes[self.past].time.max(LOOK);
            self.past += 1;
        }
        // Those that are not counted repeat the last one.
        let last = self.passes.last().map_or(0.0, |pass| pass.time.max(LOOK));
        self.begin += last * (end - self.past) as f64 + self.each;
        self.past = end;
        seconds(self.begin)
    }
}

/// A time for each GiB of memory, and the least number of GiB that is counted.
pub(crate) fn for_memory(each_gib: Duration, least: u64, migration: &Migration) -> Duration {
    for_size(each_gib, least, migration.assigned)
}

/// A time per GiB of memory, counting at least `least` GiB.
pub(crate) fn for_size(each_gib: Duration, least: u64, memory: Memory) -> Duration {
    let gib = memory.kib().div_ceil(1 << 20);
    let times = u32::try_from(gib.max(least)).unwrap_or(u32::MAX);
    each_gib.saturating_mul(times)
}

/// The permitted downtime of a turn, counted from 0; `None`: there are no more.
fn limit_of(turn: u32, migration: &Migration, steps: &Steps) -> Option<Duration> {
    match steps {
        Steps::Listed(steps) => steps.get(turn as usize).copied().map(Duration::from_millis),
        Steps::Doubled => {
            let first = migration.rule.remaining_fits.unwrap_or_default();
            (turn < MAX_DOUBLINGS).then(|| first.saturating_mul(2 << turn))
        }
    }
}

/// The outcome, ending no sooner than `begin` and the downtime after it.
fn no_sooner(mut outcome: Outcome, begin: Duration, migration: &Migration) -> Outcome {
    if let Outcome::Converged(times)
    | Outcome::Slowed { times, .. }
    | Outcome::Forced { times, .. }
    | Outcome::PostCopy { times, .. } = &mut outcome
        && !begin.is_zero()
    {
        let end = begin.saturating_add(times.downtime);
        let waited = end.saturating_sub(times.total);
        *times = Times {
            total: times.total.saturating_add(waited),
            source_total: times.source_total.saturating_add(waited),
            sent: times
                .sent
                .plus(in_bytes(waited.as_secs_f64() * goodput(migration))),
            ..*times
        };
    }
    outcome
}
