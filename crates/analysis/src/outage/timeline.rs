//! Simulates when each VM is up again after a host or fault domain fails.
//!
//! outage = silence + decision + fencing ([`Detection`]) + queue + start-up + boot ([`storm`])
//!
//! The VMs that restart, and their hosts, come from the [`FailureResult`].
//! The simulation runs three times, with likely, favorable and unfavorable values for boot
//! time, boot reads, storage and start-up ([`crate::settings::ranges`]). That gives the range of
//! the time that VMs wait for each other. Without this wait, a VM's outage equals the one in its
//! migration times.

use std::time::Duration;

use super::boot_times::by_boot_time;
use super::storm::{self, Boot, NeverStarts, Shared, Started};
use crate::assess::{Answers, FailureResult, Failures};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, FailureUnit, HostIndex, Priority, VmIndex};
use crate::migration::{Detection, START_UP, boot, range};
use crate::model::{Plan, Power};
use crate::scheduler::Prediction;
use crate::settings::ranges::{Case, Range, Unsure};
use crate::settings::{Effort, OperationsInForce};
use crate::survival::{Cause, ClusterHealth, ShedVms, Verdict, VmOutcome};

/// What the loss of a host, or of a fault domain, costs.
#[derive(Debug, Clone, PartialEq)]
pub struct Timeline {
    /// What fails: a host, or all hosts of a fault domain.
    pub failed: FailureUnit,
    /// When restarts are ordered.
    pub detection: Detection,
    /// The VMs that restart, by the time they answer; an error explains why none ever does.
    pub restarts: Result<Vec<Restarted>, NeverStarts>,
    /// VMs that must restart and get no host.
    pub left_over: Vec<VmIndex>,
    /// VMs that the policy lets stay down, and that do.
    pub shed: ShedVms,
    /// What is left of the cluster's votes and data.
    pub standing: ClusterHealth,
    /// Whether everything that must restart does, with enough capacity.
    pub verdict: Verdict,
    /// VMs that HA does not restart: they wait until their host is repaired.
    pub not_restarted: Vec<VmIndex>,
    /// The scheduler's decisions. `None`: the cluster stops, or HA is off.
    pub predicted: Option<Prediction>,
    /// The evaluation on which the times are based.
    pub result: FailureResult,
}

/// A VM that restarts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Restarted {
    /// The position of the VM.
    pub vm: VmIndex,
    /// Its new host.
    pub host: HostIndex,
    /// Its priority.
    pub priority: Priority,
    /// From the failure of the host until its new host begins with it.
    pub begins: Duration,
    /// From the failure of the host until the VM answers.
    pub answers: Duration,
    /// That time with the best values: never more than `answers`.
    pub earliest: Duration,
    /// That time with the worst values: never less than `answers`.
    pub latest: Duration,
}

/// The VMs of one priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Class {
    /// Which priority.
    pub priority: Priority,
    /// How many restart.
    pub vms: u32,
    /// The first of them answers.
    pub first: Range,
    /// Half of them answer: for an even number the earlier of the two in the middle.
    pub median: Range,
    /// All of them answer.
    pub last: Range,
}

/// What the loss of each host in service costs; after them, where the plan asks about fault domains,
/// what the loss of each of those does.
///
/// ```
/// use headroom::outage::{timelines, worst};
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom::assess::assess;
/// # use headroom::settings::Effort;
/// let answers = assess(&plan, Effort::THOROUGH).answers.ok_or("the plan has errors")?;
/// let timelines = timelines(&plan, &answers, Effort::THOROUGH);
/// assert_eq!(timelines.len(), 3);
/// assert!(worst(&timelines).is_some());
/// # Ok::<(), &str>(())
/// ```
pub fn timelines(plan: &Plan, answers: &Answers, effort: Effort) -> Vec<Timeline> {
    let hosts = answers.cluster.hosts_in_service().map(FailureUnit::host);
    let units = answers.cluster.failure_units.iter();
    let domains = units.filter(|unit| unit.name.is_some()).cloned();
    losses(plan, answers.failures(), hosts.chain(domains), effort)
}

