//! Simulated annealing, which finds passing placements that take few moves.
//!
//! It changes one or two VMs at a time at random, and undoes the change unless the faults grow by less
//! than a random allowance. With a limit on the number of moves, a new move replaces an earlier one.
//! Each time a placement passes, the limit drops by one, or by more if the list of moves is very long.
//!
//! Invariant: every placement that it visits has the capacity with all hosts up, and obeys the rules.

use headroom_model::base::random::Xorshift;
use headroom_solver::cluster::{Dimension, FreeCapacity, HostIndex, Placement, Size, UnitIndex};

use super::faults::{Faults, Passing};
use super::run::Run;
use super::space::{Drawbacks, Space};

/// The steps of choosing and making one change.
const CHANGE_STEPS: u64 = 60;

/// While moves are added, each number of them gets this many steps without a new lowest score.
const GROWING_PATIENCE: u64 = 80_000;

/// Adding moves ends after this many numbers without a new lowest score.
const MAX_IDLE_ROUNDS: u32 = 6;

/// While moves are removed, the same for each move that remains, up to `MAX_PATIENT_MOVES`.
const PATIENCE_PER_MOVE: u64 = 130_000;
const MAX_PATIENT_MOVES: usize = 12;

/// A longer list of moves gets a second attempt at each number.
const MAX_MOVES_FOR_ONE_ATTEMPT: usize = 8;

/// Ordering the moves for each shorter list is slow beyond this many. The limit then also drops by a
/// part of the excess.
const MAX_MOVES_FOR_SINGLE_STEPS: usize = 1_024;
const EXCESS_DIVISOR: usize = 4;

/// The random hosts among which a destination is chosen.
const DESTINATION_SAMPLES: usize = 4;

/// Finds a passing placement near `start` that takes at most `max_moves`. It allows one more move
/// whenever it makes no progress.
pub(super) fn find(run: &mut Run, start: &Placement, max_moves: usize) -> Option<Passing> {
    if !run.tester.violations(start).is_empty() {
        return None;
    }
    let mut annealer = Annealer::new(run, start);
    let (mut allowed, mut idle_rounds) = (annealer.moved.len(), 0);
    while allowed < max_moves && idle_rounds < MAX_IDLE_ROUNDS && run.has_steps() {
        allowed = max_moves.min(annealer.moved.len().max(allowed) + 1 + allowed / 8);
        let lowest = annealer.lowest;
        if let Some(found) = annealer.solve(run, allowed, GROWING_PATIENCE) {
            return Some(found);
        }
        idle_rounds = if annealer.lowest < lowest { 0 } else { idle_rounds + 1 };
    }
    None
}

/// Replaces a passing placement with ones that take ever fewer moves.
pub(super) fn shorten(run: &mut Run, mut best: Passing) -> Passing {
    let (mut annealer, mut has_failed) = (Annealer::new(run, &best.placement), false);
    let mut max_stride = usize::MAX;
    // The first stage of the search has tried single moves.
    while annealer.moved.len() > 2 && run.has_steps() {
        let excess = annealer.moved.len().saturating_sub(MAX_MOVES_FOR_SINGLE_STEPS);
        let stride = max_stride.min(1 + excess / EXCESS_DIVISOR);
        let max_moves = annealer.moved.len() - stride;
        let patience = PATIENCE_PER_MOVE * max_moves.min(MAX_PATIENT_MOVES) as u64;
        annealer.lowest = i64::MAX;
        match (0..stride)
            .try_for_each(|_| annealer.undo_cheapest_move(run))
            .and_then(|()| annealer.solve(run, max_moves, patience))
        {
            Some(found) => (best, has_failed) = (found, false),
            None if has_failed || max_moves < MAX_MOVES_FOR_ONE_ATTEMPT => break,
            None => {
                annealer =
                    Annealer { random: annealer.random, ..Annealer::new(run, &best.placement) };
                (has_failed, max_stride) = (stride == 1, stride.div_ceil(4));
            }
        }
    }
    best
}

/// The placement that the search is at.
struct Annealer<'a> {
    space: &'a Space<'a>,
    placement: Placement,
    free: FreeCapacity<'a>,
    /// The units that may move, by host.
    by_host: Vec<Vec<UnitIndex>>,
    /// The units that have left their current host.
    moved: Vec<UnitIndex>,
    /// Each unit of the change that is being tried, with its earlier host.
    trail: Vec<(UnitIndex, HostIndex)>,
    /// The drawbacks of the start, to which no result may add.
    drawbacks: Drawbacks,
    /// The largest allowance in MiB, which is the average memory of a VM.
    max_allowance: i64,
    /// Whether the scheduler chooses hosts by their number of VMs.
    is_counting: bool,
    /// The lowest score so far.
    lowest: i64,
    random: Xorshift,
}

