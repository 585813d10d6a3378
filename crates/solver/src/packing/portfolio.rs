//! Runs the packing heuristics in a fixed order until one places every unit.
//!
//! None is sufficient alone. Bin-centric heuristics work well for a few large VMs per host, and
//! item-centric ones for many small VMs.
//!
//! Invariant: every packing satisfies capacities and rules. Finding none does not prove
//! infeasibility.

use std::cell::Cell;

use crate::cluster::{Cluster, FreeCapacity};
use crate::packing::bin_centric::{HostOrder, Score, fill_hosts};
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
    last_successful: Cell<Heuristic>,
}

/// A greedy packing heuristic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heuristic {
    /// Chooses units for each host.
    BinCentric(Score, HostOrder),
    /// Chooses a host for each unit.
    ItemCentric(Fit, Order),
}

impl Heuristic {
    /// All heuristics, in the order in which a complete packing is attempted.
    const ALL: [Heuristic; 10] = [
        Heuristic::BinCentric(Score::DotProduct, HostOrder::SmallestFirst),
        Heuristic::BinCentric(Score::Distance, HostOrder::SmallestFirst),
        Heuristic::BinCentric(Score::DotProduct, HostOrder::LargestFirst),
        Heuristic::ItemCentric(Fit::Worst, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::Best, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::DotProduct, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::Best, Order::WeightedSum),
        Heuristic::ItemCentric(Fit::First, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::Best, Order::Memory),
        Heuristic::ItemCentric(Fit::DotProduct, Order::WeightedSum),
    ];

    /// All heuristics, starting with those that leave the fewest units unplaced on tight instances.
    pub(crate) const TIGHTEST_FIRST: [Heuristic; Heuristic::ALL.len()] = [
        Heuristic::ItemCentric(Fit::DotProduct, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::DotProduct, Order::WeightedSum),
        Heuristic::BinCentric(Score::DotProduct, HostOrder::SmallestFirst),
        Heuristic::ItemCentric(Fit::Worst, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::Best, Order::WeightedLargest),
        Heuristic::BinCentric(Score::DotProduct, HostOrder::LargestFirst),
        Heuristic::BinCentric(Score::Distance, HostOrder::SmallestFirst),
        Heuristic::ItemCentric(Fit::First, Order::WeightedLargest),
        Heuristic::ItemCentric(Fit::Best, Order::WeightedSum),
        Heuristic::ItemCentric(Fit::Best, Order::Memory),
    ];
}

/// How a packing distributes the free capacity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Density {
    /// Hosts are filled, by the better of best fit and dot product.
    Tight,
    /// Each host keeps some free capacity, by worst fit.
    Spread,
}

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
    /// Prepares the heuristics for a cluster.
    pub fn new(cluster: &Cluster, need: Need) -> Portfolio {
        let weights = Weights::new(cluster);
        Portfolio {
            need,
            ranks: Ranks::new(cluster, &weights, need),
            weights,
            last_successful: Cell::new(Heuristic::ALL[0]),
        }
    }

    /// Packs all batches, or reports that no heuristic could. The last successful heuristic runs
    /// first, because consecutive problems are similar.
    pub fn pack(&self, free: &FreeCapacity, batches: &[Batch]) -> Option<Packing> {
        let mut heuristics: Vec<Heuristic> = self.heuristic_order().collect();
        if comparisons(batches) > MAX_CHEAP_COMPARISONS {
            headroom_model::base::sorting::sort_by_key(&mut heuristics, |heuristic| {
                matches!(heuristic, Heuristic::BinCentric(..))
            });
        }
        heuristics.into_iter().find_map(|heuristic| {
            let packing = match heuristic {
                Heuristic::BinCentric(..) => self.run_heuristic(heuristic, free, batches)?,
                Heuristic::ItemCentric(rule, order) => {
                    self.pack_all_by(free, batches, rule, order)?
                }
            };
            if packing.is_complete() {
                self.last_successful.set(heuristic);
            }
            packing.is_complete().then_some(packing)
        })
    }

    /// All heuristics, starting with the one that succeeded most recently.
    fn heuristic_order(&self) -> impl Iterator<Item = Heuristic> + use<> {
        let first = self.last_successful.get();
        std::iter::once(first)
            .chain(Heuristic::ALL.into_iter().filter(move |heuristic| *heuristic != first))
    }

    /// Runs one heuristic, which may leave units unplaced. Returns `None` if it would take too
    /// long.
    pub(crate) fn run_heuristic(
        &self,
        heuristic: Heuristic,
        free: &FreeCapacity,
        batches: &[Batch],
    ) -> Option<Packing> {
        match heuristic {
            Heuristic::BinCentric(score, order) => (comparisons(batches) <= MAX_COMPARISONS)
                .then(|| fill_hosts(&mut free.clone(), batches, self.need, score, order)),
            Heuristic::ItemCentric(rule, order) => Some(self.pack_by(free, batches, rule, order)),
        }
    }

    /// Runs an item-centric heuristic, and returns `None` as soon as a batch does not fit.
    fn pack_all_by(
        &self,
        free: &FreeCapacity,
        batches: &[Batch],
        rule: Fit,
        order: Order,
    ) -> Option<Packing> {
        let mut sorted = batches.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = free.clone();
        pack_all(&mut trial, &self.weights, &sorted, self.need, rule)
    }

    fn pack_by(&self, free: &FreeCapacity, batches: &[Batch], rule: Fit, order: Order) -> Packing {
        let mut sorted = batches.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = free.clone();
        pack(&mut trial, &self.weights, &sorted, self.need, rule)
    }

    /// Packs as many units as possible with this density.
    pub(crate) fn pack_partially(
        &self,
        free: &FreeCapacity,
        batches: &[Batch],
        density: Density,
    ) -> Packing {
        let rules: &[Fit] = match density {
            Density::Spread => &[Fit::Worst],
            Density::Tight => &[Fit::Best, Fit::DotProduct],
        };
        let packings =
            rules.iter().map(|rule| self.pack_by(free, batches, *rule, Order::WeightedLargest));
        let unplaced_count =
            |packing: &Packing| -> u32 { packing.left_over.iter().map(|batch| batch.count).sum() };
        packings.min_by_key(unplaced_count).unwrap_or_default()
    }

    /// Spreads all batches over the hosts, so that each keeps some free capacity.
    pub fn spread(&self, free: &FreeCapacity, batches: &[Batch]) -> Option<Packing> {
        self.pack_all_by(free, batches, Fit::Worst, Order::WeightedLargest)
    }
}
