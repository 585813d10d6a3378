//! Finds what forces a purchase. For a rule or a VM, it repeats the search without that.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::checks::cpu::{allowed_load, lacks_cores, load_and_capacity};
use headroom_assess::assess::checks::words::vm_names;
use headroom_assess::assess::exhausted_rules::exhausted_rules;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::{Cluster, Dimension, VmIndex};
use headroom_solver::packing::budget;

use super::super::recommendation::edit::EditedPlan;
use super::super::recommendation::{Baseline, Change, assess_current};
use super::grounds::{Cause, Grounds, Remainder};
use super::purchase::{fewest_hosts, fits_by_sum, passes, upgrades, with_free_fix};
use super::upgrade;
use crate::capacity::memory_sum::MemorySum;

/// A VM is large if it needs more than this fraction of the largest host.
const LARGE_VM_DIVISOR: i64 = 4;
/// More VMs than this, or than half of all, are the workload, and not an exception in it.
const MAX_LARGE_VMS: usize = 3;

/// Why the baseline needs this much memory in total, or else this number of hosts.
pub(crate) fn grounds(baseline: Baseline, memory: Option<Memory>, hosts: u64) -> Grounds {
    let Baseline { plan, answers, effort } = baseline;
    let (cluster, summary) = (&answers.cluster, answers.summary());
    if cluster.failure_units.len() <= cluster.failures as usize {
        return Grounds { causes: vec![Cause::NoSpare], ..Grounds::default() };
    }
    let is_overloaded = load_and_capacity(plan, cluster)
        .is_some_and(|(load, capacity)| load > allowed_load(plan, capacity));
    let assumes_clock = plan.hosts.iter().any(|host| plan.extras().is_clock_assumed(host));
    let cpu = if is_overloaded && assumes_clock { Cause::CpuAtAssumedClock } else { Cause::Cpu };
    let fails = |check| summary.state(check) == CheckState::Fail;
    let totals = [
        MemorySum::new(answers).shortfall().map(Cause::Memory),
        (lacks_cores(plan, cluster) || fails(CheckKind::Cpu)).then_some(cpu),
        (memory.is_none() && fails(CheckKind::Quorum)).then_some(Cause::Quorum),
        (memory.is_none() && fails(CheckKind::Storage) && plan.storage_kind().is_on_hosts())
            .then_some(Cause::Storage),
    ];
    let mut causes = Vec::from_iter(totals.into_iter().flatten());
    let is_far_above_sum = |total| {
        let by_sum = upgrade::least(baseline, None, true, &mut fits_by_sum);
        by_sum.is_some_and(|by_sum| by_sum.total().times(2) <= total)
    };
    let is_unexplained = causes.is_empty()
        || answers.oversized_vm().is_some()
        || memory.is_some_and(is_far_above_sum);
    let vms = is_unexplained.then(|| without_vms(baseline)).flatten();
    let confirmed = without_rules(baseline).into_iter().chain(vms).find_map(|(cause, relaxed)| {
        let search = || smaller_purchase(&relaxed, memory, hosts, effort);
        Some((cause, budget::separate(budget::limit(effort), search).0?))
    });
    let (cause, remainder) = confirmed.unzip();
    causes.extend(cause);
    if causes.is_empty() && !passes(plan, answers) {
        causes.push(Cause::Fragmentation);
    }
    let is_rounded_up = matches!((&causes[..], memory), ([Cause::Memory(shortfall)], Some(total))
        if upgrade::is_rounded_up(baseline, total, *shortfall));
    Grounds { causes, remainder, is_rounded_up }
}

/// The rules that no placement can meet after the failures, and the plan without them.
fn without_rules(baseline: Baseline) -> Option<(Cause, Plan)> {
    let Baseline { plan, answers, .. } = baseline;
    let mut exhausted = exhausted_rules(plan, &answers.cluster);
    exhausted.retain(|(_, groups)| groups.iter().any(|group| plan.vms[*group].restarts()));
    let mut rules =
        Vec::from_iter(exhausted.into_iter().map(|(name, _)| VmRule::AntiAffinity(name)));
    if rules.is_empty() {
        let blame = &answers.blame_for_placement;
        rules.extend(blame.rules.iter().take(if blame.together { usize::MAX } else { 1 }).cloned());
    }
    rules.first()?;
    let mut relaxed = plan.clone();
    rules.iter().for_each(|rule| rule.remove_from(&mut relaxed));
    Some((Cause::Rules(rules), relaxed))
}

/// The same for the largest VMs.
fn without_vms(baseline: Baseline) -> Option<(Cause, Plan)> {
    let (plan, cluster) = (baseline.plan, &baseline.answers.cluster);
    let (vms, labels) = (largest_vms(cluster)?, vm_labels(plan));
    let removals = vms.iter().rev().map(|vm| Change::RemoveVm { vm: labels[*vm].clone() });
    let relaxed = EditedPlan::new(plan.clone(), &Vec::from_iter(removals)).ok()?.finish();
    Some((Cause::Vms(vm_names(cluster, &vms), vms.len()), relaxed))
}

/// The VMs that fit on no host, or else those of the largest size, if they are large and few.
fn largest_vms(cluster: &Cluster) -> Option<Vec<VmIndex>> {
    let capacity = |host| cluster.host(host).capacity[Dimension::Memory];
    let offered = cluster.hosts_in_service().map(capacity).max()?;
    let running = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| vm.unit.is_some());
    let sizes =
        running.map(|(index, vm)| (index, vm.claim.demand[Dimension::Memory].min(offered + 1)));
    let largest = sizes.clone().map(|(_, size)| size).max()?;
    let most = MAX_LARGE_VMS.min(sizes.clone().count() / 2);
    let vms = Vec::from_iter(sizes.filter(|(_, size)| *size == largest).map(|(index, _)| index));
    let is_exception = largest > offered / LARGE_VM_DIVISOR && vms.len() <= most;
    (largest > offered || is_exception).then_some(vms)
}

/// What a plan still needs, if that is less than this memory or these hosts.
fn smaller_purchase(
    relaxed: &Plan,
    memory: Option<Memory>,
    hosts: u64,
    effort: Effort,
) -> Option<Remainder> {
    if relaxed.vm_count() == 0 || fits_by_sum(relaxed) && with_free_fix(relaxed, effort).is_some() {
        return Some(Remainder::Nothing);
    }
    let answers = assess_current(relaxed, effort).answers?;
    if let Some(found) = upgrades(Baseline::new(relaxed, &answers, effort)).first() {
        let is_less = memory.is_none_or(|memory| found.upgrade.total() < memory);
        return is_less.then(|| Remainder::Memory(found.upgrade.fix(&answers)));
    }
    let (bought, _) = fewest_hosts(relaxed, effort)?;
    (memory.is_none() && bought.hosts() < hosts).then(|| Remainder::Hosts(Box::new(bought)))
}
