//! Finds what forces a purchase. For a rule or a VM, it repeats the search without that.

use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::checks::cpu::{allowed_load, lacks_cores, load_and_capacity};
use headroom_assess::assess::checks::words::vm_names;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::packing::budget;
use headroom_solver::validate;

use super::super::recommendation::edit::EditedPlan;
use super::super::recommendation::{Baseline, Change, assess_current};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::exceptions::{blocking_rules, force_purchase, largest_vms};
use super::grounds::{Cause, Grounds, Remainder};
use super::no_fix::UnappliedFixes;
use super::purchase::PurchaseSearch;
use super::trial::{Trial, fits_by_sum, passes, with_free_fix};
use super::upgrade;
use super::wide_vms::WideVms;
use crate::capacity::gpus::gpus_needed_and_left;
use crate::capacity::memory_sum::MemorySum;

/// Why the baseline needs the memory or the hosts of an action.
pub(super) fn grounds(baseline: Baseline, action: &Action) -> Grounds {
    let (memory, hosts) = (action.upgrade_size().map(|(total, _)| total), action.purchase_size().1);
    let Baseline { plan, assessment, effort } = baseline;
    let (cluster, summary) = (&assessment.cluster, assessment.summary());
    if cluster.failure_units.len() <= cluster.failures as usize {
        return Grounds { causes: vec![Cause::NoSpare], ..Grounds::default() };
    }
    let is_overloaded = load_and_capacity(plan, cluster)
        .is_some_and(|(load, capacity)| load > allowed_load(plan, capacity));
    let assumes_clock = plan.hosts.iter().any(|host| plan.is_clock_assumed(host));
    let cpu = if is_overloaded && assumes_clock { Cause::CpuAtAssumedClock } else { Cause::Cpu };
    let fails = |check| summary.state(check) == CheckState::Fail;
    let totals = [
        MemorySum::new(assessment).shortfall().map(Cause::Memory),
        (lacks_cores(plan, cluster) || fails(CheckKind::Cpu)).then_some(cpu),
        Some(gpus_needed_and_left(plan, cluster))
            .filter(|(needed, left)| needed > left)
            .map(|_| Cause::Gpus),
        (memory.is_none() && fails(CheckKind::Quorum)).then_some(Cause::Quorum),
        (memory.is_none() && fails(CheckKind::Storage) && plan.storage_kind().is_on_hosts())
            .then_some(Cause::Storage),
    ];
    let mut causes = Vec::from_iter(totals.into_iter().flatten());
    let is_far_above_sum = |total| {
        let fits = |plan: &Plan| validate::cluster(plan).is_some_and(|after| fits_by_sum(&after));
        let mut upgrades = upgrade::by_size(baseline).into_iter();
        let by_sum =
            upgrades.find(|upgrade| upgrade.part(baseline).is_ok_and(|(plan, _)| fits(&plan)));
        by_sum.is_some_and(|by_sum| by_sum.total().times(2) < total)
    };
    let is_unexplained = causes.is_empty()
        || assessment.oversized_vm().is_some()
        || memory.is_some_and(is_far_above_sum);
    let vms = is_unexplained.then(|| without_vms(baseline)).flatten();
    let confirmed =
        without_rules(baseline).into_iter().chain(with_fewer_vcpus(baseline)).chain(vms).find_map(
            |(cause, relaxed)| {
                let search = || smaller_purchase(&relaxed, memory, hosts, effort);
                Some((cause, budget::separate(budget::limit(effort), search).0?))
            },
        );
    let (cause, remainder) = confirmed.unzip();
    causes.extend(cause);
    if causes.is_empty() && !passes(plan, assessment) {
        causes.push(Cause::Fragmentation);
    }
    let is_rounded_up = matches!((&causes[..], memory), ([Cause::Memory(shortfall)], Some(total))
        if upgrade::is_rounded_up(baseline, total, *shortfall));
    Grounds { causes, remainder, is_rounded_up }
}

/// The rules that no placement can meet after the failures, and the plan without them.
fn without_rules(baseline: Baseline) -> Option<(Cause, Plan)> {
    let rules = blocking_rules(baseline);
    rules.first()?;
    let mut relaxed = baseline.plan.clone();
    rules.iter().for_each(|rule| rule.remove_from(&mut relaxed));
    Some((Cause::Rules(rules), relaxed))
}

/// The VMs whose vCPUs no remaining host can run, and the plan in which they have fewer.
fn with_fewer_vcpus(baseline: Baseline) -> Option<(Cause, Plan)> {
    let wide = WideVms::find(baseline)?;
    Some((
        Cause::Vcpus(vm_names(&baseline.assessment.cluster, &wide.vms), wide.limit),
        wide.reduced,
    ))
}

/// The largest VMs, and the plan without them.
fn without_vms(baseline: Baseline) -> Option<(Cause, Plan)> {
    let (plan, cluster) = (baseline.plan, &baseline.assessment.cluster);
    let (vms, labels) = (largest_vms(cluster)?, vm_labels(plan));
    let removals = vms.iter().rev().map(|vm| Change::RemoveVm { vm: labels[*vm].clone() });
    let relaxed = EditedPlan::new(plan.clone(), &Vec::from_iter(removals)).ok()?.finish();
    Some((Cause::Vms(vm_names(cluster, &vms), vms.len()), relaxed))
}

/// What a plan still needs, if that is less than this memory or these hosts.
fn smaller_purchase(
    relaxed: &Plan,
    memory: Option<Memory>,
    hosts: u64,
    effort: Effort,
) -> Option<Remainder> {
    let fits = validate::cluster(relaxed).is_some_and(|cluster| fits_by_sum(&cluster));
    if relaxed.vm_count() == 0 || fits && with_free_fix(relaxed, effort).is_some() {
        return Some(Remainder::Nothing);
    }
    let assessment = assess_current(relaxed, effort).ok()?;
    let current = PlanEvaluation::new(relaxed.clone(), assessment, effort);
    let baseline = Baseline::new(relaxed, &current.assessment, effort);
    let search = PurchaseSearch {
        trial: Trial { baseline, unapplied: &UnappliedFixes::default() },
        start: &Action::unchanged(&current),
        is_forced: force_purchase(baseline),
        needs_room: false,
    };
    let upgrades = search.upgrades();
    if let Some(found) = upgrades.with_room.or(upgrades.without_room) {
        let total = found.upgrade_size()?.0;
        let fix = found.fixes().find(|fix| fix.added_memory().is_some())?.clone();
        return memory.is_none_or(|memory| total < memory).then_some(Remainder::Memory(fix));
    }
    let bought = search.hosts()?.action.purchases().next()?.clone();
    (memory.is_none() && bought.hosts() < hosts).then(|| Remainder::Hosts(Box::new(bought)))
}
