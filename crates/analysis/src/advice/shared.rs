//! The searches that both the list of fixes and another result need. Each runs once for a plan.
//!
//! Such a search has a fixed step limit, and every caller is charged its steps. A result therefore does not depend
//! on which caller came first.

use std::sync::Mutex;

use super::growth::{Growth, growth};
use super::hosts::{ClassSearch, for_domains};
use super::moves::{Advice, fewest_moves};
use crate::cluster::Cluster;
use crate::migration::VmTimes;
use crate::model::Plan;
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::Effort;

/// The results so far. All calls must be for the same plan.
#[derive(Default)]
pub(crate) struct SharedSearches {
    moves: Memo<(Cluster, Answer, Vec<VmTimes>, Effort), Advice>,
    purchases: Memo<(u32, Effort), Option<ClassSearch>>,
    growth: Memo<Effort, Option<Growth>>,
}

impl SharedSearches {
    /// [`fewest_moves`], which leaves half of a budget for judging the result.
    pub(crate) fn moves(
        &self,
        cluster: &Cluster,
        planned: &Answer,
        times: &[VmTimes],
        effort: Effort,
    ) -> Advice {
        // The callers' times differ only for restarts.
        let restarts = cluster.units.iter().any(|unit| unit.home.is_none());
        let key = (
            cluster.clone(),
            planned.clone(),
            if restarts { times.to_vec() } else { Vec::new() },
            effort,
        );
        self.moves.get(key, budget::limit(effort) / 2, || {
            fewest_moves(cluster, planned, times, effort)
        })
    }

    pub(crate) fn purchases(
        &self,
        plan: &Plan,
        failures: u32,
        effort: Effort,
    ) -> Option<ClassSearch> {
        self.purchases
            .get((failures, effort), budget::limit(effort), || {
                for_domains(plan, failures, effort)
            })
    }

    pub(crate) fn growth(&self, plan: &Plan, effort: Effort) -> Option<Growth> {
        self.growth
            .get(effort, budget::limit(effort), || growth(plan, effort))
    }
}

/// Results by their inputs, with the steps that each took.
struct Memo<K, V>(Mutex<Vec<(K, V, u64)>>);

impl<K, V> Default for Memo<K, V> {
    fn default() -> Self {
        Memo(Mutex::default())
    }
}

impl<K: PartialEq, V: Clone> Memo<K, V> {
    fn get(&self, key: K, limit: u64, search: impl FnOnce() -> V) -> V {
        let mut known = self
            .0
            .lock()
            .unwrap_or_else(|poisoned| poisoned.into_inner());
        let at = known
            .iter()
            .position(|(other, ..)| *other == key)
            .unwrap_or(known.len());
        if at == known.len() {
            let (result, usage) = budget::separate(limit, search);
            known.push((key, result, usage.steps));
        }
        let (_, result, steps) = &known[at];
        budget::spend(*steps);
        result.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::{Memo, budget};

    #[test]
    fn a_search_runs_once_and_each_caller_is_charged() {
        let (memo, mut runs) = (Memo::default(), 0);
        for available in [5, 100] {
            let (found, usage) = budget::separate(available, || {
                memo.get((), 50, || {
                    runs += 1;
                    budget::spend(20)
                })
            });
            assert_eq!((found, usage.steps, runs), (true, available.min(20), 1));
        }
    }
}
