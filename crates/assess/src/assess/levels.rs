//! The capacity results beyond the target, which only some outputs show.

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;
use headroom_solver::survival::{self, Level, Verdict, deeper};

use super::Assessment;
use super::variants::{Variant, variants};

/// The capacity of the tested placement for each number of failures. Read it through
/// [`CapacityOnly::with_levels`](super::CapacityOnly::with_levels).
#[derive(Debug, Clone, PartialEq)]
pub struct CapacityLevels {
    /// The results by ascending number of failures.
    pub levels: Vec<Level>,
    /// The results under other ways to count demand.
    pub variants: Vec<Variant>,
}

impl CapacityLevels {
    /// Continues beyond the target, and counts the failing scenarios within it.
    pub fn search(plan: &Plan, assessment: &Assessment, effort: Effort) -> CapacityLevels {
        budget::within(budget::verdict_limit(effort), || {
            let levels = all_levels(assessment, effort, effort != effort.to_decide(plan));
            CapacityLevels::with_variants(plan, assessment, levels, effort)
        })
    }

    /// The level of the target alone.
    pub fn at_target(plan: &Plan, assessment: &Assessment, effort: Effort) -> CapacityLevels {
        budget::within(budget::verdict_limit(effort), || {
            let target = assessment.target();
            let known = assessment.levels.iter().find(|level| level.failures == target).cloned();
            let level = known
                .unwrap_or_else(|| survival::level(&assessment.placement_state(), target, effort));
            let brief = effort.at_most(Effort::INTERACTIVE);
            CapacityLevels::with_variants(plan, assessment, vec![level], brief)
        })
    }

    fn with_variants(
        plan: &Plan,
        assessment: &Assessment,
        levels: Vec<Level>,
        effort: Effort,
    ) -> CapacityLevels {
        let tolerated = assessment.tolerated_in(&levels);
        CapacityLevels { variants: variants(plan, assessment, tolerated, effort), levels }
    }
}

fn all_levels(assessment: &Assessment, effort: Effort, recounts: bool) -> Vec<Level> {
    let (state, mut levels) = (assessment.placement_state(), assessment.levels.clone());
    levels.retain(|level| level.failures <= assessment.target());
    for level in &mut levels {
        if recounts && level.verdict == Verdict::Fails && !deeper::is_complete(level) {
            let counted = survival::level(&state, level.failures, effort);
            // The summary describes the worst set that the first search found.
            if counted.verdict == Verdict::Fails {
                *level = Level { worst: level.worst.take(), ..counted };
            }
        }
    }
    survival::extend_levels(&state, &mut levels, u32::MAX, effort);
    levels
}

impl Assessment {
    /// The assessment by which advice is ranked. If the target is survived, it also has the verdict of
    /// the next level.
    #[must_use]
    pub fn with_next_level(mut self, effort: Effort) -> Assessment {
        let target = self.target();
        let is_survived =
            |level: &Level| level.failures == target && level.verdict == Verdict::Survives;
        let state = self.placement_state();
        if self.levels.last().is_some_and(is_survived)
            && (target as usize) < self.cluster.failure_units.len()
        {
            let level = survival::level_until_failure(&state, target + 1, effort);
            drop(state);
            self.levels.push(level);
        }
        self
    }
}
