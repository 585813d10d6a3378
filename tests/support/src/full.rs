//! Runs the assessment of a plan together with both longer searches for its capacity.

use std::ops::Deref;

use headroom_assess::assess::variants::Variant;
use headroom_assess::assess::{Assessment, BestPlacement, CapacityLevels, CapacityOnly, assess};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::survival::Level;

/// All problems of a plan, and its results unless it has errors.
#[derive(Debug, Clone, PartialEq)]
pub struct Outcome {
    pub problems: Vec<Problem>,
    pub assessment: Option<FullAssessment>,
}

/// An assessment with the levels beyond its target, and with the complete best placement.
#[derive(Debug, Clone, PartialEq)]
pub struct FullAssessment {
    pub assessment: Assessment,
    pub levels: Vec<Level>,
    pub variants: Vec<Variant>,
    pub best_placement: BestPlacement,
}

pub fn assess_fully(plan: &Plan, effort: Effort) -> Outcome {
    let assessment = match assess(plan, effort) {
        Ok(assessment) => assessment,
        Err(problems) => return Outcome { problems, assessment: None },
    };
    let CapacityLevels { levels, variants } = CapacityLevels::search(plan, &assessment, effort);
    let best_placement = BestPlacement::search(plan, &assessment, effort);
    Outcome {
        problems: assessment.warnings.iter().chain(&best_placement.warning).cloned().collect(),
        assessment: Some(FullAssessment { assessment, levels, variants, best_placement }),
    }
}

impl FullAssessment {
    /// The figures of the longer searches.
    pub fn capacity_only(&self) -> CapacityOnly<'_> {
        let FullAssessment { assessment, levels, variants, best_placement } = self;
        CapacityOnly { assessment, levels, variants, best_placement }
    }

    /// The failures that capacity, quorum and storage survive.
    pub fn tolerated(&self) -> Option<u32> {
        self.capacity_only().tolerated()
    }
}

impl Deref for FullAssessment {
    type Target = Assessment;

    fn deref(&self) -> &Assessment {
        &self.assessment
    }
}
