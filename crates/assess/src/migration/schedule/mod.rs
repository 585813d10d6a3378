//! Schedules host drains and rolling updates.
//!
//! Hosts are patched in waves: drain, patch, refill. While a wave is down, its VMs run on hosts
//! chosen by the solver, and the remaining hosts are proved to have the capacity and quorum for the
//! tolerated failures ([`wave`]). [`grouping`] chooses the hosts of each wave, and [`way`] the
//! migration method of each VM. [`simulate`] is a discrete-event simulation, in integer
//! microseconds, of migrations that share links and storage.
//!
//! The proof for a fully drained wave also covers the drain. VMs that are still on a host A of the
//! wave can follow the proved placement after any failure. If A fails, they restart on their
//! targets, or where the proof puts them. Otherwise their targets have more free capacity than the
//! proof needs. The proof includes that A may run its VMs. A test fails hosts at every moment of
//! the schedule.
//!
//! [`bands`] repeats the simulation with favorable and unfavorable values of the uncertain inputs.

pub mod bands;
mod confirm;
mod crossing;
mod elsewhere;
mod events;
mod explain;
mod grouping;
mod leaving;
mod limits;
mod moments;
mod places;
mod regroup;
mod remaining;
mod returning;
mod services;
mod sharing;
mod simulate;
mod update;
mod wave;
mod way;

use std::time::Duration;

use super::Environment;
use crate::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};
use crate::model::Plan;
use crate::placement::Refutation;
use crate::settings::ranges::{Case, Unsure};
use crate::settings::{Effort, OperationsInForce};
use crate::survival::Cause;

pub use confirm::{WaveCheck, WaveConcern};
pub use explain::explain;
pub use leaving::no_room_elsewhere;
pub use limits::{Limits, MAX_AT_ONCE};
pub use moments::weakest_moment;
pub use returning::{Stuck, stuck_without_return};
#[doc(hidden)]
pub use services::spare_nodes;
pub use services::{ServiceOutage, service_outages};
#[doc(hidden)]
pub use update::{explain_waves, parallel_update, rolling_update};
pub use way::{Way, WhyDown, WhyQuick};

/// Migrations at once that are looked at even where the limit is lower.
const LOOKED_AT: u32 = 4;

/// Hosts that are out at the same time, and what is known about the others meanwhile.
#[derive(Debug, Clone, PartialEq)]
pub struct Wave {
    /// The hosts, ascending.
    pub hosts: Vec<HostIndex>,
    /// Where each unit runs while they are out; `None`: it is shut down, or ran nowhere before.
    pub placement: Placement,
    /// Units that are shut down, and why.
    pub down: Vec<(UnitIndex, WhyDown)>,
    /// How many of the other hosts may fail meanwhile: the largest proved number, at most the
    /// failures to tolerate; `None`: none is proved.
    pub tolerates: Option<u32>,
    /// Why it is not as many as are to be tolerated: what speaks against one more.
    pub doubt: Option<Doubt>,
    /// Whether soft anti-affinity rules are ignored meanwhile.
    pub breaks_soft_rules: bool,
    /// The check that rules out one more failure, although capacity, quorum and storage suffice.
    pub concern: Option<WaveConcern>,
}

/// Why the failures to tolerate are not proved to be survived while hosts are out.
#[derive(Debug, Clone, PartialEq)]
pub enum Doubt {
    /// The votes or the data do not survive them.
    Ground(Cause, Short),
    /// Without these hosts no placement survives them.
    Impossible(Refutation),
    /// A placement survives, but others than the drained VMs would have to move for it.
    OthersWouldMove,
    /// Nothing was found, and nothing refuted.
    Undecided,
    /// Before anything moves, a host carries more than it may or what it must not, or a VM has
    /// no host: it will be so again.
    NotSoundBefore,
}

/// Why votes or data do not allow what has to be tolerated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Short {
    /// Without these hosts the cluster stops.
    Stops,
    /// It goes on, but not after one failure more than [`Wave::tolerates`] says.
    NoFurtherFailure,
    /// After them only if the witness, or the storage, stands in a third place, which the plan does
    /// not say.
    PlaceNotTold,
}

/// Migrations with their times.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Schedule {
    /// Live migrations at once on one host.
    pub at_once: u32,
    /// Every VM that moves or is shut down, by its start.
    pub steps: Vec<Step>,
    /// Every host that is emptied, by its start.
    pub lanes: Vec<Lane>,
    /// From the first order to the last VM at home.
    pub total: Duration,
}

