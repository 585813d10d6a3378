//! Ranges of migration times, by sampling, with a one-at-a-time sensitivity analysis.
//!
//! The method is quasi-Monte Carlo. Each sample draws the uncertain inputs from their ranges
//! ([`headroom_model::settings::ranges`]) and runs the model. The most influential input is the one that
//! lengthens the total time by the largest factor while the others keep their likely values. An
//! input that alone prevents convergence ranks first.
//!
//! Invariant: the samples are fixed, so equal inputs give equal ranges.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::time::Duration;

use headroom_model::model::{Plan, VmGroup};

use crate::mobility::Mobility;
use crate::precopy::{Migration, Outcome, Times, outcome};
use crate::range;
use crate::vm::{Environment, VmInputs};
pub use headroom_model::settings::ranges::{Case, Range, UncertainInput};

/// The ranges of a live migration that converges with the likely values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MigrationRanges {
    /// The time from the migration request until the VM runs on the target.
    pub total: Range,
    /// How long the VM is paused.
    pub downtime: Range,
}

/// Samples the live migration times of a plan's VMs.
///
/// Inputs that all VMs share, such as the goodput, are calculated once per sample.
#[derive(Clone)]
pub struct LiveSampler {
    environment: Environment,
    /// The shared inputs of each sample, as a migration without a VM.
    templates: Vec<Migration>,
}

impl LiveSampler {
    /// Prepares the samples for this environment.
    pub fn new(environment: &Environment) -> LiveSampler {
        let templates = Case::draws().map(|case| environment.in_case(case).migration_template());
        LiveSampler { environment: *environment, templates: templates.collect() }
    }

    /// The sampler for [`Environment::for_vm`].
    pub(super) fn for_vm(&self, plan: &Plan, group: &VmGroup) -> Cow<'_, LiveSampler> {
        let environment = self.environment.for_vm(plan, group);
        if environment.network == self.environment.network {
            Cow::Borrowed(self)
        } else {
            Cow::Owned(LiveSampler::new(&environment))
        }
    }

    /// The ranges for a VM of this group, or `None` if it does not converge with the likely values.
    pub fn ranges(&self, group: &VmGroup) -> Option<MigrationRanges> {
        self.sample(group, false)
    }

    /// Like [`LiveSampler::ranges`], but only of the samples that finish, so that each range has an upper end.
    pub fn finishing_ranges(&self, group: &VmGroup) -> Option<MigrationRanges> {
        self.sample(group, true)
    }

    fn sample(&self, group: &VmGroup, only_finished: bool) -> Option<MigrationRanges> {
        let platform = self.environment.platform;
        let vm = VmInputs::from_group(group, platform.id);
        let likely = completion_times(&self.environment.live(&vm)?)?;
        let copies_disks = self.environment.disk_copy(&vm, 1).is_some();
        let sample = |(case, template): (&Case, &Migration)| {
            if copies_disks || self.environment.network.logged_pauses.is_some() {
                times_in_case(&self.environment, group, case)
            } else {
                completion_times(&vm.in_case(group, case).fill_template(*template))
            }
        };
        let mut samples: Vec<Option<Times>> =
            Case::draws().zip(&self.templates).map(sample).collect();
        samples.retain(|sample| sample.is_some() || !only_finished);
        let range = |time: fn(&Times) -> Duration| {
            let samples = samples.iter().map(|sample| sample.as_ref().map(time));
            Range::from_draws(time(&likely), samples)
        };
        let total = range(|times| times.total);

        let min_total = total.low.max(shortest_time(&self.environment, group));
        Some(MigrationRanges {
            total: Range::around(total.likely, min_total, total.high),
            downtime: range(|times| times.downtime),
        })
    }
}

/// The ranges for a VM of this group, or `None` if it does not converge with the likely values.
pub fn live(environment: &Environment, group: &VmGroup) -> Option<MigrationRanges> {
    LiveSampler::new(environment).ranges(group)
}

/// The input whose range changes the total time the most. `None` if live migration is impossible.
pub fn most_influential_input(
    environment: &Environment,
    group: &VmGroup,
) -> Option<UncertainInput> {
    let vm = VmInputs::from_group(group, environment.platform.id);
    environment.live(&vm)?;
    let inputs = [
        UncertainInput::DirtyRate,
        UncertainInput::WorkingSet,
        UncertainInput::MemoryInUse,
        UncertainInput::Share,
        UncertainInput::Compression,
        UncertainInput::Orchestration,
        UncertainInput::ZeroPages,
        UncertainInput::Storage,
    ];
    let total = |case: &Case| {
        times_in_case(environment, group, case).map_or(Duration::MAX, |times| times.total)
    };
    max_sensitivity(&inputs, total).map(|(input, _)| input)
}

