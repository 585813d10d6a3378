//! Divides link and storage bandwidth equally among concurrent migrations.
//!
//! Each of n migrations gets capacity / n of a resource. All values are integers. Work is counted
//! in microseconds or in millionths of a byte, so one byte per second is one unit per microsecond.
//!
//! Invariant: work is rounded down and time is rounded up, so no transfer ends sooner than its
//! share allows.

use std::time::Duration;

use super::move_model::Stage;

/// The current stage of a migration, with the indices of its source and target hosts.
pub(super) struct Activity {
    pub(super) stage: Stage,
    pub(super) from: usize,
    pub(super) to: usize,
}

/// How many migrations use the links and the storage of each host now.
pub(super) struct ResourceUsage {
    sending: Vec<u64>,
    receiving: Vec<u64>,
    writing: Vec<u64>,
    reading: Vec<u64>,
}

impl ResourceUsage {
    pub(super) fn new(host_count: usize) -> ResourceUsage {
        ResourceUsage {
            sending: vec![0; host_count],
            receiving: vec![0; host_count],
            writing: vec![0; host_count],
            reading: vec![0; host_count],
        }
    }

    /// Records the start of an activity, or its end if `begins` is false.
    pub(super) fn record(&mut self, activity: &Activity, begins: bool) {
        let adjust = |users: &mut u64| *users = if begins { *users + 1 } else { *users - 1 };
        match activity.stage {
            Stage::Wait(_) => {}
            Stage::Send(..) => {
                adjust(&mut self.sending[activity.from]);
                adjust(&mut self.receiving[activity.to]);
            }
            Stage::Write(..) => adjust(&mut self.writing[activity.from]),
            Stage::Read(..) => adjust(&mut self.reading[activity.to]),
        }
    }

    /// Returns the capacity of an activity's resource in bytes per second, and the number of
    /// migrations that share it. A wait has `(0, 0)`.
    fn share(&self, activity: &Activity) -> (u64, u64) {
        let (from, to) = (activity.from, activity.to);
        let (capacity, users) = match activity.stage {
            Stage::Wait(_) => return (0, 0),
            Stage::Send(_, single_rate, total_rate) => {
                let users = self.sending[from].max(self.receiving[to]);
                // One migration cannot use more links than it has connections.
                let demanded_rate = single_rate.bytes_per_second().saturating_mul(users);
                if total_rate.bytes_per_second() < demanded_rate {
                    (total_rate, users)
                } else {
                    (single_rate, 1)
                }
            }
            Stage::Write(_, capacity) => (capacity, self.writing[from]),
            Stage::Read(_, capacity) => (capacity, self.reading[to]),
        };
        (capacity.bytes_per_second(), users)
    }
}

/// An activity in progress. Its remaining work is recalculated only when its share changes.
pub(super) struct StageProgress {
    pub(super) activity: Activity,
    /// The work that remained at the time `since`.
    remaining_work: u128,
    since: u64,
    /// The capacity and the number of users, from [`ResourceUsage::share`].
    share: (u64, u64),
    /// When it ends with that share.
    end: u128,
}

impl StageProgress {
    pub(super) fn new(activity: Activity, now: u64) -> StageProgress {
        let remaining_work = stage_work(activity.stage);
        StageProgress {
            activity,
            remaining_work,
            since: now,
            share: (0, 0),
            end: remaining_work.saturating_add(now.into()),
        }
    }

    /// Applies the current share, and returns the time at which the activity ends with it.
    pub(super) fn update(&mut self, usage: &ResourceUsage, now: u64) -> u128 {
        let share = usage.share(&self.activity);
        if share != self.share {
            let done = work_done_in((now - self.since).into(), self.share);
            (self.remaining_work, self.since, self.share) =
                (self.remaining_work.saturating_sub(done), now, share);
            self.end = time_for(self.remaining_work, share).saturating_add(now.into());
        }
        self.end
    }
}

/// The work of a stage, in microseconds for a wait and in millionths of a byte for a transfer.
pub(super) fn stage_work(stage: Stage) -> u128 {
    match stage {
        Stage::Wait(wait) => u128::from(micros(wait)),
        Stage::Send(bytes, ..) | Stage::Write(bytes, _) | Stage::Read(bytes, _) => {
            u128::from(bytes) * 1_000_000
        }
    }
}

/// Microseconds for an amount of work at capacity / users; without users the work is time itself.
fn time_for(remaining_work: u128, (capacity, users): (u64, u64)) -> u128 {
    match (capacity, users) {
        (_, 0) => remaining_work,
        (0, _) => u128::from(u64::MAX),
        (capacity, users) => {
            remaining_work.saturating_mul(u128::from(users)).div_ceil(u128::from(capacity))
        }
    }
}

/// Work done in a number of microseconds.
fn work_done_in(time: u128, (capacity, users): (u64, u64)) -> u128 {
    match users {
        0 => time,
        users => time.saturating_mul(u128::from(capacity)) / u128::from(users),
    }
}

/// Whole microseconds.
pub(super) fn micros(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}
