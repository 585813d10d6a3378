//! The drains of a plan, which the maintenance window and the what-if share.
//!
//! Invariant: a wave that cannot be assessed does not pass.

use std::cell::RefCell;
use std::collections::BTreeMap;

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{
    DrainPlatform, DrainScheduler, HostSchedule, RollingUpdate, UnitMove, WaveCheck, WaveConcern,
    drain_concurrency, parallel_update, platform_tolerance, platform_update,
};
use headroom_model::model::{CheckKind, Plan, VmGroup};
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement};
use headroom_solver::packing::budget;

use super::change::placed;
use super::moves::MoveMethod;
use super::recommendation::edit::EditedPlan;
use super::recommendation::wave_verdicts::WaveVerdicts;
use super::recommendation::{Change, assess_current};
use super::relocation::relocate;

/// Schedules a rolling update with at most `max_hosts` hosts per wave.
pub(crate) fn schedule(
    plan: &Plan,
    assessment: &Assessment,
    max_hosts: Option<u32>,
    effort: Effort,
) -> RollingUpdate {
    with_platform(plan, assessment, effort, |platform, check| {
        platform_update(platform, max_hosts, check)
    })
}

/// The failures that such an update tolerates throughout.
pub(crate) fn tolerance(
    plan: &Plan,
    assessment: &Assessment,
    max_hosts: Option<u32>,
    effort: Effort,
) -> Option<u32> {
    with_platform(plan, assessment, effort, |platform, check| {
        platform_tolerance(platform, max_hosts, check)
    })
}

/// A faster update than `serial` that meets the target too.
pub(crate) fn parallel(
    plan: &Plan,
    assessment: &Assessment,
    serial: &RollingUpdate,
    effort: Effort,
) -> Option<RollingUpdate> {
    // A wave that does not pass is never shown, so it needs no explanation.
    let check_effort = Effort { explains: false, ..effort };
    with_efforts(plan, assessment, effort, check_effort, |platform, check| {
        parallel_update(platform, serial, check)
    })
}

/// The drain of some hosts at once, in ascending order, with the concurrency of the rolling update.
/// Unlike that unattended update, it saves no VM that can migrate live.
pub(crate) fn drain(
    plan: &Plan,
    assessment: &Assessment,
    hosts: &[HostIndex],
    effort: Effort,
) -> HostSchedule {
    with_platform(plan, assessment, effort, |platform, check| {
        platform.prefer_live();
        let max_hosts = EffectiveOperations::from_plan(plan).hosts_at_once.value;
        if hosts.len() > 1 && max_hosts.is_none_or(|max| max as usize >= hosts.len()) {
            let update = platform_update(platform, max_hosts, check);
            return platform.drain(hosts, update.schedule.at_once, &update.waves, check);
        }
        platform.drain(hosts, drain_concurrency(platform, hosts, max_hosts), &[], check)
    })
}

/// The most VMs that must be shut down while one of these hosts is drained, as in a what-if.
pub(crate) fn most_stopped(
    plan: &Plan,
    assessment: &Assessment,
    hosts: &[HostIndex],
    effort: Effort,
) -> u32 {
    with_platform(plan, assessment, effort, |platform, _| {
        platform.prefer_live();
        hosts.iter().map(|host| platform.stopped_vm_count(*host)).max().unwrap_or(0)
    })
}

fn with_platform<T>(
    plan: &Plan,
    assessment: &Assessment,
    effort: Effort,
    run: impl FnOnce(&mut DrainPlatform, WaveCheck) -> T,
) -> T {
    with_efforts(plan, assessment, effort, effort, run)
}

