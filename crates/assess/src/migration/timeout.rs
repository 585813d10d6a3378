//! Compares live migration times with the timeout of the cluster manager.
//!
//! Pacemaker treats a timeout as a failure of the VM, which it stops and starts again. Other
//! managers cancel the migration. `docs/reference/export.md` lists the timeouts and their sources.
//!
//! Invariant: a migration that does not converge exceeds any timeout.

use std::collections::BTreeSet;
use std::time::Duration;

use headroom_migration::precopy::{outcome, rising};
use headroom_migration::ranges::{Range, RangeSampler};
use headroom_migration::stop_rules::{KUBEVIRT_TIMEOUT, NOVA_TIMEOUT};
use headroom_migration::{Environment, VmInputs, VmTimes};
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::inserted;
use headroom_model::base::words::list;
use headroom_model::model::{Plan, PlatformId, Power, VmGroup};
use headroom_model::units::{duration, excerpt};
use headroom_solver::cluster::Cluster;

use super::schedule::{MoveKind, QuickReason, Step};

/// The default of CloudStack's global setting `migratewait`.
const CLOUDSTACK_TIMEOUT: Duration = Duration::from_secs(3_600);
/// The maximum number of VM groups that get their own warning. One more warning covers the rest.
const MAX_WARNINGS: usize = 20;
const FIELD: &str = "vms[].migrationTimeoutSeconds";

/// A VM group whose live migration may exceed its timeout, even with the network to itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Overrun {
    /// The position of the group in the plan.
    pub group: usize,
    /// The effective timeout.
    pub timeout: Duration,
    /// The migration time, or `None` if the migration does not converge.
    pub total: Option<Range>,
}

/// Whether the cluster manager stops and restarts a VM whose migration times out.
pub fn restarts_vm(plan: &Plan) -> bool {
    plan.platform == PlatformId::KvmPacemaker
}

/// The timeout that the plan specifies for a VM, or else the default of its cluster manager.
fn timeout(plan: &Plan, group: &VmGroup) -> Option<Duration> {
    if let Some(seconds) = group.migration_timeout_seconds {
        return Some(Duration::from_secs(seconds.into()));
    }
    let (per_gib, min_gib) = match plan.platform {
        PlatformId::KubeVirt => KUBEVIRT_TIMEOUT,
        PlatformId::OpenStack => NOVA_TIMEOUT,
        PlatformId::CloudStack => return Some(CLOUDSTACK_TIMEOUT),
        _ => return None,
    };
    Some(rising::for_size(per_gib, min_gib, group.memory.assigned()))
}

/// The running VMs that may exceed their timeout, in plan order, given the times of each group.
///
/// Where a timeout restarts the VM, the upper end of the range counts. Elsewhere the likely time does.
pub fn overruns(plan: &Plan, times: &[VmTimes]) -> Vec<Overrun> {
    let mut sampler = None;
    let groups = plan.vms.iter().zip(times).enumerate();
    groups
        .filter(|(_, (group, _))| group.count > 0 && group.power == Power::Running)
        .filter_map(|(position, (group, times))| {
            let timeout = timeout(plan, group)?;
            let total = match times.live?.times() {
                Some(_) if restarts_vm(plan) => {
                    let sampler = sampler.get_or_insert_with(|| RangeSampler::from_plan(plan));
                    sampler.downtime(group).live.map(|ranges| ranges.total)
                }
                likely => likely.map(|times| Range::exact(times.total)),
            };
            let longest = total.and_then(|total| total.high);
            longest.is_none_or(|time| time > timeout).then_some(Overrun {
                group: position,
                timeout,
                total,
            })
        })
        .collect()
}

/// The upper ends of the times of live migrations, by which drains and scripts judge a timeout.
pub struct LongestTimes<'a> {
    plan: &'a Plan,
    environment: Environment,
    sampler: RangeSampler<'a>,
}

