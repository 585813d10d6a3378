//! Tests the assessed placement against the failure of whole sites.

use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Placement};
use headroom_solver::placement::Answer;
use headroom_solver::survival::{self, PlacementState, QuorumAndStorage, Verdict};

use super::{Assessment, Basis, assess};

impl Assessment {
    /// Returns the results for the failure of any one site, or `None` if there are fewer than two
    /// sites.
    ///
    /// They describe the tested placement. If Headroom chose that placement and it is not proved to
    /// survive, the plan is assessed again with sites as the failure unit.
    pub fn by_site(&self, plan: &Plan, effort: Effort) -> Option<Assessment> {
        let tested = self.with_site_failures(plan, effort)?;
        if self.basis == Basis::Given || tested.capacity_only().verdict_on(1) == Verdict::Survives {
            return Some(tested);
        }
        let mut site_plan = plan.clone();
        site_plan.policy.failure_unit = Some(FailureUnit::Site);
        site_plan.policy.tolerate = Some(1);
        assess(&site_plan, effort).ok()
    }

    /// The results of site failures for the tested placement, whether current or proposed.
    pub fn with_site_failures(&self, plan: &Plan, effort: Effort) -> Option<Assessment> {
        if plan.sites().len() < 2 {
            return None;
        }
        let mut cluster = Cluster::failing_by(plan, FailureUnit::Site);
        cluster.failures = 1;
        let placement: &Placement = &self.placement;
        let mut state = PlacementState::new(&cluster, placement);
        state.homeless_reason.clone_from(&self.homeless_reason);
        let mut assessment = Assessment {
            levels: vec![survival::level(&state, 1, effort)],
            ground: QuorumAndStorage::from_cluster(&cluster),
            cluster,
            ..self.clone()
        };
        // The planned placement applies only to the plan's original target.
        assessment.best_placement.planned = Answer::Undecided;
        assessment.evaluate_checks(plan, &[], effort);
        Some(assessment)
    }
}
