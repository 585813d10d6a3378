//! Simulates when each VM is up again after a host or fault domain fails.
//!
//! outage = heartbeat timeout + decision + fencing ([`Detection`]) + queue + start-up + boot
//! ([`storm`])
//!
//! The VMs that restart, and their hosts, come from the [`FailureResult`].
//! The simulation runs three times, with likely, favorable and unfavorable values for boot
//! time, boot reads, storage and start-up ([`headroom_model::settings::ranges`]). That gives the range of
//! the time that VMs wait for each other. Without this wait, a VM's outage equals the one in its
//! migration times.
//!
//! Invariant: each VM's likely outage lies within its range.

use std::time::Duration;

use headroom_assess::assess::{Assessment, FailureResult, Failures};
use headroom_assess::scheduler::Prediction;
use headroom_migration::{Detection, START_UP, boot, range};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, Power};
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_solver::cluster::{Cluster, FailureUnit, HostIndex, Priority, VmIndex};
use headroom_solver::survival::{Cause, ClusterHealth, ShedVms, Verdict, VmOutcome};

use super::boot_times::by_boot_time;
use super::storm::{self, Boot, BootResources, BootTimes, NeverStarts};

/// The recovery from the failure of one host or fault domain.
#[derive(Debug, Clone, PartialEq)]
pub struct Timeline {
    /// The failed host, or all hosts of the failed fault domain.
    pub failed: FailureUnit,
    /// The timers that run before restarts are ordered.
    pub detection: Detection,
    /// The restarted VMs in order of recovery, or the reason that no VM can restart.
    pub restarts: Result<Vec<Restarted>, NeverStarts>,
    /// VMs that must restart and get no host.
    pub left_over: Vec<VmIndex>,
    /// VMs that stay down or are shut down, as the policy allows.
    pub shed: ShedVms,
    /// The health of quorum and storage after the failure.
    pub standing: ClusterHealth,
    /// Whether all VMs that must restart do so, with enough capacity.
    pub verdict: Verdict,
    /// VMs that HA does not restart. They are down until their host is repaired.
    pub not_restarted: Vec<VmIndex>,
    /// The scheduler's decisions. `None` if the cluster stops or HA is off.
    pub predicted: Option<Prediction>,
    /// The evaluation on which the times are based.
    pub result: FailureResult,
}

/// A VM that restarts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Restarted {
    /// The index of the VM.
    pub vm: VmIndex,
    /// Its new host.
    pub host: HostIndex,
    /// Its priority.
    pub priority: Priority,
    /// The time from the failure until the new host begins to start the VM.
    pub begins: Duration,
    /// The likely time from the failure until the VM is up.
    pub answers: Duration,
    /// That time with favorable inputs, at most `answers`.
    pub earliest: Duration,
    /// That time with unfavorable inputs, at least `answers`.
    pub latest: Duration,
}

/// The recovery times of the VMs with one restart priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PriorityRecovery {
    /// The restart priority.
    pub priority: Priority,
    /// The number of VMs that restart.
    pub vms: u32,
    /// The time until the first VM is up.
    pub first: Range,
    /// The time until half of the VMs are up (the lower median).
    pub median: Range,
    /// The time until all VMs are up.
    pub last: Range,
}

/// Simulates the failure of each host in service, followed by each fault domain if that is the
/// plan's failure unit.
///
/// ```
/// use headroom_analysis::outage::{timelines, worst};
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom_assess::assess::assess;
/// # use headroom::settings::Effort;
/// let assessment = assess(&plan, Effort::THOROUGH).map_err(|_| "the plan has errors")?;
/// let timelines = timelines(&plan, &assessment, Effort::THOROUGH);
/// assert_eq!(timelines.len(), 3);
/// assert!(worst(&timelines).is_some());
/// # Ok::<(), &str>(())
/// ```
pub fn timelines(plan: &Plan, assessment: &Assessment, effort: Effort) -> Vec<Timeline> {
    let hosts = assessment.cluster.hosts_in_service().map(FailureUnit::host);
    let units = assessment.cluster.failure_units.iter();
    let domains = units.filter(|unit| unit.name.is_some()).cloned();
    simulate_failures(plan, assessment.failures(), hosts.chain(domains), effort)
}

