//! Divides link and storage bandwidth equally among concurrent migrations.
//!
//! Each of n migrations gets capacity / n of a resource. All values are integers. Work is counted
//! in microseconds or in millionths of a byte, so one byte per second is one unit per microsecond.

use std::time::Duration;

use super::way::Stage;

/// What a migration goes through now, and between which hosts.
pub(super) struct Passage {
    pub(super) stage: Stage,
    pub(super) from: usize,
    pub(super) to: usize,
}

/// How many migrations use the links and the storage of each host now.
pub(super) struct Users {
    sending: Vec<u64>,
    receiving: Vec<u64>,
    writing: Vec<u64>,
    reading: Vec<u64>,
}

impl Users {
    pub(super) fn none(hosts: usize) -> Users {
        Users {
            sending: vec![0; hosts],
            receiving: vec![0; hosts],
            writing: vec![0; hosts],
            reading: vec![0; hosts],
        }
    }

    /// Counts a passage that begins, or no longer counts one that has ended.
    pub(super) fn count(&mut self, one: &Passage, begins: bool) {
        let count = |users: &mut u64| *users = if begins { *users + 1 } else { *users - 1 };
        match one.stage {
            Stage::Wait(_) => {}
            Stage::Send(..) => {
                count(&mut self.sending[one.from]);
                count(&mut self.receiving[one.to]);
            }
            Stage::Write(..) => count(&mut self.writing[one.from]),
            Stage::Read(..) => count(&mut self.reading[one.to]),
        }
    }

    /// The capacity that a migration goes through, and how many share it; nobody: it waits.
    fn share(&self, one: &Passage) -> (u64, u64) {
        let (from, to) = (one.from, one.to);
        let (capacity, users) = match one.stage {
            Stage::Wait(_) => return (0, 0),
            Stage::Send(_, alone, all) => {
                let users = self.sending[from].max(self.receiving[to]);
                // One migration cannot use more links than it has connections.
                let most = alone.bytes_per_second().saturating_mul(users);
                if all.bytes_per_second() < most {
                    (all, users)
                } else {
                    (alone, 1)
                }
            }
            Stage::Write(_, capacity) => (capacity, self.writing[from]),
            Stage::Read(_, capacity) => (capacity, self.reading[to]),
        };
        (capacity.bytes_per_second(), users)
    }
}

/// A passage under way. Its remaining work is recalculated only when its share changes.
pub(super) struct Progress {
    pub(super) passage: Passage,
    /// The work that remained at the time `since`.
    left: u128,
    since: u64,
    share: (u64, u64),
    /// When it ends with that share.
    end: u128,
}

impl Progress {
    pub(super) fn new(passage: Passage, now: u64) -> Progress {
        let left = work_of(passage.stage);
        Progress {
            passage,
            left,
            since: now,
            share: (0, 0),
            end: left.saturating_add(now.into()),
        }
    }

    /// Applies the present share, and returns the time at which the passage ends with it.
    pub(super) fn update(&mut self, users: &Users, now: u64) -> u128 {
        let share = users.share(&self.passage);
        if share != self.share {
            let done = done_in((now - self.since).into(), self.share);
            (self.left, self.since, self.share) = (self.left.saturating_sub(done), now, share);
            self.end = time_for(self.left, share).saturating_add(now.into());
        }
        self.end
    }
}

/// Microseconds, or millionths of bytes.
pub(super) fn work_of(stage: Stage) -> u128 {
    match stage {
        Stage::Wait(wait) => u128::from(micros(wait)),
        Stage::Send(bytes, ..) | Stage::Write(bytes, _) | Stage::Read(bytes, _) => {
            u128::from(bytes) * 1_000_000
        }
    }
}

/// Microseconds for an amount of work at capacity / users; without users the work is time itself.
fn time_for(left: u128, (capacity, users): (u64, u64)) -> u128 {
    match (capacity, users) {
        (_, 0) => left,
        (0, _) => u128::from(u64::MAX),
        (capacity, users) => left
            .saturating_mul(u128::from(users))
            .div_ceil(u128::from(capacity)),
    }
}

/// Work done in a number of microseconds.
fn done_in(time: u128, (capacity, users): (u64, u64)) -> u128 {
    match users {
        0 => time,
        users => time.saturating_mul(u128::from(capacity)) / u128::from(users),
    }
}

/// Whole microseconds.
pub(super) fn micros(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}