/// Like [`with_platform`], with an effort of its own for the checks of each wave.
fn with_efforts<T>(
    plan: &Plan,
    assessment: &Assessment,
    effort: Effort,
    check_effort: Effort,
    run: impl FnOnce(&mut DrainPlatform, WaveCheck) -> T,
) -> T {
    let released = released_from_images(plan, assessment, effort);
    let (plan, assessment) = match &released {
        Some((plan, assessment)) => (plan, assessment),
        None => (plan, assessment),
    };
    let searched = RefCell::new(BTreeMap::new());
    let make_space = |host| {
        let search = || moves_with_others(plan, assessment, host, effort);
        searched.borrow_mut().entry(host).or_insert_with(search).clone()
    };
    let simulator = assessment.simulator.for_drains();
    let scheduler = simulator.as_ref().map(|simulator| simulator.prepare(&assessment.cluster));
    let mut platform = DrainPlatform::new(
        plan,
        &assessment.cluster,
        &assessment.placement,
        scheduler.as_ref().map(|scheduler| scheduler as &dyn DrainScheduler),
        &make_space,
        effort,
    );
    run(&mut platform, &checker(plan, assessment, check_effort))
}

/// The same cluster in which no VM is held by an ISO image, which a drain ejects. `None` if none is.
fn released_from_images(
    plan: &Plan,
    assessment: &Assessment,
    effort: Effort,
) -> Option<(Plan, Assessment)> {
    if !plan.vms.iter().any(VmGroup::is_held_by_image) {
        return None;
    }
    let mut released = placed(plan, &assessment.cluster, &assessment.placement);
    released.vms.iter_mut().for_each(VmGroup::release_from_image);
    let assessed = assess_current(&released, effort).ok()?;
    (assessed.placement == assessment.placement).then_some((released, assessed))
}

/// Whether the other hosts together have enough memory for all VMs.
fn has_memory_without(cluster: &Cluster, host: HostIndex) -> bool {
    let others = cluster.hosts_in_service().filter(|other| *other != host);
    let available: i64 = others.map(|other| cluster.host(other).capacity[Dimension::Memory]).sum();
    let needed: i64 = cluster
        .unit_indices()
        .map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory])
        .sum();
    needed <= available
}

/// Ordered moves that empty a host, including live migrations between other hosts.
fn moves_with_others(
    plan: &Plan,
    assessment: &Assessment,
    host: HostIndex,
    effort: Effort,
) -> Option<Vec<UnitMove>> {
    let cluster = &assessment.cluster;
    if !has_memory_without(cluster, host) {
        return None;
    }
    let homes: Vec<HostIndex> = assessment.placement.0.iter().copied().collect::<Option<_>>()?;
    let change = Change::Drain { host: cluster.host_name(host) };
    let drained =
        EditedPlan::new(placed(plan, cluster, &assessment.placement), &[change]).ok()?.finish();
    let found = budget::shared(effort, || relocate(&drained, None, 0, effort)).ok()?;
    let mut moves = Vec::new();
    for step in found.moves.filter(|moves| moves.stuck.is_empty())?.steps {
        if step.from != host && step.time.way != MoveMethod::Live {
            return None;
        }
        moves.push((cluster.vms[*found.cluster.unit(step.unit).vms.first()?].unit?, step.to));
    }
    // If the other VMs can move first, the maintenance command may make all remaining moves.
    let (others, own): (Vec<UnitMove>, Vec<UnitMove>) =
        moves.iter().partition(|(unit, _)| homes[*unit] != host);
    [[others, own].concat(), moves]
        .into_iter()
        .find(|order| audit::moves(cluster, &homes, order.iter().copied()).is_empty())
}

/// Returns a function that runs all checks for a wave and reports the first concern. Its arguments
/// are the hosts that are down, the placement, and the number of failures to tolerate.
pub(crate) fn checker<'a>(
    plan: &'a Plan,
    assessment: &'a Assessment,
    effort: Effort,
) -> impl Fn(&[HostIndex], &Placement, u32) -> Option<WaveConcern> {
    let verdicts = WaveVerdicts::new(plan, assessment, effort);
    move |hosts, placement, failures| {
        let summary = match verdicts.summary(hosts, placement, failures) {
            Ok(summary) => summary,
            Err(problem) => return Some(WaveConcern::new(problem.cause, false)),
        };
        let is_restart_only = summary.concerns().all(|check| check.kind == CheckKind::Restart);
        let spread_concern =
            assessment.spread_concern().filter(|_| failures == assessment.target());
        let check = summary.concerns().next().or(spread_concern)?;
        Some(WaveConcern::new(check.finding.clone(), is_restart_only && spread_concern.is_none()))
    }
}
