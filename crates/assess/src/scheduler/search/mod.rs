//! The placement search, which chooses the hosts in every answer: the proposed placement, fixes by
//! moves, new VMs, the headroom, what-ifs and sizing.
//!
//! A placement *passes* if the checks that depend on it do, which are capacity, restart and rules.
//! Among those, the search prefers no newly broken soft rule, no newly empty host, few moves and an
//! even load, in this order (`space`).
//!
//! It starts from the current placement, from greedy distributions (`starts`) and from the capacity
//! solver's results. A best-first search over moves and swaps repairs those that fail (`run`), guided
//! by the memory that is missing after each failure (`faults`). Annealing then shortens the list of
//! moves (`anneal`).
//!
//! Invariant: a result has passed the full checks and the audit. Finding none proves nothing.

mod anneal;
mod faults;
mod neighbors;
mod run;
mod soft_rules;
mod space;
mod starts;
mod state;

pub use faults::Passing;

use headroom_model::base::Interner;
use headroom_model::model::{PlatformId, Scheduler, schedulers_of};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};
use headroom_solver::packing::budget as request;

use super::budget::{LONG_FACTOR, STEPS_PER_REQUEST_STEP};
use super::check::{CheckedPlacement, RestartState};
use super::even_spread::{FULL, Fill};
use super::simulator::Simulator;
use faults::Tester;
use run::Run;
use space::{Rank, Space, after};

/// The steps for VMs that need a host while all others stay.
const COMPLETION_STEPS: u64 = 3_000_000;
/// The same for the many counts that the headroom tries before it nears its result.
const BRIEF_COMPLETION_STEPS: u64 = 150_000;
/// The steps for a plan without a current placement, which each of its assessments may spend.
const PROPOSAL_STEPS: u64 = 5_000_000;
/// The steps for moves from a current placement.
const MOVE_STEPS: u64 = 10_000_000;
/// The further steps for annealing from the first placement, unless one with `FEW_MOVES` is known.
const GROWING_STEPS: u64 = 4_000_000;
/// The same if a passing placement is known, so that only its number of moves is at stake.
const IMPROVING_STEPS: u64 = 1_500_000;
/// All steps together, if a scheduler setting passes without any move.
const ALTERNATIVE_STEPS: u64 = 500_000;
/// That limit applies from this many VMs. The full search of a smaller cluster is quick.
const MIN_VMS_FOR_ALTERNATIVE: usize = 16;
const FEW_MOVES: usize = 4;

/// The further steps for shortening a list of moves. Only a long list that keeps shrinking takes them all.
const SHORTENING_STEPS: u64 = 50_000_000;

/// Assumption: hosts whose used shares of memory differ by up to 10 points are not worth a migration.
const BALANCED_GAP: i64 = FULL / 10;

const FILLS: [Fill; 6] = [
    Fill::Even,
    Fill::MostFree,
    Fill::EvenFromSmallest,
    Fill::FewestVms,
    Fill::SmallestHosts,
    Fill::LeastFree,
];

/// A search for the placement of one cluster, for its number of failures.
#[derive(Clone, Copy)]
pub struct Search<'a> {
    simulator: &'a Simulator,
    cluster: &'a Cluster,
    effort: Effort,
    accepts: &'a dyn Fn(&Placement) -> bool,
    checked: &'a [CheckedPlacement],
}

