//! Arranges the text of the other [`crate::report`] modules into the sections of the full report.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::chosen_failure::TABLE_EFFORT;
use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::CapacityOnly;
use headroom_model::base::Status;
use headroom_model::base::problem::{Problem, Severity};
use headroom_model::model::Plan;
use headroom_model::units::count;
use headroom_solver::placement::Answer;

use super::advice::ChoicesText;
use super::advice::FixText;
use super::blocks::{Block, Cell, Row, Table};
use super::brief::{AdviceName, Brief, freedom_sentences};
use super::proposal::moves_with_status;
use super::tolerance::ToleranceText;
use super::{best_case_sentence, headroom_answer, headroom_evidence};
use crate::chart;
use crate::chart::hosts::BarState;
use crate::chart::levels::Survived;
use crate::report::advice::describe_needed;
use crate::report::migration::times::times_with_ranges;
use crate::report::truncation::truncation_note;
use crate::report::words::exact_memory;
use crate::report::{
    MAX_PROOF_ROWS, checks_table, failure, headroom, levels, migration, placement, probe, quorum,
    readiness, refutation_proof, restart_proof, settings, storage, verdict,
};

/// Maximum number of rows that a table shows.
const MAX_ROWS: usize = 50;

/// A part of the summary under its own heading.
#[derive(Debug, Clone, PartialEq)]
pub struct Section {
    /// The section's heading.
    pub title: &'static str,
    /// The section's text and tables.
    pub blocks: Vec<Block>,
}

/// The sections of the full report. For a plan without results, they cover its problems and
/// assumptions and, if it has no hosts, the hosts that it needs.
pub fn sections(analysis: &Analysis) -> Vec<Section> {
    let mut sections = Vec::new();
    if let Some(overview) = analysis.overview() {
        let by_capacity = overview.capacity_evidence();
        sections.push(section("Verdict", verdict_blocks(overview.with_exact_count(), by_capacity)));
        sections.push(section("Failures", failure_blocks(analysis, by_capacity)));
        sections.push(section("Headroom", headroom_blocks(overview)));
        sections.push(section("Hosts", host_table(overview)));
        sections.push(section("Placement", placement_blocks(overview)));
        sections.push(section("Migration", migration_blocks(overview)));
        sections.push(section("Validate", readiness::risks(analysis)));
    } else if let Some(needed) = describe_needed(analysis) {
        let blocks = notes([needed.headline]).into_iter().chain(needed.blocks);
        sections.push(section("Hosts needed", blocks.collect()));
    }
    sections.push(section("Problems", problems(&analysis.problems_with_best_case())));
    sections.push(section("Assumptions", assumptions(analysis.plan())));
    sections
}

fn section(title: &'static str, blocks: Vec<Block>) -> Section {
    Section { title, blocks }
}

fn notes(sentences: impl IntoIterator<Item = String>) -> Vec<Block> {
    sentences.into_iter().map(Block::Note).collect()
}

fn verdict_blocks(overview: Overview, by_capacity: CapacityOnly) -> Vec<Block> {
    let (assessment, text) = (overview.assessment(), verdict(by_capacity));
    let (basis, summary) =
        (placement::basis(&assessment.cluster, assessment.basis), overview.summary());
    let mut blocks = notes([format!("{}: {}", summary.label, summary.headline)]);
    blocks.extend(notes(super::inventory_sentence([overview.plan().inventory_date].into_iter())));
    if !assessment.cluster.vms.is_empty() {
        let brief = Brief::new(overview, AdviceName::Section).beside_choices(overview);
        blocks.extend(ChoicesText::new(overview).iter().flat_map(ChoicesText::blocks));
        let step = brief.next_step.map(|step| format!("{}: {}", step.label, step.above_advice));
        blocks.extend(notes(step));
        let fix = overview.second_plan().map(|second| second.fix()).or(overview.free_steps());
        let fix = fix.filter(|_| brief.fix.is_some());
        blocks.extend(notes(fix.into_iter().flat_map(|fix| FixText::new(fix).lines())));
        blocks.extend(brief.comparison.map(Block::Table));
        blocks.extend(notes([brief.memory.text(false)]));
        if brief.headroom.larger.is_some() || overview.second_plan().is_some() {
            blocks.extend(notes(brief.headroom.line.into_iter().chain(brief.headroom.larger)));
        }
        blocks.extend(notes(brief.domains.into_iter().map(|(_, text)| text)));
    }
    blocks.push(Block::Table(checks_table(&text.summary)));
    let has_proof = text.why.is_some();
    let sentences = text.why.into_iter().chain(text.next).chain(text.besides);
    blocks.extend(notes(sentences.chain([text.label, basis])));
    let mut worst = by_capacity.levels.iter().filter_map(|level| level.worst.as_ref());
    let reason = worst.next().and_then(|worst| worst.reason.as_ref()).filter(|_| has_proof);
    blocks.extend(reason.map_or_else(Vec::new, |reason| {
        restart_proof(&assessment.cluster, reason, MAX_PROOF_ROWS)
    }));
    blocks
}

