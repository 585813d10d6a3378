//! Alternatives to the current placement: other placements, and restart preferences.

use headroom_assess::assess::Answers;
use headroom_assess::assess::Basis;
use headroom_assess::scheduler::Preferences;
use headroom_model::model::Scheduler;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{HostIndex, Placement, Planned};
use headroom_solver::placement::{self, Answer};

use super::Analysis;
use crate::advice::moves::Advice;
use crate::advice::preferences;
use crate::advice::recommendation::{Baseline, Checked, record};

/// The placements that an administrator can choose from.
#[non_exhaustive]
pub struct PlacementChoices {
    /// The result of the fewest moves, if moves are needed and were found.
    pub fewest_moves: Option<PlacementChoice>,
    /// The planned placement and, if that keeps hosts empty, an even one.
    pub planned: Vec<PlacementChoice>,
}

/// A placement, and the number of failures that it survives.
#[non_exhaustive]
pub struct PlacementChoice {
    /// The host of each VM.
    pub placement: Placement,
    /// The hosts that it keeps empty.
    pub spares: Vec<HostIndex>,
    /// The number of failures tolerated. `None` if the placement is infeasible even without a
    /// failure.
    pub tolerated: Option<u32>,
}

impl PlacementChoices {
    pub(super) fn new(answers: &Answers, moves: &Advice, effort: Effort) -> PlacementChoices {
        let choice = |placement: Placement, spares: &[HostIndex]| PlacementChoice {
            tolerated: answers.tolerated_by(&placement, effort),
            placement,
            spares: spares.to_vec(),
        };
        let planned_choice = |planned: &Planned| choice(planned.placement.clone(), &planned.spares);
        let mut planned = Vec::new();
        if let Answer::Placed(best) = &answers.planned {
            planned.push(planned_choice(best));
            // A placement for zero failures keeps no host empty.
            if !best.spares.is_empty()
                && let Answer::Placed(even) = placement::plan(&answers.cluster, 0, effort)
            {
                planned.push(planned_choice(&even));
            }
        }
        let fewest_moves = match moves {
            Advice::Moves(moves) => Some(choice(moves.leads_to(&answers.cluster), &[])),
            _ => None,
        };
        PlacementChoices { fewest_moves, planned }
    }
}

impl Analysis<'_> {
    /// The fewest restart preferences with which the platform's scheduler succeeds after any single
    /// host failure. They cover each of [`Analysis::preference_schedulers`]. Each call searches again.
    pub fn restart_preferences(&self) -> Option<Preferences> {
        self.preferences_with_schedulers().map(|(preferences, _)| preferences)
    }

    /// The preferences, and the schedulers that they are for. If none suit all of
    /// [`Analysis::preference_schedulers`], they are for the scheduler that the verdict assumes.
    pub fn preferences_with_schedulers(&self) -> Option<(Preferences, Vec<Scheduler>)> {
        preferences::find(Baseline::new(self.plan(), self.target_answers()?, self.effort()))
    }

    /// Checks the installation of restart preferences, in the placement that they were made for.
    pub fn check_preferences(&self, preferences: &Preferences) -> Option<Checked> {
        let (plan, answers) = (self.plan(), self.target_answers()?);
        let mut changes = record::preferences(plan, &answers.cluster, preferences);
        if !changes.is_empty() && answers.basis == Basis::Planned {
            changes.splice(..0, record::moves_to(plan, &answers.cluster, &answers.placement));
        }
        Baseline::new(plan, answers, self.effort()).check(changes).ok()
    }

    /// The plan's scheduler or, if it specifies none, each mode of its platform that decides by
    /// configured sizes.
    pub fn preference_schedulers(&self) -> Vec<Scheduler> {
        preferences::possible_modes(self.plan())
    }
}