/// What the loss of each site costs, with the answers where sites fail; `None`: there are fewer than two.
pub fn of_sites(
    plan: &Plan,
    answers: &Answers,
    effort: Effort,
) -> Option<(Answers, Vec<Timeline>)> {
    let by_site = answers.where_sites_fail(plan, effort)?;
    let sites = by_site.cluster.failure_units.iter();
    let named = sites.filter(|site| site.name.is_some()).cloned();
    let losses = losses(plan, by_site.tested_failures(), named, effort);
    Some((by_site, losses))
}

/// What the loss of each of these costs.
pub(super) fn losses(
    plan: &Plan,
    failures: Failures,
    failed: impl Iterator<Item = FailureUnit>,
    effort: Effort,
) -> Vec<Timeline> {
    let answers = failures.answers;
    let cases = [Case::good(), Case::LIKELY, Case::bad()];
    let evaluate = failures.evaluator(effort);
    let restarts = Restarts {
        alone: by_boot_time(plan, |group| range(plan, group)),
        cases: cases.map(|case| (case, shared(plan, answers, &case))),
    };
    failed
        .map(|failed| timeline(plan, answers, &restarts, evaluate(&failed), failed))
        .collect()
}

/// The failure with the highest [`FailureResult::rank`]. Among equals, the one with the slowest recovery.
pub fn worst<'a>(timelines: impl IntoIterator<Item = &'a Timeline>) -> Option<&'a Timeline> {
    timelines.into_iter().min_by_key(|one| {
        std::cmp::Reverse((
            one.result.rank,
            one.restarts.is_err(),
            one.last(),
            one.failed.hosts.len(),
        ))
    })
}

/// What all restarts have in common.
struct Restarts {
    /// Between which values the outage of each VM group lies where it has its host to itself.
    alone: Vec<Range>,
    /// What boots share with good, likely and bad values.
    cases: [(Case, Shared); 3],
}

fn shared(plan: &Plan, answers: &Answers, case: &Case) -> Shared {
    let operations = OperationsInForce::of(plan);
    let share = operations.boot_storage_share.value.factor();
    let hosts = answers.cluster.hosts.iter();
    let read = operations.boot_read;
    Shared {
        at_once: operations.starts_at_once.value,
        start_up: case.time(Unsure::StartUp, START_UP.value, false),
        cores: hosts
            .map(|host| plan.hosts.get(host.group).map_or(0, |group| group.cores))
            .collect(),
        storage_share: share.min(1.0),
        read: read.value.bytes() * case.factor(Unsure::StartUp, !read.is_default()),
        host_read: case.storage(operations.host_read),
        storage_read: case.storage(operations.storage_read),
    }
}

fn timeline(
    plan: &Plan,
    answers: &Answers,
    restarts: &Restarts,
    result: FailureResult,
    failed: FailureUnit,
) -> Timeline {
    let cluster = &answers.cluster;
    let (outcome, predicted) = (&result.expected, result.predicted.clone());
    let detection = detection(plan, cluster, &failed);
    let waits = predicted.as_ref().map_or(&[][..], |one| &one.waits);
    let is_on = |vm: VmIndex| plan.vms.get(cluster.vms[vm].group);
    let runs = |vm: &VmIndex| is_on(*vm).is_some_and(|group| group.power == Power::Running);
    let with = |fate: VmOutcome| outcome.vms(fate).filter(runs).collect();
    let mut restarting: Vec<(VmIndex, HostIndex)> = outcome.restarted().collect();
    for rebooted in predicted.iter().flat_map(|one| &one.rebooted) {
        if restarting.iter().all(|(vm, _)| *vm != rebooted.0) {
            restarting.push(*rebooted);
        }
    }
    restarting.retain(|(vm, _)| runs(vm));
    sort_by_key(&mut restarting, |(vm, _)| (cluster.vms[*vm].priority, *vm));
    Timeline {
        detection,
        left_over: with(VmOutcome::FindsNoRoom),
        shed: ShedVms {
            stay_down: with(VmOutcome::StaysDown),
            shut_down: with(VmOutcome::ShutDown),
        },
        not_restarted: with(VmOutcome::NotRestarted),
        restarts: match outcome.standing.cause().filter(|_| outcome.stops()) {
            None => restart(plan, answers, restarts, &restarting, &detection, waits),
            Some(Cause::Votes) => Err(NeverStarts::NoMajority),
            Some(Cause::Data) => Err(NeverStarts::NoData),
        },
        predicted,
        verdict: result.verdict,
        standing: outcome.standing,
        failed,
        result,
    }
}