fn failure_blocks(analysis: &Analysis, by_capacity: CapacityOnly) -> Vec<Block> {
    let assessment = by_capacity.assessment;
    let row = |level: &headroom_solver::survival::Level| {
        let survived = Survived::from_level(by_capacity, level);
        let tone = match survived {
            Survived::All => Status::Ok,
            Survived::Some => Status::Tight,
            Survived::None => Status::Broken,
            Survived::Unknown => Status::Unknown,
        };
        let worst = level.worst.as_ref().filter(|worst| !worst.hosts.is_empty());
        let worst = worst.map(|worst| levels::worst_set(assessment, worst) + ".");
        Row::from(vec![
            count(level.failures.into()).into(),
            Cell::with_status(survived.label(), tone),
            levels::sentence(by_capacity, level).into(),
            worst.unwrap_or_default().into(),
        ])
    };
    let table = Table::new(
        "Scenarios by capacity, quorum and storage alone",
        ["Failures", "Scenarios", "Result", "Worst case"],
        by_capacity.levels.iter().map(row),
    );
    let mut blocks = Vec::new();
    if let Some(tolerance) = ToleranceText::new(analysis) {
        blocks.push(Block::Note(tolerance.sentence));
        blocks.extend((!tolerance.table.rows.is_empty()).then_some(Block::Table(tolerance.table)));
    }
    blocks.push(Block::Table(table));
    blocks.extend(notes(
        [quorum::sentence(assessment)].into_iter().chain(storage::sentence(assessment)),
    ));
    blocks
}

fn headroom_blocks(overview: Overview) -> Vec<Block> {
    let (analysis, assessment, best_case) =
        (overview.analysis(), overview.assessment(), overview.best_case());
    let (plan, text) = (analysis.plan(), headroom_answer(analysis));
    let probe_size = probe(plan, analysis.policy());
    let verified = overview.headroom();
    let sentences = [
        Some(text.text()),
        verified.map(|headroom| headroom_evidence(headroom).join(" ")),
        best_case_sentence(assessment, best_case, probe_size, verified),
    ];
    let reserve_note = super::hosts::reserve_sentences(plan);
    let vcpus = super::hosts::vcpus_per_core(plan, &assessment.cluster);
    let sentences =
        sentences.into_iter().flatten().chain(headroom(assessment, best_case, probe_size).limit);
    let mut blocks = notes(sentences.chain(reserve_note).chain(vcpus));
    blocks.extend(proof_of_limit(overview));
    blocks
}

/// The proof that no more VMs fit. If the existing VMs do not fit, see [`proof_of_no_placement`].
pub fn proof_of_limit(overview: Overview) -> Vec<Block> {
    let (assessment, best_case) = (overview.assessment(), overview.best_case());
    match (&best_case.planned, &best_case.headroom.limit) {
        (Answer::Placed(_), Some(limit)) => {
            refutation_proof(&assessment.cluster, limit, MAX_PROOF_ROWS)
        }
        _ => Vec::new(),
    }
}

