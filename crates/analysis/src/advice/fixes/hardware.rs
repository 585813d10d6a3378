//! Finds the least memory, by binary search, or the fewest hosts, by linear search, that fix a plan
//! with no other change.
//!
//! Invariant: with the proposed hardware, the capacity and restart checks are acceptable and no
//! other check fails.

use super::super::change::is_in_service;
use super::super::host_classes::most_common_host;
use super::super::recommendation::Baseline;
use super::super::recommendation::{Assessed, record};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::no_fix::NoFix;
use super::purpose::Fix;
use super::step::{HostPurchase, Step};
use crate::assess::checks::SummaryStatus;
use crate::model::{CheckKind, FailureUnit, HostState, Plan};
use crate::settings::{EffectivePolicy, Effort};
use crate::units::Memory;
use crate::validate::max_hosts;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 3;
/// The amounts that are tried for each host, in GiB. It is assumed that a host's memory can at most be doubled.
const UPGRADES_GIB: [u64; 12] = [16, 32, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 2048];
const CHECKS: [CheckKind; 2] = [CheckKind::Capacity, CheckKind::Restart];

/// Whether the capacity or restart check has a problem that hardware can fix.
fn is_needed(current: &PlanEvaluation) -> bool {
    // If the scheduler picks a host without the VM's disks, only a rule fixes that reliably.
    let is_misplaced =
        current.answers.restart.finding.iter().any(|finding| !finding.misplaced.is_empty());
    !is_misplaced && CHECKS.iter().any(|check| !current.summary.state(*check).is_acceptable())
}

fn passes(plan: &Plan, proposed: &Plan, effort: Effort) -> bool {
    Assessed::quick(plan, record::settings(plan, proposed), effort).is_ok_and(|result| {
        result.summary().status != SummaryStatus::NotSafe
            && CHECKS.iter().all(|check| result.summary().state(*check).is_acceptable())
    })
}

/// The smallest sufficient memory upgrade, applied equally to every host in service.
pub(super) fn add_memory(
    plan: &Plan,
    current: &PlanEvaluation,
    effort: Effort,
) -> Result<Action, NoFix> {
    let find = || least_memory(plan, |proposed| passes(plan, proposed, effort));
    let added = is_needed(current).then(find).flatten().ok_or(NoFix::NotFound)?;
    Action::from_fixes(
        Baseline::new(plan, &current.answers, effort),
        vec![Fix::AddMemory(added)],
        &upgraded(plan, added),
    )
}

/// The least memory for each host with which a plan passes a test.
pub(crate) fn least_memory(plan: &Plan, passes: impl Fn(&Plan) -> bool) -> Option<Memory> {
    let installed = most_common_host(plan)?.memory;
    let mut amounts = UPGRADES_GIB.map(Memory::from_gib).to_vec();
    amounts.retain(|added| *added <= installed && added.times(8) >= installed);
    let too_small = amounts.partition_point(|added| !passes(&upgraded(plan, *added)));
    amounts.get(too_small).copied()
}

fn upgraded(plan: &Plan, added: Memory) -> Plan {
    let mut proposed = plan.clone();
    for host in proposed.hosts.iter_mut().filter(|host| is_in_service(host)) {
        host.memory = host.memory.plus(added);
    }
    proposed
}

/// The smallest sufficient purchase of hosts of the most common class.
pub(super) fn add_hosts(
    plan: &Plan,
    current: &PlanEvaluation,
    effort: Effort,
) -> Result<Action, NoFix> {
    let step = purchases(plan).filter(|_| is_needed(current)).map(Step::Buy).find(|step| {
        let mut proposed = plan.clone();
        step.apply(&mut proposed);
        passes(plan, &proposed, effort)
    });
    let step = step.ok_or(NoFix::NotFound)?;
    Action::from_steps(Baseline::new(plan, &current.answers, effort), vec![step])
}

/// Candidate purchases of the most common host class, the smallest first. If sites or fault domains
/// fail, each gets the same number.
pub(super) fn purchases(plan: &Plan) -> impl Iterator<Item = Vec<HostPurchase>> {
    purchases_up_to(plan, MAX_HOSTS)
}

/// The same with up to `limit` hosts for each domain.
pub(crate) fn purchases_up_to(plan: &Plan, limit: u32) -> impl Iterator<Item = Vec<HostPurchase>> {
    let (template, unit) =
        (most_common_host(plan), EffectivePolicy::from_plan(plan).failure_unit.value);
    let in_service = plan
        .hosts
        .iter()
        .filter(|host| host.state == HostState::InService && unit != FailureUnit::Host);
    let domains: std::collections::BTreeSet<String> = in_service
        .filter_map(|host| match unit {
            FailureUnit::Site => host.site.clone(),
            _ => host.fault_domain.clone(),
        })
        .collect();
    (1..=limit).map_while(move |per_domain| {
        let bought = HostPurchase {
            like: template.clone()?,
            count: per_domain * domains.len().max(1) as u32,
            unit,
            domains: domains.iter().map(|name| (name.clone(), per_domain)).collect(),
        };
        max_hosts(plan)
            .is_none_or(|max_hosts| plan.host_count() + bought.hosts() <= max_hosts.into())
            .then(|| vec![bought])
    })
}
