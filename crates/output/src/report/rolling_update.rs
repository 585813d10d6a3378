//! The JSON form of host drains and the maintenance window.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_analysis::analysis::{Analysis, Maintenance};
use headroom_assess::migration::schedule::time_ranges::{self, ScheduleRanges};
use headroom_assess::migration::schedule::{
    self, HostSchedule, Lane, MoveKind, QuickReason, QuorumOrStorageRisk, ShutdownReason, Step,
    Wave, WaveObstacle,
};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ranges::{Range, UncertainInput};
use headroom_solver::cluster::{Cluster, VmIndex};
use headroom_solver::survival::Cause;
use serde::Serialize;

use super::amount::host_names;
use super::number::Number;
use super::outage::Derivation;
use super::ranges::Band;
use super::reason::Impossible;

/// Host drains and the maintenance window.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PatchNight {
    /// The length of the whole update.
    pub total_seconds: Number,
    /// The same schedule, replayed with favorable and unfavorable inputs.
    pub total_band: Band,
    /// The input that affects the total time most. One of `dirtyRate`, `memoryInUse`, `share`, `patchTime` and
    /// `bootTime`.
    pub matters_most: Option<&'static str>,
    pub formula: Derivation,
    /// The size of the largest wave.
    pub hosts_at_once: u32,
    /// Whether no way to divide the hosts into fewer waves is proved equally safe. False for one host at a time.
    pub fewest_waves: bool,
    /// Whether the target failures are proved to be survived throughout.
    pub proved: bool,
    /// The failures that are proved to be survived throughout.
    pub tolerated_meanwhile: Option<u32>,
    /// The longest total downtime of a VM, without the time to copy the memory of a GPU.
    pub longest_downtime_seconds: Number,
    pub longest_downtime_band: Band,
    /// Each VM's downtime over all its moves, by position in the plan.
    pub away: Vec<Away>,
    /// VMs whose live migration would not end with the worst values.
    pub fall_back: Vec<String>,
    /// The memory that is transferred or saved.
    pub sent_mib: Number,
    pub concurrency: Concurrency,
    /// The other failure unit that each wave is checked for: `host`, `fault-domain` or `site`. `None` if the plan
    /// has no fault domains or sites.
    pub other_unit: Option<&'static str>,
    pub waves: Vec<WaveOfHosts>,
    /// Times count from the start of the update, and waves from 0.
    pub hosts: Vec<HostTimes>,
    /// Times count from the start of the update, and waves from 0.
    pub steps: Vec<NightStep>,
    /// Each host drained alone. With up to 64 VMs in the cluster, the ranges use 32 samples.
    pub drains: Vec<HostToDrain>,
    /// `None` if the plan has no maintenance window.
    pub window: Option<PatchWindow>,
    /// `None` if no faster schedule meets the target throughout.
    pub parallel: Option<ParallelWaves>,
}

/// Whether the update fits the plan's maintenance window.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PatchWindow {
    /// The length of the window.
    pub seconds: Number,
    /// Whether the hosts can be patched in the likely time. False if a drain would overload the CPUs.
    pub fits: bool,
    /// The same for the upper end of the range.
    pub fits_range: bool,
    /// Whether the likely time fits, whatever the CPU load.
    pub time_fits: bool,
    /// The same for the upper end of the range.
    pub time_fits_range: bool,
    /// `None` if one wave is too long.
    pub windows_needed: Option<u32>,
}

/// A faster schedule with several hosts in a wave.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ParallelWaves {
    /// The size of the largest wave.
    pub hosts_at_once: u32,
    /// The length of the whole update.
    pub total_seconds: Number,
}

/// The number of concurrent live migrations per host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Concurrency {
    /// The number with the fewest quick migrations, and then the shortest time.
    pub best: u32,
    /// The most that the plan or the platform allows.
    pub limit: u32,
    /// Whether the limit applies to each direction.
    pub each_way: bool,
    /// Up to four are tried, even above the limit.
    pub tried: Vec<Tried>,
}

/// A number of concurrent live migrations, and the resulting length of the maintenance window.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Tried {
    /// The number of concurrent live migrations.
    pub at_once: u32,
    /// The length of the whole update.
    pub total_seconds: Number,
    /// The moves that save and restore a VM, because its live migration does not converge.
    pub saved_moves: u32,
}

