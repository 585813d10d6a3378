//! The frequency and duration of each event that interrupts a VM during a year.
//!
//! | method | host is patched | host fails | guest is patched | guest crashes |
//! |---|---|---|---|---|
//! | no cluster | patch + boot | repair + boot | its patch | boot |
//! | quick migration | 2 × quick migration | restart on another host | its patch | boot |
//! | live migration | 2 × downtime | restart on another host | its patch | boot |
//! | guest cluster | as live migration, or 2 × failover where the guest cannot move | detection + failover | failover | detection + failover |
//!
//! A guest cluster therefore helps when the guest itself is patched or fails, because another node
//! serves meanwhile. Times are means over the running VMs. A VM that fits on no other host, or may
//! run on no other, is down for as long as its host is, whatever the method.
//!
//! Invariant: a method has a duration for all four events or no estimate at all, so no event is
//! missing from a yearly total.

use std::time::Duration;

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::vms_without_destination;
use headroom_migration::{GuestFailover, boot, ranges};
use headroom_model::base::explain::Input;
use headroom_model::model::{Plan, Power};
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_model::settings::{EffectiveOperations, Setting};
use headroom_model::units::{Percent, duration, seconds, whole_hours};
use headroom_solver::cluster::VmIndex;

use super::Timeline;
use super::storm::NeverStarts;

/// How VMs are kept running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Method {
    /// Standalone hosts. VMs neither migrate nor restart on another host.
    Alone,
    /// Quick migration (save and restore) for patches, and an HA restart after failures.
    Quick,
    /// Live migration for patches, and an HA restart after failures.
    Live,
    /// A cluster of two guests, between which the application fails over.
    Guests,
}

/// The reason that a method has no estimate of yearly downtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoEstimate {
    /// The platform has no live migration.
    NoLiveMigration,
    /// No VM of the plan runs.
    NothingRuns,
    /// Some VM can neither move live nor be saved.
    SomeCannotMove,
    /// A failed host's VMs can never restart on other hosts.
    NeverStarts,
    /// The cluster stops after one failure of a host, fault domain or site, depending on the plan's
    /// failure unit.
    ClusterStops,
    /// The host or guest MTBF is zero, so there is no uptime.
    NoTimeBetweenFailures,
    /// The guests of a guest cluster would all run on the only host.
    SingleHost,
}

/// A recurring event that interrupts a VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    HostPatch,
    GuestPatch,
    GuestCrash,
    /// A host fails. `ends_with_repair` is set if the VM is down until the host is repaired.
    HostFailure {
        ends_with_repair: bool,
    },
}

/// An event, how long the VM is down each time, and how that is calculated.
pub(super) struct Interruption {
    pub event: Event,
    pub time: Range,
    pub formula: &'static str,
    pub inputs: Vec<Input>,
}

const MEAN_ORIGIN: &str = "mean over the running VMs";

pub(super) const NO_DOWNTIME: Range =
    Range { low: Duration::ZERO, likely: Duration::ZERO, high: Some(Duration::ZERO) };

/// The time until a failed host is back in service.
pub(super) fn repair_time(operations: &EffectiveOperations) -> Range {
    let hours = operations.repair_hours;
    Range::from_fn(|case| seconds(case.number(UncertainInput::Repair, hours) * 3_600.0))
}

/// The inputs of the yearly estimate, with durations averaged over the running VMs.
pub(super) struct VmAverages {
    pub operations: EffectiveOperations,
    /// The mean boot time. `None` if no VM runs.
    boot: Option<Range>,
    /// The mean downtime of a quick migration. `None` if an unbound VM cannot be saved, or all VMs
    /// are bound.
    quick: Option<Range>,
    /// Whether all VMs are bound to their hosts.
    are_all_bound: bool,
    /// The fraction of VMs that cannot move to another host while theirs is patched.
    unmovable_share: f64,
    /// The fraction of VMs that are down until a failed host is repaired.
    awaiting_repair_share: f64,
    /// The mean downtime of a live migration, using quick migration for VMs that cannot move live.
    live: Option<Range>,
    has_live: bool,
    has_single_host: bool,
    /// The mean outage of a VM that restarts after a host failure. `None` if no VM restarts.
    pub restart: Option<Range>,
    /// The reason that no VM restarts after some failure, if there is one.
    restart_blocker: Option<NoEstimate>,
    guest_failover: GuestFailover,
    guest_detection: Setting<Duration>,
}

/// An accumulator for the weighted mean of time ranges.
#[derive(Default)]
struct RangeMean {
    /// The sums of the low, likely and high values.
    seconds: [f64; 3],
    /// Whether any range has no upper bound.
    is_unbounded: bool,
    count: u64,
}

