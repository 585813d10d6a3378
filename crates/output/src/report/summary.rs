//! The JSON form of the verdict: the status, the headline and the checks.

use headroom_analysis::advice::headroom::VerifiedHeadroom;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::capacity::memory_sum::MemorySum;
use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::HeadroomLimit;
use headroom_assess::assess::checks::{self, CheckState};
use headroom_assess::assess::tolerance::{Tolerance, ToleranceRow};
use headroom_model::model::MemoryBasis;
use headroom_model::settings::choices::Choice;
use headroom_solver::survival::Verdict;
use headroom_text::report::advice::FixText;
use headroom_text::report::advice::condition;
use headroom_text::report::probe;
use serde::Serialize;

use super::change::ClusterChange;
use super::number::Number;

/// The verdict for the plan's target.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// `not-applicable` is for a standalone host or a plan without VMs.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = checks::SummaryStatus::ALL.map(checks::SummaryStatus::key))))]
    pub status: &'static str,
    /// The result in one sentence.
    pub headline: String,
    /// All eight checks, always in the same order.
    pub checks: Vec<SummaryCheck>,
    /// `None` unless the plan specifies consumed memory and the platform overcommits.
    pub memory: Option<MemoryResults>,
    /// The most failures with which every check passes. The fleet table and Prometheus show it. `None` without VMs,
    /// or if `failoverCapacity.tolerated` is `None`.
    pub failures_tolerated: Option<u32>,
    /// The highest number for which `--require` is met without `--accept`. It equals `failuresTolerated`,
    /// but is absent if a check does not pass even without a failure, and outside a full report.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub highest_requirement_met: Option<u32>,
    /// The verdict for each number of failures, up to the first that is not safe.
    pub by_failures: Vec<FailuresVerdict>,
    /// Only in a full report.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub headroom: Option<SummaryHeadroom>,
    /// The memory sum for the target.
    pub memory_use: MemoryUse,
    /// The answers after the free fix. Absent if there is none, and outside a full report.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_fix: Option<AfterFix>,
}

/// The memory sum for the failure within the target that leaves the hosts fullest.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct MemoryUse {
    /// What the VMs that restart or keep running need, with overhead.
    pub needed_mib: Number,
    /// What the remaining hosts offer, after their reserves.
    pub remaining_mib: Number,
    /// Rounded up. `None` if no capacity remains.
    pub full_percent: Option<Number>,
}

impl MemoryUse {
    fn new(assessment: &Assessment) -> MemoryUse {
        let sum = MemorySum::new(assessment);
        MemoryUse {
            needed_mib: Number::mib(sum.needed()),
            remaining_mib: Number::mib(sum.remaining()),
            full_percent: sum.percent().map(Number::count),
        }
    }
}

/// The answers after the first fix that reaches `safe` or `tight`, buys nothing, and gives up no rule or protection.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct AfterFix {
    /// The instructions, with their side effects.
    pub fix: String,
    /// The fix as changes, which a what-if accepts.
    pub changes: Vec<ClusterChange>,
    /// What these answers assume that the inventory does not show.
    pub condition: Option<String>,
    /// The status after the fix.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["tight", "safe"])))]
    pub status: &'static str,
    /// The most failures with which every check then passes.
    pub failures_tolerated: u32,
    /// The headroom, in VMs of the size of `summary.headroom`.
    pub vms: u32,
    /// Whether the search ran out of steps, so that more VMs may fit.
    pub over_budget: bool,
    /// The fix in a few words.
    pub title: String,
    /// The changes to the real cluster in a safe order, each with its side effect.
    pub steps: Vec<String>,
    /// The changes for a plan that you save. They omit what only stands in for the `condition`.
    pub changes_to_store: Vec<ClusterChange>,
}

