//! View data for a plan: text, tables and charts, built in a worker.
//!
//! The UI renders a [`Report`] and calculates nothing. Numbers come from the core, and sentences
//! from [`headroom::report`].
//!
//! | Module | Content |
//! |---|---|
//! | [`change`], [`fixes`] | A proposed change, and the ranked fixes |
//! | [`load`], [`hosts`] | Host load and simulated failures |
//! | [`failure`], [`scenarios`], [`worst_failure`] | What fits after a failure, and what the scheduler does |
//! | [`outage`] | Recovery times and yearly downtime |
//! | [`key_figures`] | The figures of the overview's cards |
//! | [`placement`](mod@placement), [`move_times`] | Proposed placements and the fewest moves |
//! | [`what_if`] | Adding VMs, and hosts that fail or leave |
//! | [`topic`] | Results for one view, built when it opens |

pub mod change;
mod failure;
pub mod fixes;
pub mod grouped;
mod hosts;
pub mod key_figures;
pub mod load;
pub mod migration;
mod move_times;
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
use headroom::report::placement::{PlacementText, basis, moves, placement};
use headroom::report::{
    HeadroomText, Loss, VerdictText, checks_table, headroom, probe, reason, refutation_proof,
    restart_proof, verdict,
};
use headroom::settings::choices::Choice;
use headroom::survival::{FailingSet, Level, Verdict};
use headroom::units::count;
use serde::{Deserialize, Serialize};

use crate::ask::desk::Known;
use crate::kit::Shared;

pub use failure::Finding;
pub use headroom::report::input::InputPlace;
pub use hosts::{Fallout, Hosts, Restarts, Simulated};
pub use load::{BarState, LoadBar, LoadChart, Segment};
pub use outage::{Estimate, Outage};
pub use scenarios::{Scenario, Scenarios};
pub use worst_failure::{Remark, WorstFailure};

/// Everything that the page shows of a plan at once.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Report {
    /// What is wrong with the plan, errors first.
    pub problems: Vec<ProblemText>,
    /// The answers; `None`: some problem is an error.
    pub answers: Option<Answered>,
    /// Whether more work could say more.
    pub is_open: bool,
}

/// Something that is wrong with a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProblemText {
    /// Whether it prevents answers.
    pub is_error: bool,
    /// Its number in the documentation.
    pub code: String,
    /// What is wrong.
    pub cause: String,
    /// What to do about it.
    pub action: String,
    /// The input that it is about; `None`: there is none.
    pub at: Option<InputPlace>,
}

impl From<&Problem> for ProblemText {
    fn from(problem: &Problem) -> ProblemText {
        ProblemText {
            is_error: problem.severity == Severity::Error,
            code: problem.code.to_string(),
            cause: problem.cause.clone(),
            action: problem.action.clone(),
            at: InputPlace::at(&problem.place),
        }
    }
}

/// The answers.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Answered {
    /// Whether the cluster is safe.
    pub verdict: VerdictText,
    /// The figures of the overview's cards.
    pub key_figures: key_figures::KeyFigures,
    /// A row for each check.
    pub checks: Shared<Table>,
    /// The key of the memory basis that the verdict does not use, if the plan supports both.
    pub other_memory_basis: Option<String>,
    /// The proof behind its "why", if it is one to be checked by hand.
    pub proof: Vec<Block>,
    /// The worst loss of each number of failures that leaves VMs down: hosts, the first being 1.
    pub worst: Vec<Vec<u32>>,
    /// How many failures are to be tolerated, and of how many at most there is something to say.
    pub wanted: (u32, u32),
    /// The failures that are tolerated, and whether more may be.
    pub tolerated: (u32, bool),
    /// What fails: `host` or `fault domain`.
    pub noun: String,
    /// Which losses are survived.
    pub levels: Shared<Drawing>,
    /// The same as a table.
    pub survived: Shared<Table>,
    /// How many more VMs fit.
    pub headroom: HeadroomText,
    /// The proof that no more fit, if it is one to be checked by hand.
    pub limit: Vec<Block>,
    /// The size of VM that headroom is counted in.
    pub size: ProbeVm,
    /// The planned placement.
    pub placement: PlacementText,
    /// The proof that there is none, if it is one to be checked by hand.
    pub refutation: Vec<Block>,
    /// Where the tested placement comes from.
    pub basis: String,
    /// Whether the plan has no current placement, so that an even spread is assessed.
    pub is_spread_assumed: bool,
    /// What can be done with the planned placement.
    pub offer: PlacementOffer,
    /// What each host carries now.
    pub hosts: Shared<Hosts>,
}

/// What can be done with the planned placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlacementOffer {
    /// Nothing: there is none, or every VM lives there.
    Nothing,
    /// It is the tested one, and can be written into the plan.
    Adopt,
    /// VMs would move to it: it can be looked at as well.
    Compare,
}

impl Report {
    /// Everything about a plan, as far as it is known.
    pub fn of(plan: &Plan, known: &Known) -> Report {
        let assessment = &known.assessment;
        let answers = assessment.answers.as_ref();
        Report {
            problems: assessment.problems.iter().map(ProblemText::from).collect(),
            answers: answers.map(|answers| Answered::of(plan, known, answers)),
            is_open: known.is_open(),
        }
    }
}