/// Varies one input at a time from its 10th to its 90th percentile. Returns the input that changes
/// `time` the most, and the ratio of the longer time to the shorter. The first input wins a tie.
pub fn max_sensitivity(
    inputs: &[UncertainInput],
    time: impl Fn(&Case) -> Duration,
) -> Option<(UncertainInput, f64)> {
    let mut widest = None;
    for input in inputs {
        let ends = [0.1, 0.9].map(|quantile| time(&Case::only(*input, quantile)).as_secs_f64());
        let spread = ends[0].max(ends[1]) / ends[0].min(ends[1]).max(1e-9);
        if widest.is_none_or(|(_, max_spread)| spread > max_spread) {
            widest = Some((*input, spread));
        }
    }
    widest
}

/// The range of quick migration downtime, or `None` if quick migration is impossible.
pub fn quick(environment: &Environment, group: &VmGroup) -> Option<Range> {
    let downtime = |case: &Case| {
        let vm = VmInputs::from_group(group, environment.platform.id).in_case(group, case);
        let quick = environment.in_case(case).quick(&vm);
        quick.ok().map(|quick| quick.downtime())
    };
    let likely = downtime(&Case::LIKELY)?;
    let samples = Case::draws().map(downtime);
    Some(Range::from_draws(likely, samples))
}

/// The downtime of a VM during a drain, by live migration unless the platform's drain uses quick
/// migration. `None` if neither is possible.
pub fn drained(environment: &Environment, group: &VmGroup) -> Option<Range> {
    drain_downtime(environment, group, live(environment, group), || quick(environment, group))
}

fn drain_downtime(
    environment: &Environment,
    group: &VmGroup,
    live: Option<MigrationRanges>,
    quick_downtime: impl Fn() -> Option<Range>,
) -> Option<Range> {
    let uses_quick = Mobility::in_drain(group, environment.platform.id).is_saved_by_drain();
    let live = live.filter(|_| !uses_quick);
    live.map(|ranges| Range {
        // A live migration that does not converge falls back to quick migration.
        high: ranges.downtime.high.or_else(|| quick_downtime()?.high),
        ..ranges.downtime
    })
    .or_else(quick_downtime)
}

/// The range of each kind of downtime of a VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Downtime {
    /// The times of live migration. `None` if it is impossible or does not converge with the likely
    /// values.
    pub live: Option<MigrationRanges>,
    /// The downtime of quick migration. `None` if it is impossible.
    pub quick: Option<Range>,
    /// The outage when its host fails.
    pub outage: Range,
}

/// The ranges for the VMs of a plan. VMs with the same inputs are sampled only once.
pub struct RangeSampler<'a> {
    plan: &'a Plan,
    environment: Environment,
    live: LiveSampler,
    cache: BTreeMap<CacheKey, Downtime>,
}

/// A VM's inputs, flags for those that the plan specifies, and its workload profile.
pub type CacheKey = (VmInputs, [bool; 6], u8);

/// A key that is equal for VMs with equal ranges.
pub fn cache_key(plan: &Plan, group: &VmGroup) -> CacheKey {
    let workload = &group.workload;
    let is_specified = [
        group.memory_in_use.is_some(),
        workload.working_set.is_some(),
        workload.dirty_rate.is_some(),
        workload.boot_seconds.is_some(),
        group.disk_write_rate.is_some(),
        group.gpu_parts > 0,
    ];
    (VmInputs::from_group(group, plan.platform), is_specified, workload.profile as u8)
}

impl<'a> RangeSampler<'a> {
    /// Creates a sampler with an empty cache.
    pub fn from_plan(plan: &'a Plan) -> RangeSampler<'a> {
        let environment = Environment::from_plan(plan);
        RangeSampler {
            plan,
            environment,
            live: LiveSampler::new(&environment),
            cache: BTreeMap::new(),
        }
    }

    /// The result of [`drained`] for a VM of this group of the plan.
    pub fn drained(&mut self, group: &VmGroup) -> Option<Range> {
        let downtime = self.downtime(group);
        drain_downtime(&self.environment.for_vm(self.plan, group), group, downtime.live, || {
            downtime.quick
        })
    }

    /// The downtime ranges for a VM of this group of the plan.
    pub fn downtime(&mut self, group: &VmGroup) -> Downtime {
        let key = cache_key(self.plan, group);
        *self.cache.entry(key).or_insert_with(|| Downtime {
            live: self.live.for_vm(self.plan, group).ranges(group),
            quick: quick(&self.environment, group),
            outage: range(self.plan, group),
        })
    }
}

/// The time that a VM's disks and entered memory in use need at line rate. No range starts below it.
pub fn shortest_time(environment: &Environment, group: &VmGroup) -> Duration {
    let mut vm = VmInputs::from_group(group, environment.platform.id);
    if group.memory_in_use.is_none() {
        vm.in_use = vm.min_sent;
    }
    environment.time_at_line_rate(&vm)
}

pub(super) fn times_in_case(
    environment: &Environment,
    group: &VmGroup,
    case: &Case,
) -> Option<Times> {
    let vm = VmInputs::from_group(group, environment.platform.id).in_case(group, case);
    completion_times(&environment.in_case(case).live(&vm)?)
}

/// The times of a migration, or `None` if it never finishes.
fn completion_times(migration: &Migration) -> Option<Times> {
    match outcome(migration) {
        Outcome::DoesNotConverge(_) => None,
        outcome => outcome.times(),
    }
}
