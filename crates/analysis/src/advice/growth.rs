//! Finds the month in which a growing cluster is full, by bisection.
//!
//! The VM count grows by a percentage each month. A month counts as full if its
//! failures cost quorum or storage, or if it exceeds a platform limit.

use super::change::{tolerating, with_hosts};
use super::enclose::{Enclosed, Side, enclose};
pub use super::grown::{MAX_MONTHS, further_vms, grown};
use super::hosts::classes;
use super::judge::{Outcome, current, worsened};
use super::recommendation::{Change, Recommendation};
use super::{Tried, quick};
use crate::assess::checks::{Check, Summary, SummaryStatus};
use crate::model::bounds::MAX_VMS;
use crate::model::{HostGroup, Plan};
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::Effort;
use crate::survival::{Health, QuorumAndStorage};
use crate::units::Percent;
use crate::validate;

/// How long the hosts last.
#[derive(Debug, Clone, PartialEq)]
pub struct Growth {
    /// Hosts (or fault domains) that may fail: k.
    pub failures: u32,
    /// By how much the number of VMs grows in a month.
    pub per_month: Percent,
    /// VMs of the plan.
    pub vms: u64,
    /// The last month that was looked at.
    pub most: u32,
    /// Below: a month in which the hosts certainly suffice. Above: one in which they do not.
    pub months: Enclosed,
    /// The last month found in which no check fails or is worse than now, with its verdict. No existing VM moves.
    /// The forecasts of [`Otherwise`] do not have it.
    pub verified: Option<(u32, Outcome)>,
    /// The check that rules out the month after that one, although the VMs fit.
    pub limiting_check: Option<Check>,
}

impl Growth {
    /// Checks the months in which all VMs fit. A later month can pass after one that does not, so they are checked
    /// in order, and in large clusters at intervals.
    fn verify(&mut self, plan: &Plan, effort: Effort) -> Option<()> {
        /// The VMs in all months that are checked in order.
        const MAX_CHECKED_VMS: u64 = 40_000;
        let last = self.months.below.as_ref()?.number;
        let now = current(plan, effort).answers?.summary();
        let obstacle = |summary: &Summary| {
            let failed = summary
                .concerns()
                .next()
                .filter(|_| summary.status == SummaryStatus::NotSafe);
            failed.or(worsened(&now, summary)).cloned()
        };
        let grow = |months| vec![Change::Grow { months }];
        self.limiting_check = obstacle(&now);
        if self.limiting_check.is_some() {
            return None;
        }
        let stride = (self.vms_in(last) * u64::from(last))
            .div_ceil(MAX_CHECKED_VMS)
            .max(1) as u32;
        let (mut passing, mut failing) = (0, last + 1);
        while passing + 1 < failing {
            let month = if failing > last {
                last.min(passing + stride)
            } else {
                passing.midpoint(failing)
            };
            match obstacle(
                &Recommendation::checked(plan, grow(month), effort)
                    .ok()?
                    .summary,
            ) {
                Some(check) => (failing, self.limiting_check) = (month, Some(check)),
                None => passing = month,
            }
        }
        let Recommendation { plan, summary, .. } =
            Recommendation::new(plan, grow(passing), effort).ok()?;
        self.verified = obstacle(&summary).is_none().then_some((
            passing,
            Outcome {
                plan,
                summary,
                moves_vms: false,
            },
        ));
        Some(())
    }

    /// The first month in which the VMs do not fit or a check stops passing.
    pub fn end(&self) -> Option<u32> {
        match (&self.limiting_check, &self.verified) {
            (Some(_), Some((month, _))) => Some(month + 1),
            (Some(_), None) => Some(0),
            (None, _) => self.months.above.as_ref().map(|at| at.number),
        }
    }

    /// How many VMs there are in a month.
    pub fn vms_in(&self, month: u32) -> u64 {
        self.vms + further_vms(self.vms, self.per_month, month)
    }
}

/// How long the hosts last; nothing if the plan knows no growth, or has errors.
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
        growth.verify(plan, effort);
        Some(growth)
    })
}

/// [`growth`] without [`Growth::verified`].
pub(super) fn forecast(plan: &Plan, effort: Effort) -> Option<Growth> {
    let per_month = plan.growth_per_month?;
    let failures = validate::cluster(plan)?.failures;
    let vms = plan.vm_count();
    let fits = |month: &u32| vms + further_vms(vms, per_month, *month) <= MAX_VMS;
    let most = (0..=MAX_MONTHS).take_while(fits).last()?;
    let months = enclose(0, most, None, |month, closely| {
        let effort = if closely { effort } else { quick(effort) };
        let tried = Tried::of(&grown(plan, per_month, month), failures, effort)?;
        let footing = QuorumAndStorage::of(&tried.cluster)
            .after(failures)
            .footing();
        let side = match tried.answer {
            _ if footing == Health::Lost || tried.cluster.exceeded_limit().is_some() => Side::Above,
            Answer::Placed(_) if !tried.has_disk_space() => Side::Above,
            Answer::Placed(_) => Side::Below,
            Answer::Impossible(_) => Side::Above,
            Answer::Undecided => Side::Open,
        };
        Some((side, tried))
    });
    Some(Growth {
        failures,
        per_month,
        vms,
        most,
        months,
        verified: None,
        limiting_check: None,
    })
}

/// How long the hosts last on other conditions than those of the plan.
#[derive(Debug, Clone, PartialEq)]
pub struct Otherwise {
    /// If none, one or two hosts may fail, without the number that the plan asks for.
    pub failures: Vec<Growth>,
    /// With one more host like the largest, named here; `None`: there is none to be like.
    pub one_more: Option<(HostGroup, Growth)>,
}

/// How long the hosts last if other numbers of them may fail, and with one more; nothing if the plan
/// knows no growth, or has errors.
pub fn growth_otherwise(plan: &Plan, failures: u32, effort: Effort) -> Option<Otherwise> {
    budget::shared(effort, || other_forecasts(plan, failures, effort))
}

fn other_forecasts(plan: &Plan, failures: u32, effort: Effort) -> Option<Otherwise> {
    let effort = quick(effort);
    let others = (0..=2).filter(|other| *other != failures);
    let others = others.map(|other| forecast(&tolerating(plan, other), effort));
    let like = classes(plan).into_iter().max_by_key(|host| host.memory);
    Some(Otherwise {
        failures: others.collect::<Option<_>>()?,
        one_more: like.and_then(|like| {
            let growth = forecast(&with_hosts(plan, &like, 1), effort)?;
            Some((like, growth))
        }),
    })
}
