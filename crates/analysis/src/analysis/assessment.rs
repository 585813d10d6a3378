//! The one assessment of a plan, and the longer searches for its capacity.
//!
//! Invariant: the status and the placement are decided once. The longer searches run on first use,
//! and their results are kept beside the assessment.

use std::cmp::Reverse;

use headroom_assess::assess::{Assessment, BestPlacement, CapacityLevels, assess_knowing};
use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::packing::budget;
use headroom_solver::survival::Level;

use super::Analysis;

impl<'a> Analysis<'a> {
    /// Shortens the searches for the levels and the best placement, for a table of many plans. They
    /// are then undecided more often.
    pub fn with_brief_extras(mut self) -> Analysis<'a> {
        self.capacity_effort = self.effort.at_most(Effort::INTERACTIVE);
        self
    }

    /// Reports the problems of the plan's import together with its own.
    pub fn with_import_problems(mut self, problems: Vec<Problem>) -> Analysis<'a> {
        self.import_problems = problems;
        self
    }

    /// The errors and warnings of the import and of the plan, errors first.
    pub fn problems(&self) -> &[Problem] {
        let own = match self.assessed() {
            Ok(assessment) => &assessment.warnings,
            Err(problems) => problems,
        };
        if self.import_problems.is_empty() {
            return own;
        }
        self.results.problems.get_or_init(|| {
            let mut problems = [&self.import_problems[..], own].concat();
            sort_by_key(&mut problems, |problem| Reverse(problem.severity));
            problems
        })
    }

    /// The same with the warning of the search for the best placement, for a report that shows its result.
    pub fn problems_with_best_placement(&self) -> Vec<Problem> {
        let warning = self
            .assessment()
            .and_then(|assessment| self.best_placement(assessment).warning.as_ref());
        self.problems().iter().chain(warning).cloned().collect()
    }

    /// The plan's policy with its defaults.
    pub fn policy(&self) -> &EffectivePolicy {
        self.results.policy.get_or_init(|| EffectivePolicy::from_plan(self.plan()))
    }

    pub(super) fn assessed(&self) -> &Result<Assessment, Vec<Problem>> {
        let assess = || assess_knowing(self.plan(), self.effort, &self.results.checked);
        self.results.assessed.get_or_init(|| self.with_verdict_budget("assessment", assess))
    }

    /// `None` if the plan has errors.
    pub(super) fn assessment(&self) -> Option<&Assessment> {
        self.assessed().as_ref().ok()
    }

    pub(super) fn levels(&self, assessment: &Assessment) -> &CapacityLevels {
        let search = || CapacityLevels::search(self.plan(), assessment, self.capacity_effort);
        self.results.levels.get_or_init(|| self.with_verdict_budget("levels", search))
    }

    /// The levels that were computed so far with the plan's own search budget.
    pub(super) fn known_levels(&self) -> &[Level] {
        let is_thorough = self.capacity_effort == Effort::thorough(self.plan());
        self.results.levels.get().filter(|_| is_thorough).map_or(&[], |known| &known.levels)
    }

    pub(super) fn best_placement(&self, assessment: &Assessment) -> &BestPlacement {
        let search = || BestPlacement::search(self.plan(), assessment, self.capacity_effort);
        self.results
            .best_placement
            .get_or_init(|| self.with_verdict_budget("best_placement", search))
    }

    fn with_verdict_budget<T>(&self, name: &'static str, compute: impl FnOnce() -> T) -> T {
        self.run_with_budget(name, budget::verdict_limit(self.effort), compute)
    }
}