impl AfterFix {
    pub(super) fn new(overview: Overview) -> Option<AfterFix> {
        let second = overview.second_plan().filter(|second| !second.gives_up())?;
        let (fix, after) = (second.fix(), second.overview());
        let (headroom, text) = (after.headroom()?, FixText::new(fix));
        Some(AfterFix {
            fix: text.sentences().join(" "),
            steps: text.steps.iter().map(|step| step.text()).collect(),
            title: text.title,
            changes: ClusterChange::list(&fix.changes()),
            changes_to_store: ClusterChange::list(&fix.changes_to_store()),
            condition: second.condition().map(condition::clause),
            status: after.status().key(),
            failures_tolerated: after.failures().count()?,
            vms: headroom.vms,
            over_budget: headroom.is_over_budget,
        })
    }
}

/// The VMs that can be added one at a time, each to the host with the most free memory, while every check passes.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SummaryHeadroom {
    /// 0 if not every check passes now.
    pub vms: u32,
    /// The memory of each VM.
    pub memory_mib: Number,
    /// The vCPUs of each VM.
    pub vcpus: u32,
    /// Whether the search ran out of steps, so that more VMs may fit.
    pub over_budget: bool,
    /// The changes that add these VMs.
    pub changes: Vec<ClusterChange>,
    /// What one more VM would exceed: a check, `memory-target` or `disk-space`.
    pub limited_by: Option<&'static str>,
    /// The share of memory in use after the target failures, with these VMs added.
    pub memory_full_percent: Option<Number>,
    /// A free change after which more VMs can be added.
    pub raised: Option<RaisedHeadroom>,
    /// Whether the space for the disks of the new VMs was checked.
    pub disk_space_checked: bool,
    /// The headroom once the findings about a few VMs are settled, if only those withhold it.
    pub vms_when_settled: Option<u32>,
    /// A higher number, which needs these hosts. `None` if none was found.
    pub on_chosen_hosts: Option<ChosenHeadroom>,
}

/// The VMs that can be added on hosts that are chosen for them.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ChosenHeadroom {
    /// The total over all hosts.
    pub vms: u32,
    pub hosts: Vec<NewVmsOnHost>,
}

/// The number of new VMs on one host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NewVmsOnHost {
    /// The name of the host.
    pub host: String,
    /// The number of VMs to add there.
    pub vms: u32,
}

impl ChosenHeadroom {
    fn new(overview: Overview) -> Option<ChosenHeadroom> {
        let (chosen, cluster) = (overview.chosen_hosts()?, &overview.assessment().cluster);
        let hosts = chosen.hosts().iter();
        Some(ChosenHeadroom {
            vms: chosen.vms(),
            hosts: hosts
                .map(|(host, vms)| NewVmsOnHost { host: cluster.host_name(*host), vms: *vms })
                .collect(),
        })
    }
}

/// The headroom after a free change.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RaisedHeadroom {
    /// The number of VMs that can then be added.
    pub vms: u32,
    pub changes: Vec<ClusterChange>,
}

pub(super) fn limit_key(headroom: &VerifiedHeadroom) -> Option<&'static str> {
    match headroom.cause()? {
        HeadroomLimit::MemoryTarget(_) => Some("memory-target"),
        HeadroomLimit::DiskSpace => Some("disk-space"),
        _ => headroom.limit.as_ref().map(checks::Check::key),
    }
}

impl SummaryHeadroom {
    pub(super) fn new(overview: Overview) -> SummaryHeadroom {
        let analysis = overview.analysis();
        let (headroom, size) = (overview.headroom(), probe(analysis.plan(), analysis.policy()));
        SummaryHeadroom {
            vms: headroom.map_or(0, |headroom| headroom.vms),
            memory_mib: Number::mib(size.memory),
            vcpus: size.vcpus,
            limited_by: headroom.and_then(limit_key),
            disk_space_checked: overview.assessment().checks_disk_space(),
            vms_when_settled: overview.headroom_when_settled(),
            on_chosen_hosts: ChosenHeadroom::new(overview),
            memory_full_percent: headroom
                .and_then(|headroom| headroom.memory_percent)
                .map(Number::count),
            raised: overview.headroom_gain().map(|gain| RaisedHeadroom {
                vms: gain.vms,
                changes: ClusterChange::list(&gain.action.changes()),
            }),
            over_budget: headroom.is_some_and(|headroom| headroom.is_over_budget),
            changes: headroom
                .map(|headroom| ClusterChange::list(&headroom.changes()))
                .unwrap_or_default(),
        }
    }
}

