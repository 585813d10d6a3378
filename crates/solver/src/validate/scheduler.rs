//! Checks that the plan's scheduler belongs to its platform.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::alternatives;
use headroom_model::model::Plan;
use headroom_model::settings::choices::{Choice, ClusterManager};

/// A scheduler of another platform.
pub(super) fn check_e1065_scheduler(plan: &Plan, problems: &mut Vec<Problem>) {
    let supported = plan.schedulers();
    let Some(unsupported) =
        plan.policy.scheduler.filter(|scheduler| !supported.contains(scheduler))
    else {
        return;
    };
    let manager = ClusterManager::from_platform(plan.platform).map(|manager| manager.word().phrase);
    let keys = supported.iter().map(|scheduler| format!("“{}”", scheduler.word().key));
    problems.push(Problem::error(
        code::FOREIGN_SCHEDULER,
        Place::Field("policy.scheduler"),
        format!(
            "The scheduler “{}” is not available with {}.",
            unsupported.word().key,
            manager.unwrap_or(plan.platform_facts().name)
        ),
        &format!(
            "Set policy.scheduler to {}, or remove it to use the default.",
            alternatives(&keys.collect::<Vec<_>>())
        ),
    ));
}
