//! Applies the verdict's findings about what a platform supports to counted hosts.
//!
//! No number of hosts cures them. A failed one ends the sizing. With an unconfirmed one, the hosts are counted as
//! if it were confirmed, and the design then gets the verdict of its own plan.

use headroom_assess::assess::checks::{CheckState, support};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;

use super::errors::impossible;
use crate::advice::recommendation::Assessed;

/// Fails if the platform cannot run this cluster.
pub(super) fn require(plan: &Plan) -> Result<(), Problem> {
    let failed = support::findings(plan).into_iter().find(|check| check.state == CheckState::Fail);
    failed.map_or(Ok(()), |check| Err(impossible(check.finding, &check.detail)))
}

/// Prepares a plan with one host for counting, and returns whether it had to confirm a finding.
pub(super) fn assume(plan: &mut Plan) -> Result<bool, Problem> {
    let mut smallest = plan.clone();
    super::rooms::set_host_count(&mut smallest, 2);
    require(&smallest)?;
    let is_assumed = !support::findings(&smallest).is_empty();
    if is_assumed {
        plan.policy.support_confirmed = Some(true);
    }
    Ok(is_assumed)
}

/// Assesses a sized cluster without that confirmation.
pub(super) fn restore(sized: &Assessed, effort: Effort) -> Result<Assessed, Problem> {
    let mut plan = sized.plan().clone();
    plan.policy.support_confirmed = None;
    Assessed::new(&plan, &[], effort)
}
