//! Ranges of a schedule's times, with a one-at-a-time sensitivity analysis.
//!
//! The waves, targets and concurrency stay fixed. The schedule is simulated again with favorable
//! and unfavorable values of dirty rate, memory in use, links, storage, boot time and patch time
//! ([`headroom_model::settings::ranges`]). The drain of a host with few VMs is simulated for each sample, so
//! a host with one VM drains in that VM's migration time.
//!
//! A live migration that converges with the plan's values may not converge with the worst ones. The
//! VM then uses the platform's fallback: it is saved and restored, or shut down while its host is
//! patched. A plain drain shuts nothing down, and so never finishes. If the cluster stops without
//! the patched hosts, every VM is down for that time.
//!
//! The most influential input is the one whose range alone changes the total time the most.
//!
//! Invariant: every range contains the likely time, even if favorable inputs happen to give a
//! longer schedule.
//!
//! The *likely* schedule uses the plan's values. A `Case` sets every uncertain input, and
//! `Case::draws` are the samples. A time of `None`, as in `Range::high`, means that it never
//! finishes. `Schedule::at_once` is the concurrency, `Step::way` the kind of move, and `Step::back`
//! marks a return to the patched host.

use std::time::Duration;

use headroom_migration::Environment;
use headroom_migration::ranges::{max_sensitivity, shortest_time};
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_solver::cluster::{Cluster, Placement, VmIndex};

use super::move_model::MoveModel;
use super::simulate::{SimulationInput, simulate_waves};
use super::{
    HostSchedule, Limits, MoveKind, RollingUpdate, Schedule, ShutdownReason, Wave, patch_time,
};

/// The drain of a host with up to this many VMs is simulated for every sample.
const MAX_SAMPLED_VMS: usize = 64;

/// The ranges of a schedule's times.
#[derive(Debug, Clone, PartialEq)]
pub struct ScheduleRanges {
    /// The time from the start until the last VM is on its final host.
    pub total: Range,
    /// The drain time of each host from the start of its wave, in the order of [`Schedule::lanes`].
    pub emptying: Vec<Range>,
    /// The total downtime of each VM, by index.
    pub downtime: Vec<Range>,
    /// VMs that migrate live with the plan's values, but use quick migration or are shut down with
    /// the worst.
    pub fall_back: Vec<VmIndex>,
    /// VMs that migrate live with the best values only.
    pub live_at_best: Vec<VmIndex>,
}

impl ScheduleRanges {
    /// The longest downtime of any VM.
    pub fn longest(&self) -> Range {
        let ranges = self.downtime.iter();
        let longest = |max: Range, range: &Range| Range {
            low: max.low.max(range.low),
            likely: max.likely.max(range.likely),
            high: max.high.zip(range.high).map(|(max, high)| max.max(high)),
        };
        ranges.fold(Range::exact(Duration::ZERO), longest)
    }

    /// Replaces the ranges of a single host's drain with percentiles of the sampled schedules.
    fn with_samples(
        self,
        cluster: &Cluster,
        likely: &Schedule,
        samples: &[Schedule],
    ) -> ScheduleRanges {
        let likely_downtimes = likely.downtime_by_vm(cluster);
        let cases = samples.iter().map(|schedule| {
            let stuck = stuck_vms(cluster, likely, schedule);
            (schedule, schedule.downtime_by_vm(cluster), stuck)
        });
        let cases: Vec<(&Schedule, Vec<Duration>, Vec<bool>)> = cases.collect();
        let totals = cases
            .iter()
            .map(|(schedule, _, stuck)| (!stuck.contains(&true)).then_some(schedule.total));
        let total = Range::from_draws(likely.total, totals);
        let has_step = vms_with_step(cluster, likely, |_| true);
        let downtime = likely_downtimes.iter().enumerate().map(|(vm, likely)| {
            if !has_step[vm] {
                return Range::exact(Duration::ZERO);
            }
            let vm_samples = cases.iter();
            let vm_samples =
                vm_samples.map(|(_, downtimes, stuck)| (!stuck[vm]).then_some(downtimes[vm]));
            Range::from_draws(*likely, vm_samples)
        });
        ScheduleRanges {
            total,
            emptying: vec![total; self.emptying.len()],
            downtime: downtime.collect(),
            ..self
        }
    }