impl RangeMean {
    fn add(&mut self, time: Range, count: u64) {
        self.is_unbounded |= time.high.is_none();
        let ends = [time.low, time.likely, time.high.unwrap_or_default()];
        for (sum, time) in self.seconds.iter_mut().zip(ends) {
            *sum += time.as_secs_f64() * count as f64;
        }
        self.count += count;
    }

    fn value(&self) -> Option<Range> {
        let [low, likely, high] = self.seconds.map(|sum| seconds(sum / self.count as f64));
        let high = (!self.is_unbounded).then_some(high);
        (self.count > 0).then(|| Range::around(likely, low, high))
    }
}

impl VmAverages {
    pub fn new(plan: &Plan, assessment: &Assessment, timelines: &[Timeline]) -> VmAverages {
        let mut sampler = ranges::RangeSampler::from_plan(plan);
        let (mut boots, mut quick, mut live) =
            (RangeMean::default(), RangeMean::default(), RangeMean::default());
        let (mut all_quick, mut all_live) = (true, true);
        let (mut bound_count, mut running_count) = (0, 0);
        let boot_times = super::boot_times::by_boot_time(plan, |group| {
            Range::from_fn(|case| boot(plan.platform, group, case))
        });
        for (group, boot_time) in plan.vms.iter().zip(boot_times) {
            let count = u64::from(group.count);
            if group.power != Power::Running || count == 0 {
                continue;
            }
            boots.add(boot_time, count);
            running_count += count;
            if group.is_bound() {
                bound_count += count;
                continue;
            }
            let quick_downtime = sampler.downtime(group).quick;
            let drain_downtime = sampler.drained(group);
            all_quick &= quick_downtime.is_some();
            all_live &= drain_downtime.is_some();
            quick.add(quick_downtime.unwrap_or(NO_DOWNTIME), count);
            live.add(drain_downtime.unwrap_or(NO_DOWNTIME), count);
        }
        let mut restart = RangeMean::default();
        let host_timelines = || timelines.iter().filter(|timeline| timeline.is_host_failure());
        for restarted in host_timelines().flat_map(Timeline::restarted) {
            restart.add(restarted.range(), 1);
        }
        let waiting: u64 = host_timelines().map(Timeline::waiting).sum();
        VmAverages {
            operations: EffectiveOperations::from_plan(plan),
            boot: boots.value(),
            are_all_bound: bound_count == running_count,
            unmovable_share: ratio(count_unmovable(plan, assessment), running_count),
            // VMs that are shut down to free capacity also count, so the ratio can exceed 1.
            awaiting_repair_share: ratio(waiting, running_count).min(1.0),
            quick: quick.value().filter(|_| all_quick),
            live: live.value().filter(|_| all_live),
            has_live: plan.platform_facts().live_migration.value,
            has_single_host: assessment.cluster.hosts_in_service().count() < 2,
            restart: restart.value(),
            restart_blocker: restart_blocker(timelines.iter()),
            guest_failover: GuestFailover::from_plan(plan),
            guest_detection: plan.platform.failover().guest_detection.into(),
        }
    }

    /// The interruptions under a method, as `[planned, unplanned]`.
    pub fn interruptions(&self, method: Method) -> Result<[Vec<Interruption>; 2], NoEstimate> {
        let boot = self.boot.ok_or(NoEstimate::NothingRuns)?;
        let operations = &self.operations;
        if operations.host_mtbf_hours.value == 0 || operations.guest_mtbf_hours.value == 0 {
            return Err(NoEstimate::NoTimeBetweenFailures);
        }
        if method == Method::Guests && self.has_single_host {
            return Err(NoEstimate::SingleHost);
        }
        Ok([
            vec![self.host_patch(method, boot)?, self.guest_patch(method)],
            vec![self.host_failure(method, boot)?, self.guest_crash(method, boot)],
        ])
    }

    /// Adjusts `base` for the share of VMs that have no other host, and are down for
    /// `stranded_downtime` instead.
    fn blend_stranded(
        base: Interruption,
        stranded_share: f64,
        stranded_downtime: Range,
        formula: &'static str,
    ) -> Interruption {
        if stranded_share == 0.0 {
            return base;
        }
        let mut inputs = base.inputs;
        inputs.push(Input::new(
            "VMs without another host",
            Percent::from_hundredths((stranded_share * 10_000.0).round() as u64),
            "the placement and the free capacity; no VM is shut down to free capacity for a patch",
        ));
        Interruption {
            time: base.time.mixed(stranded_downtime, stranded_share),
            formula,
            inputs,
            ..base
        }
    }

