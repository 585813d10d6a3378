//! Tracks each host's free slots for concurrent migrations.
//!
//! On most platforms only migrations that are copying use a slot, and the same number can be in
//! setup meanwhile.
//!
//! Invariant: a moving unit occupies at most one kind of slot, and always on both its source and
//! its target.

use headroom_solver::cluster::HostIndex;

use super::Limits;

/// The slot that a moving unit occupies on both its source and its target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MoveClaim {
    /// No slot. The unit is waiting, or its last VM is resuming.
    Nothing,
    /// A slot for migrations in setup.
    Preparation,
    /// A slot that counts against the limit on concurrent migrations.
    Migration,
}

/// The slots of all hosts.
pub(super) struct MigrationSlots {
    /// The slot that a unit needs to start moving.
    pub(super) initial_claim: MoveClaim,
    preparing: SlotUsage,
    copying: SlotUsage,
}

impl MigrationSlots {
    /// Creates `concurrency` free slots of each kind on every host.
    pub(super) fn new(host_count: usize, concurrency: u32, limits: &Limits) -> MigrationSlots {
        let unused = || SlotUsage {
            outgoing: vec![0; host_count],
            incoming: vec![0; host_count],
            limit: concurrency,
            is_per_direction: limits.each_way,
        };
        MigrationSlots {
            initial_claim: if limits.prepares_ahead {
                MoveClaim::Preparation
            } else {
                MoveClaim::Migration
            },
            preparing: unused(),
            copying: unused(),
        }
    }

    /// Whether a host can start another outgoing migration.
    #[inline]
    pub(super) fn may_send(&self, host: usize) -> bool {
        let usage = self.usage(self.initial_claim);
        usage.is_free(host, usage.outgoing[host])
    }

    /// Whether a host can start another incoming migration.
    #[inline]
    pub(super) fn may_receive(&self, host: usize) -> bool {
        let usage = self.usage(self.initial_claim);
        usage.is_free(host, usage.incoming[host])
    }

    /// Whether both hosts have a free slot of this kind.
    #[inline]
    pub(super) fn are_free(&self, claim: MoveClaim, from: HostIndex, to: HostIndex) -> bool {
        let (usage, from, to) = (self.usage(claim), from.position(), to.position());
        usage.is_free(from, usage.outgoing[from]) && usage.is_free(to, usage.incoming[to])
    }

    /// Releases `claim` on both hosts, and acquires `new_claim` instead.
    pub(super) fn replace_claim(
        &mut self,
        claim: &mut MoveClaim,
        new_claim: MoveClaim,
        from: HostIndex,
        to: HostIndex,
    ) {
        for (slot_kind, is_new) in [(*claim, false), (new_claim, true)] {
            let usage = match slot_kind {
                MoveClaim::Nothing => continue,
                MoveClaim::Preparation => &mut self.preparing,
                MoveClaim::Migration => &mut self.copying,
            };
            for count in [&mut usage.outgoing[from], &mut usage.incoming[to]] {
                *count = if is_new { *count + 1 } else { *count - 1 };
            }
        }
        *claim = new_claim;
    }

    fn usage(&self, claim: MoveClaim) -> &SlotUsage {
        match claim {
            MoveClaim::Preparation => &self.preparing,
            _ => &self.copying,
        }
    }
}

/// The occupied slots of one kind, by host.
struct SlotUsage {
    outgoing: Vec<u32>,
    incoming: Vec<u32>,
    limit: u32,
    /// Whether the limit applies separately to incoming and outgoing migrations.
    is_per_direction: bool,
}

impl SlotUsage {
    fn is_free(&self, host: usize, used_in_direction: u32) -> bool {
        let total = self.outgoing[host] + self.incoming[host];
        let used = if self.is_per_direction { used_in_direction } else { total };
        used < self.limit
    }
}