    /// Raises the low ends to the time that each host's live migrations need at line rate.
    fn limit_to_line_rate(&mut self, plan: &Plan, cluster: &Cluster, likely: &Schedule) {
        let environment = Environment::from_plan(plan);
        let mut min_times = vec![Duration::ZERO; cluster.hosts.len()];
        let outbound_steps = likely.steps.iter().filter(|step| !step.back);
        for step in outbound_steps.filter(|step| step.way == MoveKind::Live) {
            let group = &plan.vms[cluster.vms[step.vm].group];
            let sum = &mut min_times[step.from.position()];
            *sum = sum.saturating_add(shortest_time(&environment.for_vm(plan, group), group));
        }
        for (lane, drain_range) in likely.lanes.iter().zip(&mut self.emptying) {
            for range in [drain_range, &mut self.total] {
                range.low = range.low.max(min_times[lane.host.position()].min(range.likely));
            }
        }
    }

    /// Adds the patch time to the downtime of every running VM, for a wave that stops the cluster.
    /// VMs that the wave shuts down already include it.
    fn add_cluster_outage(&mut self, cluster: &Cluster, wave: &Wave, patch: Range) {
        for (vm, downtime) in cluster.vms.iter().zip(&mut self.downtime) {
            let is_down = |unit| wave.down.iter().any(|(down, _)| *down == unit);
            if vm.unit.is_some_and(|unit| !is_down(unit)) && !vm.is_stopped {
                *downtime = downtime.plus(patch);
            }
        }
    }
}

/// The drain time of each host in a maintenance window. If it equals that of a separate drain, the
/// better-known range of that drain is used.
pub fn drain_times(
    update: &RollingUpdate,
    ranges: &ScheduleRanges,
    (drains, drain_ranges): (&[HostSchedule], &[ScheduleRanges]),
) -> Vec<Range> {
    let lanes = update.schedule.lanes.iter().zip(&ranges.emptying);
    let times = lanes.map(|(lane, in_update)| {
        let mut separate_drains = drains.iter().zip(drain_ranges);
        let same_host = separate_drains.find(|(drain, _)| drain.wave.hosts == [lane.host]);
        let matching = same_host.filter(|(_, separate)| separate.total.likely == in_update.likely);
        matching.map_or(*in_update, |(_, separate)| separate.total)
    });
    times.collect()
}

/// The ranges of a maintenance window.
pub fn update(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    update: &RollingUpdate,
) -> ScheduleRanges {
    let simulate_case = |case| simulate_update(plan, cluster, placement, update, &case);
    let (best, worst) = (simulate_case(Case::good()), simulate_case(Case::bad()));
    let mut ranges = ranges_from_cases(cluster, &update.schedule, &best, &worst, false);
    ranges.limit_to_line_rate(plan, cluster, &update.schedule);
    let operations = EffectiveOperations::from_plan(plan);
    let patch = Range::from_fn(|case| patch_time(&operations, case));
    for wave in update.waves.iter().filter(|wave| wave.stops()) {
        ranges.add_cluster_outage(cluster, wave, patch);
    }
    ranges
}

/// The input whose range changes the window's total time the most, or `None` if none changes it.
pub fn most_influential_input(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    update: &RollingUpdate,
) -> Option<UncertainInput> {
    let mut inputs = vec![
        UncertainInput::PatchTime,
        UncertainInput::DirtyRate,
        UncertainInput::MemoryInUse,
        UncertainInput::Share,
    ];
    let is_down = |kind| matches!(kind, MoveKind::ShutDown(_));
    if update.schedule.steps.iter().any(|step| is_down(step.way)) {
        inputs.push(UncertainInput::BootTime);
    }
    let total = |case: &Case| simulate_update(plan, cluster, placement, update, case).total;
    let (input, spread) = max_sensitivity(&inputs, total)?;
    // The spread is the ratio of the longer total time to the shorter.
    (spread > 1.0).then_some(input)
}

