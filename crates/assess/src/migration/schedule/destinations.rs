//! Packs the VMs of a wave onto the other hosts, without moving any other VM.
//!
//! Greedy bin packing heuristics run first, then an exhaustive search with a small step budget.
//!
//! Invariant: every returned placement has passed the audit, and a failed heuristic never counts as
//! proof that the VMs do not fit.

use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};
use headroom_solver::packing::exact::{SearchResult, search_for};
use headroom_solver::packing::{
    Assignment, Batch, Need, Order, Ranks, into_batches, queues_by_kind, take_units,
};
use headroom_solver::placement::{all_batches, refute_all_placements};
use headroom_solver::survival::Verdict;

use super::Wave;
use super::crossing::crossing_units;
use super::drain_packing::{HEURISTICS, MAX_SEARCH_STEPS, pack_exactly, pack_greedily};
use super::wave::{Attempt, Tolerance, WavePlanner};

/// The maximum number of placements for which one exhaustive search runs the failure analysis.
const MAX_CHECKED_PLACEMENTS: usize = 8;

/// The result of the exhaustive search for a wave's placement.
pub(super) enum WaveSearchResult {
    /// This wave meets the target.
    Found(Box<Wave>),
    /// No placement of the drained units meets the target.
    Infeasible,
    /// Some placements were not decided.
    Undecided,
}

/// The units that must leave the hosts of a wave.
struct DrainedUnits {
    /// The placement of all other units.
    base_placement: Placement,
    units: Vec<UnitIndex>,
    /// The same units, grouped by kind.
    batches: Vec<Batch>,
}

