//! Schedules host drains and rolling updates.
//!
//! Hosts are patched in *waves*. The hosts of a wave are drained, patched and refilled together.
//! While a wave is down, its VMs run on hosts chosen by the solver, and the remaining hosts are
//! proved to have the capacity and quorum for the tolerated failures ([`wave`]). [`grouping`]
//! chooses the hosts of each wave, and [`move_model`] gives the stages of each move. [`simulate`]
//! is a discrete-event simulation, in integer microseconds, of migrations that share links and
//! storage.
//!
//! The proof for a fully drained wave also covers every moment of the drain. A VM that has not
//! moved yet already has capacity reserved on its target. If its host fails, it restarts there, or
//! wherever the proof restarts it if the target fails too. Otherwise it keeps running where it is,
//! and the other hosts have more free capacity than the proof needs. This requires a valid initial
//! placement, which is checked too. A test fails hosts at every moment of the schedule.
//!
//! [`time_ranges`] repeats the simulation with favorable and unfavorable values of the uncertain
//! inputs.
//!
//! Invariant: a wave's tolerance is a proved lower bound, while all times are estimates.

mod confirm;
mod crossing;
mod deferred_return;
mod destinations;
mod down_sets;
mod drain_packing;
mod events;
mod explain;
mod grouping;
mod limits;
mod move_model;
mod platform_drain;
mod regroup;
mod remaining;
mod services;
mod sharing;
mod simulate;
mod slots;
pub mod time_ranges;
mod update;
mod wave;

use std::time::Duration;

use headroom_migration::Environment;
use headroom_model::model::Plan;
use headroom_model::settings::ranges::{Case, UncertainInput};
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};
use headroom_solver::placement::Refutation;
use headroom_solver::survival::Cause;

pub use confirm::{WaveCheck, WaveConcern};
pub use deferred_return::{StuckDrain, stuck_without_return};
pub use down_sets::weakest_moment;
pub use drain_packing::vms_without_destination;
pub use explain::explain;
pub use headroom_migration::mobility::{MoveKind, QuickReason, ShutdownReason};
pub use limits::{Limits, MAX_CONCURRENCY};
pub use platform_drain::{DrainPlatform, DrainScheduler, PredictedDrain, stops_controller_first};
pub use services::spare_nodes;
pub use services::{ServiceOutage, service_outages};
pub use update::{
    drain_concurrency, explain_waves, parallel_update, platform_tolerance, platform_update,
    rolling_update,
};

/// Concurrencies up to this value are simulated even if the limit is lower.
const MIN_TRIALS: u32 = 4;

/// Hosts that are patched together, and the fault tolerance of the cluster while they are down.
#[derive(Debug, Clone, PartialEq)]
pub struct Wave {
    /// The hosts, ascending.
    pub hosts: Vec<HostIndex>,
    /// The host of each unit during the wave. A unit has none if it is shut down or was unplaced.
    pub placement: Placement,
    /// Units that are shut down, and why.
    pub down: Vec<(UnitIndex, ShutdownReason)>,
    /// The number of other hosts whose failure is proved survivable during the wave, up to the
    /// plan's target. `None` if even the wave alone is not proved survivable.
    pub tolerates: Option<u32>,
    /// The obstacle to tolerating one more failure. `None` if the target is met.
    pub doubt: Option<WaveObstacle>,
    /// Whether soft anti-affinity rules are ignored meanwhile.
    pub breaks_soft_rules: bool,
    /// The check that rules out one more failure, although capacity, quorum and storage suffice.
    pub concern: Option<WaveConcern>,
    /// The moves that precede the maintenance command, and its side effects.
    pub drain: WaveDrain,
}

/// A unit and its next host.
pub type UnitMove = (UnitIndex, HostIndex);

/// How the hosts of a wave are emptied.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct WaveDrain {
    /// The moves to make first, in their order.
    pub single_moves: Vec<UnitMove>,
    /// Whether the platform's maintenance command makes all other moves.
    pub is_by_platform: bool,
    /// The VMs that the cluster manager stops and boots again.
    pub rebooted: Vec<VmIndex>,
    /// Whether a wave of several hosts would fail or tolerate less with the platform's own targets.
    pub needs_planned_targets: bool,
}

impl WaveDrain {
    /// Whether the planner may still choose other targets.
    fn has_free_targets(&self) -> bool {
        !self.is_by_platform && self.single_moves.is_empty()
    }
}

/// Why a wave is not proved to tolerate the target number of failures.
#[derive(Debug, Clone, PartialEq)]
pub enum WaveObstacle {
    /// Quorum or storage does not survive the failures.
    Ground(Cause, QuorumOrStorageRisk),
    /// No placement on the remaining hosts survives the failures.
    Impossible(Refutation),
    /// A placement survives, but VMs other than the drained ones would have to move.
    OthersWouldMove,
    /// The search found neither a placement nor a refutation.
    Undecided,
    /// The initial placement overloads a host, violates a rule or leaves a VM unplaced. The update
    /// restores that placement.
    NotSoundBefore,
}

