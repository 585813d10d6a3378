//! Bin-centric packing heuristic: fills one host at a time with the best-scoring kinds.
//!
//! The score uses r = remaining demand / total capacity, x = demand / capacity and y = free
//! capacity / capacity in each dimension (see [`Score`]). Restricted kinds go first. It works best
//! when a few large VMs fill a host. See [`crate::packing`] for other heuristics.
//!
//! Invariant: the packing satisfies capacities and rules. Unplaced units do not prove
//! infeasibility.

use headroom_model::base::sorting::sort_by_key;

use crate::cluster::{Cluster, Dimension, FreeCapacity, HostIndex};
use crate::packing::{Batch, Need, Packing};

/// The scoring function that picks the next kind for a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Score {
    /// Prefers the kind whose demand is best aligned with the free capacity: Σ r · x · y.
    DotProduct,
    /// Prefers the kind that comes closest to filling the host: −Σ r · (y − x)².
    Distance,
}

/// The order in which hosts are filled, by capacity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostOrder {
    SmallestFirst,
    LargestFirst,
}

/// Added to the score of a kind that may run only on some hosts, so that it goes first.
const RESTRICTED_BONUS: f64 = 10.0;
/// Added to the score of any other kind that is in an anti-affinity group.
const ANTI_AFFINITY_BONUS: f64 = 5.0;

/// Packs the batches onto one open host after another, in order of host capacity.
pub(crate) fn fill_hosts(
    free: &mut FreeCapacity,
    batches: &[Batch],
    need: Need,
    score: Score,
    order: HostOrder,
) -> Packing {
    let cluster = free.cluster();
    let mut unplaced: Vec<Batch> = batches.to_vec();
    let mut packing = Packing::default();
    let mut hosts: Vec<HostIndex> = free.open_hosts().collect();
    sort_by_key(&mut hosts, |host| cluster.host(*host).capacity);
    if order == HostOrder::LargestFirst {
        hosts.reverse();
    }
    let mut totals = Totals::new(cluster, &hosts, batches, need);
    for host in hosts {
        fill_host(free, host, &mut unplaced, need, score, &mut totals, &mut packing);
        unplaced.retain(|batch| batch.count > 0);
    }
    packing.left_over = unplaced;
    packing
}

/// Remaining demand and total capacity in each dimension.
struct Totals {
    demand: [f64; Dimension::COUNT],
    capacity: [f64; Dimension::COUNT],
}

impl Totals {
    fn new(cluster: &Cluster, hosts: &[HostIndex], batches: &[Batch], need: Need) -> Totals {
        let mut totals =
            Totals { demand: [0.0; Dimension::COUNT], capacity: [0.0; Dimension::COUNT] };
        for dimension in &cluster.dimensions {
            let d = *dimension as usize;
            for host in hosts {
                totals.capacity[d] += cluster.host(*host).capacity.0[d] as f64;
            }
            for batch in batches {
                let unit_demand = need.claim(cluster.kind(batch.kind)).demand.0[d] as f64;
                totals.demand[d] += unit_demand * f64::from(batch.count);
            }
        }
        totals
    }
}

/// The parts of a score in one dimension that do not depend on the kind.
#[derive(Clone, Copy, Default)]
struct ScoreFactors {
    /// Remaining demand / total capacity (r).
    scarcity: f64,
    /// The host's free capacity / its capacity (y).
    free_share: f64,
    /// 1 / the host's capacity, which converts a demand to x.
    scale: f64,
}

/// Adds the best-scoring unplaced units to `host` until none fits.
fn fill_host(
    free: &mut FreeCapacity,
    host: HostIndex,
    unplaced: &mut [Batch],
    need: Need,
    score: Score,
    totals: &mut Totals,
    packing: &mut Packing,
) {
    let cluster = free.cluster();
    let capacity = cluster.host(host).capacity;
    // The host only gets fuller, so a batch that stops fitting is dropped for good.
    let mut candidates: Vec<usize> = (0..unplaced.len()).collect();
    loop {
        let factors: [ScoreFactors; Dimension::COUNT] = std::array::from_fn(|d| {
            let host_capacity = capacity.0[d] as f64;
            if totals.capacity[d] > 0.0 && host_capacity > 0.0 {
                ScoreFactors {
                    scarcity: totals.demand[d] / totals.capacity[d],
                    free_share: free.on_host(host).0[d] as f64 / host_capacity,
                    scale: 1.0 / host_capacity,
                }
            } else {
                ScoreFactors::default()
            }
        });
        let mut best: Option<(f64, usize)> = None;
        candidates.retain(|position| {
            let batch = &unplaced[*position];
            let claim = need.claim(cluster.kind(batch.kind));
            if batch.count == 0 || !free.accepts(claim, host) {
                return false;
            }
            let fitness: f64 = (0..Dimension::COUNT)
                .map(|d| {
                    let ScoreFactors { scarcity, free_share, scale } = factors[d];
                    let share = claim.demand.0[d] as f64 * scale;
                    match score {
                        Score::DotProduct => scarcity * share * free_share,
                        Score::Distance => -scarcity * (free_share - share) * (free_share - share),
                    }
                })
                .sum();
            let constraint_bonus = if claim.allowed.is_some() {
                RESTRICTED_BONUS
            } else if claim.exclusions.is_empty() {
                0.0
            } else {
                ANTI_AFFINITY_BONUS
            };
            if best.is_none_or(|(highest, _)| fitness + constraint_bonus > highest) {
                best = Some((fitness + constraint_bonus, *position));
            }
            true
        });
        let Some((_, position)) = best else {
            return;
        };
        let batch = &mut unplaced[position];
        let claim = need.claim(cluster.kind(batch.kind));
        // Place a sixteenth of the units that fit, and at least one. This barely changes the mix on
        // the host and saves most comparisons.
        let count = (free.fit_count(claim, host, batch.count) / 16).max(1);
        free.put(claim, host, count);
        batch.count -= count;
        for d in 0..Dimension::COUNT {
            totals.demand[d] -= claim.demand.0[d] as f64 * f64::from(count);
        }
        packing.record(batch.kind, host, count);
    }
}