/// One check of the verdict.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct SummaryCheck {
    /// The subject of the check.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = keys::<headroom_model::model::CheckKind>())))]
    pub check: &'static str,
    /// The result. An `assumed` check does not lower the status.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = CheckState::ALL.map(CheckState::key))))]
    pub state: &'static str,
    /// The evidence, as text.
    pub reason: String,
}

impl SummaryCheck {
    pub(super) fn new(check: &checks::Check) -> SummaryCheck {
        SummaryCheck { check: check.key(), state: check.state.key(), reason: check.reason() }
    }
}

/// Whether the VMs fit after the target failures, by configured and by consumed memory.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct MemoryResults {
    /// The basis that the verdict uses.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = keys::<MemoryBasis>())))]
    pub basis: &'static str,
    /// The result with each VM's configured memory.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["pass", "fail", "unconfirmed"])))]
    pub configured: &'static str,
    /// The result with each VM's memory in use.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["pass", "fail", "unconfirmed"])))]
    pub consumed: &'static str,
}

#[cfg(feature = "schema")]
fn keys<T: Choice>() -> Vec<&'static str> {
    T::ALL.iter().map(|option| option.word().key).collect()
}

/// The verdict for the numbers of failures from `from` to `to`.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FailuresVerdict {
    /// The lowest number of failures.
    pub from: u32,
    /// The highest number of failures.
    pub to: u32,
    /// The status with each of these numbers as the target.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = checks::SummaryStatus::ALL.map(checks::SummaryStatus::key))))]
    pub status: &'static str,
    /// The result in one sentence.
    pub headline: String,
}

impl FailuresVerdict {
    fn new(row: &ToleranceRow) -> FailuresVerdict {
        FailuresVerdict {
            from: row.from,
            to: row.to,
            status: row.summary.status.key(),
            headline: row.summary.headline.clone(),
        }
    }
}

impl Summary {
    pub(crate) fn with_tolerance(
        plan: &headroom_model::model::Plan,
        assessment: &Assessment,
        tolerance: &Tolerance,
    ) -> Summary {
        let count = tolerance.count().unwrap_or(assessment.target());
        Summary {
            headline: assessment.summary_with_count(count, false).headline,
            failures_tolerated: tolerance.count(),
            highest_requirement_met: tolerance.highest_requirement_met(plan, assessment),
            by_failures: tolerance.rows().iter().map(FailuresVerdict::new).collect(),
            ..Summary::new(assessment)
        }
    }

    /// The verdict alone. Counting failures needs the plan, so only the target counts here.
    pub fn new(assessment: &Assessment) -> Summary {
        let summary = assessment.summary();
        Summary {
            status: summary.status.key(),
            checks: summary.checks.iter().map(SummaryCheck::new).collect(),
            failures_tolerated: summary.status.recovers().then(|| assessment.target()),
            highest_requirement_met: None,
            by_failures: Vec::new(),
            headroom: None,
            memory_use: MemoryUse::new(assessment),
            after_fix: None,
            headline: summary.headline,
            memory: MemoryResults::new(assessment),
        }
    }
}

impl MemoryResults {
    fn new(assessment: &Assessment) -> Option<MemoryResults> {
        let comparison = assessment.memory_comparison()?;
        let selected = assessment.capacity().0;
        let [selected, other] = [selected, comparison.other].map(|verdict| match verdict {
            Verdict::Survives => CheckState::Pass.key(),
            Verdict::Fails => CheckState::Fail.key(),
            Verdict::Undecided => CheckState::Unconfirmed.key(),
        });
        let (configured, consumed) = match comparison.basis {
            MemoryBasis::Configured => (selected, other),
            MemoryBasis::Consumed => (other, selected),
        };
        Some(MemoryResults { basis: comparison.basis.word().key, configured, consumed })
    }
}