/// How quorum or storage falls short of the target during a wave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuorumOrStorageRisk {
    /// Without these hosts the cluster stops.
    Stops,
    /// The cluster keeps running, but stops after one more failure than [`Wave::tolerates`].
    NoFurtherFailure,
    /// The cluster survives only if the witness or the storage is at a third location, which the
    /// plan does not specify.
    PlaceNotTold,
}

/// Migrations with their times.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Schedule {
    /// The number of concurrent live migrations per host.
    pub at_once: u32,
    /// Every move or shutdown of a VM, sorted by start time.
    pub steps: Vec<Step>,
    /// The timeline of each drained host, sorted by start time.
    pub lanes: Vec<Lane>,
    /// The time from the start until the last VM is on its final host.
    pub total: Duration,
}

/// The move or shutdown of one VM. Times count from the start of the schedule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step {
    /// The index of its wave.
    pub wave: u32,
    /// The VM.
    pub vm: VmIndex,
    /// The VM's unit, whose members move together.
    pub unit: UnitIndex,
    /// The source host.
    pub from: HostIndex,
    /// The target host. For a shutdown, it equals the source.
    pub to: HostIndex,
    /// How the VM moves.
    pub way: MoveKind,
    /// Whether the VM returns to its original host in this step.
    pub back: bool,
    /// When the step is requested.
    pub start: Duration,
    /// When the VM runs on the target.
    pub end: Duration,
    /// The start and end of the period in which it occupies a migration slot. Setup may come before
    /// it, and resume after it.
    pub held: [Duration; 2],
    /// How long the VM is unavailable during the step.
    pub downtime: Duration,
    /// Bytes sent over links, or written to storage and read from it.
    pub bytes: u64,
}

/// The timeline of one host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lane {
    /// The host.
    pub host: HostIndex,
    /// The index of its wave.
    pub wave: u32,
    /// When its drain starts.
    pub start: Duration,
    /// When it is empty and patching starts.
    pub empty: Duration,
    /// When it is back in service.
    pub patched: Duration,
    /// When all VMs of the host are back.
    pub refilled: Duration,
}

/// The result of a maintenance window with a given number of concurrent live migrations per host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Trial {
    /// The number of concurrent live migrations per host.
    pub at_once: u32,
    /// The duration of the update.
    pub total: Duration,
    /// The number of moves that fall back to quick migration, because live migration would not
    /// converge at this concurrency.
    pub saved: u32,
}

/// The waves and the schedule for patching the whole cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct RollingUpdate {
    /// The waves, in order.
    pub waves: Vec<Wave>,
    /// The number of hosts in the largest wave.
    pub hosts_at_once: u32,
    /// Whether all partitions of the hosts were compared, and none with fewer waves is proved as
    /// safe.
    pub are_fewest: bool,
    /// The fastest of the schedules with the fewest fallbacks to quick migration.
    pub schedule: Schedule,
    /// The results for 1, 2, 3, … concurrent live migrations per host. They extend beyond a low
    /// limit to show its cost.
    pub by_concurrency: Vec<Trial>,
    /// The effective migration limits.
    pub limits: Limits,
}

/// The drain of one host, or of several at once.
#[derive(Debug, Clone, PartialEq)]
pub struct HostSchedule {
    /// The targets of its VMs, and the fault tolerance while it is down.
    pub wave: Wave,
    /// When each VM moves.
    pub schedule: Schedule,
}

/// Whether one more failure is proved survivable during every wave, with the schedule's placements.
/// The cluster's failure unit may differ from the schedule's.
pub fn survives_one_more(
    cluster: &Cluster,
    placement: &Placement,
    update: &RollingUpdate,
    effort: Effort,
) -> Vec<bool> {
    let planner = wave::WavePlanner::new(cluster, placement, effort);
    let waves = update.waves.iter();
    waves.map(|wave| planner.tolerates(wave, 1)).collect()
}

/// The time to patch a drained host.
fn patch_time(operations: &EffectiveOperations, case: &Case) -> Duration {
    let minutes = operations.patch_minutes;
    let likely = Duration::from_secs(u64::from(minutes.value) * 60);
    case.time(UncertainInput::PatchTime, likely, !minutes.is_default())
}

/// Drains each host in service independently, without moving its VMs back. `concurrency` is the
/// number of concurrent migrations. It reuses the single-host waves among `planned_waves`.
pub fn drain_each_host(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    (concurrency, planned_waves): (u32, &[Wave]),
    effort: Effort,
) -> Vec<HostSchedule> {
    let planner = wave::WavePlanner::new(cluster, placement, effort);
    let moves = move_model::MoveModel::from_plan(plan, cluster, &Case::LIKELY);
    let limits = Limits::from_plan(plan);
    let hosts = cluster.hosts_in_service();
    let wave = |host: HostIndex| {
        let planned_wave = planned_waves.iter().find(|wave| wave.hosts == [host]);
        planned_wave.cloned().unwrap_or_else(|| single_wave(&planner, host))
    };
    hosts.map(|host| drain(&planner, &moves, limits, wave(host), concurrency)).collect()
}