/// A wave of hosts that are in maintenance at the same time.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WaveOfHosts {
    /// The names of the hosts.
    pub hosts: Vec<String>,
    /// The further failures that are proved to be survived during maintenance.
    pub tolerated_meanwhile: Option<u32>,
    /// Whether the wave is proved to survive the failure of one `otherUnit`. `None` if that is not checked.
    pub other_may_fail: Option<bool>,
    /// `proved`, `undecided`, or the obstacle to one more failure. The wave costs quorum (`noMajority`) or storage
    /// (`noData`), or the failure does (`tooFewVotes`, `tooFewCopies`). The witness needs a third location
    /// (`witnessPlace`), or the storage does (`storagePlace`). No placement survives (`impossible`), or other VMs
    /// would have to move (`othersWouldMove`).
    /// The initial placement is overloaded, incomplete or breaks a rule (`notSoundBefore`).
    pub proof: &'static str,
    /// Why it is impossible.
    pub reason: Option<Impossible>,
    /// Whether the wave breaks a soft rule.
    pub breaks_anti_affinity: bool,
    /// The finding of the check that rules out one more failure, although the VMs fit.
    pub finding: Option<String>,
}

/// What happens to a host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostTimes {
    /// The name of the host.
    pub host: String,
    /// Its index in `waves`.
    pub wave: u32,
    /// When its drain starts.
    pub start_seconds: Number,
    /// When its drain ends.
    pub empty_seconds: Number,
    /// How long its drain takes.
    pub emptying_band: Band,
    /// When its patch ends.
    pub patched_seconds: Number,
    /// When all its VMs are back.
    pub refilled_seconds: Number,
}

/// The downtime of a VM.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Away {
    /// The name of the VM.
    pub vm: String,
    /// The sum over all its moves.
    pub band: Band,
}

/// A VM that moves or is shut down.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NightStep {
    /// Its index in `waves`.
    pub wave: u32,
    /// The name of the VM.
    pub vm: String,
    /// The host that it leaves.
    pub from: String,
    /// The host on which it runs next.
    pub to: String,
    /// `live`, `quick`, `stopped` or `shutDown`. A `stopped` VM only changes its owner.
    pub way: &'static str,
    /// Why it does not migrate live. For `quick`: `platform`, `lowPriority`, `neverEnds` (no convergence) or
    /// `restart` (a container). For `shutDown`: `bound` (no other host is allowed), `unlikeProcessor`, `noRoom` or
    /// `cannotMove`.
    pub why: Option<&'static str>,
    /// Whether this is the return move.
    pub back: bool,
    /// When the step starts.
    pub start_seconds: Number,
    /// When the step ends.
    pub end_seconds: Number,
    /// How long the VM is paused or off. `None` if that depends on the memory of its GPU.
    pub downtime_seconds: Option<Number>,
    /// The memory that is transferred or saved.
    pub sent_mib: Number,
}

/// The drain of one host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct HostToDrain {
    /// The name of the host.
    pub host: String,
    /// How long the drain takes.
    pub seconds: Number,
    /// The range of `seconds`.
    pub band: Band,
    /// The number of concurrent live migrations.
    pub at_once: u32,
    /// A number of VMs.
    pub live: u32,
    /// A number of VMs.
    pub quick: u32,
    /// A number of VMs.
    pub shut_down: u32,
    /// The longest downtime of a VM, without the time to copy the memory of a GPU.
    pub longest_downtime_seconds: Number,
    pub longest_downtime_band: Band,
    /// The further failures that are proved to be survived during maintenance.
    pub tolerated_meanwhile: Option<u32>,
}

