//! The one assessment of a plan, and its extras.
//!
//! The status and the placement are decided once. The levels beyond the target and the best-case
//! headroom are added to a copy on first use, so an output pays only for what it shows.
//!
//! Invariant: every copy has the same summary and the same tested placement.

use std::cmp::Reverse;
use std::sync::OnceLock;

use headroom_assess::assess::{Answers, Assessment, decide_for_failures, decide_knowing};
use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::packing::budget;
use headroom_solver::survival::Level;

use super::Analysis;

/// Where the assessment comes from.
#[derive(Clone, Copy)]
pub(super) enum Source<'a> {
    Search,
    /// The same, with a level for this number of failures only.
    OnlyFailures(u32),
    /// The caller's own results, which stand for every copy.
    Assessment(&'a Assessment),
    Answers(&'a Answers),
}

/// The assessment of one plan, with each set of extras that was requested so far.
pub(super) struct CachedAssessment<'a> {
    source: Source<'a>,
    /// The effort of the extras.
    extras_effort: Effort,
    /// The problems of the import, which precede those of the plan.
    import_problems: Vec<Problem>,
    decided: OnceLock<Assessment>,
    with_levels: OnceLock<Assessment>,
    with_best_case: OnceLock<Assessment>,
    full: OnceLock<Assessment>,
}

impl<'a> CachedAssessment<'a> {
    pub(super) fn new(source: Source<'a>, extras_effort: Effort) -> CachedAssessment<'a> {
        CachedAssessment {
            source,
            extras_effort,
            import_problems: Vec::new(),
            decided: OnceLock::new(),
            with_levels: OnceLock::new(),
            with_best_case: OnceLock::new(),
            full: OnceLock::new(),
        }
    }

    fn with_import_problems(&self, mut assessment: Assessment) -> Assessment {
        if !self.import_problems.is_empty() {
            assessment.problems.splice(0..0, self.import_problems.iter().cloned());
            sort_by_key(&mut assessment.problems, |problem| Reverse(problem.severity));
        }
        assessment
    }
}

impl<'a> Analysis<'a> {
    /// Limits the search for the extras, for a table of many plans. Their ranges can then be wider.
    pub fn with_brief_extras(mut self) -> Analysis<'a> {
        self.assessment.extras_effort = self.effort.at_most(Effort::INTERACTIVE);
        self
    }

