//! Orders kinds for the greedy heuristics.
//!
//! Each kind gets one precomputed integer key per order.
//!
//! Invariant: no two kinds have the same key, so their order does not depend on the input order.

use std::sync::Arc;

use super::{Batch, Need, Order, Weights};
use crate::cluster::Cluster;

/// The order in which kinds are taken, for each [`Order`].
#[derive(Debug, Clone)]
pub struct Ranks {
    /// A sort key for each kind. Callers sort only the few kinds that they pack.
    ranks: Arc<[Vec<u128>; 4]>,
}

impl Ranks {
    /// Ranks every kind. Kinds with constraints come first, because they have fewer possible hosts.
    pub fn new(cluster: &Cluster, weights: &Weights, need: Need) -> Ranks {
        let keys = |order: Order| {
            let kind_keys = cluster.kinds.iter().zip(0_u128..).map(|(kind, index)| {
                let claim = need.claim(kind);
                // The bits of nonnegative floats have the order of their values.
                let descending = !weights.measure(&claim.demand, order).to_bits();
                // From the highest bits down, the key orders by allowed set, anti-affinity, size
                // and index.
                u128::from(claim.allowed.is_none()) << 97
                    | u128::from(claim.exclusions.is_empty() || order == Order::Largest) << 96
                    | u128::from(descending) << 32
                    | index
            });
            kind_keys.collect()
        };
        let orders = [Order::Memory, Order::WeightedLargest, Order::WeightedSum, Order::Largest];
        Ranks { ranks: Arc::new(orders.map(keys)) }
    }

    /// Sorts batches by `order`.
    pub fn sort(&self, order: Order, batches: &mut [Batch]) {
        let ranks = &self.ranks[order as usize];
        // This runs for every failure set, so it uses the faster sort of the standard library.
        batches.sort_by_key(|batch| ranks[batch.kind]);
    }

    /// Merges two lists that are sorted by `order`. On ties, batches from `first` come first.
    pub(crate) fn merged(&self, order: Order, first: &[Batch], second: &[Batch]) -> Vec<Batch> {
        let ranks = &self.ranks[order as usize];
        let mut merged = Vec::with_capacity(first.len() + second.len());
        let mut first = first.iter().copied().peekable();
        for batch in second {
            while let Some(earlier) =
                first.next_if(|candidate| ranks[candidate.kind] <= ranks[batch.kind])
            {
                merged.push(earlier);
            }
            merged.push(*batch);
        }
        merged.extend(first);
        merged
    }
}