    fn host_patch(&self, method: Method, boot: Range) -> Result<Interruption, NoEstimate> {
        let minutes = self.operations.patch_minutes;
        let patch = patch_duration(minutes);
        let (formula, name, per_move, origin) = match method {
            Method::Alone => {
                return Ok(Interruption {
                    event: Event::HostPatch,
                    time: patch.plus(boot),
                    formula: "host patches × (patch + boot)",
                    inputs: vec![
                        Input::new("patch", format_likely(patch), minutes.origin),
                        Input::new("boot", format_likely(boot), MEAN_ORIGIN),
                    ],
                });
            }
            Method::Quick => (
                "host patches × 2 × quick migration",
                "quick migration",
                self.movable_mean(self.quick)?,
                MEAN_ORIGIN.to_owned(),
            ),
            Method::Live if !self.has_live => return Err(NoEstimate::NoLiveMigration),
            // Draining a host by live migration causes no guest failover.
            Method::Live | Method::Guests if self.has_live => (
                "host patches × 2 × migration downtime",
                "migration downtime",
                self.movable_mean(self.live)?,
                MEAN_ORIGIN.to_owned(),
            ),
            Method::Live | Method::Guests => (
                "host patches × 2 × failover",
                "failover",
                self.guest_failover.application,
                self.operations.application_seconds.origin.to_string(),
            ),
        };
        let round_trip = Interruption {
            event: Event::HostPatch,
            time: per_move.map(|_, per_move| per_move.saturating_mul(2)),
            formula,
            inputs: vec![Input::new(name, format_likely(per_move), origin)],
        };
        Ok(match method {
            Method::Guests if !self.has_live => round_trip,
            // If a guest cannot leave its host, the application fails over instead.
            Method::Guests => VmAverages::blend_stranded(
                round_trip,
                self.unmovable_share,
                self.guest_failover.application.map(|_, per_move| per_move.saturating_mul(2)),
                "host patches × 2 × (migration downtime, or failover for VMs without another host)",
            ),
            _ => VmAverages::blend_stranded(
                round_trip,
                self.unmovable_share,
                patch.plus(boot),
                "host patches × (2 × migration downtime, or patch + boot for VMs without another host)",
            ),
        })
    }

    /// Unwraps a mean migration downtime. It is zero if all VMs are bound to their hosts.
    fn movable_mean(&self, mean: Option<Range>) -> Result<Range, NoEstimate> {
        match mean {
            None if !self.are_all_bound => Err(NoEstimate::SomeCannotMove),
            mean => Ok(mean.unwrap_or(NO_DOWNTIME)),
        }
    }

    fn guest_patch(&self, method: Method) -> Interruption {
        let operations = &self.operations;
        let (time, formula, name, origin) = match method {
            Method::Guests => (
                self.guest_failover.application,
                "guest patches × failover",
                "failover",
                operations.application_seconds.origin,
            ),
            _ => (
                patch_duration(operations.guest_patch_minutes),
                "guest patches × guest patch time",
                "guest patch time",
                operations.guest_patch_minutes.origin,
            ),
        };
        Interruption {
            event: Event::GuestPatch,
            time,
            formula,
            inputs: vec![Input::new(name, format_likely(time), origin)],
        }
    }

    fn host_failure(&self, method: Method, boot: Range) -> Result<Interruption, NoEstimate> {
        let repair_time = repair_time(&self.operations);
        match method {
            Method::Alone => Ok(Interruption {
                event: Event::HostFailure { ends_with_repair: true },
                time: repair_time.plus(boot),
                formula: "host failures × (repair + boot)",
                inputs: vec![Input::new("boot", format_likely(boot), MEAN_ORIGIN)],
            }),
            Method::Quick | Method::Live => {
                if let Some(reason) = self.restart_blocker {
                    return Err(reason);
                }
                // If no VM restarts, a failed host's VMs wait for its repair.
                let repair_and_boot = repair_time.plus(boot);
                let time = self.restart.unwrap_or(repair_and_boot);
                let base = Interruption {
                    event: Event::HostFailure { ends_with_repair: self.restart.is_none() },
                    time,
                    formula: "host failures × restart",
                    inputs: vec![Input::new(
                        "restart",
                        format_likely(time),
                        "mean over all host failures and the VMs that restart",
                    )],
                };
                let formula =
                    "host failures × (restart, or repair + boot for VMs without another host)";
                Ok(match self.restart {
                    Some(_) => VmAverages::blend_stranded(
                        base,
                        self.awaiting_repair_share,
                        repair_and_boot,
                        formula,
                    ),
                    None => base,
                })
            }
            // Both guests run in the cluster that stops.
            Method::Guests if self.restart_blocker == Some(NoEstimate::ClusterStops) => {
                Err(NoEstimate::ClusterStops)
            }
            Method::Guests => Ok(Interruption {
                event: Event::HostFailure { ends_with_repair: false },
                time: self.guest_failover.total(),
                formula: "host failures × (detection + failover)",
                inputs: self.guest_inputs(),
            }),
        }
    }

