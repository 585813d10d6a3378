//! Repairs an incomplete packing, to count how many probe VMs fit with all other VMs.
//!
//! The [kind](crate::cluster::Kind) that is being counted is *ejectable*. Wherever a
//! [unit](crate::cluster::Unit) of another kind needs capacity, ejectable units are removed, and
//! they then fill the remaining gaps. Those that end up placed are a count that fits, without a
//! second attempt with fewer units.
//!
//! Invariant: this greedy repair returns a valid packing in which all units of the other kinds are
//! placed.

use super::loads::HostLoads;
use crate::cluster::{FreeCapacity, HostIndex, KindIndex};
use crate::packing::portfolio::Portfolio;
use crate::packing::{Batch, Packing};

/// A packing of all units except some of the ejectable kind.
#[derive(Debug, Clone)]
pub struct PartialPacking<'a> {
    /// The contents of each host.
    pub loads: HostLoads<'a>,
    /// The number of ejectable units that are not placed.
    pub unplaced: u32,
}

/// A packing with more unplaced units of other kinds is not worth repairing.
const MAX_UNPLACED: u32 = 2_000;

/// Places the units that `packing` left over by ejecting units of `ejectable`. Returns `None` if there
/// are too many, or if ejecting does not free enough capacity.
pub fn eject<'a>(
    portfolio: &Portfolio,
    free: &FreeCapacity<'a>,
    packing: &Packing,
    ejectable: KindIndex,
) -> Option<PartialPacking<'a>> {
    let mut partial =
        PartialPacking { loads: HostLoads::new(free, packing, portfolio.need), unplaced: 0 };
    let mut other_batches: Vec<Batch> = Vec::new();
    for batch in &packing.left_over {
        if batch.kind == ejectable {
            partial.unplaced += batch.count
        } else {
            other_batches.push(*batch)
        }
    }
    if other_batches.iter().map(|batch| batch.count).sum::<u32>() > MAX_UNPLACED {
        return None;
    }
    for batch in other_batches {
        let mut remaining = partial.loads.add_first_fit(batch.kind, batch.count);
        while remaining > 0 {
            remaining -= partial.displace(ejectable, batch.kind, remaining)?;
        }
    }
    partial.fill_gaps(ejectable);
    Some(partial)
}

impl PartialPacking<'_> {
    /// Places the unplaced units of `ejectable` wherever they fit.
    pub(super) fn fill_gaps(&mut self, ejectable: KindIndex) {
        self.unplaced = self.loads.add_first_fit(ejectable, self.unplaced);
    }

    /// Ejects the fewest possible units of `ejectable` from one host, and places up to `max_count` units
    /// of `incoming` there. Returns the number placed, or `None` if no host qualifies.
    fn displace(
        &mut self,
        ejectable: KindIndex,
        incoming: KindIndex,
        max_count: u32,
    ) -> Option<u32> {
        let (ejected, host) = self.fewest_to_eject(ejectable, incoming)?;
        self.loads.remove(ejectable, host, ejected);
        self.unplaced += ejected;
        let count = self.loads.fit_count(incoming, host, max_count);
        self.loads.add(incoming, host, count);
        (count > 0).then_some(count)
    }

    /// Finds the host where the fewest units of `ejectable` must be ejected to fit one of `incoming`.
    /// Returns that number and the host.
    fn fewest_to_eject(
        &self,
        ejectable: KindIndex,
        incoming: KindIndex,
    ) -> Option<(u32, HostIndex)> {
        let free = self.loads.free();
        let (claim, incoming_claim) = (self.loads.claim(ejectable), self.loads.claim(incoming));
        let mut best: Option<(u32, HostIndex)> = None;
        for host in free.open_hosts() {
            let present = self.loads.count(ejectable, host);
            if present == 0 || !free.is_legal(incoming_claim, host) {
                continue;
            }
            // Only counts below the best so far matter.
            let max_count = best.map_or(present, |(fewest, _)| present.min(fewest - 1));
            let needed = (1..=max_count).find(|count| {
                let mut host_free = *free.on_host(host);
                host_free += claim.demand.times(*count);
                incoming_claim.demand.fits(&host_free)
            });
            if let Some(count) = needed {
                best = Some((count, host));
            }
        }
        best
    }
}
