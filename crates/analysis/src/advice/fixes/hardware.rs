//! Finds the least memory, by binary search, or the fewest hosts, by linear search, that fix a plan
//! with no other change.
//!
//! Invariant: with the proposed hardware, the capacity and restart checks are acceptable and no
//! other check fails.

use std::collections::BTreeSet;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::lacks_cores;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::names::single_hosts;
use headroom_model::model::{CheckKind, FailureUnit, HostGroup, HostState, Plan};
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_model::units::Memory;
use headroom_solver::validate::{self, max_hosts};

use super::super::change::is_in_service;
use super::super::host_classes::{host_classes, most_common_host};
use super::super::recommendation::Baseline;
use super::super::recommendation::{Assessed, record};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::no_fix::NoFix;
use super::purpose::Fix;
use super::step::{HostPurchase, Step};

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 3;
/// The amounts that are tried for each host, in GiB. It is assumed that a host's memory can at most be doubled.
const UPGRADES_GIB: [u64; 12] = [16, 32, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 2048];
/// The most host sizes that are tested without the upgrade. Each takes one quick assessment.
const MAX_SKIPPED_SIZES: usize = 4;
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

impl HostPurchase {
    /// A sort key: the fewest hosts first, and then the smallest.
    pub(crate) fn size(&self) -> (u32, Memory, u32) {
        (self.count, self.like.memory, self.like.cores)
    }
}

/// The same amount of additional memory for some or all hosts in service.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct MemoryUpgrade {
    pub(crate) added: Memory,
    /// The sizes of the hosts that need none. See [`size_gib`].
    skipped_sizes: Vec<u64>,
}

impl MemoryUpgrade {
    fn of_all_hosts(added: Memory) -> MemoryUpgrade {
        MemoryUpgrade { added, skipped_sizes: Vec::new() }
    }

    fn includes(&self, host: &HostGroup) -> bool {
        is_in_service(host) && !self.skipped_sizes.contains(&size_gib(host))
    }

    fn applied_to(&self, plan: &Plan) -> Plan {
        let (mut proposed, facts) = (plan.clone(), plan.platform_facts());
        for host in proposed.hosts.iter_mut().filter(|host| self.includes(host)) {
            let upgraded = host.memory.plus(self.added);
            // A measured reserve grows with the memory, as the default does, unless it is far below that.
            let [old, new] =
                [host.memory, upgraded].map(|memory| facts.reserve_of(memory, Memory::ZERO));
            if let Some(reserve) = &mut host.reserve
                && plan.is_imported()
                && reserve.times(3) >= old
            {
                *reserve = reserve.plus(new.minus(old));
            }
            host.memory = upgraded;
        }
        proposed
    }

    /// The names of its hosts. `None` if these are all hosts in service.
    pub(crate) fn host_names(&self, plan: &Plan) -> Option<Vec<String>> {
        let hosts = plan.hosts.iter().filter(|host| self.includes(host)).flat_map(single_hosts);
        (!self.skipped_sizes.is_empty()).then(|| hosts.map(|host| host.name).collect())
    }
}

/// The memory to the nearest GiB, because equal hosts report slightly different amounts.
fn size_gib(host: &HostGroup) -> u64 {
    (host.memory.kib() / 1024 + 512) / 1024
}

/// The smallest sufficient memory upgrade.
pub(super) fn add_memory(
    plan: &Plan,
    current: &PlanEvaluation,
    effort: Effort,
) -> Result<Action, NoFix> {
    let find = || least_memory(plan, |proposed| passes(plan, proposed, effort));
    let upgrade = is_needed(current).then(find).flatten().ok_or(NoFix::NotFound)?;
    let fix = match upgrade.host_names(plan) {
        Some(hosts) => Fix::AddMemoryTo { hosts, memory: upgrade.added },
        None => Fix::AddMemory(upgrade.added),
    };
    Action::from_fix(Baseline::new(plan, &current.answers, effort), fix, &upgrade.applied_to(plan))
}

/// The least memory per host with which a plan passes a test. It then leaves out each size of host
/// that needs none, the largest first. Equal hosts stay equal.
pub(crate) fn least_memory(plan: &Plan, passes: impl Fn(&Plan) -> bool) -> Option<MemoryUpgrade> {
    let installed = most_common_host(plan)?.memory;
    // Platforms report a few percent less memory than is installed.
    let most = installed.kib().saturating_add(installed.kib() / 24);
    let mut amounts = UPGRADES_GIB.map(Memory::from_gib).to_vec();
    amounts.retain(|added| added.kib() <= most && added.times(8) >= installed);
    let too_small = amounts
        .partition_point(|added| !passes(&MemoryUpgrade::of_all_hosts(*added).applied_to(plan)));
    let mut upgrade = MemoryUpgrade::of_all_hosts(*amounts.get(too_small)?);

    let sizes: BTreeSet<u64> =
        plan.hosts.iter().filter(|host| is_in_service(host)).map(size_gib).collect();
    for size in sizes.iter().rev().take(MAX_SKIPPED_SIZES) {
        upgrade.skipped_sizes.push(*size);
        if upgrade.skipped_sizes.len() == sizes.len() || !passes(&upgrade.applied_to(plan)) {
            upgrade.skipped_sizes.pop();
        }
    }
    Some(upgrade)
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
        has_cores(&proposed) && passes(plan, &proposed, effort)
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
pub(crate) fn purchases_of(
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
