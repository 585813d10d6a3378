//! Runs the packing heuristics in a fixed order until one places every unit.
//!
//! None is sufficient alone. Bin-centric heuristics work well for a few large VMs per host, and
//! item-centric ones for many small VMs. A heuristic is identified by its index in `BIN_CENTRIC`
//! followed by `ITEM_CENTRIC`.
//!
//! Invariant: every packing satisfies capacities and rules. Finding none does not prove
//! infeasibility.

use std::cell::Cell;

use crate::cluster::{Cluster, FreeCapacity};
use crate::packing::bin_centric::{Score, fill_hosts};
use crate::packing::{Batch, Fit, Need, Order, Packing, Ranks, Weights, pack, pack_all};

/// The greedy heuristics, with weights and sort keys prepared once for a cluster.
#[derive(Debug, Clone)]
pub struct Portfolio {
    /// Which of a unit's claims is packed.
    pub need: Need,
    /// The dimension weights for scoring.
    pub weights: Weights,
    /// The order in which kinds are taken.
    pub ranks: Ranks,
    /// The heuristic that succeeded most recently.
    last_successful: Cell<usize>,
}

/// Heuristics that choose units for each host, as `(score, largest host first)`.
const BIN_CENTRIC: [(Score, bool); 3] = [
    (Score::DotProduct, false),
    (Score::Distance, false),
    (Score::DotProduct, true),
];

/// Heuristics that choose a host for each unit.
const ITEM_CENTRIC: [(Fit, Order); 7] = [
    (Fit::Worst, Order::WeightedLargest),
    (Fit::Best, Order::WeightedLargest),
    (Fit::DotProduct, Order::WeightedLargest),
    (Fit::Best, Order::WeightedSum),
    (Fit::First, Order::WeightedLargest),
    (Fit::Best, Order::Memory),
    (Fit::DotProduct, Order::WeightedSum),
];

const HEURISTIC_COUNT: usize = BIN_CENTRIC.len() + ITEM_CENTRIC.len();

/// Above this many [`comparisons`], bin-centric heuristics are skipped, because they would cost
/// more than all others together.
const MAX_COMPARISONS: u64 = 4_000_000;

/// Above this many [`comparisons`], bin-centric heuristics run last.
const MAX_CHEAP_COMPARISONS: u64 = 100_000;

/// Estimates the work of a bin-centric heuristic as kinds × units.
pub(crate) fn comparisons(batches: &[Batch]) -> u64 {
    let units: u64 = batches.iter().map(|batch| u64::from(batch.count)).sum();
    batches.len() as u64 * units
}

impl Portfolio {
    /// All heuristics, starting with those that leave the fewest units unplaced on tight instances.
    pub(crate) const TIGHTEST_FIRST: [usize; HEURISTIC_COUNT] = [5, 9, 0, 3, 4, 2, 1, 7, 6, 8];

    /// Prepares the heuristics for a cluster.
    pub fn new(cluster: &Cluster, need: Need) -> Portfolio {
        let weights = Weights::new(cluster);
        Portfolio {
            need,
            ranks: Ranks::new(cluster, &weights, need),
            weights,
            last_successful: Cell::new(0),
        }
    }

    /// Packs all batches, or reports that no heuristic could. The last successful heuristic runs
    /// first, because consecutive problems are similar.
    pub fn pack(&self, free: &FreeCapacity, batches: &[Batch]) -> Option<Packing> {
        let mut heuristics: Vec<usize> = self.heuristic_order().collect();
        if comparisons(batches) > MAX_CHEAP_COMPARISONS {
            heuristics.sort_by_key(|heuristic| *heuristic < BIN_CENTRIC.len());
        }
        heuristics.into_iter().find_map(|heuristic| {
            let packing = match heuristic.checked_sub(BIN_CENTRIC.len()) {
                None => self.run_heuristic(heuristic, free, batches)?,
                Some(item_centric) => {
                    self.pack_all_by(ITEM_CENTRIC[item_centric], free, batches)?
                }
            };
            if packing.is_complete() {
                self.last_successful.set(heuristic);
            }
            packing.is_complete().then_some(packing)
        })
    }

    /// All heuristics, starting with the one that succeeded most recently.
    pub(crate) fn heuristic_order(&self) -> impl Iterator<Item = usize> + use<> {
        let first = self.last_successful.get();
        std::iter::once(first)
            .chain((0..HEURISTIC_COUNT).filter(move |heuristic| *heuristic != first))
    }

    /// Runs one heuristic, which may leave units unplaced. Returns `None` if it would take too
    /// long.
    pub(crate) fn run_heuristic(
        &self,
        heuristic: usize,
        free: &FreeCapacity,
        batches: &[Batch],
    ) -> Option<Packing> {
        match heuristic.checked_sub(BIN_CENTRIC.len()) {
            None => {
                if comparisons(batches) > MAX_COMPARISONS {
                    return None;
                }
                let (score, largest_first) = BIN_CENTRIC[heuristic];
                let mut trial = free.clone();
                Some(fill_hosts(
                    &mut trial,
                    batches,
                    self.need,
                    score,
                    largest_first,
                ))
            }
            Some(item_centric) => {
                let (rule, order) = ITEM_CENTRIC[item_centric];
                Some(self.pack_by(free, batches, rule, order))
            }
        }
    }

    /// Runs an item-centric heuristic, and returns `None` as soon as a batch does not fit.
    fn pack_all_by(
        &self,
        (rule, order): (Fit, Order),
        free: &FreeCapacity,
        batches: &[Batch],
    ) -> Option<Packing> {
        let mut sorted = batches.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = free.clone();
        pack_all(&mut trial, &self.weights, &sorted, (self.need, rule))
    }

    fn pack_by(&self, free: &FreeCapacity, batches: &[Batch], rule: Fit, order: Order) -> Packing {
        let mut sorted = batches.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = free.clone();
        pack(&mut trial, &self.weights, &sorted, self.need, rule)
    }

    /// Packs as many units as possible. It uses worst fit if `spread` is set, and otherwise the
    /// better of best fit and dot product.
    pub fn best_effort(&self, free: &FreeCapacity, batches: &[Batch], spread: bool) -> Packing {
        let rules: &[Fit] = if spread {
            &[Fit::Worst]
        } else {
            &[Fit::Best, Fit::DotProduct]
        };
        let packings = rules
            .iter()
            .map(|rule| self.pack_by(free, batches, *rule, Order::WeightedLargest));
        let unplaced_count =
            |packing: &Packing| -> u32 { packing.left_over.iter().map(|batch| batch.count).sum() };
        packings.min_by_key(unplaced_count).unwrap_or_default()
    }

    /// Spreads all batches over the hosts, so that each keeps some free capacity.
    pub fn spread(&self, free: &FreeCapacity, batches: &[Batch]) -> Option<Packing> {
        self.pack_all_by((Fit::Worst, Order::WeightedLargest), free, batches)
    }
}
