//! The greedy loop shared by schedulers that check capacity and do not move running VMs.
//!
//! Each batch goes to its first preferred host that accepts it, or else to the best host by a
//! `HostRule`.
//!
//! Invariant: the loop never revises a decision, and chooses only hosts that have the capacity and
//! satisfy the hard rules.

use headroom_solver::cluster::{Claim, Dimension, FreeCapacity, HostIndex};

use super::layout::{Layout, RestartBatch};
use super::prediction::{Prediction, VmHost};

/// How a scheduler chooses among the hosts with enough capacity. Ties go to the first host name.
#[derive(Debug, Clone, Copy)]
pub(super) enum HostRule {
    MostFreeMemory,
    FewestVms,
}

/// A host's place under a [`HostRule`]. The highest is the best. It has the negated cost in its high
/// 64 bits, then the complement of the name's rank, and then the host.
type HostRank = i128;

fn ranked_host(rank: HostRank) -> HostIndex {
    HostIndex(rank as u32)
}

/// The state of the surviving hosts while VMs restart.
#[derive(Clone)]
pub(super) struct Recovery<'a> {
    layout: &'a Layout<'a>,
    failed: &'a [HostIndex],
    /// Free capacity under the hard rules.
    pub(super) hard: FreeCapacity<'a>,
    /// Free capacity under all rules. `None` if there are no soft rules.
    soft: Option<FreeCapacity<'a>>,
    vm_counts: Vec<u32>,
    decisions: Vec<VmHost>,
}

impl<'a> Recovery<'a> {
    pub(super) fn new(layout: &'a Layout<'a>, failed: &'a [HostIndex]) -> Recovery<'a> {
        Recovery {
            layout,
            failed,
            hard: layout.hard.after_failure_of(failed),
            soft: layout.soft.as_ref().map(|soft| soft.after_failure_of(failed)),
            vm_counts: layout.vm_counts.clone(),
            decisions: Vec::new(),
        }
    }

    /// Whether no VM has been left down so far.
    pub(super) fn has_started_all(&self) -> bool {
        self.decisions.iter().all(|(_, host)| host.is_some())
    }

    /// Whether a batch would violate a soft rule on a host.
    pub(super) fn breaks_soft_rule(&self, batch: &RestartBatch, host: HostIndex) -> bool {
        let soft = self.soft.as_ref();
        soft.is_some_and(|soft| soft.has_conflict(&batch.claim, host))
    }

    /// The first preferred host that can take a batch.
    pub(super) fn preferred_host(&self, batch: &RestartBatch) -> Option<HostIndex> {
        batch.preferred.iter().copied().find(|host| {
            self.hard.accepts(&batch.claim, *host) && !self.breaks_soft_rule(batch, *host)
        })
    }

    /// Starts a batch on a host, or leaves it down.
    pub(super) fn start(&mut self, batch: &RestartBatch, host: Option<HostIndex>) {
        let earlier = self.decisions.len();
        match batch.sole_vm {
            Some(vm) => self.decisions.push((vm, host)),
            None => self.decisions.extend(self.layout.members(batch.unit).map(|vm| (vm, host))),
        }
        if let Some(host) = host {
            self.vm_counts[host] += (self.decisions.len() - earlier) as u32;
            for free in std::iter::once(&mut self.hard).chain(&mut self.soft) {
                free.put(&batch.claim, host, 1);
            }
        }
    }

    /// Starts each batch on its preferred host, or else on the one that a rule selects.
    pub(super) fn start_all(&mut self, queue: &[&RestartBatch], rule: HostRule) {
        if queue.is_empty() {
            return;
        }
        // The hosts stay sorted, the best last, so that most batches need to look at only one.
        let mut ranking: Vec<HostRank> =
            self.hard.open_hosts().map(|host| self.rank(host, rule)).collect();
        ranking.sort_unstable();
        self.decisions.reserve(queue.len());
        for batch in queue {
            let position = match self.preferred_host(batch) {
                Some(host) => ranking.iter().position(|rank| ranked_host(*rank) == host),
                None => self.best_position(batch, &ranking),
            };
            let host = position.map(|position| ranked_host(ranking.remove(position)));
            self.start(batch, host);
            if let Some(host) = host {
                let rank = self.rank(host, rule);
                ranking.insert(ranking.partition_point(|other| *other < rank), rank);
            }
        }
    }

    fn rank(&self, host: HostIndex, rule: HostRule) -> HostRank {
        let cost = match rule {
            HostRule::MostFreeMemory => -self.hard.on_host(host)[Dimension::Memory],
            HostRule::FewestVms => i64::from(self.vm_counts[host]),
        };
        let name_rank = self.layout.simulator.nodes[host].name_rank;
        (i128::from(-cost) << 64) + (i128::from(!name_rank) << 32) + i128::from(host.0)
    }

    /// The position of the best host that can take a batch. Soft rules come first.
    fn best_position(&self, batch: &RestartBatch, ranking: &[HostRank]) -> Option<usize> {
        let mut best_accepting = None;
        for (position, rank) in ranking.iter().enumerate().rev() {
            if self.hard.accepts(&batch.claim, ranked_host(*rank)) {
                if !self.breaks_soft_rule(batch, ranked_host(*rank)) {
                    return Some(position);
                }
                best_accepting.get_or_insert(position);
            }
        }
        best_accepting
    }

    /// Starts these batches in order. Those that the platform defers come last, and displace nothing.
    pub(super) fn finish(mut self, queue: &[&RestartBatch], rule: HostRule) -> Prediction {
        let (competing, deferred): (Vec<_>, Vec<_>) =
            queue.iter().copied().partition(|batch| batch.competes);
        self.start_all(&competing, rule);
        for host in self.layout.cluster.host_indices() {
            let sheddable = Claim { demand: self.layout.sheddable[host], ..Claim::default() };
            self.hard.put(&sheddable, host, 1);
        }
        self.start_all(&deferred, rule);
        Prediction::new(self.layout, self.failed, self.decisions)
    }
}
