//! Orders moves by greedy list scheduling.
//!
//! A unit moves as soon as its destination has capacity. A deadlock is broken by a detour through a
//! third host, which adds one move, or several if a large unit waits for small ones.
//!
//! Invariant: each step fits when it is made, and each unit makes at most one detour.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{HostIndex, Size, UnitIndex};
use headroom_solver::packing::budget;

use super::destinations::relative_size;
use super::state::MoveState;

/// Passing over this many waiting moves counts as one step of the budget.
const MOVES_PER_STEP: u64 = 256;

/// An order of moves.
pub(super) struct Sequence {
    /// The `(unit, destination)` pairs, in execution order.
    pub(super) steps: Vec<(UnitIndex, HostIndex)>,
    /// Moves that no order was found for.
    pub(super) stuck: Vec<(UnitIndex, HostIndex)>,
}

/// A move that is still to be made.
struct PendingMove {
    unit: UnitIndex,
    to: HostIndex,
    size: i64,
    has_detoured: bool,
    /// Whether it can be made now.
    fits: bool,
}

/// Whether the moves from `state` can be made without waiting for one another.
pub(super) fn fit_in_any_order(state: &MoveState, moves: &[(UnitIndex, HostIndex)]) -> bool {
    let mut arrivals = vec![Size::ZERO; state.cluster.hosts.len()];
    moves.iter().all(|&(unit, to)| {
        let claim = &state.cluster.kind_of(unit).running;
        arrivals[to] += claim.demand;
        state.cluster.hard_exclusions(claim).is_empty()
            && state.cluster.is_allowed(claim, to)
            && arrivals[to].fits(state.placement.before.obeyed.on_host(to))
    })
}

/// Orders these moves from `state`, in which all units are on their original hosts. It spends steps
/// of the budget, but always finishes, so that an empty budget ends only the search that calls it.
pub(super) fn order_moves(mut state: MoveState, moves: &[(UnitIndex, HostIndex)]) -> Sequence {
    let mut waiting = Vec::from_iter(moves.iter().map(|&(unit, to)| PendingMove {
        unit,
        to,
        size: relative_size(&state, unit),
        has_detoured: false,
        fits: state.can_move(unit, to),
    }));
    // Small units make detours first.
    sort_by_key(&mut waiting, |pending| (pending.size, pending.unit));
    let (mut steps, mut passed_over) = (Vec::new(), 0);
    while !waiting.is_empty() {
        passed_over += waiting.len() as u64;
        if let Some(next) = next_step(&state, &waiting) {
            let PendingMove { unit, to, .. } = waiting.remove(next);
            make_move(&mut state, &mut waiting, unit, to);
            steps.push((unit, to));
            continue;
        }
        let single = single_detour(&mut state, &waiting).map(|single| vec![single]);
        let Some(detours) = single.or_else(|| multiple_detours(&mut state, &waiting)) else {
            break;
        };
        for (index, via) in detours {
            let unit = waiting[index].unit;
            make_move(&mut state, &mut waiting, unit, via);
            steps.push((unit, via));
            waiting[index].has_detoured = true;
        }
    }
    budget::spend(passed_over / MOVES_PER_STEP);
    sort_by_key(&mut waiting, |pending| pending.unit);
    Sequence { steps, stuck: waiting.iter().map(|pending| (pending.unit, pending.to)).collect() }
}

/// Moves a unit, and updates the waiting moves that this can affect.
fn make_move(state: &mut MoveState, waiting: &mut [PendingMove], unit: UnitIndex, to: HostIndex) {
    let from = state.host_of(unit);
    let has_rules = !state.cluster.kind_of(unit).running.exclusions.is_empty();
    state.move_unit(unit, to);
    for pending in waiting {
        // Only the destination loses capacity, and only the source gains some.
        let affecting_host = if pending.fits { to } else { from };
        if has_rules || pending.to == affecting_host || pending.unit == unit {
            pending.fits = state.can_move(pending.unit, pending.to);
        }
    }
}

