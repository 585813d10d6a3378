//! Builds a rolling update: groups the hosts, confirms each wave, and simulates the migrations.
//!
//! Among the candidate groupings, the lowest [`Risk`] wins, then the least downtime, then the
//! shortest time.
//!
//! Invariant: a parallel update is offered as an alternative only if every wave meets the target
//! on the hosts that the platform chooses, it shuts down no more units than the serial one, and
//! it ends sooner. It is the update that the plan gets when its wave size is set to that of the offer.

use std::cmp::Reverse;

use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::ranges::Case;
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_solver::cluster::{Cluster, HostIndex, Placement};

use super::grouping::Grouping;
use super::move_model::MoveModel;
use super::services::ServiceConstraints;
use super::simulate::SimulationInput;
use super::wave::WavePlanner;
use super::{
    DrainPlatform, Limits, RollingUpdate, ShutdownReason, Wave, WaveCheck, best_schedule,
    patch_time,
};

/// Up to this many VMs, searching for the further moves of every host is quick.
const MAX_VMS_FOR_ALL_DRAINS: usize = 200;

/// The update with waves of at most `max_wave_size` hosts, each confirmed by `check`. Without a
/// maximum, waves have the largest size that is proved as safe as one host at a time.
/// [`explain_waves`] completes the result.
pub fn rolling_update(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    max_wave_size: Option<u32>,
    check: WaveCheck,
    effort: Effort,
) -> RollingUpdate {
    with_search(plan, cluster, placement, check, effort, |search| search.run(max_wave_size, None))
}

/// Like [`rolling_update`], but the platform's maintenance command drains each wave.
pub fn platform_update(
    platform: &DrainPlatform,
    max_wave_size: Option<u32>,
    check: WaveCheck,
) -> RollingUpdate {
    with_search(
        platform.plan,
        platform.cluster,
        platform.placement,
        check,
        platform.effort,
        |search| search.run(max_wave_size, Some(platform)),
    )
}

/// [`RollingUpdate::tolerates`] of [`platform_update`], without simulating any migration.
pub fn platform_tolerance(
    platform: &DrainPlatform,
    max_wave_size: Option<u32>,
    check: WaveCheck,
) -> Option<u32> {
    let DrainPlatform { plan, cluster, placement, effort, .. } = *platform;
    with_search(plan, cluster, placement, check, effort, |search| {
        let (candidates, _) = search.candidates(max_wave_size, Some(platform));
        candidates.iter().map(|waves| Risk::of(waves).tolerates.0).max()?
    })
}

/// The concurrency of [`platform_update`], for a drain of these hosts. In a large cluster, it leaves
/// out any other host whose VMs fit only after a search for further moves.
pub fn drain_concurrency(
    platform: &DrainPlatform,
    drained: &[HostIndex],
    max_wave_size: Option<u32>,
) -> u32 {
    let DrainPlatform { plan, cluster, placement, effort, .. } = *platform;
    if Limits::from_plan(plan).at_once == 1 {
        return 1;
    }
    with_search(plan, cluster, placement, &|_, _, _| None, effort, |search| {
        search.drained = (cluster.vms.len() > MAX_VMS_FOR_ALL_DRAINS).then(|| drained.to_vec());
        search.run(max_wave_size, Some(platform)).schedule.at_once
    })
}

/// A faster update than `serial` that also meets the target throughout, and shuts down no more VMs.
pub fn parallel_update(
    platform: &DrainPlatform,
    serial: &RollingUpdate,
    check: WaveCheck,
) -> Option<RollingUpdate> {
    let DrainPlatform { plan, cluster, placement, effort, .. } = *platform;
    if serial.hosts_at_once > 1 || !serial.is_proved() {
        return None;
    }
    let serial_risk = Risk::of(&serial.waves);
    with_search(plan, cluster, placement, check, effort, |search| {
        let (safe_groupings, mut limit) = (search.grouping.safe_groupings(), None);
        safe_groupings.iter().find(|waves| largest_wave_size(waves) > 1)?;
        loop {
            let (groupings, are_fewest) = search.groupings(&safe_groupings, limit);
            let size = groupings
                .iter()
                .map(|waves| largest_wave_size(waves))
                .max()
                .filter(|size| *size > 1)?;
            if limit.is_some_and(|limit| size < limit) {
                // The offer names its largest wave, and that setting may give another grouping.
                limit = Some(size);
                continue;
            }
            // A grouping is given up at its first wave that misses the target.
            let confirm = |wave| Some(search.confirm(wave, Some(platform))).filter(Wave::is_proved);
            let candidates: Vec<Vec<Wave>> = groupings
                .into_iter()
                .filter_map(|waves| waves.into_iter().map(confirm).collect())
                .collect();
            let lowest_risk = candidates.iter().map(|waves| Risk::of(waves)).min();
            if lowest_risk.is_some_and(|risk| risk.is_acceptable_instead_of(serial_risk)) {
                let update = search.best(candidates, are_fewest);
                return (update.schedule.total < serial.schedule.total).then_some(update);
            }
            // Retry with waves that are a quarter smaller, unless they would have only one host.
            limit = Some(Some(size * 3 / 4).filter(|size| *size > 1)?);
        }
    })
}

/// Determines, for each wave that lacks capacity, whether moving other VMs would help.
pub fn explain_waves(
    cluster: &Cluster,
    placement: &Placement,
    mut update: RollingUpdate,
    effort: Effort,
) -> RollingUpdate {
    let planner = WavePlanner::new(cluster, placement, effort);
    update.waves.iter_mut().for_each(|wave| planner.explain(wave));
    update
}

/// The number of hosts in the largest wave.
fn largest_wave_size(waves: &[Wave]) -> u32 {
    waves.iter().map(|wave| wave.hosts.len()).max().unwrap_or(0) as u32
}

