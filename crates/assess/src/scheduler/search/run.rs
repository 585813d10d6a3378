//! The steps of a search: repairing a placement that fails, and improving one that passes.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::sorting::inserted;
use headroom_solver::cluster::{HostIndex, Placement};
use headroom_solver::packing::budget as request;

use super::faults::{Faults, Passing, Score, Tester};
use super::neighbors::Neighborhood;
use super::space::{Move, Rank, Space, after};
use crate::scheduler::budget::STEPS_PER_REQUEST_STEP;

/// A repair ends after this many steps without a lower score.
const REPAIR_PATIENCE: u64 = 600_000;

/// The state of one search. Each method stops when the tester's steps reach `limit`.
pub(super) struct Run<'a> {
    pub(super) space: &'a Space<'a>,
    pub(super) tester: Tester<'a>,
    /// The caller's own condition.
    pub(super) accepts: &'a dyn Fn(&Placement) -> bool,
    pub(super) limit: u64,
    /// The steps that the request's budget allows.
    pub(super) available: u64,
}

impl Run<'_> {
    pub(super) fn has_steps(&self) -> bool {
        self.tester.steps < self.limit.min(self.available) && !self.tester.is_overwhelmed
    }

    /// Runs `work` on a fraction of the remaining steps.
    pub(super) fn with_share<T>(&mut self, divisor: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let limit = self.limit;
        self.limit = self.tester.steps + limit.saturating_sub(self.tester.steps) / divisor;
        let result = work(self);
        self.limit = limit;
        result
    }

    /// Runs `work` on steps of its own.
    pub(super) fn with_steps<T>(&mut self, steps: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let (limit, before) = (self.limit, self.tester.steps);
        self.limit = self.available.min(before + steps);
        let result = work(self);
        self.limit = self.available.min(limit + (self.tester.steps - before));
        result
    }

    /// Runs the full checks, whatever steps remain.
    pub(super) fn verify(&mut self, placement: &Placement) -> Option<Passing> {
        let found = self.tester.verify(placement)?;
        // The condition may spend from the request's budget too, such as for ordering the moves.
        let (is_accepted, steps) = request::count_steps(|| (self.accepts)(placement));
        self.available = self.available.saturating_sub(steps * STEPS_PER_REQUEST_STEP);
        is_accepted.then_some(found)
    }

    /// Like [`Run::verify`], but faster for a placement that probably fails.
    pub(super) fn test(&mut self, placement: &Placement) -> Option<Passing> {
        self.seems_to_pass(placement).then(|| self.verify(placement))?
    }

    /// Whether the failures that the search watches show no fault.
    pub(super) fn seems_to_pass(&mut self, placement: &Placement) -> bool {
        self.tester.score(placement, 0).is_empty()
    }

    /// Greedy best-first search for a passing placement. Swaps are tried only where no move lowers the score.
    pub(super) fn repair(
        &mut self,
        starts: &[Placement],
        allows_drawbacks: bool,
    ) -> Option<Passing> {
        let mut frontier = Frontier { allows_drawbacks, ..Frontier::default() };
        if let Some(found) = self.visit(&mut frontier, starts.iter().cloned(), i64::MAX) {
            return Some(found);
        }
        // The lowest score so far, and the steps at which it was reached.
        let mut lowest: Option<(Score, u64)> = None;
        while self.has_steps() {
            let (score, _, position) = frontier.queue.pop_first()?;
            match lowest {
                Some((lowest, since)) if lowest <= score => {
                    (self.tester.steps - since < REPAIR_PATIENCE).then_some(())?;
                }
                _ => lowest = Some((score, self.tester.steps)),
            }
            let (placement, faults) = frontier.nodes[position].clone();
            let neighborhood = Neighborhood::new(self.space, &placement, &faults.hosts);
            let limit =
                if score.failures == 0 { i64::MAX } else { score.failures.saturating_mul(2) };
            for changes in [Neighborhood::moves, Neighborhood::swaps] {
                let neighbors =
                    changes(&neighborhood).into_iter().map(|moves| after(&placement, &moves));
                if let Some(found) = self.visit(&mut frontier, neighbors, limit) {
                    return Some(found);
                }
                if frontier.queue.first().is_some_and(|(next, ..)| *next < score) {
                    break;
                }
            }
        }
        None
    }

    /// Scores and queues the placements that are new, and returns the best one that passes.
    fn visit(
        &mut self,
        frontier: &mut Frontier,
        placements: impl Iterator<Item = Placement>,
        limit: i64,
    ) -> Option<Passing> {
        let mut best: Option<(Rank, Passing)> = None;
        for placement in placements {
            if !self.has_steps() {
                break;
            }
            if !frontier.seen.insert(self.space.canonical(&placement)) {
                continue;
            }
            let rank = self.space.rank(&placement);
            self.tester.steps += placement.0.len() as u64;
            if rank.has_drawbacks() && !frontier.allows_drawbacks
                || best.as_ref().is_some_and(|(best, _)| *best <= rank)
            {
                continue;
            }
            let mut faults = self.tester.score(&placement, limit);
            if faults.is_empty() {
                if let Some(found) = self.verify(&placement) {
                    best = Some((rank, found));
                    continue;
                }
                // The full checks may have added a failure to watch.
                faults = self.tester.score(&placement, limit);
            }
            frontier.queue.insert((faults.score, rank.moves, frontier.nodes.len()));
            frontier.nodes.push((placement, faults));
        }
        best.map(|(_, found)| found)
    }

    /// Makes as few of these moves as pass, in their order, by exponential search and bisection.
    pub(super) fn follow(&mut self, start: &Placement, moves: &[Move]) -> Option<Passing> {
        let (mut failing, mut passing, mut best) = (0, moves.len() + 1, None);
        while failing + 1 < passing && self.has_steps() {
            let count = match best {
                None => (2 * failing + 1).min(moves.len()),
                Some(_) => failing.midpoint(passing),
            };
            match self.test(&after(start, &moves[..count])) {
                Some(found) => (passing, best) = (count, Some(found)),
                None => failing = count,
            }
        }
        best
    }

    /// Makes those of the moves that keep a placement passing and add no drawback. It tries all of
    /// them, then each half, and so on.
    pub(super) fn absorb(&mut self, mut current: Passing, moves: &[Move]) -> Passing {
        let mut pending = std::collections::VecDeque::from([moves]);
        let mut drawbacks = self.space.rank(&current.placement).drawbacks;
        while let Some(part) =
            pending.pop_front().filter(|part| !part.is_empty() && self.has_steps())
        {
            let changed = after(&current.placement, part);
            let new_drawbacks = self.space.rank(&changed).drawbacks;
            self.tester.steps += changed.0.len() as u64;
            if new_drawbacks <= drawbacks
                && let Some(found) = self.test(&changed)
            {
                (current, drawbacks) = (found, new_drawbacks);
            } else if part.len() > 1 {
                pending.extend(part.chunks(part.len().div_ceil(2)));
            }
        }
        current
    }

    /// Undoes needless moves, and spreads the units whose hosts cost no move.
    pub(super) fn simplify(&mut self, found: Passing) -> Passing {
        let returns = self.space.returns(&found.placement);
        let found = self.absorb(found, &returns);
        if !self.space.origin.0.contains(&None) {
            return found;
        }
        let mut moves = self.space.leveling(&found.placement, 0);
        moves.retain(|(unit, _)| self.space.has_left_home(&found.placement, *unit));
        self.absorb(found, &moves)
    }

    /// Hill climbing among passing placements, toward a better rank.
    pub(super) fn polish(&mut self, mut current: Passing) -> Passing {
        while let Some(better) = self.better_neighbor(&current.placement) {
            current = better;
        }
        current
    }

    fn better_neighbor(&mut self, placement: &Placement) -> Option<Passing> {
        let mut fullest = self.space.emptiest_hosts(placement);
        fullest.reverse();
        let neighborhood = Neighborhood::new(self.space, placement, &fullest);
        let changes = [neighborhood.moves(), neighborhood.swaps()].concat();
        let ranks: BTreeSet<(Rank, usize)> = inserted(
            changes.iter().map(|moves| self.space.rank(&after(placement, moves))).zip(0..),
        );
        self.tester.steps += (changes.len() * placement.0.len()) as u64;
        for (_, position) in ranks.range(..(self.space.rank(placement), 0)) {
            if !self.has_steps() {
                break;
            }
            if let Some(found) = self.test(&after(placement, &changes[*position])) {
                return Some(found);
            }
        }
        None
    }
}

/// The placements of a best-first search.
#[derive(Default)]
struct Frontier {
    allows_drawbacks: bool,
    seen: Interner<Vec<Option<HostIndex>>>,
    nodes: Vec<(Placement, Faults)>,
    /// The score, the number of moves and the position of each node that is still to be expanded.
    queue: BTreeSet<(Score, usize, usize)>,
}
