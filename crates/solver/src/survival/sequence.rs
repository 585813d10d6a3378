//! Tests sequential failures, in which VMs stay where they restarted, by game-tree search.
//!
//! Whichever host fails next, its VMs must have a restart plan that survives the remaining failures
//! in the same way. This implies surviving the same hosts simultaneously, because their VMs end up
//! on the other hosts and nothing else moves. The converse is false. A simultaneous set that is not
//! survived therefore proves failure, and a successful greedy strategy proves survival. Other cases
//! are searched exhaustively.
//!
//! Invariant: running out of budget makes the result undecided, and never proves failure.

use headroom_model::settings::Effort;

use crate::cluster::{FailureUnit, HostIndex};
use crate::packing::bounds::Reason;
use crate::packing::exact::{SearchResult, search_for};
use crate::packing::{Assignment, Need, Order, pack};
use crate::survival::placement_state::PlacementState;
use crate::survival::restart::{HEURISTICS, Restart, restarting_batches};
use crate::survival::stays_down::describe;
use crate::survival::{FailingSet, Sets, test};

/// The outcome of all failure sequences that start with a given failure.
pub(super) enum SequenceOutcome {
    /// Every VM restarts, whichever failures follow.
    Survives,
    /// For every restart strategy, some sequence leaves a VM down.
    Fails(FailingSet),
    /// Neither is proved. Contains a failure set for which no safe restart plan was found.
    Undecided(FailingSet),
}

/// Evaluates all sequences of `failures` failures that start with `first`.
pub(super) fn evaluate(
    state: &PlacementState,
    first: &FailureUnit,
    failures: u32,
    effort: Effort,
) -> SequenceOutcome {
    let mut search = GameTreeSearch { effort, remaining_tests: effort.sets };
    let mut already_failed = Vec::new();
    search.fail_unit(state, first, &mut already_failed, failures)
}

/// The number of ordered sequences of `failures` out of `units` failure units, which estimates the
/// tests needed.
pub(super) fn count_sequences(units: usize, failures: u32) -> u64 {
    let mut count: u64 = 1;
    for failed_count in 0..failures as u64 {
        count = count.saturating_mul((units as u64).saturating_sub(failed_count));
    }
    count
}

/// A search that alternates between choosing a failure and choosing a restart plan.
struct GameTreeSearch {
    effort: Effort,
    /// The remaining budget of failure tests.
    remaining_tests: u64,
}

impl GameTreeSearch {
    /// Fails `unit`, and checks whether some restart plan survives the rest of the sequence.
    /// `remaining_failures` includes this failure.
    fn fail_unit(
        &mut self,
        state: &PlacementState,
        unit: &FailureUnit,
        already_failed: &mut Vec<HostIndex>,
        remaining_failures: u32,
    ) -> SequenceOutcome {
        self.remaining_tests = self.remaining_tests.saturating_sub(1);
        let failing_set = |unplaced, reason, already_failed: &[HostIndex]| {
            let mut hosts = already_failed.to_vec();
            hosts.extend(&unit.hosts);
            describe(state, hosts, unplaced, reason)
        };
        match test(state, &unit.hosts, self.effort) {
            Restart::Complete(_) => {}
            Restart::Impossible(unplaced, reason) => {
                return SequenceOutcome::Fails(failing_set(unplaced, Some(reason), already_failed));
            }
            Restart::Undecided(unplaced) => {
                return SequenceOutcome::Undecided(failing_set(unplaced, None, already_failed));
            }
        }
        if remaining_failures <= 1 {
            return SequenceOutcome::Survives;
        }
        already_failed.extend(&unit.hosts);
        let outcome = self.choose_restart(state, unit, already_failed, remaining_failures);
        already_failed.truncate(already_failed.len() - unit.hosts.len());
        outcome
    }

