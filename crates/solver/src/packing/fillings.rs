//! Decides tight packings on identical hosts by enumerating nearly optimal patterns (fillings).
//!
//! With a few large units per host, some capacity is always wasted. The linear program that
//! minimizes hosts gives each unit a value, and bounds the value per host. If the total bound
//! barely exceeds the value of all units, every host must be close to its bound. Few fillings
//! qualify, so all their combinations can be tried.
//!
//! A unit that appears in several chosen fillings is placed in only one, so only maximal fillings
//! are enumerated. Units with no value are added last, and failing to place them proves nothing.
//!
//! Invariant: infeasibility is reported only if the memoized depth-first search ruled out every
//! combination.

use std::collections::BTreeSet;

use super::exact::SearchResult;
use super::patterns::{PatternLimits, PatternProgram, Valuation};
use super::portfolio::Portfolio;
use super::prices::host_classes;
use super::{Assignment, Batch, nonempty};
use crate::cluster::{FreeCapacity, HostIndex};
use crate::packing::budget;

/// With a higher average number of units per host, there are too many fillings.
const MAX_UNITS_PER_HOST: u64 = 8;
/// Limits the recursion depth, which equals the number of hosts.
const MAX_HOSTS: usize = 200;

/// Tries every combination of fillings that could contain all batches. The result is undecided
/// unless the hosts are identical and the instance is small.
pub(crate) fn search_fillings(
    free: &FreeCapacity,
    batches: &[Batch],
    portfolio: &Portfolio,
    limits: PatternLimits,
) -> SearchResult {
    let batches = nonempty(batches);
    let hosts: Vec<HostIndex> = free.open_hosts().collect();
    let unit_count: u64 = batches.iter().map(|batch| u64::from(batch.count)).sum();
    let is_small =
        hosts.len() <= MAX_HOSTS && unit_count <= MAX_UNITS_PER_HOST * hosts.len() as u64;
    if !is_small || host_classes(free, &batches, portfolio.need).len() != 1 {
        return SearchResult::Limit;
    }
    let Some(values) = PatternProgram::min_hosts_valuation(free, &batches, portfolio.need, limits)
    else {
        return SearchResult::Limit;
    };
    let total_value = values.total(batches.iter().map(|batch| batch.count));
    // Each host must contain at least the value that the other hosts cannot.
    let min_value = total_value - (hosts.len() as i64 - 1) * values.max_per_host;
    let granted = limits.states.min(budget::remaining());
    let mut steps_left = granted;
    let fillings = values.fillings(min_value, &mut steps_left);
    budget::spend(granted - steps_left);
    let Some(fillings) = fillings else {
        return SearchResult::Limit;
    };
    let mut search = FillingSearch {
        free,
        batches: &batches,
        portfolio,
        hosts,
        values,
        fillings,
        steps_left,
        steps: 0,
        is_out_of_steps: false,
        is_inconclusive: false,
        infeasible_states: BTreeSet::new(),
        chosen: Vec::new(),
    };
    let counts: Vec<u32> = batches.iter().map(|batch| batch.count).collect();
    let candidates: Vec<usize> = (0..search.fillings.len()).collect();
    let solution = search.fill(&counts, &candidates);
    budget::spend(steps_left - search.steps_left);
    match solution {
        Some(assignments) => SearchResult::Arrangement(assignments),
        None if search.is_inconclusive || search.is_out_of_steps => SearchResult::Limit,
        None => SearchResult::Nothing { steps: search.steps },
    }
}

struct FillingSearch<'a> {
    free: &'a FreeCapacity<'a>,
    batches: &'a [Batch],
    portfolio: &'a Portfolio,
    hosts: Vec<HostIndex>,
    values: Valuation,
    /// The qualifying fillings, each as a unit count per batch.
    fillings: Vec<Vec<u32>>,
    /// The remaining budget. Examining one filling costs one step.
    steps_left: u64,
    /// The number of nodes visited.
    steps: u64,
    /// Whether the budget ran out.
    is_out_of_steps: bool,
    /// Whether some branch failed only because its zero-value units were not placed.
    is_inconclusive: bool,
    /// The `(hosts left, unplaced units per batch)` states that have already failed.
    infeasible_states: BTreeSet<(usize, Vec<u32>)>,
    /// The filling of each host so far.
    chosen: Vec<Vec<u32>>,
}

