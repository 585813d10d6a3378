//! Chooses restart preferences for every scheduler mode that a cluster may use. Fixes and scripts share them.

use headroom_assess::scheduler::{
    PreferenceGoal, Preferences, effective, restart_preferences, with_preferences,
};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, Scheduler};
use headroom_solver::validate;

use super::recommendation::Baseline;

/// The preferences, and the modes that they are for. If none suit all possible modes, they are for
/// the one that the verdict assumes.
pub(crate) fn find(
    baseline: Baseline,
    goal: PreferenceGoal,
) -> Option<(Preferences, Vec<Scheduler>)> {
    let modes = possible_modes(baseline.plan);
    let preferences = for_modes(baseline, &modes, goal)?;
    if preferences.unresolved.is_empty() || modes.len() == 1 {
        return Some((preferences, modes));
    }
    let assumed = vec![effective(baseline.plan).scheduler];
    Some((for_modes(baseline, &assumed, goal)?, assumed))
}

pub(crate) fn possible_modes(plan: &Plan) -> Vec<Scheduler> {
    let (chosen, mut modes) = (effective(plan), plan.schedulers().to_vec());
    modes.retain(|mode| !matches!(mode, Scheduler::Any | Scheduler::ProxmoxDynamic));
    if chosen.is_stated || modes.is_empty() {
        modes = vec![chosen.scheduler];
    }
    modes
}

/// Finds preferences that work under all of these scheduler modes, by iterating to a fixed
/// point.
fn for_modes(baseline: Baseline, modes: &[Scheduler], goal: PreferenceGoal) -> Option<Preferences> {
    let Baseline { plan, assessment, effort } = baseline;
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    if modes.len() == 1 {
        return Some(restart_preferences(plan, cluster, placement, goal, effort));
    }
    // A preference for one mode may break another mode. The loop terminates because each VM
    // gets at most one preference.
    let mut combined = Preferences::default();
    let (mut unchanged_modes, mut next) = (0, modes.iter().cycle());
    while unchanged_modes < modes.len() {
        let mut variant = with_preferences(plan, cluster, &combined.list);
        variant.policy.scheduler = next.next().copied();
        let pinned = validate::cluster(&variant)?;
        let preferences = restart_preferences(&variant, &pinned, placement, goal, effort);
        // Restrictions are the same in every mode, and the first search finds them all.
        if combined.restrictions.is_empty() {
            combined.restrictions = preferences.restrictions;
        }
        if preferences.list.is_empty() {
            // No further mode can confirm the preferences for all of them.
            if goal == PreferenceGoal::Target
                && combined.list.is_empty()
                && !preferences.unresolved.is_empty()
            {
                return Some(Preferences { unresolved: preferences.unresolved, ..combined });
            }
            unchanged_modes += 1;
            combined.unresolved.extend(preferences.unresolved);
        } else {
            // The search has confirmed this mode with its new preferences.
            unchanged_modes = usize::from(preferences.unresolved.is_empty());
            combined.unresolved.clear();
            combined.list.extend(preferences.list);
        }
    }
    sort_by_key(&mut combined.list, |preference| preference.vm);
    sort_by_key(&mut combined.unresolved, |host| *host);
    combined.unresolved.dedup();
    Some(combined)
}
