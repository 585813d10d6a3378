//! Packs the VMs of a wave onto the other hosts, without moving any other VM.
//!
//! Heuristics run first, then an exhaustive search with a small step budget. Only that search can
//! prove that the VMs do not fit.

use super::Wave;
use super::crossing::crossing;
use super::leaving::{ATTEMPTS, FEW_STEPS, packed, searched};
use super::wave::{Attempt, Planner, Target};
use crate::audit;
use crate::cluster::{Cluster, HostIndex, Placement, UnitIndex};
use crate::packing::exact::{Found, search_for};
use crate::packing::{Assignment, Batch, Need, Order, Ranks, by_kind, into_lots, take};
use crate::placement::{all_lots, refute_all_placements};
use crate::survival::Verdict;

/// Most ways to place the VMs of a wave of which it is asked what they survive.
const MAX_TRIED: usize = 8;

/// What comes of looking through every way.
pub(super) enum Searched {
    /// The target is reached so.
    Wave(Wave),
    /// No way reaches it.
    Nothing,
    /// Not every way was decided.
    Open,
}

/// What has to leave its hosts.
struct Drained {
    /// Where everything else stays.
    stays: Placement,
    units: Vec<UnitIndex>,
    lots: Vec<Batch>,
}

impl Planner<'_> {
    fn drained(&self, hosts: &[HostIndex], rest: &Cluster, down: &[UnitIndex]) -> Drained {
        let mut stays = self.placement.clone();
        let mut units = Vec::new();
        for unit in rest.unit_indices().filter(|unit| self.is_on(*unit, hosts)) {
            stays.0[unit] = None;
            if !down.contains(&unit) {
                units.push(unit);
            }
        }
        let lots = into_lots(units.iter().map(|unit| rest.unit(*unit).kind).collect());
        Drained { stays, units, lots }
    }

    /// Ways to place the units of these hosts: if there is one for all, and it takes few steps to find, it is
    /// among them.
    pub(super) fn find_attempts(
        &self,
        hosts: &[HostIndex],
        rest: &Cluster,
        down: &[UnitIndex],
    ) -> Vec<Attempt> {
        let drained = self.drained(hosts, rest, down);
        let (situation, _) = self.state(rest, &drained.stays);
        let (weights, lots) = (&situation.weights, &drained.lots);
        let ranks = Ranks::of(rest, weights, Need::Running);
        let is_complete =
            |attempts: &[Attempt]| attempts.iter().any(|one| one.left_over.is_empty());
        let mut attempts = Vec::new();
        for (rooms, breaks_soft_rules) in situation.before.each().zip([false, true]) {
            let place = |puts: &[Assignment]| self.place(rest, &drained, puts, breaks_soft_rules);
            for (rule, order) in ATTEMPTS {
                let packing = packed(rooms, weights, &ranks, lots, rule, order);
                attempts.extend(place(&packing.puts));
            }
            if !is_complete(&attempts) {
                let found = searched(rooms, &ranks, lots);
                attempts.extend(found.and_then(|packing| place(&packing.puts)));
            }
            if is_complete(&attempts) {
                break;
            }
        }
        let complete = attempts.iter().filter(|one| one.left_over.is_empty());
        let mut regrouped = complete.filter_map(|attempt| self.regroup(rest, &drained, attempt));
        if let Some(preferred) = regrouped.next() {
            attempts.insert(0, preferred);
        }
        attempts
    }

    /// A variant of a complete attempt that keeps more soft affinity rules.
    fn regroup(&self, rest: &Cluster, drained: &Drained, attempt: &Attempt) -> Option<Attempt> {
        let placement = super::regroup::regrouped(rest, &attempt.placement, &drained.units)?;
        let is_valid = crossing(self.known, self.placement, &placement).is_empty()
            && audit::completed(rest, &drained.stays, &placement).is_empty();
        is_valid.then_some(Attempt {
            placement,
            left_over: Vec::new(),
            breaks_soft_rules: attempt.breaks_soft_rules,
        })
    }

    /// Looks through every way to place what these hosts carry for one after which the target is reached.
    pub(super) fn search(&self, hosts: &[HostIndex], target: Target) -> Searched {
        let (rest, down) = self.without(hosts);
        let failures = target.room.min(rest.failure_units.len() as u32);
        let is_refuted = || refute_all_placements(&rest, &all_lots(&rest), failures).is_some();
        if !self.may_reach(hosts, &rest, target) || is_refuted() {
            return Searched::Nothing;
        }
        let mut drained = self.drained(hosts, &rest, &down);
        let (situation, _) = self.state(&rest, &drained.stays);
        let ranks = Ranks::of(&rest, &situation.weights, Need::Running);
        ranks.sort(Order::WeightedLargest, &mut drained.lots);
        let (mut tried, mut is_open) = (0, false);
        for (rooms, breaks_soft_rules) in situation.before.each().zip([false, true]) {
            let mut found = None;
            let mut accept = |puts: &[Assignment]| {
                tried += 1;
                let attempt = (tried <= MAX_TRIED)
                    .then(|| self.place(&rest, &drained, puts, breaks_soft_rules))
                    .flatten()
                    .filter(|attempt| attempt.left_over.is_empty());
                let verdict = attempt.as_ref().map_or(Verdict::Undecided, |attempt| {
                    self.verdict(&rest, &attempt.placement, &down, target.room)
                });
                // Where groups are apart it matters which of equal units goes where: others may do.
                is_open |= verdict == Verdict::Undecided || !self.cluster.apart.is_empty();
                found = attempt.filter(|_| verdict == Verdict::Survives);
                found.is_some()
            };
            let (rooms, need) = (&mut rooms.clone(), Need::Running);
            let end = search_for(rooms, &drained.lots, need, FEW_STEPS, Some(&mut accept));
            if let Some(attempt) = found {
                return Searched::Wave(self.reached(hosts, &down, target, attempt));
            }
            is_open |= end == Found::Limit;
        }
        if is_open {
            Searched::Open
        } else {
            Searched::Nothing
        }
    }

    /// The drained units where they were put; nothing if that does not pass the independent checker.
    fn place(
        &self,
        rest: &Cluster,
        drained: &Drained,
        puts: &[Assignment],
        breaks_soft_rules: bool,
    ) -> Option<Attempt> {
        let mut placement = drained.stays.clone();
        let mut waiting = by_kind(rest, drained.units.iter().copied());
        for put in puts {
            for unit in take(&mut waiting, *put) {
                placement.0[unit] = Some(put.host);
            }
        }
        let mut left_over: Vec<UnitIndex> = waiting.into_iter().flatten().collect();
        for unit in crossing(self.known, self.placement, &placement) {
            placement.0[unit] = None;
            left_over.push(unit);
        }
        let violations = audit::completed(rest, &drained.stays, &placement);
        violations.is_empty().then_some(Attempt {
            placement,
            left_over,
            breaks_soft_rules,
        })
    }
}
