//! The greedy loop shared by schedulers that check capacity and do not move running VMs.
//!
//! Each batch goes to its first preferred host that accepts it, or else to the best host by a
//! `HostRule`.
//!
//! Invariant: the loop never revises a decision, and chooses only hosts that have the capacity and
//! satisfy the hard rules.

use headroom_model::base::sorting::sort_by;
use headroom_solver::cluster::{Claim, Dimension, FreeCapacity, HostIndex};

use super::layout::{Layout, RestartBatch};
use super::prediction::{Prediction, VmHost};

/// How a scheduler chooses among the hosts with enough capacity. Ties go to the first host name.
#[derive(Debug, Clone, Copy)]
pub(super) enum HostRule {
    MostFreeMemory,
    FewestVms,
}

/// A host's place under a [`HostRule`]. The lowest is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct HostRank {
    cost: i64,
    name_rank: u32,
    host: HostIndex,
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
        for vm in self.layout.members(batch.unit) {
            self.decisions.push((vm, host));
            if let Some(host) = host {
                self.vm_counts[host] += 1;
            }
        }
        if let Some(host) = host {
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
        sort_by(&mut ranking, |a, b| b.cmp(a));
        for batch in queue {
            let position = match self.preferred_host(batch) {
                Some(host) => ranking.iter().position(|rank| rank.host == host),
                None => self.best_position(batch, &ranking),
            };
            let host = position.map(|position| ranking.remove(position).host);
            self.start(batch, host);
            if let Some(host) = host {
                let rank = self.rank(host, rule);
                ranking.insert(ranking.partition_point(|other| *other > rank), rank);
            }
        }
    }

    fn rank(&self, host: HostIndex, rule: HostRule) -> HostRank {
        let cost = match rule {
            HostRule::MostFreeMemory => -self.hard.on_host(host)[Dimension::Memory],
            HostRule::FewestVms => i64::from(self.vm_counts[host]),
        };
        HostRank { cost, name_rank: self.layout.simulator.nodes[host].name_rank, host }
    }

    /// The position of the best host that can take a batch. Soft rules come first.
    fn best_position(&self, batch: &RestartBatch, ranking: &[HostRank]) -> Option<usize> {
        let mut best_accepting = None;
        for (position, rank) in ranking.iter().enumerate().rev() {
            if self.hard.accepts(&batch.claim, rank.host) {
                if !self.breaks_soft_rule(batch, rank.host) {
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
