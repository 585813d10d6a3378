//! View data for a plan: text, tables and charts, built in a worker.
//!
//! The UI renders a [`Report`] and calculates nothing. Numbers come from the core, and sentences
//! from [`headroom::report`].
//!
//! | Module | Content |
//! |---|---|
//! | [`fixes`] | The ranked fixes |
//! | [`load`], [`hosts`] | Host load and simulated failures |
//! | [`scenarios`], [`worst_failure`] | Capacity and scheduler results of a failure |
//! | [`outage`] | Recovery times and yearly downtime |
//! | [`key_figures`] | The values on the overview's cards |
//! | [`placement`](mod@placement) | Proposed placements and the fewest moves |
//! | [`what_if`] | Adding VMs, and hosts that fail or leave |
//! | [`topic`] | Results for one view, built when it opens |

pub mod fixes;
pub mod grouped;
mod host_numbers;
mod hosts;
pub mod key_figures;
pub mod load;
pub mod migration;
mod outage;
pub mod placement;
mod scenarios;
pub mod topic;
pub mod what_if;
mod worst_failure;

use headroom::assess::{Answers, Basis};
use headroom::base::problem::{Problem, Severity};
use headroom::chart::Drawing;
use headroom::chart::drawing::Row as ChartRow;
use headroom::chart::levels::empty;
use headroom::model::{MemoryBasis, Plan, ProbeVm};
use headroom::placement::Answer;
use headroom::report::blocks::{Block, Table};
use headroom::report::levels::{down, drawing, sentence, share, worst_set};
use headroom::report::placement::basis;
use headroom::report::{
    FailureModel, HeadroomText, VerdictText, checks_table, headroom, probe, reason,
    refutation_proof, restart_proof, verdict,
};
use headroom::settings::choices::Choice;
use headroom::survival::{FailingSet, Level};
use headroom::units::count;
use headroom_analysis::analysis::plan_results::PlanResults;
use serde::{Deserialize, Serialize};

use crate::shared::Shared;

pub use headroom::report::input::InputPlace;
pub use headroom_text::report::failure::finding::Finding;
pub use hosts::{FailureImpact, HostLoadReport, RestartReport, SimulatedFailure};
pub use load::{BarState, LoadBar, LoadChart, Segment};
pub use outage::OutageReport;
pub use scenarios::{FailureScenario, FailureScenarios};
pub use worst_failure::{ChartNote, WorstFailure};

/// The view data that is calculated for every plan, whichever view is open.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Report {
    /// The plan's validation problems, errors first.
    pub problems: Vec<ProblemText>,
    /// The results, or `None` if any problem is an error.
    pub answers: Option<ReportAnswers>,
    /// Whether a longer search could refine the results.
    pub can_refine: bool,
}

/// A validation problem, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProblemText {
    /// Whether the problem prevents an assessment.
    pub is_error: bool,
    /// The documented problem code.
    pub code: String,
    /// A description of the fault.
    pub cause: String,
    /// The suggested fix.
    pub action: String,
    /// The input that has the problem, if any.
    pub input: Option<InputPlace>,
}

impl From<&Problem> for ProblemText {
    fn from(problem: &Problem) -> ProblemText {
        ProblemText {
            is_error: problem.severity == Severity::Error,
            code: problem.code.to_string(),
            cause: problem.cause.clone(),
            action: problem.action.clone(),
            input: InputPlace::from_place(&problem.place),
        }
    }
}

/// The results of assessing a valid plan, formatted for display.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ReportAnswers {
    /// Whether the cluster is safe.
    pub verdict: VerdictText,
    /// The values on the overview's cards.
    pub key_figures: key_figures::KeyFigures,
    /// A row for each check.
    pub checks: Shared<Table>,
    /// The key of the memory basis that the verdict does not use, if the plan supports both.
    pub other_memory_basis: Option<String>,
    /// The proof of the verdict's reason. Empty unless it can be checked by hand.
    pub proof: Vec<Block>,
    /// Indexed by the number of failures, the 1-based host numbers of the worst failure that leaves
    /// VMs down. An entry is empty if there is no such failure.
    pub worst_failures: Vec<Vec<u32>>,
    /// The number of failures to tolerate, and the number of failure units in the cluster.
    pub target_and_max_failures: (u32, u32),
    /// The name of the failure unit, such as `host` or `fault domain`.
    pub failure_unit_noun: String,
    /// The share of scenarios survived for each number of failures.
    pub survival_chart: Shared<Drawing>,
    /// The data of `survival_chart` as a table.
    pub survival_table: Shared<Table>,
    /// How many more VMs fit.
    pub headroom: HeadroomText,
    /// The proof that no more VMs fit. Empty unless it can be checked by hand.
    pub headroom_proof: Vec<Block>,
    /// The size of VM that headroom is counted in.
    pub probe_vm: ProbeVm,
    /// The proof that no safe placement exists. Empty unless it can be checked by hand.
    pub refutation: Vec<Block>,
    /// Where the tested placement comes from.
    pub basis: String,
    /// Whether the plan has no current placement, so that an even spread is assessed.
    pub is_spread_assumed: bool,
    /// The actions to offer for the planned placement.
    pub offer: PlacementOffer,
    /// The load of each host before any failure.
    pub hosts: Shared<HostLoadReport>,
}