fn single_wave(planner: &wave::WavePlanner, host: HostIndex) -> Wave {
    let mut wave = planner.wave(&[host]);
    planner.explain(&mut wave);
    wave
}

fn drain(
    planner: &wave::WavePlanner,
    moves: &move_model::MoveModel,
    limits: Limits,
    wave: Wave,
    concurrency: u32,
) -> HostSchedule {
    let waves = [wave];
    let input = simulate::SimulationInput {
        cluster: &planner.cluster,
        placement: planner.placement,
        waves: &waves,
        patch_time: None,
        limits,
    };
    let schedule = simulate::simulate_waves(&input, moves, concurrency.clamp(1, limits.at_once));
    let [wave] = waves;
    HostSchedule { wave, schedule: simulate::in_start_order(schedule) }
}

/// Simulates each concurrency, and returns the best schedule within the limit along with all
/// trials.
///
/// The best schedule has the fewest fallbacks to quick migration, which is often faster but causes
/// the downtime that live migration is meant to avoid. Ties go to the shortest schedule, then to
/// the lowest concurrency.
fn best_schedule(
    input: &simulate::SimulationInput,
    moves: &move_model::MoveModel,
) -> (Schedule, Vec<Trial>) {
    let mut best: Option<Schedule> = None;
    let mut trials = Vec::new();
    let max_concurrency = input.limits.at_once;
    for concurrency in 1..=max_concurrency.max(MIN_TRIALS) {
        let schedule = simulate::simulate_waves(input, moves, concurrency);
        trials.push(Trial {
            at_once: concurrency,
            total: schedule.total,
            saved: schedule.quick_fallbacks(),
        });
        let cost = |schedule: &Schedule| (schedule.quick_fallbacks(), schedule.total);
        let is_allowed = concurrency <= max_concurrency;
        if is_allowed && best.as_ref().is_none_or(|best| cost(&schedule) < cost(best)) {
            best = Some(schedule);
        }
    }
    (simulate::in_start_order(best.unwrap_or_default()), trials)
}

impl Wave {
    /// Whether the wave is proved to tolerate the target number of failures.
    pub fn is_proved(&self) -> bool {
        self.doubt.is_none() && self.tolerates.is_some()
    }

    /// The smallest number of additional failures that is not proved survivable. [`Wave::doubt`]
    /// refers to it.
    pub fn first_unproved(&self) -> u32 {
        self.tolerates.map_or(0, |failures| failures.saturating_add(1))
    }

    /// Whether the cluster stops during the wave even without a failure.
    pub fn stops(&self) -> bool {
        matches!(self.doubt, Some(WaveObstacle::Ground(_, QuorumOrStorageRisk::Stops)))
    }
}

impl RollingUpdate {
    /// Whether every wave is proved to tolerate the target number of failures.
    pub fn is_proved(&self) -> bool {
        self.waves.iter().all(Wave::is_proved)
    }

    /// The number of additional failures that is proved survivable throughout the update.
    pub fn tolerates(&self) -> Option<u32> {
        self.waves.iter().map(|wave| wave.tolerates).min().flatten()
    }
}

impl Step {
    /// Whether its downtime leaves out the copy of a GPU's memory, and so is unknown.
    pub fn depends_on_gpu(&self, cluster: &Cluster) -> bool {
        self.way == MoveKind::Live && cluster.vms[self.vm].has_virtual_gpu
    }
}

impl Schedule {
    /// Whether the downtime of some VM [depends on its GPU](Step::depends_on_gpu).
    pub fn depends_on_gpu(&self, cluster: &Cluster) -> bool {
        self.steps.iter().any(|step| step.depends_on_gpu(cluster))
    }

    /// The total downtime of each VM, by index. Zero for a VM that is never down.
    pub fn downtime_by_vm(&self, cluster: &Cluster) -> Vec<Duration> {
        let mut downtimes = vec![Duration::ZERO; cluster.vms.len()];
        for step in &self.steps {
            if let Some(sum) = downtimes.get_mut(step.vm.position()) {
                *sum = sum.saturating_add(step.downtime);
            }
        }
        downtimes
    }

    /// The total downtime of all VMs.
    pub fn downtime(&self) -> Duration {
        let downtimes = self.steps.iter().map(|step| step.downtime);
        downtimes.fold(Duration::ZERO, Duration::saturating_add)
    }

    /// The number of moves that use quick migration because live migration would not converge.
    pub fn quick_fallbacks(&self) -> u32 {
        let steps = self.steps.iter();
        let fallbacks = steps.filter(|step| step.way == MoveKind::Quick(QuickReason::NeverEnds));
        fallbacks.count() as u32
    }

    /// The total bytes transferred over links and storage.
    pub fn bytes(&self) -> u64 {
        let bytes = self.steps.iter().map(|step| step.bytes);
        bytes.fold(0, u64::saturating_add)
    }
}
