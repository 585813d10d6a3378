//! Runs the packing heuristics in a fixed order until one places every unit.
//!
//! None is sufficient alone. Bin-centric heuristics work well for a few large VMs per host, and
//! item-centric ones for many small VMs.

use std::cell::Cell;

use crate::cluster::{Cluster, Rooms};
use crate::packing::bin_centric::{Score, fill_hosts};
use crate::packing::{Batch, Fit, Need, Order, Packing, Ranks, Weights, pack, pack_all};

/// Scores and orders, prepared once for a cluster.
#[derive(Debug, Clone)]
pub struct Portfolio {
    /// Which of a unit's claims is packed.
    pub need: Need,
    /// What scores are made of.
    pub weights: Weights,
    /// The order in which kinds are taken.
    pub ranks: Ranks,
    /// The rule that succeeded last.
    latest: Cell<usize>,
}

const BIN_CENTRIC: [(Score, bool); 3] = [
    (Score::DotProduct, false),
    (Score::Distance, false),
    (Score::DotProduct, true),
];

const ITEM_CENTRIC: [(Fit, Order); 7] = [
    (Fit::Worst, Order::WeightedLargest),
    (Fit::Best, Order::WeightedLargest),
    (Fit::DotProduct, Order::WeightedLargest),
    (Fit::Best, Order::WeightedSum),
    (Fit::First, Order::WeightedLargest),
    (Fit::Best, Order::Memory),
    (Fit::DotProduct, Order::WeightedSum),
];

const RULES: usize = BIN_CENTRIC.len() + ITEM_CENTRIC.len();

/// Most comparisons, kinds times units, for rules that look at every kind for every unit: beyond,
/// they would cost more than all others together.
const MAX_COMPARISONS: u64 = 4_000_000;

/// Beyond this, the others are tried first.
const FEW_COMPARISONS: u64 = 100_000;

/// Kinds times units: the work of rules that look at every kind for every unit.
pub(crate) fn comparisons(lots: &[Batch]) -> u64 {
    let units: u64 = lots.iter().map(|lot| u64::from(lot.count)).sum();
    lots.len() as u64 * units
}

impl Portfolio {
    /// All rules, those that leave least over first where nothing is to be left.
    pub(crate) const TIGHTEST: [usize; RULES] = [5, 9, 0, 3, 4, 2, 1, 7, 6, 8];

    /// Prepares a cluster.
    pub fn of(cluster: &Cluster, need: Need) -> Portfolio {
        let weights = Weights::of(cluster);
        Portfolio {
            need,
            ranks: Ranks::of(cluster, &weights, need),
            weights,
            latest: Cell::new(0),
        }
    }

    /// Packs all batches, or reports that no heuristic could. The last successful heuristic runs
    /// first, because consecutive problems are similar.
    pub fn pack(&self, rooms: &Rooms, lots: &[Batch]) -> Option<Packing> {
        let mut rules: Vec<usize> = self.attempts().collect();
        if comparisons(lots) > FEW_COMPARISONS {
            rules.sort_by_key(|rule| *rule < BIN_CENTRIC.len());
        }
        rules.into_iter().find_map(|rule| {
            let packing = match rule.checked_sub(BIN_CENTRIC.len()) {
                None => self.attempt(rule, rooms, lots)?,
                Some(item_centric) => self.pack_wholly(ITEM_CENTRIC[item_centric], rooms, lots)?,
            };
            if packing.is_complete() {
                self.latest.set(rule);
            }
            packing.is_complete().then_some(packing)
        })
    }

    /// All rules, the one that succeeded last first.
    pub(crate) fn attempts(&self) -> impl Iterator<Item = usize> + use<> {
        let first = self.latest.get();
        std::iter::once(first).chain((0..RULES).filter(move |rule| *rule != first))
    }

    /// What one rule makes of the lots, some of which it may leave over; `None`: it would take too long.
    pub(crate) fn attempt(&self, rule: usize, rooms: &Rooms, lots: &[Batch]) -> Option<Packing> {
        match rule.checked_sub(BIN_CENTRIC.len()) {
            None => {
                if comparisons(lots) > MAX_COMPARISONS {
                    return None;
                }
                let (score, largest_first) = BIN_CENTRIC[rule];
                let mut trial = rooms.clone();
                Some(fill_hosts(
                    &mut trial,
                    lots,
                    self.need,
                    score,
                    largest_first,
                ))
            }
            Some(item_centric) => {
                let (rule, order) = ITEM_CENTRIC[item_centric];
                Some(self.pack_by(rooms, lots, rule, order))
            }
        }
    }

    /// What one rule makes of the lots; `None`: it leaves some over, which it says at the first one.
    fn pack_wholly(
        &self,
        (rule, order): (Fit, Order),
        rooms: &Rooms,
        lots: &[Batch],
    ) -> Option<Packing> {
        let mut sorted = lots.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = rooms.clone();
        pack_all(&mut trial, &self.weights, &sorted, (self.need, rule))
    }

    fn pack_by(&self, rooms: &Rooms, lots: &[Batch], rule: Fit, order: Order) -> Packing {
        let mut sorted = lots.to_vec();
        self.ranks.sort(order, &mut sorted);
        let mut trial = rooms.clone();
        pack(&mut trial, &self.weights, &sorted, self.need, rule)
    }

    /// Packs as much as the best single rule can.
    pub fn best_effort(&self, rooms: &Rooms, lots: &[Batch], spread: bool) -> Packing {
        let rules: &[Fit] = if spread {
            &[Fit::Worst]
        } else {
            &[Fit::Best, Fit::DotProduct]
        };
        let attempts = rules
            .iter()
            .map(|rule| self.pack_by(rooms, lots, *rule, Order::WeightedLargest));
        let left =
            |packing: &Packing| -> u32 { packing.left_over.iter().map(|lot| lot.count).sum() };
        attempts.min_by_key(left).unwrap_or_default()
    }

    /// Spreads all batches over the hosts, so that each keeps some free capacity.
    pub fn spread(&self, rooms: &Rooms, lots: &[Batch]) -> Option<Packing> {
        self.pack_wholly((Fit::Worst, Order::WeightedLargest), rooms, lots)
    }
}