/// Simulates the failure of each site, and also returns the assessment for site failures. `None` if
/// there are fewer than two sites.
pub fn site_timelines(
    plan: &Plan,
    assessment: &Assessment,
    effort: Effort,
) -> Option<(Assessment, Vec<Timeline>)> {
    let by_site = assessment.with_site_failures(plan, effort)?;
    let sites = by_site.cluster.failure_units.iter();
    let named = sites.filter(|site| site.name.is_some()).cloned();
    let timelines = simulate_failures(plan, by_site.tested_failures(), named, effort);
    Some((by_site, timelines))
}

/// Simulates the failure of each unit in `failed`, one at a time.
pub(super) fn simulate_failures(
    plan: &Plan,
    failures: Failures,
    failed: impl Iterator<Item = FailureUnit>,
    effort: Effort,
) -> Vec<Timeline> {
    let assessment = failures.assessment;
    let cases = [Case::good(), Case::LIKELY, Case::bad()];
    let evaluate = failures.evaluator(effort);
    let inputs = RestartInputs {
        solo_outages: by_boot_time(plan, |group| range(plan, group)),
        cases: cases.map(|case| (case, boot_resources(plan, assessment, &case))),
    };
    failed.map(|failed| timeline(plan, assessment, &inputs, evaluate(&failed), failed)).collect()
}

/// The failure with the highest [`FailureResult::rank`]. Among equals, the one with the slowest recovery.
pub fn worst<'a>(timelines: impl IntoIterator<Item = &'a Timeline>) -> Option<&'a Timeline> {
    timelines.into_iter().min_by_key(|timeline| {
        std::cmp::Reverse((
            timeline.result.rank,
            timeline.restarts.is_err(),
            timeline.last(),
            timeline.failed.hosts.len(),
        ))
    })
}

/// The inputs that are the same for every failure.
struct RestartInputs {
    /// For each VM group, the outage of one VM that restarts without contention.
    solo_outages: Vec<Range>,
    /// The boot resources in the favorable, likely and unfavorable cases.
    cases: [(Case, BootResources); 3],
}

fn boot_resources(plan: &Plan, assessment: &Assessment, case: &Case) -> BootResources {
    let operations = EffectiveOperations::from_plan(plan);
    let share = operations.boot_storage_share.value.factor();
    let hosts = assessment.cluster.hosts.iter();
    let read = operations.boot_read;
    BootResources {
        at_once: operations.starts_at_once.value,
        start_up: case.time(UncertainInput::StartUp, START_UP.value, false),
        cores: hosts
            .map(|host| plan.hosts.get(host.group).map_or(0, |group| group.cores))
            .collect(),
        storage_share: share.min(1.0),
        read: read.value.bytes() * case.factor(UncertainInput::StartUp, !read.is_default()),
        host_read: case.storage(operations.host_read),
        storage_read: case.storage(operations.storage_read),
    }
}

