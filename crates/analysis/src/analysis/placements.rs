//! Alternatives to the current placement: other placements, and restart preferences.

use super::Analysis;
use crate::advice::moves::Advice;
use crate::assess::Answers;
use crate::base::sorting::sort_by_key;
use crate::cluster::{HostIndex, Placement, Planned};
use crate::model::Scheduler;
use crate::placement::{self, Answer};
use crate::scheduler::{Preferences, effective, restart_preferences, with_preferences};
use crate::settings::Effort;
use crate::validate;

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
    /// `None`: it does not work even without a failure.
    pub tolerated: Option<u32>,
}

impl PlacementChoices {
    pub(super) fn new(answers: &Answers, moves: &Advice, effort: Effort) -> PlacementChoices {
        let choice = |placement: Placement, spares: &[HostIndex]| PlacementChoice {
            tolerated: answers.tolerated_by(&placement, effort),
            placement,
            spares: spares.to_vec(),
        };
        let of_planned = |planned: &Planned| choice(planned.placement.clone(), &planned.spares);
        let mut planned = Vec::new();
        if let Answer::Placed(first) = &answers.planned {
            planned.push(of_planned(first));
            // A placement for zero failures keeps no host empty.
            if !first.spares.is_empty()
                && let Answer::Placed(even) = placement::plan(&answers.cluster, 0, effort)
            {
                planned.push(of_planned(&even));
            }
        }
        let fewest_moves = match moves {
            Advice::Moves(found) => Some(choice(found.leads_to(&answers.cluster), &[])),
            _ => None,
        };
        PlacementChoices {
            fewest_moves,
            planned,
        }
    }
}

impl Analysis<'_> {
    /// The fewest restart preferences with which the platform's scheduler succeeds after any single
    /// host failure. They cover each of [`Analysis::preference_schedulers`]. Each call searches again.
    pub fn restart_preferences(&self) -> Option<Preferences> {
        self.preferences_with_schedulers().map(|(found, _)| found)
    }

    /// The preferences, and the schedulers that they are for. If none suit all of
    /// [`Analysis::preference_schedulers`], they are for the scheduler that the verdict assumes.
    #[doc(hidden)]
    pub fn preferences_with_schedulers(&self) -> Option<(Preferences, Vec<Scheduler>)> {
        let modes = self.preference_schedulers();
        let found = self.preferences_for(&modes)?;
        if found.unresolved.is_empty() || modes.len() == 1 {
            return Some((found, modes));
        }
        let assumed = vec![effective(self.plan()).scheduler];
        Some((self.preferences_for(&assumed)?, assumed))
    }

    fn preferences_for(&self, modes: &[Scheduler]) -> Option<Preferences> {
        let (plan, answers, effort) = (self.plan(), self.answers()?, self.effort());
        let (cluster, placement) = (&answers.cluster, &answers.placement);
        if modes.len() == 1 {
            return Some(restart_preferences(plan, cluster, placement, effort));
        }
        // A preference for one mode may upset another. This ends, because a VM gets at most one.
        let mut all = Preferences::default();
        loop {
            let before = all.list.len();
            all.unresolved.clear();
            for mode in modes {
                let mut variant = with_preferences(plan, cluster, &all.list);
                variant.policy.scheduler = Some(*mode);
                let pinned = validate::cluster(&variant)?;
                let found = restart_preferences(&variant, &pinned, placement, effort);
                all.list.extend(found.list);
                // They are the same in every mode, and the first search finds them all.
                if all.restrictions.is_empty() {
                    all.restrictions = found.restrictions;
                }
                all.unresolved.extend(found.unresolved);
            }
            if all.list.len() == before {
                break;
            }
        }
        sort_by_key(&mut all.list, |preference| preference.vm);
        sort_by_key(&mut all.unresolved, |host| *host);
        all.unresolved.dedup();
        Some(all)
    }

    /// The plan's scheduler or, if it specifies none, each mode of its platform that decides by
    /// configured sizes.
    pub fn preference_schedulers(&self) -> Vec<Scheduler> {
        let (plan, chosen) = (self.plan(), effective(self.plan()));
        let mut modes = plan.schedulers().to_vec();
        modes.retain(|mode| !matches!(mode, Scheduler::Any | Scheduler::ProxmoxDynamic));
        if chosen.is_stated || modes.is_empty() {
            modes = vec![chosen.scheduler];
        }
        modes
    }
}