/// One VM moves, or is shut down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step {
    /// Which wave it belongs to.
    pub wave: u32,
    /// Which VM.
    pub vm: VmIndex,
    /// What it moves with.
    pub unit: UnitIndex,
    /// Where it ran.
    pub from: HostIndex,
    /// Where it runs then; the same host for one that is shut down.
    pub to: HostIndex,
    /// How the VM moves.
    pub way: Way,
    /// Whether it comes home.
    pub back: bool,
    /// The order.
    pub start: Duration,
    /// It runs on the target.
    pub end: Duration,
    /// From when until when it is one of the migrations at once: before it is prepared, and after it resumes.
    pub held: [Duration; 2],
    /// How long it does not answer in between.
    pub downtime: Duration,
    /// Bytes sent over links, or written to storage and read from it.
    pub bytes: u64,
}

/// The timeline of one host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lane {
    /// Which host.
    pub host: HostIndex,
    /// Which wave it belongs to.
    pub wave: u32,
    /// The first VM leaves.
    pub start: Duration,
    /// Nothing runs there any more: it is patched from now on.
    pub empty: Duration,
    /// It is back in service.
    pub patched: Duration,
    /// When all VMs of the host are back.
    pub refilled: Duration,
}

/// The result of a maintenance window with a given number of concurrent live migrations per host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Trial {
    /// Live migrations at once on a host.
    pub at_once: u32,
    /// How long the night takes.
    pub total: Duration,
    /// VMs that are saved because their live migration would never end beside as many others.
    pub saved: u32,
}

/// Patching the whole cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct PatchNight {
    /// Hosts at once, and what is proved meanwhile.
    pub waves: Vec<Wave>,
    /// Hosts at once, at most.
    pub hosts_at_once: u32,
    /// Whether every way to divide the hosts was compared, and none with fewer waves is proved as safe.
    pub are_fewest: bool,
    /// The fastest schedule of those that keep most VMs running while they move.
    pub schedule: Schedule,
    /// What becomes of it with 1, 2, 3, … live migrations at once on a host; a low limit is
    /// exceeded by a few, so that it is seen what it costs.
    pub by_concurrency: Vec<Trial>,
    /// What limits migrations.
    pub limits: Limits,
}

/// Emptying one host.
#[derive(Debug, Clone, PartialEq)]
pub struct HostSchedule {
    /// Where its VMs go, and what is proved then.
    pub wave: Wave,
    /// When each VM moves.
    pub schedule: Schedule,
}

/// Patches every host in service, from where `placement` has the VMs, and brings them back.
///
/// It patches one host at a time, unless the plan allows more. The tolerance of the waves covers capacity, quorum
/// and storage. `Analysis::patch_night` also runs the other checks.
///
/// ```
/// use headroom::migration::schedule::patch_night;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom::assess::assess;
/// # use headroom::settings::Effort;
/// let answers = assess(&plan, Effort::THOROUGH).answers.ok_or("the plan has errors")?;
/// let night = patch_night(&plan, &answers.cluster, &answers.placement, Effort::THOROUGH);
/// // Three hosts with votes: one after another.
/// assert_eq!((night.waves.len(), night.hosts_at_once), (3, 1));
/// # Ok::<(), &str>(())
/// ```
pub fn patch_night(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    effort: Effort,
) -> PatchNight {
    let hosts = OperationsInForce::of(plan).hosts_at_once.value;
    let update = rolling_update(plan, cluster, placement, hosts, &|_, _, _| None, effort);
    explain_waves(cluster, placement, update, effort)
}

/// Whether one more failure is proved survivable during every wave, with the schedule's placements.
/// The cluster's failure unit may differ from the schedule's.
pub fn survives_one_more(
    cluster: &Cluster,
    placement: &Placement,
    night: &PatchNight,
    effort: Effort,
) -> Vec<bool> {
    let planner = wave::Planner::of(cluster, placement, effort);
    let waves = night.waves.iter();
    waves.map(|wave| planner.holds(wave, 1)).collect()
}

/// How long an empty host is patched.
fn patch_time(operations: &OperationsInForce, case: &Case) -> Duration {
    let minutes = operations.patch_minutes;
    let likely = Duration::from_secs(u64::from(minutes.value) * 60);
    case.time(Unsure::PatchTime, likely, !minutes.is_default())
}

/// Drains one host without moving its VMs back. `at_once` is the number of concurrent migrations,
/// which is the same as in the maintenance window.
pub fn drain_host(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    (host, at_once): (HostIndex, u32),
    effort: Effort,
) -> HostSchedule {
    let planner = wave::Planner::of(cluster, placement, effort);
    let ways = way::Ways::of(plan, cluster, &Case::LIKELY);
    drain(
        &planner,
        &ways,
        Limits::of(plan),
        single_wave(&planner, host),
        at_once,
    )
}

/// Empties each host in service, as if it were the only one; see [`drain_host`].
pub fn drain_each(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    at_once: u32,
    effort: Effort,
) -> Vec<HostSchedule> {
    drain_each_with(plan, cluster, placement, (at_once, &[]), effort)
}