/// The timers for one failure. Those of the plan include the longest fencing delay of any host.
fn detection(plan: &Plan, cluster: &Cluster, failed: &FailureUnit) -> Detection {
    let mut detection = Detection::of(plan);
    if let Some(configuration) = plan.pacemaker_configuration() {
        let has_failed = |name: &str| {
            failed
                .hosts
                .iter()
                .any(|host| cluster.host_name(*host) == name)
        };
        let shorter = configuration
            .fencing_delay(|_| true)
            .saturating_sub(configuration.fencing_delay(has_failed));
        detection.fencing.value = detection.fencing.value.saturating_sub(shorter);
    }
    detection
}

/// Delays each VM until those that it waits for are powered on.
fn delay_ordered(restarted: &mut [Restarted], waits: &[(VmIndex, VmIndex)], start_up: Duration) {
    let position = |vm: VmIndex| restarted.iter().position(|one| one.vm == vm);
    let pairs: Vec<(usize, usize)> = waits
        .iter()
        .filter_map(|(then, first)| position(*then).zip(position(*first)))
        .collect();
    // No chain is longer than the number of VMs.
    for (then, first) in std::iter::repeat_n(&pairs, restarted.len()).flatten() {
        let ready = restarted[*first].begins.saturating_add(start_up);
        let then = &mut restarted[*then];
        let delay = ready.saturating_sub(then.begins);
        for time in [&mut then.begins, &mut then.answers, &mut then.latest] {
            *time = time.saturating_add(delay);
        }
    }
}

fn restart(
    plan: &Plan,
    answers: &Answers,
    restarts: &Restarts,
    restarting: &[(VmIndex, HostIndex)],
    detection: &Detection,
    waits: &[(VmIndex, VmIndex)],
) -> Result<Vec<Restarted>, NeverStarts> {
    let cluster = &answers.cluster;
    let [good, likely, bad] = &restarts.cases;
    let played = |(case, shared): &(Case, Shared)| played(plan, cluster, restarting, case, shared);
    let (best, worst) = (played(good)?, played(bad)?);
    let ordered = detection.total();
    let sooner = Detection::of(plan).total().saturating_sub(ordered);
    let mut restarted: Vec<Restarted> = restarting
        .iter()
        .zip(played(likely)?)
        .zip(best.into_iter().zip(worst))
        .map(|(((vm, host), (started, _)), ((_, least), (_, most)))| {
            let answers = ordered.saturating_add(started.answers);
            let alone = restarts.alone[cluster.vms[*vm].group];
            let latest = alone.high.unwrap_or(Duration::MAX);
            Restarted {
                vm: *vm,
                host: *host,
                priority: cluster.vms[*vm].priority,
                begins: ordered.saturating_add(started.begins),
                answers,
                // Boots share the storage: one that is sooner may meet others.
                earliest: alone
                    .low
                    .saturating_sub(sooner)
                    .saturating_add(least)
                    .min(answers),
                latest: latest.saturating_add(most).max(answers),
            }
        })
        .collect();
    delay_ordered(&mut restarted, waits, likely.1.start_up);
    sort_by_key(&mut restarted, |one| (one.answers, one.vm));
    Ok(restarted)
}

