//! The operations to benchmark, separated so that each can be timed.

use headroom_assess::assess::{Assessment, BestCase, CapacityLevels, assess};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::placement::Headroom;

/// A plan with its initial assessment, so that later steps can be timed in isolation.
pub struct AssessedPlan {
    /// The plan.
    pub plan: Plan,
    /// The results with interactive effort.
    pub assessment: Assessment,
    /// The best case with interactive effort.
    pub best_case: BestCase,
}

/// The whole assessment: the status, the levels beyond the target, and the best case.
pub fn assess_fully(plan: &Plan, effort: Effort) -> Option<(Assessment, CapacityLevels, BestCase)> {
    let assessment = assess(plan, effort).ok()?;
    let levels = CapacityLevels::search(plan, &assessment, effort);
    let best_case = BestCase::search(plan, &assessment, effort);
    Some((assessment, levels, best_case))
}

impl AssessedPlan {
    /// Assesses a plan. Returns `None` if it has errors.
    pub fn new(plan: Plan) -> Option<AssessedPlan> {
        let assessment = assess(&plan, Effort::INTERACTIVE).ok()?;
        let best_case = BestCase::search(&plan, &assessment, Effort::INTERACTIVE);
        Some(AssessedPlan { plan, assessment, best_case })
    }

    /// Calculates how many more probe VMs fit.
    pub fn headroom(&self, effort: Effort) -> Headroom {
        headroom_solver::placement::headroom::headroom(
            &self.assessment.cluster,
            1,
            &self.best_case.planned,
            effort,
        )
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::settings::Effort;

    use super::AssessedPlan;
    use crate::clusters::plan_by_name;

    /// The gap remains because each CPU-heavy host has 0.5 GiB free, which no swap of two VMs can
    /// consolidate.
    #[test]
    fn headroom_bounds_differ_by_one_on_heterogeneous_hosts() {
        let assessed = plan_by_name("64x6000-unlike").and_then(AssessedPlan::new);
        let headroom = assessed.map(|assessed| assessed.headroom(Effort::QUICK));
        let bounds = headroom.map(|headroom| (headroom.at_least, headroom.at_most));
        assert_eq!(bounds, Some((962, 963)));
    }
}
