//! Finds the month in which a growing cluster is full, by bisection.
//!
//! The VM count grows by a percentage each month. A month counts as full if its
//! failures cost quorum or storage, or if it exceeds a platform limit.
//!
//! Invariant: a month is reported as fitting only with a placement, and as full only with a proof.
//!
//! There are two stages. `forecast` finds the months in which some placement fits all VMs.
//! `Growth::verify` then runs every check on those months, without moving existing VMs.

use super::bracket::{Bracket, Side, bisect};
use super::change::{tolerating, with_hosts};
use super::host_classes::host_classes;
use super::judge::Outcome;
pub use super::projection::{MAX_MONTHS, added_vms, grown};
use super::recommendation::{Assessed, Change};
use super::recommendation::{assess_current, worsened};
use super::{Trial, quick_effort};
use crate::assess::checks::{Check, Summary, SummaryStatus};
use crate::model::bounds::MAX_VMS;
use crate::model::{HostGroup, Plan};
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::Effort;
use crate::survival::{Health, QuorumAndStorage};
use crate::units::Percent;
use crate::validate;

/// A forecast of how long the current hosts suffice.
#[derive(Debug, Clone, PartialEq)]
pub struct Growth {
    /// The number k of hosts or fault domains that may fail.
    pub failures: u32,
    /// The monthly growth rate of the VM count.
    pub per_month: Percent,
    /// The current number of VMs.
    pub vms: u64,
    /// The last month in the search range.
    pub most: u32,
    /// The hosts are proved to suffice in the month `below`, and not to suffice in the month
    /// `above`.
    pub months: Bracket,
    /// The last month found in which no check fails or is worse than now, with its verdict. No existing VM moves.
    /// Always `None` in [`GrowthAlternatives`].
    pub verified: Option<(u32, Outcome)>,
    /// The check that rules out the month after that one, although the VMs fit.
    pub limiting_check: Option<Check>,
}

impl Growth {
    /// Sets `verified` and `limiting_check` by checking the months in which all VMs fit. A later
    /// month can pass after one that does not, so they are checked in order, and in large clusters
    /// at intervals. The return value only serves early exits, which leave `verified` unset. They
    /// occur if no month fits, an assessment has errors, or the current plan already fails a check.
    fn verify(&mut self, plan: &Plan, effort: Effort) -> Option<()> {
        /// Limits the total number of VMs over all months that are checked in order.
        const MAX_CHECKED_VMS: u64 = 40_000;
        let last_month = self.months.below.as_ref()?.number;
        let baseline = assess_current(plan, effort).answers?.summary();
        // The check that makes a month unsafe, or else one that is worse than now.
        let obstacle = |summary: &Summary| {
            let failed =
                summary.concerns().next().filter(|_| summary.status == SummaryStatus::NotSafe);
            failed.or(worsened(&baseline, summary)).cloned()
        };
        let grow = |months| vec![Change::Grow { months }];
        self.limiting_check = obstacle(&baseline);
        if self.limiting_check.is_some() {
            return None;
        }
        let stride = (self.vms_in(last_month) * u64::from(last_month))
            .div_ceil(MAX_CHECKED_VMS)
            .max(1) as u32;
        // Advance by `stride` until a month fails, and then bisect the last interval.
        let (mut passing, mut failing) = (0, last_month + 1);
        while passing + 1 < failing {
            let month = if failing > last_month {
                last_month.min(passing + stride)
            } else {
                passing.midpoint(failing)
            };
            match obstacle(Assessed::quick(plan, grow(month), effort).ok()?.summary()) {
                Some(check) => (failing, self.limiting_check) = (month, Some(check)),
                None => passing = month,
            }
        }
        // The search used the faster `quick`, which may report Tight as Safe. The month to report
        // needs the full assessment, so its summary is tested again.
        let result = Assessed::new(plan, grow(passing), effort).ok()?;
        let (plan, summary) = (result.plan().clone(), result.summary().clone());
        self.verified = obstacle(&summary)
            .is_none()
            .then_some((passing, Outcome { plan, summary, moves_vms: false }));
        Some(())
    }

