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

use std::time::Duration;

use super::Timeline;
use super::storm::NeverStarts;
use crate::assess::Answers;
use crate::base::explain::Input;
use crate::cluster::VmIndex;
use crate::migration::schedule::no_room_elsewhere;
use crate::migration::{GuestFailover, band, boot};
use crate::model::{Plan, Power};
use crate::settings::ranges::{Case, Range, Unsure};
use crate::settings::{OperationsInForce, Setting};
use crate::units::{Percent, count, duration, seconds};

/// How VMs are kept running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Method {
    /// A single host each: nothing moves, nothing restarts elsewhere.
    Alone,
    /// Saved and restored for patches, restarted after failures.
    Quick,
    /// Moved while they run for patches, restarted after failures.
    Live,
    /// Two guests, of which one takes over the application.
    Guests,
}

/// Why a method has no year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoYear {
    /// The platform has no live migration.
    NoLiveMigration,
    /// No VM of the plan runs.
    NothingRuns,
    /// Some VM can neither move live nor be saved.
    SomeCannotMove,
    /// A failed host's VMs never start again on others.
    NeverStarts,
    /// With a failed host, fault domain or site, whichever the plan asks about, the cluster stops.
    ClusterStops,
    /// Without any time between failures hosts are never up.
    NoTimeBetweenFailures,
}

/// What happens again and again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    HostPatch,
    GuestPatch,
    GuestCrash,
    /// A host fails; whether the VM waits for its repair.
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

const MEAN: &str = "mean over the running VMs";

const NO_TIME: Range = Range {
    low: Duration::ZERO,
    likely: Duration::ZERO,
    high: Some(Duration::ZERO),
};

/// Means over the VMs that run.
pub(super) struct Means {
    pub operations: OperationsInForce,
    boot: Option<Range>,
    quick: Option<Range>,
    /// Whether all VMs are bound to their hosts.
    are_all_bound: bool,
    /// The part of the VMs that no other host takes while theirs is patched.
    stay: f64,
    /// The part of the VMs of a failed host that wait for its repair.
    wait: f64,
    /// The mean downtime; VMs that cannot move live are saved.
    live: Option<Range>,
    has_live: bool,
    pub restart: Option<Range>,
    /// Why a failed host's VMs start on no other host.
    never_starts: Option<NoYear>,
    guests: GuestFailover,
    guest_detection: Setting<Duration>,
}

/// A sum of times and how many.
#[derive(Default)]
struct Mean {
    /// Of the low, the likely and the high ends.
    seconds: [f64; 3],
    /// Whether some time may have no end.
    is_open: bool,
    count: u64,
}

impl Mean {
    fn add(&mut self, time: Range, count: u64) {
        self.is_open |= time.high.is_none();
        let ends = [time.low, time.likely, time.high.unwrap_or_default()];
        for (sum, time) in self.seconds.iter_mut().zip(ends) {
            *sum += time.as_secs_f64() * count as f64;
        }
        self.count += count;
    }

    fn value(&self) -> Option<Range> {
        let [low, likely, high] = self.seconds.map(|sum| seconds(sum / self.count as f64));
        let high = (!self.is_open).then_some(high);
        (self.count > 0).then(|| Range::around(likely, low, high))
    }
}