/// The proof that no placement meets the target, as tables.
pub fn proof_of_no_placement(overview: Overview) -> Vec<Block> {
    let (assessment, best_case) = (overview.assessment(), overview.best_case());
    match &best_case.planned {
        Answer::Impossible(refutation) => {
            refutation_proof(&assessment.cluster, refutation, MAX_PROOF_ROWS)
        }
        _ => Vec::new(),
    }
}

/// A row for each host, with its memory and the effect of its failure.
fn host_table(overview: Overview) -> Vec<Block> {
    let (plan, policy, assessment) =
        (overview.plan(), overview.analysis().policy(), overview.assessment());
    let cluster = &assessment.cluster;
    let chart = chart::hosts::hosts(plan, policy, assessment, assessment.assumed_placement(), None);
    let failures = assessment.failures();
    let evaluate = failures.evaluator(TABLE_EFFORT);
    let row = |bar: &chart::hosts::HostBar| {
        let (state, failure_effect) = match bar.state {
            BarState::Maintenance => ("not in service", String::new()),
            _ => {
                let text = failure::describe(
                    &failures,
                    &evaluate(&headroom_solver::cluster::FailureUnit::host(bar.host)),
                );
                ("in service", text.sentence)
            }
        };
        vec![
            cluster.host_label(bar.host),
            state.to_owned(),
            exact_memory(bar.installed),
            exact_memory(bar.room),
            exact_memory(bar.used),
            count(bar.vms),
            failure_effect,
        ]
    };
    let headers = ["Host", "State", "Installed", "Capacity", "Demand", "VMs", "If this host fails"];
    let rows = chart.bars.iter().take(MAX_ROWS).map(row);
    let table = Table::new("Host memory in the tested placement", headers, rows);
    let mut blocks = notes([chart.drawing.caption]);
    blocks.push(Block::Table(table));
    blocks.extend(truncation_note(chart.bars.len(), MAX_ROWS, "more host", "more hosts"));
    blocks
}

fn placement_blocks(overview: Overview) -> Vec<Block> {
    let Some(text) = moves_with_status(overview.analysis()) else {
        return Vec::new();
    };
    let mut blocks = notes([text.headline.clone()]);
    blocks.extend(notes(freedom_sentences(overview)));
    blocks.extend(text.table());
    blocks.extend(notes(text.notes));
    blocks.extend(proof_of_no_placement(overview));
    blocks
}

fn migration_blocks(overview: Overview) -> Vec<Block> {
    let (plan, times) = (overview.plan(), &overview.assessment().migration);
    // One more row shows whether any is left out. A row can cover several VM groups.
    let mut table = times_with_ranges(plan, times, MAX_ROWS + 1);
    let is_truncated = table.rows.len() > MAX_ROWS;
    table.rows.truncate(MAX_ROWS);
    let mut blocks = notes([migration::takeaway(plan, times)]);
    if !table.rows.is_empty() {
        blocks.push(Block::Table(table));
    }
    blocks
        .extend(notes(is_truncated.then(|| "VMs that migrate faster are not listed.".to_owned())));
    blocks.extend(notes([migration::describe_fullest_drain(overview.analysis())]));
    blocks
}

fn problems(problems: &[Problem]) -> Vec<Block> {
    if problems.is_empty() {
        return notes(["The input has no errors or warnings.".to_owned()]);
    }
    let rows = problems.iter().map(|problem| {
        let (label, tone) = match problem.severity {
            Severity::Error => ("error", Status::Broken),
            Severity::Warning => ("warning", Status::Tight),
        };
        Row::from(vec![
            problem.code.to_string().into(),
            Cell::with_status(label, tone),
            problem.cause.clone().into(),
            problem.action.clone().into(),
        ])
    });
    vec![Block::Table(Table::new(
        "Errors and warnings",
        ["Code", "Severity", "Problem", "Fix"],
        rows,
    ))]
}

fn assumptions(plan: &Plan) -> Vec<Block> {
    let settings = settings::settings(plan).into_iter();
    let rows =
        settings.map(|setting| vec![setting.subject.to_owned(), setting.value, setting.origin]);
    let headers = ["Setting", "Value", "Source"];
    vec![Block::Table(Table::new("Effective settings", headers, rows))]
}