impl FillingSearch<'_> {
    /// Tries each candidate filling on the next host and recurses. `unplaced` has a unit count per
    /// batch, and `candidates` are indices into `fillings`.
    fn fill(&mut self, unplaced: &[u32], candidates: &[usize]) -> Option<Vec<Assignment>> {
        let is_priced = |index: &usize| unplaced[*index] > 0 && self.values.points[*index] > 0;
        let priced: Vec<usize> = (0..unplaced.len()).filter(is_priced).collect();
        if priced.is_empty() {
            return self.complete(unplaced);
        }
        let hosts_left = self.hosts.len() - self.chosen.len();
        let state = (hosts_left, unplaced.to_vec());
        if hosts_left == 0 || self.infeasible_states.contains(&state) {
            return None;
        }
        self.steps += 1;
        if self.steps_left < candidates.len() as u64 {
            self.is_out_of_steps = true;
            return None;
        }
        self.steps_left -= candidates.len() as u64;
        // This host must contain at least the value that the other hosts cannot.
        let total_value = self.values.total(unplaced.iter().copied());
        let min_value = total_value - (hosts_left as i64 - 1) * self.values.max_per_host;
        let value_of =
            |filling: &usize| self.values.total(clamp_filling(&self.fillings[*filling], unplaced));
        let mut ranked: Vec<(i64, usize)> = candidates
            .iter()
            .map(|filling| (value_of(filling), *filling))
            .filter(|(value, _)| *value >= min_value)
            .collect();
        ranked.sort_unstable_by_key(|(value, filling)| (-value, *filling));
        let candidates: Vec<usize> = ranked.into_iter().map(|(_, filling)| filling).collect();
        // Branch on the batch that appears in the fewest candidates.
        let choices = |index: &usize| {
            let containing =
                candidates.iter().filter(|filling| self.fillings[**filling][*index] > 0);
            containing.count()
        };
        let branch_batch = priced.into_iter().min_by_key(choices)?;
        for filling in &candidates {
            if self.fillings[*filling][branch_batch] == 0 {
                continue;
            }
            let counts: Vec<u32> = clamp_filling(&self.fillings[*filling], unplaced).collect();
            let remaining: Vec<u32> =
                unplaced.iter().zip(&counts).map(|(available, count)| available - count).collect();
            self.chosen.push(counts);
            let solution = self.fill(&remaining, &candidates);
            self.chosen.pop();
            if solution.is_some() || self.is_out_of_steps {
                return solution;
            }
        }
        self.infeasible_states.insert(state);
        None
    }

    /// Converts the chosen fillings to assignments, and adds the zero-value units greedily. Returns
    /// `None` if that fails.
    fn complete(&mut self, unplaced: &[u32]) -> Option<Vec<Assignment>> {
        let cluster = self.free.cluster();
        let mut free = self.free.clone();
        let mut assignments = Vec::new();
        for (host, counts) in self.hosts.iter().zip(&self.chosen) {
            for (batch, count) in self.batches.iter().zip(counts).filter(|(_, count)| **count > 0) {
                let (kind, host, count) = (batch.kind, *host, *count);
                free.put(self.portfolio.need.claim(cluster.kind(kind)), host, count);
                assignments.push(Assignment { kind, host, count });
            }
        }
        let remaining = self.batches.iter().zip(unplaced).filter(|(_, count)| **count > 0);
        let remaining: Vec<Batch> =
            remaining.map(|(batch, count)| Batch { kind: batch.kind, count: *count }).collect();
        let Some(packing) = self.portfolio.pack(&free, &remaining) else {
            self.is_inconclusive = true;
            return None;
        };
        assignments.extend(packing.puts);
        Some(assignments)
    }
}

/// Limits each count of a filling to the units that are still unplaced.
fn clamp_filling<'a>(filling: &'a [u32], unplaced: &'a [u32]) -> impl Iterator<Item = u32> + 'a {
    filling.iter().zip(unplaced).map(|(count, available)| *count.min(available))
}