/// The index of the next move that fits now. Moves that fix a violation come first, and then larger
/// units.
fn next_step(state: &MoveState, waiting: &[PendingMove]) -> Option<usize> {
    let fits = |index: &usize| waiting[*index].fits;
    if state.is_legal() {
        // Only the size counts, and `waiting` is sorted by it.
        let size = waiting[(0..waiting.len()).rfind(fits)?].size;
        return (waiting.partition_point(|pending| pending.size < size)..waiting.len()).find(fits);
    }
    let possible = (0..waiting.len()).filter(fits);
    possible.min_by_key(|index| {
        let PendingMove { unit, size, .. } = waiting[*index];
        let fixes_violation = state.is_forbidden(unit)
            || state.is_overfull(state.host_of(unit))
            || state.is_in_conflict(unit);
        (!fixes_violation, -size, unit)
    })
}

/// Finds the smallest waiting unit whose detour unblocks another move. Returns its index in
/// `waiting` and the temporary host.
///
/// All moves are blocked on entry. A detour can therefore only unblock moves to the host that it
/// leaves, and the choice of temporary host does not matter. With anti-affinity by fault domain or
/// site, neither is true, so all combinations are tried.
fn single_detour(state: &mut MoveState, waiting: &[PendingMove]) -> Option<(usize, HostIndex)> {
    let has_domain_rules = state.cluster.has_location_exclusion();
    let hosts: Vec<HostIndex> = state.cluster.hosts_in_service().collect();
    let mut inbound: Vec<Vec<usize>> = vec![Vec::new(); state.cluster.hosts.len()];
    for (index, pending) in waiting.iter().enumerate() {
        inbound[pending.to].push(index);
    }
    let all_moves: Vec<usize> = (0..waiting.len()).collect();
    for (index, pending) in waiting.iter().enumerate().filter(|(_, pending)| !pending.has_detoured)
    {
        let origin = state.host_of(pending.unit);
        let others = if has_domain_rules { &all_moves } else { &inbound[origin] };
        let mut candidates = hosts.iter().filter(|host| !others.is_empty() && **host != origin);
        while let Some(host) = candidates.find(|host| state.can_move(pending.unit, **host)) {
            state.move_unit(pending.unit, *host);
            let mut others = others.iter().filter(|other| **other != index);
            let unblocks =
                others.any(|other| state.can_move(waiting[*other].unit, waiting[*other].to));
            state.move_unit(pending.unit, origin);
            if unblocks {
                return Some((index, *host));
            }
            if !has_domain_rules {
                break;
            }
        }
    }
    None
}

/// The shortest list of detours that clears the destination of some waiting move, as `(index in
/// waiting, temporary host)` pairs.
fn multiple_detours(
    state: &mut MoveState,
    waiting: &[PendingMove],
) -> Option<Vec<(usize, HostIndex)>> {
    // Try only the smallest units, because any completed move frees capacity for the others.
    const MAX_CANDIDATES: usize = 64;
    let options = (0..waiting.len().min(MAX_CANDIDATES))
        .filter_map(|index| clear_destination(state, waiting, index));
    options.min_by_key(Vec::len)
}

/// The detours, largest unit first, after which `waiting[index]` fits on its destination. Returns
/// `None` if they are not enough. Leaves the placement unchanged.
fn clear_destination(
    state: &mut MoveState,
    waiting: &[PendingMove],
    index: usize,
) -> Option<Vec<(usize, HostIndex)>> {
    let PendingMove { unit, to, .. } = waiting[index];
    let hosts: Vec<HostIndex> = state.cluster.hosts_in_service().collect();
    let mut moved: Vec<(usize, HostIndex)> = Vec::new();
    for (other, pending) in waiting.iter().enumerate().rev() {
        if state.can_move(unit, to) {
            break;
        }
        if other == index || pending.has_detoured || state.host_of(pending.unit) != to {
            continue;
        }
        let mut candidates = hosts.iter().copied();
        if let Some(via) = candidates.find(|host| state.can_move(pending.unit, *host)) {
            state.move_unit(pending.unit, via);
            moved.push((other, via));
        }
    }
    let fits = state.can_move(unit, to);
    for (other, _) in moved.iter().rev() {
        state.move_unit(waiting[*other].unit, to);
    }
    fits.then_some(moved)
}
