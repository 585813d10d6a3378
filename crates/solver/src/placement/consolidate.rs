//! Local search that consolidates fragmented capacity on one host until another unit fits.
//!
//! After packing, each host has a little free capacity that is too small for a unit. One host is
//! chosen as the collector. Its units are swapped for smaller ones on other hosts, as long as the
//! swap brings it closer to the needed capacity and the other host fits the difference. The swap
//! with the largest gain goes first, within a step budget.
//!
//! Swaps of two units cannot collect fragments smaller than any difference in size. Those are
//! passed from host to host by swapping one large unit for several small ones that use slightly
//! more, which fills a host completely.
//!
//! Invariant: every swap satisfies capacities and rules, and no placed unit becomes unplaced.

use headroom_model::base::sorting::sort_by_key;

use super::eject::PartialPacking;
use crate::cluster::{Dimension, HostIndex, KindIndex, Size};
use crate::packing::Batch;

/// Maximum number of swaps in one attempt to fit a unit on a collector.
const MAX_SWAPS: u32 = 24;

/// An exchange of units between the collector and another host.
#[derive(Debug, Clone, Copy)]
struct Swap {
    other_host: HostIndex,
    /// The units that leave the collector.
    outgoing: Batch,
    /// The units that the collector receives. The count may be zero.
    incoming: Batch,
}

/// The hosts with which the collector may swap.
#[derive(Clone, Copy)]
enum Partner {
    /// Any host, giving one unit for one or none.
    Any,
    /// Only this host, but several small units may also be swapped for a large one.
    Only(HostIndex),
}