/// The drawbacks of a grouping other than its times, in order of importance. Less is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Risk {
    tolerates: Reverse<Option<u32>>,
    misses_target: bool,
    shutdowns: usize,
    needs_planned_targets: bool,
}

impl Risk {
    fn of(waves: &[Wave]) -> Risk {
        Risk {
            tolerates: Reverse(waves.iter().map(|wave| wave.tolerates).min().flatten()),
            misses_target: !waves.iter().all(Wave::is_proved),
            shutdowns: waves.iter().map(|wave| wave.down.len()).sum(),
            needs_planned_targets: waves.iter().any(|wave| wave.drain.needs_planned_targets),
        }
    }

    fn is_acceptable_instead_of(self, serial: Risk) -> bool {
        !self.needs_planned_targets && self.shutdowns <= serial.shutdowns
    }
}

/// The state that all candidate updates of one placement share.
struct UpdateSearch<'a> {
    plan: &'a Plan,
    planner: &'a WavePlanner<'a>,
    grouping: Grouping<'a>,
    moves: &'a MoveModel<'a>,
    check: WaveCheck<'a>,
    /// The hosts of [`drain_concurrency`].
    drained: Option<Vec<HostIndex>>,
}

/// Builds an [`UpdateSearch`] and passes it to `run`. It cannot be returned, because it borrows
/// local planners.
fn with_search<T>(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    check: WaveCheck,
    effort: Effort,
    run: impl FnOnce(&mut UpdateSearch) -> T,
) -> T {
    let planner = &WavePlanner::new(cluster, placement, effort);
    let host_cluster = (cluster.failure_unit != FailureUnit::Host)
        .then(|| Cluster::failing_by(plan, FailureUnit::Host));
    let host_planner =
        host_cluster.as_ref().map(|cluster| WavePlanner::new(cluster, placement, effort));
    let moves = &MoveModel::from_plan(plan, cluster, &Case::LIKELY);
    let services =
        ServiceConstraints::from_plan(plan, planner, moves, Limits::from_plan(plan).at_once);
    let grouping = Grouping::new(planner, host_planner.as_ref(), &services);
    run(&mut UpdateSearch { plan, planner, grouping, moves, check, drained: None })
}

impl UpdateSearch<'_> {
    fn run(
        &mut self,
        max_wave_size: Option<u32>,
        platform: Option<&DrainPlatform>,
    ) -> RollingUpdate {
        let (candidates, are_fewest) = self.candidates(max_wave_size, platform);
        self.best(candidates, are_fewest)
    }

    /// The confirmed groupings. The flag is [`RollingUpdate::are_fewest`].
    fn candidates(
        &mut self,
        max_wave_size: Option<u32>,
        platform: Option<&DrainPlatform>,
    ) -> (Vec<Vec<Wave>>, bool) {
        let safe_groupings = match max_wave_size {
            Some(0 | 1) => Vec::new(),
            _ => self.grouping.safe_groupings(),
        };
        let is_left_out = |wave: &Wave| match (&self.drained, &wave.hosts[..]) {
            (Some(drained), [host]) if !drained.contains(host) => {
                wave.down.iter().any(|(_, reason)| *reason == ShutdownReason::NoRoom)
            }
            _ => false,
        };
        let confirm = |waves: Vec<Wave>| {
            let waves = waves.into_iter().filter(|wave| !is_left_out(wave));
            waves.map(|wave| self.confirm(wave, platform)).collect()
        };
        let (groupings, are_fewest) = self.groupings(&safe_groupings, max_wave_size);
        (groupings.into_iter().map(confirm).collect(), are_fewest)
    }

    /// The safe groupings whose largest wave has this size, or else another grouping. The flag is
    /// [`RollingUpdate::are_fewest`].
    fn groupings(&self, safe_groupings: &[Vec<Wave>], size: Option<u32>) -> (Vec<Vec<Wave>>, bool) {
        let has_size =
            |waves: &&Vec<Wave>| size.is_none_or(|size| largest_wave_size(waves) == size);
        let matching = Vec::from_iter(safe_groupings.iter().filter(has_size).cloned());
        match size {
            Some(size) if matching.is_empty() => {
                (vec![self.grouping.waves_of_at_most(size)], false)
            }
            _ => (matching, self.grouping.are_fewest),
        }
    }

    fn confirm(&self, wave: Wave, platform: Option<&DrainPlatform>) -> Wave {
        match platform {
            Some(platform) => platform.confirm(self.planner, wave, self.check),
            None => self.planner.confirm(wave, self.check),
        }
    }

    /// The candidate with the lowest risk, then the least downtime, then the shortest time.
    fn best(&self, candidates: Vec<Vec<Wave>>, are_fewest: bool) -> RollingUpdate {
        let updates = candidates.into_iter().map(|waves| self.simulate(waves, are_fewest));
        let best = updates.min_by_key(|update| {
            (Risk::of(&update.waves), update.schedule.downtime(), update.schedule.total)
        });
        best.unwrap_or_else(|| self.simulate(Vec::new(), false))
    }

    fn simulate(&self, waves: Vec<Wave>, are_fewest: bool) -> RollingUpdate {
        let limits = Limits::from_plan(self.plan);
        let input = SimulationInput {
            cluster: self.planner.original,
            placement: self.planner.placement,
            waves: &waves,
            patch_time: Some(patch_time(&EffectiveOperations::from_plan(self.plan), &Case::LIKELY)),
            limits,
        };
        let (schedule, by_concurrency) = best_schedule(&input, self.moves);
        RollingUpdate {
            hosts_at_once: largest_wave_size(&waves),
            are_fewest,
            schedule,
            by_concurrency,
            limits,
            waves,
        }
    }
}
