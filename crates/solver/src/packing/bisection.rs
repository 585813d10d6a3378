//! Packs tight instances by randomized recursive bisection of hosts and units.
//!
//! With almost no spare capacity, greedy packing leaves units that fit nowhere. This search splits
//! the hosts and most units randomly into two groups. It tries every split of the last twenty units
//! until each group's demand fits its total capacity. It then recurses down to single hosts, and
//! rebuilds a group that cannot be split.
//!
//! It handles only units that may run on every host. A step budget and a fixed seed make it
//! deterministic.
//!
//! A *unit* is one VM, or several that must share a host. A *batch* is a number of identical units,
//! and `need` selects which of their demands applies. `Packing::puts` lists the assignments made so
//! far, so truncating it backtracks.
//!
//! Invariant: a returned packing is complete and valid. Finding none proves nothing.

use headroom_model::base::random::Xorshift;

use super::{Batch, Need, Packing, budget};
use crate::cluster::{Dimension, FreeCapacity, HostIndex, KindIndex, Size};

/// The number of units for which every split is considered, by meet-in-the-middle.
const MAX_ENUMERATED_UNITS: usize = 20;
/// Maximum number of random splits tried for the same hosts and units.
const MAX_ATTEMPTS: usize = 8;
/// Maximum number of feasible splits to compare. The one with the most slack on both sides wins.
const MAX_COMPARED_SPLITS: usize = 16;

/// Searches for a packing in roughly `steps` steps.
pub(crate) fn pack_by_bisection(
    free: &FreeCapacity,
    batches: &[Batch],
    need: Need,
    steps: u64,
) -> Option<Packing> {
    let cluster = free.cluster();
    let hosts: Vec<HostIndex> = free.open_hosts().collect();
    let is_unrestricted = |batch: &Batch| {
        let claim = need.claim(cluster.kind(batch.kind));
        let has_no_groups = free.exclusions(claim).is_empty();
        has_no_groups && hosts.iter().all(|host| free.is_legal(claim, *host))
    };
    let steps = steps.min(budget::remaining());
    let count: u64 = batches.iter().map(|batch| u64::from(batch.count)).sum();
    if count > steps || !batches.iter().all(is_unrestricted) {
        return None;
    }
    let expanded = batches.iter().flat_map(|batch| {
        let size = need.claim(cluster.kind(batch.kind)).demand;
        (0..batch.count).map(move |_| Unit { kind: batch.kind, size })
    });
    let units: Vec<Unit> = expanded.collect();
    let mut search = BisectionSearch {
        free,
        steps_left: steps,
        random: Xorshift::new(0x9E37_79B9_7F4A_7C15),
        packing: Packing::default(),
    };
    if !total_size(&units).fits(&search.total_free(&hosts)) {
        return None;
    }
    let mut is_found = false;
    while search.steps_left > 0 && !is_found {
        search.packing.puts.clear();
        is_found = search.pack(&hosts, &units);
    }
    budget::spend(steps - search.steps_left);
    is_found.then_some(search.packing)
}

#[derive(Clone, Copy)]
struct Unit {
    kind: KindIndex,
    size: Size,
}

/// A set of hosts and the units to pack onto them.
struct Group {
    hosts: Vec<HostIndex>,
    units: Vec<Unit>,
}

struct BisectionSearch<'a> {
    free: &'a FreeCapacity<'a>,
    steps_left: u64,
    random: Xorshift,
    packing: Packing,
}

