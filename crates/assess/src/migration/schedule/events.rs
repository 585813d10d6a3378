//! The event queue of the migration simulation.
//!
//! The end of a stage changes only when a transfer starts or ends on one of its two hosts. The queue recalculates only
//! those stages, and skips their outdated entries.
//!
//! Invariant: a heap entry is used only if its sequence number and end time match the stage in its
//! slot.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::move_model::Stage;
use super::sharing::{Activity, ResourceUsage, StageProgress};

/// The stages that are under way, each with the caller's job.
pub(super) struct EventQueue<T> {
    slots: Vec<Option<RunningStage<T>>>,
    vacant_slots: Vec<usize>,
    /// A min-heap of the end time in microseconds, the sequence number and the slot of each stage.
    end_times: BinaryHeap<Reverse<(u64, u64, usize)>>,
    started_count: u64,
    usage: ResourceUsage,
    /// The slots of the transfers from and to each host.
    transfers: Vec<Vec<usize>>,
    /// The hosts whose transfers have changed since the last event.
    changed_hosts: Vec<usize>,
}

struct RunningStage<T> {
    /// Its position in the order of starts.
    sequence: u64,
    /// Its end time at the current bandwidth share. `None` until it is first calculated.
    end: Option<u64>,
    progress: StageProgress,
    job: T,
}

impl<T> EventQueue<T> {
    pub(super) fn new(hosts: usize) -> EventQueue<T> {
        EventQueue {
            slots: Vec::new(),
            vacant_slots: Vec::new(),
            end_times: BinaryHeap::new(),
            started_count: 0,
            usage: ResourceUsage::new(hosts),
            transfers: vec![Vec::new(); hosts],
            changed_hosts: Vec::new(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.vacant_slots.len() == self.slots.len()
    }

    pub(super) fn start(&mut self, activity: Activity, now: u64, job: T) {
        let slot = self.vacant_slots.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() - 1
        });
        let is_transfer = self.track_transfer(&activity, slot, true);
        self.started_count += 1;
        self.slots[slot] = Some(RunningStage {
            sequence: self.started_count,
            end: None,
            progress: StageProgress::new(activity, now),
            job,
        });
        if !is_transfer {
            self.update(slot, now);
        }
    }

    /// The time at which the next stage ends.
    pub(super) fn next_end(&mut self, now: u64) -> Option<u64> {
        while let Some(host) = self.changed_hosts.pop() {
            for index in 0..self.transfers[host].len() {
                self.update(self.transfers[host][index], now);
            }
        }
        self.peek_valid().map(|(end, _)| end)
    }

    /// Removes a stage that ends at this time, and returns its job. The stage that started first
    /// wins a tie.
    pub(super) fn pop_ended(&mut self, time: u64) -> Option<T> {
        let (_, slot) = self.peek_valid().filter(|(end, _)| *end == time)?;
        let ended = self.slots[slot].take()?;
        self.track_transfer(&ended.progress.activity, slot, false);
        self.vacant_slots.push(slot);
        Some(ended.job)
    }

    /// The end time and the slot of the first entry that is not outdated.
    fn peek_valid(&mut self) -> Option<(u64, usize)> {
        loop {
            let Reverse((end, sequence, slot)) = *self.end_times.peek()?;
            if self.slots[slot]
                .as_ref()
                .is_some_and(|running| running.sequence == sequence && running.end == Some(end))
            {
                return Some((end, slot));
            }
            self.end_times.pop();
        }
    }

    /// Recalculates the end time of a stage, and queues a new entry if it changed.
    fn update(&mut self, slot: usize, now: u64) {
        if let Some(running) = &mut self.slots[slot] {
            let end = u64::try_from(running.progress.update(&self.usage, now)).unwrap_or(u64::MAX);
            if running.end.replace(end) != Some(end) {
                self.end_times.push(Reverse((end, running.sequence, slot)));
            }
        }
    }

    /// Records the start or the end of a stage, and returns whether it is a transfer.
    fn track_transfer(&mut self, activity: &Activity, slot: usize, begins: bool) -> bool {
        if matches!(activity.stage, Stage::Wait(_)) {
            return false;
        }
        self.usage.record(activity, begins);
        for host in [activity.from, activity.to] {
            if begins {
                self.transfers[host].push(slot);
            } else {
                self.transfers[host].retain(|other| *other != slot);
            }
            self.changed_hosts.push(host);
        }
        true
    }
}
