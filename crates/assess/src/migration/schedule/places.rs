//! Tracks each host's free slots for concurrent migrations.
//!
//! On most platforms only migrations that are copying use a slot, and the same number can be in
//! setup meanwhile.

use super::Limits;
use crate::cluster::HostIndex;

/// What a unit that moves takes up on both of its hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Holds {
    /// Nothing: it waits, or its VM resumes.
    Nothing,
    /// One of the places of those that are being prepared.
    Preparation,
    /// One of the migrations at once.
    Place,
}

/// The places of all hosts.
pub(super) struct Places {
    /// What a unit needs to begin.
    pub(super) first: Holds,
    preparing: Taken,
    copying: Taken,
}

impl Places {
    /// Of so many hosts, with so many migrations at once.
    pub(super) fn new(hosts: usize, at_once: u32, limits: &Limits) -> Places {
        let none = || Taken {
            leaving: vec![0; hosts],
            entering: vec![0; hosts],
            most: at_once,
            each_way: limits.each_way,
        };
        Places {
            first: if limits.prepares_ahead {
                Holds::Preparation
            } else {
                Holds::Place
            },
            preparing: none(),
            copying: none(),
        }
    }

    /// Whether one more may begin to leave a host.
    #[inline]
    pub(super) fn may_begin(&self, host: usize) -> bool {
        let taken = self.of(self.first);
        taken.is_free(host, taken.leaving[host])
    }

    /// Whether one more may begin to enter a host.
    #[inline]
    pub(super) fn may_receive(&self, host: usize) -> bool {
        let taken = self.of(self.first);
        taken.is_free(host, taken.entering[host])
    }

    /// Whether there is one of these on both hosts.
    #[inline]
    pub(super) fn are_free(&self, held: Holds, from: HostIndex, to: HostIndex) -> bool {
        let (taken, from, to) = (self.of(held), from.position(), to.position());
        taken.is_free(from, taken.leaving[from]) && taken.is_free(to, taken.entering[to])
    }

    /// Takes one of these on both hosts instead of what is held there.
    pub(super) fn exchange(
        &mut self,
        held: &mut Holds,
        new: Holds,
        from: HostIndex,
        to: HostIndex,
    ) {
        for (holds, is_new) in [(*held, false), (new, true)] {
            let taken = match holds {
                Holds::Nothing => continue,
                Holds::Preparation => &mut self.preparing,
                Holds::Place => &mut self.copying,
            };
            for number in [&mut taken.leaving[from], &mut taken.entering[to]] {
                *number = if is_new { *number + 1 } else { *number - 1 };
            }
        }
        *held = new;
    }

    fn of(&self, held: Holds) -> &Taken {
        match held {
            Holds::Preparation => &self.preparing,
            _ => &self.copying,
        }
    }
}

/// How many units each host sends and gets, of as many as it may.
struct Taken {
    leaving: Vec<u32>,
    entering: Vec<u32>,
    most: u32,
    /// Whether those into and out of a host are limited each by itself.
    each_way: bool,
}

impl Taken {
    fn is_free(&self, host: usize, one_way: u32) -> bool {
        let both = self.leaving[host] + self.entering[host];
        let used = if self.each_way { one_way } else { both };
        used < self.most
    }
}
