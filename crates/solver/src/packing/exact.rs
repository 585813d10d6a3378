//! Exhaustive depth-first packing search, for small instances.
//!
//! Batches are taken in the given order, and their units go to hosts in ascending order. Two
//! symmetries are broken. Equal units are interchangeable, so only the count per host matters.
//! Hosts with the same free capacity and permissions are interchangeable, so a later one never
//! takes more units of a batch than an earlier one. A branch is pruned when the remaining demand
//! exceeds the free capacity. The budget counts steps, not time, so the result is deterministic.
//!
//! Invariant: infeasibility is reported only if the search ran to completion.

use crate::cluster::{Cluster, FreeCapacity, HostIndex, Size};
use crate::packing::{Assignment, Batch, Need};

/// The result of the search.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SearchResult {
    /// A complete packing.
    Arrangement(Vec<Assignment>),
    /// The search completed, which proves that no packing exists.
    Nothing {
        /// Steps taken.
        steps: u64,
    },
    /// Undecided, because a size or step limit was reached.
    Limit,
}

/// Searches exhaustively for a packing of the batches, within `max_steps` steps.
pub fn search(
    free: &mut FreeCapacity,
    batches: &[Batch],
    need: Need,
    max_steps: u64,
) -> SearchResult {
    search_for(free, batches, need, max_steps, None)
}

/// A callback that decides whether a complete packing is acceptable.
pub type Accept<'a> = &'a mut dyn FnMut(&[Assignment]) -> bool;

/// Searches for a packing that the caller accepts. Hosts with equal free capacity are not treated
/// as symmetric, because their other contents may matter.
pub fn search_for(
    free: &mut FreeCapacity,
    batches: &[Batch],
    need: Need,
    max_steps: u64,
    accept: Option<Accept>,
) -> SearchResult {
    let cluster = free.cluster();
    let hosts: Vec<HostIndex> = free.open_hosts().collect();
    // The search recurses once per host and batch, so this limit keeps the stack small.
    const MAX_DEPTH: usize = 1_000;
    /// Deeper searches never complete. They find a packing early or not at all, so they get few
    /// steps.
    const LARGE_DEPTH: usize = 200;
    const MAX_STEPS_IF_LARGE: u64 = 1_000;
    if max_steps == 0 || hosts.len() * batches.len() > MAX_DEPTH {
        return SearchResult::Limit;
    }
    let is_large = hosts.len() * batches.len() > LARGE_DEPTH;
    let max_steps = max_steps.min(if is_large { MAX_STEPS_IF_LARGE } else { u64::MAX });
    let mut suffix_demand = vec![Size::ZERO; batches.len() + 1];
    for (position, batch) in batches.iter().enumerate().rev() {
        suffix_demand[position] = suffix_demand[position + 1];
        suffix_demand[position] += need.claim(cluster.kind(batch.kind)).demand.times(batch.count);
    }
    let mut total_free = Size::ZERO;
    for host in &hosts {
        total_free += Size(free.on_host(*host).0.map(|amount| amount.max(0)));
    }
    let mut search = PackingSearch {
        cluster,
        hosts,
        total_free,
        batches,
        need,
        suffix_demand,
        steps: 0,
        max_steps,
        assignments: Vec::new(),
        accept,
    };
    let count = batches.first().map_or(0, |batch| batch.count);
    match search.place(free, 0, 0, count, &mut Vec::new()) {
        BranchResult::Found => SearchResult::Arrangement(search.assignments),
        BranchResult::Infeasible => SearchResult::Nothing { steps: search.steps },
        BranchResult::OutOfSteps => SearchResult::Limit,
    }
}

#[derive(PartialEq, Eq)]
enum BranchResult {
    Found,
    Infeasible,
    OutOfSteps,
}

struct PackingSearch<'a, 'b> {
    cluster: &'a Cluster,
    hosts: Vec<HostIndex>,
    accept: Option<Accept<'b>>,
    batches: &'a [Batch],
    need: Need,
    /// For each index, the total demand of the batches from that index on.
    suffix_demand: Vec<Size>,
    /// The free capacity of all open hosts.
    total_free: Size,
    steps: u64,
    max_steps: u64,
    assignments: Vec<Assignment>,
}

impl PackingSearch<'_, '_> {
    /// Places the `remaining` units of batch `batch_index` on the hosts from `host_index` on, and
    /// then all later batches.
    ///
    /// For each preceding host, `earlier_hosts` has its free capacity before this batch, and the
    /// number of units of this batch that it received.
    fn place(
        &mut self,
        free: &mut FreeCapacity,
        batch_index: usize,
        host_index: usize,
        remaining: u32,
        earlier_hosts: &mut Vec<(Size, u32)>,
    ) -> BranchResult {
        if batch_index == self.batches.len() {
            let accepted = match &mut self.accept {
                Some(accept) => accept(&self.assignments),
                None => true,
            };
            return if accepted { BranchResult::Found } else { BranchResult::Infeasible };
        }
        if remaining == 0 {
            let next_count = self.batches.get(batch_index + 1).map_or(0, |batch| batch.count);
            return self.place(free, batch_index + 1, 0, next_count, &mut Vec::new());
        }
        self.steps += 1;
        if self.steps > self.max_steps || !super::budget::spend(1) {
            return BranchResult::OutOfSteps;
        }
        if host_index == self.hosts.len() || !self.remaining_demand_fits(batch_index, remaining) {
            return BranchResult::Infeasible;
        }
        let host = self.hosts[host_index];
        let cluster = self.cluster;
        let claim = self.need.claim(cluster.kind(self.batches[batch_index].kind));
        let host_free = *free.on_host(host);
        // Take no more units than the nearest earlier host that is interchangeable with this one.
        let symmetry_limit = earlier_hosts
            .iter()
            .zip(&self.hosts)
            .rev()
            .find(|((earlier_free, _), earlier_host)| {
                earlier_free.is_same(&host_free)
                    && self.are_interchangeable(free, **earlier_host, host)
            })
            .map(|((_, placed), _)| *placed);
        let fit_count = free.fit_count(claim, host, remaining);
        let max_count = symmetry_limit.map_or(fit_count, |placed| placed.min(fit_count));
        for count in (0..=max_count).rev() {
            if count > 0 {
                free.put(claim, host, count);
                self.total_free -= claim.demand.times(count);
                self.assignments.push(Assignment {
                    kind: self.batches[batch_index].kind,
                    host,
                    count,
                });
            }
            earlier_hosts.push((host_free, count));
            let outcome =
                self.place(free, batch_index, host_index + 1, remaining - count, earlier_hosts);
            earlier_hosts.pop();
            if outcome == BranchResult::Found {
                return outcome;
            }
            if count > 0 {
                free.take_back(claim, host, count);
                self.total_free += claim.demand.times(count);
                self.assignments.pop();
            }
            if outcome == BranchResult::OutOfSteps {
                return outcome;
            }
        }
        BranchResult::Infeasible
    }

    /// Whether two hosts with equal free capacity are interchangeable for every batch.
    fn are_interchangeable(&self, free: &FreeCapacity, a: HostIndex, b: HostIndex) -> bool {
        self.accept.is_none()
            && !free.obeys_exclusions()
            && self.cluster.allowed_sets.iter().all(|set| set.contains(a) == set.contains(b))
    }

    fn remaining_demand_fits(&self, batch_index: usize, remaining: u32) -> bool {
        let kind = self.cluster.kind(self.batches[batch_index].kind);
        let mut demand = self.suffix_demand[batch_index + 1];
        demand += self.need.claim(kind).demand.times(remaining);
        demand.fits(&self.total_free)
    }
}
