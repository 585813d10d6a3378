//! The JSON form of the verdict: the status, the headline and the checks.

use serde::Serialize;

use super::change::ClusterChange;
use super::number::Number;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::assess::checks::{self, CheckState};
use crate::model::MemoryBasis;
use crate::report::probe;
use crate::settings::choices::Choice;
use crate::survival::Verdict;
use headroom_text::report::fleet::failures_tolerated;

/// The verdict for the plan's target.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    #[cfg_attr(feature = "schema", schemars(extend("enum" = checks::SummaryStatus::ALL.map(checks::SummaryStatus::key))))]
    pub status: &'static str,
    /// The result in one sentence.
    pub headline: String,
    /// All eight checks, always in the same order.
    pub checks: Vec<SummaryCheck>,
    /// `None` unless the plan specifies consumed memory and the platform overcommits.
    pub memory: Option<MemoryResults>,
    /// The failures that capacity, quorum and storage tolerate, reduced if another check fails.
    pub failures_tolerated: Option<u32>,
    /// Only in a full report.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub headroom: Option<SummaryHeadroom>,
}

/// The VMs that can be added with no other change while every check passes.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SummaryHeadroom {
    /// 0 if not every check passes now.
    pub vms: u32,
    pub memory_mib: Number,
    pub vcpus: u32,
    /// Whether the search ran out of steps, so that more VMs may fit.
    pub over_budget: bool,
    pub changes: Vec<ClusterChange>,
}

impl SummaryHeadroom {
    pub(super) fn new(analysis: &Analysis) -> SummaryHeadroom {
        let (headroom, size) = (
            analysis.headroom(),
            probe(analysis.plan(), &analysis.assessment().policy),
        );
        SummaryHeadroom {
            vms: headroom.map_or(0, |headroom| headroom.vms),
            memory_mib: Number::mib(size.memory),
            vcpus: size.vcpus,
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
    #[cfg_attr(feature = "schema", schemars(extend("enum" = keys::<crate::model::CheckKind>())))]
    pub check: &'static str,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = CheckState::ALL.map(CheckState::key))))]
    pub state: &'static str,
    pub reason: String,
}

/// Whether the VMs fit after the target failures, by configured and by consumed memory.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct MemoryResults {
    /// The basis that the verdict uses.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = keys::<MemoryBasis>())))]
    pub basis: &'static str,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["pass", "fail", "unconfirmed"])))]
    pub configured: &'static str,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["pass", "fail", "unconfirmed"])))]
    pub consumed: &'static str,
}

#[cfg(feature = "schema")]
fn keys<T: Choice>() -> Vec<&'static str> {
    T::ALL.iter().map(|option| option.word().key).collect()
}

impl Summary {
    pub fn new(answers: &Answers) -> Summary {
        let summary = answers.summary();
        let check = |check: &checks::Check| SummaryCheck {
            check: check.key(),
            state: check.state.key(),
            reason: check.reason(),
        };
        Summary {
            status: summary.status.key(),
            checks: summary.checks.iter().map(check).collect(),
            failures_tolerated: failures_tolerated(answers, &summary),
            headroom: None,
            headline: summary.headline,
            memory: MemoryResults::new(answers),
        }
    }
}

impl MemoryResults {
    fn new(answers: &Answers) -> Option<MemoryResults> {
        let comparison = answers.memory_comparison()?;
        let selected = answers.capacity_in(&answers.levels).0;
        let [selected, other] = [selected, comparison.other].map(|verdict| match verdict {
            Verdict::Survives => CheckState::Pass.key(),
            Verdict::Fails => CheckState::Fail.key(),
            Verdict::Undecided => CheckState::Unconfirmed.key(),
        });
        let (configured, consumed) = match comparison.basis {
            MemoryBasis::Configured => (selected, other),
            MemoryBasis::Consumed => (other, selected),
        };
        Some(MemoryResults {
            basis: comparison.basis.word().key,
            configured,
            consumed,
        })
    }
}
