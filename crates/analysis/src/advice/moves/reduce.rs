//! Removes unnecessary moves by undoing them in chunks of halving size, as in delta debugging.
//!
//! Invariant: the state still reaches the goal afterward.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::UnitIndex;

use super::destinations::relative_size;
use super::goal::Goal;
use super::state::MoveState;

/// Undoes as many moves as the test budget allows. Small units return first, so that a few large
/// moves remain.
pub(super) fn reduce(state: &mut MoveState, goal: &mut Goal) {
    let mut chunk_size = state.moved().len().div_ceil(2);
    while chunk_size > 0 {
        let mut moved = state.moved();
        sort_by_key(&mut moved, |unit| (relative_size(state, *unit), *unit));
        let mut reduced = false;
        for units in moved.chunks(chunk_size) {
            if goal.tests_left == 0 {
                return;
            }
            reduced |= try_undo(state, goal, units);
        }
        // Repeat single moves until none can be undone, because each may free capacity for another.
        if chunk_size > 1 || !reduced {
            chunk_size /= 2;
        }
    }
}

/// Returns these units to their original hosts if the goal is still reached then. Returns whether
/// it did.
fn try_undo(state: &mut MoveState, goal: &mut Goal, units: &[UnitIndex]) -> bool {
    let mut redo = Vec::new();
    for unit in units {
        redo.push((*unit, state.host_of(*unit)));
        state.move_unit(*unit, state.home_of(*unit));
    }
    if state.is_legal() && goal.is_reached(state) {
        return true;
    }
    for (unit, host) in redo.into_iter().rev() {
        state.move_unit(unit, host);
    }
    false
}