/// Builds the timeline of one evaluated failure.
fn timeline(
    plan: &Plan,
    assessment: &Assessment,
    inputs: &RestartInputs,
    result: FailureResult,
    failed: FailureUnit,
) -> Timeline {
    let cluster = &assessment.cluster;
    let (outcome, predicted) = (&result.expected, result.predicted.clone());
    let detection = detection(plan, cluster, &failed);
    let waits = predicted.as_ref().map_or(&[][..], |prediction| &prediction.waits);
    let group_of = |vm: VmIndex| plan.vms.get(cluster.vms[vm].group);
    let runs = |vm: &VmIndex| group_of(*vm).is_some_and(|group| group.power == Power::Running);
    let running_vms_with = |vm_outcome: VmOutcome| outcome.vms(vm_outcome).filter(runs).collect();
    let mut restarting: Vec<(VmIndex, HostIndex)> = outcome.restarted().collect();
    for rebooted in predicted.iter().flat_map(|prediction| &prediction.rebooted) {
        if restarting.iter().all(|(vm, _)| *vm != rebooted.0) {
            restarting.push(*rebooted);
        }
    }
    restarting.retain(|(vm, _)| runs(vm));
    sort_by_key(&mut restarting, |(vm, _)| (cluster.vms[*vm].priority, *vm));
    Timeline {
        detection,
        left_over: running_vms_with(VmOutcome::FindsNoRoom),
        shed: ShedVms {
            stay_down: running_vms_with(VmOutcome::StaysDown),
            shut_down: running_vms_with(VmOutcome::ShutDown),
        },
        not_restarted: running_vms_with(VmOutcome::NotRestarted),
        restarts: match outcome.standing.cause().filter(|_| outcome.stops()) {
            None => simulate_restarts(plan, assessment, inputs, &restarting, &detection, waits),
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

/// The timers for one failure. The plan's timers include the longest fencing delay of any host,
/// which is replaced by that of the failed hosts.
fn detection(plan: &Plan, cluster: &Cluster, failed: &FailureUnit) -> Detection {
    let mut detection = Detection::from_plan(plan);
    if let Some(configuration) = plan.pacemaker_configuration() {
        let has_failed =
            |name: &str| failed.hosts.iter().any(|host| cluster.host_name(*host) == name);
        let unused_delay = configuration
            .fencing_delay(|_| true)
            .saturating_sub(configuration.fencing_delay(has_failed));
        detection.fencing.value = detection.fencing.value.saturating_sub(unused_delay);
    }
    detection
}

/// Delays each VM until its prerequisites are powered on. `waits` contains `(dependent,
/// prerequisite)` pairs.
fn apply_start_order(
    restarted: &mut [Restarted],
    waits: &[(VmIndex, VmIndex)],
    start_up: Duration,
) {
    let position = |vm: VmIndex| restarted.iter().position(|entry| entry.vm == vm);
    let pairs: Vec<(usize, usize)> = waits
        .iter()
        .filter_map(|(dependent, prerequisite)| position(*dependent).zip(position(*prerequisite)))
        .collect();
    // Each pass propagates delays by at least one link, and no chain is longer than the number of
    // VMs.
    for (dependent, prerequisite) in std::iter::repeat_n(&pairs, restarted.len()).flatten() {
        let ready = restarted[*prerequisite].begins.saturating_add(start_up);
        let dependent = &mut restarted[*dependent];
        let delay = ready.saturating_sub(dependent.begins);
        for time in [&mut dependent.begins, &mut dependent.answers, &mut dependent.latest] {
            *time = time.saturating_add(delay);
        }
    }
}

/// Simulates the boot storm in all three cases, and returns the VMs in order of recovery.
fn simulate_restarts(
    plan: &Plan,
    assessment: &Assessment,
    inputs: &RestartInputs,
    restarting: &[(VmIndex, HostIndex)],
    detection: &Detection,
    waits: &[(VmIndex, VmIndex)],
) -> Result<Vec<Restarted>, NeverStarts> {
    let cluster = &assessment.cluster;
    let [good, likely, bad] = &inputs.cases;
    let simulate = |(case, resources): &(Case, BootResources)| {
        simulate_boots(plan, cluster, restarting, case, resources)
    };
    let (best, worst) = (simulate(good)?, simulate(bad)?);
    let detection_time = detection.total();
    let detection_saving = Detection::from_plan(plan).total().saturating_sub(detection_time);
    let mut restarted: Vec<Restarted> = restarting
        .iter()
        .zip(simulate(likely)?)
        .zip(best.into_iter().zip(worst))
        .map(|(((vm, host), (started, _)), ((_, best_delay), (_, worst_delay)))| {
            let up_after = detection_time.saturating_add(started.answers);
            let solo_outage = inputs.solo_outages[cluster.vms[*vm].group];
            let latest = solo_outage.high.unwrap_or(Duration::MAX);
            Restarted {
                vm: *vm,
                host: *host,
                priority: cluster.vms[*vm].priority,
                begins: detection_time.saturating_add(started.begins),
                answers: up_after,
                // Clamp to the likely time, because an earlier boot may meet more contention for
                // storage.
                earliest: solo_outage
                    .low
                    .saturating_sub(detection_saving)
                    .saturating_add(best_delay)
                    .min(up_after),
                latest: latest.saturating_add(worst_delay).max(up_after),
            }
        })
        .collect();
    apply_start_order(&mut restarted, waits, likely.1.start_up);
    sort_by_key(&mut restarted, |entry| (entry.answers, entry.vm));
    Ok(restarted)
}

/// Simulates the boots in one case. Returns each VM's times, and its delay from queuing and
/// contention.
fn simulate_boots(
    plan: &Plan,
    cluster: &Cluster,
    restarting: &[(VmIndex, HostIndex)],
    case: &Case,
    resources: &BootResources,
) -> Result<Vec<(BootTimes, Duration)>, NeverStarts> {
    let solo_boot = |vm: &VmIndex| {
        let group = plan.vms.get(cluster.vms[*vm].group);
        group.map_or(Duration::ZERO, |group| boot(plan.platform, group, case))
    };
    let boots =
        restarting.iter().map(|(vm, host)| Boot { host: host.position(), alone: solo_boot(vm) });
    let boots: Vec<Boot> = boots.collect();
    let started = storm::simulate(&boots, resources)?.into_iter().zip(&boots);
    let with_delay = |started: BootTimes, boot: &Boot| {
        let solo_time = resources.start_up.saturating_add(boot.alone);
        (started, started.answers.saturating_sub(solo_time))
    };
    Ok(started.map(|(started, boot)| with_delay(started, boot)).collect())
}

/// The minimum, lower median and maximum. `None` if `times` is empty.
fn milestones(mut times: Vec<Duration>) -> Option<[Duration; 3]> {
    sort_by_key(&mut times, |time| *time);
    let median = times.len().checked_sub(1)? / 2;
    Some([*times.first()?, *times.get(median)?, *times.last()?])
}

/// The times until the first, half and all of these VMs are up.
fn recovery_milestones<'a>(
    restarted: impl Iterator<Item = &'a Restarted> + Clone,
) -> Option<[Range; 3]> {
    let milestones_by =
        |time: fn(&Restarted) -> Duration| milestones(restarted.clone().map(time).collect());
    let likely = milestones_by(|entry| entry.answers)?;
    let (low, high) =
        (milestones_by(|entry| entry.earliest)?, milestones_by(|entry| entry.latest)?);
    Some([0, 1, 2].map(|index: usize| Range::around(likely[index], low[index], Some(high[index]))))
}

impl Restarted {
    /// The time from the failure until the VM is up.
    pub fn range(&self) -> Range {
        Range::around(self.answers, self.earliest, Some(self.latest))
    }
}

impl Timeline {
    /// Whether a single host fails, as opposed to a fault domain or site.
    pub fn is_host_failure(&self) -> bool {
        self.failed.name.is_none()
    }

    /// The name of the failed host, fault domain or site.
    pub fn failed_name(&self, cluster: &Cluster) -> String {
        let host = || self.failed.hosts.first().map(|host| cluster.host_label(*host));
        self.failed.name.clone().or_else(host).unwrap_or_default()
    }

    /// The restarted VMs. Empty if restarts are impossible.
    pub fn restarted(&self) -> &[Restarted] {
        self.restarts.as_deref().unwrap_or_default()
    }

    /// The number of VMs that are down until the failure is repaired.
    pub fn waiting(&self) -> u64 {
        let shed = self.shed.all().count();
        (self.left_over.len() + self.not_restarted.len() + shed) as u64
    }

    /// The time until the last restarted VM is up, or zero if none restarts.
    pub fn last(&self) -> Duration {
        let last = self.restarted().last();
        last.map_or(Duration::ZERO, |entry| entry.answers)
    }

    /// The times until the first, half and all of the restarted VMs are up. `None` if no VM
    /// restarts.
    pub fn recovery_milestones(&self) -> Option<[Range; 3]> {
        recovery_milestones(self.restarted().iter())
    }

    /// The times of each priority that has any VM, highest first.
    pub fn classes(&self) -> Vec<PriorityRecovery> {
        let priorities = [Priority::High, Priority::Medium, Priority::Low, Priority::NoAutoStart];
        let class = |priority: Priority| {
            let members = self.restarted().iter();
            let members = members.filter(move |entry| entry.priority == priority);
            let vms = members.clone().count() as u32;
            let [first, median, last] = recovery_milestones(members)?;
            Some(PriorityRecovery { priority, vms, first, median, last })
        };
        priorities.into_iter().filter_map(class).collect()
    }
}