    fn guest_crash(&self, method: Method, boot: Range) -> Interruption {
        let (time, formula, inputs) = match method {
            Method::Guests => {
                (self.guest_failover.total(), "guest crashes × (detection + failover)", Vec::new())
            }
            _ => (
                boot,
                "guest crashes × boot",
                vec![Input::new("boot", format_likely(boot), MEAN_ORIGIN)],
            ),
        };
        Interruption { event: Event::GuestCrash, time, formula, inputs }
    }

    fn guest_inputs(&self) -> Vec<Input> {
        let GuestFailover { detection, application } = self.guest_failover;
        let origin = self.operations.application_seconds.origin;
        vec![
            Input::new("detection", format_likely(detection), self.guest_detection.origin),
            Input::new("failover", format_likely(application), origin),
        ]
    }

    /// The number of events per year in the given case.
    pub fn frequency(&self, event: Event, case: &Case) -> f64 {
        events_per_year(event, &self.operations, case)
    }

    /// The inputs from which an event's frequency is calculated.
    pub(crate) fn explain_frequency(&self, event: Event) -> Vec<Input> {
        let operations = &self.operations;
        let format_frequency = |digits| {
            let frequency = self.frequency(event, &Case::LIKELY);
            headroom_model::units::fixed(frequency, digits)
        };
        let (patches, guest_patches) =
            (operations.patches_per_year, operations.guest_patches_per_year);
        let (mtbf, repair) = (operations.host_mtbf_hours, operations.repair_hours);
        match event {
            Event::HostPatch => {
                vec![patches.input("host patches")]
            }
            Event::GuestPatch => vec![guest_patches.input("guest patches")],
            Event::GuestCrash => vec![Input::new(
                "guest crashes",
                format_frequency(2),
                operations.guest_mtbf_hours.origin,
            )],
            Event::HostFailure { .. } => vec![
                Input::new("host failures", format_frequency(4), "8760 h / (MTBF + repair)"),
                mtbf.map(whole_hours).input("MTBF"),
                repair.map(whole_hours).input("repair"),
            ],
        }
    }
}

/// The number of events per year in the given case.
///
/// A longer repair means fewer failures per year. If the VM does not wait for the repair, the
/// unfavorable case therefore uses the shortest repair time.
pub(super) fn events_per_year(event: Event, operations: &EffectiveOperations, case: &Case) -> f64 {
    match event {
        Event::HostPatch => case.number(UncertainInput::Patches, operations.patches_per_year),
        Event::GuestPatch => {
            case.number(UncertainInput::Patches, operations.guest_patches_per_year)
        }
        Event::GuestCrash => {
            let mtbf = case.number(UncertainInput::Mtbf, operations.guest_mtbf_hours);
            8_760.0 / mtbf.max(1.0)
        }
        Event::HostFailure { ends_with_repair } => {
            let repair_case = if ends_with_repair { *case } else { case.opposite() };
            let repair = repair_case.number(UncertainInput::Repair, operations.repair_hours);
            let cycle = case.number(UncertainInput::Mtbf, operations.host_mtbf_hours) + repair;
            8_760.0 / cycle.max(1.0)
        }
    }
}

/// Converts a patch time in minutes to a range.
pub(super) fn patch_duration(minutes: Setting<u32>) -> Range {
    let likely = Duration::from_secs(u64::from(minutes.value) * 60);
    Range::for_input(UncertainInput::PatchTime, likely, !minutes.is_default())
}

/// `count / total`, or 0 if `total` is 0.
fn ratio(count: u64, total: u64) -> f64 {
    match total {
        0 => 0.0,
        total => count as f64 / total as f64,
    }
}

/// Counts the running VMs that cannot move to another host when theirs is drained.
fn count_unmovable(plan: &Plan, assessment: &Assessment) -> u64 {
    let cluster = &assessment.cluster;
    let without_capacity = vms_without_destination(cluster, &assessment.placement);
    let indices = (0..).map(VmIndex).zip(&cluster.vms);
    let unmovable = indices.filter(|(index, vm)| {
        let group = &plan.vms[vm.group];
        group.power == Power::Running
            && (group.is_bound() || without_capacity.binary_search(index).is_ok())
    });
    unmovable.count() as u64
}

/// The reason for the first timeline in which restarts are impossible, if any.
fn restart_blocker<'a>(mut timelines: impl Iterator<Item = &'a Timeline>) -> Option<NoEstimate> {
    let reason = timelines.find_map(|timeline| timeline.restarts.as_ref().err())?;
    Some(match reason {
        NeverStarts::NoMajority | NeverStarts::NoData => NoEstimate::ClusterStops,
        NeverStarts::NoStarts | NeverStarts::NoStorage => NoEstimate::NeverStarts,
    })
}

/// Formats the likely value of a range for a derivation.
pub(super) fn format_likely(range: Range) -> String {
    duration(range.likely)
}