impl<'a> LongestTimes<'a> {
    /// Returns `None` unless a timeout restarts the VM.
    pub fn new(plan: &'a Plan) -> Option<LongestTimes<'a>> {
        restarts_vm(plan).then(|| LongestTimes {
            plan,
            environment: Environment::from_plan(plan),
            sampler: RangeSampler::from_plan(plan),
        })
    }

    /// The time of a VM in whole seconds, rounded up. It is `Duration::MAX` if the migration does not
    /// converge while `concurrent` VMs migrate, as the members of a colocation do.
    pub fn of_vm(&mut self, group: &VmGroup, concurrent: u32) -> Duration {
        let inputs = VmInputs::from_group(group, self.plan.platform);
        let shared = self.environment.live_among(&inputs, concurrent);
        if shared.is_none_or(|shared| outcome(&shared).times().is_none()) {
            return Duration::MAX;
        }
        match self.sampler.downtime(group).live.and_then(|range| range.total.high) {
            Some(time) => Duration::from_secs(time.as_secs().saturating_add(1)),
            None => Duration::MAX,
        }
    }
}

/// A test of whether a step of a drain may time out, alone or because it shares the network.
pub fn step_check<'a>(
    plan: &'a Plan,
    cluster: &'a Cluster,
    times: &[VmTimes],
) -> impl Fn(&Step) -> bool + use<'a> {
    let overrunning_groups: BTreeSet<usize> =
        inserted(overruns(plan, times).iter().map(|overrun| overrun.group));
    move |step| {
        let group = cluster.vms[step.vm].group;
        let timeout = plan.vms.get(group).and_then(|group| timeout(plan, group));
        match step.way {
            MoveKind::Live => {
                let time = step.end.saturating_sub(step.start);
                overrunning_groups.contains(&group) || timeout.is_some_and(|timeout| time > timeout)
            }
            // These managers try a live migration anyway.
            MoveKind::Quick(QuickReason::NeverEnds) => timeout.is_some() || restarts_vm(plan),
            MoveKind::Quick(QuickReason::Restart) => overrunning_groups.contains(&group),
            _ => false,
        }
    }
}

/// A sentence that describes the effect of the timeout.
pub fn consequence(plan: &Plan) -> &'static str {
    if restarts_vm(plan) {
        "At the timeout, Pacemaker stops and restarts the VM."
    } else {
        "At the timeout, the migration fails."
    }
}

impl Overrun {
    /// Compares the time with the timeout, in a phrase whose subject is the migration.
    pub fn comparison(&self) -> String {
        let time = match self.total.map(|total| (total.likely, total.high)) {
            None => "does not converge".to_owned(),
            Some((likely, _)) if likely > self.timeout => {
                format!("takes about {}", duration(likely))
            }
            Some((_, Some(high))) => format!("may take {}", duration(high)),
            Some((_, None)) => "may not converge".to_owned(),
        };
        format!("{time}, and its timeout is {}", duration(self.timeout))
    }

    fn action(&self, plan: &Plan) -> String {
        let name = if restarts_vm(plan) { "migrate_to" } else { "migration" };
        match self.total.and_then(|total| total.high) {
            Some(high) => format!(
                "Raise the {name} timeout to more than {} s, or use a faster migration network.",
                high.as_secs().saturating_add(1)
            ),
            None => {
                "Use a faster migration network, enter the measured dirty rate, or shut the VM \
                     down to move it."
                    .to_owned()
            }
        }
    }
}

/// A warning for each VM that may exceed its timeout.
pub(crate) fn warnings(plan: &Plan, times: &[VmTimes]) -> Vec<Problem> {
    let all_overruns = overruns(plan, times);
    let (listed, unlisted) = all_overruns.split_at(all_overruns.len().min(MAX_WARNINGS));
    let name = |overrun: &Overrun| format!("“{}”", excerpt(&plan.vms[overrun.group].name));
    let problem = |overrun: &Overrun, finding: String, action: &str| {
        let cause = format!("Live migration of {finding}. {}", consequence(plan));
        let place = Place::Vm(overrun.group, FIELD);
        Problem::warning(code::MIGRATION_MAY_TIME_OUT, place, cause, action)
    };
    let individual = listed.iter().map(|overrun| {
        let finding = format!("{} {}", name(overrun), overrun.comparison());
        problem(overrun, finding, &overrun.action(plan))
    });
    let summary = unlisted.first().map(|overrun| {
        let finding = format!("{} may also time out", list(unlisted.iter().map(name), 4));
        problem(overrun, finding, "Raise the timeouts, or use a faster migration network.")
    });
    individual.chain(summary).collect()
}