impl PartialPacking<'_> {
    /// Consolidates free capacity for the unplaced units of `kind`, until all are placed, no
    /// collector succeeds, or the steps run out.
    pub fn consolidate(&mut self, kind: KindIndex, steps: &mut u64) {
        let mut tried: Vec<HostIndex> = Vec::new();
        while self.unplaced > 0 && *steps > 0 {
            let Some(collector) = self.closest_fit(kind, &tried) else {
                return;
            };
            let checkpoint = self.clone();
            if self.consolidate_on(collector, Partner::Any, kind, steps) {
                tried.clear();
            } else {
                *self = checkpoint;
                tried.push(collector);
            }
        }
    }

    /// The allowed host, other than those `tried`, with the smallest shortfall for a unit of
    /// `kind`.
    fn closest_fit(&self, kind: KindIndex, tried: &[HostIndex]) -> Option<HostIndex> {
        let free = self.loads.free();
        let claim = self.loads.claim(kind);
        let mut best: Option<(f64, HostIndex)> = None;
        for host in free.open_hosts() {
            if tried.contains(&host) || !free.is_legal(claim, host) {
                continue;
            }
            let host_shortfall = shortfall(&claim.demand, free.on_host(host));
            if best.is_none_or(|(min_shortfall, _)| host_shortfall < min_shortfall) {
                best = Some((host_shortfall, host));
            }
        }
        best.map(|(_, host)| host)
    }

    /// Passes free capacity from each host to the next in order of size, and places units of `kind`
    /// whenever enough has accumulated.
    pub fn consolidate_along(
        &mut self,
        mut hosts: Vec<HostIndex>,
        kind: KindIndex,
        steps: &mut u64,
    ) {
        let cluster = self.loads.free().cluster();
        sort_by_key(&mut hosts, |host| cluster.host(*host).capacity);
        for (previous, host) in hosts.iter().zip(hosts.iter().skip(1)) {
            let partner = Partner::Only(*previous);
            while self.unplaced > 0
                && *steps > 0
                && self.consolidate_on(*host, partner, kind, steps)
            {}
        }
    }

    /// Swaps until units of `kind` fit on `collector`, and places them. Returns whether it
    /// succeeded.
    fn consolidate_on(
        &mut self,
        collector: HostIndex,
        partner: Partner,
        kind: KindIndex,
        steps: &mut u64,
    ) -> bool {
        for _ in 0..MAX_SWAPS {
            let count = self.loads.fit_count(kind, collector, self.unplaced);
            if count > 0 {
                self.loads.add(kind, collector, count);
                self.unplaced -= count;
                return true;
            }
            // With `Partner::Any`, finish the attempt even without steps, because the caller would
            // undo it. Swaps along a chain of hosts are kept, so they can stop here.
            if *steps == 0 && matches!(partner, Partner::Only(_)) {
                return false;
            }
            let Some(Swap { other_host, outgoing, incoming }) =
                self.best_swap(collector, partner, kind, steps)
            else {
                return false;
            };
            self.loads.remove(outgoing.kind, collector, outgoing.count);
            self.loads.remove(incoming.kind, other_host, incoming.count);
            self.loads.add(outgoing.kind, other_host, outgoing.count);
            self.loads.add(incoming.kind, collector, incoming.count);
        }
        false
    }

    /// The valid swap that most reduces the collector's shortfall for a unit of `kind`, if any
    /// reduces it.
    fn best_swap(
        &self,
        collector: HostIndex,
        partner: Partner,
        kind: KindIndex,
        steps: &mut u64,
    ) -> Option<Swap> {
        let free = self.loads.free();
        let demand = self.loads.claim(kind).demand;
        let collector_free = *free.on_host(collector);
        let mut min_shortfall = shortfall(&demand, &collector_free) - 1e-9;
        let mut best = None;
        let collector_batches = self.swappable_batches(collector);
        let is_partner = |other_host: &HostIndex| match partner {
            Partner::Any => *other_host != collector,
            Partner::Only(host) => *other_host == host,
        };
        for other_host in free.open_hosts().filter(is_partner) {
            let other_free = *free.on_host(other_host);
            let mut other_batches = self.swappable_batches(other_host);
            *steps =
                steps.saturating_sub((collector_batches.len() * (other_batches.len() + 1)) as u64);
            other_batches
                .retain(|(batch, _)| free.is_legal(self.loads.claim(batch.kind), collector));
            for (outgoing, out_size) in &collector_batches {
                if !free.is_legal(self.loads.claim(outgoing.kind), other_host) {
                    continue;
                }
                let no_incoming = (Batch { count: 0, ..*outgoing }, Size::ZERO);
                let other_kinds =
                    other_batches.iter().filter(|(incoming, _)| incoming.kind != outgoing.kind);
                for (incoming, in_size) in std::iter::once(&no_incoming).chain(other_kinds) {
                    let mut consider = |out_count: u32, in_count: u32| {
                        let mut freed = out_size.times(out_count);
                        freed -= in_size.times(in_count);
                        if !freed.fits(&other_free) {
                            return;
                        }
                        let mut free_after = collector_free;
                        free_after += freed;
                        let new_shortfall = shortfall(&demand, &free_after);
                        if new_shortfall < min_shortfall && Size::ZERO.fits(&free_after) {
                            min_shortfall = new_shortfall;
                            best = Some(Swap {
                                other_host,
                                outgoing: Batch { count: out_count, ..*outgoing },
                                incoming: Batch { count: in_count, ..*incoming },
                            });
                        }
                    };
                    consider(1, incoming.count.min(1));
                    if let Partner::Only(_) = partner
                        && let Some((out_count, in_count)) = closest_swap_counts(out_size, in_size)
                        && out_count <= outgoing.count
                        && in_count <= incoming.count
                    {
                        consider(out_count, in_count);
                    }
                }
            }
        }
        best
    }

    /// The batches on `host` that have no anti-affinity group, each with the demand of one unit.
    fn swappable_batches(&self, host: HostIndex) -> Vec<(Batch, Size)> {
        let claims =
            self.loads.batches_on(host).iter().map(|batch| (*batch, self.loads.claim(batch.kind)));
        let swappable = claims.filter(|(_, claim)| claim.exclusions.is_empty());
        swappable.map(|(batch, claim)| (batch, claim.demand)).collect()
    }
}

/// The `(outgoing, incoming)` counts that free the least positive amount of memory, when one unit
/// of the larger size is swapped for units of the smaller.
fn closest_swap_counts(outgoing: &Size, incoming: &Size) -> Option<(u32, u32)> {
    let (outgoing, incoming) = (outgoing[Dimension::Memory], incoming[Dimension::Memory]);
    let (out_count, in_count) = if outgoing > incoming {
        (1, (outgoing - 1).checked_div(incoming)?)
    } else {
        (incoming.checked_div(outgoing)? + 1, 1)
    };
    Some((u32::try_from(out_count).ok()?, u32::try_from(in_count).ok()?))
}

/// The fraction of `demand` that does not fit into `free`, summed over all dimensions.
fn shortfall(demand: &Size, free: &Size) -> f64 {
    (0..Dimension::COUNT)
        .filter(|d| demand.0[*d] > free.0[*d])
        .map(|d| (demand.0[d] - free.0[d]) as f64 / demand.0[d].max(1) as f64)
        .sum()
}