/// [`drain_each`], which reuses the waves of one host among those that are `known`.
#[doc(hidden)]
pub fn drain_each_with(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    (at_once, known): (u32, &[Wave]),
    effort: Effort,
) -> Vec<HostSchedule> {
    let planner = wave::Planner::of(cluster, placement, effort);
    let ways = way::Ways::of(plan, cluster, &Case::LIKELY);
    let limits = Limits::of(plan);
    let hosts = cluster.hosts_in_service();
    let wave = |host: HostIndex| {
        let known = known.iter().find(|wave| wave.hosts == [host]);
        known
            .cloned()
            .unwrap_or_else(|| single_wave(&planner, host))
    };
    hosts
        .map(|host| drain(&planner, &ways, limits, wave(host), at_once))
        .collect()
}

fn single_wave(planner: &wave::Planner, host: HostIndex) -> Wave {
    let mut wave = planner.wave(&[host]);
    planner.explain(&mut wave);
    wave
}

fn drain(
    planner: &wave::Planner,
    ways: &way::Ways,
    limits: Limits,
    wave: Wave,
    at_once: u32,
) -> HostSchedule {
    let waves = [wave];
    let work = simulate::Work {
        cluster: &planner.cluster,
        placement: planner.placement,
        waves: &waves,
        patch: None,
        limits,
    };
    let schedule = simulate::play(&work, ways, at_once.clamp(1, limits.at_once));
    let [wave] = waves;
    HostSchedule { wave, schedule }
}

/// The best schedule within the limit, and what becomes of each number at once, a few beyond the
/// limit among them.
///
/// Best is where the fewest VMs are saved for the sake of the others' share of the links: saving
/// is often faster than moving live, and is what live migration is there to avoid. Of those it is
/// the shortest, then the one with the fewest migrations at once.
fn fastest(work: &simulate::Work, ways: &way::Ways) -> (Schedule, Vec<Trial>) {
    let mut best: Option<Schedule> = None;
    let mut tried = Vec::new();
    let most = work.limits.at_once;
    for at_once in 1..=most.max(LOOKED_AT) {
        let schedule = simulate::play(work, ways, at_once);
        tried.push(Trial {
            at_once,
            total: schedule.total,
            saved: schedule.saved(),
        });
        let cost = |schedule: &Schedule| (schedule.saved(), schedule.total);
        let is_allowed = at_once <= most;
        if is_allowed
            && best
                .as_ref()
                .is_none_or(|best| cost(&schedule) < cost(best))
        {
            best = Some(schedule);
        }
    }
    (best.unwrap_or_default(), tried)
}

impl Wave {
    /// Whether the failures to tolerate are proved to be survived while the hosts are out.
    pub fn is_proved(&self) -> bool {
        self.doubt.is_none() && self.tolerates.is_some()
    }

    /// The smallest number of other hosts that is not proved to may fail meanwhile. A doubt is about it.
    pub fn first_unproved(&self) -> u32 {
        self.tolerates.map_or(0, |most| most.saturating_add(1))
    }

    /// Whether the cluster stops while the hosts are out, whatever else fails.
    pub fn stops(&self) -> bool {
        matches!(self.doubt, Some(Doubt::Ground(_, Short::Stops)))
    }
}

impl PatchNight {
    /// Whether the failures to tolerate are proved to be survived all the time.
    pub fn is_proved(&self) -> bool {
        self.waves.iter().all(Wave::is_proved)
    }

    /// How many of the other hosts may fail at any time during the work, as far as is proved.
    pub fn tolerates(&self) -> Option<u32> {
        self.waves.iter().map(|wave| wave.tolerates).min().flatten()
    }
}

impl Schedule {
    /// The total downtime of each VM, by index. Zero for a VM that is never down.
    pub fn downtime_by_vm(&self, cluster: &Cluster) -> Vec<Duration> {
        let mut away = vec![Duration::ZERO; cluster.vms.len()];
        for step in &self.steps {
            if let Some(sum) = away.get_mut(step.vm.position()) {
                *sum = sum.saturating_add(step.downtime);
            }
        }
        away
    }

    /// The total downtime of all VMs.
    pub fn downtime(&self) -> Duration {
        let each = self.steps.iter().map(|step| step.downtime);
        each.fold(Duration::ZERO, Duration::saturating_add)
    }

    /// Moves of VMs that are saved because their live migration would never end.
    pub fn saved(&self) -> u32 {
        let steps = self.steps.iter();
        let saved = steps.filter(|step| step.way == Way::Quick(WhyQuick::NeverEnds));
        saved.count() as u32
    }

    /// Bytes over links and storage in all.
    pub fn bytes(&self) -> u64 {
        let bytes = self.steps.iter().map(|step| step.bytes);
        bytes.fold(0, u64::saturating_add)
    }
}
