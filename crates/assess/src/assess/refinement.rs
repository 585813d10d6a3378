//! Refines a quick assessment with a larger search budget. Only outside programs use these released methods.
//!
//! If the plan has no current placement, the longer search may find a new one. All results that
//! depend on the placement are then recalculated.
//!
//! Invariant: the search for a placement is repeated only while it is undecided, so a refinement
//! never replaces a found placement or a refutation.

#![allow(clippy::disallowed_methods, reason = "they call each other")]

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::cluster::Placement;
use headroom_solver::placement::{self, Answer, Headroom};
use headroom_solver::survival::{self, Level, Verdict};
use serde::{Deserialize, Serialize};

use crate::assess::proposal::prefer_passing;
use crate::assess::{Answers, soft_affinity, tested_placement, variants};

/// The placement and headroom found by a longer search.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Refined {
    /// The best placement for the failures to tolerate. `None` if it was already decided.
    pub planned: Option<Answer>,
    /// How many more VMs fit.
    pub headroom: Headroom,
}

impl Answers {
    /// Whether a longer search could improve the placement or the headroom.
    pub fn can_refine(&self) -> bool {
        let headroom = &self.headroom;
        let is_exact = headroom.at_least == headroom.at_most;
        match self.planned {
            Answer::Impossible(_) => false,
            Answer::Placed(_) => !is_exact || !headroom.base_fits,
            Answer::Undecided => true,
        }
    }

    /// Whether a longer search could replace the tested placement, because the plan has no current
    /// one.
    pub fn is_provisional(&self) -> bool {
        let given = Placement::given(&self.cluster);
        self.planned == Answer::Undecided && given.0.iter().all(Option::is_none)
    }

    /// Recalculates the placement and the headroom with more effort.
    pub fn refine(&self, effort: Effort) -> Refined {
        let (cluster, failures) = (&self.cluster, self.cluster.failures);
        let planned =
            (self.planned == Answer::Undecided).then(|| placement::plan(cluster, failures, effort));
        let best_answer = planned.as_ref().unwrap_or(&self.planned);
        let headroom = placement::headroom(cluster, failures, best_answer, effort);
        Refined { headroom: headroom.tightened_by(&self.headroom), planned }
    }

    /// Applies a refinement of the same plan, and updates the results that depend on it. Returns
    /// whether the levels were replaced, in which case only the quick ones are decided.
    pub fn apply_refinement(&mut self, plan: &Plan, refined: Refined) -> bool {
        self.headroom = refined.headroom;
        let Some(planned) = refined.planned.filter(|answer| *answer != Answer::Undecided) else {
            return false;
        };
        let planned =
            soft_affinity::improve_placement(plan, &self.cluster, planned, Effort::INTERACTIVE);
        let mut checked = Vec::new();
        let planned = prefer_passing(
            &self.simulator,
            &self.cluster,
            planned,
            &mut checked,
            Effort::INTERACTIVE,
            true,
        );
        let tested = tested_placement(&self.cluster, &planned);
        self.planned = planned;
        let levels_changed =
            (&tested.placement, &tested.reason) != (&self.placement, &self.homeless_reason);
        if levels_changed {
            (self.placement, self.homeless_reason) = (tested.placement, tested.reason);
            self.levels = self.recompute_levels(Effort::INTERACTIVE);
        }
        self.variants = variants::variants(plan, self, Effort::INTERACTIVE);
        self.derive_results(plan, &checked, Effort::INTERACTIVE);
        levels_changed
    }

    /// Refines the planned placement while it is undecided, first with a quick search and then with
    /// `effort`. With `include_headroom`, an inexact headroom is refined too. Returns whether the
    /// levels were replaced.
    pub fn refine_until_decided(
        &mut self,
        plan: &Plan,
        effort: Effort,
        include_headroom: bool,
    ) -> bool {
        let mut levels_changed = false;
        for effort in [Effort::QUICK.at_most(effort), effort] {
            let is_needed = include_headroom || self.planned == Answer::Undecided;
            if is_needed && self.can_refine() {
                let refined = self.refine(effort);
                levels_changed |= self.apply_refinement(plan, refined);
            }
        }
        levels_changed
    }

    /// Recomputes the levels with `effort` if the last one is undecided.
    pub fn refine_levels(&mut self, effort: Effort) {
        let last_verdict = self.levels.last().map(|level| level.verdict);
        if last_verdict == Some(Verdict::Undecided) {
            self.levels = self.recompute_levels(effort);
        }
    }

    /// Recomputes the levels of the tested placement. If only one level was requested, only that
    /// one is computed.
    fn recompute_levels(&self, effort: Effort) -> Vec<Level> {
        match self.levels.as_slice() {
            [level] if level.failures > 0 => {
                vec![survival::level(&self.placement_state(), level.failures, effort)]
            }
            _ => survival::levels(&self.placement_state(), effort),
        }
    }
}
