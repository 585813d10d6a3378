//! Finds the least memory, or the fewest hosts, that fix a plan with no other change.
//!
//! Invariant: with the proposed hardware, the capacity and restart checks are acceptable and no
//! other check fails.

use std::collections::BTreeSet;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::lacks_cores;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{CheckKind, FailureUnit, HostGroup, HostState, Plan};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_model::units::Memory;
use headroom_solver::validate::{self, max_hosts};

use super::super::host_classes::{host_classes, most_common_host};
use super::super::recommendation::{Assessed, Baseline};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::no_fix::NoFix;
use super::step::{HostPurchase, Step};
use super::upgrade;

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
    Assessed::quick(proposed, Vec::new(), effort).is_ok_and(|result| {
        result.summary().status != SummaryStatus::NotSafe
            && CHECKS.iter().all(|check| result.summary().state(*check).is_acceptable())
    })
}

impl HostPurchase {
    /// A sort key: the fewest hosts first, and then the smallest.
    pub(super) fn size(&self) -> (u32, Memory, u32) {
        (self.count, self.like.memory, self.like.cores)
    }
}

/// The smallest memory upgrade that is sufficient after `start`.
pub(super) fn add_memory(start: &Action, effort: Effort) -> Result<Action, NoFix> {
    let baseline = start.baseline(effort);
    let mut test = |proposed: &Plan| passes(proposed, effort);
    let found = is_needed(&start.then).then(|| upgrade::least(baseline, None, false, &mut test));
    found.flatten().ok_or(NoFix::NotFound)?.action(baseline)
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
    buy_hosts(plan, current, purchases(plan), effort, |_| true)
}

/// The same for hosts of any class that also carry the measured CPU load, and any entered ratio.
pub(super) fn add_hosts_with_cpu(
    plan: &Plan,
    current: &PlanEvaluation,
    effort: Effort,
) -> Result<Action, NoFix> {
    let classes = host_classes(plan).into_iter();
    let mut candidates =
        Vec::from_iter(classes.flat_map(|class| purchases_of(plan, class, MAX_HOSTS)));
    sort_by_key(&mut candidates, |bought| bought.first().map(HostPurchase::size));
    buy_hosts(plan, current, candidates.into_iter(), effort, |proposed| {
        validate::cluster(proposed).is_some_and(|cluster| !lacks_cores(proposed, &cluster))
    })
}

/// The first candidate that is enough.
fn buy_hosts(
    plan: &Plan,
    current: &PlanEvaluation,
    candidates: impl Iterator<Item = Vec<HostPurchase>>,
    effort: Effort,
    has_cores: impl Fn(&Plan) -> bool,
) -> Result<Action, NoFix> {
    let step = candidates.map(Step::Buy).find(|step| {
        let mut proposed = plan.clone();
        step.apply(&mut proposed);
        has_cores(&proposed) && passes(&proposed, effort)
    });
    let step = step.ok_or(NoFix::NotFound)?;
    Action::from_steps(Baseline::new(plan, &current.answers, effort), vec![step])
}

/// Candidate purchases of the most common host class, the smallest first. If sites or fault domains
/// fail, each gets the same number.
pub(super) fn purchases(plan: &Plan) -> impl Iterator<Item = Vec<HostPurchase>> {
    most_common_host(plan).into_iter().flat_map(|class| purchases_of(plan, class, MAX_HOSTS))
}

/// The same for any class, with up to `limit` hosts for each domain.
pub(super) fn purchases_of(
    plan: &Plan,
    class: HostGroup,
    limit: u32,
) -> impl Iterator<Item = Vec<HostPurchase>> {
    let unit = EffectivePolicy::from_plan(plan).failure_unit.value;
    let in_service = plan
        .hosts
        .iter()
        .filter(|host| host.state == HostState::InService && unit != FailureUnit::Host);
    let domains: BTreeSet<String> = in_service
        .filter_map(|host| match unit {
            FailureUnit::Site => host.site.clone(),
            _ => host.fault_domain.clone(),
        })
        .collect();
    (1..=limit).map_while(move |per_domain| {
        let bought = HostPurchase {
            like: class.clone(),
            count: per_domain * domains.len().max(1) as u32,
            unit,
            domains: domains.iter().map(|name| (name.clone(), per_domain)).collect(),
        };
        max_hosts(plan)
            .is_none_or(|max_hosts| plan.host_count() + bought.hosts() <= max_hosts.into())
            .then(|| vec![bought])
    })
}
