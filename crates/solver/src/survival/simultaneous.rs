//! Enumerates the sets of k simultaneous failures, and tests whether all VMs restart after each.
//!
//! Cached results and sum bounds avoid most full restart searches. If there are too many sets, a
//! sample is tested, starting with the hosts that have the most memory to restart.
//!
//! Invariant: a set counts as survived or failed only if that is proved, so a sample never proves
//! survival.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::Effort;

use super::level::Level;
use super::prefix_cache::PrefixCache;
use super::rearrange::{self, EquivalentHosts};
use super::restart::{self, LeftOver, Restart};
use super::stays_down::{Severity, record_unplaced_if_worst};
use super::sums::CapacitySums;
use super::{PlacementState, Sets, sizes};
use crate::cluster::{FailureUnit, HostIndex};

/// After this many sets were not survived, more detail adds little. A sample stops, because its
/// hardest sets came first. A full enumeration continues with cheap bounds only.
const MAX_DETAILED_FAILURES: u64 = 1_000;

/// A sample also stops after this many full searches. A failing set usually appears among the first
/// of them or not at all.
const MAX_SAMPLE_SEARCHES: u64 = 2_500;

/// What the caller needs of a level.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Full,
    Verdict,
}

/// Tests the sets of `level.failures` failure units, and records the counts and the worst set in
/// `level`.
pub(super) fn test_simultaneous(
    state: &PlacementState,
    level: &mut Level,
    effort: Effort,
    detail: Detail,
) {
    let max_detailed = if detail == Detail::Full { MAX_DETAILED_FAILURES } else { 1 };
    let is_sample = level.sets > effort.sets;
    let mut units = state.cluster.failure_units.clone();
    if is_sample || detail == Detail::Verdict {
        sort_by_restart_memory(state, &mut units);
    }
    let sets = Sets::new(&units, level.failures as usize);
    let is_within_budget = level.failures <= 1 || effort.samples || sets.total() <= effort.sets;
    let max_sets = if is_within_budget { effort.sets } else { 0 };
    let mut equivalence = EquivalentHosts::new(state.cluster);
    let subsets = failing_subsets(state, level.failures, effort);
    let is_restart_only = subsets.is_empty() && state.fixed.is_none();
    let sums = CapacitySums::new(state);
    let mut prefix_cache = PrefixCache::new(state);
    let conditions = (level.failures > 0).then(|| state.slack_conditions(level.failures)).flatten();
    let has_slack = |failed: &[HostIndex]| {
        conditions.as_ref().is_some_and(|all| all.iter().all(|condition| condition.is_met(failed)))
    };
    let mut searches = 0;
    for mut failed in sets.take(max_sets.min(usize::MAX as u64) as usize) {
        let is_over_limit = level.tested - level.survived >= max_detailed;
        if is_sample && (is_over_limit || searches >= MAX_SAMPLE_SEARCHES)
            || !effort.counts && level.failed > 0
        {
            break;
        }
        if has_slack(&failed) && subsets.is_empty() && !is_over_limit {
            level.tested += 1;
            level.survived += 1;
            continue;
        }
        let missing_memory = sums.memory_shortfall(&failed);
        let is_worst = missing_memory
            .is_some_and(|memory| Severity { is_proved: true, memory }.is_worst_in(level));
        if is_over_limit && is_restart_only && !is_worst {
            let fails =
                missing_memory.is_some() || level.failed > 0 && restart::is_refuted(state, &failed);
            level.failed += u64::from(fails);
            level.tested += u64::from(fails);
            continue;
        }
        level.tested += 1;
        let mut survives = || {
            equivalence.is_known_to_fit(state, &failed)
                || missing_memory.is_none() && prefix_cache.proves_survival(&failed)
        };
        if subsets.is_empty() && survives() {
            level.survived += 1;
            continue;
        }
        searches += 1;
        if detail == Detail::Verdict {
            sort_by_key(&mut failed, |host| *host);
        }
        let restart = equivalence.test(state, &failed, effort);
        let tested = TestedSet { failed, restart };
        tested.or_failing_subset(&subsets).record(state, level);
    }
}

/// Puts the failure units with the most memory to restart first.
fn sort_by_restart_memory(state: &PlacementState, units: &mut [FailureUnit]) {
    sort_by_key(units, |unit| {
        let batches = restart::restarting_batches(state, &unit.hosts);
        std::cmp::Reverse(restart::restart_memory(state.cluster, &batches))
    });
}

/// A set of failed hosts, and the result of restarting its VMs.
#[derive(Clone)]
struct TestedSet {
    failed: Vec<HostIndex>,
    restart: Restart,
}

impl TestedSet {
    /// The first of `subsets` that this set contains, unless this set is itself proved to fail.
    fn or_failing_subset(self, subsets: &[TestedSet]) -> TestedSet {
        if matches!(self.restart, Restart::Impossible(..)) {
            return self;
        }
        let is_contained =
            |subset: &&TestedSet| subset.failed.iter().all(|host| self.failed.contains(host));
        subsets.iter().find(is_contained).cloned().unwrap_or(self)
    }

    /// Counts the result in `level`, and keeps it if it is the worst so far.
    fn record(self, state: &PlacementState, level: &mut Level) {
        let TestedSet { failed, restart } = self;
        match restart {
            Restart::Complete(restarts) => {
                level.survived += 1;
                level.breaks_soft_exclusion |= restarts.breaks_soft_exclusion;
            }
            Restart::Impossible(left_over, reason) => {
                level.failed += 1;
                record_unplaced_if_worst(state, level, failed, left_over, Some(reason));
            }
            Restart::Undecided(left_over) => {
                record_unplaced_if_worst(state, level, failed, left_over, None)
            }
        }
    }
}

/// The smaller failure sets that are not survived, with proved failures before undecided ones.
/// Empty unless rules require testing smaller sets (see [`sizes`]).
fn failing_subsets(state: &PlacementState, failures: u32, effort: Effort) -> Vec<TestedSet> {
    let mut subsets = Vec::new();
    for size in sizes(state.cluster, failures).filter(|size| *size < failures) {
        let sets = Sets::new(&state.cluster.failure_units, size as usize);
        if sets.total() > effort.sets {
            // There are too many to test. The empty set is a subset of every set, so this entry
            // keeps any from counting as survived.
            subsets.push(TestedSet {
                failed: Vec::new(),
                restart: Restart::Undecided(LeftOver::none(Vec::new())),
            });
            continue;
        }
        let tested = sets.map(|failed| {
            let restart = rearrange::test(state, &failed, effort);
            TestedSet { failed, restart }
        });
        subsets.extend(tested.filter(|set| !matches!(set.restart, Restart::Complete(_))));
    }
    sort_by_key(&mut subsets, |set| !matches!(set.restart, Restart::Impossible(..)));
    subsets
}
