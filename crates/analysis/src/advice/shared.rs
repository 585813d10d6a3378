//! Memoizes the searches that both the list of fixes and another result need, so that each runs
//! once per plan.
//!
//! Invariant: a result does not depend on which caller came first, because each search has a fixed
//! step limit and every caller is charged its steps.

use std::sync::Mutex;

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;

use super::growth::{Growth, growth};
use super::hosts::{Purchases, purchases};
use super::relocation::{NoRelocation, Relocation, relocate_keeping_rules};

/// The results so far. All calls must be for the same plan.
#[derive(Default)]
pub(crate) struct SharedSearches {
    relocation: Memo<(u32, Effort), Result<Relocation, NoRelocation>>,
    purchases: Memo<(u32, Effort), Option<Purchases>>,
    growth: Memo<Effort, Option<Growth>>,
}

impl SharedSearches {
    /// Runs [`relocate`] with half of the step limit, which leaves the rest for checking its result.
    pub(crate) fn relocation(
        &self,
        plan: &Plan,
        failures: u32,
        effort: Effort,
    ) -> Result<Relocation, NoRelocation> {
        self.relocation.get_or_compute((failures, effort), budget::limit(effort) / 2, || {
            relocate_keeping_rules(plan, failures, effort)
        })
    }

    pub(crate) fn purchases(
        &self,
        plan: &Plan,
        failures: u32,
        effort: Effort,
    ) -> Option<Purchases> {
        self.purchases.get_or_compute((failures, effort), budget::limit(effort), || {
            purchases(plan, failures, effort)
        })
    }

    pub(crate) fn growth(&self, plan: &Plan, effort: Effort) -> Option<Growth> {
        self.growth.get_or_compute(effort, budget::limit(effort), || growth(plan, effort))
    }
}

/// Results by their inputs, with the steps that each took.
pub struct Memo<K, V>(Mutex<Vec<(K, V, u64)>>);

impl<K, V> Default for Memo<K, V> {
    fn default() -> Self {
        Memo(Mutex::default())
    }
}

impl<K: PartialEq, V: Clone> Memo<K, V> {
    /// The result for `key`, searched for once within `limit` steps.
    pub fn get_or_compute(&self, key: K, limit: u64, search: impl FnOnce() -> V) -> V {
        let mut entries = self.0.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
        let index = entries.iter().position(|(other, ..)| *other == key).unwrap_or(entries.len());
        if index == entries.len() {
            let (result, usage) = budget::separate(limit, search);
            entries.push((key, result, usage.steps));
        }
        let (_, result, steps) = &entries[index];
        budget::spend(*steps);
        result.clone()
    }
}