impl<'a> Annealer<'a> {
    fn new(run: &Run<'a>, start: &Placement) -> Annealer<'a> {
        let (space, is_counting) = (run.space, run.tester.counts_vms());
        let mut by_host = space.units_by_host(start);
        for units in &mut by_host {
            units.retain(|unit| space.has_left_home(start, *unit) || space.moves_freely(*unit));
        }
        let memory: i64 = space.units.iter().map(|unit| space.memory(*unit) >> 10).sum();
        Annealer {
            space,
            placement: start.clone(),
            free: space.free(start, true),
            by_host,
            moved: space.returns(start).into_iter().map(|(unit, _)| unit).collect(),
            trail: Vec::new(),
            is_counting,
            lowest: i64::MAX,
            drawbacks: space.rank(start).drawbacks,
            max_allowance: memory / space.units.len().max(1) as i64,
            random: Xorshift::new(0x9e37_79b9_7f4a_7c15),
        }
    }

    /// Changes the placement until it passes, or makes no more progress.
    fn solve(&mut self, run: &mut Run, max_moves: usize, patience: u64) -> Option<Passing> {
        let mut faults = run.tester.estimate(&self.placement, i64::MAX);
        let (mut since, mut is_new) = (run.tester.steps, true);
        while run.has_steps() && run.tester.steps - since < patience {
            if faults.is_empty() && std::mem::take(&mut is_new) {
                if self.space.rank(&self.placement).drawbacks <= self.drawbacks
                    && let Some(found) = run.verify(&self.placement)
                {
                    return Some(found);
                }
                // The full checks may have added a failure to watch.
                faults = run.tester.estimate(&self.placement, i64::MAX);
            }
            run.tester.steps += CHANGE_STEPS;
            if let Some(changed) = self.try_change(run, &faults, max_moves) {
                (faults, is_new) = (changed, true);
            }
            if faults.score.failures < self.lowest {
                (self.lowest, since) = (faults.score.failures, run.tester.steps);
            }
        }
        None
    }

    /// Makes a random change, and returns its faults if it is kept.
    fn try_change(&mut self, run: &mut Run, faults: &Faults, max_moves: usize) -> Option<Faults> {
        self.trail.clear();
        // The square makes small allowances more frequent. It is below 1,024, which converts MiB to KiB.
        let share = self.random.below(32).pow(2) as i64;
        let limit = faults.score.failures.saturating_add(self.max_allowance * share);
        if self.change(&faults.hosts, max_moves).is_some() {
            let changed = run.tester.estimate(&self.placement, limit);
            if changed.score.failures <= limit {
                return Some(changed);
            }
        }
        self.undo();
        None
    }

    /// Moves a random unit. Another makes way for it if necessary, and others return if the moves are too many.
    fn change(&mut self, suspects: &[HostIndex], max_moves: usize) -> Option<()> {
        let (unit, to) = match self.random.below(16) {
            0..6 => {
                self.make_room(max_moves)?;
                self.pick_tight_fit(suspects)?
            }
            12.. if self.is_counting => {
                self.make_room(max_moves)?;
                self.pick_small_unit(suspects)?
            }
            _ => {
                let unit = self.pick_unit(suspects)?;
                if !self.moved.contains(&unit) {
                    self.make_room(max_moves)?;
                }
                (unit, self.pick_destination(unit)?)
            }
        };
        let from = self.placement.host_of(unit).filter(|from| *from != to)?;
        if self.free.accepts(self.space.claim(unit), to) {
            self.relocate(unit, to)?;
        } else {
            self.swap(unit, from, to)?;
        }
        if self.moved.len() > max_moves {
            self.return_random_unit()?;
        }
        (self.moved.len() <= max_moves).then_some(())
    }

    /// Returns a random unit to its current host, if no further move is allowed.
    fn make_room(&mut self, max_moves: usize) -> Option<()> {
        if self.moved.len() < max_moves { Some(()) } else { self.return_random_unit() }
    }

    /// A host that has a fault, is nearly empty, has lost a unit, or is any other.
    fn pick_source(&mut self, suspects: &[HostIndex]) -> Option<HostIndex> {
        match self.random.below(8) {
            0..=2 if !suspects.is_empty() => self.random.pick(suspects),
            3 | 4 if !self.moved.is_empty() => {
                self.space.origin.host_of(self.random.pick(&self.moved)?)
            }
            5 | 6 => self.sample_hosts().max_by_key(|host| self.free_memory(*host)),
            _ => self.random.pick(&self.space.hosts),
        }
    }

    /// A random destination, and the largest unit of a source that it accepts.
    fn pick_tight_fit(&mut self, suspects: &[HostIndex]) -> Option<(UnitIndex, HostIndex)> {
        let (from, to) = (self.pick_source(suspects)?, self.random.pick(&self.space.hosts)?);
        let fitting = self.by_host[from]
            .iter()
            .filter(|unit| self.free.accepts(self.space.claim(**unit), to));
        Some((*fitting.max_by_key(|unit| self.space.memory(**unit))?, to))
    }

    /// A small unit for a host with a fault, which keeps a scheduler that counts VMs from choosing that host.
    fn pick_small_unit(&mut self, suspects: &[HostIndex]) -> Option<(UnitIndex, HostIndex)> {
        let from = self.random.pick(&self.space.hosts)?;
        let unit = self.by_host[from].iter().min_by_key(|unit| self.space.memory(**unit))?;
        Some((*unit, self.random.pick(suspects)?))
    }

    /// A unit that has moved, or one of a source.
    fn pick_unit(&mut self, suspects: &[HostIndex]) -> Option<UnitIndex> {
        if !self.moved.is_empty() && self.random.below(4) == 0 {
            return self.random.pick(&self.moved);
        }
        let host = self.pick_source(suspects)?;
        // Large VMs do more in one move.
        let draws = 1 + self.random.below(4);
        let units = (0..draws).filter_map(|_| self.random.pick(&self.by_host[host]));
        units.max_by_key(|unit| self.space.memory(*unit))
    }

    /// The fullest or the emptiest of a few hosts. One that accepts the unit takes precedence.
    fn pick_destination(&mut self, unit: UnitIndex) -> Option<HostIndex> {
        let from = self.placement.host_of(unit)?;
        let (claim, sign) =
            (self.space.claim(unit), if self.random.below(3) == 0 { -1 } else { 1 });
        let hosts =
            self.sample_hosts().filter(|host| *host != from && self.free.is_legal(claim, *host));
        hosts.min_by_key(|host| (!self.free.accepts(claim, *host), sign * self.free_memory(*host)))
    }

    fn sample_hosts(&mut self) -> impl Iterator<Item = HostIndex> + use<> {
        let hosts: [_; DESTINATION_SAMPLES] =
            std::array::from_fn(|_| self.random.pick(&self.space.hosts));
        hosts.into_iter().flatten()
    }

    fn free_memory(&self, host: HostIndex) -> i64 {
        self.free.on_host(host)[Dimension::Memory]
    }

    /// Exchanges a unit with a random one of another host.
    fn swap(&mut self, unit: UnitIndex, from: HostIndex, to: HostIndex) -> Option<()> {
        let other = self.random.pick(&self.by_host[to])?;
        self.trail.push((unit, from));
        self.set_host(unit, to);
        self.relocate(other, from)?;
        Size::ZERO.fits(self.free.on_host(to)).then_some(())
    }

    fn return_random_unit(&mut self) -> Option<()> {
        let unit = self.random.pick(&self.moved)?;
        self.relocate(unit, self.space.origin.host_of(unit)?)
    }

    /// Undoes the move whose absence causes the least faults. `None` if no unit can return, or if the
    /// steps run out.
    fn undo_cheapest_move(&mut self, run: &mut Run) -> Option<()> {
        let (mut best, mut lowest) = (None, i64::MAX);
        for unit in self.moved.clone() {
            run.has_steps().then_some(())?;
            self.trail.clear();
            if self.relocate(unit, self.space.origin.host_of(unit)?).is_some() {
                let score = run.tester.estimate(&self.placement, lowest).score.failures;
                self.undo();
                if score < lowest {
                    (best, lowest) = (Some(unit), score);
                }
            }
            if lowest == 0 {
                break;
            }
        }
        self.relocate(best?, self.space.origin.host_of(best?)?)
    }

    /// Moves a unit as part of the present change. `None` if the host does not accept it.
    fn relocate(&mut self, unit: UnitIndex, to: HostIndex) -> Option<()> {
        self.free.accepts(self.space.claim(unit), to).then_some(())?;
        self.trail.push((unit, self.placement.host_of(unit)?));
        self.set_host(unit, to);
        Some(())
    }

    fn undo(&mut self) {
        while let Some((unit, host)) = self.trail.pop() {
            self.set_host(unit, host);
        }
    }

    fn set_host(&mut self, unit: UnitIndex, to: HostIndex) {
        let claim = self.space.claim(unit);
        if let Some(from) = self.placement.0[unit].replace(to) {
            self.free.take_back(claim, from, 1);
            self.by_host[from].retain(|other| *other != unit);
        }
        self.free.put(claim, to, 1);
        self.by_host[to].push(unit);
        self.moved.retain(|other| *other != unit);
        if self.space.origin.host_of(unit).is_some_and(|home| home != to) {
            self.moved.push(unit);
        }
    }
}
