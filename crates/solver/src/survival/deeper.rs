//! Chooses the failure counts to analyze after the quick assessment, and their order.
//!
//! Counts go up to three or to the target, and further while every set survives. The web app
//! analyzes small counts immediately and leaves the others to its worker. Both use this module, so
//! they agree on the remaining work.
//!
//! Invariant: a pass visits the counts in ascending order, each at most once, and never repeats a
//! level whose sets are all decided.

use headroom_model::settings::Effort;

use crate::survival::{Level, PlacementState, Verdict, all_survive_by_bounds, level, test_count};

/// Maximum number of failure sets for a quick result. Three failures among twelve hosts give 220.
const MAX_QUICK_SETS: u64 = 300;

/// Analyzes the undecided levels that are small enough for a quick result.
pub fn count_small(state: &PlacementState, levels: &mut Vec<Level>) {
    let mut from = 0;
    while let Some(failures) = next(state, levels, from) {
        from = failures + 1;
        let set_count = test_count(state, failures);
        if set_count > MAX_QUICK_SETS && !all_survive_by_bounds(state, failures) {
            return;
        }
        // If every set was already tested, only a higher effort can decide the level.
        if find_level(levels, failures).is_some_and(|level| level.tested == level.sets) {
            continue;
        }
        let effort = Effort { sets: MAX_QUICK_SETS, ..Effort::INTERACTIVE };
        put(levels, level(state, failures, effort));
    }
}

/// Analyzes every undecided level. `on_progress` receives each number of failures twice, with
/// `None` before the analysis and with the level afterward.
pub fn count(
    state: &PlacementState,
    levels: &mut Vec<Level>,
    effort: Effort,
    on_progress: &mut dyn FnMut(u32, Option<&Level>),
) {
    count_small(state, levels);
    let mut from = 0;
    while let Some(failures) = next(state, levels, from) {
        on_progress(failures, None);
        let level = level(state, failures, effort);
        on_progress(failures, Some(&level));
        put(levels, level);
        from = failures + 1;
    }
}

/// The next number of failures, at least `from`, that is not fully analyzed. `None` if no work
/// remains. Smaller numbers are not revisited.
pub fn next(state: &PlacementState, levels: &[Level], from: u32) -> Option<u32> {
    let unit_count = state.cluster.failure_units.len() as u32;
    let min_depth = Effort::THOROUGH.failures.max(state.cluster.failures);
    for failures in 0..=unit_count {
        let existing = find_level(levels, failures);
        if failures >= from && !existing.is_some_and(is_complete) {
            return Some(failures);
        }
        if failures >= min_depth && existing.is_none_or(|level| level.verdict != Verdict::Survives)
        {
            return None;
        }
    }
    None
}

/// Replaces the level that has the same number of failures, or appends `level` if there is none.
pub fn put(levels: &mut Vec<Level>, level: Level) {
    let existing = levels.iter_mut().find(|existing| existing.failures == level.failures);
    match existing {
        Some(existing) => *existing = level,
        None => levels.push(level),
    }
}

fn find_level(levels: &[Level], failures: u32) -> Option<&Level> {
    levels.iter().find(|level| level.failures == failures)
}

/// Whether every set of the level was tested and decided.
pub fn is_complete(level: &Level) -> bool {
    level.tested == level.sets && level.survived + level.failed == level.tested
}
