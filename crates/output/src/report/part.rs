//! Reports that contain a single section, together with the plan's problems.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_model::model::Plan;
use serde::Serialize;

use super::{FailoverCapacity, Migration, Options, Placement, Problem, problems};

/// The answer to one of the questions.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "{T}Answer"))]
#[serde(rename_all = "camelCase")]
pub struct Part<T> {
    /// The errors, followed by the warnings.
    pub problems: Vec<Problem>,
    /// `None` if there is an error.
    pub answer: Option<T>,
}

/// The failover capacity, with the result of all checks.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct CheckedFailoverCapacity {
    /// The errors, followed by the warnings.
    problems: Vec<Problem>,
    /// The result by capacity, quorum and storage alone. `None` if there is an error.
    answer: Option<FailoverCapacity>,
    /// As `summary.status` in a report.
    status: Option<&'static str>,
    /// The most failures with which every check passes, as `summary.failuresTolerated`.
    failures_tolerated: Option<u32>,
}

impl CheckedFailoverCapacity {
    /// Assesses a plan.
    pub fn new(plan: &Plan, options: &Options) -> CheckedFailoverCapacity {
        let analysis = super::analysis(plan, options);
        let Part { problems, answer } = capacity_part(&analysis, options);
        let overview = analysis.overview().map(Overview::with_exact_count);
        CheckedFailoverCapacity {
            problems,
            answer,
            status: overview.map(|overview| overview.status().key()),
            failures_tolerated: overview.and_then(|overview| overview.failures().count()),
        }
    }
}

/// The failover capacity.
pub fn failover_capacity(plan: &Plan, options: &Options) -> Part<FailoverCapacity> {
    capacity_part(&super::analysis(plan, options), options)
}

fn capacity_part(analysis: &Analysis, options: &Options) -> Part<FailoverCapacity> {
    Part {
        problems: problems(analysis.problems(), Some(analysis.plan())),
        answer: analysis.overview().map(|overview| {
            FailoverCapacity::new(overview, &overview.assessment().best_placement, options)
        }),
    }
}

/// The downtime of each VM.
pub fn migration_times(plan: &Plan, options: &Options) -> Part<Migration> {
    // Whether a VM restarts depends on where all of them run.
    let analysis = super::analysis(plan, options);
    Part {
        problems: problems(analysis.problems(), Some(analysis.plan())),
        answer: analysis
            .overview()
            .map(|overview| Migration::new(analysis.plan(), &overview.assessment().migration)),
    }
}

/// The proposed placement.
pub fn placement(plan: &Plan, options: &Options) -> Part<Placement> {
    let analysis = super::analysis(plan, options);
    Part {
        problems: problems(analysis.problems(), Some(analysis.plan())),
        answer: analysis.overview().map(Placement::new),
    }
}
