//! What the rest of the app needs to know about a plan's sizing options.

use headroom_model::model::{FailureUnit, Plan, SizingInput};
use headroom_model::settings::EffectivePolicy;

/// Whether the plan was made to size a cluster, and has no hosts of its own.
pub fn is_only_sizing(plan: &Plan) -> bool {
    plan.hosts.is_empty() && !plan.sizing_options.is_empty()
}

/// The host failures that a plan must survive. `None` if its target counts racks or sites.
pub fn host_target(plan: &Plan) -> Option<u32> {
    let counts_hosts = plan.policy.failure_unit.is_none_or(|unit| unit == FailureUnit::Host);
    counts_hosts.then(|| EffectivePolicy::from_plan(plan).tolerate.value)
}

/// Lets the options follow a change of the target. Release 0.6.0 saved a copy of it in each.
pub(super) fn drop_copied_targets(before: &Plan, plan: &mut Plan) {
    let Some(old) = host_target(before).filter(|old| host_target(plan) != Some(*old)) else {
        return;
    };
    for option in &mut plan.sizing_options {
        if option.get(SizingInput::Failures).is_some_and(|text| text.parse() == Ok(old)) {
            option.remove(SizingInput::Failures);
        }
    }
}