impl Answered {
    fn of(plan: &Plan, known: &Known, answers: &Answers) -> Answered {
        let (policy, levels) = (&known.assessment.policy, &known.levels);
        let cluster = &answers.cluster;
        let worst = levels.iter().find_map(|level| level.worst.as_ref());
        let worst_reason = worst.and_then(|worst| worst.reason.as_ref());
        let size = probe(plan, policy);
        let limit = answers.headroom.limit.as_ref();
        let refuted = match &answers.planned {
            Answer::Impossible(why) => refutation_proof(cluster, why, usize::MAX),
            _ => Vec::new(),
        };
        let loss = Loss::of(cluster);
        let verdict = verdict(answers, levels);
        let tolerated = tolerated(answers, levels, &verdict.summary);
        let other_basis = answers
            .memory_comparison()
            .map(|comparison| match comparison.basis {
                MemoryBasis::Configured => MemoryBasis::Consumed,
                MemoryBasis::Consumed => MemoryBasis::Configured,
            });
        let headroom = headroom(answers, size);
        Answered {
            key_figures: key_figures::KeyFigures::new(plan, answers),
            checks: Shared::new(checks_table(&verdict.summary)),
            other_memory_basis: other_basis.map(|basis| basis.word().key.to_owned()),
            verdict,
            proof: worst_reason.map_or_else(Vec::new, |reason| {
                restart_proof(cluster, reason, usize::MAX)
            }),
            worst: levels.iter().map(numbers_of_worst).collect(),
            wanted: (cluster.failures, cluster.failure_units.len() as u32),
            tolerated,
            noun: loss.noun(1).to_owned(),
            levels: Shared::new(chart_of_levels(answers, levels)),
            survived: Shared::new(survived(answers, levels)),
            headroom,
            limit: limit.map_or_else(Vec::new, |limit| {
                refutation_proof(cluster, limit, usize::MAX)
            }),
            size,
            placement: placement(answers),
            refutation: refuted,
            basis: basis(cluster, answers.basis),
            is_spread_assumed: answers.basis == Basis::Planned,
            offer: offer(answers),
            hosts: Shared::new(Hosts::new(plan, answers, answers.assumed_placement())),
        }
    }
}

fn tolerated(answers: &Answers, levels: &[Level], summary: &headroom::Summary) -> (u32, bool) {
    let most = answers.failures_tolerated(levels, summary).unwrap_or(0);
    let mut verdicts = levels.iter().map(|level| answers.verdict(level));
    let next = verdicts.find(|verdict| *verdict != Verdict::Survives);
    let is_last = Some(most) < answers.tolerated_in(levels)
        || most as usize >= answers.cluster.failure_units.len();
    (most, next != Some(Verdict::Fails) && !is_last)
}

fn offer(answers: &Answers) -> PlacementOffer {
    match &answers.planned {
        Answer::Placed(_) if answers.basis == Basis::Planned => PlacementOffer::Adopt,
        Answer::Placed(_) if !moves(answers).is_empty() => PlacementOffer::Compare,
        _ => PlacementOffer::Nothing,
    }
}

/// The worst loss, if any host is lost.
fn worst_of(level: &Level) -> Option<&FailingSet> {
    level.worst.as_ref().filter(|worst| !worst.hosts.is_empty())
}

fn numbers_of_worst(level: &Level) -> Vec<u32> {
    let hosts = worst_of(level).map(|worst| worst.hosts.iter());
    hosts.into_iter().flatten().map(|host| host.0 + 1).collect()
}

/// Rows that have their room from the beginning, so that nothing jumps when answers arrive.
const ROWS: usize = 4;

fn chart_of_levels(answers: &Answers, levels: &[Level]) -> Drawing {
    let mut drawing = drawing(answers, levels);
    // The heading around it says the same.
    drawing.title.clear();
    let most = answers.cluster.failure_units.len() + 1;
    for failures in levels.len()..ROWS.min(most) {
        drawing.rows.push(ChartRow {
            figure: "not counted".to_owned(),
            ..empty(failures as u32)
        });
    }
    drawing
}

/// Every number of failures as a row.
fn survived(answers: &Answers, levels: &[Level]) -> Table {
    let cluster = &answers.cluster;
    let rows = levels.iter().map(|level| {
        let worst = worst_of(level);
        let why = worst.and_then(|worst| {
            let down = down(answers, worst);
            Some(reason(cluster, worst.reason.as_ref()?, &worst.hosts, &down))
        });
        vec![
            level.failures.to_string(),
            share(answers, level),
            count(level.failed),
            sentence(answers, level),
            worst.map_or_else(String::new, |worst| worst_set(answers, worst)),
            why.unwrap_or_default(),
        ]
    });
    let heads = ["k", "Survived", "Failed", "Result", "Worst case", "Reason"];
    Table::new(Loss::of(cluster).label(), heads, rows)
}