impl<'a> Search<'a> {
    /// Prepares a search. `effort` limits the capacity check of each placement.
    pub fn new(simulator: &'a Simulator, cluster: &'a Cluster, effort: Effort) -> Search<'a> {
        Search { simulator, cluster, effort, accepts: &|_| true, checked: &[] }
    }

    /// Adds a condition for passing, such as that the moves can be ordered.
    pub fn requiring(self, accepts: &'a dyn Fn(&Placement) -> bool) -> Search<'a> {
        Search { accepts, ..self }
    }

    /// Reuses these restart checks.
    pub(crate) fn knowing(self, checked: &'a [CheckedPlacement]) -> Search<'a> {
        Search { checked, ..self }
    }

    /// Finds hosts for the VMs that have none in service. All others stay.
    pub fn complete(self) -> Option<Passing> {
        self.complete_within(COMPLETION_STEPS)
    }

    /// The beginning of [`Search::complete`], which therefore finds hosts whenever this does.
    pub(crate) fn complete_briefly(self) -> Option<Passing> {
        self.complete_within(BRIEF_COMPLETION_STEPS)
    }

    fn complete_within(self, steps: u64) -> Option<Passing> {
        let space = Space::new(self.cluster, &|_| false);
        self.run(&space, steps, |run| {
            let mut starts = Vec::new();
            for fill in FILLS {
                let start = space.filled(&space.origin, fill);
                if starts.contains(&start) {
                    continue;
                }
                let found = if starts.is_empty() { run.verify(&start) } else { run.test(&start) };
                if found.is_some() {
                    return found;
                }
                starts.push(start);
            }
            for is_even in [true, false] {
                if let Some(start) =
                    space.around_large_vms(is_even).filter(|start| !starts.contains(start))
                    && let Some(found) = run.with_steps(steps, |run| run.test(&start))
                {
                    return Some(found);
                }
            }
            run.repair(&starts, true)
        })
    }

    /// Finds hosts for all VMs. The capacity solver supplies its placement from scratch, and the
    /// result of its fewest moves.
    pub fn place(
        self,
        planned: Option<&Placement>,
        fewest_moves: Option<&Placement>,
    ) -> Option<Passing> {
        let mut space = Space::new(self.cluster, &|_| true);
        let first = space.filled(&space.origin, Fill::Even);
        let is_new = space.origin.0.iter().all(Option::is_none);
        space.accepted = space.drawbacks(&first);
        if let Some(planned) = planned.filter(|_| is_new) {
            // The solver's placement shows which soft rules and preferences can be kept.
            let (possible, accepted) = (space.drawbacks(planned), &mut space.accepted);
            accepted.broken_soft_rules = accepted.broken_soft_rules.min(possible.broken_soft_rules);
            accepted.unmet_preferences = accepted.unmet_preferences.min(possible.unmet_preferences);
        }
        let is_alternative = self.has_setting_for(&first);
        let starts = [Some(first), fewest_moves.cloned()].into_iter().flatten().collect();
        self.run(&space, if is_new { PROPOSAL_STEPS } else { MOVE_STEPS }, |run| {
            if is_alternative {
                run.available = run.available.min(ALTERNATIVE_STEPS);
                run.limit = run.limit.min(run.available);
            }
            best_placement(run, starts, planned)
        })
    }

    /// Whether a placement that must pass in every start order fails, and would pass with a scheduler
    /// that weighs memory. Other placements then rarely pass, so only a long search budget pursues them.
    fn has_setting_for(self, placement: &Placement) -> bool {
        let simulator = self.simulator;
        let platform =
            if simulator.is_pacemaker { PlatformId::KvmPacemaker } else { PlatformId::Proxmox };
        let mut modes = schedulers_of(platform)
            .iter()
            .filter(|mode| !mode.counts_vms() && **mode != Scheduler::Any);
        let passes = || match CheckedPlacement::find(self.checked, placement) {
            Some(check) => check.state == RestartState::Pass,
            None => simulator.passes(self.cluster, placement),
        };
        simulator.takes_worst_order()
            && !simulator.has_long_budget
            && self.cluster.vms.len() >= MIN_VMS_FOR_ALTERNATIVE
            && !placement.0.contains(&None)
            && !passes()
            && modes.any(|mode| simulator.with_scheduler(*mode).passes(self.cluster, placement))
    }

    /// The moves that even out the load of a passing placement, the most effective first.
    ///
    /// Each passes by itself too. A repair has no move to spare, so none of its moves is undone.
    pub fn rebalance(self, may_move: &dyn Fn(UnitIndex) -> bool) -> Vec<(UnitIndex, HostIndex)> {
        let mut space = Space::new(self.cluster, may_move);
        space.accepted = space.drawbacks(&space.origin);
        let mut moves = space.leveling(&space.origin, BALANCED_GAP);
        if moves.is_empty() {
            return moves;
        }
        let balanced = self.run(&space, MOVE_STEPS, |run| {
            let current = run.verify(&space.origin)?;
            moves.retain(|step| {
                run.has_steps() && run.seems_to_pass(&after(&space.origin, &[*step]))
            });
            Some(run.absorb(current, &moves))
        });
        moves.retain(|(unit, host)| {
            balanced.as_ref().is_some_and(|found| found.placement.host_of(*unit) == Some(*host))
        });
        moves
    }

    /// Runs a search on at most `steps` steps of the request's budget.
    fn run(
        self,
        space: &Space,
        steps: u64,
        work: impl FnOnce(&mut Run) -> Option<Passing>,
    ) -> Option<Passing> {
        let factor = if self.simulator.has_long_budget { LONG_FACTOR } else { 1 };
        let available = request::remaining().saturating_mul(STEPS_PER_REQUEST_STEP);
        let mut run = Run {
            space,
            tester: Tester::new(self.simulator, self.cluster, self.checked, self.effort),
            accepts: self.accepts,
            limit: (factor * steps).min(available),
            available,
        };
        let found = work(&mut run);
        request::spend(run.tester.steps / STEPS_PER_REQUEST_STEP);
        found
    }
}

/// The best passing placement so far.
#[derive(Default)]
struct Best(Option<(Rank, Passing)>);

impl Best {
    /// Simplifies a result, and keeps it if it is then the best.
    fn offer(&mut self, run: &mut Run, found: Option<Passing>) {
        let Some(found) = found else { return };
        let found = run.with_share(6, |run| run.simplify(found));
        let rank = run.space.rank(&found.placement);
        if self.0.as_ref().is_none_or(|(best, _)| rank < *best) {
            self.0 = Some((rank, found));
        }
    }

    /// Whether it has no drawback, and takes at most this many moves.
    fn is_within(&self, moves: usize) -> bool {
        self.0.as_ref().is_some_and(|(rank, _)| !rank.has_drawbacks() && rank.moves <= moves)
    }
}

/// Tries ever larger departures from `starts`, which are the placements with the fewest moves.
fn best_placement(
    run: &mut Run,
    mut starts: Vec<Placement>,
    planned: Option<&Placement>,
) -> Option<Passing> {
    let (space, mut best) = (run.space, Best::default());
    for start in &starts {
        let found = run.verify(start);
        if found.is_some() && !space.rank(start).has_drawbacks() {
            return found;
        }
        best.offer(run, found);
    }
    let found = run.with_share(6, |run| run.repair(&starts, false));
    best.offer(run, found);
    let mut untested = Vec::new();
    if !best.is_within(2) {
        untested = try_sequences(run, &mut starts, &mut best);
    }
    if !best.is_within(FEW_MOVES) {
        let max_moves = best
            .0
            .as_ref()
            .filter(|(rank, _)| !rank.has_drawbacks())
            .map_or(usize::MAX, |(rank, _)| rank.moves - 1);
        let start = starts.iter().find(|start| run.tester.violations(start).is_empty());
        let steps = if max_moves == usize::MAX { GROWING_STEPS } else { IMPROVING_STEPS };
        let found = run.with_steps(steps, |run| anneal::find(run, start?, max_moves));
        best.offer(run, found);
    }
    if !best.is_within(usize::MAX) {
        let solved =
            planned.into_iter().flat_map(|planned| [space.aligned(planned), planned.clone()]);
        for start in FILLS.into_iter().map(|fill| space.refilled(fill)).chain(solved) {
            if !starts.contains(&start) {
                let found = run.test(&start);
                best.offer(run, found);
                starts.push(start);
            }
        }
    }
    // In a full cluster, a placement from scratch moves most VMs, whereas a sequence empties a few hosts.
    let has_current_hosts = space.origin.0.iter().any(Option::is_some);
    for end in untested.iter().filter(|_| has_current_hosts) {
        if !best.is_within(space.units.len() / 2) {
            let found = run.test(end);
            best.offer(run, found);
        }
    }
    if !best.is_within(usize::MAX) {
        let found = run.with_share(2, |run| run.repair(&starts, false));
        best.offer(run, found);
    }
    if best.0.is_none() {
        let found = run.repair(&starts, true).or_else(|| run.verify(planned?));
        best.offer(run, found);
    }
    let found = run.with_steps(SHORTENING_STEPS, |run| Some(anneal::shorten(run, best.0?.1)))?;
    Some(run.polish(found))
}

/// Tries leveling the load, and gathering the free memory on some hosts. The end of each sequence becomes a start.
/// Returns those ends that the steps did not reach.
fn try_sequences(run: &mut Run, starts: &mut Vec<Placement>, best: &mut Best) -> Vec<Placement> {
    let (space, mut untested) = (run.space, Vec::new());
    let Some(start) = starts.last().cloned() else {
        return untested;
    };
    let hosts = space.emptiest_hosts(&start);
    let unit_size =
        space.cluster.failure_units.iter().map(|unit| unit.hosts.len()).max().unwrap_or(1);
    let spares = space.cluster.target() as usize * unit_size;
    let ranges = [0..spares + 1, 0..spares, 0..hosts.len() / 2, 1..spares + 1, 2..spares + 2];
    let sources: Interner<&[HostIndex]> =
        ranges.into_iter().filter_map(|range| hosts.get(range)).collect();
    let gatherings = sources.into_iter().map(|sources| space.gathering(&start, sources));
    for moves in std::iter::once(space.leveling(&start, 0)).chain(gatherings) {
        let (found, has_steps) =
            run.with_share(3, |run| (run.follow(&start, &moves), run.has_steps()));
        let end = after(&start, &moves);
        if found.is_none() && !has_steps && !moves.is_empty() {
            untested.push(end.clone());
        }
        best.offer(run, found);
        starts.push(end);
    }
    untested
}