impl PatchNight {
    /// Builds the section for the shortest rolling update that starts from the tested placement.
    pub(super) fn new(analysis: &Analysis) -> Option<PatchNight> {
        let (plan, cluster) = (analysis.plan(), &analysis.overview()?.assessment().cluster);
        let update = analysis.rolling_update()?;
        let schedule = &update.schedule;
        let Maintenance {
            ranges,
            main_uncertainty,
            drains,
            drain_ranges,
            other_failure,
            window,
            parallel,
            ..
        } = analysis.maintenance()?;
        // For each wave, whether the cluster also survives a failure of the other unit type, such
        // as a site.
        let (other_unit, survives_other) = match other_failure {
            Some((unit, survives)) => (Some(unit.word().key), survives.as_slice()),
            None => (None, &[][..]),
        };
        Some(PatchNight {
            total_seconds: Number::seconds(schedule.total),
            total_band: Band::from_range(ranges.total),
            matters_most: main_uncertainty.map(UncertainInput::key),
            formula: Derivation::new(schedule::explain(plan, update)),
            hosts_at_once: update.hosts_at_once,
            fewest_waves: update.are_fewest,
            proved: update.is_proved(),
            tolerated_meanwhile: update.tolerates(),
            longest_downtime_seconds: Number::seconds(ranges.longest().likely),
            longest_downtime_band: Band::from_range(ranges.longest()),
            away: vm_downtimes(cluster, ranges),
            fall_back: ranges.fall_back.iter().map(|vm| cluster.vm_name(*vm)).collect(),
            sent_mib: mib(schedule.bytes()),
            concurrency: Concurrency {
                best: schedule.at_once,
                limit: update.limits.at_once,
                each_way: update.limits.each_way,
                tried: trials(&update.by_concurrency),
            },
            other_unit,
            window: window.map(|window| PatchWindow {
                seconds: Number::seconds(window.length),
                fits: window.fits,
                fits_range: window.fits_range,
                time_fits: window.time_fits,
                time_fits_range: window.time_fits_range,
                windows_needed: window.windows,
            }),
            parallel: parallel.as_ref().map(|update| ParallelWaves {
                hosts_at_once: update.hosts_at_once,
                total_seconds: Number::seconds(update.schedule.total),
            }),
            waves: update
                .waves
                .iter()
                .enumerate()
                .map(|(index, wave)| {
                    convert_wave(cluster, wave, survives_other.get(index).copied())
                })
                .collect(),
            hosts: schedule
                .lanes
                .iter()
                .zip(time_ranges::drain_times(update, ranges, (drains, drain_ranges)))
                .map(|(lane, emptying)| convert_lane(cluster, lane, emptying))
                .collect(),
            steps: schedule.steps.iter().map(|step| convert_step(cluster, step)).collect(),
            drains: drains
                .iter()
                .zip(drain_ranges)
                .map(|(drain, ranges)| convert_drain(cluster, drain, ranges))
                .collect(),
        })
    }
}

/// The downtime range of each VM that may have any downtime.
fn vm_downtimes(cluster: &Cluster, ranges: &ScheduleRanges) -> Vec<Away> {
    let has_downtime = |range: &Range| range.high.is_none_or(|high| !high.is_zero());
    let vms = ranges.downtime.iter().enumerate();
    let vms = vms.filter(|(_, range)| has_downtime(range));
    vms.map(|(vm, range)| Away {
        vm: cluster.vm_name(VmIndex(vm as u32)),
        band: Band::from_range(*range),
    })
    .collect()
}

/// Converts the result of each concurrency level that was tried.
fn trials(trials: &[schedule::Trial]) -> Vec<Tried> {
    let entries = trials.iter().map(|trial| Tried {
        at_once: trial.at_once,
        total_seconds: Number::seconds(trial.total),
        saved_moves: trial.saved,
    });
    entries.collect()
}

fn convert_wave(cluster: &Cluster, wave: &Wave, other_may_fail: Option<bool>) -> WaveOfHosts {
    let (proof, reason) = match &wave.doubt {
        None => ("proved", None),
        Some(WaveObstacle::Ground(Cause::Votes, shortfall)) => match shortfall {
            QuorumOrStorageRisk::Stops => ("noMajority", None),
            QuorumOrStorageRisk::NoFurtherFailure => ("tooFewVotes", None),
            QuorumOrStorageRisk::PlaceNotTold => ("witnessPlace", None),
        },
        Some(WaveObstacle::Ground(Cause::Data, shortfall)) => match shortfall {
            QuorumOrStorageRisk::Stops => ("noData", None),
            QuorumOrStorageRisk::NoFurtherFailure => ("tooFewCopies", None),
            QuorumOrStorageRisk::PlaceNotTold => ("storagePlace", None),
        },
        Some(WaveObstacle::Impossible(refutation)) => {
            ("impossible", Some(Impossible::new(cluster, refutation)))
        }
        Some(WaveObstacle::OthersWouldMove) => ("othersWouldMove", None),
        Some(WaveObstacle::Undecided) => ("undecided", None),
        Some(WaveObstacle::NotSoundBefore) => ("notSoundBefore", None),
    };
    WaveOfHosts {
        hosts: host_names(cluster, wave.hosts.iter().copied()),
        tolerated_meanwhile: wave.tolerates,
        other_may_fail,
        proof,
        reason,
        finding: wave.concern.as_ref().map(|concern| concern.finding.clone()),
        breaks_anti_affinity: wave.breaks_soft_rules,
    }
}