impl BisectionSearch<'_> {
    /// Recursively packs `units` onto `hosts`, and returns whether it succeeded. The total demand
    /// must fit the total free capacity.
    fn pack(&mut self, hosts: &[HostIndex], units: &[Unit]) -> bool {
        if let [host] = hosts {
            for unit in units {
                self.packing.record(unit.kind, *host, 1);
            }
            return true;
        }
        // With two hosts and few units, one attempt already covers every split.
        let attempts = match hosts.len() {
            2 if units.len() <= MAX_ENUMERATED_UNITS => 1,
            _ => MAX_ATTEMPTS,
        };
        let checkpoint = self.packing.puts.len();
        for _ in 0..attempts {
            let work = (hosts.len() + units.len()) as u64;
            self.steps_left = self.steps_left.saturating_sub(work.max(1));
            if self.steps_left == 0 {
                return false;
            }
            if let Some([first, second]) = self.split(hosts, units)
                && self.pack(&first.hosts, &first.units)
                && self.pack(&second.hosts, &second.units)
            {
                return true;
            }
            self.packing.puts.truncate(checkpoint);
        }
        false
    }

    /// Splits hosts and units into two groups, so that each group's total demand fits its total
    /// free capacity.
    fn split(&mut self, hosts: &[HostIndex], units: &[Unit]) -> Option<[Group; 2]> {
        let (mut hosts, mut units) = (hosts.to_vec(), units.to_vec());
        self.shuffle(&mut hosts);
        self.shuffle(&mut units);
        let other_hosts = hosts.split_off(hosts.len() / 2);
        let capacities = [self.total_free(&hosts), self.total_free(&other_hosts)];
        // `units` keeps those whose splits are enumerated.
        let greedy_units = units.split_off(units.len().min(MAX_ENUMERATED_UNITS));
        let mut parts = [Vec::new(), Vec::new()];
        let mut loads = [Size::ZERO; 2];
        // Units beyond the enumeration limit go to the less utilized side.
        for unit in greedy_units {
            let utilization = |side: usize| {
                let mut load = loads[side];
                load += unit.size;
                1.0 - min_free_share(&load, &capacities[side])
            };
            let side = usize::from(utilization(0) > utilization(1));
            loads[side] += unit.size;
            parts[side].push(unit);
        }
        let half = units.len() / 2;
        let mask = self.balance(&units[..half], &units[half..], loads, capacities)?;
        for (index, unit) in units.into_iter().enumerate() {
            // A set bit selects side 0.
            let side = usize::from(mask >> index & 1 == 0);
            parts[side].push(unit);
        }
        let [first, second] = parts;
        Some([Group { hosts, units: first }, Group { hosts: other_hosts, units: second }])
    }

    /// Divides the units of `first` and `second` between two sides that already have `loads`, so
    /// that both stay within their `capacities`. It pairs the subset sums of the two lists
    /// (meet-in-the-middle).
    ///
    /// Returns a bit mask over `first` followed by `second`, in which a set bit selects side 0.
    fn balance(
        &mut self,
        first: &[Unit],
        second: &[Unit],
        loads: [Size; 2],
        capacities: [Size; 2],
    ) -> Option<u32> {
        let mut unassigned = total_size(first);
        unassigned += total_size(second);
        let mut total_demand = unassigned;
        total_demand += loads[0];
        total_demand += loads[1];
        let mut total_capacity = capacities[0];
        total_capacity += capacities[1];
        // Sorted by this dimension, the sums that can complete a split form one contiguous range.
        let tightest = tightest_dimension(&total_demand, &total_capacity);
        let mut second_sums = subset_sums(second);
        // This is a hot path, so it uses the faster sort of the standard library.
        second_sums.sort_unstable_by_key(|(size, mask)| (size.0[tightest], *mask));
        let first_sums = subset_sums(first);
        self.steps_left =
            self.steps_left.saturating_sub((first_sums.len() + second_sums.len()) as u64);
        // The slack and the mask of the best split. Slack is the smallest free share of a side.
        let mut best: Option<(f64, u32)> = None;
        let mut compared = 0;
        for (size, mask) in &first_sums {
            let mut load = loads[0];
            load += *size;
            // Side 0 must take at least this much more, or side 1 overflows.
            let min_amount =
                total_demand.0[tightest] - capacities[1].0[tightest] - load.0[tightest];
            let start = second_sums.partition_point(|(size, _)| size.0[tightest] < min_amount);
            for (size, second_mask) in &second_sums[start..] {
                self.steps_left = self.steps_left.saturating_sub(1);
                let mut side_0_load = load;
                side_0_load += *size;
                if side_0_load.0[tightest] > capacities[0].0[tightest] || self.steps_left == 0 {
                    break;
                }
                let mut side_1_load = total_demand;
                side_1_load -= side_0_load;
                if side_0_load.fits(&capacities[0]) && side_1_load.fits(&capacities[1]) {
                    let slack = min_free_share(&side_0_load, &capacities[0])
                        .min(min_free_share(&side_1_load, &capacities[1]));
                    if best.is_none_or(|(best_slack, _)| slack > best_slack) {
                        best = Some((slack, mask | second_mask << first.len()));
                    }
                    compared += 1;
                }
                if compared == MAX_COMPARED_SPLITS {
                    return best.map(|(_, mask)| mask);
                }
            }
        }
        best.map(|(_, mask)| mask)
    }

    fn total_free(&self, hosts: &[HostIndex]) -> Size {
        hosts.iter().fold(Size::ZERO, |mut capacity, host| {
            capacity += *self.free.on_host(*host);
            capacity
        })
    }

    /// Fisher-Yates shuffle.
    fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.random.below(last + 1));
        }
    }
}

fn total_size(units: &[Unit]) -> Size {
    units.iter().fold(Size::ZERO, |mut sum, unit| {
        sum += unit.size;
        sum
    })
}

/// The total size and the bit mask of every subset of `units`.
fn subset_sums(units: &[Unit]) -> Vec<(Size, u32)> {
    let mut sums = vec![(Size::ZERO, 0)];
    for (index, unit) in units.iter().enumerate() {
        for subset in 0..sums.len() {
            let (mut size, mask) = sums[subset];
            size += unit.size;
            sums.push((size, mask | 1 << index));
        }
    }
    sums
}

/// The smallest fraction of `capacity` that `load` leaves free in any dimension.
fn min_free_share(load: &Size, capacity: &Size) -> f64 {
    let used_dimensions = (0..Dimension::COUNT).filter(|d| load.0[*d] > 0);
    let shares =
        used_dimensions.map(|d| (capacity.0[d] - load.0[d]) as f64 / capacity.0[d].max(1) as f64);
    shares.fold(1.0, f64::min)
}

/// The dimension in which `load` uses the largest fraction of `capacity`.
fn tightest_dimension(load: &Size, capacity: &Size) -> usize {
    let share = |d: usize| load.0[d] as f64 / capacity.0[d].max(1) as f64;
    (1..Dimension::COUNT).fold(
        0,
        |tightest, d| {
            if share(d) > share(tightest) { d } else { tightest }
        },
    )
}