    /// Searches for a restart plan that survives the remaining failures, first by greedy heuristics
    /// and then exhaustively.
    fn choose_restart(
        &mut self,
        state: &PlacementState,
        unit: &FailureUnit,
        already_failed: &mut Vec<HostIndex>,
        remaining_failures: u32,
    ) -> SequenceOutcome {
        let mut counterexample = None;
        let mut batches = restarting_batches(state, &unit.hosts);
        let mut free = state.after.obeyed.after_failure_of(&unit.hosts);
        for (fit, order) in HEURISTICS.into_iter().rev() {
            state.ranks.sort(order, &mut batches);
            let mut trial = free.clone();
            let packing = pack(&mut trial, &state.weights, &batches, Need::Restart, fit);
            if packing.is_complete() {
                let next_state = state.after_restart(&unit.hosts, &packing.puts);
                match self.check_next_failures(&next_state, already_failed, remaining_failures - 1)
                {
                    SequenceOutcome::Survives => return SequenceOutcome::Survives,
                    SequenceOutcome::Fails(set) | SequenceOutcome::Undecided(set) => {
                        counterexample.get_or_insert(set);
                    }
                }
            }
        }
        if let Some(set) = self.refute(state, unit, already_failed, remaining_failures) {
            return SequenceOutcome::Fails(set);
        }
        state.ranks.sort(Order::WeightedLargest, &mut batches);
        let mut all_fail = true;
        let steps = self.effort.steps;
        let mut accept = |assignments: &[Assignment]| {
            let next_state = state.after_restart(&unit.hosts, assignments);
            match self.check_next_failures(&next_state, already_failed, remaining_failures - 1) {
                SequenceOutcome::Survives => true,
                SequenceOutcome::Fails(set) => {
                    counterexample.get_or_insert(set);
                    false
                }
                SequenceOutcome::Undecided(set) => {
                    all_fail = false;
                    counterexample.get_or_insert(set);
                    false
                }
            }
        };
        let result = search_for(&mut free, &batches, Need::Restart, steps, Some(&mut accept));
        match (result, counterexample) {
            (SearchResult::Arrangement(_), _) | (_, None) => SequenceOutcome::Survives,
            (SearchResult::Nothing { steps }, Some(mut set)) if all_fail => {
                set.reason = Some(Reason::NoRestart { steps });
                SequenceOutcome::Fails(set)
            }
            (_, Some(mut set)) => {
                set.reason = None;
                SequenceOutcome::Undecided(set)
            }
        }
    }

    /// Checks every unit that is still up as the next failure, and stops at the first that is not
    /// survived.
    fn check_next_failures(
        &mut self,
        state: &PlacementState,
        already_failed: &mut Vec<HostIndex>,
        remaining_failures: u32,
    ) -> SequenceOutcome {
        for unit in &state.cluster.failure_units {
            if unit.hosts.iter().any(|host| already_failed.contains(host)) {
                continue;
            }
            if self.remaining_tests == 0 {
                return SequenceOutcome::Undecided(FailingSet::unknown(already_failed));
            }
            match self.fail_unit(state, unit, already_failed, remaining_failures) {
                SequenceOutcome::Survives => {}
                outcome => return outcome,
            }
        }
        SequenceOutcome::Survives
    }

    /// Finds a failure set that includes `unit` and is not survived even if its hosts fail
    /// simultaneously.
    fn refute(
        &mut self,
        state: &PlacementState,
        unit: &FailureUnit,
        already_failed: &[HostIndex],
        remaining_failures: u32,
    ) -> Option<FailingSet> {
        let is_up = |other: &&FailureUnit| {
            other.hosts != unit.hosts
                && !other.hosts.iter().any(|host| already_failed.contains(host))
        };
        let others: Vec<FailureUnit> =
            state.cluster.failure_units.iter().filter(is_up).cloned().collect();
        let sets = Sets::new(&others, remaining_failures as usize - 1);
        for others in sets {
            if self.remaining_tests == 0 {
                return None;
            }
            self.remaining_tests -= 1;
            let mut failed = unit.hosts.clone();
            failed.extend(others);
            if let Restart::Impossible(unplaced, reason) = test(state, &failed, self.effort) {
                // Report the earlier failures too, because the unplaced VMs may have started on
                // those hosts.
                let earlier = already_failed.iter().filter(|host| !failed.contains(host));
                let earlier: Vec<HostIndex> = earlier.copied().collect();
                failed.splice(0..0, earlier);
                return Some(describe(state, failed, unplaced, Some(reason)));
            }
        }
        None
    }
}