impl Means {
    pub fn of(plan: &Plan, answers: &Answers, timelines: &[Timeline]) -> Means {
        let mut ranges = band::Bands::of(plan);
        let (mut boots, mut quick, mut live) = (Mean::default(), Mean::default(), Mean::default());
        let (mut all_quick, mut all_live) = (true, true);
        let (mut bound, mut all) = (0, 0);
        let boot_times = super::boot_times::by_boot_time(plan, |group| {
            Range::of(|case| boot(plan.platform, group, case))
        });
        for (group, boot_time) in plan.vms.iter().zip(boot_times) {
            let count = u64::from(group.count);
            if group.power != Power::Running || count == 0 {
                continue;
            }
            boots.add(boot_time, count);
            all += count;
            if group.is_bound() {
                bound += count;
                continue;
            }
            let saved = ranges.away(group).quick;
            let moved = ranges.drained(group);
            all_quick &= saved.is_some();
            all_live &= moved.is_some();
            quick.add(saved.unwrap_or(NO_TIME), count);
            live.add(moved.unwrap_or(NO_TIME), count);
        }
        let mut restart = Mean::default();
        let of_hosts = || timelines.iter().filter(|loss| loss.is_of_host());
        for one in of_hosts().flat_map(Timeline::restarted) {
            restart.add(one.range(), 1);
        }
        let waiting: u64 = of_hosts().map(Timeline::waiting).sum();
        Means {
            operations: OperationsInForce::of(plan),
            boot: boots.value(),
            are_all_bound: bound == all,
            stay: part(staying(plan, answers), all),
            // What is shut down for others waits as well.
            wait: part(waiting, all).min(1.0),
            quick: quick.value().filter(|_| all_quick),
            live: live.value().filter(|_| all_live),
            has_live: plan.platform_facts().live_migration.value,
            restart: restart.value(),
            never_starts: never_starts(timelines.iter()),
            guests: GuestFailover::of(plan),
            guest_detection: plan.platform.failover().guest_detection.into(),
        }
    }

    /// What is planned, and what is not.
    pub fn of_method(&self, method: Method) -> Result<[Vec<Interruption>; 2], NoYear> {
        let boot = self.boot.ok_or(NoYear::NothingRuns)?;
        let operations = &self.operations;
        if operations.host_mtbf_hours.value == 0 || operations.guest_mtbf_hours.value == 0 {
            return Err(NoYear::NoTimeBetweenFailures);
        }
        Ok([
            vec![self.host_patch(method, boot)?, self.guest_patch(method)],
            vec![
                self.host_failure(method, boot)?,
                self.guest_crash(method, boot),
            ],
        ])
    }

    /// What happens to the mean VM, where a part of them is off for as long as their host is.
    fn with_part(
        of_others: Interruption,
        part: f64,
        host_is_off: Range,
        formula: &'static str,
    ) -> Interruption {
        if part == 0.0 {
            return of_others;
        }
        let mut inputs = of_others.inputs;
        inputs.push(Input::new(
            "VMs without another host",
            Percent::from_hundredths((part * 10_000.0).round() as u64),
            "the placement and the free capacity; no VM is shut down to free capacity for a patch",
        ));
        Interruption {
            time: of_others.time.mixed(host_is_off, part),
            formula,
            inputs,
            ..of_others
        }
    }

    fn host_patch(&self, method: Method, boot: Range) -> Result<Interruption, NoYear> {
        let minutes = self.operations.patch_minutes;
        let patch = in_minutes(minutes);
        let (formula, name, each, origin) = match method {
            Method::Alone => {
                return Ok(Interruption {
                    event: Event::HostPatch,
                    time: patch.plus(boot),
                    formula: "host patches × (patch + boot)",
                    inputs: vec![
                        Input::new("patch", likely(patch), minutes.origin),
                        Input::new("boot", likely(boot), MEAN),
                    ],
                });
            }
            Method::Quick => (
                "host patches × 2 × quick migration",
                "quick migration",
                self.of_movers(self.quick)?,
                MEAN.to_owned(),
            ),
            Method::Live if !self.has_live => return Err(NoYear::NoLiveMigration),
            // A host that is patched by live migration makes no guest fail over.
            Method::Live | Method::Guests if self.has_live => (
                "host patches × 2 × migration downtime",
                "migration downtime",
                self.of_movers(self.live)?,
                MEAN.to_owned(),
            ),
            Method::Live | Method::Guests => (
                "host patches × 2 × failover",
                "failover",
                self.guests.application,
                self.operations.application_seconds.origin.to_string(),
            ),
        };
        let away_and_back = Interruption {
            event: Event::HostPatch,
            time: each.map(|_, each| each.saturating_mul(2)),
            formula,
            inputs: vec![Input::new(name, likely(each), origin)],
        };
        Ok(match method {
            Method::Guests if !self.has_live => away_and_back,
            // The application leaves a guest that cannot leave its host.
            Method::Guests => Means::with_part(
                away_and_back,
                self.stay,
                self.guests
                    .application
                    .map(|_, each| each.saturating_mul(2)),
                "host patches × 2 × (migration downtime, or failover for VMs without another host)",
            ),
            _ => Means::with_part(
                away_and_back,
                self.stay,
                patch.plus(boot),
                "host patches × (2 × migration downtime, or patch + boot for VMs without another host)",
            ),
        })
    }

