//! Derives the times of the steps of a what-if, and the steps that a script can run.

use std::time::Duration;

use headroom_migration::migration_times;

use crate::advice::moves::{Move, MoveMethod, move_times};
use crate::what_if::{Steps, WhatIf};

/// Returns the moves, with a time filled in for starting each VM that HA would leave down.
pub fn timed_moves(steps: &Steps) -> Vec<Move> {
    let times = move_times(&steps.assessment.cluster, &migration_times(&steps.plan));
    let mut moves = steps.moves.steps.clone();
    for step in &mut moves {
        if [step.time.way, times[step.unit].way] == [MoveMethod::Start; 2] {
            step.time = times[step.unit];
        }
    }
    moves
}

/// Counts the moves before the first VM start.
pub fn leading_move_count(result: &WhatIf) -> u64 {
    let steps = result.steps.iter().flat_map(|steps| &steps.moves.steps);
    steps.take_while(|step| step.time.way != MoveMethod::Start).count() as u64
}

/// Whether some VM starts only after a move that follows the start of another.
pub fn has_move_between_starts(result: &WhatIf) -> bool {
    let steps = result.steps.iter().flat_map(|steps| &steps.moves.steps);
    let mut starts = steps.map(|step| step.time.way == MoveMethod::Start);
    // Each search continues where the previous one ended.
    [true, false, true].into_iter().all(|wanted| starts.any(|is_start| is_start == wanted))
}

/// The time of all steps, or `None` if that of one is unknown. The moves of a drain overlap.
pub fn total_time(steps: &Steps) -> Option<Duration> {
    let in_sequence =
        timed_moves(steps).iter().map(|step| step.time.total).sum::<Option<Duration>>()?;
    Some(if steps.automatic_count.is_some() { steps.moves.total } else { in_sequence })
}