impl WavePlanner<'_> {
    fn drained_units(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        down: &[UnitIndex],
    ) -> DrainedUnits {
        let mut base_placement = self.placement.clone();
        let mut units = Vec::new();
        for unit in remaining.unit_indices().filter(|unit| self.is_on(*unit, hosts)) {
            base_placement.0[unit] = None;
            if !down.contains(&unit) {
                units.push(unit);
            }
        }
        let batches = into_batches(units.iter().map(|unit| remaining.unit(*unit).kind).collect());
        DrainedUnits { base_placement, units, batches }
    }

    /// Finds candidate placements for the units of these hosts. They include a complete one if a
    /// short search can find it.
    pub(super) fn find_attempts(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        down: &[UnitIndex],
    ) -> Vec<Attempt> {
        let drained = self.drained_units(hosts, remaining, down);
        let (state, _) = self.state(remaining, &drained.base_placement);
        let (weights, batches) = (&state.weights, &drained.batches);
        let ranks = Ranks::new(remaining, weights, Need::Running);
        let is_complete =
            |attempts: &[Attempt]| attempts.iter().any(|attempt| attempt.unplaced.is_empty());
        let mut attempts = Vec::new();
        // Try with the soft rules first, then without them.
        for (free, breaks_soft_rules) in state.before.iter().zip([false, true]) {
            let to_attempt = |assignments: &[Assignment]| {
                self.build_attempt(remaining, &drained, assignments, breaks_soft_rules)
            };
            for (fit, order) in HEURISTICS {
                let packing = pack_greedily(free, weights, &ranks, batches, fit, order);
                attempts.extend(to_attempt(&packing.puts));
            }
            if !is_complete(&attempts) {
                let exact_packing = pack_exactly(free, &ranks, batches);
                attempts.extend(exact_packing.and_then(|packing| to_attempt(&packing.puts)));
            }
            if is_complete(&attempts) {
                break;
            }
        }
        let complete = attempts.iter().filter(|attempt| attempt.unplaced.is_empty());
        let mut regrouped =
            complete.filter_map(|attempt| self.regroup(remaining, &drained, attempt));
        if let Some(preferred) = regrouped.next() {
            attempts.insert(0, preferred);
        }
        attempts
    }

    /// A variant of a complete attempt that keeps more soft affinity rules.
    fn regroup(
        &self,
        remaining: &Cluster,
        drained: &DrainedUnits,
        attempt: &Attempt,
    ) -> Option<Attempt> {
        let placement =
            super::regroup::restore_soft_affinity(remaining, &attempt.placement, &drained.units)?;
        let is_valid = crossing_units(self.original, self.placement, &placement).is_empty()
            && audit::completed(remaining, &drained.base_placement, &placement).is_empty();
        is_valid.then_some(Attempt {
            placement,
            unplaced: Vec::new(),
            breaks_soft_rules: attempt.breaks_soft_rules,
        })
    }

    /// Searches exhaustively for a placement of these hosts' units that meets the target.
    pub(super) fn search(&self, hosts: &[HostIndex], target: Tolerance) -> WaveSearchResult {
        let (remaining, down) = self.without(hosts);
        let failures = target.capacity.min(remaining.failure_units.len() as u32);
        let is_refuted =
            || refute_all_placements(&remaining, &all_batches(&remaining), failures).is_some();
        if !self.may_meet_target(hosts, &remaining, target) || is_refuted() {
            return WaveSearchResult::Infeasible;
        }
        let mut drained = self.drained_units(hosts, &remaining, &down);
        let (state, _) = self.state(&remaining, &drained.base_placement);
        let ranks = Ranks::new(&remaining, &state.weights, Need::Running);
        ranks.sort(Order::WeightedLargest, &mut drained.batches);
        let (mut checked_count, mut is_undecided) = (0, false);
        for (free, breaks_soft_rules) in state.before.iter().zip([false, true]) {
            let mut surviving = None;
            let mut accept = |assignments: &[Assignment]| {
                checked_count += 1;
                let attempt = (checked_count <= MAX_CHECKED_PLACEMENTS)
                    .then(|| {
                        self.build_attempt(&remaining, &drained, assignments, breaks_soft_rules)
                    })
                    .flatten()
                    .filter(|attempt| attempt.unplaced.is_empty());
                let verdict = attempt.as_ref().map_or(Verdict::Undecided, |attempt| {
                    self.verdict(&remaining, &attempt.placement, &down, target.capacity)
                });
                // With split affinity groups, units of one kind are not interchangeable, so a
                // permutation might survive.
                is_undecided |= verdict == Verdict::Undecided || !self.cluster.apart.is_empty();
                surviving = attempt.filter(|_| verdict == Verdict::Survives);
                surviving.is_some()
            };
            let (free, need) = (&mut free.clone(), Need::Running);
            let search_result =
                search_for(free, &drained.batches, need, MAX_SEARCH_STEPS, Some(&mut accept));
            if let Some(attempt) = surviving {
                return WaveSearchResult::Found(Box::new(
                    self.wave_meeting_target(hosts, &down, target, attempt),
                ));
            }
            is_undecided |= search_result == SearchResult::Limit;
        }
        if is_undecided { WaveSearchResult::Undecided } else { WaveSearchResult::Infeasible }
    }

    /// Places the drained units as assigned. Returns `None` if the result fails the audit.
    fn build_attempt(
        &self,
        remaining: &Cluster,
        drained: &DrainedUnits,
        assignments: &[Assignment],
        breaks_soft_rules: bool,
    ) -> Option<Attempt> {
        let mut placement = drained.base_placement.clone();
        let mut waiting = queues_by_kind(remaining, drained.units.iter().copied());
        for assignment in assignments {
            for unit in take_units(&mut waiting, *assignment) {
                placement.0[unit] = Some(assignment.host);
            }
        }
        let mut unplaced: Vec<UnitIndex> = waiting.into_iter().flatten().collect();
        for unit in crossing_units(self.original, self.placement, &placement) {
            placement.0[unit] = None;
            unplaced.push(unit);
        }
        let violations = audit::completed(remaining, &drained.base_placement, &placement);
        violations.is_empty().then_some(Attempt { placement, unplaced, breaks_soft_rules })
    }
}