    /// The first month in which the VMs do not fit or a check stops passing.
    pub fn end(&self) -> Option<u32> {
        match (&self.limiting_check, &self.verified) {
            (Some(_), Some((month, _))) => Some(month + 1),
            (Some(_), None) => Some(0),
            (None, _) => self.months.above.as_ref().map(|end| end.number),
        }
    }

    /// How many VMs there are in a month.
    pub fn vms_in(&self, month: u32) -> u64 {
        self.vms + added_vms(self.vms, self.per_month, month)
    }
}

/// Forecasts how long the hosts suffice. Returns `None` if the plan has errors or no growth rate.
///
/// ```
/// use headroom::advice::growth;
/// use headroom::settings::Effort;
/// use headroom::units::Percent;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// plan.growth_per_month = Some(Percent::new(5));
/// let growth = growth(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// assert!(growth.vms_in(12) > growth.vms);
/// # Ok::<(), &str>(())
/// ```
pub fn growth(plan: &Plan, effort: Effort) -> Option<Growth> {
    budget::shared(effort, || {
        let mut growth = forecast(plan, effort)?;
        // The forecast is valid even if no month can be verified.
        growth.verify(plan, effort);
        Some(growth)
    })
}

/// [`growth`] without [`Growth::verified`].
pub(super) fn forecast(plan: &Plan, effort: Effort) -> Option<Growth> {
    let per_month = plan.growth_per_month?;
    let failures = validate::cluster(plan)?.failures;
    let vms = plan.vm_count();
    let is_within_vm_limit = |month: &u32| vms + added_vms(vms, per_month, *month) <= MAX_VMS;
    let last_month = (0..=MAX_MONTHS).take_while(is_within_vm_limit).last()?;
    let months = bisect(0, last_month, None, |month, full_effort| {
        let effort = if full_effort { effort } else { quick_effort(effort) };
        let trial = Trial::run(&grown(plan, per_month, month), failures, effort)?;
        let health = QuorumAndStorage::from_cluster(&trial.cluster).after(failures).overall();
        // `Above` means that the cluster is full in this month, and `Below` that the VMs fit.
        let side = match trial.answer {
            _ if health == Health::Lost || trial.cluster.exceeded_limit().is_some() => Side::Above,
            Answer::Placed(_) if !trial.has_disk_space() => Side::Above,
            Answer::Placed(_) => Side::Below,
            Answer::Impossible(_) => Side::Above,
            Answer::Undecided => Side::Undecided,
        };
        Some((side, trial))
    });
    Some(Growth {
        failures,
        per_month,
        vms,
        most: last_month,
        months,
        verified: None,
        limiting_check: None,
    })
}

/// Growth forecasts for variations of the plan.
#[derive(Debug, Clone, PartialEq)]
pub struct GrowthAlternatives {
    /// The forecasts for tolerating zero, one or two failures, except for the plan's own target.
    pub failures: Vec<Growth>,
    /// The largest host class, and the forecast with one more such host. `None` if there is no
    /// class.
    pub one_more: Option<(HostGroup, Growth)>,
}

/// Forecasts growth for other failure targets, and with one more host. Returns `None` if the plan
/// has errors or no growth rate.
pub fn growth_alternatives(
    plan: &Plan,
    failures: u32,
    effort: Effort,
) -> Option<GrowthAlternatives> {
    budget::shared(effort, || other_forecasts(plan, failures, effort))
}

fn other_forecasts(plan: &Plan, failures: u32, effort: Effort) -> Option<GrowthAlternatives> {
    let effort = quick_effort(effort);
    let others = (0..=2).filter(|tolerated| *tolerated != failures);
    let others = others.map(|tolerated| forecast(&tolerating(plan, tolerated), effort));
    let template = host_classes(plan).into_iter().max_by_key(|host| host.memory);
    Some(GrowthAlternatives {
        failures: others.collect::<Option<_>>()?,
        one_more: template.and_then(|template| {
            let growth = forecast(&with_hosts(plan, &template, 1), effort)?;
            Some((template, growth))
        }),
    })
}