    /// Computes a level for this number of failures only, which must be the plan's target.
    pub fn only_for_failures(mut self, failures: u32) -> Analysis<'a> {
        self.assessment.source = Source::OnlyFailures(failures);
        self
    }

    /// Reports the problems of the plan's import together with its own.
    pub fn with_import_problems(mut self, problems: Vec<Problem>) -> Analysis<'a> {
        self.assessment.import_problems = problems;
        self
    }

    /// The problems, the status and the placement. The levels end at the target, and the best-case
    /// headroom is not counted.
    pub fn target_assessment(&self) -> &Assessment {
        self.fixed_assessment().unwrap_or_else(|| self.decided())
    }

    /// The problems of the import and of the plan, errors first.
    pub fn problems(&self) -> &[Problem] {
        &self.target_assessment().problems
    }

    /// The plan's policy with its defaults.
    pub fn policy(&self) -> &EffectivePolicy {
        &self.target_assessment().policy
    }

    /// The answers of [`Analysis::target_assessment`].
    pub fn target_answers(&self) -> Option<&Answers> {
        self.answers_of(Analysis::target_assessment)
    }

    /// The same with the levels beyond the target.
    pub fn answers_with_levels(&self) -> Option<&Answers> {
        self.answers_of(Analysis::with_levels)
    }

    /// The levels that were computed so far with the plan's own search budget.
    pub(super) fn known_levels(&self) -> &[Level] {
        let is_thorough = self.assessment.extras_effort == Effort::thorough(self.plan());
        let computed = self.assessment.with_levels.get().filter(|_| is_thorough);
        let answers = computed.and_then(|assessment| assessment.answers.as_ref());
        answers.map_or(&[], |answers| &answers.levels)
    }

    /// [`Analysis::target_answers`] with the solver's best placement and the best-case headroom.
    pub fn answers_with_best_case(&self) -> Option<&Answers> {
        self.answers_of(Analysis::with_best_case)
    }

    /// The assessment with all extras.
    pub fn full_assessment(&self) -> &Assessment {
        if let Some(fixed) = self.fixed_assessment() {
            return fixed;
        }
        self.assessment.full.get_or_init(|| {
            let mut full = self.with_best_case().clone();
            if let (Some(answers), Some(counted)) = (&mut full.answers, &self.with_levels().answers)
            {
                answers.levels.clone_from(&counted.levels);
                answers.variants.clone_from(&counted.variants);
            }
            full
        })
    }

    /// The answers of [`Analysis::full_assessment`].
    pub fn full_answers(&self) -> Option<&Answers> {
        self.answers_of(Analysis::full_assessment)
    }

    /// The plan's problems and, if none is an error, its answers.
    pub fn assessment(&self) -> &Assessment {
        self.full_assessment()
    }

    /// Failover capacity, placement and headroom by capacity, quorum and storage alone, and the
    /// migration times. For the answers by all checks, use [`Analysis::overview`].
    pub fn answers(&self) -> Option<&Answers> {
        self.full_answers()
    }

    /// The assessment from which all advice starts. It has every level up to the target, whatever the source.
    pub(super) fn decided(&self) -> &Assessment {
        self.assessment.decided.get_or_init(|| {
            let decide = || decide_knowing(self.plan(), self.effort, &self.results.checked);
            self.assessment.with_import_problems(self.with_verdict_budget("assessment", decide))
        })
    }

    /// The answers of [`Analysis::decided`], if they were computed.
    pub(super) fn decided_answers(&self) -> Option<&Answers> {
        self.assessment.decided.get()?.answers.as_ref()
    }

    /// The assessment that stands for every copy, unless the extras are computed on first use.
    fn fixed_assessment(&self) -> Option<&Assessment> {
        match self.assessment.source {
            Source::Search | Source::Answers(_) => None,
            Source::Assessment(assessment) => Some(assessment),
            Source::OnlyFailures(failures) => Some(self.assessment.full.get_or_init(|| {
                let assess = || decide_for_failures(self.plan(), failures, self.effort);
                self.assessment.with_import_problems(self.with_verdict_budget("assessment", assess))
            })),
        }
    }

    fn answers_of<'s>(&'s self, assessment: fn(&'s Self) -> &'s Assessment) -> Option<&'s Answers> {
        match self.assessment.source {
            Source::Answers(answers) => Some(answers),
            _ => assessment(self).answers.as_ref(),
        }
    }

    fn with_levels(&self) -> &Assessment {
        self.with_extra("levels", &self.assessment.with_levels, Assessment::add_levels)
    }

    fn with_best_case(&self) -> &Assessment {
        self.with_extra("best_case", &self.assessment.with_best_case, Assessment::add_best_case)
    }

    fn with_extra<'s>(
        &'s self,
        name: &'static str,
        cell: &'s OnceLock<Assessment>,
        add: fn(&mut Assessment, &headroom_model::model::Plan, Effort),
    ) -> &'s Assessment {
        if let Some(fixed) = self.fixed_assessment() {
            return fixed;
        }
        cell.get_or_init(|| {
            let mut copy = self.decided().clone();
            self.with_verdict_budget(name, || {
                add(&mut copy, self.plan(), self.assessment.extras_effort)
            });
            copy
        })
    }

    fn with_verdict_budget<T>(&self, name: &'static str, compute: impl FnOnce() -> T) -> T {
        self.run_with_budget(name, budget::verdict_limit(self.effort), compute)
    }
}
