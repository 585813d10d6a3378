//! The event queue of the migration simulation.
//!
//! The end of a stage changes only when a transfer starts or ends on one of its two hosts. The queue recalculates only
//! those stages, and skips their outdated entries.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::sharing::{Passage, Progress, Users};
use super::way::Stage;

/// The stages that are under way, each with the caller's job.
pub(super) struct Events<T> {
    slots: Vec<Option<Running<T>>>,
    vacant: Vec<usize>,
    /// The end time, the number and the slot of each stage.
    ends: BinaryHeap<Reverse<(u64, u64, usize)>>,
    started: u64,
    users: Users,
    /// The slots of the transfers from and to each host.
    transfers: Vec<Vec<usize>>,
    /// The hosts whose transfers have changed since the last event.
    changed: Vec<usize>,
}

struct Running<T> {
    /// Its position in the order of starts.
    number: u64,
    end: Option<u64>,
    progress: Progress,
    job: T,
}

impl<T> Events<T> {
    pub(super) fn new(hosts: usize) -> Events<T> {
        Events {
            slots: Vec::new(),
            vacant: Vec::new(),
            ends: BinaryHeap::new(),
            started: 0,
            users: Users::none(hosts),
            transfers: vec![Vec::new(); hosts],
            changed: Vec::new(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.vacant.len() == self.slots.len()
    }

    pub(super) fn start(&mut self, passage: Passage, now: u64, job: T) {
        let slot = self.vacant.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() - 1
        });
        let is_transfer = self.count(&passage, slot, true);
        self.started += 1;
        self.slots[slot] = Some(Running {
            number: self.started,
            end: None,
            progress: Progress::new(passage, now),
            job,
        });
        if !is_transfer {
            self.update(slot, now);
        }
    }

    /// The time at which the next stage ends.
    pub(super) fn next_end(&mut self, now: u64) -> Option<u64> {
        while let Some(host) = self.changed.pop() {
            for at in 0..self.transfers[host].len() {
                self.update(self.transfers[host][at], now);
            }
        }
        self.first().map(|(end, _)| end)
    }

    /// Removes a stage that ends at this time, the one that started first.
    pub(super) fn pop_ended(&mut self, time: u64) -> Option<T> {
        let (_, slot) = self.first().filter(|(end, _)| *end == time)?;
        let ended = self.slots[slot].take()?;
        self.count(&ended.progress.passage, slot, false);
        self.vacant.push(slot);
        Some(ended.job)
    }

    /// The end time and the slot of the first entry that is not outdated.
    fn first(&mut self) -> Option<(u64, usize)> {
        loop {
            let Reverse((end, number, slot)) = *self.ends.peek()?;
            if self.slots[slot]
                .as_ref()
                .is_some_and(|one| one.number == number && one.end == Some(end))
            {
                return Some((end, slot));
            }
            self.ends.pop();
        }
    }

    fn update(&mut self, slot: usize, now: u64) {
        if let Some(one) = &mut self.slots[slot] {
            let end = u64::try_from(one.progress.update(&self.users, now)).unwrap_or(u64::MAX);
            if one.end.replace(end) != Some(end) {
                self.ends.push(Reverse((end, one.number, slot)));
            }
        }
    }

    /// Records the start or the end of a stage, and returns whether it is a transfer.
    fn count(&mut self, passage: &Passage, slot: usize, begins: bool) -> bool {
        if matches!(passage.stage, Stage::Wait(_)) {
            return false;
        }
        self.users.count(passage, begins);
        for host in [passage.from, passage.to] {
            if begins {
                self.transfers[host].push(slot);
            } else {
                self.transfers[host].retain(|other| *other != slot);
            }
            self.changed.push(host);
        }
        true
    }
}