    /// The mean of the VMs that can move; nothing, where there is none.
    fn of_movers(&self, mean: Option<Range>) -> Result<Range, NoYear> {
        match mean {
            None if !self.are_all_bound => Err(NoYear::SomeCannotMove),
            mean => Ok(mean.unwrap_or(NO_TIME)),
        }
    }

    fn guest_patch(&self, method: Method) -> Interruption {
        let operations = &self.operations;
        let (time, formula, name, origin) = match method {
            Method::Guests => (
                self.guests.application,
                "guest patches × failover",
                "failover",
                operations.application_seconds.origin,
            ),
            _ => (
                in_minutes(operations.guest_patch_minutes),
                "guest patches × guest patch time",
                "guest patch time",
                operations.guest_patch_minutes.origin,
            ),
        };
        Interruption {
            event: Event::GuestPatch,
            time,
            formula,
            inputs: vec![Input::new(name, likely(time), origin)],
        }
    }

    fn host_failure(&self, method: Method, boot: Range) -> Result<Interruption, NoYear> {
        let repair = self.operations.repair_hours;
        let of_repair = Range::of(|case| seconds(case.number(Unsure::Repair, repair) * 3600.0));
        match method {
            Method::Alone => Ok(Interruption {
                event: Event::HostFailure {
                    ends_with_repair: true,
                },
                time: of_repair.plus(boot),
                formula: "host failures × (repair + boot)",
                inputs: vec![Input::new("boot", likely(boot), MEAN)],
            }),
            Method::Quick | Method::Live => {
                if let Some(why) = self.never_starts {
                    return Err(why);
                }
                // Nothing restarts: then a failed host's VMs wait for its repair.
                let waits = of_repair.plus(boot);
                let time = self.restart.unwrap_or(waits);
                let of_others = Interruption {
                    event: Event::HostFailure {
                        ends_with_repair: self.restart.is_none(),
                    },
                    time,
                    formula: "host failures × restart",
                    inputs: vec![Input::new(
                        "restart",
                        likely(time),
                        "mean over all host failures and the VMs that restart",
                    )],
                };
                let formula =
                    "host failures × (restart, or repair + boot for VMs without another host)";
                Ok(match self.restart {
                    Some(_) => Means::with_part(of_others, self.wait, waits, formula),
                    None => of_others,
                })
            }
            // Both guests run in the cluster that stops.
            Method::Guests if self.never_starts == Some(NoYear::ClusterStops) => {
                Err(NoYear::ClusterStops)
            }
            Method::Guests => Ok(Interruption {
                event: Event::HostFailure {
                    ends_with_repair: false,
                },
                time: self.guests.total(),
                formula: "host failures × (detection + failover)",
                inputs: self.guest_inputs(),
            }),
        }
    }

    fn guest_crash(&self, method: Method, boot: Range) -> Interruption {
        let (time, formula, inputs) = match method {
            Method::Guests => (
                self.guests.total(),
                "guest crashes × (detection + failover)",
                Vec::new(),
            ),
            _ => (
                boot,
                "guest crashes × boot",
                vec![Input::new("boot", likely(boot), MEAN)],
            ),
        };
        Interruption {
            event: Event::GuestCrash,
            time,
            formula,
            inputs,
        }
    }

