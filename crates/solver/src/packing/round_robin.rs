//! Round-robin packing heuristic: each unit goes to one of the next hosts that can take it.
//!
//! It compares few hosts or none, and so avoids the sorted host list of best fit. The emptiest of
//! three is nearly as good as the emptiest of all (Azar et al. 1994, "Balanced Allocations").
//!
//! Invariant: success proves that the units fit. Failure proves nothing.

use super::{Batch, Fit, Need, Weights};
use crate::cluster::{Claim, FreeCapacity, HostIndex};

/// Places each unit of the sorted batches on the emptiest of the next `choices` accepting hosts,
/// and returns whether all fit. Placed units are deducted from `free`.
///
/// With one choice there is nothing to compare, so each host takes as many units of a batch as fit.
pub(crate) fn fit_round_robin(
    free: &mut FreeCapacity,
    weights: &Weights,
    batches: &[Batch],
    need: Need,
    choices: usize,
) -> bool {
    let cluster = free.cluster();
    let mut cursor = HostCursor(0);
    batches.iter().all(|batch| {
        let claim = need.claim(cluster.kind(batch.kind));
        let mut remaining = batch.count;
        while remaining > 0 {
            let chosen = match choices {
                // A shortcut that saves counting, because an accepting host fits at least one unit.
                1 if remaining == 1 => cursor.next_accepting(free, claim).map(|host| (host, 1)),
                1 => cursor
                    .next_accepting(free, claim)
                    .map(|host| (host, free.fit_count(claim, host, remaining))),
                _ => cursor.emptiest_of_next(free, weights, claim, choices).map(|host| (host, 1)),
            };
            let Some((host, count)) = chosen else {
                return false;
            };
            free.put(claim, host, count);
            remaining -= count;
        }
        true
    })
}

/// The index of the next host to consider.
struct HostCursor(usize);

impl HostCursor {
    fn next_accepting(&mut self, free: &FreeCapacity, claim: &Claim) -> Option<HostIndex> {
        let mut first = None;
        self.visit(free, claim, 1, |host| first = Some(host));
        first
    }

    fn emptiest_of_next(
        &mut self,
        free: &FreeCapacity,
        weights: &Weights,
        claim: &Claim,
        choices: usize,
    ) -> Option<HostIndex> {
        let (mut best_score, mut emptiest) = (f64::NEG_INFINITY, None);
        self.visit(free, claim, choices, |host| {
            let capacity = &free.cluster().host(host).capacity;
            let score = weights.score(Fit::Worst, &claim.demand, free.on_host(host), capacity);
            if score >= best_score {
                (best_score, emptiest) = (score, Some(host));
            }
        });
        emptiest
    }

    /// Calls `on_accept` for the next `hosts_left` hosts that accept the claim, wrapping around at
    /// most once.
    ///
    /// It iterates over the allowed set directly. Testing each host for membership doubles the time
    /// if every VM has its own set.
    #[inline(always)]
    fn visit(
        &mut self,
        free: &FreeCapacity,
        claim: &Claim,
        mut hosts_left: usize,
        mut on_accept: impl FnMut(HostIndex),
    ) {
        let cluster = free.cluster();
        let allowed = free.allowed(claim).map(|set| &cluster.allowed_sets[set]);
        let first_from = |position: usize| match allowed {
            Some(allowed) => allowed.first_from(position),
            None => Some(HostIndex(position as u32)),
        };
        for (mut next, end) in [(self.0, cluster.hosts.len()), (0, self.0)] {
            while let Some(host) = first_from(next).filter(|host| host.position() < end) {
                next = host.position() + 1;
                if free.accepts(claim, host) {
                    on_accept(host);
                    hosts_left -= 1;
                    if hosts_left == 0 {
                        self.0 = next;
                        return;
                    }
                }
            }
        }
    }
}