/// The range of each host's drain time, when it is drained alone.
pub fn drains(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    drains: &[HostSchedule],
) -> Vec<ScheduleRanges> {
    let limits = Limits::from_plan(plan);
    let moves = [Case::good(), Case::bad()].map(|case| MoveModel::from_plan(plan, cluster, &case));
    let is_sampled = |drain: &HostSchedule| drain.schedule.steps.len() <= MAX_SAMPLED_VMS;
    // Build the models of the samples only if some drain uses them.
    let cases = Case::draws().filter(|_| drains.iter().any(is_sampled));
    let sampled_moves: Vec<MoveModel> =
        cases.map(|case| MoveModel::from_plan(plan, cluster, case)).collect();
    let ranges = drains.iter().map(|drain| {
        let input = SimulationInput {
            cluster,
            placement,
            waves: std::slice::from_ref(&drain.wave),
            patch_time: None,
            limits,
        };
        let likely = &drain.schedule;
        let [best, worst] =
            [0, 1].map(|index: usize| simulate_waves(&input, &moves[index], likely.at_once));
        let mut ranges = ranges_from_cases(cluster, likely, &best, &worst, true);
        if is_sampled(drain) {
            let samples =
                sampled_moves.iter().map(|moves| simulate_waves(&input, moves, likely.at_once));
            ranges = ranges.with_samples(cluster, likely, &samples.collect::<Vec<_>>());
        }
        ranges.limit_to_line_rate(plan, cluster, likely);
        ranges
    });
    ranges.collect()
}

fn simulate_update(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    update: &RollingUpdate,
    case: &Case,
) -> Schedule {
    let operations = EffectiveOperations::from_plan(plan);
    let input = SimulationInput {
        cluster,
        placement,
        waves: &update.waves,
        patch_time: Some(patch_time(&operations, case)),
        limits: update.limits,
    };
    let moves = MoveModel::from_plan(plan, cluster, case);
    simulate_waves(&input, &moves, update.schedule.at_once)
}

/// Builds the ranges from the likely, best and worst schedules. With `is_drain`, a VM that cannot
/// move in the worst case leaves the upper end unbounded.
fn ranges_from_cases(
    cluster: &Cluster,
    likely: &Schedule,
    best: &Schedule,
    worst: &Schedule,
    is_drain: bool,
) -> ScheduleRanges {
    let [likely_downtimes, best_downtimes, worst_downtimes] =
        [likely, best, worst].map(|schedule| schedule.downtime_by_vm(cluster));
    let stuck =
        if is_drain { stuck_vms(cluster, likely, worst) } else { vec![false; cluster.vms.len()] };
    let drain_time = |schedule: &Schedule, index: usize| {
        let lane = schedule.lanes.get(index);
        lane.map_or(Duration::ZERO, |lane| lane.empty.saturating_sub(lane.start))
    };
    let finishes = !stuck.contains(&true);
    let emptying = (0..likely.lanes.len()).map(|index| {
        let worst = finishes.then(|| drain_time(worst, index));
        Range::around(drain_time(likely, index), drain_time(best, index), worst)
    });
    let downtime = (0..cluster.vms.len()).map(|vm| {
        let worst = (!stuck[vm]).then(|| worst_downtimes[vm]);
        Range::around(likely_downtimes[vm], best_downtimes[vm], worst)
    });
    ScheduleRanges {
        total: Range::around(likely.total, best.total, finishes.then_some(worst.total)),
        emptying: emptying.collect(),
        downtime: downtime.collect(),
        fall_back: live_only_in_first(cluster, likely, worst),
        live_at_best: live_only_in_first(cluster, best, likely),
    }
}

/// For each VM, whether it moves in the likely schedule but cannot move in the worst one.
fn stuck_vms(cluster: &Cluster, likely: &Schedule, worst: &Schedule) -> Vec<bool> {
    let moves = vms_with_step(cluster, likely, |kind| !matches!(kind, MoveKind::ShutDown(_)));
    let is_down = |kind| kind == MoveKind::ShutDown(ShutdownReason::CannotMove);
    let down = vms_with_step(cluster, worst, is_down);
    moves.into_iter().zip(down).map(|(moves, is_down)| moves && is_down).collect()
}

/// The VMs that migrate live in the first schedule but not in the second.
fn live_only_in_first(cluster: &Cluster, first: &Schedule, second: &Schedule) -> Vec<VmIndex> {
    let live = vms_with_step(cluster, first, |kind| kind == MoveKind::Live);
    let not_live = vms_with_step(cluster, second, |kind| kind != MoveKind::Live);
    let both = (0..cluster.vms.len()).filter(|vm| live[*vm] && not_live[*vm]);
    both.map(|vm| VmIndex(vm as u32)).collect()
}

/// For each VM, whether it has a step whose kind of move matches.
fn vms_with_step(
    cluster: &Cluster,
    schedule: &Schedule,
    is_match: impl Fn(MoveKind) -> bool,
) -> Vec<bool> {
    let mut flags = vec![false; cluster.vms.len()];
    for step in schedule.steps.iter().filter(|step| is_match(step.way)) {
        if let Some(flag) = flags.get_mut(step.vm.position()) {
            *flag = true;
        }
    }
    flags
}
