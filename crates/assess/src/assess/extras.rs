//! The results that only some outputs show: the levels beyond the target, and the best-case headroom.
//!
//! Invariant: they change neither the summary nor the tested placement.

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::audit::{self, Violation};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::{self, Level, Verdict, deeper};

use super::{Answers, Assessment, Basis, blocking_rules, soft_affinity, variants};

impl Assessment {
    /// Applies [`Answers::add_levels`].
    pub fn add_levels(&mut self, plan: &Plan, effort: Effort) {
        if let Some(answers) = &mut self.answers {
            answers.add_levels(plan, effort);
        }
    }

    /// Adds the solver's best placement, and both bounds of the headroom by capacity.
    pub fn add_best_case(&mut self, plan: &Plan, effort: Effort) {
        let Some(answers) = &mut self.answers else {
            return;
        };
        let violation =
            budget::within(budget::verdict_limit(effort), || answers.add_best_case(plan, effort));
        let problem = violation.map(|violation| audit::withheld("A placement", &violation));
        self.problems.extend(problem.filter(|problem| !self.problems.contains(problem)));
    }
}

impl Answers {
    /// Adds the levels beyond the target, the counts of those within it, and the other ways to count demand.
    pub fn add_levels(&mut self, plan: &Plan, effort: Effort) {
        budget::within(budget::verdict_limit(effort), || {
            self.levels = self.all_levels(effort, effort != effort.to_decide(plan));
            self.variants = variants::variants(plan, self, effort);
        });
    }

    /// Adds the verdict of the level after the target, if the target is survived.
    pub fn add_next_level(&mut self, effort: Effort) {
        let (target, state) = (self.target(), self.placement_state());
        let is_survived =
            |level: &Level| level.failures == target && level.verdict == Verdict::Survives;
        if self.levels.last().is_some_and(is_survived)
            && (target as usize) < self.cluster.failure_units.len()
        {
            let level = survival::level_until_failure(&state, target + 1, effort);
            drop(state);
            self.levels.push(level);
        }
    }

    fn all_levels(&self, effort: Effort, recounts: bool) -> Vec<Level> {
        let (state, mut levels) = (self.placement_state(), self.levels.clone());
        levels.retain(|level| level.failures <= self.target());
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

    fn add_best_case(&mut self, plan: &Plan, effort: Effort) -> Option<Violation> {
        let (cluster, mut violation) = (&self.cluster, None);
        // With a current placement, the status needed only a short search for a better one.
        let is_open = match &self.planned {
            Answer::Placed(planned) => planned.placement == self.placement,
            // The full search tries the proofs that name a failure first.
            Answer::Impossible(proof) => matches!(proof.reason, Reason::NoPlacement { .. }),
            Answer::Undecided => self.capacity_in(&self.levels).0 == Verdict::Fails,
        };
        let is_refuted = matches!(self.planned, Answer::Impossible(_));
        if is_open && (self.basis == Basis::Given || is_refuted) {
            let planned;
            (planned, violation) = placement::plan_checked(cluster, cluster.failures, effort);
            if planned != Answer::Undecided {
                self.planned = soft_affinity::improve_placement(plan, cluster, planned, effort);
            }
        }
        if self.blame_for_placement.rules.is_empty() {
            self.blame_for_placement = blocking_rules::for_placement(plan, &self.planned, effort);
        }
        self.headroom = placement::headroom(cluster, cluster.failures, &self.planned, effort);
        violation
    }
}
