//! An assessment that starts with little effort and is refined step by step.

use crate::assess::{Answers, Assessment, Refined, assess};
use crate::model::Plan;
use crate::settings::Effort;
use crate::survival::{Level, Verdict, deeper};

/// The results calculated for a plan so far.
#[non_exhaustive]
pub struct PlanResults {
    /// The plan's problems and answers.
    pub assessment: Assessment,
    /// The results for each number of simultaneous failures counted so far.
    pub levels: Vec<Level>,
}

impl PlanResults {
    /// Assesses the plan with an effort low enough for interactive use.
    pub fn interactive(plan: &Plan) -> PlanResults {
        let assessment = assess(plan, Effort::INTERACTIVE);
        let levels = assessment.answers.as_ref().map(interactive_levels);
        PlanResults { levels: levels.unwrap_or_default(), assessment }
    }

    /// Merges the results of a longer search on the same plan.
    pub fn apply_refinement(&mut self, plan: &Plan, refined: Refined) {
        if let Some(answers) = &mut self.assessment.answers
            && answers.apply_refinement(plan, refined)
        {
            self.levels = interactive_levels(answers);
        }
    }

    /// Whether a longer search could improve the results.
    pub fn can_refine(&self) -> bool {
        let can_refine = |answers: &Answers| {
            answers.can_refine()
                || deeper::next(&answers.placement_state(), &self.levels, 0).is_some()
        };
        self.assessment.answers.as_ref().is_some_and(can_refine)
    }

    /// Replaces a provisional placement with the final one.
    pub fn settle(&mut self, plan: &Plan) {
        if let Some(answers) = &mut self.assessment.answers
            && answers.is_provisional()
            && answers.refine_until_decided(plan, Effort::thorough(plan), false)
        {
            self.levels = interactive_levels(answers);
        }
    }

    /// Searches with the `thorough` effort, but only where that could change the status.
    pub fn decide_status(&mut self, plan: &Plan, thorough: Effort) {
        let may_be_full = self
            .assessment
            .answers
            .as_ref()
            .filter(|answers| answers.headroom.at_least == 0 && answers.can_refine());
        if let Some(refined) = may_be_full.map(|answers| answers.refine(thorough)) {
            self.apply_refinement(plan, refined);
        }
        if let Some(answers) = &self.assessment.answers
            && answers.capacity_in(&self.levels).0 == Verdict::Undecided
        {
            self.levels = final_levels(answers, thorough);
        }
    }
}

/// The levels of the assessment, plus those that are cheap to count.
fn interactive_levels(answers: &Answers) -> Vec<Level> {
    let mut levels = answers.levels.clone();
    deeper::count_small(&answers.placement_state(), &mut levels);
    levels
}

/// The failure levels after counting as deep as the effort allows.
pub fn final_levels(answers: &Answers, thorough: Effort) -> Vec<Level> {
    let mut levels = answers.levels.clone();
    deeper::count(&answers.placement_state(), &mut levels, thorough, &mut |_, _| {});
    levels
}
