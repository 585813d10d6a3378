//! What capacity alone allows if any VM may move.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer, CapacityBound};
use headroom_solver::survival::Verdict;

use super::blocking_rules::{self, BlockingRules};
use super::{Assessment, Basis, soft_affinity};

/// The solver's best placement, by capacity alone. It starts other searches or proves a failure, and is never advice.
#[derive(Debug, Clone, PartialEq)]
pub struct BestPlacement {
    /// The best placement for the failures to tolerate.
    pub planned: Answer,
    /// More probe VMs than this cannot be added while the target is met.
    pub bound: CapacityBound,
    /// The rules without which some placement would survive.
    pub blocking_rules: BlockingRules,
    /// The warning that the audit withheld a placement, unless the assessment has it too.
    pub warning: Option<Problem>,
}

impl BestPlacement {
    /// The state before any search has run.
    pub(super) fn undecided() -> BestPlacement {
        BestPlacement {
            planned: Answer::Undecided,
            bound: CapacityBound::UNKNOWN,
            blocking_rules: BlockingRules::default(),
            warning: None,
        }
    }

    /// Continues the short search that the status needed.
    pub fn search(plan: &Plan, assessment: &Assessment, effort: Effort) -> BestPlacement {
        budget::within(budget::verdict_limit(effort), || {
            let (cluster, mut best) = (&assessment.cluster, assessment.best_placement.clone());
            if may_find_better_placement(assessment) {
                let (planned, violation) =
                    placement::plan_checked(cluster, cluster.failures, effort);
                let warning = violation.map(|violation| audit::withheld("A placement", &violation));
                best.warning = warning.filter(|warning| !assessment.warnings.contains(warning));
                if planned != Answer::Undecided {
                    best.planned = soft_affinity::improve_placement(plan, cluster, planned, effort);
                }
            }
            if best.blocking_rules.rules.is_empty() {
                best.blocking_rules = blocking_rules::for_placement(plan, &best.planned, effort);
            }
            best.bound =
                placement::capacity_bound(cluster, cluster.failures, &best.planned, effort);
            best
        })
    }
}

/// Whether a longer search may find a better placement than the current one, or a better proof.
fn may_find_better_placement(assessment: &Assessment) -> bool {
    let is_given = assessment.basis == Basis::Given;
    match &assessment.best_placement.planned {
        Answer::Placed(planned) => is_given && planned.placement == assessment.placement,
        // The full search tries the proofs that name a failure first.
        Answer::Impossible(proof) => matches!(proof.reason, Reason::NoPlacement { .. }),
        Answer::Undecided => is_given && assessment.capacity().0 == Verdict::Fails,
    }
}
