//! Greedy worst-fit and dot-product packing, in which the score of a host depends on the unit.
//!
//! Each unit goes to the host with the highest score. That changes the score of this host only, so
//! one max-heap serves consecutive batches with the same demand.
//!
//! Invariant: the heap contains every open host that has capacity for that demand.

use std::cmp::Reverse;
use std::collections::binary_heap::{BinaryHeap, PeekMut};

use super::{Batch, Fit, Need, Packing, Weights};
use crate::cluster::{Claim, FreeCapacity, HostIndex, Size};

/// The host scores during one packing.
pub(super) struct Scores<'a> {
    weights: &'a Weights,
    rule: Fit,
    /// The demand of the previous batch.
    demand: Option<Size>,
    /// The heap of `(score bits, host)` for that demand, if it was built. Scores are nonnegative,
    /// so their bits sort like their values.
    ranked: Option<BinaryHeap<(u64, Reverse<HostIndex>)>>,
}

impl<'a> Scores<'a> {
    pub(super) fn new(weights: &'a Weights, rule: Fit) -> Scores<'a> {
        Scores { weights, rule, demand: None, ranked: None }
    }

    /// Places the units of a batch, and returns how many found no host.
    pub(super) fn place(
        &mut self,
        free: &mut FreeCapacity,
        batch: Batch,
        need: Need,
        packing: &mut Packing,
    ) -> u32 {
        let claim = need.claim(free.cluster().kind(batch.kind));
        let is_repeated = self.demand.replace(claim.demand) == Some(claim.demand);
        let ranked = self.ranked.take().filter(|_| is_repeated);
        // For a single unit, a linear scan is cheaper than building the heap.
        if batch.count == 1 && (!is_repeated || claim.allowed.is_some()) {
            let Some(host) = self.best_host(free, claim) else {
                return 1;
            };
            free.put(claim, host, 1);
            packing.record(batch.kind, host, 1);
            return 0;
        }
        let mut heap = ranked.unwrap_or_else(|| {
            let hosts = free.open_hosts().filter(|host| claim.demand.fits(free.on_host(*host)));
            hosts.map(|host| (self.score(free, claim, host).to_bits(), Reverse(host))).collect()
        });
        let (mut remaining, mut forbidden) = (batch.count, Vec::new());
        while remaining > 0
            && let Some(mut best) = heap.peek_mut()
        {
            let Reverse(host) = best.1;
            if !claim.demand.fits(free.on_host(host)) {
                PeekMut::pop(best);
            } else if !free.is_legal(claim, host) {
                forbidden.push(PeekMut::pop(best));
            } else {
                free.put(claim, host, 1);
                packing.record(batch.kind, host, 1);
                best.0 = self.score(free, claim, host).to_bits();
                remaining -= 1;
            }
        }
        heap.extend(forbidden);
        self.ranked = Some(heap);
        remaining
    }

    #[inline(always)]
    fn score(&self, free: &FreeCapacity, claim: &Claim, host: HostIndex) -> f64 {
        self.weights.score(
            self.rule,
            &claim.demand,
            free.on_host(host),
            &free.cluster().host(host).capacity,
        )
    }

    /// Finds the accepting host with the highest score, by a linear scan.
    fn best_host(&self, free: &FreeCapacity, claim: &Claim) -> Option<HostIndex> {
        let cluster = free.cluster();
        let (mut highest, mut best) = (f64::NEG_INFINITY, None);
        // Most hosts are ruled out by their score, which is cheaper to check than the rules.
        let consider = |host: HostIndex| {
            if self.rule == Fit::Worst
                && !self.weights.may_exceed(
                    highest,
                    &claim.demand,
                    free.on_host(host),
                    &cluster.host(host).capacity,
                )
            {
                return;
            }
            let score = self.score(free, claim, host);
            if score > highest && free.accepts(claim, host) {
                (highest, best) = (score, Some(host));
            }
        };
        match free.allowed(claim) {
            Some(set) => cluster.allowed_sets[set].iter().for_each(consider),
            None => cluster.host_indices().for_each(consider),
        }
        best
    }
}