/// The boots of these VMs in this case: when each starts and answers, and how much later than by itself.
fn played(
    plan: &Plan,
    cluster: &Cluster,
    restarting: &[(VmIndex, HostIndex)],
    case: &Case,
    shared: &Shared,
) -> Result<Vec<(Started, Duration)>, NeverStarts> {
    let alone = |vm: &VmIndex| {
        let group = plan.vms.get(cluster.vms[*vm].group);
        group.map_or(Duration::ZERO, |group| boot(plan.platform, group, case))
    };
    let boots = restarting.iter().map(|(vm, host)| Boot {
        host: host.position(),
        alone: alone(vm),
    });
    let boots: Vec<Boot> = boots.collect();
    let started = storm::start(&boots, shared)?.into_iter().zip(&boots);
    let waits = |started: Started, boot: &Boot| {
        let alone = shared.start_up.saturating_add(boot.alone);
        (started, started.answers.saturating_sub(alone))
    };
    Ok(started
        .map(|(started, boot)| waits(started, boot))
        .collect())
}

/// The first, the middle one and the last of these times.
fn milestones(mut times: Vec<Duration>) -> Option<[Duration; 3]> {
    sort_by_key(&mut times, |time| *time);
    let median = times.len().checked_sub(1)? / 2;
    Some([*times.first()?, *times.get(median)?, *times.last()?])
}

/// When the first, half and all of these VMs answer.
fn answered<'a>(restarted: impl Iterator<Item = &'a Restarted> + Clone) -> Option<[Range; 3]> {
    let of = |time: fn(&Restarted) -> Duration| milestones(restarted.clone().map(time).collect());
    let likely = of(|one| one.answers)?;
    let (low, high) = (of(|one| one.earliest)?, of(|one| one.latest)?);
    Some([0, 1, 2].map(|at: usize| Range::around(likely[at], low[at], Some(high[at]))))
}

impl Restarted {
    /// From the failure of the host until it answers.
    pub fn range(&self) -> Range {
        Range::around(self.answers, self.earliest, Some(self.latest))
    }
}

impl Timeline {
    /// Whether a single host fails, and no fault domain.
    pub fn is_of_host(&self) -> bool {
        self.failed.name.is_none()
    }

    /// What fails, by its name.
    pub fn failed_name(&self, cluster: &Cluster) -> String {
        let host = || {
            self.failed
                .hosts
                .first()
                .map(|host| cluster.host_label(*host))
        };
        self.failed.name.clone().or_else(host).unwrap_or_default()
    }

    /// The restarts, none where none ever ends.
    pub fn restarted(&self) -> &[Restarted] {
        self.restarts.as_deref().unwrap_or_default()
    }

    /// How many VMs are off until what has failed is repaired.
    pub fn waiting(&self) -> u64 {
        let shed = self.shed.all().count();
        (self.left_over.len() + self.not_restarted.len() + shed) as u64
    }

    /// When the last VM answers that restarts.
    pub fn last(&self) -> Duration {
        let last = self.restarted().last();
        last.map_or(Duration::ZERO, |one| one.answers)
    }

    /// When the first, half and all of the VMs answer that restart; `None`: none does.
    pub fn answered(&self) -> Option<[Range; 3]> {
        answered(self.restarted().iter())
    }

    /// The times of each priority that has any VM, highest first.
    pub fn classes(&self) -> Vec<Class> {
        let priorities = [
            Priority::High,
            Priority::Medium,
            Priority::Low,
            Priority::NoAutoStart,
        ];
        let class = |priority: Priority| {
            let of_class = self.restarted().iter();
            let of_class = of_class.filter(move |one| one.priority == priority);
            let vms = of_class.clone().count() as u32;
            let [first, median, last] = answered(of_class)?;
            Some(Class {
                priority,
                vms,
                first,
                median,
                last,
            })
        };
        priorities.into_iter().filter_map(class).collect()
    }
}
