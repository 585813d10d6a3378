//! Finds the fewest hosts that fix a plan with no other change.
//!
//! Invariant: with the proposed hardware, the capacity and restart checks are acceptable and no
//! other check fails.

use std::collections::BTreeSet;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::sorting::inserted;
use headroom_model::model::{CheckKind, FailureUnit, HostGroup, HostState, Plan};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::validate::max_hosts;

use super::super::host_classes::most_common_host;
use super::super::recommendation::{Assessed, Baseline};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::host_purchase::HostPurchase;
use super::no_fix::NoFix;
use super::purpose::Fix;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 3;
const CHECKS: [CheckKind; 2] = [CheckKind::Capacity, CheckKind::Restart];

/// Whether the capacity or restart check has a problem that hardware can fix.
fn is_needed(current: &PlanEvaluation) -> bool {
    // If the scheduler picks a host without the VM's disks, only a rule fixes that reliably.
    let is_misplaced =
        current.answers.restart.finding.iter().any(|finding| !finding.misplaced.is_empty());
    !is_misplaced && CHECKS.iter().any(|check| !current.summary.state(*check).is_acceptable())
}

fn passes(proposed: &Plan, effort: Effort) -> bool {
    Assessed::quick(proposed, &[], effort).is_ok_and(|result| {
        result.summary().status != SummaryStatus::NotSafe
            && CHECKS.iter().all(|check| result.summary().state(*check).is_acceptable())
    })
}

/// The smallest sufficient purchase of hosts of the most common class.
pub(super) fn add_hosts(
    plan: &Plan,
    current: &PlanEvaluation,
    effort: Effort,
) -> Result<Action, NoFix> {
    if !is_needed(current) {
        return Err(NoFix::NotFound);
    }
    let bought = purchases(plan).find(|bought| passes(&bought.added_to(plan), effort));
    let fix = Fix::Buy(vec![bought.ok_or(NoFix::NotFound)?]);
    Action::from_layout(Baseline::new(plan, &current.answers, effort), &[fix])
}

/// Candidate purchases of the most common host class, the smallest first. If sites or fault domains
/// fail, each gets the same number.
pub(super) fn purchases(plan: &Plan) -> impl Iterator<Item = HostPurchase> {
    most_common_host(plan).into_iter().flat_map(|class| purchases_of(plan, class, MAX_HOSTS))
}

/// The same for any class, with up to `limit` hosts for each domain.
pub(super) fn purchases_of(
    plan: &Plan,
    class: HostGroup,
    limit: u32,
) -> impl Iterator<Item = HostPurchase> {
    let unit = EffectivePolicy::from_plan(plan).failure_unit.value;
    let in_service = plan
        .hosts
        .iter()
        .filter(|host| host.state == HostState::InService && unit != FailureUnit::Host);
    let domains: BTreeSet<String> = inserted(in_service.filter_map(|host| match unit {
        FailureUnit::Site => host.site.clone(),
        _ => host.fault_domain.clone(),
    }));
    (1..=limit).map_while(move |per_domain| {
        let bought = HostPurchase {
            like: class.clone(),
            count: per_domain * domains.len().max(1) as u32,
            unit,
            domains: domains.iter().map(|name| (name.clone(), per_domain)).collect(),
        };
        max_hosts(plan)
            .is_none_or(|max_hosts| plan.host_count() + bought.hosts() <= max_hosts.into())
            .then_some(bought)
    })
}
