//! Counts hosts for a KubeVirt cluster whose control plane is too small for the target.
//!
//! No number of hosts cures that, and not every distribution can enlarge its control plane. So the
//! hosts are counted as if it survived. Invariant: the sized plan has the control plane of its source,
//! and so the verdict that an assessment gives it.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;

use crate::advice::recommendation::Assessed;

/// The hosts that would have to run the control plane, if that is more than in the plan.
fn needed_nodes(plan: &Plan) -> Option<u32> {
    plan.control_plane()?.enlarged_for(plan.policy.tolerate.unwrap_or(1))
}

/// The plan with which to count the hosts, if it differs. An assumed control plane adds no hosts.
pub(super) fn for_counting(plan: &Plan) -> Option<Plan> {
    let needed = needed_nodes(plan)?;
    let nodes = if plan.control_plane_nodes().is_some() { needed } else { 0 };
    let mut counted = plan.clone();
    counted.policy.control_plane_nodes = Some(nodes);
    Some(counted)
}

/// Assesses a sized cluster with the control plane of `template` again.
pub(super) fn restore(
    sized: Assessed,
    template: &Plan,
    effort: Effort,
) -> Result<Assessed, Problem> {
    if needed_nodes(template).is_none() {
        return Ok(sized);
    }
    let mut plan = sized.plan().clone();
    plan.policy.control_plane_nodes = template.control_plane_nodes();
    Assessed::new(&plan, &[], effort)
}

/// The condition under which the counted hosts survive the target failures.
pub(super) fn condition(template: &Plan) -> Option<String> {
    Some(format!(
        "These hosts suffice only if the control plane survives the failures. Run the control \
         plane on {} hosts if your distribution supports that, or else on separate machines.",
        needed_nodes(template)?
    ))
}