    fn guest_inputs(&self) -> Vec<Input> {
        let GuestFailover {
            detection,
            application,
        } = self.guests;
        let origin = self.operations.application_seconds.origin;
        vec![
            Input::new("detection", likely(detection), self.guest_detection.origin),
            Input::new("failover", likely(application), origin),
        ]
    }

    /// How often it happens in a year, in this case.
    pub fn number(&self, event: Event, case: &Case) -> f64 {
        how_often(event, &self.operations, case)
    }

    /// Where that number comes from.
    pub fn explain_number(&self, event: Event) -> Vec<Input> {
        let operations = &self.operations;
        let hours = |hours: u32| format!("{} h", count(hours.into()));
        let likely = |digits| {
            let number = self.number(event, &Case::LIKELY);
            crate::units::fixed(number, digits)
        };
        let (patches, of_guests) = (
            operations.patches_per_year,
            operations.guest_patches_per_year,
        );
        let (mtbf, repair) = (operations.host_mtbf_hours, operations.repair_hours);
        match event {
            Event::HostPatch => {
                vec![patches.input("host patches")]
            }
            Event::GuestPatch => vec![of_guests.input("guest patches")],
            Event::GuestCrash => vec![Input::new(
                "guest crashes",
                likely(2),
                operations.guest_mtbf_hours.origin,
            )],
            Event::HostFailure { .. } => vec![
                Input::new("host failures", likely(4), "8760 h / (MTBF + repair)"),
                mtbf.map(hours).input("MTBF"),
                repair.map(hours).input("repair"),
            ],
        }
    }
}

/// How often something happens in a year, in this case. Where the VM does not wait for the repair, a long
/// one means fewer failures: the worst is then the shortest.
pub(super) fn how_often(event: Event, operations: &OperationsInForce, case: &Case) -> f64 {
    match event {
        Event::HostPatch => case.number(Unsure::Patches, operations.patches_per_year),
        Event::GuestPatch => case.number(Unsure::Patches, operations.guest_patches_per_year),
        Event::GuestCrash => {
            let between = case.number(Unsure::Mtbf, operations.guest_mtbf_hours);
            8_760.0 / between.max(1.0)
        }
        Event::HostFailure { ends_with_repair } => {
            let for_repair = if ends_with_repair {
                *case
            } else {
                case.opposite()
            };
            let repair = for_repair.number(Unsure::Repair, operations.repair_hours);
            let cycle = case.number(Unsure::Mtbf, operations.host_mtbf_hours) + repair;
            8_760.0 / cycle.max(1.0)
        }
    }
}

pub(super) fn in_minutes(minutes: Setting<u32>) -> Range {
    let likely = Duration::from_secs(u64::from(minutes.value) * 60);
    Range::of_input(Unsure::PatchTime, likely, !minutes.is_default())
}

/// A part of a whole that may be none.
fn part(some: u64, all: u64) -> f64 {
    match all {
        0 => 0.0,
        all => some as f64 / all as f64,
    }
}

/// How many of the VMs that run no other host takes while theirs is emptied.
fn staying(plan: &Plan, answers: &Answers) -> u64 {
    let cluster = &answers.cluster;
    let crowded = no_room_elsewhere(cluster, &answers.placement);
    let indices = (0..).map(VmIndex).zip(&cluster.vms);
    let staying = indices.filter(|(index, vm)| {
        let group = &plan.vms[vm.group];
        group.power == Power::Running && (group.is_bound() || crowded.binary_search(index).is_ok())
    });
    staying.count() as u64
}

/// Why nothing starts again after some loss, if that is so.
fn never_starts<'a>(mut timelines: impl Iterator<Item = &'a Timeline>) -> Option<NoYear> {
    let why = timelines.find_map(|timeline| timeline.restarts.as_ref().err())?;
    Some(match why {
        NeverStarts::NoMajority | NeverStarts::NoData => NoYear::ClusterStops,
        NeverStarts::NoStarts | NeverStarts::NoStorage => NoYear::NeverStarts,
    })
}

/// The likely time, as a derivation calculates with it.
pub(super) fn likely(range: Range) -> String {
    duration(range.likely)
}