/// Converts one host's timeline. `emptying` is the range of its drain time.
fn convert_lane(cluster: &Cluster, lane: &Lane, emptying: Range) -> HostTimes {
    HostTimes {
        host: cluster.host_name(lane.host),
        wave: lane.wave,
        start_seconds: Number::seconds(lane.start),
        empty_seconds: Number::seconds(lane.empty),
        emptying_band: Band::from_range(emptying),
        patched_seconds: Number::seconds(lane.patched),
        refilled_seconds: Number::seconds(lane.refilled),
    }
}

fn convert_step(cluster: &Cluster, step: &Step) -> NightStep {
    let (method, reason) = move_keys(step.way);
    NightStep {
        wave: step.wave,
        vm: cluster.vm_name(step.vm),
        from: cluster.host_name(step.from),
        to: cluster.host_name(step.to),
        way: method,
        why: reason,
        back: step.back,
        start_seconds: Number::seconds(step.start),
        end_seconds: Number::seconds(step.end),
        downtime_seconds: (!step.depends_on_gpu(cluster)).then(|| Number::seconds(step.downtime)),
        sent_mib: mib(step.bytes),
    }
}

fn convert_drain(cluster: &Cluster, drain: &HostSchedule, ranges: &ScheduleRanges) -> HostToDrain {
    let steps = &drain.schedule.steps;
    let count = |predicate: &dyn Fn(MoveKind) -> bool| {
        steps.iter().filter(|step| predicate(step.way)).count() as u32
    };
    let host = drain.wave.hosts.first();
    HostToDrain {
        host: host.map_or(String::new(), |host| cluster.host_name(*host)),
        seconds: Number::seconds(ranges.total.likely),
        band: Band::from_range(ranges.total),
        at_once: drain.schedule.at_once,
        live: count(&|kind| kind == MoveKind::Live),
        quick: count(&|kind| matches!(kind, MoveKind::Quick(_))),
        shut_down: count(&|kind| matches!(kind, MoveKind::ShutDown(_))),
        longest_downtime_seconds: Number::seconds(ranges.longest().likely),
        longest_downtime_band: Band::from_range(ranges.longest()),
        tolerated_meanwhile: drain.wave.tolerates,
    }
}

/// The JSON keywords for a kind of move, and for the reason that it is not a live migration.
fn move_keys(move_kind: MoveKind) -> (&'static str, Option<&'static str>) {
    match move_kind {
        MoveKind::Live => ("live", None),
        MoveKind::Stopped => ("stopped", None),
        MoveKind::Quick(QuickReason::Platform) => ("quick", Some("platform")),
        MoveKind::Quick(QuickReason::LowPriority) => ("quick", Some("lowPriority")),
        MoveKind::Quick(QuickReason::NeverEnds) => ("quick", Some("neverEnds")),
        MoveKind::Quick(QuickReason::Restart) => ("quick", Some("restart")),
        MoveKind::ShutDown(ShutdownReason::Bound) => ("shutDown", Some("bound")),
        MoveKind::ShutDown(ShutdownReason::Unlike) => ("shutDown", Some("unlikeProcessor")),
        MoveKind::ShutDown(ShutdownReason::NoRoom) => ("shutDown", Some("noRoom")),
        MoveKind::ShutDown(ShutdownReason::CannotMove) => ("shutDown", Some("cannotMove")),
    }
}

/// Bytes in MiB, rounded up to KiB.
fn mib(bytes: u64) -> Number {
    Number::mib(headroom_model::units::Memory::from_bytes_up(bytes))
}