/// The actions that the UI offers for the planned placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlacementOffer {
    /// There is no planned placement, or every VM already runs on its planned host.
    Nothing,
    /// The planned placement is the assessed one, and can be written into the plan.
    Adopt,
    /// The planned placement would move VMs, so it can also be compared with the current one.
    Compare,
}

impl Report {
    /// Builds the report from the results that the worker has cached so far.
    pub fn new(plan: &Plan, cached: &PlanResults) -> Report {
        let assessment = &cached.assessment;
        let answers = assessment.answers.as_ref();
        Report {
            problems: assessment.problems.iter().map(ProblemText::from).collect(),
            answers: answers.map(|answers| ReportAnswers::new(plan, cached, answers)),
            can_refine: cached.can_refine(),
        }
    }
}

impl ReportAnswers {
    fn new(plan: &Plan, cached: &PlanResults, answers: &Answers) -> ReportAnswers {
        let (policy, levels) = (&cached.assessment.policy, &cached.levels);
        let cluster = &answers.cluster;
        let worst = levels.iter().find_map(|level| level.worst.as_ref());
        let worst_reason = worst.and_then(|worst| worst.reason.as_ref());
        let probe_vm = probe(plan, policy);
        let limit = answers.headroom.limit.as_ref();
        let refutation = match &answers.planned {
            Answer::Impossible(refutation) => refutation_proof(cluster, refutation, usize::MAX),
            _ => Vec::new(),
        };
        let failure_model = FailureModel::from_cluster(cluster);
        let verdict = verdict(answers, levels);

        let other_basis = answers
            .memory_comparison()
            .map(|comparison| match comparison.basis {
                MemoryBasis::Configured => MemoryBasis::Consumed,
                MemoryBasis::Consumed => MemoryBasis::Configured,
            });
        let headroom = headroom(answers, probe_vm);
        ReportAnswers {
            key_figures: key_figures::KeyFigures::new(plan, answers),
            checks: Shared::new(checks_table(&verdict.summary)),
            other_memory_basis: other_basis.map(|basis| basis.word().key.to_owned()),
            verdict,
            proof: worst_reason.map_or_else(Vec::new, |reason| {
                restart_proof(cluster, reason, usize::MAX)
            }),
            worst_failures: levels.iter().map(worst_host_numbers).collect(),
            target_and_max_failures: (cluster.failures, cluster.failure_units.len() as u32),
            failure_unit_noun: failure_model.noun(1).to_owned(),
            survival_chart: Shared::new(survival_chart(answers, levels)),
            survival_table: Shared::new(survival_table(answers, levels)),
            headroom,
            headroom_proof: limit.map_or_else(Vec::new, |limit| {
                refutation_proof(cluster, limit, usize::MAX)
            }),
            probe_vm,
            refutation,
            basis: basis(cluster, answers.basis),
            is_spread_assumed: answers.basis == Basis::Planned,
            offer: placement_offer(answers),
            hosts: Shared::new(HostLoadReport::new(
                plan,
                answers,
                answers.assumed_placement(),
            )),
        }
    }
}

fn placement_offer(answers: &Answers) -> PlacementOffer {
    match &answers.planned {
        Answer::Placed(_) if answers.basis == Basis::Planned => PlacementOffer::Adopt,
        Answer::Placed(_) if !answers.placement_passes() => PlacementOffer::Compare,
        _ => PlacementOffer::Nothing,
    }
}

/// The worst failure of a level, if it includes at least one host.
fn worst_failing_set(level: &Level) -> Option<&FailingSet> {
    level.worst.as_ref().filter(|worst| !worst.hosts.is_empty())
}

fn worst_host_numbers(level: &Level) -> Vec<u32> {
    let hosts = worst_failing_set(level).map(|worst| worst.hosts.iter());
    hosts.into_iter().flatten().map(|host| host.0 + 1).collect()
}

/// The number of chart rows to reserve, so that the layout does not shift as results arrive.
const MIN_CHART_ROWS: usize = 4;

fn survival_chart(answers: &Answers, levels: &[Level]) -> Drawing {
    let mut drawing = drawing(answers, levels);
    // The enclosing heading already shows the title.
    drawing.title.clear();
    let max_rows = answers.cluster.failure_units.len() + 1;
    for failures in levels.len()..MIN_CHART_ROWS.min(max_rows) {
        drawing.rows.push(ChartRow {
            figure: "not counted".to_owned(),
            ..empty(failures as u32)
        });
    }
    drawing
}

/// Builds a table with one row for each number of failures.
fn survival_table(answers: &Answers, levels: &[Level]) -> Table {
    let cluster = &answers.cluster;
    let rows = levels.iter().map(|level| {
        let worst = worst_failing_set(level);
        let explanation = worst.and_then(|worst| {
            let down = down(answers, worst);
            Some(reason(cluster, worst.reason.as_ref()?, &worst.hosts, &down))
        });
        vec![
            level.failures.to_string(),
            share(answers, level),
            count(level.failed),
            sentence(answers, level),
            worst.map_or_else(String::new, |worst| worst_set(answers, worst)),
            explanation.unwrap_or_default(),
        ]
    });
    let headers = ["k", "Survived", "Failed", "Result", "Worst case", "Reason"];
    Table::new(FailureModel::from_cluster(cluster).label(), headers, rows)
}
